// A disruption budget that a canceled drain has used up may allow disruptions again just because
// the node is back in service. The next drain would then use it up again. This file distinguishes
// that case from a real recovery of the budget.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { covers } from '../../drain/budget-coverage.js';
import { allowedDisruptions, allowsEvictionsSince } from '../../drain/budget-status.js';
import { clockSkewMilliseconds, needsReplacement } from '../../drain/pods.js';
import { scheduledAt } from '../../objects/pod-status.js';
import { minute, parseTime } from '../../objects/time.js';
import type { CanceledDrain } from '../node.js';
import type { RolloutContext } from '../types.js';

/** How long the scheduler, an operator or a readiness probe may take to react to the uncordon. */
const reactionMilliseconds = 5 * minute;

/**
 * How long the budget may take to react if a pod that it does not cover has returned to the node.
 * The budget's pods may depend on that pod, which has to start first.
 */
const indirectReactionMilliseconds = 15 * minute;

/** Whether the node's next drain would get no further, although the budget is open now. */
export function wouldCloseAgain(
  rollout: RolloutContext,
  canceledDrain: CanceledDrain,
  budget: PodDisruptionBudget,
): boolean {
  const { name, at, obstacle, count } = canceledDrain;
  const uncordonedAt = Date.parse(at);
  const openedAt = parseTime(allowsEvictionsSince(budget));
  const returnedPods = rollout.podsOn(name).filter((pod) => hasReturned(pod, uncordonedAt));

  // If replacements may run only on this node, or nothing shows when the budget opened, no
  // replacement can be counted on. The budget must then allow all pods to leave at once.
  const didPodsLackRoom = obstacle?.room !== undefined;
  const needsThisNode = didPodsLackRoom || returnedPods.some((pod) => covers(budget, pod));
  if (needsThisNode || openedAt === undefined) {
    const podsToEvict = rollout.disruptions.coveredOn(name).get(budget) ?? [];
    return exceedsBudget(podsToEvict, budget);
  }

  // A budget that opened long after the uncordon may have recovered by itself. That is no longer
  // plausible once a second drain has been canceled.
  if (count > 1) return true;

  const reactionTime =
    returnedPods.length > 0 ? indirectReactionMilliseconds : reactionMilliseconds;
  return openedAt <= uncordonedAt + reactionTime;
}

/** Whether a long-running pod was placed on the node right after the uncordon. */
function hasReturned(pod: Pod, uncordonedAt: number): boolean {
  const placedAt = scheduledAt(pod);
  if (placedAt === undefined || !needsReplacement(pod)) return false;

  const delay = placedAt - uncordonedAt;
  return delay >= -clockSkewMilliseconds && delay <= reactionMilliseconds;
}

/** Whether these are more pods than the budget lets leave now. A stale status lets none leave. */
export function exceedsBudget(pods: readonly Pod[], budget: PodDisruptionBudget): boolean {
  return pods.length > (allowedDisruptions(budget) ?? 0);
}
