// Decides whether one pod of a draining node is evicted, deleted or waited for, and says why it
// waits. `plan.ts` does this for each pod that has to leave.
import type { Pod } from '@gardener-inplace/api';
import { isTerminating, own, podName } from '../objects/helpers.js';
import { isCritical } from './critical-pods.js';
import { evictionIntervalMilliseconds } from './force.js';
import {
  type DrainTime,
  isDeletedWithoutGrace,
  isGracefulDeletionDue,
  isGracefulDeletionOverdue,
  isGracePeriodOver,
} from './grace.js';
import type { DrainStepInput, DrainPlan, EvictionAnswer, WaitingPod } from './plan-types.js';
import { isMoving, servesItsNode } from './pods.js';

/** The input of a plan, with the facts that are the same for all pods. */
export interface ObservedDrain extends Omit<DrainStepInput, 'pods' | 'time'> {
  /** The pods that have to leave, highest priority first. */
  readonly remaining: readonly Pod[];
  /** The start and the length of the timeout. Undefined if the caller has not given them. */
  readonly timeout: DrainTime | undefined;
  /** Other pods, or their volumes, are still on the node and may need the critical pods. */
  readonly mustCriticalPodsWait: boolean;
  /** A pod remains that may need those which only serve the node. No stalled drain changes that. */
  readonly mayMountsBeInUse: boolean;
  /** The drain has made no progress for a long time. See `DrainExceptions`. */
  readonly isStalled: boolean;
}

/** What happens to a pod now. For a `WaitingPod`, no request is sent. */
type PodStep = 'evict' | 'deleteWithGrace' | 'deleteWithoutGrace' | WaitingPod;

/** Decides whether a pod is evicted, deleted or waited for. The first rule that applies wins. */
export function decidePodStep(pod: Pod, drain: ObservedDrain): PodStep {
  // Not even force helps with a pod that only its finalizers keep.
  if (isDeletedWithoutGrace(pod)) return wait(pod, describeTermination(pod));
  if (deletesAllPodsAtOnce(drain)) return 'deleteWithoutGrace';

  const whySkipped = drain.skippedPods?.get(pod);
  if (whySkipped !== undefined) return wait(pod, whySkipped);

  if (isTerminating(pod)) return decideForTerminatingPod(pod, drain);
  if (isLeftToItsController(pod, drain)) return decideForMovingPod(pod, drain);

  // This comes before the timeout, so that critical pods leave last even when pods are deleted.
  if (waitsAsCriticalPod(pod, drain)) return { ...wait(pod, criticalPodMessage), goesLast: true };

  const timeout = timeoutFor(pod, drain);
  if (timeout !== undefined && isDeletionDue(pod, drain, timeout)) {
    return decideDeletion(pod, drain, timeout);
  }
  return decideEviction(pod, drain);
}

/**
 * Whether the drain is forced without regard to protected pods, grace periods or the turn of
 * critical pods. That is so if a user has asked for it, or if a Machine's node is broken. A drain
 * that has timed out (`deadline`) decides for each pod, unless the caller has not said when the
 * timeout began.
 */
function deletesAllPodsAtOnce({ force, timeout }: ObservedDrain): boolean {
  if (force === 'deadline') return timeout === undefined;
  return force !== undefined;
}

/** Waits for a terminating pod until both the drain's timeout and its grace period are over. */
function decideForTerminatingPod(pod: Pod, drain: ObservedDrain): PodStep {
  const timeout = timeoutFor(pod, drain);
  const isTimedOut = timeout !== undefined && hasTimedOut(drain);
  if (isTimedOut && isGracePeriodOver(pod, drain.now, timeout)) return 'deleteWithoutGrace';
  return wait(pod, describeTermination(pod));
}

/**
 * Whether the pod is not evicted because its own controller is moving it. A stalled drain evicts a
 * protected pod all the same: the timeout does not delete that pod, and the move may never end.
 */
function isLeftToItsController(pod: Pod, drain: ObservedDrain): boolean {
  if (!isMoving(pod)) return false;
  return !drain.isStalled || !isProtected(pod, drain);
}

/** Waits for a pod that its own controller is moving, until the drain times out. */
function decideForMovingPod(pod: Pod, drain: ObservedDrain): PodStep {
  if (hasTimedOut(drain) && !isProtected(pod, drain)) return 'deleteWithoutGrace';
  return wait(pod, movingPodMessage);
}

/** Whether the pod is critical, and its turn has not come yet. */
function waitsAsCriticalPod(pod: Pod, drain: ObservedDrain): boolean {
  if (drain.mayMountsBeInUse && servesItsNode(pod)) return true;
  return isCritical(pod) && drain.mustCriticalPodsWait;
}

/** Whether the drain has timed out, or has just enough time left for the pod's grace period. */
function isDeletionDue(pod: Pod, drain: ObservedDrain, timeout: DrainTime): boolean {
  return hasTimedOut(drain) || isGracefulDeletionDue(pod, drain.now, timeout);
}

/** Decides how a running pod leaves when the drain has no time left to retry its eviction. */
function decideDeletion(pod: Pod, drain: ObservedDrain, timeout: DrainTime): PodStep {
  if (needsEvictionBeforeDeletion(pod, drain, timeout)) return 'evict';
  return keepsGracePeriod(pod, drain, timeout) ? 'deleteWithGrace' : 'deleteWithoutGrace';
}

/** Whether the pod still gets one eviction before it is deleted, however short the timeout is. */
function needsEvictionBeforeDeletion(pod: Pod, drain: ObservedDrain, timeout: DrainTime): boolean {
  if (lastEvictionOf(pod, drain) !== undefined) return false;

  // During the drain's first eviction interval, every pod is evicted. If the caller keeps no
  // responses, that has to suffice, because its pods always look as if they were never evicted.
  if (countEvictionIntervals(drain) < 1) return true;
  const callerKeepsNoResponses = drain.isForgetful === true;
  if (callerKeepsNoResponses) return false;

  // Without a disruption budget, a deletion with the grace period has the same effect as an
  // eviction. So the eviction is skipped, unless the time for such a deletion has passed.
  return hasBudget(pod, drain) || isGracefulDeletionOverdue(pod, drain.now, timeout);
}

/** Whether a pod that is deleted because of the timeout still gets its grace period. */
function keepsGracePeriod(pod: Pod, drain: ObservedDrain, timeout: DrainTime): boolean {
  if (!hasTimedOut(drain)) return true;

  // The turn of a critical pod may come only after the timeout, so it gets twice as much time.
  if (isCritical(pod)) {
    const doubled = { ...timeout, timeoutMilliseconds: 2 * timeout.timeoutMilliseconds };
    return !isGracefulDeletionOverdue(pod, drain.now, doubled);
  }

  // Any other pod keeps its grace period only if the deletion takes the place of its eviction.
  if (lastEvictionOf(pod, drain) !== undefined) return false;
  return !isGracefulDeletionOverdue(pod, drain.now, timeout);
}

/** Evicts a pod, waits for the next retry, or deletes the pod if its attempts are used up. */
function decideEviction(pod: Pod, drain: ObservedDrain): PodStep {
  const lastEviction = lastEvictionOf(pod, drain);
  if (lastEviction === undefined) return 'evict';

  if (Date.parse(drain.now) < Date.parse(lastEviction.retryAt)) {
    return { pod: podName(pod), why: lastEviction.detail, answer: lastEviction.outcome };
  }
  if (areAttemptsUsedUp(lastEviction, drain) && !isProtected(pod, drain)) {
    return 'deleteWithoutGrace';
  }
  return 'evict';
}

/** Whether a pod has had as many eviction attempts as the limits of the drain allow. */
function areAttemptsUsedUp(lastEviction: EvictionAnswer, drain: ObservedDrain): boolean {
  // The count may include refusals from an earlier drain of the node. So it is capped at the number
  // of attempts that fit into this drain.
  const attempts = Math.min(lastEviction.attempts ?? 0, countEvictionIntervals(drain));

  // Only an eviction that was blocked, or accepted without effect, can be the last attempt. Other
  // responses, such as throttling and server errors, leave the deletion to the timeout.
  const wasDecided = lastEviction.outcome === 'blocked' || lastEviction.outcome === 'accepted';
  return wasDecided && attempts >= drain.limits.evictions;
}

/** Counts the full eviction intervals since the timeout started. `Infinity` if that is unknown. */
function countEvictionIntervals({ now, timeout }: ObservedDrain): number {
  if (timeout === undefined) return Infinity;
  return Math.floor((Date.parse(now) - Date.parse(timeout.since)) / evictionIntervalMilliseconds);
}

const isProtected = (pod: Pod, { protectedPods }: ObservedDrain): boolean =>
  protectedPods.has(podName(pod));

const hasBudget = (pod: Pod, { budgetedPods }: ObservedDrain): boolean =>
  budgetedPods.has(podName(pod));

/** The timeout at which the pod is deleted. A protected pod has none. */
const timeoutFor = (pod: Pod, drain: ObservedDrain): DrainTime | undefined =>
  isProtected(pod, drain) ? undefined : drain.timeout;

const hasTimedOut = ({ force }: ObservedDrain): boolean => force === 'deadline';

export const lastEvictionOf = (
  pod: Pod,
  { evictions }: ObservedDrain,
): EvictionAnswer | undefined => own(evictions, pod.metadata?.uid ?? '');

// Why a pod waits

const criticalPodMessage =
  'is critical, so it stays until the other pods and their volumes are gone';
const movingPodMessage = 'its own controller is moving it';

function wait(pod: Pod, why: string): WaitingPod {
  return { pod: podName(pod), why, answer: undefined };
}

/** Whether the plan postpones the pod's eviction because critical pods leave last. */
export function isLeftForLast({ waiting }: DrainPlan, pod: Pod): boolean {
  return waiting.some((each) => each.goesLast && each.pod === podName(pod));
}

/** Says how a pod is already leaving its node. Undefined if it is not terminating or moving. */
export function whyLeaving(pod: Pod): string | undefined {
  if (isTerminating(pod)) return describeTermination(pod);
  return isMoving(pod) ? movingPodMessage : undefined;
}

function describeTermination(pod: Pod): string {
  const { finalizers = [] } = pod.metadata ?? {};
  if (finalizers.length === 0) return 'terminating';

  const names = finalizers.join(', ');
  if (isDeletedWithoutGrace(pod)) {
    return `deleted, and kept by its finalizer ${names}, which has to be removed by its owner`;
  }
  return `terminating, and kept afterwards by its finalizer ${names}, which has to be removed by its owner`;
}
