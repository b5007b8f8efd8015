// Plans the next step of one node's drain. For each pod that has to leave, it decides whether the
// pod is evicted, deleted or waited for.
import type { Pod } from '@gardener-inplace/api';
import { countWhere, isTerminating, own, podName } from '../objects/helpers.js';
import { parseTime } from '../objects/time.js';
import { goesBeforeCritical, isCritical } from './critical-pods.js';
import { type DrainLimits, evictionIntervalMilliseconds, type ForceReason } from './force.js';
import {
  type DrainTime,
  isDeletedWithoutGrace,
  isGracefulDeletionDue,
  isGracefulDeletionOverdue,
  isGracePeriodOver,
} from './grace.js';
import { isMoving, podsToDrain } from './pods.js';

/** What `planDrain` needs to know about one node's drain. */
export interface DrainInput {
  /** The node's pods. */
  readonly pods: readonly Pod[];
  /** The last eviction responses, by pod UID. */
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  /** The result of `forceReason`: why pods are deleted instead of evicted, if they are. */
  readonly force: ForceReason | undefined;
  /** The result of `drainLimits`. */
  readonly limits: DrainLimits;
  /** The current time, RFC 3339. */
  readonly now: string;
  /** How many evictions may be under way at once. */
  readonly maximumParallel: number;
  /** Volumes that are still attached after their pods have left: the result of `leftAttached`. */
  readonly volumes?: readonly string[];
  /**
   * The start and the timeout of this drain. If they are given, pods are deleted early enough for
   * their grace periods to end before the timeout, and pods that returned after the cordon stay.
   */
  readonly time?: DrainTime;
  /** Set this if the caller does not keep eviction responses. Default: false. */
  readonly isForgetful?: boolean;
  /** Pods that a disruption budget covers or that must not be deleted, by `namespace/name`. */
  readonly held?: ReadonlyMap<string, HeldPod>;
}

/** How the drain treats a pod that a disruption budget covers or that must not be deleted. */
interface HeldPod {
  /** The pod is protected: neither the timeout nor the limit on eviction attempts deletes it. */
  readonly isGuarded: boolean;
  /**
   * @deprecated Pass false. With true, other pods stay until this one can leave, but its budget may
   *   be waiting for them.
   */
  readonly isAskedFirst: boolean;
}

/** The response to the last eviction of a pod. Keep it in memory; losing it is harmless. */
export interface EvictionAnswer {
  readonly outcome:
    | 'accepted'
    | 'blocked'
    | 'throttled'
    | 'several-budgets'
    | 'forbidden'
    | 'error';
  /** Earliest time for the next attempt, RFC 3339. */
  readonly retryAt: string;
  /** The response in words. It is shown as the reason why the pod waits. */
  readonly detail: string;
  /**
   * Number of refused evictions, counting at most one per `evictionIntervalMilliseconds`.
   * Default: 0.
   */
  readonly attempts?: number;
}

/** The next step of a drain: the pods to evict, delete and wait for, or that the node is empty. */
export interface DrainPlan {
  /** No pod has to leave any more, and no volume has to be detached. */
  readonly isDrained: boolean;
  /** Why pods are deleted instead of evicted. Undefined if the drain is not forced. */
  readonly force: ForceReason | undefined;
  readonly limits: DrainLimits;
  /** Pods to evict now. Pods that `maximumParallel` holds back are in none of the lists. */
  readonly evict: readonly Pod[];
  /**
   * Pods to delete with their own grace period, so that it ends before the drain times out. If the
   * caller ignores this list, they appear in `evict` or `remove` at the latest one grace period
   * after the timeout. For a critical pod, that is one grace period after twice the timeout.
   */
  readonly end: readonly Pod[];
  /**
   * Pods to delete without a grace period, because the drain is forced or their eviction attempts
   * are used up.
   */
  readonly remove: readonly Pod[];
  /** Pods that need no request now. Those that wait to retry an eviction come first. */
  readonly waiting: readonly WaitingPod[];
  /** Volumes that must be detached before the node is marked ready. */
  readonly volumes: readonly string[];
  /** Set if the drain is canceled: why the pods cannot leave. */
  readonly givenUp?: string;
  /**
   * When the node returns to service unless its drain makes progress, RFC 3339. Absent while no pod
   * is stuck.
   */
  readonly asksUntil?: string;
  /** The node is unreachable. Its pods are left alone, because they may still be running. */
  readonly isUnreachable?: boolean;
}

/** A pod that is still on the node and needs no request now, with the reason. */
export interface WaitingPod {
  /** `namespace/name`. */
  readonly pod: string;
  readonly why: string;
  /** The response to its last eviction. Undefined unless the pod waits to retry that eviction. */
  readonly answer: EvictionAnswer['outcome'] | undefined;
}

/** The exceptions that the planner makes for a drain that has stalled or was interrupted. */
export interface DrainExceptions {
  /** Critical pods do not wait for these pods, which may themselves be waiting for them. */
  readonly podsNotWaitedFor: readonly Pod[];
  /**
   * The drain has stalled for so long that it holds back fewer evictions: `maximumParallel` does
   * not apply, critical pods do not wait for volumes, and a protected pod is evicted even while its
   * controller claims to be moving it.
   */
  readonly isStalled: boolean;
  /**
   * When the timeout starts, RFC 3339. The time in which no eviction was attempted postpones it.
   * Default: the start of the drain.
   */
  readonly timeoutSince?: string;
}

/**
 * Plans the next step of a drain. Evicts the pods that are due, waits for those that are
 * terminating or were just refused, and deletes those that must be forced. Pods of the
 * system-critical priority classes leave once the others and their volumes are gone.
 *
 * @source machine-controller-manager, drain.go
 */
export function planDrain(
  input: DrainInput,
  exceptions: DrainExceptions = { podsNotWaitedFor: [], isStalled: false },
): DrainPlan {
  const { force, limits, volumes = [] } = input;
  const remaining = podsToDrain(input.pods, input.time?.since);
  if (remaining.length === 0) {
    const isDrained = volumes.length === 0;
    return { isDrained, force, limits, evict: [], end: [], remove: [], waiting: [], volumes };
  }

  const drain = observeDrain(input, exceptions, remaining);
  const pods = groupPodsByStep(drain);
  return {
    isDrained: false,
    force,
    limits,
    evict: limitEvictions(pods.evict, drain),
    end: pods.end,
    remove: pods.remove,
    waiting: putRetriesFirst(pods.waiting),
    volumes,
  };
}

// The node as a whole

/** The input of a plan, with the facts that are the same for all pods. */
interface ObservedDrain extends Omit<DrainInput, 'pods' | 'time'> {
  /** The pods that have to leave, highest priority first. */
  readonly remaining: readonly Pod[];
  /** The start and the length of the timeout. Undefined if the caller has not given them. */
  readonly timeout: DrainTime | undefined;
  /** The pods that must leave before the others. Only the deprecated `isAskedFirst` adds any. */
  readonly firstPods: readonly Pod[];
  readonly mustCriticalPodsWait: boolean;
  /** The drain has made no progress for a long time. See `DrainExceptions`. */
  readonly isStalled: boolean;
}

function observeDrain(
  input: DrainInput,
  exceptions: DrainExceptions,
  remaining: readonly Pod[],
): ObservedDrain {
  const { time } = input;
  const { timeoutSince } = exceptions;
  return {
    ...input,
    remaining,
    timeout: time && timeoutSince ? { ...time, since: timeoutSince } : time,
    firstPods: remaining.filter((pod) => mustLeaveFirst(pod, input)),
    mustCriticalPodsWait: mustCriticalPodsWait(input, exceptions),
    isStalled: exceptions.isStalled,
  };
}

/** Whether the other pods stay until this pod leaves, as the deprecated `isAskedFirst` demands. */
function mustLeaveFirst(pod: Pod, { held }: DrainInput): boolean {
  const heldPod = held?.get(podName(pod));
  if (heldPod?.isAskedFirst !== true || whyLeaving(pod) !== undefined) return false;

  // A critical pod is evicted out of turn only if it is protected, because a refusal can then
  // cancel the drain. The early eviction does no harm: the pod's budget refuses it anyway.
  return heldPod.isGuarded || !isCritical(pod);
}

/** Whether other pods, or the volumes that they have left, may still need the critical pods. */
function mustCriticalPodsWait(
  { pods, volumes = [], now, time }: DrainInput,
  { podsNotWaitedFor, isStalled }: DrainExceptions,
): boolean {
  if (volumes.length > 0 && !isStalled) return true;
  return pods.some(
    (pod) => !podsNotWaitedFor.includes(pod) && goesBeforeCritical(pod, now, time?.since),
  );
}

interface PodsByStep {
  readonly evict: Pod[];
  readonly end: Pod[];
  readonly remove: Pod[];
  readonly waiting: WaitingPod[];
}

/** Decides the step of each pod. Critical pods come last in each list, even in a forced drain. */
function groupPodsByStep(drain: ObservedDrain): PodsByStep {
  const ordinaryPods = drain.remaining.filter((pod) => !isCritical(pod));
  const criticalPods = drain.remaining.filter(isCritical);

  const pods: PodsByStep = { evict: [], end: [], remove: [], waiting: [] };
  for (const pod of [...ordinaryPods, ...criticalPods]) {
    const step = decidePodStep(pod, drain);
    if (typeof step === 'string') pods[step].push(pod);
    else pods.waiting.push(step);
  }
  return pods;
}

/** Chooses as many of the pods that are due for an eviction as `maximumParallel` allows. */
function limitEvictions(duePods: readonly Pod[], drain: ObservedDrain): readonly Pod[] {
  // Pods without a response go first, then those that have been due for the longest time. Otherwise
  // a few pods that are always refused could keep the others from being evicted.
  const dueAt = (pod: Pod): number => parseTime(lastEvictionOf(pod, drain)?.retryAt) ?? 0;
  const queue = duePods.toSorted((a, b) => dueAt(a) - dueAt(b));
  if (drain.isStalled) return queue;

  // A pod that is being moved, such as a migrating virtual machine, counts as an eviction that is
  // under way. A terminating pod does not.
  const underWay = countWhere(drain.remaining, (pod) => isMoving(pod) && !isTerminating(pod));
  return queue.slice(0, Math.max(0, drain.maximumParallel - underWay));
}

/** Puts the pods that wait to retry an eviction before those that wait for something else. */
function putRetriesFirst(waiting: readonly WaitingPod[]): readonly WaitingPod[] {
  const retries = waiting.filter(({ answer }) => answer !== undefined);
  const others = waiting.filter(({ answer }) => answer === undefined);
  return [...retries, ...others];
}

// One pod

/** What happens to a pod now. The strings name the lists of a `DrainPlan`. */
type PodStep =
  | 'evict'
  /** Delete the pod with its grace period. */
  | 'end'
  /** Delete the pod without a grace period. */
  | 'remove'
  /** Send no request for the pod. */
  | WaitingPod;

/** Decides whether a pod is evicted, deleted or waited for. The first rule that applies wins. */
function decidePodStep(pod: Pod, drain: ObservedDrain): PodStep {
  // Not even force helps with a pod that only its finalizers keep.
  if (isDeletedWithoutGrace(pod)) return wait(pod, describeTermination(pod));
  if (removesAllPodsAtOnce(drain)) return 'remove';

  if (isTerminating(pod)) return decideForTerminatingPod(pod, drain);
  if (isLeftToItsController(pod, drain)) return decideForMovingPod(pod, drain);

  // This comes before the timeout, so that critical pods leave last even when pods are deleted.
  if (waitsAsCriticalPod(pod, drain)) return wait(pod, criticalPodMessage);

  const timeout = timeoutFor(pod, drain);
  if (timeout !== undefined && isDeletionDue(pod, drain, timeout)) {
    return decideDeletion(pod, drain, timeout);
  }

  const [firstPod] = drain.firstPods;
  if (firstPod !== undefined && !drain.firstPods.includes(pod)) {
    return wait(pod, `stays until pod ${podName(firstPod)} may leave`);
  }
  return decideEviction(pod, drain);
}

/**
 * Whether the drain is forced without regard to protected pods, grace periods or the turn of
 * critical pods. That holds for every reason except `deadline`, and also for `deadline` if the
 * caller has not given the drain's `time`.
 */
function removesAllPodsAtOnce({ force, timeout }: ObservedDrain): boolean {
  if (force === 'deadline') return timeout === undefined;
  return force !== undefined;
}

/** Waits for a terminating pod until both the drain's timeout and its grace period are over. */
function decideForTerminatingPod(pod: Pod, drain: ObservedDrain): PodStep {
  const timeout = timeoutFor(pod, drain);
  const isTimedOut = timeout !== undefined && hasTimedOut(drain);
  if (isTimedOut && isGracePeriodOver(pod, drain.now, timeout)) return 'remove';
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
  if (hasTimedOut(drain) && !isProtected(pod, drain)) return 'remove';
  return wait(pod, movingPodMessage);
}

/** Whether the pod is critical, and its turn has not come yet. */
function waitsAsCriticalPod(pod: Pod, drain: ObservedDrain): boolean {
  if (!isCritical(pod) || drain.firstPods.includes(pod)) return false;
  return drain.mustCriticalPodsWait;
}

/** Whether the drain has timed out, or has just enough time left for the pod's grace period. */
function isDeletionDue(pod: Pod, drain: ObservedDrain, timeout: DrainTime): boolean {
  return hasTimedOut(drain) || isGracefulDeletionDue(pod, drain.now, timeout);
}

/** Decides how a running pod leaves when the drain has no time left to retry its eviction. */
function decideDeletion(pod: Pod, drain: ObservedDrain, timeout: DrainTime): PodStep {
  if (needsEvictionBeforeDeletion(pod, drain, timeout)) return 'evict';
  return keepsGracePeriod(pod, drain, timeout) ? 'end' : 'remove';
}

/** Whether the pod still gets one eviction before it is deleted, however short the timeout is. */
function needsEvictionBeforeDeletion(pod: Pod, drain: ObservedDrain, timeout: DrainTime): boolean {
  if (lastEvictionOf(pod, drain) !== undefined) return false;

  // During the drain's first eviction interval, every pod is evicted. If the caller keeps no
  // responses, that has to suffice, because its pods always look as if they were never evicted.
  if (countEvictionIntervals(drain) < 1) return true;
  if (drain.isForgetful === true) return false;

  // Without a disruption budget, a deletion with the grace period has the same effect as an
  // eviction. So the eviction is skipped, unless the time for such a deletion has passed.
  const hasBudget = drain.held?.has(podName(pod)) === true;
  return hasBudget || isGracefulDeletionOverdue(pod, drain.now, timeout);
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
  if (areAttemptsUsedUp(lastEviction, drain) && !isProtected(pod, drain)) return 'remove';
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

/**
 * Whether the pod is safe from deletion at the timeout and after its eviction attempts. All pods
 * are safe while they wait for a protected pod that must leave first.
 */
function isProtected(pod: Pod, { held, firstPods }: ObservedDrain): boolean {
  const isGuarded = (each: Pod): boolean => held?.get(podName(each))?.isGuarded === true;
  return isGuarded(pod) || firstPods.some(isGuarded);
}

/** The timeout at which the pod is deleted. A protected pod has none. */
const timeoutFor = (pod: Pod, drain: ObservedDrain): DrainTime | undefined =>
  isProtected(pod, drain) ? undefined : drain.timeout;

const hasTimedOut = ({ force }: ObservedDrain): boolean => force === 'deadline';

const lastEvictionOf = (pod: Pod, { evictions }: ObservedDrain): EvictionAnswer | undefined =>
  own(evictions, pod.metadata?.uid ?? '');

// Why a pod waits

const criticalPodMessage =
  'is critical, so it stays until the other pods and their volumes are gone';
const movingPodMessage = 'its own controller is moving it';

function wait(pod: Pod, why: string): WaitingPod {
  return { pod: podName(pod), why, answer: undefined };
}

/** Whether the plan holds back the pod's eviction because the pod is critical. */
export function isLeftForLast({ waiting }: DrainPlan, pod: Pod): boolean {
  return waiting.some((each) => each.why === criticalPodMessage && each.pod === podName(pod));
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
