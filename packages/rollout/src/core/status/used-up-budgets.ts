// Finds the used-up disruption budget that holds up a node's pods, and the pods that this budget
// lacks. Only messages use the result.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { budgetName, indexBudgets } from '../../drain/budget-coverage.js';
import { isHealthyForBudget } from '../../drain/budget-status.js';
import { evictionBlocker } from '../../drain/budgets.js';
import { schedulingFailure } from '../../drain/placement.js';
import { hasFinished } from '../../drain/pods.js';
import { groupBy, lazy, memoized } from '../../objects/helpers.js';
import type { ClusterFacts } from '../types.js';

export interface UsedUpBudget {
  readonly budget: PodDisruptionBudget;
  /** The budget's pods that have not finished and do not count as healthy. */
  readonly unhealthyPods: readonly Pod[];
}

/**
 * Returns a function that finds a used-up budget of the given pods. It prefers a budget with a pod
 * that cannot be scheduled, and always returns the same object for the same budget. The indexes are
 * built when they are first needed.
 */
export function indexUsedUpBudgets({
  pods = [],
  otherPods = [],
  budgets = [],
}: ClusterFacts): (podsOnNode: readonly Pod[]) => UsedUpBudget | undefined {
  const budgetIndex = lazy(() => indexBudgets(budgets));
  const unhealthyByBudget = lazy(() => groupUnhealthyPods([...pods, ...otherPods], budgetIndex()));
  const withUnhealthyPods = memoized((budget: PodDisruptionBudget): UsedUpBudget => {
    const entries = unhealthyByBudget().get(budgetName(budget)) ?? [];
    return { budget, unhealthyPods: entries.map(({ pod }) => pod) };
  });

  return (podsOnNode) => {
    const budgetsOf = budgetIndex();
    const usedUp = podsOnNode
      .filter((pod) => evictionBlocker(pod, budgetsOf(pod))?.code === 'BUDGET_USED_UP')
      .flatMap((pod) => budgetsOf(pod))
      .map(withUnhealthyPods);
    return usedUp.find(({ unhealthyPods }) => unhealthyPods.some(schedulingFailure)) ?? usedUp[0];
  };
}

/** Groups the unhealthy pods by the name of each budget that covers them. */
function groupUnhealthyPods(
  pods: readonly Pod[],
  budgetsOf: (pod: Pod) => readonly PodDisruptionBudget[],
): ReadonlyMap<string, readonly { readonly pod: Pod }[]> {
  const entries = pods
    .filter((pod) => !isHealthyForBudget(pod) && !hasFinished(pod))
    .flatMap((pod) => budgetsOf(pod).map((budget) => ({ budget, pod })));
  return groupBy(entries, ({ budget }) => budgetName(budget));
}
