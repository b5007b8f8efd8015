import { type Pod, type PodDisruptionBudget, resolveIntOrPercent } from '@gardener-inplace/api';
import { allowedBy, covers } from '../drain/budgets.js';

export const isServing = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined &&
  (status?.phase ?? 'Running') === 'Running' &&
  status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status !== 'True') !== true;

const isExpected = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined && status?.phase !== 'Succeeded' && status?.phase !== 'Failed';

/**
 * The budget with a current status. One from a manifest has none, and would seem to allow everything. The disruption controller
 * counts the replicas of the pods' owners (`getExpectedPodCount`); here the pods themselves stand in for that number.
 */
export function withStatus(budget: PodDisruptionBudget, pods: readonly Pod[]): PodDisruptionBudget {
  if (allowedBy(budget) !== undefined) return budget;
  const { minAvailable, maxUnavailable } = budget.spec ?? {};
  const covered = pods.filter((pod) => isExpected(pod) && covers(budget, pod));
  const limit = resolveIntOrPercent(maxUnavailable ?? minAvailable ?? '', covered.length, 'up');
  if (!limit.ok) return budget;
  const desiredHealthy = maxUnavailable === undefined ? limit.value : Math.max(0, covered.length - limit.value);
  const currentHealthy = covered.filter(isServing).length;
  const disruptionsAllowed = Math.max(0, currentHealthy - desiredHealthy);
  const generation = budget.metadata?.generation ?? 1;
  return {
    ...budget,
    metadata: { ...budget.metadata, generation },
    status: { observedGeneration: generation, expectedPods: covered.length, desiredHealthy, currentHealthy, disruptionsAllowed },
  };
}
