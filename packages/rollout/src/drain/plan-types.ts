// The input and the result of `planDrain`, which plans the next step of one node's drain.
import type { Pod } from '@gardener-inplace/api';
import type { DrainLimits, ForceReason } from './force.js';
import type { DrainTime } from './grace.js';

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
  /**
   * How many evictions may be under way at once. That of a pod with attachable volumes is under way
   * until the pod is gone or stuck.
   */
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
  /** Neither the timeout nor the limit on eviction attempts deletes the pod. */
  readonly isGuarded: boolean;
}

/** The input of the planner's own drains. It names pods as `namespace/name`. */
export interface DrainStepInput extends Omit<DrainInput, 'held'> {
  /** Neither the timeout nor the limit on eviction attempts deletes these pods. */
  readonly protectedPods: ReadonlySet<string>;
  /** The other pods that a disruption budget covers. */
  readonly budgetedPods: ReadonlySet<string>;
  /**
   * The pods that the drain waits for instead of evicting them, each with the reason. That may be a
   * pod which would not have to leave. Default: none.
   */
  readonly skippedPods?: ReadonlyMap<Pod, string>;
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
   * Number of evictions whose outcome was `blocked` or `accepted`, counting at most one in 20
   * seconds. Default: 0.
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
  /** Set for a critical pod that waits until the other pods and their volumes are gone. */
  readonly goesLast?: true;
}

/** The exceptions that the planner makes for a drain that has stalled or was interrupted. */
export interface DrainExceptions {
  /** Critical pods do not wait for these pods, which may themselves be waiting for them. */
  readonly podsNotWaitedFor: readonly Pod[];
  /**
   * The drain has stalled for so long that it holds back fewer evictions: `maximumParallel`
   * applies only to pods with attachable volumes, critical pods do not wait for volumes, and a
   * protected pod is evicted even while its controller claims to be moving it.
   */
  readonly isStalled: boolean;
  /**
   * When the timeout starts, RFC 3339. The time in which no eviction was attempted postpones it.
   * Default: the start of the drain.
   */
  readonly timeoutSince?: string;
}
