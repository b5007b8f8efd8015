import type { PodDisruptionBudget } from '@gardener-inplace/api';
import type { PoolPolicy } from '../policy/policy.js';
import { budgetName, type DrainBlocker, exhaustedSince, operators } from './budgets.js';
import type { Eviction } from './evictions.js';

/** The disruption budgets that the user chose to override because they never allow a drain. */
export interface Override {
  /** The result of `overriddenBudgets`. */
  readonly budgets: boolean | readonly string[] | undefined;
  /**
   * When the rollout began, in milliseconds. Without it no budget counts as having begun to block
   * during the rollout.
   */
  readonly rolloutStart?: number | undefined;
}

/**
 * The budgets that a policy overrides. A drain that cannot be canceled ends by force, whatever
 * `onDrainTimeout` says.
 */
export function overriddenBudgets(
  {
    onDrainTimeout,
    drainDespiteImpossibleBudgets,
  }: Pick<PoolPolicy, 'onDrainTimeout' | 'drainDespiteImpossibleBudgets'>,
  canGiveBack = true,
): Override['budgets'] {
  if (onDrainTimeout === 'force') return true;
  return onDrainTimeout === undefined || !canGiveBack ? drainDespiteImpossibleBudgets : false;
}

/** Why waiting will not let the pod leave, whatever the policy says. */
export const permanentDrainBlocker = ({ blocker, deadlock }: Eviction): DrainBlocker | undefined =>
  deadlock ?? (blocker?.code === 'BUDGET_USED_UP' ? undefined : blocker);

/** The same, unless the policy overrides it. */
export function bindingBlocker(
  eviction: Eviction,
  { budgets: chosen, rolloutStart = Infinity }: Override,
): DrainBlocker | undefined {
  const blocker = permanentDrainBlocker(eviction);
  if (blocker === undefined || !chosen) return blocker;
  if (chosen !== true) {
    return blocker.budgets.every((name) => chosen.includes(name)) ? undefined : blocker;
  }
  // A budget that is too small for the pods of one node does not block every eviction: it allows
  // them until that node's drain uses it up.
  if (
    (eviction.blocker?.code ?? 'BUDGET_USED_UP') === 'BUDGET_USED_UP' ||
    operators.isAlwaysOverridden(eviction.pod)
  ) {
    return undefined;
  }
  const closed = eviction.budgets.find((budget) => closedAt(budget) > rolloutStart);
  if (closed === undefined) return undefined;
  return {
    ...blocker,
    help:
      `it began to block during this rollout, so wait until it allows a disruption again, ` +
      `or list ${budgetName(closed)} in drainDespiteImpossibleBudgets`,
  };
}

/**
 * Rook creates budgets that allow nothing while Ceph recovers from the last drain
 * (rook/rook#16506).
 */
const closedAt = (budget: PodDisruptionBudget): number =>
  Math.max(
    ...[budget.metadata?.creationTimestamp, exhaustedSince(budget)].map(
      (time) => Date.parse(time ?? '') || 0,
    ),
  );
