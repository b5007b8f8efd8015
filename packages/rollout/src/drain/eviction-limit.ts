// Applies `maximumParallel` to the evictions of one node. Two kinds of pod count against it after
// their eviction was sent: those that their controller is moving, and those with attachable
// volumes, because a storage system may be able to move only a few volumes at once.
import type { Pod } from '@gardener-inplace/api';
import { countWhere, isTerminating, podName } from '../objects/helpers.js';
import { minute, parseTime } from '../objects/time.js';
import { mayBeUnmounting } from './critical-pods.js';
import { graceMillisecondsOf, isDeletedWithoutGrace } from './grace.js';
import type { WaitingPod } from './plan-types.js';
import { lastEvictionOf, type ObservedDrain } from './pod-step.js';
import { isMoving, staysBecause } from './pods.js';
import { hasAttachableVolume } from './volumes.js';

/** The longest time for which a terminating pod counts, however long its grace period is. */
const longestCountMilliseconds = 30 * minute;

interface LimitedEvictions {
  readonly evict: readonly Pod[];
  /** The finished pods that keep others back. They have no step of their own. */
  readonly finishedPodsWaitedFor: readonly WaitingPod[];
}

/**
 * Chooses as many of the pods that are due for an eviction as `maximumParallel` allows.
 *
 * @param podsOnNode all pods of the node. An evicted pod gets a final phase as soon as its
 *   containers stop, but is gone only once its volumes are unmounted.
 */
export function limitEvictions(
  duePods: readonly Pod[],
  podsOnNode: readonly Pod[],
  drain: ObservedDrain,
): LimitedEvictions {
  // Pods without a response go first, then those that have been due for the longest time. Otherwise
  // a few pods that are always refused could keep the others from being evicted.
  const dueAt = (pod: Pod): number => parseTime(lastEvictionOf(pod, drain)?.retryAt) ?? 0;
  const queue = duePods.toSorted((a, b) => dueAt(a) - dueAt(b));

  const finishedPods = podsOnNode.filter((pod) => staysBecause(pod) === 'finished');
  const releasing = [...drain.remaining, ...finishedPods].filter((pod) =>
    isReleasingVolumes(pod, drain),
  );
  const evict = drain.isStalled
    ? limitOnlyPodsWithVolumes(queue, releasing, drain)
    : limitAllPods(queue, releasing, drain);

  const isAnyKeptBack = evict.length < queue.length;
  const waitedFor = isAnyKeptBack ? releasing.filter((pod) => finishedPods.includes(pod)) : [];
  return { evict, finishedPodsWaitedFor: waitedFor.map(waitForUnmount) };
}

function limitAllPods(
  queue: readonly Pod[],
  releasing: readonly Pod[],
  { remaining, maximumParallel }: ObservedDrain,
): readonly Pod[] {
  // The eviction of a pod that is being moved, such as a migrating virtual machine, is under way.
  const moving = countWhere(
    remaining,
    (pod) => isMoving(pod) && !isTerminating(pod) && !releasing.includes(pod),
  );
  return queue.slice(0, Math.max(0, maximumParallel - moving - releasing.length));
}

/**
 * A move may never end, so after a long time without progress it keeps no pod back. Pods with
 * volumes still take turns, because each of them counts only for a limited time.
 */
function limitOnlyPodsWithVolumes(
  queue: readonly Pod[],
  releasing: readonly Pod[],
  { maximumParallel }: ObservedDrain,
): readonly Pod[] {
  // Even a limit of 0 must let the drain end.
  const room = Math.max(1, maximumParallel) - releasing.length;
  const keptBack = queue.filter(hasAttachableVolume).slice(Math.max(0, room));
  return queue.filter((pod) => !keptBack.includes(pod));
}

/** Whether the pod has attachable volumes, is on its way out, and is not stuck. */
function isReleasingVolumes(pod: Pod, drain: ObservedDrain): boolean {
  // Once pods are deleted by force, there is no time left to take turns.
  if (drain.force !== undefined || !hasAttachableVolume(pod)) return false;
  return isTerminating(pod) ? isTerminatingInTime(pod, drain) : wasJustEvicted(pod, drain);
}

/** The next plan may come before the caller's cache shows that the pod is terminating. */
function wasJustEvicted(pod: Pod, drain: ObservedDrain): boolean {
  const response = lastEvictionOf(pod, drain);
  return response?.outcome === 'accepted' && Date.parse(drain.now) < Date.parse(response.retryAt);
}

/**
 * A pod has its grace period, and a short time to unmount its volumes. It never gets more than half
 * of the timeout, so that the next pod is evicted before the drain times out for lack of progress.
 *
 * @source machine-controller-manager, drain.go
 */
function isTerminatingInTime(pod: Pod, { now, timeout }: ObservedDrain): boolean {
  // Only finalizers keep a pod that is deleted without a grace period.
  if (isDeletedWithoutGrace(pod) || !mayBeUnmounting(pod, now)) return false;

  // Kubernetes sets `deletionTimestamp` to the end of the grace period, not to its start.
  const deletedAt = Date.parse(pod.metadata?.deletionTimestamp ?? '') - graceMillisecondsOf(pod);
  const halfTimeout = (timeout?.timeoutMilliseconds ?? Infinity) / 2;
  return Date.parse(now) < deletedAt + Math.min(longestCountMilliseconds, halfTimeout);
}

function waitForUnmount(pod: Pod): WaitingPod {
  return { pod: podName(pod), why: 'terminating', answer: undefined };
}
