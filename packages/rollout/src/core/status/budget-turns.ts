// The pods of one disruption budget leave a node in turn, so most healthy drains have an eviction
// refused. This file tells such a refusal from a drain that is stuck. The result changes only what
// users are shown.
import type { PodDisruptionBudget } from '@gardener-inplace/api';
import { covers } from '../../drain/budget-coverage.js';
import { allowedDisruptions, hasUnreadyCondition } from '../../drain/budget-status.js';
import { describePermanentRefusal } from '../../drain/budgets.js';
import type { Eviction } from '../../drain/evictions.js';
import { clockSkewMilliseconds } from '../../drain/pods.js';
import { findCondition, podName } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import { startupAllowance } from '../observe/pod-problems.js';
import { isInformative } from '../steps/drain-progress.js';
import type { Drain } from '../steps/drain.js';
import type { RolloutContext } from '../types.js';

/** Replaces the usual advice about a refused eviction while the pod only awaits its turn. */
export const inTurnAdvice = {
  shownAs: 'DRAIN',
  help: 'the pods of a PodDisruptionBudget leave in turn; if this lasts, check its other pods',
} as const;

type BudgetTurnFacts = Pick<RolloutContext, 'now' | 'unscheduledPods'>;

/** Whether our drain has made progress recently, and each refused pod only awaits its turn. */
export function allAwaitTheirTurn(
  rollout: RolloutContext,
  member: RolloutNode,
  { stuck, refusal, idleMilliseconds }: Drain,
): boolean {
  // A replacement pod gets `startupAllowance` to become ready. A longer standstill is not a turn.
  if (idleMilliseconds > startupAllowance) return false;

  // Only a disruption budget makes pods take turns, and an "informative" refusal has another cause,
  // such as a webhook or throttling.
  if (refusal !== undefined && isInformative(refusal)) return false;

  const refusedPods = stuck.map(({ pod }) => podName(pod));
  if (refusal !== undefined) refusedPods.push(refusal.pod);

  const evictionsByPod = new Map(
    rollout.disruptions.on(member.name).map((eviction) => [podName(eviction.pod), eviction]),
  );
  return refusedPods.every((name) => {
    const eviction = evictionsByPod.get(name);
    if (eviction === undefined || eviction.deadlock !== undefined) return false;
    return awaitsItsTurn(rollout, eviction, drainStartOf(member));
  });
}

/** Whether the pod only waits for the replacement of another pod of its disruption budget. */
export function awaitsItsTurn(
  facts: BudgetTurnFacts,
  { pod, budgets }: Pick<Eviction, 'pod' | 'budgets'>,
  drainStart: string | undefined,
): boolean {
  // The API server refuses to evict a running pod that has several budgets.
  const [budget] = budgets;
  if (budget === undefined || budgets.length > 1) return false;
  if (hasUnreadyCondition(pod)) return false;

  return isLikelyToRecover(facts, budget) && hasJustChanged(budget, drainStart, facts.now);
}

/**
 * Whether evictions explain all the pods that the budget lacks, and nothing is known to keep it
 * from recovering.
 */
function isLikelyToRecover(
  { unscheduledPods }: BudgetTurnFacts,
  budget: PodDisruptionBudget,
): boolean {
  if (allowedDisruptions(budget) === undefined) return false;
  if (describePermanentRefusal(budget) !== undefined) return false;

  // Evictions alone never take a budget below its minimum.
  const { currentHealthy = 0, desiredHealthy = 0 } = budget.status ?? {};
  const hasMinimum = currentHealthy >= desiredHealthy;
  return hasMinimum && !unscheduledPods().some((pod) => covers(budget, pod));
}

/**
 * Whether the budget has stopped or begun to allow disruptions during this drain, and so recently
 * that a replacement may still be starting.
 */
function hasJustChanged(
  budget: PodDisruptionBudget,
  drainStart: string | undefined,
  now: string,
): boolean {
  const changedAt = parseTime(findCondition(budget, 'DisruptionAllowed')?.lastTransitionTime);
  const drainStartedAt = parseTime(drainStart);
  if (changedAt === undefined || drainStartedAt === undefined) return false;

  const isDuringDrain = changedAt >= drainStartedAt - clockSkewMilliseconds;
  const isRecent = Math.abs(Date.parse(now) - changedAt) <= startupAllowance;
  return isDuringDrain && isRecent;
}
