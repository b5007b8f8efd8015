// Applications break for reasons of their own. So once a workload has been healthy on the version
// for long enough, it is proven: its failures no longer count against the version.
import type { Pod } from '@gardener-inplace/api';
import { successTime, wasUpdatedOnRequest } from '../../node/history.js';
import { findCondition, isReady, own } from '../../objects/helpers.js';
import { landedAt } from '../../objects/pod-status.js';
import { parseTime } from '../../objects/time.js';
import { faultsSinceUpdate, hasHadFault, kernelOf, type RolloutNode } from '../node.js';
import { faultsAwaitingCanary } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { activeStops } from './failed-workloads.js';
import { isRecent } from './known-versions.js';
import { containersOf, crashedWithin, longestBackoff, provingTime, shouldBeReady } from './pods.js';
import { templateKey } from './workload-health.js';
import { identifyWorkload } from './workload-names.js';

/**
 * A container that crash-loops for two hours has more restarts than this, and may have been ready
 * for a moment after each.
 */
const restartsOfLongLoop = 20;
/** This keeps the record small. */
const maximumProven = 1000;

/** A node that we have updated. Times are milliseconds. */
interface Update {
  readonly node: RolloutNode;
  readonly endedAt: number;
  /**
   * What has run on this node has run on the version of all nodes that were updated up to this
   * time.
   */
  readonly covers: number;
}

/**
 * A round of reboots can last for longer than a kernel, so a node proves nothing about later nodes
 * with another kernel.
 */
function recentUpdates(context: StartContext): readonly Update[] {
  const { members = [], isRecurring = false } = context;
  const updates = members.flatMap((node) => {
    const endedAt =
      isRecurring || node.isOfThisRollout === true ? successTime(node.marks) : undefined;
    return endedAt !== undefined && isRecent(context, node) ? { node, endedAt } : [];
  });
  const lastByKernel = new Map<string | undefined, number>();
  for (const { node, endedAt } of updates) {
    if (node.isOfThisRollout === true) {
      lastByKernel.set(kernelOf(node), Math.max(endedAt, lastByKernel.get(kernelOf(node)) ?? 0));
    }
  }
  return updates.map(({ node, endedAt }) => ({
    node,
    endedAt,
    covers: node.isOfThisRollout && !node.isOnRequest ? lastByKernel.get(kernelOf(node))! : endedAt,
  }));
}

/** The last time at which the pod is known to have been healthy. */
function lastHealthyTime(pod: Pod, time: number): number | undefined {
  if (isReady(pod)) return crashedWithin(pod, longestBackoff, time) ? undefined : time;
  if (containersOf(pod).some(({ restartCount = 0 }) => restartCount >= restartsOfLongLoop)) {
    return undefined;
  }
  const unreadyAt = parseTime(findCondition(pod, 'Ready')?.lastTransitionTime);
  return unreadyAt === undefined ? undefined : Math.min(time, unreadyAt);
}

/**
 * Brings the proven workloads up to date.
 *
 * @param soaking these canaries prove nothing yet: a crash has to restart their soak, however long
 *   that has taken
 */
export function provenWorkloads(
  context: StartContext,
  progress: RolloutProgress,
  soaking: readonly string[],
): RolloutProgress['proven'] {
  const { members = [], podsOn, rules, setAside, time } = context;
  const { proven = {}, failedWorkloads = [], harms = [], ill } = progress;
  if (members.length === 0) return progress.proven;
  const updates = recentUpdates(context);
  const earliest = updates.reduce((first, { endedAt }) => Math.min(first, endedAt), Infinity);
  const coversByEndTime = new Map(updates.map(({ endedAt, covers }) => [endedAt, covers]));
  const stillValid = Object.entries(proven).filter(([, covered]) => covered >= earliest);
  const provenUpTo = new Map(
    stillValid.map(([key, covered]) => [key, coversByEndTime.get(covered) ?? covered]),
  );
  for (const { witness } of activeStops(context, failedWorkloads)) provenUpTo.delete(witness);
  // The record does not say where a workload has proved itself. If that was on another node, it is
  // added again below.
  for (const pod of faultsAwaitingCanary(harms).flatMap(({ node }) =>
    node === undefined ? [] : podsOn(node),
  )) {
    provenUpTo.delete(templateKey(pod));
  }

  const failing = new Set(
    failedWorkloads
      .filter((each) => each.stands === true || each.failingSince)
      .map(({ witness }) => witness),
  );
  const needed = provingTime(rules);
  // A node that is set aside is not watched, so its faults would not show.
  const canProveWorkloads = (member: RolloutNode): boolean =>
    !soaking.includes(member.name) &&
    !setAside?.has(member.name) &&
    own(ill, member.name) === undefined &&
    !hasHadFault(harms, member);
  const hasNewVersion = updates.some(({ node }) => !wasUpdatedOnRequest(node.marks));
  for (const { node, endedAt, covers } of updates) {
    // A node that was updated on request may not have the version of the others.
    if (wasUpdatedOnRequest(node.marks) && hasNewVersion) continue;
    if (time - endedAt < needed || !canProveWorkloads(node)) continue;
    // A user who takes the version off one host may do so on all that had it then.
    const faultSubjects = faultsSinceUpdate(harms, node).map(({ subject }) => subject);
    for (const pod of podsOn(node.name).filter(shouldBeReady)) {
      const key = templateKey(pod);
      if (
        (provenUpTo.get(key) ?? 0) >= covers ||
        failing.has(key) ||
        faultSubjects.includes(identifyWorkload(pod).name)
      ) {
        continue;
      }
      const healthyUntil = lastHealthyTime(pod, time);
      const landed = landedAt(pod);
      if (
        healthyUntil !== undefined &&
        landed !== undefined &&
        healthyUntil - Math.max(landed, endedAt) >= needed
      ) {
        provenUpTo.set(key, covers);
      }
    }
  }
  const kept = [...provenUpTo].sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, maximumProven);
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}
