// Reads what earlier updates and canceled drains have left on a Node, and when they happened.
import { marks, type Node } from '@gardener-inplace/api';
import { isMoment } from '@gardener-inplace/api/internal';
import type { NodeMarks, NodeState } from '@gardener-inplace/node-state';
import {
  claimStartOf,
  hasOpenAttempt,
  isRequestTarget,
} from '@gardener-inplace/node-state/internal';
import { isoTime, minute } from '../objects/time.js';

/** Milliseconds since the epoch. */
export interface UpdateTimes {
  readonly begun: number;
  readonly ended: number;
}

/**
 * Returns when the update that was claimed at `since` began and ended, or undefined if `since` is
 * not a time. Without a later end, `ended` equals `begun`.
 */
export function updateTimes(
  { attempt, reason, reasonSince }: NodeMarks,
  since: string | undefined,
): UpdateTimes | undefined {
  const begun = Date.parse(since ?? '');
  if (Number.isNaN(begun)) return undefined;

  // Gardener's agent records no end, so the condition counts too. The latest time wins, because
  // either may be left over from an earlier update.
  const ends = [attempt?.ended, reason === 'UpdateSuccessful' ? reasonSince : undefined];
  // An end that is missing or malformed is replaced by `begun`, so that it has no effect.
  const endTimes = ends.map((time) => Date.parse(time ?? '') || begun);
  return { begun, ended: Math.max(begun, ...endTimes) };
}

/** Returns when the last update of a released node began and ended. */
export function lastUpdateTimes(nodeMarks: NodeMarks): UpdateTimes | undefined {
  return updateTimes(nodeMarks, lastClaimTime(nodeMarks));
}

/** Reads the time in `last-update`, which has the form `TARGET@SINCE`. Empty if there is none. */
function lastClaimTime({ lastUpdate = '' }: NodeMarks): string {
  return claimStartOf(lastUpdate);
}

/** Returns when the last update of a released node ended, in milliseconds, if that is known. */
export function successTime(nodeMarks: NodeMarks): number | undefined {
  const { lastUpdate, attempt, reason, reasonSince } = nodeMarks;

  // The last claim was for an update that was requested for this node alone. If the node was given
  // back instead, the last attempt is still that of the update before, whose end then counts.
  if (isRequestTarget(lastUpdate)) return Date.parse(attempt?.ended ?? '') || undefined;

  // If the node was given back without an update, nothing ended after its claim began.
  const times = lastUpdateTimes(nodeMarks);
  if (times !== undefined && times.ended > times.begun) return times.ended;

  // Only Gardener's condition shows the end of an update that had no claim.
  if (reason !== 'UpdateSuccessful') return undefined;
  return Date.parse(reasonSince ?? '') || undefined;
}

/** Whether the node's latest update was only due to a request, whatever the node waits for now. */
export function wasUpdatedOnRequest({ attempt }: NodeMarks): boolean {
  return isRequestTarget(attempt?.target);
}

/**
 * Whether an update has failed on the node, or has begun and is waiting to be run again. Such a
 * node must not return to service.
 */
export function isHalfUpdated(state: Pick<NodeState, 'phase' | 'marks'>): boolean {
  if (state.phase === 'Failed') return true;

  const waitsForAttempt = state.phase === 'Draining' || state.phase === 'Ready';
  return waitsForAttempt && hasOpenAttempt(state.marks);
}

/**
 * Returns the start time of a new claim. That is usually now, but never before the end of the last
 * attempt or the start of the last claim, whose clocks may have been ahead. An older claim would
 * count as finished at once, and the node would be claimed again.
 */
export function claimTime(nodeMarks: NodeMarks, now: string): string {
  const endOfAttempt = Date.parse(nodeMarks.attempt?.ended ?? '');
  const afterLastClaim = Date.parse(lastClaimTime(nodeMarks)) + 1;

  const knownTimes = [endOfAttempt, afterLastClaim].filter(Number.isFinite);
  const earliestAllowed = Math.max(0, ...knownTimes);
  return earliestAllowed > Date.parse(now) ? isoTime(earliestAllowed) : now;
}

/** Records that a drain was canceled because the node's pods could not be evicted. */
export interface DrainRefusal {
  /** RFC 3339. */
  readonly at: string;
  /** Number of consecutive canceled drains. */
  readonly count: number;
  readonly reason: string;
}

/**
 * Parses the annotation `drain-refused`: a time, then the text of `formatRefusal`. Returns
 * undefined if the annotation is missing or malformed.
 */
export function parseDrainRefusal(node: Node | undefined): DrainRefusal | undefined {
  const annotation = node?.metadata?.annotations?.[marks.drainRefused] ?? '';
  const [at = '', ...words] = annotation.split(' ');
  if (!isMoment(at)) return undefined;

  const text = words.join(' ');
  const [prefix = '', count = '1'] = /^asked (\d{1,6}) times: /.exec(text) ?? [];
  return { at, count: Number(count), reason: text.slice(prefix.length) };
}

/** Returns the text for the annotation `drain-refused` after `count` canceled drains. */
export function formatRefusal(count: number, reason: string): string {
  return count === 1 ? reason : `asked ${count} times: ${reason}`;
}

const shortestBackoffMilliseconds = 30 * minute;
const longestBackoffMilliseconds = 8 * 60 * minute;
/** Bounds the exponent. The backoff has reached its longest value well before this count. */
const maxCountedDrains = 20;

/**
 * Returns when the drain may be retried, in milliseconds since the epoch. The backoff doubles each
 * time, from half an hour up to eight hours.
 */
export function backoffUntil({ at, count }: DrainRefusal): number {
  const doublings = Math.min(count, maxCountedDrains) - 1;
  const backoff = shortestBackoffMilliseconds * 2 ** doublings;
  return Date.parse(at) + Math.min(longestBackoffMilliseconds, backoff);
}
