// What a user can do about a disruption budget that refuses a pod.
// packages/cli/test/advice/drains follows each sentence.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { controllerOf } from '../objects/helpers.js';

/**
 * For a limit that counts against the replicas of the pods' controllers, where Kubernetes finds
 * none.
 */
export const countPodsHelp =
  'use minAvailable with a whole number that is less than the number of its pods';

/** For a budget that waits for a pod which the scheduler cannot place. */
export const makeRoomHelp = 'add a node or make room for that pod';

/** The change that opens a budget which allows no eviction even with all pods healthy. */
export function openingHelp(pod: Pod, { spec = {}, status = {} }: PodDisruptionBudget): string {
  const { expectedPods = 1 } = status;
  const outage = expectedPods === 1 ? ' and accept an outage' : '';
  // Percentages are rounded up, so only a maxUnavailable of zero closes a budget.
  if (spec.maxUnavailable !== undefined) {
    return `raise the PodDisruptionBudget's maxUnavailable to 1${outage}`;
  }
  const lower = `lower the PodDisruptionBudget's minAvailable to ${expectedPods - 1}${outage}`;
  const replicas =
    controllerOf(pod) === undefined
      ? undefined
      : replicasThatOpen(spec.minAvailable ?? status.desiredHealthy ?? 1);
  return replicas === undefined ? lower : `run at least ${replicas} replicas, or ${lower}`;
}

/** The fewest replicas of which one may be missing. Undefined if no number is enough. */
function replicasThatOpen(minAvailable: number | string): number | undefined {
  if (typeof minAvailable === 'number') return minAvailable + 1;
  const percent = Number.parseInt(minAvailable, 10);
  return percent < 100 ? Math.ceil(100 / (100 - percent)) : undefined;
}
