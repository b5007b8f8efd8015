// Predicts whether the API server will refuse an eviction because of a PodDisruptionBudget.
// `budget-coverage.ts` finds the budgets of a pod, and `budget-status.ts` reads their status.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { isTerminating, podName } from '../objects/helpers.js';
import { budgetName, indexBudgets } from './budget-coverage.js';
import { type RefusalCause, refusalHelp } from './budget-help.js';
import {
  allowedDisruptions,
  findSyncFailure,
  hasUnreadyCondition,
  isImpossible,
  lacksReplicaCount,
  requiresAllPods,
} from './budget-status.js';
import { staysBecause } from './pods.js';

/** A pod that the API server refuses to evict, and why. */
export interface DrainBlocker {
  /**
   * - `IMPOSSIBLE_BUDGET`: the budget would block the drain even with all its pods healthy.
   * - `SEVERAL_BUDGETS`: more than one budget covers the pod, which the Eviction API rejects.
   * - `BUDGET_USED_UP`: the budget allows no eviction at the moment.
   */
  readonly code: 'IMPOSSIBLE_BUDGET' | 'SEVERAL_BUDGETS' | 'BUDGET_USED_UP';
  /** The pod, as `namespace/name`. */
  readonly pod: string;
  /** The PodDisruptionBudgets that cover the pod, as `namespace/name`. */
  readonly budgets: readonly string[];
  /** The cause, in words. */
  readonly detail: string;
  /** What a user can do about it. */
  readonly help: string;
}

/**
 * Returns why the API server would refuse to evict the pod now, or undefined if no budget is known
 * to prevent the eviction.
 *
 * @param budgets the budgets that cover the pod
 */
export function evictionBlocker(
  pod: Pod,
  budgets: readonly PodDisruptionBudget[],
): DrainBlocker | undefined {
  const [budget] = budgets;
  if (budget === undefined || !isSubjectToBudgets(pod)) return undefined;

  if (budgets.length > 1) {
    return {
      pod: podName(pod),
      budgets: budgets.map(budgetName),
      code: 'SEVERAL_BUDGETS',
      detail: 'more than one disruption budget covers the pod, so every eviction is an error',
      help: 'change the selectors so that only one PodDisruptionBudget covers the pod',
    };
  }

  if (isEvictableAsUnhealthy(pod, budget)) return undefined;
  // If it is unknown how many evictions the budget allows, there is no blocker.
  const isKnownToRefuse = isImpossible(budget) || allowedDisruptions(budget) === 0;
  if (!isKnownToRefuse) return undefined;

  // The code `IMPOSSIBLE_BUDGET` needs a status that shows all pods healthy. So a budget can get
  // `BUDGET_USED_UP` and still have a permanent reason, which the detail then names.
  const permanentReason = describePermanentRefusal(budget);
  return {
    pod: podName(pod),
    budgets: [budgetName(budget)],
    code: isImpossible(budget) ? 'IMPOSSIBLE_BUDGET' : 'BUDGET_USED_UP',
    detail:
      permanentReason === undefined
        ? 'its disruption budget allows no further eviction now'
        : `its disruption budget allows no eviction ${permanentReason}`,
    help: refusalHelp({
      pod,
      isPodUnready: hasUnreadyCondition(pod),
      budget,
      cause: classifyRefusal(budget),
    }),
  };
}

/**
 * Lists the pods that cannot be evicted until their disruption budgets are changed. Ignores pods
 * that stay on the node, and those that the API server evicts without checking a budget.
 *
 * @source machine-controller-manager, drain.go
 */
export function drainBlockers(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
): readonly DrainBlocker[] {
  const budgetsOf = indexBudgets(budgets);
  return pods
    .map((pod) => evictionBlocker(pod, budgetsOf(pod)))
    .filter((blocker) => blocker !== undefined)
    .filter(isPermanentBlocker);
}

/** Whether there is a blocker that waiting cannot end. A budget that is used up may recover. */
export const isPermanentBlocker = (blocker: DrainBlocker | undefined): boolean =>
  blocker !== undefined && blocker.code !== 'BUDGET_USED_UP';

export const describeDrainBlocker = ({ pod, detail, budgets }: DrainBlocker): string =>
  `pod ${pod}: ${detail} (${budgets.join(', ')})`;

/**
 * Says why a budget will allow no eviction even after its pods have recovered, in words that
 * complete "allows no eviction". Returns undefined if their recovery is enough.
 */
export function describePermanentRefusal(budget: PodDisruptionBudget): string | undefined {
  switch (classifyRefusal(budget)) {
    case 'sync-failed':
      return `because Kubernetes cannot compute it (${findSyncFailure(budget)?.message ?? 'SyncFailed'})`;
    case 'no-replica-count':
      return 'because its limit needs a number of replicas, and no controller states one';
    case 'too-strict':
      return 'even with all pods healthy';
    case 'used-up':
      return undefined;
  }
}

/** Finds the cause of a refusal. A budget without a permanent problem can only be used up. */
function classifyRefusal(budget: PodDisruptionBudget): RefusalCause {
  if (findSyncFailure(budget) !== undefined) return 'sync-failed';
  if (lacksReplicaCount(budget)) return 'no-replica-count';
  if (isImpossible(budget) || requiresAllPods(budget)) return 'too-strict';
  return 'used-up';
}

/** Whether the pod's eviction needs the consent of `budgets`, which are those that cover it. */
export function needsBudgetConsent(pod: Pod, budgets: readonly PodDisruptionBudget[]): boolean {
  if (!isSubjectToBudgets(pod)) return false;
  // The API server rejects a pod with several budgets before it looks at the pod's health.
  if (budgets.length > 1) return true;
  return budgets.some((budget) => !isEvictableAsUnhealthy(pod, budget));
}

/**
 * Whether a drain evicts the pod, and the API server looks up budgets for that eviction. The server
 * skips them for pending, finished and terminating pods (`canIgnorePDB`, eviction.go).
 */
function isSubjectToBudgets(pod: Pod): boolean {
  if (isTerminating(pod) || pod.status?.phase === 'Pending') return false;
  return staysBecause(pod) === undefined;
}

/**
 * Whether the pod is unready, and its budget's `unhealthyPodEvictionPolicy` lets it leave without
 * using up a disruption. The default policy does so only while enough pods are healthy.
 */
function isEvictableAsUnhealthy(pod: Pod, { spec, status }: PodDisruptionBudget): boolean {
  if (!hasUnreadyCondition(pod)) return false;
  if (spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;

  // The API server, too, makes no exception if the budget desires no healthy pod (eviction.go).
  const { currentHealthy = 0, desiredHealthy = 0 } = status ?? {};
  return desiredHealthy > 0 && currentHealthy >= desiredHealthy;
}
