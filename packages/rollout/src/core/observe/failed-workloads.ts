// The verdict on a version. It is kept by workload, and not by pod or node, so that taking those away ends nothing.
import type { Pod } from '@gardener-inplace/api';
import { groupBy, isReady, lazy } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import type { Finding } from './illness.js';
import { isActive, lastingNameOf, startupAllowance } from './pods.js';
import { type Testimony, witnessKey, type Witnesses } from './witnesses.js';
import { isPodOf, namedWorkloadOf, titleOf } from './workload-names.js';

/** A container without a readiness probe is ready between two crashes, so a workload has to run for this long. */
export const calmMilliseconds = minute;
/** An outage must not fill the record. */
const maximumWorkloads = 20;
const maximumNodes = 10;
const longestSighting = 200;

/** A testimony on an updated node. */
type Sighting = Testimony & { readonly node: RolloutNode };

const isSighting = (finding: Finding): finding is Sighting => finding.wasWell === true;

/** A pod that is only slow has not failed yet. */
export const isFailing = ({ hasError, stage }: Finding): boolean => hasError === true || stage === 'failed';

export const isAccepted = ({ setAside }: Pick<StartContext, 'setAside'>, name: string): boolean => setAside?.get(name)?.as === 'accepted';

/** The workloads that stand against the version. */
export const standingOf = (context: Pick<StartContext, 'setAside'>, workloads: readonly FailedWorkload[] = []): readonly FailedWorkload[] =>
  workloads.filter(({ stands, name }) => stands === true && !isAccepted(context, name));

/** A new target may be the fix, so a person gets time for it. An acceptance was about the old one. */
export const withNewTarget = (context: StartContext, workloads: readonly FailedWorkload[] = []): readonly FailedWorkload[] =>
  workloads
    .filter(({ name }) => !isAccepted(context, name))
    .map((each) => ({ ...each, hasNewTarget: true, unattendedSince: undefined, notified: undefined }));

/** The stored workloads. Earlier releases stored only the key of one that had failed and moved away. */
export function storedWorkloads({ pods = [], now }: StartContext, progress: RolloutProgress): readonly FailedWorkload[] {
  const { failedWorkloads = [], unproven, canaries } = progress;
  const pod = unproven && pods.find((each) => witnessKey(each) === unproven.witness);
  if (pod === undefined || failedWorkloads.some((each) => isPodOf(each, pod))) return failedWorkloads;
  return [...failedWorkloads, { ...firstSeen(pod, 'fails', 'one of its pods failed', now), nodes: canaries.slice(0, 1), stands: true }];
}

const firstSeen = (pod: Pod, trouble: FailedWorkload['trouble'], seen: string, now: string): FailedWorkload => ({
  ...namedWorkloadOf(pod),
  lastingName: lastingNameOf(pod),
  witness: witnessKey(pod),
  trouble,
  nodes: [],
  seen: seen.slice(0, longestSighting),
  seenAt: now,
});

interface Facts {
  readonly findings: readonly Finding[];
  readonly witnesses: Witnesses;
  /** The recently updated nodes that are back in service. */
  readonly updated: readonly RolloutNode[];
}

/** What the pods on updated nodes show about one workload. */
interface Evidence {
  readonly sightings: readonly Sighting[];
  readonly pods: readonly Pod[];
}

/** Brings the stored workloads up to date, and adds those that have begun to fail. Those that stand come first. */
export function followFailedWorkloads(context: StartContext, stored: readonly FailedWorkload[], facts: Facts): readonly FailedWorkload[] {
  const sightings = groupBy(facts.findings.filter(isSighting), ({ pod }) => titleOf(namedWorkloadOf(pod)));
  const added = [...sightings].flatMap(([title, found]) => {
    const first = stored.some((each) => titleOf(each) === title) ? undefined : found.find(isFailing);
    return first === undefined ? [] : firstSeen(first.pod, first.kind, first.sighting, context.now);
  });
  const podsOf = podsByWorkload(context);
  return [...added.sort((a, b) => (a.name < b.name ? -1 : 1)), ...stored]
    .flatMap((workload) => {
      const pods = podsOf(workload).filter(runsOnTarget(context, workload, facts));
      return follow(context, workload, { sightings: sightings.get(titleOf(workload)) ?? [], pods }, facts.witnesses) ?? [];
    })
    .sort(byRank)
    .slice(0, maximumWorkloads);
}

/** The oldest verdict first, and then the latest suspects. */
const byRank = (a: FailedWorkload, b: FailedWorkload): number => {
  if (a.stands !== b.stands) return a.stands === true ? -1 : 1;
  return (Date.parse(a.seenAt) - Date.parse(b.seenAt)) * (a.stands === true ? 1 : -1);
};

function podsByWorkload({ pods = [] }: StartContext): (workload: FailedWorkload) => readonly Pod[] {
  const byNamespace = lazy(() => groupBy(pods, ({ metadata }) => metadata?.namespace ?? ''));
  return (workload) => (byNamespace().get(workload.name.split('/')[0]!) ?? []).filter((pod) => isActive(pod) && isPodOf(workload, pod));
}

/**
 * Returns a function that says whether a pod is on a node with the pool's target. A host of a standing pool that has not asked for an
 * update is old, unless the pool has gone back to what that host runs.
 */
function runsOnTarget({ nodeNamed }: StartContext, { hasNewTarget, nodes }: FailedWorkload, { witnesses, updated }: Facts) {
  const hasFix = (each: RolloutNode | undefined): boolean => each === undefined || each.isOfThisRollout === true;
  const isReplaced = hasNewTarget === true && updated.some(hasFix) && nodes.map(nodeNamed).every(hasFix);
  return ({ spec }: Pod): boolean => {
    const each = nodeNamed(spec?.nodeName ?? '');
    return each?.state === 'done' && each.isReady && (isReplaced || !witnesses.isOld(each.name));
  };
}

/** Undefined if nothing is held against the version any more. */
function follow(context: StartContext, before: FailedWorkload, evidence: Evidence, witnesses: Witnesses): FailedWorkload | undefined {
  const { rules, nodeNamed, time, now } = context;
  const failing = evidence.sightings.filter(isFailing);
  const seenOn = [...new Set([...before.nodes, ...failing.map(({ node }) => node.name).sort()])];
  const nodes = seenOn.filter((name) => !isAccepted(context, name)).slice(0, maximumNodes);
  const isAllowed = rules.mayChange(before.name) || rules.mayChange(before.lastingName);
  if (isAllowed || (nodes.length === 0 && seenOn.length > 0)) return undefined;
  if (failing.length === 0 && witnesses.failsOnOldNodes(before.witness, before.trouble)) return undefined;

  const wellSince = runsWell(context, before, evidence) ? (before.wellSince ?? now) : undefined;
  if (time >= Date.parse(wellSince ?? '') + calmMilliseconds) return undefined;

  const failedFor = (before.failedFor ?? 0) + Math.max(0, time - Date.parse(before.failingSince ?? now));
  const stands = before.stands === true || failing.some(({ stage }) => stage === 'failed' || failedFor >= startupAllowance);
  const hasNewTarget = before.hasNewTarget === true && !failing.some(({ node }) => node.state === 'done');
  const { kind, name, lastingName, witness, trouble, seen, seenAt } = before;
  const common = { kind, name, lastingName, witness, trouble, nodes, seen, seenAt, wellSince, hasNewTarget: hasNewTarget || undefined };
  if (!stands && failing.length === 0) return { ...common, failedFor };
  if (!stands) return { ...common, failedFor: before.failedFor, failingSince: before.failingSince ?? now };

  const isUpdating = (each: RolloutNode | undefined): boolean => each?.state === 'updating' && each.name !== context.progress?.trial?.node;
  const isBeingFixed = hasNewTarget ? evidence.pods.length > 0 || context.nodes.some(isUpdating) : nodes.map(nodeNamed).some(isUpdating);
  if (isBeingFixed) return { ...common, stands };
  return { ...common, stands, unattendedSince: before.unattendedSince ?? now, notified: before.notified };
}

/** A pod that restarts where the workload failed has proved nothing, and those of an accepted workload do not testify at all. */
function runsWell(context: StartContext, { name, nodes }: FailedWorkload, { sightings, pods }: Evidence): boolean {
  if (isAccepted(context, name)) return pods.length > 0 && pods.every(isReady);
  return pods.some(isReady) && !sightings.some((each) => isFailing(each) || nodes.includes(each.node.name));
}
