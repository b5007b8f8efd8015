// Pods of one disruption budget leave a node in turn, so most healthy drains meet a refusal. This
// distinguishes those from a drain that is stuck. It changes only what users are shown.
import type { PodDisruptionBudget } from '@gardener-inplace/api';
import { covers } from '../../drain/budget-coverage.js';
import { allowedDisruptions, hasUnreadyCondition } from '../../drain/budget-status.js';
import { describePermanentRefusal } from '../../drain/budgets.js';
import type { Eviction } from '../../drain/evictions.js';
import { clockSkewMilliseconds } from '../../drain/pods.js';
import { findCondition, podName } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import { startupAllowance } from '../observe/pods.js';
import { isInformative } from '../steps/drain-progress.js';
import type { Drain } from '../steps/drain.js';
import type { RolloutContext } from '../types.js';

/** Replaces the advice of such a refusal. */
export const inTurnAdvice = {
  shownAs: 'DRAIN',
  help: 'the pods of a PodDisruptionBudget leave in turn; if this lasts, check its other pods',
} as const;

type BudgetTurnFacts = Pick<RolloutContext, 'now' | 'unplaced'>;

/**
 * Whether the pod's budget has stopped or begun to allow disruptions during this drain, and so
 * recently that a replacement may still be starting.
 */
export function awaitsItsTurn(
  facts: BudgetTurnFacts,
  { pod, budgets }: Pick<Eviction, 'pod' | 'budgets'>,
  drainStart: string | undefined,
): boolean {
  const [budget, another] = budgets;
  if (budget === undefined || another !== undefined) return false;
  if (hasUnreadyCondition(pod) || !isSound(facts, budget)) return false;
  const changedAt = Date.parse(
    findCondition(budget, 'DisruptionAllowed')?.lastTransitionTime ?? '',
  );
  const isDuringDrain = changedAt >= Date.parse(drainStart ?? '') - clockSkewMilliseconds;
  return isDuringDrain && Math.abs(Date.parse(facts.now) - changedAt) <= startupAllowance;
}

/**
 * Whether evictions explain all that the budget lacks, and nothing is known to keep it from
 * recovering.
 */
function isSound({ unplaced }: BudgetTurnFacts, budget: PodDisruptionBudget): boolean {
  if (allowedDisruptions(budget) === undefined || describePermanentRefusal(budget) !== undefined) {
    return false;
  }
  const { currentHealthy = 0, desiredHealthy = 0 } = budget.status ?? {};
  return currentHealthy >= desiredHealthy && !unplaced().some((pod) => covers(budget, pod));
}

/**
 * Whether a drain of ours has moved recently, and every pod that it cannot evict awaits its turn.
 */
export function allAwaitTheirTurn(
  rollout: RolloutContext,
  member: RolloutNode,
  { stuck, refusal, idleMilliseconds }: Drain,
): boolean {
  if (idleMilliseconds > startupAllowance) return false;
  if (refusal !== undefined && isInformative(refusal)) return false;
  const evictions = new Map(
    rollout.disruptions.on(member.name).map((eviction) => [podName(eviction.pod), eviction]),
  );
  const refused = [
    ...stuck.map(({ pod }) => podName(pod)),
    ...(refusal === undefined ? [] : [refusal.pod]),
  ];
  return refused.every((name) => {
    const eviction = evictions.get(name);
    if (eviction === undefined || eviction.deadlock !== undefined) return false;
    return awaitsItsTurn(rollout, eviction, drainStartOf(member));
  });
}
