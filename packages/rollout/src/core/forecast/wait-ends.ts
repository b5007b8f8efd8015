// Says when the wait that a blocker describes is over, and for which waits the simulated clock
// keeps running. Times are in milliseconds unless they are strings.
import type { Blocker } from '../../objects/blocker.js';
import type { Starts } from '../outcome.js';

/** The time of an event that does not happen. Every real time is earlier. */
export const never = Infinity;

/**
 * A gate that extends its wait this many times in a row is assumed to block for good. Otherwise a
 * gate whose `until` is always a second ahead would use up all steps of the simulation.
 */
export const maxExtensions = 100;

/** Returns when a wait ends by itself: `never` if the blocker names no end after `time`. */
export function findEndOfWait(blocker: Blocker | undefined, time: number): number {
  if (blocker?.until === undefined) return never;

  const end = Date.parse(blocker.until);
  return end > time ? end : never;
}

/** Whether the blocker names an end, and that end has been reached. */
export function isExpired({ until }: Blocker, now: string): boolean {
  return until !== undefined && Date.parse(until) <= Date.parse(now);
}

/**
 * Whether the clock advances to the end of this wait.
 *
 * @param withHolds whether the end of a user's hold counts too
 */
export function isWaitedFor({ code }: Blocker, withHolds: boolean): boolean {
  return code !== 'HELD' || withHolds;
}

/**
 * Returns the next time at which the policy may let a node start, or `never`.
 *
 * @param withHolds whether the end of a user's hold counts too
 */
export function findNextPolicyChange(
  { blocker, skipped }: Pick<Starts, 'blocker' | 'skipped'>,
  withHolds: boolean,
): number {
  let nextEnd = never;
  for (const wait of [blocker, ...skipped.values()]) {
    if (wait?.until === undefined || !isWaitedFor(wait, withHolds)) continue;
    nextEnd = Math.min(nextEnd, Date.parse(wait.until));
  }
  return nextEnd;
}
