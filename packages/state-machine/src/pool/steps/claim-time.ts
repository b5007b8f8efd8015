import type { Member } from '../view.js';
import { isoTime } from '../iso-time.js';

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
