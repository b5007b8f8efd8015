// Pods of one disruption budget leave a node in turn, so most healthy drains meet a refusal. This tells those from a drain that is stuck.
// It changes only what people are shown.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { isUnready, lastingRefusal } from '../../drain/budgets.js';
import { clocksDifferByMilliseconds } from '../../drain/pods.js';
import { findCondition, podName } from '../../objects/helpers.js';
import { unplacedPod } from '../gates/setbacks.js';
import type { RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import { startupAllowance } from '../observe/pods.js';
import { isTelling } from '../steps/drain-progress.js';
import type { Drain } from '../steps/drain.js';
import type { RolloutContext } from '../types.js';

/** Replaces the advice of such a refusal. */
export const inTurn = { shownAs: 'DRAIN', help: 'the pod leaves once the other pods of its budget are ready' } as const;

/** Whether the pod's budget has closed or opened during this drain, and so recently that a replacement may still be starting. */
export function awaitsItsTurn(pod: Pod, budgets: readonly PodDisruptionBudget[], drainStart: string | undefined, now: string): boolean {
  const [budget, another] = budgets;
  if (budget === undefined || another !== undefined) return false;
  if (isUnready(pod) || lastingRefusal(budget) !== undefined) return false;
  const changedAt = Date.parse(findCondition(budget, 'DisruptionAllowed')?.lastTransitionTime ?? '');
  const isDuringDrain = changedAt >= Date.parse(drainStart ?? '') - clocksDifferByMilliseconds;
  return isDuringDrain && Math.abs(Date.parse(now) - changedAt) <= startupAllowance;
}

/** The same for every pod that a drain of ours cannot evict. */
export function allAwaitTheirTurn(rollout: RolloutContext, each: RolloutNode, { stuck, refusal }: Drain): boolean {
  if (refusal !== undefined && isTelling(refusal)) return false;
  const refused = [...stuck.map(({ pod }) => podName(pod)), ...(refusal === undefined ? [] : [refusal.pod])];
  return refused.every((name) => {
    const eviction = rollout.disruptions.on(each.name).find(({ pod }) => podName(pod) === name);
    if (eviction === undefined) return false;
    const lacksRoom = eviction.deadlock !== undefined || unplacedPod(rollout, eviction) !== undefined;
    return !lacksRoom && awaitsItsTurn(eviction.pod, eviction.budgets, drainStartOf(each), rollout.now);
  });
}
