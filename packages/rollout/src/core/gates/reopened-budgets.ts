// A disruption budget that a drain has used up may allow disruptions again just because the node is
// back in service. The next drain would then use it up again.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { covers } from '../../drain/budget-coverage.js';
import { allowedDisruptions, allowsEvictionsSince } from '../../drain/budget-status.js';
import { needsReplacement } from '../../drain/evictions.js';
import { clockSkewMilliseconds } from '../../drain/pods.js';
import { landedAt } from '../../objects/pod-status.js';
import { minute, parseTime } from '../../objects/time.js';
import type { CanceledDrain } from '../node.js';
import type { RolloutContext } from '../types.js';

/** How long the scheduler, an operator or a readiness probe may take to react. */
const reactionMilliseconds = 5 * minute;
/**
 * The same if another pod has returned to the node. The budget's pods may depend on it, and it has
 * to start first.
 */
const returnMilliseconds = 15 * minute;

/** Whether the next drain would get no further, although the budget is open now. */
export function wouldCloseAgain(
  rollout: RolloutContext,
  { name, at, obstacle, count }: CanceledDrain,
  budget: PodDisruptionBudget,
): boolean {
  const uncordonedAt = Date.parse(at);
  const openedAt = parseTime(allowsEvictionsSince(budget));
  const returned = rollout
    .podsOn(name)
    .filter((pod) => hasReturnedAfterUncordon(pod, uncordonedAt));
  const needsThisNode = obstacle?.room !== undefined || returned.some((pod) => covers(budget, pod));
  if (needsThisNode || openedAt === undefined) {
    // No replacement can be counted on, so all pods have to leave at once.
    const pods = rollout.disruptions.coveredOn(name).get(budget) ?? [];
    return pods.length > (allowedDisruptions(budget) ?? 0);
  }
  // An opening that took longer may have been a recovery, but not if the next drain has ended in
  // the same way.
  return (
    count > 1 ||
    openedAt <= uncordonedAt + (returned.length > 0 ? returnMilliseconds : reactionMilliseconds)
  );
}

function hasReturnedAfterUncordon(pod: Pod, uncordonedAt: number): boolean {
  const delay = (landedAt(pod) ?? -Infinity) - uncordonedAt;
  return needsReplacement(pod) && delay >= -clockSkewMilliseconds && delay <= reactionMilliseconds;
}
