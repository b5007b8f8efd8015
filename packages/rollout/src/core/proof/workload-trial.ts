// Decides which workloads need a trial of their own, and which node's drain can serve as one. Such
// a workload blocks the version or may soon block it, and only a pod on an updated node can show
// whether it runs there. So a node with one of its pods is drained, and is then given back without
// an update.
import type { Pod } from '@gardener-inplace/api';
import { isReady } from '../../objects/helpers.js';
import { hasRunningUpdate, hasWayBackCordon, type RolloutNode } from '../node.js';
import { hasRecoveredThere } from '../observe/failed-workloads.js';
import { hasLaterVersion } from '../observe/later-versions.js';
import { isActive, isActiveAndReady, isCrashLooping } from '../observe/pods.js';
import type { Tracking } from '../observe/tracks.js';
import { isUnaffectedPod } from '../observe/unaffected-pods.js';
import type { Health } from '../observe/unhealthy-nodes.js';
import { identifyWorkload, isPodOf, type NamedWorkload } from '../observe/workload-names.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { hasSoaked, maximumTrials } from './state.js';
import { type DrainTest, podsMovedByDrain } from './trial.js';

/**
 * Returns a function that says whether a node's drain would try a workload that blocks the version,
 * or may soon block it. Undefined if no such trial is due.
 */
export function createWorkloadTrialTest(
  context: StartContext,
  progress: RolloutProgress,
  facts: Tracking & Health,
): DrainTest | undefined {
  const workloads = findWorkloadsToTry(context, progress, facts);
  if (workloads.length === 0) return undefined;

  const nodesNotToDrain = findNodesWithLastReadyPods(context, facts.stops);
  const isToBeTried = (pod: Pod): boolean => workloads.some((workload) => isPodOf(workload, pod));

  return (name) => !nodesNotToDrain.has(name) && podsMovedByDrain(context, name).some(isToBeTried);
}

/** The workloads for which a node may be drained now. Empty if no workload trial is due. */
function findWorkloadsToTry(
  context: StartContext,
  progress: RolloutProgress,
  facts: Tracking & Health,
): readonly NamedWorkload[] {
  if (!context.kind.canGiveBack) return [];
  if (hasRunningUpdate(context)) return [];
  if (facts.updated.length === 0 || mustPodsStay(context, facts)) return [];

  // `stops` are the workloads that block the version.
  if (facts.stops.length > 0) return findStopsToTry(context, facts);
  return findCrashingReleases(context, progress, facts);
}

/**
 * Whether a user wants the pods to stay where they are. The user shows that by cordoning an updated
 * node, or by taking the way back.
 */
export const mustPodsStay = ({ realPool }: StartContext, { updated }: Health): boolean =>
  updated.some(({ marks }) => marks.cordoned) || realPool?.members.some(hasWayBackCordon) === true;

/**
 * The workloads that block the version and have trials left. Empty while any workload that blocks
 * the version is being tried on an updated node already.
 */
function findStopsToTry(context: StartContext, health: Health): readonly FailedWorkload[] {
  const { stops, updated } = health;

  const isAnyBeingTried = updated.some((member) =>
    stops.some((workload) => isBeingTriedOn(context, health, workload, member)),
  );
  if (isAnyBeingTried) return [];

  return stops.filter(({ trials = 0 }) => trials < maximumTrials);
}

function isBeingTriedOn(
  context: StartContext,
  { harms: faults = [] }: Health,
  workload: FailedWorkload,
  member: RolloutNode,
): boolean {
  const hasPod = context.podsOn(member.name).some((pod) => triesWorkload(context, workload, pod));

  // A node on which the workload has recovered before may no longer have the version.
  return hasPod && !hasRecoveredThere(faults, workload, member);
}

/** Whether a pod on an updated node makes a trial of its workload unnecessary. */
function triesWorkload(context: StartContext, workload: FailedWorkload, pod: Pod): boolean {
  if (!isActive(pod) || !isPodOf(workload, pod)) return false;

  // An unaffected pod stayed ready while others of its workload failed. On the same version, one
  // more pod that runs would prove nothing. But a later version does need a trial, because the
  // unaffected pod says nothing about it.
  return !isUnaffectedPod(workload, pod) || !hasLaterVersion(context, workload);
}

/**
 * The workloads that crash on the soaking canaries, and have no ready pod there. The new releases
 * of applications land on a canary too. If one crashes, only the release before it can show whether
 * the version is at fault, and that answer should not take the whole soak. This is tried only once.
 */
function findCrashingReleases(
  { podsOn, rules }: StartContext,
  progress: RolloutProgress,
  { workloadHealth }: Tracking,
): readonly NamedWorkload[] {
  const isSoaking = progress.soakingSince !== undefined && !hasSoaked(progress, rules);
  if (!isSoaking || progress.hasTriedRelease === true) return [];

  const pods = progress.canaries.flatMap((name) => podsOn(name));
  const hasReadyPod = (workload: NamedWorkload): boolean =>
    pods.some((pod) => isReady(pod) && isPodOf(workload, pod));

  return pods
    .filter((pod) => isCrashLooping(pod) && !workloadHealth.isIgnored(pod, 'fails'))
    .map(identifyWorkload)
    .filter((workload) => !hasReadyPod(workload));
}

/**
 * The nodes whose drain would send the last ready pods of a workload to a version that is known to
 * break it. A later version is not known to do that.
 */
function findNodesWithLastReadyPods(
  context: StartContext,
  stops: readonly FailedWorkload[],
): ReadonlySet<string> {
  const { pods = [] } = context;
  const names = new Set<string>();

  for (const workload of stops) {
    if (hasLaterVersion(context, workload)) continue;

    const readyPods = pods.filter((pod) => isActiveAndReady(pod) && isPodOf(workload, pod));
    const [name, ...otherNames] = new Set(readyPods.map(({ spec }) => spec?.nodeName));
    if (name !== undefined && otherNames.length === 0) names.add(name);
  }
  return names;
}
