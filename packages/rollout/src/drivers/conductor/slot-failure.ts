// Decides whether the update in a slot has failed, and notes that in the slot. An update fails if
// its node reports a failure, or if the node is not back in service by the slot's deadline.
//
//   `failure`        `retriedAt`   State of the update
//   absent           absent        It has not failed.
//   `overdue`        any           It has missed its deadline, and counts as failed.
//   any other text   absent        The node has reported this failure.
//   any other text   set           It has been retried, and has a new deadline.
import { timestamp } from '../../objects/time.js';
import type { ObservedNode } from './observe.js';
import type { ConductorSlot } from './record-slot.js';

const maxFailureLength = 200;

/** The `failure` of a slot whose deadline has passed. Plans recognize it by this stored text. */
const overdue = 'not back in service within drainTimeout plus updateTimeout';

export interface SlotClock {
  readonly now: string;
  /** How long a node may take to be back in service before it counts as failed. */
  readonly deadlineMilliseconds: number;
}

/** Notes a failure or a retry in the slot of a node that is unavailable. */
export function followFailure(
  slot: ConductorSlot,
  observed: ObservedNode,
  { now, deadlineMilliseconds }: SlotClock,
): ConductorSlot {
  if (observed.failure !== undefined) return noteReportedFailure(slot, observed.failure, now);

  // The node no longer reports its failure, so the update has been retried.
  const hadReportedFailure = slot.failure !== undefined && slot.failure !== overdue;
  if (hadReportedFailure && slot.retriedAt === undefined) return { ...slot, retriedAt: now };

  const deadline = slotDeadline(slot, deadlineMilliseconds);
  if (Date.parse(now) < deadline) return followRaisedTimeout(slot, deadline);
  return noteMissedDeadline(slot, observed, deadline, now);
}

function noteReportedFailure(slot: ConductorSlot, failure: string, now: string): ConductorSlot {
  return {
    ...slot,
    failedAt: slot.failedAt ?? now,
    failure: failure.slice(0, maxFailureLength),
    retriedAt: undefined,
  };
}

/** Takes back the failure of an overdue node if longer timeouts have moved its deadline. */
function followRaisedTimeout(slot: ConductorSlot, deadline: number): ConductorSlot {
  const wasRaised = slot.failure === overdue && deadline > storedDeadline(slot);
  if (!wasRaised) return slot;

  // A node that was retried has failed before, whatever the timeouts are.
  if (slot.retriedAt !== undefined) {
    return { ...slot, failure: 'failed before a retry', deadline: timestamp(deadline) };
  }
  return { ...slot, failedAt: undefined, failure: undefined, deadline: timestamp(deadline) };
}

function noteMissedDeadline(
  slot: ConductorSlot,
  { stepSince }: ObservedNode,
  deadline: number,
  now: string,
): ConductorSlot {
  const failedAt = slot.failedAt ?? now;

  // A timeout leaves no result for a retry to remove. The retry shows as a step that began after
  // the deadline.
  const isRetried = Date.parse(stepSince ?? '') > deadline;
  if (isRetried) return { ...slot, failedAt, failure: 'timed out', retriedAt: stepSince };
  return { ...slot, deadline: timestamp(deadline), failedAt, failure: overdue };
}

/**
 * Returns when the slot's node becomes overdue, in milliseconds since the epoch. No deadline runs
 * during a conductor's drain.
 */
export function slotDeadline(slot: ConductorSlot, deadlineMilliseconds: number): number {
  if (slot.isDraining === true) return Infinity;

  const start = Date.parse(slot.retriedAt ?? slot.drainedAt ?? slot.startedAt);
  return Math.max(start + deadlineMilliseconds, storedDeadline(slot));
}

/** Returns 0, which is before any deadline, if the node has never been overdue. */
const storedDeadline = ({ deadline }: ConductorSlot): number =>
  deadline === undefined ? 0 : Date.parse(deadline);

/** Says why the update counts as failed at the moment. A retry or a late success ends that. */
export function findUpdateFailure(
  slot: ConductorSlot | undefined,
  observed: ObservedNode,
): string | undefined {
  return observed.failure ?? (slot?.failure === overdue ? overdue : undefined);
}
