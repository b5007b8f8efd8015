// Turns the windows and excluded days of a policy into the spans of time in which nodes may be
// unavailable for an update.
import { day, minute, parseTime } from '../objects/time.js';
import { dayRange, joinSpans, type Span, subtractSpans } from './calendar.js';
import { type CanonicalPolicy, settingOf } from './policy.js';
import { isAmbiguousZone, type TimeZone, timeZoneNamed } from './time-zones.js';
import { type TimeWindow, weekdays } from './values.js';

/** The `data` of the ConfigMap `kube-system/shoot-info`. */
export type ShootInfo = Readonly<Record<string, string>> | undefined;

/** The windows and excluded days of a policy, parsed. */
export interface Timetable {
  /** If there is no window, only the excluded days are closed. */
  readonly windows: readonly RecurringWindow[];
  /** The spans are in local time. */
  readonly excludedDays: readonly Span[];
  /** The zone of the excluded days. */
  readonly zone: TimeZone;
}

/** A window with its times in milliseconds after midnight. */
interface RecurringWindow {
  readonly days: TimeWindow['days'];
  readonly start: number;
  readonly end: number;
  readonly zone: TimeZone;
}

/**
 * Reads the timetable of a checked policy. The result is undefined if the windows are unknown,
 * because the time zone is ambiguous or the Shoot's window cannot be read.
 */
export function readTimetable(
  policy: CanonicalPolicy,
  shootInfo: ShootInfo,
): Timetable | undefined {
  const zoneName = settingOf(policy, 'timeZone');
  if (isAmbiguousZone(zoneName)) return undefined;

  const zone = timeZoneNamed(zoneName);
  const windows =
    policy.window === 'shoot'
      ? readShootWindows(shootInfo)
      : [policy.window ?? []].flat().map((window) => parseWindow(window, zone));
  if (windows === undefined) return undefined;

  const dayRanges = (policy.excludedDays ?? []).map(dayRange);
  return { windows, excludedDays: dayRanges.filter((span) => span !== undefined), zone };
}

/** Reads the Shoot's `spec.maintenance.timeWindow`, which gardenlet copies into the ConfigMap. */
function readShootWindows(shootInfo: ShootInfo): readonly RecurringWindow[] | undefined {
  const start = parseShootTime(shootInfo?.['maintenanceBegin']);
  const end = parseShootTime(shootInfo?.['maintenanceEnd']);
  if (start === undefined || end === undefined) return undefined;
  return [{ days: undefined, start, end, zone: timeZoneNamed('UTC') }];
}

/** Turns a time such as `220000+0100` into milliseconds after midnight in UTC. */
function parseShootTime(text: string | undefined): number | undefined {
  if (typeof text !== 'string') return undefined;
  const match = /^(\d\d)(\d\d)(\d\d[+-]\d\d)(\d\d)$/.exec(text);
  if (match === null) return undefined;

  // With colons, the time reads `22:00:00+01:00`. The date does not matter.
  const time = parseTime(`2000-01-01T${match.slice(1).join(':')}`);
  return time === undefined ? undefined : time % day;
}

function parseWindow({ days, start, end }: TimeWindow, zone: TimeZone): RecurringWindow {
  return { days, start: parseTimeOfDay(start), end: parseTimeOfDay(end), zone };
}

function parseTimeOfDay(text: string): number {
  const [hours = 0, minutes = 0] = text.split(':').map(Number);
  return (hours * 60 + minutes) * minute;
}

/** Lists the open spans within a range, in order. Spans are cut off at both ends of the range. */
export function listOpenSpans(timetable: Timetable, range: Span): readonly Span[] {
  const [rangeStart, rangeEnd] = range;
  const excluded = listExcludedSpans(timetable, range);
  return listWindowSpans(timetable, range).flatMap(([from, to]) =>
    subtractSpans([Math.max(from, rangeStart), Math.min(to, rangeEnd)], excluded),
  );
}

function listExcludedSpans({ excludedDays, zone }: Timetable, [start, end]: Span): readonly Span[] {
  // The days are in local time, which is less than a day away from UTC.
  const nearby = excludedDays.filter(([from, to]) => from < end + day && to > start - day);
  return joinSpans(nearby.map(([from, to]) => [zone(from), zone(to)]));
}

function listWindowSpans({ windows }: Timetable, range: Span): readonly Span[] {
  if (windows.length === 0) return [range];
  return joinSpans(windows.flatMap((window) => listOccurrences(window, range)));
}

/** Lists each time that a window is open in or near a range. */
function listOccurrences(window: RecurringWindow, [from, to]: Span): readonly Span[] {
  const { start, end, zone } = window;
  const endsOnSameDay = end > start;
  const endOffset = endsOnSameDay ? end : end + day;
  // Begin two days early: one for a window that runs past midnight, and one for the time zone.
  const firstMidnight = (Math.floor(from / day) - 2) * day;

  const spans: Span[] = [];
  for (let midnight = firstMidnight; midnight < to + day; midnight += day) {
    if (opensOn(window, midnight)) {
      spans.push([zone(midnight + start), zone(midnight + endOffset)]);
    }
  }
  return spans;
}

function opensOn({ days }: RecurringWindow, midnight: number): boolean {
  if (days === undefined) return true;
  // `getUTCDay` is 0 on Sunday, which is the last of `weekdays`.
  const weekday = weekdays.at(new Date(midnight).getUTCDay() - 1);
  return days.some((name) => name === weekday);
}
