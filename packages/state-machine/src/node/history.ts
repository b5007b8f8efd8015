import { marks, type Node } from '@gardener-inplace/api';
import type { Member } from '../drivers/machines/view.js';
import { isMoment, isoTime } from '../objects/time.js';
import type { NodeMarks } from './marks.js';

/** Milliseconds since the epoch. */
export interface UpdateTimes {
  readonly begun: number;
  readonly ended: number;
}

/**
 * When the update that was claimed at `since` began and ended; undefined if `since` is not a time. Gardener's agent records no end, so
 * the condition counts too. The latest time wins, because either may be left over from an earlier update.
 */
export function updateTimes({ attempt, reason, reasonSince }: NodeMarks, since: string | undefined): UpdateTimes | undefined {
  const begun = Date.parse(since ?? '');
  if (Number.isNaN(begun)) return undefined;
  const ends = [attempt?.ended, reason === 'UpdateSuccessful' ? reasonSince : undefined].map((time) => Date.parse(time ?? '') || begun);
  return { begun, ended: Math.max(begun, ...ends) };
}

/** The same for the last update of a node that was given back. */
export const lastUpdateTimes = (found: NodeMarks): UpdateTimes | undefined => updateTimes(found, found.lastUpdate?.split('@').at(-1));

/** That a node was given back because its pods could not leave. */
export interface Refusal {
  /** RFC 3339. */
  readonly at: string;
  /** How often in a row. */
  readonly count: number;
  readonly reason: string;
}

const shortestPauseMilliseconds = 30 * 60_000;
const longestPauseMilliseconds = 8 * 60 * 60_000;

/** Reads what `formatRefusal` wrote behind the time; undefined where no refusal stands. */
export function refusalOf(node: Node | undefined): Refusal | undefined {
  const [at = '', ...words] = (node?.metadata?.annotations?.[marks.drainRefused] ?? '').split(' ');
  if (!isMoment(at)) return undefined;
  const text = words.join(' ');
  const [head = '', count = '1'] = /^asked (\d{1,6}) times: /.exec(text) ?? [];
  return { at, count: Number(count), reason: text.slice(head.length) };
}

/** The text of another refusal, for the mark `drain-refused`. */
export function formatRefusal(former: Refusal | undefined, reason: string): string {
  const count = (former?.count ?? 0) + 1;
  return count === 1 ? reason : `asked ${count} times: ${reason}`;
}

/** When a node is asked again, in milliseconds: the pause doubles with every refusal, from half an hour to eight hours. */
export const restsUntil = ({ at, count }: Refusal): number =>
  Date.parse(at) + Math.min(longestPauseMilliseconds, shortestPauseMilliseconds * 2 ** (Math.min(count, 20) - 1));

/**
 * From when on a node is claimed: from now, or from the end of its last run and its last slot where the clock of whoever wrote those is
 * ahead. A claim that looks older than they are would count as over at once, and be made a second time.
 */
export function claimTime({ state }: Pick<Member, 'state'>, now: string): string {
  const { attempt, lastUpdate = '' } = state?.marks ?? {};
  const ended = Date.parse(attempt?.ended ?? '');
  const lastSlot = Date.parse(lastUpdate.slice(lastUpdate.lastIndexOf('@') + 1)) + 1;
  const latest = Math.max(...[ended, lastSlot].filter(Number.isFinite), 0);
  return latest > Date.parse(now) ? isoTime(latest) : now;
}
