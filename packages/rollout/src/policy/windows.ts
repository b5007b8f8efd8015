// Answers questions about the maintenance windows of a policy: when they are open, and whether a
// node's update fits into the current one.
import { durationText, refuseMisspeltOptions, requireTime } from '@gardener-inplace/api/internal';
import { blocked, type Blocker } from '../objects/blocker.js';
import { day, type Interval, timestamp } from '../objects/time.js';
import type { Span } from './calendar.js';
import { policyKeys } from './keys.js';
import { type RolloutSchedule, settingOf } from './policy.js';
import { type Rules, resolveRules } from './rules.js';
import {
  formatWithOffset,
  isAmbiguousZone,
  parseOffset,
  timeText,
  zoneAdvice,
} from './time-zones.js';
import { listOpenSpans, readTimetable, type ShootInfo, type Timetable } from './timetable.js';

/** What is needed to say whether a window is open. */
interface WindowCalendar {
  readonly rules: Rules;
  readonly shootInfo?: ShootInfo;
  readonly now: string;
}

/** Just over two weeks, in which every weekly window occurs. */
const shortSearchDays = 15;
/** Just over the "next two years" that the messages speak of. */
const longSearchDays = 740;

/**
 * How many days ahead the next window is searched for, in turn. The short searches nearly always
 * find it.
 */
const searchDays = [1, shortSearchDays, longSearchDays];
/** No search covers more than about ten years. */
const longestRange = 3660 * day;

/** Returns why a node whose update takes `needed` milliseconds may not start now. */
export function windowBlocker(
  calendar: WindowCalendar,
  needed: number,
): Blocker<'WINDOW_CLOSED' | 'WINDOW_TOO_SHORT' | 'WINDOW_UNKNOWN'> | undefined {
  const { policy } = calendar.rules;
  if (isAlwaysOpen(policy)) return undefined;

  const timetable = readTimetable(policy, calendar.shootInfo);
  if (timetable === undefined) return unknownWindowBlocker(policy);

  const now = Date.parse(calendar.now);
  for (const days of searchDays) {
    const spans = listOpenSpans(timetable, [now, now + searchLength(needed, days)]);
    const fitting = spans.find((span) => isLongEnough(span, needed));
    if (fitting === undefined) continue;

    // Spans are cut off at the start of the search, so a window that is open begins at `now`.
    const [opensAt] = fitting;
    if (opensAt === now) return undefined;

    const cause = describeClosedWindow(calendar, spans[0] ?? fitting, needed);
    const help = `the next node can start at ${windowTime(calendar, opensAt)}`;
    return blocked('WINDOW_CLOSED', cause, { help, until: timestamp(opensAt) });
  }
  return shortWindowBlocker(timetable, now, needed);
}

/** Returns whether a policy has neither windows nor excluded days. */
export function isAlwaysOpen(schedule: RolloutSchedule): boolean {
  return schedule.window === undefined && (schedule.excludedDays ?? []).length === 0;
}

function unknownWindowBlocker(policy: RolloutSchedule): Blocker<'WINDOW_UNKNOWN'> {
  const zone = settingOf(policy, 'timeZone');
  if (isAmbiguousZone(zone)) {
    const help = `change the policy's timeZone: ${zoneAdvice(zone)}`;
    return blocked('WINDOW_UNKNOWN', `the time zone ${zone} is ambiguous`, { help });
  }

  const cause = 'no maintenance window could be read from the ConfigMap kube-system/shoot-info';
  const help = 'provide it, or write the window into the policy';
  return blocked('WINDOW_UNKNOWN', cause, { help });
}

/** Returns how far to look ahead, so that an update that starts within `days` days can end. */
function searchLength(needed: number, days: number): number {
  return Math.min(needed + days * day, longestRange);
}

/** No node starts in a window's very first millisecond, so the exact length is not enough. */
function isLongEnough([from, to]: Span, needed: number): boolean {
  return to - from > needed;
}

function describeClosedWindow(calendar: WindowCalendar, firstSpan: Span, needed: number): string {
  const [from, to] = firstSpan;
  const isOpenNow = from === Date.parse(calendar.now);
  if (!isOpenNow) return 'the window is closed';
  return `the window closes at ${windowTime(calendar, to)} and ${describeEstimate(needed)}`;
}

function describeEstimate(needed: number): string {
  return `a node is expected to take ${durationText(needed)}`;
}

/** Says whether the excluded days or the windows themselves leave no time for an update. */
function shortWindowBlocker(
  timetable: Timetable,
  now: number,
  needed: number,
): Blocker<'WINDOW_TOO_SHORT'> {
  // Without excluded days the windows repeat every week, so a short search is enough.
  const withoutExcludedDays = { ...timetable, excludedDays: [] };
  const spans = listOpenSpans(withoutExcludedDays, [
    now,
    now + searchLength(needed, shortSearchDays),
  ]);
  if (spans.some((span) => isLongEnough(span, needed))) {
    const cause = 'excludedDays leaves no time for an update in the next two years';
    return blocked('WINDOW_TOO_SHORT', cause, { help: 'exclude fewer days' });
  }

  const cause = `${describeEstimate(needed)}, and no window in the next two years is long enough`;
  const help = 'widen the window or change expectedNodeDuration';
  return blocked('WINDOW_TOO_SHORT', cause, { help });
}

/** Formats a time for a message, in the zone of the policy or else of the Shoot's window. */
export function windowTime({ rules: { policy }, shootInfo }: WindowCalendar, time: number): string {
  if (policy.window === 'shoot' && policy.timeZone === undefined) {
    return formatWithOffset(time, parseOffset(shootInfo?.['maintenanceBegin'] ?? ''));
  }
  return timeText(new Date(time), settingOf(policy, 'timeZone'));
}

/**
 * Returns when the policy's windows are open within a range of at most ten years, without the
 * excluded days. The result is empty if the policy has neither windows nor excluded days, or if
 * `window: shoot` cannot be resolved.
 *
 * @param shootInfo the `data` of the ConfigMap `kube-system/shoot-info`
 * @throws TypeError if the policy or the range is invalid
 * @example
 * windowIntervals({ window: { start: '22:00', end: '04:00' } }, { from: monday, to: friday });
 */
export function windowIntervals(
  policy: RolloutSchedule,
  range: { readonly from: string | Date; readonly to: string | Date },
  shootInfo?: ShootInfo,
): readonly Interval[] {
  refuseMisspeltOptions('windowIntervals: policy', policy, Object.keys(policyKeys));
  const zone = settingOf(policy, 'timeZone');
  if (isAmbiguousZone(zone)) {
    throw new TypeError(
      `windowIntervals: policy.timeZone ${zone} is ambiguous; ${zoneAdvice(zone)}`,
    );
  }
  return openIntervals(resolveRules(policy), range, shootInfo);
}

/**
 * Does the same as `windowIntervals` for a policy that is in use. An ambiguous time zone gives an
 * empty list here, and no error.
 */
export function openIntervals(
  { policy }: Rules,
  range: Parameters<typeof windowIntervals>[1],
  shootInfo: ShootInfo,
): readonly Interval[] {
  // A caller in JavaScript may leave out the range.
  const start = requireTime(range?.from, 'windowIntervals: from');
  const end = Math.min(requireTime(range.to, 'windowIntervals: to'), start + longestRange);
  if (isAlwaysOpen(policy)) return [];

  const timetable = readTimetable(policy, shootInfo);
  if (timetable === undefined) return [];

  const spans = listOpenSpans(timetable, [start, end]);
  return spans.map(([from, to]) => ({ from: timestamp(from), to: timestamp(to) }));
}

/**
 * Returns the length of the longest window of an ordinary week, or `Infinity` if the windows are
 * unknown. The length must occur in each of the next two fortnights, because the extra hour at the
 * end of daylight saving time is not worth a year's wait.
 */
export function longestWindow({ rules, shootInfo, now }: WindowCalendar): number {
  const timetable = readTimetable({ ...rules.policy, excludedDays: [] }, shootInfo);
  if (timetable === undefined) return Infinity;

  const start = Date.parse(now);
  const fortnight = 14 * day;
  return Math.min(
    longestSpanIn(timetable, [start, start + fortnight]),
    longestSpanIn(timetable, [start + fortnight, start + 2 * fortnight]),
  );
}

function longestSpanIn(timetable: Timetable, range: Span): number {
  return Math.max(...listOpenSpans(timetable, range).map(([from, to]) => to - from));
}

/** Returns when the current window opened, but at most a week ago, or undefined if none is open. */
export function windowOpenSince(calendar: WindowCalendar): number | undefined {
  const now = Date.parse(calendar.now);
  // The end of a range is exclusive, so `now + 1` makes it include the present.
  const spans = listKnownSpans(calendar, [now - 7 * day, now + 1]);
  const [openedAt] = spans.find(([, to]) => to > now) ?? [];
  return openedAt;
}

/**
 * Returns when the last window closed. The result is undefined if a window is open now, or if none
 * has been open since the given time or within the last year.
 */
export function windowClosedAt(calendar: WindowCalendar, since: number): number | undefined {
  if (isAlwaysOpen(calendar.rules.policy)) return undefined;

  const now = Date.parse(calendar.now);
  // The range includes the present, so the span of an open window ends after `now`.
  const spans = listKnownSpans(calendar, [Math.max(since, now - 366 * day), now + 1]);
  const [, closesAt] = spans.at(-1) ?? [];
  return closesAt !== undefined && closesAt <= now ? closesAt : undefined;
}

/** Returns when the next window opens that is longer than `needed` milliseconds, in RFC 3339. */
export function nextOpening(calendar: WindowCalendar, needed: number): string | undefined {
  const now = Date.parse(calendar.now);
  for (const days of searchDays) {
    const spans = listKnownSpans(calendar, [now, now + searchLength(needed, days)]);
    const [opensAt] = spans.find((span) => span[0] > now && isLongEnough(span, needed)) ?? [];
    if (opensAt !== undefined) return timestamp(opensAt);
  }
  return undefined;
}

/** Lists the open spans within a range. The list is empty if the windows are unknown. */
function listKnownSpans({ rules, shootInfo }: WindowCalendar, range: Span): readonly Span[] {
  const timetable = readTimetable(rules.policy, shootInfo);
  return timetable === undefined ? [] : listOpenSpans(timetable, range);
}
