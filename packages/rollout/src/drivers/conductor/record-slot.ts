// The entries of a conductor's record. An update has a `ConductorSlot` while it counts against the
// limit. If it succeeds and is not superseded, it remains as a `ConductedUpdate` in `finished`.
import { amount, flag, moment, object, text } from '@gardener-inplace/node-state/internal';

/** The update of one node, as a conductor saw it. Times are RFC 3339. */
export interface ConductedUpdate {
  /**
   * The name of the node.
   *
   * Written by `drivers/conductor/slots.ts` when the node gets its slot. Removed only with the
   * entry.
   */
  readonly node: string;
  /**
   * The zone of the node, if it has one.
   *
   * Written by `drivers/conductor/slots.ts` when the node gets its slot. Removed only with the
   * entry.
   */
  readonly zone?: string | undefined;
  /**
   * When the node got its slot.
   *
   * Written by `drivers/conductor/slots.ts`. Removed only with the entry.
   */
  readonly startedAt: string;
  /**
   * When the node reported success. If that time is unknown or lies outside the update, this equals
   * `endedAt`.
   *
   * Written by `drivers/conductor/slots.ts` when the update moves to `finished`. Removed only with
   * the entry.
   */
  readonly updatedAt?: string | undefined;
  /**
   * When a conductor first saw the node back in service.
   *
   * Written by `drivers/conductor/slots.ts` when the update moves to `finished`. Removed only with
   * the entry.
   */
  readonly endedAt?: string | undefined;
  /**
   * When a conductor first saw the failure. It is kept if the node succeeds later.
   *
   * Written by `drivers/conductor/slot-failure.ts`. Removed if the node is overdue and was never
   * retried, and longer timeouts move its deadline into the future.
   */
  readonly failedAt?: string | undefined;
  /**
   * Why the update last failed, in at most 200 characters. It is kept if the node succeeds later.
   *
   * Written by `drivers/conductor/slot-failure.ts`. Removed together with `failedAt`.
   */
  readonly failure?: string | undefined;
  /**
   * The node was one of the canaries while it had its slot.
   *
   * Written by `drivers/conductor/slots.ts`. Removed from a slot when a new rollout begins.
   */
  readonly isCanary?: boolean | undefined;
  /**
   * Set if something else selected the node: 1 for the first such nodes, 2 for those that followed
   * them, and so on.
   *
   * Written by `drivers/conductor/slots.ts` when the node gets its slot. Removed if a conductor is
   * draining the node.
   */
  readonly foreignRound?: number | undefined;
}

/** An update that counts against the limit: about to start, running or failed. */
export interface ConductorSlot extends ConductedUpdate {
  /**
   * The UID of the Node. Another Node with the same name does not inherit the slot.
   *
   * Written by `drivers/conductor/slots.ts` when the node gets its slot. Removed only with the
   * slot.
   */
  readonly uid?: string | undefined;
  /**
   * The only version of the node to which the patch that starts it applies. That patch cordons the
   * node, or selects it if the conductor does not drain.
   *
   * Written by `drivers/conductor/slots.ts` when the node gets its slot. Removed only with the
   * slot.
   */
  readonly resourceVersion?: string | undefined;
  /**
   * The success that the node showed before this update. It proves nothing about this one.
   *
   * Written by `drivers/conductor/slots.ts` when the node gets its slot. Removed only with the
   * slot.
   */
  readonly earlierSuccess?: string | undefined;
  /**
   * The update started before the pool was changed again, so it does not count for the current
   * rollout.
   *
   * Written by `drivers/conductor/slots.ts` when a new rollout begins. Removed only with the slot.
   */
  readonly isSuperseded?: boolean | undefined;
  /**
   * The conductor is draining the node, so no deadline runs yet.
   *
   * Written by `drivers/conductor/slots.ts`. Removed when the node shows that this drain is over.
   */
  readonly isDraining?: boolean | undefined;
  /**
   * When that drain ended. The deadline counts from here, unless the update is retried.
   *
   * Written by `drivers/conductor/slots.ts` before the node is handed over, and again when the node
   * shows that the drain is over. Removed only with the slot.
   */
  readonly drainedAt?: string | undefined;
  /**
   * When a failed update was last retried. A retry restarts the deadline.
   *
   * Written by `drivers/conductor/slot-failure.ts`. Removed when the node reports a failure again.
   */
  readonly retriedAt?: string | undefined;
  /**
   * The deadline of a node that has been overdue. It only moves forward, so that conductors with
   * different timeouts or clocks agree.
   *
   * Written by `drivers/conductor/slot-failure.ts`. Removed only with the slot.
   */
  readonly deadline?: string | undefined;
}

/** The stored form of a slot, and of a finished update. */
export const updateShape = object(
  {
    node: text,
    startedAt: moment,
    zone: text,
    updatedAt: moment,
    endedAt: moment,
    failedAt: moment,
    failure: text,
    isCanary: flag,
    foreignRound: amount,
    uid: text,
    resourceVersion: text,
    earlierSuccess: text,
    isSuperseded: flag,
    isDraining: flag,
    drainedAt: moment,
    retriedAt: moment,
    deadline: moment,
  },
  ['node', 'startedAt'],
);
