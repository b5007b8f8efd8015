// Keeps the record's list of workloads that have failed on updated nodes. A stop is stored by
// workload, and not by pod or node, so that removing pods or nodes does not end it.
//
// An entry first only counts for how long its workload has failed. It then becomes a stop
// (`stands`), and a stop that lapses becomes a warning.
import type { Pod } from '@gardener-inplace/api';
import { byName, groupByNonEmptyKey, isReady, lazy } from '../../objects/helpers.js';
import { faultsSinceUpdate, hasWayBackCordon, type RolloutNode } from '../node.js';
import { type FailedWorkload, hasLapsed, workloadNamespace } from '../record/failed-workload.js';
import type { PastFault } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import { isAccepted } from '../record/set-aside.js';
import type { StartContext } from '../types.js';
import { followWarning, isWarningOver, lapseStop } from './lapse.js';
import { showsFailure } from './pod-problems.js';
import { isActive, nodeNameOf, stableNameOf } from './pods.js';
import { whyStopEnds } from './stop-ends.js';
import { isUnaffectedPod } from './unaffected-pods.js';
import {
  followFailure,
  type ObservedRegression,
  type PodEvidence,
  type WorkloadHealthFacts,
} from './workload-failure.js';
import type { Finding, WorkloadHealth } from './workload-health.js';
import { identifyWorkload, isPodOf, templateKey, workloadTitle } from './workload-names.js';

/** An outage must not fill the record. */
const maximumFailedWorkloads = 20;
const maximumNodes = 10;
const maximumDescriptionLength = 200;

/** By the title of the workload. */
type RegressionsByWorkload = ReadonlyMap<string, readonly ObservedRegression[]>;

/**
 * Brings the stored workloads up to date, and adds those that have begun to fail. Those that block
 * the version come first. Those that a user has accepted come last, and stay as they are.
 */
export function followFailedWorkloads(
  context: StartContext,
  stored: readonly FailedWorkload[],
  facts: WorkloadHealthFacts,
): readonly FailedWorkload[] {
  const regressions = groupByNonEmptyKey(facts.findings.filter(isObservedRegression), ({ pod }) =>
    workloadTitle(identifyWorkload(pod)),
  );

  const known = stored.filter((workload) => !isWarningOver(context, workload, facts.harms));
  const accepted = known.filter(({ name }) => isAccepted(context, name));
  const unaccepted = known.filter(({ name }) => !isAccepted(context, name));
  const added = findNewFailures(regressions, known, context.now);

  const gatherEvidence = createEvidenceGatherer(context, regressions, facts);
  const followed = [...unaccepted, ...added]
    .map((workload) => followWorkload(context, workload, gatherEvidence(workload), facts))
    .filter((workload) => workload !== undefined)
    .sort((a, b) => rankWorkload(a) - rankWorkload(b));

  return [...followed.slice(0, maximumFailedWorkloads), ...accepted];
}

/** Only a workload that is known to have run without the update can block the version. */
function isObservedRegression(finding: Finding): finding is ObservedRegression {
  return finding.wasHealthy === true;
}

/** Returns an entry for each failing workload that has none yet, sorted by name. */
function findNewFailures(
  regressionsByWorkload: RegressionsByWorkload,
  known: readonly FailedWorkload[],
  now: string,
): readonly FailedWorkload[] {
  const added: FailedWorkload[] = [];
  for (const [title, regressions] of regressionsByWorkload) {
    // A lapsed stop is about other versions, so a new failure gets an entry of its own.
    if (known.some((entry) => workloadTitle(entry) === title && !hasLapsed(entry))) continue;

    const failure = regressions.find(showsFailure);
    if (failure !== undefined) added.push(createEntry(failure, now));
  }
  return added.sort(byName);
}

function createEntry(
  { pod, kind, description }: Pick<ObservedRegression, 'pod' | 'kind' | 'description'>,
  now: string,
): FailedWorkload {
  return {
    ...identifyWorkload(pod),
    lastingName: stableNameOf(pod),
    witness: templateKey(pod),
    trouble: kind,
    nodes: [],
    seen: description.slice(0, maximumDescriptionLength),
    seenAt: now,
  };
}

/** Returns a function that collects what the pods show about a workload. It indexes them once. */
function createEvidenceGatherer(
  context: StartContext,
  regressionsByWorkload: RegressionsByWorkload,
  facts: WorkloadHealthFacts,
): (workload: FailedWorkload) => PodEvidence {
  const podsByNamespace = lazy(() =>
    groupByNonEmptyKey(context.pods ?? [], (pod) => pod.metadata?.namespace),
  );

  return (workload) => {
    const regressions = regressionsByWorkload.get(workloadTitle(workload)) ?? [];
    const podsInNamespace = podsByNamespace().get(workloadNamespace(workload)) ?? [];
    const allPods = podsInNamespace.filter((pod) => isActive(pod) && isPodOf(workload, pod));
    return {
      regressions,
      failures: regressions.filter(showsFailure),
      podsOnVersion: findPodsOnVersion(context, workload, allPods, facts),
      allPods,
    };
  };
}

/** Returns those pods of a workload that can show that it runs on the pool's target. */
function findPodsOnVersion(
  context: StartContext,
  workload: FailedWorkload,
  pods: readonly Pod[],
  facts: WorkloadHealthFacts,
): readonly Pod[] {
  // In a recurring pool, a host that has not asked for the update is done too. It counts only if
  // the pool has gone back to what that host runs.
  const countsEveryHost = !context.kind.isRecurring || isVersionReplaced(context, workload, facts);

  // For a stop, the record lists the nodes that have the failed version or a later one.
  const hasVersion = (member: RolloutNode): boolean =>
    workload.stands === true ? facts.isAffected(member.name) : facts.workloadHealth.isNew(member);

  return pods.filter((pod) => {
    const member = context.nodeNamed(nodeNameOf(pod));
    if (member?.state !== 'done' || !member.isReady) return false;
    if (hasRecoveredThere(facts.harms, workload, member)) return false;

    // A user who has taken the way back decides when the workload is tried again.
    if (hasWayBackCordon(member)) return false;

    return (countsEveryHost || hasVersion(member)) && !isUnaffectedPod(workload, pod);
  });
}

/**
 * Whether a new target has reached at least one node, and every node on which the workload failed
 * and that is still in the pool.
 */
function isVersionReplaced(
  { nodeNamed }: StartContext,
  { hasNewTarget, nodes }: FailedWorkload,
  { updated }: WorkloadHealthFacts,
): boolean {
  if (hasNewTarget !== true) return false;

  const hasFix = (member: RolloutNode): boolean => member.isOfThisRollout === true;
  const remainingNodes = nodes.map(nodeNamed).filter((member) => member !== undefined);
  return updated.some(hasFix) && remainingNodes.every(hasFix);
}

/**
 * Whether the workload had a fault on this node earlier, while its present entry is about other
 * nodes. A user may have downgraded this host, so a pod that runs here proves nothing.
 */
export function hasRecoveredThere(
  faults: readonly PastFault[],
  workload: FailedWorkload,
  member: RolloutNode,
): boolean {
  if (workload.nodes.includes(member.name)) return false;
  return faultsSinceUpdate(faults, member).some(
    ({ node, subject }) => node === member.name && subject === workload.name,
  );
}

/** Returns the workload's next entry, or undefined if it no longer counts against the version. */
function followWorkload(
  context: StartContext,
  before: FailedWorkload,
  evidence: PodEvidence,
  facts: WorkloadHealthFacts,
): FailedWorkload | undefined {
  const { failures, podsOnVersion } = evidence;
  if (failures.length === 0 && isExplainedByOldNodes(facts.workloadHealth, before)) {
    return undefined;
  }

  const failingNodes = failures.map(({ node }) => node.name).sort();
  const allNodes = [...new Set([...before.nodes, ...failingNodes])];
  const nodes = allNodes.filter((name) => !isAccepted(context, name)).slice(0, maximumNodes);

  const isWarning = hasLapsed(before);
  const workload = isWarning
    ? followWarning(context, before, facts.isAffected)
    : followFailure(context, { ...before, nodes }, evidence, facts);

  // `whyStopEnds` gets the accepted nodes too, because a stop ends once all its nodes are accepted.
  // It gets no pods for a warning: that is about earlier versions, so no pod that runs now ends it.
  const end = whyStopEnds(
    context,
    { ...workload, nodes: allNodes },
    isWarning ? [] : podsOnVersion,
  );
  if (end === 'lapses') return lapseStop(workload, context.now);
  return end === undefined ? workload : undefined;
}

/**
 * Whether the workload fails on old nodes too, so that the version is not at fault. That excuses
 * only an entry that is still counting, whose failure may be the beginning of a general outage.
 * After a stop, the failure on old nodes may be a second fault, and so excuses nothing.
 */
export function isExplainedByOldNodes(
  workloadHealth: WorkloadHealth,
  workload: FailedWorkload,
): boolean {
  if (workload.stands === true || hasLapsed(workload)) return false;
  return workloadHealth.failsOnOldNodes(workload.witness, workload.trouble);
}

/**
 * The order in which entries stay when the list is full: stops, workloads that fail now, warnings,
 * and workloads that failed earlier. Within a rank the older entry stays, so that its time adds up.
 */
function rankWorkload(workload: FailedWorkload): number {
  if (workload.stands === true) return 0;
  if (workload.failingSince !== undefined) return 1;
  return hasLapsed(workload) ? 2 : 3;
}

/** Returns the workloads that block the version. */
export function activeStops(
  context: Pick<StartContext, 'setAside'>,
  workloads: readonly FailedWorkload[] = [],
): readonly FailedWorkload[] {
  return workloads.filter(({ stands, name }) => stands === true && !isAccepted(context, name));
}

/** Carries the failed workloads over to a new rollout. */
export function carryWorkloadsToNewRollout(
  context: StartContext,
  workloads: readonly FailedWorkload[],
): readonly FailedWorkload[] {
  // A recurring pool's next round may bring the same version. So an accepted workload keeps its
  // entry while one of its pods is down.
  if (context.isNewRound) {
    const { pods = [] } = context;
    const hasUnreadyPod = (workload: FailedWorkload): boolean =>
      pods.some((pod) => !isReady(pod) && isPodOf(workload, pod));
    return workloads.filter((entry) => !isAccepted(context, entry.name) || hasUnreadyPod(entry));
  }

  // An acceptance was about the old target. For the other workloads, the new one may be the fix.
  return workloads
    .filter(({ name }) => !isAccepted(context, name))
    .map((workload) => ({
      ...workload,
      hasNewTarget: true,
      unattendedSince: undefined,
      trials: undefined,
      notified: undefined,
    }));
}

/**
 * Reads the failed workloads from the record. A record with `unproven` has only the template key of
 * one that had failed and moved away. It becomes a stop if it still has a pod.
 */
export function readFailedWorkloads(
  { pods = [], now }: StartContext,
  { failedWorkloads = [], unproven, canaries }: RolloutProgress,
): readonly FailedWorkload[] {
  if (unproven === undefined) return failedWorkloads;

  const pod = pods.find((each) => templateKey(each) === unproven.witness);
  if (pod === undefined) return failedWorkloads;
  if (failedWorkloads.some((workload) => isPodOf(workload, pod))) return failedWorkloads;

  const entry = createEntry({ pod, kind: 'fails', description: 'one of its pods failed' }, now);
  return [...failedWorkloads, { ...entry, nodes: canaries.slice(0, 1), stands: true }];
}
