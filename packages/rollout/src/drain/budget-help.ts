// Advice for a user whose PodDisruptionBudget refuses an eviction. The tests in
// packages/cli/test/advice/drains follow each piece of advice, to check that it works.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { controllerOf } from '../objects/helpers.js';

/** Why a budget allows no eviction. */
export type RefusalCause =
  /** Some of its pods are unhealthy or are being evicted, so it can recover. */
  | 'used-up'
  /** Its limit allows no eviction even if all its pods are healthy. */
  | 'too-strict'
  /** Its limit depends on a number of replicas, but its pods have no controller that states one. */
  | 'no-replica-count'
  /** The disruption controller has failed to compute its status. */
  | 'sync-failed';

interface RefusedEviction {
  readonly pod: Pod;
  readonly isPodUnready: boolean;
  readonly budget: PodDisruptionBudget;
  readonly cause: RefusalCause;
}

/** The advice for a budget that waits for a pod which the scheduler cannot place. */
export const makeRoomHelp = 'add a node or make room for that pod';

const unreadyPodHelp =
  "the pod itself is not ready, so repair it or set the PodDisruptionBudget's unhealthyPodEvictionPolicy to AlwaysAllow";

/** Says what a user must do before the budget allows the eviction. */
export function refusalHelp(refusal: RefusedEviction): string {
  const { isPodUnready, budget, cause } = refusal;
  if (cause === 'used-up') {
    return isPodUnready
      ? unreadyPodHelp
      : 'get the other pods of the PodDisruptionBudget ready again';
  }

  const budgetChange = budgetChangeHelp(refusal);
  if (isPodUnready) return `${unreadyPodHelp}; once it is ready, ${budgetChange}`;

  const { expectedPods = 0, currentHealthy = 0 } = budget.status ?? {};
  if (currentHealthy < expectedPods) return `${budgetChange}; also get its other pods ready again`;
  return budgetChange;
}

/** Says how to change a budget that would still refuse the eviction after its pods recover. */
function budgetChangeHelp({ pod, budget, cause }: RefusedEviction): string {
  if (cause === 'sync-failed' || cause === 'no-replica-count') {
    // This is the only kind of limit that Kubernetes computes without the pods' controllers.
    return 'use minAvailable with a whole number that is less than the number of its pods';
  }

  // Operators such as Rook block evictions on purpose, so the advice begins with that caveat.
  return `unless an operator manages the PodDisruptionBudget and opens it during the drain, ${relaxBudgetHelp(pod, budget)}`;
}

/** Says how to relax a budget that allows no eviction even if all its pods are healthy. */
export function relaxBudgetHelp(pod: Pod, { spec = {}, status = {} }: PodDisruptionBudget): string {
  const { expectedPods = 1, desiredHealthy = 1 } = status;
  const outageWarning = expectedPods === 1 ? ' and accept an outage' : '';

  // Kubernetes rounds percentages up, so a maxUnavailable that blocks every eviction must be zero.
  if (spec.maxUnavailable !== undefined) {
    return `raise the PodDisruptionBudget's maxUnavailable to 1${outageWarning}`;
  }

  const lowerLimit = `lower the PodDisruptionBudget's minAvailable to ${expectedPods - 1}${outageWarning}`;
  const canScale = controllerOf(pod) !== undefined;
  if (!canScale) return lowerLimit;

  const replicas = fewestReplicasForEviction(spec.minAvailable ?? desiredHealthy);
  if (replicas === undefined) return lowerLimit;
  return `run at least ${replicas} replicas, or ${lowerLimit}`;
}

/**
 * Returns the fewest replicas with which `minAvailable` allows one eviction. Returns undefined for
 * 100%, because no number of replicas is enough then.
 */
function fewestReplicasForEviction(minAvailable: number | string): number | undefined {
  if (typeof minAvailable === 'number') return minAvailable + 1;

  // One replica must fit into the share that may be unavailable. For 75%, that takes 4 replicas.
  const unavailablePercent = 100 - Number.parseInt(minAvailable, 10);
  return unavailablePercent > 0 ? Math.ceil(100 / unavailablePercent) : undefined;
}
