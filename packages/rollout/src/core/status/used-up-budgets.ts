// Finds the used-up disruption budget that holds up a node's pods, and describes the pods that this
// budget lacks. Only messages use the result.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { budgetName, indexBudgets } from '../../drain/budget-coverage.js';
import { isHealthyForBudget } from '../../drain/budget-status.js';
import { evictionBlocker } from '../../drain/budgets.js';
import { schedulingFailure } from '../../drain/placement.js';
import { hasFinished } from '../../drain/pods.js';
import {
  groupByNonEmptyKey,
  isTerminating,
  lazy,
  listed,
  memoized,
  podName,
  quoted,
} from '../../objects/helpers.js';
import type { ContainerStatus } from '../../objects/pod-status.js';
import { sortByNamespaceAndName } from '../../objects/read.js';
import { readOnce } from '../../objects/shared-reading.js';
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
export function indexUsedUpBudgets(
  cluster: ClusterFacts,
): (podsOnNode: readonly Pod[]) => UsedUpBudget | undefined {
  const { pods = [], otherPods = [], budgets = [] } = cluster;
  const budgetIndex = lazy(() => readOnce(cluster, indexBudgets, budgets));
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
  return groupByNonEmptyKey(entries, ({ budget }) => budgetName(budget));
}

const maxPodsShown = 3;

const maxSchedulerQuoteLength = 500;

/** Lists the pods that `describeBudget` names. */
export function listShownPods({ budget, unhealthyPods }: UsedUpBudget): readonly Pod[] {
  const { expectedPods = 0, currentHealthy = 0 } = budget.status ?? {};
  if (currentHealthy >= expectedPods) return [];
  return sortByNamespaceAndName(unhealthyPods).slice(0, maxPodsShown);
}

/** Says which pods a budget lacks, and why one of them cannot be scheduled. */
export function describeBudget({ budget, unhealthyPods }: UsedUpBudget): readonly string[] {
  const { expectedPods = 0, currentHealthy = 0 } = budget.status ?? {};
  if (currentHealthy >= expectedPods) return [];

  const pods = sortByNamespaceAndName(unhealthyPods);
  const notFound = expectedPods - currentHealthy - pods.length;
  const lacking: string[] = [];
  if (pods.length > 0) lacking.push(listed(pods.map(describeUnhealthyPod), maxPodsShown));
  if (notFound === 1) lacking.push('1 pod that was not found');
  else if (notFound > 0) lacking.push(`${notFound} pods that were not found`);

  const state = `${budgetName(budget)} has ${currentHealthy} of ${expectedPods} pods healthy`;
  const summary = `disruption budget ${state}, and lacks ${lacking.join(' and ')}`;
  const schedulerQuote = pods.map(quoteScheduler).find(Boolean);
  if (schedulerQuote === undefined) return [summary];
  return [summary, `the scheduler says: ${schedulerQuote}`];
}

function describeUnhealthyPod(pod: Pod): string {
  const { spec, status } = pod;
  if (!spec?.nodeName) return `${podName(pod)} (not scheduled)`;
  if (isTerminating(pod)) return `${podName(pod)} (terminating on ${spec.nodeName})`;

  const containers: readonly ContainerStatus[] = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ];
  const waitingReason = containers.map(({ state }) => state?.waiting?.reason).find(Boolean);
  return `${podName(pod)} (${quoted(waitingReason ?? 'not ready')} on ${spec.nodeName})`;
}

/** Returns the scheduler's message without the part about preemption, which seldom helps. */
function quoteScheduler(pod: Pod): string | undefined {
  const message = schedulingFailure(pod)?.message;
  return message?.split('. preemption: ')[0]?.slice(0, maxSchedulerQuoteLength);
}
