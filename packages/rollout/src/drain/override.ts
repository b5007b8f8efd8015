// Decides whether the policy lets a drain override a PodDisruptionBudget that would block it
// forever. A user asks for that with `drainDespiteImpossibleBudgets` or `onDrainTimeout: force`.
import type { PodDisruptionBudget } from '@gardener-inplace/api';
import type { PoolPolicy } from '../policy/policy.js';
import { budgetName } from './budget-coverage.js';
import { exhaustedSince } from './budget-status.js';
import { type DrainBlocker, isPermanentBlocker } from './budgets.js';
import type { Eviction } from './evictions.js';
import { isCloudNativePgPod } from './operators.js';

/** The disruption budgets that the user chose to override because they never allow a drain. */
export interface BudgetOverride {
  /**
   * A list names the budgets as `namespace/name`. `true` means all budgets, except those that began
   * to block during this rollout. `false` and undefined mean none.
   */
  readonly budgets: boolean | readonly string[] | undefined;
  /**
   * When the rollout began, in milliseconds since the epoch. If it is undefined, no budget counts
   * as having begun to block during the rollout.
   */
  readonly rolloutStart?: number | undefined;
}

/** Returns the eviction's permanent blocker, unless the policy overrides that blocker. */
export function blockerAfterOverride(
  eviction: Eviction,
  override: BudgetOverride,
): DrainBlocker | undefined {
  const blocker = permanentDrainBlocker(eviction);
  if (blocker === undefined) return undefined;

  const { budgets: overridden, rolloutStart } = override;
  if (!overridden) return blocker;
  if (overridden !== true) {
    // A budget that the user has named is overridden no matter when it began to block.
    const areAllListed = blocker.budgets.every((name) => overridden.includes(name));
    return areAllListed ? undefined : blocker;
  }

  const sparedBudget = findSparedBudget(eviction, rolloutStart);
  if (sparedBudget === undefined) return undefined;
  return {
    ...blocker,
    help: `it began to block during this rollout, so wait until it allows a disruption again, or list ${budgetName(sparedBudget)} in drainDespiteImpossibleBudgets`,
  };
}

/** Returns why waiting will not let the pod leave, whether or not the policy overrides that. */
export function permanentDrainBlocker({ blocker, deadlock }: Eviction): DrainBlocker | undefined {
  if (deadlock !== undefined) return deadlock;
  return isPermanentBlocker(blocker) ? blocker : undefined;
}

/**
 * Returns the budgets that a policy overrides.
 *
 * @param canGiveBack whether a drain can be canceled
 */
export function overriddenBudgets(
  policy: Pick<PoolPolicy, 'onDrainTimeout' | 'drainDespiteImpossibleBudgets'>,
  canGiveBack = true,
): BudgetOverride['budgets'] {
  const { onDrainTimeout, drainDespiteImpossibleBudgets } = policy;
  if (onDrainTimeout === 'force') return true;

  // With `wait` or `give-back`, no pod is deleted at the timeout. But a drain that cannot be
  // canceled ends by force, whatever `onDrainTimeout` says.
  const deletesNoPods = onDrainTimeout !== undefined && canGiveBack;
  return deletesNoPods ? false : drainDespiteImpossibleBudgets;
}

/**
 * Finds a budget of the pod that an override of all budgets spares, because the budget began to
 * block during this rollout. An operator may be protecting data with it. Rook, for example, creates
 * budgets that allow nothing while Ceph recovers from the last drain (rook/rook#16506).
 */
function findSparedBudget(
  { pod, budgets, blocker }: Eviction,
  rolloutStart: number | undefined,
): PodDisruptionBudget | undefined {
  if (rolloutStart === undefined) return undefined;

  // If there is only a deadlock, the budget is just too small for the pods of this node. It allows
  // evictions until the node's own drain uses it up, so the time at which it blocked means nothing.
  if (!isPermanentBlocker(blocker)) return undefined;

  // The budget of a CloudNativePG primary never allows an eviction, however recently it began to
  // block.
  if (isCloudNativePgPod(pod)) return undefined;

  return budgets.find((budget) => blockingSince(budget) > rolloutStart);
}

/** Returns when the budget was created or last became exhausted, whichever is later. */
function blockingSince(budget: PodDisruptionBudget): number {
  const createdAt = parseTimeOrEpoch(budget.metadata?.creationTimestamp);
  const exhaustedAt = parseTimeOrEpoch(exhaustedSince(budget));
  return Math.max(createdAt, exhaustedAt);
}

/** Returns milliseconds since the epoch. A missing or invalid time counts as long ago. */
const parseTimeOrEpoch = (time: string | undefined): number => Date.parse(time ?? '') || 0;
