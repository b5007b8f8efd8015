// Reads from the status of a PodDisruptionBudget how many evictions it allows, and estimates that
// status for a budget that has no current one.
import {
  type Condition,
  type Pod,
  type PodDisruptionBudget,
  resolveIntOrPercent,
} from '@gardener-inplace/api';
import { countWhere, isTerminating } from '../objects/helpers.js';
import { indexBudgets } from './budget-coverage.js';
import { hasFinished } from './pods.js';

/**
 * Returns how many evictions a budget allows now. Returns undefined if that is unknown, because the
 * status is missing or older than the spec.
 */
export function allowedDisruptions(budget: PodDisruptionBudget): number | undefined {
  if (findSyncFailure(budget) !== undefined) return 0;
  return hasCurrentStatus(budget) ? budget.status?.disruptionsAllowed : undefined;
}

/**
 * Whether a budget allows no eviction although all its pods are healthy and none is being evicted,
 * so that waiting does not help. Returns false if its status is stale or could not be computed.
 *
 * @source machine-controller-manager, drain.go
 */
export function isImpossible(budget: PodDisruptionBudget): boolean {
  if (!hasCurrentStatus(budget) || findSyncFailure(budget) !== undefined) return false;

  const {
    expectedPods = 0,
    currentHealthy = 0,
    disruptionsAllowed = 0,
    disruptedPods = {},
  } = budget.status ?? {};
  const areAllPodsHealthy = expectedPods > 0 && currentHealthy >= expectedPods;
  const isEvictionUnderWay = Object.keys(disruptedPods).length > 0;
  return disruptionsAllowed === 0 && areAllPodsHealthy && !isEvictionUnderWay;
}

const hasCurrentStatus = ({ metadata, status }: PodDisruptionBudget): boolean =>
  status?.observedGeneration !== undefined && status.observedGeneration === metadata?.generation;

/**
 * Returns the condition by which the disruption controller reports that it cannot compute a budget.
 * The controller then allows no eviction, and leaves `observedGeneration` as it was.
 */
export const findSyncFailure = ({ status }: PodDisruptionBudget): Condition | undefined =>
  status?.conditions?.find(({ reason }) => reason === 'SyncFailed');

/**
 * Whether a budget allows no eviction because it expects no pods, although it covers healthy ones.
 * With `maxUnavailable` or a percentage, Kubernetes takes `expectedPods` from the controllers of
 * the pods, so pods without a controller are not counted (`getExpectedScale`, disruption.go).
 */
export function lacksReplicaCount(budget: PodDisruptionBudget): boolean {
  const { expectedPods, currentHealthy = 0 } = budget.status ?? {};
  const hasOnlyUncountedPods = expectedPods === 0 && currentHealthy > 0;
  return hasOnlyUncountedPods && allowedDisruptions(budget) === 0;
}

/** Whether a budget demands that all its pods are healthy, whether or not they are now. */
export function requiresAllPods({ status }: PodDisruptionBudget): boolean {
  const { expectedPods = 0, desiredHealthy = 0 } = status ?? {};
  return expectedPods !== 0 && desiredHealthy >= expectedPods;
}

/** Returns since when a budget has allowed no eviction, if its condition says so. */
export const exhaustedSince = (budget: PodDisruptionBudget): string | undefined =>
  findDisruptionAllowed(budget, 'False')?.lastTransitionTime;

/** Returns since when a budget has allowed evictions, if its condition says so. */
export const allowsEvictionsSince = (budget: PodDisruptionBudget): string | undefined =>
  findDisruptionAllowed(budget, 'True')?.lastTransitionTime;

function findDisruptionAllowed(
  budget: PodDisruptionBudget,
  status: 'True' | 'False',
): Condition | undefined {
  return budget.status?.conditions?.find(
    (condition) => condition.type === 'DisruptionAllowed' && condition.status === status,
  );
}

/**
 * Gives each budget that has no current status one that is estimated from `pods`. A budget from a
 * manifest has no status, and would otherwise seem to allow every eviction.
 *
 * The disruption controller counts the replicas of the pods' owners (`getExpectedPodCount`,
 * disruption.go). The owners are not known here, so the estimate counts the pods themselves.
 */
export function withEstimatedStatuses(
  budgets: readonly PodDisruptionBudget[],
  pods: readonly Pod[],
): readonly PodDisruptionBudget[] {
  const outdated = budgets.filter((budget) => allowedDisruptions(budget) === undefined);
  if (outdated.length === 0) return budgets;

  const podsByBudget = new Map(
    outdated.map((budget): [PodDisruptionBudget, Pod[]] => [budget, []]),
  );
  const budgetsOf = indexBudgets([...podsByBudget.keys()]);
  for (const pod of pods.filter(isExpectedByBudget)) {
    for (const budget of budgetsOf(pod)) podsByBudget.get(budget)?.push(pod);
  }

  return budgets.map((budget) => {
    const expectedPods = podsByBudget.get(budget);
    return expectedPods === undefined ? budget : withEstimatedStatus(budget, expectedPods);
  });
}

function withEstimatedStatus(
  budget: PodDisruptionBudget,
  expectedPods: readonly Pod[],
): PodDisruptionBudget {
  const desiredHealthy = computeDesiredHealthy(budget, expectedPods.length);
  if (desiredHealthy === undefined) return budget;

  const currentHealthy = countWhere(expectedPods, isHealthyForBudget);
  // A status counts as current only if it names the budget's generation, which a manifest lacks.
  const generation = budget.metadata?.generation ?? 1;
  return {
    ...budget,
    metadata: { ...budget.metadata, generation },
    status: {
      observedGeneration: generation,
      expectedPods: expectedPods.length,
      desiredHealthy,
      currentHealthy,
      disruptionsAllowed: Math.max(0, currentHealthy - desiredHealthy),
    },
  };
}

/** Returns how many pods must stay healthy, or undefined if the budget has no valid limit. */
function computeDesiredHealthy(
  { spec }: PodDisruptionBudget,
  podCount: number,
): number | undefined {
  const { minAvailable, maxUnavailable } = spec ?? {};
  const limit = maxUnavailable ?? minAvailable;
  if (limit === undefined) return undefined;

  const resolved = resolveIntOrPercent(limit, podCount, 'up');
  if (!resolved.ok) return undefined;
  return maxUnavailable === undefined ? resolved.value : Math.max(0, podCount - resolved.value);
}

/** Whether the pod counts as one of a budget's replicas: it is not terminating or finished. */
export const isExpectedByBudget = (pod: Pod): boolean => !isTerminating(pod) && !hasFinished(pod);

/**
 * Whether the pod counts toward a budget's `currentHealthy`. Unlike the disruption controller, this
 * function also counts a pod that has no status or no `Ready` condition.
 */
export function isHealthyForBudget(pod: Pod): boolean {
  const phase = pod.status?.phase ?? 'Running';
  if (isTerminating(pod) || phase !== 'Running') return false;
  return !hasUnreadyCondition(pod);
}

/** Whether the pod has a `Ready` condition that is not true. A missing condition does not count. */
export const hasUnreadyCondition = (pod: Pod): boolean =>
  pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status !== 'True') ===
  true;
