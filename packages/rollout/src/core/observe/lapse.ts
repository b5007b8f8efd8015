// A workload that is gone can never clear a version. So after a week its verdict lapses: for later versions it is only a warning.
import { day, timeOf } from '../../objects/time.js';
import { type FailedWorkload, hasLapsed } from '../record/failed-workload.js';
import { type Harm, unanswered } from '../record/harm.js';
import type { StartContext } from '../types.js';
import { hasLaterVersion } from './later-versions.js';

/** Long enough for a workload that was scaled to zero over a weekend, or runs once a week, to come back. */
const week = 7 * day;

/** From when the verdict holds back no later version, in milliseconds. */
export const lapsesAt = ({ goneSince }: FailedWorkload): number => (timeOf(goneSince) ?? Infinity) + week;

/** Turns a verdict into a warning, or back. A workload that returns after the lapse is judged like any other. */
export function followLapse(context: StartContext, verdict: FailedWorkload, hasPods: boolean): FailedWorkload {
  const { now, time } = context;
  const isLater = hasLaterVersion(context, verdict);
  if (hasLapsed(verdict)) return isLater ? verdict : { ...verdict, stands: true, lapsedAt: undefined };
  const followed = { ...verdict, goneSince: hasPods ? undefined : (verdict.goneSince ?? now) };
  if (!isLater || time < lapsesAt(followed)) return followed;
  return { ...followed, stands: undefined, unattendedSince: undefined, trials: undefined, notified: undefined, lapsedAt: now };
}

/** The warning lasts for a week, and until the later version has had its canary and its rollout. */
export function isWarningOver({ time, progress, nodes }: StartContext, workload: FailedWorkload, harms: readonly Harm[]): boolean {
  if (time < (timeOf(workload.lapsedAt) ?? Infinity) + week || progress !== undefined) return false;
  return nodes.every(({ state }) => state === 'done') && !unanswered(harms).some(({ subject }) => subject === workload.name);
}
