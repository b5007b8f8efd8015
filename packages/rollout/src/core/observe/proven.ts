// A standing pool judges its nodes for a day after their update. By then applications break for reasons of their own, so one that has run
// well on the version for two hours no longer testifies against it.
import type { Pod } from '@gardener-inplace/api';
import { successTime } from '../../node/history.js';
import { findCondition, isReady } from '../../objects/helpers.js';
import { landedAt } from '../../objects/pod-status.js';
import { minute } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { isRecent } from './illness.js';
import { containersOf, crashedWithin, longestBackoff, shouldBeReady } from './pods.js';
import { witnessKey } from './witnesses.js';

const proofMilliseconds = 120 * minute;
/** A container that crash-loops for two hours has more restarts than this, and may have been ready for a moment after each. */
const restartsOfLongLoop = 20;
/** This keeps the record small. */
const maximumProven = 1000;

const updatedAt = ({ marks }: RolloutNode): number => successTime(marks) ?? Infinity;

/** The last time at which the pod is known to have been well. NaN if there is none. */
function lastWell(pod: Pod, time: number): number {
  if (isReady(pod)) return crashedWithin(pod, longestBackoff, time) ? NaN : time;
  if (containersOf(pod).some(({ restartCount = 0 }) => restartCount >= restartsOfLongLoop)) return NaN;
  return Math.min(time, Date.parse(findCondition(pod, 'Ready')?.lastTransitionTime ?? ''));
}

/** Adds the workloads that have run for long enough on a node of a completed rollout. */
export function provenWorkloads(context: StartContext, { proven, failedWorkloads = [] }: RolloutProgress): RolloutProgress['proven'] {
  const { members = [], podsOn, time } = context;
  if (context.isStanding !== true) return undefined;
  const recent = members.filter((each) => updatedAt(each) < Infinity && isRecent(context, each));
  if (recent.length === 0) return members.length === 0 ? proven : undefined;
  const earliest = Math.min(...recent.map(updatedAt));
  const endOfRollout = Math.max(...recent.filter((each) => each.isOfThisRollout === true).map(updatedAt));
  const found = new Map(Object.entries(proven ?? {}).filter(([, covered]) => covered >= earliest));
  const failing = new Set(failedWorkloads.filter((each) => each.stands === true || each.failingSince).map(({ witness }) => witness));

  for (const each of recent) {
    const isOfLastRollout = each.isOfThisRollout === true;
    const isStillRolling = isOfLastRollout && context.progress !== undefined;
    if (isStillRolling || time - updatedAt(each) < proofMilliseconds) continue;
    const covered = isOfLastRollout ? endOfRollout : updatedAt(each);
    for (const pod of podsOn(each.name).filter(shouldBeReady)) {
      const key = witnessKey(pod);
      if ((found.get(key) ?? 0) >= covered || failing.has(key)) continue;
      if (lastWell(pod, time) - Math.max(landedAt(pod), updatedAt(each)) >= proofMilliseconds) found.set(key, covered);
    }
  }
  const kept = [...found].sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, maximumProven);
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}
