import type { Pod } from '@gardener-inplace/api';
import { isTerminating, own, podName } from '../objects/helpers.js';
import { goesBeforeCritical, isCritical } from './critical-pods.js';
import { type DrainLimits, evictionIntervalMilliseconds, type ForceReason } from './force.js';
import {
  type DrainTime,
  hasHadItsTime,
  isDeletedForGood,
  isEndOverdue,
  isTimeToEnd,
} from './grace.js';
import { isMoving, podsToDrain } from './pods.js';

/** What `planDrain` needs to know about one node's drain. */
export interface DrainInput {
  /** The node's pods. */
  readonly pods: readonly Pod[];
  /** The last eviction responses, by pod UID. */
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  /** Why pods are deleted instead of evicted, if so: `forceReason`. */
  readonly force: ForceReason | undefined;
  /** The result of `drainLimits`. */
  readonly limits: DrainLimits;
  /** RFC 3339. */
  readonly now: string;
  readonly maximumParallel: number;
  /** Volumes that are still attached after their pods have left: the result of `leftAttached`. */
  readonly volumes?: readonly string[];
  /**
   * Start and timeout of this drain. If given, grace periods end before the timeout, and pods that
   * returned after the cordon stay.
   */
  readonly time?: DrainTime;
  /** Set this if the caller does not keep eviction responses. Default: false. */
  readonly isForgetful?: boolean;
  /** Pods that a disruption budget covers or that must not be deleted, by `namespace/name`. */
  readonly held?: ReadonlyMap<string, HeldPod>;
}

/** How the drain treats such a pod. */
interface HeldPod {
  /** The pod is protected: the deadline of the drain does not delete it. */
  readonly isGuarded: boolean;
  /**
   * @deprecated Pass false. With true, other pods stay until this one can leave, but its budget may
   *   be waiting for them.
   */
  readonly isAskedFirst: boolean;
}

/** The next step of a drain: the pods to evict, delete and wait for, or that the node is empty. */
export interface DrainPlan {
  readonly isDrained: boolean;
  /** Pods are deleted without grace instead of evicted. */
  readonly force: ForceReason | undefined;
  readonly limits: DrainLimits;
  readonly evict: readonly Pod[];
  /**
   * Pods to delete with their own grace period, so that it ends before the drain times out. If the
   * caller ignores this list, they appear in `evict` or `remove` one grace period after the
   * timeout, or for a critical pod after twice the timeout at the latest.
   */
  readonly end: readonly Pod[];
  /**
   * Pods to delete without a grace period, because the drain is forced or their eviction attempts
   * are used up.
   */
  readonly remove: readonly Pod[];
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
  /** The response to its last eviction. Undefined if there was none, or the pod is terminating. */
  readonly answer: EvictionAnswer['outcome'] | undefined;
}

const leftForLast = 'is critical, so it stays until the other pods and their volumes are gone';

/** Whether a pod is not evicted yet, because it is critical. */
export const isLeftForLast = ({ waiting }: DrainPlan, pod: Pod): boolean =>
  waiting.some((each) => each.why === leftForLast && each.pod === podName(pod));

/**
 * How a drain has gone so far. One that makes no progress relaxes the order in which pods leave.
 */
interface Course {
  /** Pods that may be waiting for the critical ones, which therefore do not wait for them. */
  readonly passed: readonly Pod[];
  /**
   * Evictions are also attempted for protected pods that are said to be moving, `maximumParallel`
   * does not apply, and critical pods do not wait for volumes.
   */
  readonly asksAll: boolean;
  /**
   * When the timeout starts, if not with the drain: it is postponed by the time in which no
   * eviction was attempted. RFC 3339.
   */
  readonly countsFrom?: string;
}

type PodStep = 'evict' | 'end' | 'remove' | Omit<WaitingPod, 'pod'>;

/**
 * The next step of a drain. Evicts the pods that are due, waits for those that are terminating or
 * were just refused, and deletes those that must be forced. Pods of the system-critical priority
 * classes leave once the others and their volumes are gone.
 *
 * @source machine-controller-manager, drain.go
 */
export function planDrain(
  input: DrainInput,
  { passed, asksAll, countsFrom }: Course = { passed: [], asksAll: false },
): DrainPlan {
  const { pods, force, limits, now, maximumParallel, volumes = [], time } = input;
  const remaining = podsToDrain(pods, time?.since);
  const nothing = {
    isDrained: false,
    force,
    limits,
    evict: [],
    end: [],
    remove: [],
    waiting: [],
    volumes,
  };
  if (remaining.length === 0) return { ...nothing, isDrained: volumes.length === 0 };

  const first = remaining.filter(
    (pod) => whyLeaving(pod) === undefined && isAskedFirst(pod, input.held?.get(podName(pod))),
  );
  const areOthersLeft =
    (volumes.length > 0 && !asksAll) ||
    pods.some((pod) => !passed.includes(pod) && goesBeforeCritical(pod, now, time?.since));
  const timed = time && countsFrom ? { ...input, time: { ...time, since: countsFrom } } : input;
  const steps = [
    ...remaining.filter((pod) => !isCritical(pod)),
    ...remaining.filter(isCritical),
  ].map((pod) => [pod, stepFor(pod, timed, first, areOthersLeft, asksAll)] as const);
  const podsFor = (step: PodStep): readonly Pod[] =>
    steps.filter(([, each]) => each === step).map(([pod]) => pod);
  const waiting = steps.flatMap(([pod, step]) =>
    typeof step === 'string' ? [] : [{ pod: podName(pod), ...step }],
  );
  // A pod that is being moved, such as a migrating virtual machine, counts as a running eviction. A
  // terminating one does not.
  const free = Math.max(
    0,
    maximumParallel - remaining.filter((pod) => !isTerminating(pod) && isMoving(pod)).length,
  );
  // The longest wait goes first, or ten pods that are always refused could keep the others from
  // being evicted.
  const dueAt = ({ metadata }: Pod): number =>
    Date.parse(own(input.evictions, metadata?.uid ?? '')?.retryAt ?? '') || 0;
  const due = podsFor('evict').toSorted((a, b) => dueAt(a) - dueAt(b));
  return {
    ...nothing,
    evict: asksAll ? due : due.slice(0, free),
    end: podsFor('end'),
    remove: podsFor('remove'),
    waiting: [
      ...waiting.filter(({ answer }) => answer !== undefined),
      ...waiting.filter(({ answer }) => answer === undefined),
    ],
  };
}

/**
 * The eviction of a critical pod is attempted out of turn only if a refusal can end the drain. Its
 * budget allows no eviction, so the pod stays anyway.
 */
const isAskedFirst = (pod: Pod, hold: HeldPod | undefined): boolean =>
  hold?.isAskedFirst === true && (hold.isGuarded || !isCritical(pod));

function stepFor(
  pod: Pod,
  input: DrainInput,
  first: readonly Pod[],
  areOthersLeft: boolean,
  asksAll: boolean,
): PodStep {
  const { evictions, force, limits, now, time, held } = input;
  const answer = own(evictions, pod.metadata?.uid ?? '');
  if (isDeletedForGood(pod)) return { why: whyLeaving(pod)!, answer: undefined };
  if (force !== undefined && (force !== 'deadline' || time === undefined)) return 'remove';
  const isOver = force !== undefined;
  const isProtected =
    held?.get(podName(pod))?.isGuarded === true ||
    first.some((each) => held?.get(podName(each))?.isGuarded === true);
  if (
    isOver &&
    !isProtected &&
    (isTerminating(pod) ? hasHadItsTime(pod, now, time) : isMoving(pod))
  ) {
    return 'remove';
  }
  if (isTerminating(pod) || (isMoving(pod) && !(asksAll && isProtected))) {
    return { why: whyLeaving(pod)!, answer: undefined };
  }
  if (areOthersLeft && isCritical(pod) && !first.includes(pod)) {
    return { why: leftForLast, answer: undefined };
  }

  if (!isProtected && (isOver || isTimeToEnd(pod, now, time))) {
    if (answer === undefined && isOwedEviction(pod, input)) return 'evict';
    // The turn of a critical pod may come only after the deadline, and it still gets its grace
    // period.
    const isOverdue = isCritical(pod)
      ? isEndOverdue(
          pod,
          now,
          time && { ...time, timeoutMilliseconds: 2 * time.timeoutMilliseconds },
        )
      : answer !== undefined || isEndOverdue(pod, now, time);
    return isOver && isOverdue ? 'remove' : 'end';
  }
  if (first.length > 0 && !first.includes(pod)) {
    return { why: `stays until pod ${podName(first[0]!)} may leave`, answer: undefined };
  }
  if (answer === undefined) return 'evict';
  if (Date.parse(now) < Date.parse(answer.retryAt)) {
    return { why: answer.detail, answer: answer.outcome };
  }
  // Throttling and server errors are not refusals, so they never lead to a deletion here.
  const isAnswered = answer.outcome === 'blocked' || answer.outcome === 'accepted';
  // The count may include refusals from an earlier drain of the node.
  const attempts = Math.min(answer.attempts ?? 0, intervalsPassed(input));
  return isAnswered && attempts >= limits.evictions && !isProtected ? 'remove' : 'evict';
}

/** How many eviction attempts fit into the drain so far. */
const intervalsPassed = ({ now, time }: DrainInput): number =>
  time === undefined
    ? Infinity
    : Math.floor((Date.parse(now) - Date.parse(time.since)) / evictionIntervalMilliseconds);

/**
 * However short the timeout, a pod is evicted once before it is deleted. A caller that keeps no
 * responses gets one interval for that. After it, a pod without a budget is deleted with its grace
 * period, which has the same effect as an eviction.
 */
function isOwedEviction(pod: Pod, input: DrainInput): boolean {
  const { isForgetful, held, now, time } = input;
  return (
    intervalsPassed(input) < 1 ||
    (isForgetful !== true && (held?.has(podName(pod)) === true || isEndOverdue(pod, now, time)))
  );
}

export function whyLeaving(pod: Pod): string | undefined {
  if (!isTerminating(pod)) return isMoving(pod) ? 'its own controller is moving it' : undefined;
  const { finalizers = [] } = pod.metadata ?? {};
  if (finalizers.length === 0) return 'terminating';
  return `${isDeletedForGood(pod) ? 'deleted, and kept' : 'terminating, and kept afterwards'} by its finalizer ${finalizers.join(', ')}, which has to be removed by its owner`;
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
  readonly detail: string;
  /**
   * Number of refused evictions, counting at most one per `evictionIntervalMilliseconds`.
   * Default: 0.
   */
  readonly attempts?: number;
}
