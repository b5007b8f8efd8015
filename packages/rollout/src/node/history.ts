import { marks, type Node } from '@gardener-inplace/api';
import { isMoment } from '@gardener-inplace/api/helpers';
import type { NodeMarks, NodeState } from '@gardener-inplace/node-state';
import { hasOpenAttempt, isRequestTarget } from '@gardener-inplace/node-state/internal';
import { isoTime } from '../objects/time.js';

/** Milliseconds since the epoch. */
export interface UpdateTimes {
  readonly begun: number;
  readonly ended: number;
}

/**
 * When the update that was claimed at `since` began and ended; undefined if `since` is not a time.
 * Gardener's agent records no end, so the condition counts too. The latest time wins, because
 * either may be left over from an earlier update.
 */
export function updateTimes(
  { attempt, reason, reasonSince }: NodeMarks,
  since: string | undefined,
): UpdateTimes | undefined {
  const begun = Date.parse(since ?? '');
  if (Number.isNaN(begun)) return undefined;
  const ends = [attempt?.ended, reason === 'UpdateSuccessful' ? reasonSince : undefined].map(
    (time) => Date.parse(time ?? '') || begun,
  );
  return { begun, ended: Math.max(begun, ...ends) };
}

/** The same for the last update of a node that has been released. */
export const lastUpdateTimes = (nodeMarks: NodeMarks): UpdateTimes | undefined =>
  updateTimes(nodeMarks, nodeMarks.lastUpdate?.split('@').at(-1));

/**
 * When the last update of a released node ended. A slot that was given back has no end. Without a
 * claim, only Gardener's condition does.
 */
export function successTime(nodeMarks: NodeMarks): number | undefined {
  // A request that was given back leaves the node with the update that it had.
  if (isRequestTarget(nodeMarks.lastUpdate)) {
    return Date.parse(nodeMarks.attempt?.ended ?? '') || undefined;
  }
  const { begun = 0, ended = 0 } = lastUpdateTimes(nodeMarks) ?? {};
  return ended > begun
    ? ended
    : (nodeMarks.reason === 'UpdateSuccessful' && Date.parse(nodeMarks.reasonSince ?? '')) ||
        undefined;
}

/** Whether the node's latest update was only due to a request, whatever the node waits for now. */
export const wasUpdatedOnRequest = ({ attempt }: NodeMarks): boolean =>
  isRequestTarget(attempt?.target);

/**
 * Whether an update has failed on the node, or has begun and is waiting to be run again. Such a
 * node must not return to service.
 */
export const isHalfUpdated = ({
  phase,
  marks: nodeMarks,
}: Pick<NodeState, 'phase' | 'marks'>): boolean =>
  phase === 'Failed' || ((phase === 'Draining' || phase === 'Ready') && hasOpenAttempt(nodeMarks));

/**
 * The start time of a new claim. Usually now, but never before the end of the last attempt or the
 * start of the last claim, whose clocks may have been ahead. An older claim would count as finished
 * at once, and the node would be claimed again.
 */
export function claimTime({ attempt, lastUpdate = '' }: NodeMarks, now: string): string {
  const ended = Date.parse(attempt?.ended ?? '');
  const lastSlot = Date.parse(lastUpdate.slice(lastUpdate.lastIndexOf('@') + 1)) + 1;
  const latest = Math.max(...[ended, lastSlot].filter(Number.isFinite), 0);
  return latest > Date.parse(now) ? isoTime(latest) : now;
}

/** Records that a drain was canceled because the node's pods could not be evicted. */
export interface DrainRefusal {
  /** RFC 3339. */
  readonly at: string;
  /** Number of consecutive canceled drains. */
  readonly count: number;
  readonly reason: string;
}

const shortestPauseMilliseconds = 30 * 60_000;
const longestPauseMilliseconds = 8 * 60 * 60_000;

/**
 * Parses the annotation `drain-refused`: a time, then the text of `formatRefusal`. Undefined if it
 * is missing or malformed.
 */
export function parseDrainRefusal(node: Node | undefined): DrainRefusal | undefined {
  const [at = '', ...words] = (node?.metadata?.annotations?.[marks.drainRefused] ?? '').split(' ');
  if (!isMoment(at)) return undefined;
  const text = words.join(' ');
  const [head = '', count = '1'] = /^asked (\d{1,6}) times: /.exec(text) ?? [];
  return { at, count: Number(count), reason: text.slice(head.length) };
}

/** The text for the annotation `drain-refused` after so many canceled drains. */
export const formatRefusal = (count: number, reason: string): string =>
  count === 1 ? reason : `asked ${count} times: ${reason}`;

/**
 * When the drain may be retried, in milliseconds since the epoch. The backoff doubles each time,
 * from half an hour up to eight hours.
 */
export const backoffUntil = ({ at, count }: DrainRefusal): number =>
  Date.parse(at) +
  Math.min(longestPauseMilliseconds, shortestPauseMilliseconds * 2 ** (Math.min(count, 20) - 1));
