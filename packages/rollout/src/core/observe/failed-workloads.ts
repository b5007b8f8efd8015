// The verdict on a version. It is kept by workload, and not by pod or node, so that taking those away ends nothing.
import type { Pod } from '@gardener-inplace/api';
import { groupBy, isReady, lazy } from '../../objects/helpers.js';
import { minute, timeOf } from '../../objects/time.js';
import { harmsSince, hasWayBackCordon, type Roles, type RolloutNode } from '../node.js';
import { type FailedWorkload, hasLapsed, namespaceOf } from '../record/failed-workload.js';
import type { Harm } from '../record/harm.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { followLapse, isWarningOver } from './lapse.js';
import { followAccused } from './later-versions.js';
import { crashedWithin, isActive, lastingNameOf, longestBackoff, startupAllowance, symptomOf } from './pods.js';
import { type Finding, type Testimony, witnessKey, type Witnesses } from './witnesses.js';
import { isPodOf, namedWorkloadOf, titleOf } from './workload-names.js';

/** A container without a readiness probe is ready between two crashes, so a workload has to run for this long. */
export const shortestRun = minute;
/** An outage must not fill the record. */
const maximumWorkloads = 20;
const maximumNodes = 10;
const longestSighting = 200;

/** A testimony on an updated node. */
type Sighting = Testimony & { readonly node: RolloutNode };

const isSighting = (finding: Finding): finding is Sighting => finding.wasWell === true;

/** A pod that is only slow has not failed yet. */
export const isFailing = ({ hasError, stage }: Pick<Finding, 'hasError' | 'stage'>): boolean => hasError === true || stage === 'failed';

/** For how many milliseconds the workload has failed in all. */
export const failureTime = ({ failedFor = 0, failingSince }: FailedWorkload, time: number): number =>
  failedFor + Math.max(0, time - (timeOf(failingSince) ?? time));

export const isAllowed = ({ rules }: StartContext, workload: FailedWorkload): boolean =>
  rules.mayChange(workload.name) || rules.mayChange(workload.lastingName) || !rules.countsWorkloadsIn(namespaceOf(workload));

export const isAccepted = ({ setAside }: Pick<StartContext, 'setAside'>, name: string): boolean => setAside?.get(name)?.as === 'accepted';

/** The workloads that stand against the version. */
export const verdictsAmong = (
  context: Pick<StartContext, 'setAside'>,
  workloads: readonly FailedWorkload[] = [],
): readonly FailedWorkload[] => workloads.filter(({ stands, name }) => stands === true && !isAccepted(context, name));

/** A new target may be the fix. An acceptance was about the old one, but a standing pool's next round may bring the same version. */
export function inNewRollout(context: StartContext, workloads: readonly FailedWorkload[]): readonly FailedWorkload[] {
  const isOpen = ({ name }: FailedWorkload): boolean => !isAccepted(context, name);
  const isDown = (workload: FailedWorkload): boolean => (context.pods ?? []).some((pod) => !isReady(pod) && isPodOf(workload, pod));
  if (context.isNewRound === true) return workloads.filter((each) => isOpen(each) || isDown(each));
  const anew = { hasNewTarget: true, unattendedSince: undefined, trials: undefined, notified: undefined };
  return workloads.filter(isOpen).map((each) => ({ ...each, ...anew }));
}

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
  readonly isExposed: (node: string) => boolean;
  readonly harms: readonly Harm[];
  readonly roles: Roles;
}

/** What the pods on updated nodes show about one workload. */
interface Evidence {
  readonly sightings: readonly Sighting[];
  readonly pods: readonly Pod[];
  /** On any node, or on none. */
  readonly hasPods: boolean;
}

/** Brings the stored workloads up to date, and adds those that have begun to fail. Those that stand come first. */
export function followFailedWorkloads(context: StartContext, earlier: readonly FailedWorkload[], facts: Facts): readonly FailedWorkload[] {
  const sightings = groupBy(facts.findings.filter(isSighting), ({ pod }) => titleOf(namedWorkloadOf(pod)));
  const stored = earlier.filter((each) => !isWarningOver(context, each, facts.harms));
  const added = [...sightings].flatMap(([title, found]) => {
    // A lapsed verdict is about other versions, so a new failure gets an entry of its own.
    const first = stored.some((each) => titleOf(each) === title && !hasLapsed(each)) ? undefined : found.find(isFailing);
    return first === undefined ? [] : firstSeen(first.pod, first.kind, first.sighting, context.now);
  });
  const podsOf = podsByWorkload(context);
  const accepted = stored.filter(({ name }) => isAccepted(context, name));
  const followed = [...stored.filter((each) => !accepted.includes(each)), ...added.sort((a, b) => (a.name < b.name ? -1 : 1))].flatMap(
    (workload) => {
      const all = podsOf(workload);
      const pods = all.filter(runsOnTarget(context, workload, facts));
      return follow(context, workload, { sightings: sightings.get(titleOf(workload)) ?? [], pods, hasPods: all.length > 0 }, facts) ?? [];
    },
  );
  return [...followed.sort((a, b) => rankOf(a) - rankOf(b)).slice(0, maximumWorkloads), ...accepted];
}

/** Within a rank the older entry stays, so that its time adds up. */
function rankOf(workload: FailedWorkload): number {
  if (workload.stands === true) return 0;
  if (workload.failingSince !== undefined) return 1;
  return hasLapsed(workload) ? 2 : 3;
}

function podsByWorkload({ pods = [] }: StartContext): (workload: FailedWorkload) => readonly Pod[] {
  const byNamespace = lazy(() => groupBy(pods, ({ metadata }) => metadata?.namespace ?? ''));
  return (workload) => (byNamespace().get(namespaceOf(workload)) ?? []).filter((pod) => isActive(pod) && isPodOf(workload, pod));
}

/** Whether the workload has recovered on this node before, and now fails on others. That host may no longer have the version. */
export const hasRecoveredThere = (harms: readonly Harm[], { name, nodes }: FailedWorkload, each: RolloutNode): boolean =>
  !nodes.includes(each.name) && harmsSince(harms, each).some(({ node, subject }) => node === each.name && subject === name);

/**
 * Returns a function that says whether a pod is on a node with the pool's target. In a standing pool, a host that has not asked for the
 * update is done too, and counts only if the pool has gone back to what that host runs.
 */
function runsOnTarget({ nodeNamed, isStanding }: StartContext, workload: FailedWorkload, facts: Facts) {
  const { hasNewTarget, nodes, stands } = workload;
  const hasFix = (each: RolloutNode | undefined): boolean => each === undefined || each.isOfThisRollout === true;
  const isReplaced = hasNewTarget === true && facts.updated.some(hasFix) && nodes.map(nodeNamed).every(hasFix);
  const hasVersion = (each: RolloutNode): boolean => (stands === true ? facts.isExposed(each.name) : facts.witnesses.isNew(each));
  return ({ spec }: Pod): boolean => {
    const each = nodeNamed(spec?.nodeName ?? '');
    if (each?.state !== 'done' || !each.isReady || hasRecoveredThere(facts.harms, workload, each)) return false;
    // The way back deletes pods one by one, and the last ones must not pass for a recovery.
    if (hasWayBackCordon(each)) return false;
    return isStanding !== true || isReplaced || hasVersion(each);
  };
}

/** Undefined if nothing is held against the version any more. */
function follow(
  context: StartContext,
  before: FailedWorkload,
  evidence: Evidence,
  { witnesses, roles, isExposed }: Facts,
): FailedWorkload | undefined {
  const { time, now } = context;
  const failing = evidence.sightings.filter(isFailing);
  const seenOn = [...new Set([...before.nodes, ...failing.map(({ node }) => node.name).sort()])];
  const nodes = seenOn.filter((name) => !isAccepted(context, name)).slice(0, maximumNodes);
  if (isAllowed(context, before) || (nodes.length === 0 && seenOn.length > 0)) return undefined;
  if (hasLapsed(before))
    return followLapse(context, { ...before, accused: followAccused(context, before, [], isExposed) }, evidence.hasPods);
  if (failing.length === 0 && witnesses.failsOnOldNodes(before.witness, before.trouble)) return undefined;

  const wellSince = seemsWell(before, evidence) ? (before.wellSince ?? now) : undefined;
  // One that runs out of memory is ready for minutes between two crashes.
  const hasRecovered = evidence.pods.some((pod) => isReady(pod) && !crashedWithin(pod, longestBackoff, time));
  if (hasRecovered && wellSince !== undefined && time >= Date.parse(wellSince) + shortestRun) return undefined;

  const failedFor = failureTime(before, time);
  const stands = before.stands === true || failing.some(({ stage }) => stage === 'failed' || failedFor >= startupAllowance);
  const hasNewTarget = before.hasNewTarget === true && !failing.some(({ node }) => node.state === 'done');
  const { kind, name, lastingName, witness, trouble, seen, seenAt } = before;
  const common = { kind, name, lastingName, witness, trouble, nodes, seen, seenAt, wellSince, hasNewTarget: hasNewTarget || undefined };
  if (!stands && failing.length === 0) return { ...common, failedFor };
  if (!stands) return { ...common, failedFor: before.failedFor, failingSince: before.failingSince ?? now };

  const { unattendedSince = now, trials, notified, goneSince } = before;
  const unattended = isBeingFixed(context, common, evidence, roles) ? {} : { unattendedSince, trials, notified };
  const culprits = failing.map(({ node }) => node);
  const accused = followAccused(context, { ...before, hasNewTarget }, culprits, isExposed);
  return followLapse(context, { ...common, stands, ...unattended, accused, goneSince }, evidence.hasPods);
}

/** A pod that restarts where the workload failed has proved nothing. */
const seemsWell = ({ nodes }: FailedWorkload, { sightings, pods }: Evidence): boolean =>
  pods.some(isReady) && !sightings.some((each) => isFailing(each) || nodes.includes(each.node.name));

/** Whether a node is taking a fix, or the workload is starting on one that has a new target. */
function isBeingFixed(context: StartContext, { hasNewTarget, nodes }: FailedWorkload, { pods }: Evidence, { retried }: Roles): boolean {
  const { nodeNamed, time } = context;
  const isUpdating = (each: RolloutNode | undefined): boolean => each?.state === 'updating' && each.name !== retried;
  if (hasNewTarget !== true) return nodes.map(nodeNamed).some(isUpdating);
  const symptoms = pods.map((pod) => symptomOf(pod, time, undefined));
  return context.nodes.some(isUpdating) || symptoms.some((each) => each === undefined || !isFailing(each));
}
