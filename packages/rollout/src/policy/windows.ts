import { requireTime } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/helpers';
import { blocked, type Blocker } from '../objects/blocker.js';
import { day, type Interval, minute, timestamp } from '../objects/time.js';
import { dayRange, joinSpans, type Span, subtractSpans } from './calendar.js';
import { type RolloutSchedule, settingOf } from './policy.js';
import { type Rules, resolveRules } from './rules.js';
import {
  isAmbiguousZone,
  parseOffset,
  timestampAt,
  timeText,
  type TimeZone,
  timeZoneNamed,
  zoneAdvice,
} from './time-zones.js';
import { type TimeWindow, weekdays } from './values.js';

/** The `data` of the ConfigMap `kube-system/shoot-info`. */
type ShootInfo = Readonly<Record<string, string>> | undefined;

/** The spans of a range in which nodes may be unavailable for an update. */
type OpenSpans = (range: Span) => readonly Span[];

/** A window with its times in milliseconds after midnight. */
interface Recurrence {
  readonly days: TimeWindow['days'];
  readonly start: number;
  readonly end: number;
  readonly zone: TimeZone;
}

/** The next window is looked for this many days ahead. The short searches nearly always find it. */
const searchDays = [1, 15, 740];
const longestRange = 3660 * day;

export const isAlwaysOpen = (schedule: RolloutSchedule): boolean =>
  schedule.window === undefined && (schedule.excludedDays ?? []).length === 0;

/**
 * When the policy's windows are open within a range of at most ten years, without the excluded
 * days. Empty if the policy has neither windows nor excluded days, or if `window: shoot` cannot be
 * resolved.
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
  const zone = settingOf(policy, 'timeZone');
  if (isAmbiguousZone(zone)) {
    throw new TypeError(
      `windowIntervals: policy.timeZone ${zone} is ambiguous; ${zoneAdvice(zone)}`,
    );
  }
  return openIntervals(resolveRules(policy), range, shootInfo);
}

/** The same for a policy that is in use. Empty if its time zone is ambiguous. */
export function openIntervals(
  { policy }: Rules,
  range: Parameters<typeof windowIntervals>[1],
  shootInfo: ShootInfo,
): readonly Interval[] {
  const start = requireTime(range?.from, 'windowIntervals: from');
  const end = Math.min(requireTime(range.to, 'windowIntervals: to'), start + longestRange);
  if (isAlwaysOpen(policy) || isAmbiguousZone(settingOf(policy, 'timeZone'))) return [];
  return (openSpans(policy, shootInfo)?.([start, end]) ?? []).map(([from, to]) => ({
    from: timestamp(from),
    to: timestamp(to),
  }));
}

interface WindowCalendar {
  readonly rules: Rules;
  readonly shootInfo?: ShootInfo;
  readonly now: string;
}

/** A time as messages about windows give it. */
export const windowTime = ({ rules: { policy }, shootInfo }: WindowCalendar, at: number): string =>
  policy.window === 'shoot' && policy.timeZone === undefined
    ? timestampAt(at, parseOffset(shootInfo?.['maintenanceBegin'] ?? ''))
    : timeText(new Date(at), settingOf(policy, 'timeZone'));

/** The open spans between two offsets from now. Undefined if the windows are unknown. */
function spansAround(
  { rules, shootInfo, now }: WindowCalendar,
  [from, to]: Span,
  policy = rules.policy,
): readonly Span[] | undefined {
  const time = Date.parse(now);
  return isAmbiguousZone(settingOf(policy, 'timeZone'))
    ? undefined
    : openSpans(policy, shootInfo)?.([time + from, time + to]);
}

/**
 * The length of the longest window of an ordinary week, or `Infinity` if the windows are unknown.
 * It must occur in two fortnights: the extra hour at the end of daylight saving time is not worth a
 * year's wait.
 */
export function longestWindow(calendar: WindowCalendar): number {
  const weekly = { ...calendar.rules.policy, excludedDays: [] };
  const longestIn = (range: Span): number =>
    Math.max(
      ...(spansAround(calendar, range, weekly)?.map(([from, to]) => to - from) ?? [Infinity]),
    );
  return Math.min(longestIn([0, 14 * day]), longestIn([14 * day, 28 * day]));
}

/** When the current window opened, but at most a week ago. Undefined if none is open. */
export const windowOpenSince = (calendar: WindowCalendar): number | undefined =>
  spansAround(calendar, [-7 * day, 1])?.find(([, to]) => to > Date.parse(calendar.now))?.[0];

/** When the last window since that time closed. Undefined if one is open now, or none has been. */
export function closedSince(calendar: WindowCalendar, since: number): number | undefined {
  const time = Date.parse(calendar.now);
  const end = isAlwaysOpen(calendar.rules.policy)
    ? undefined
    : spansAround(calendar, [Math.max(since - time, -366 * day), 1])?.at(-1)?.[1];
  return end !== undefined && end <= time ? end : undefined;
}

/** When the next window that is longer than `needed` opens, RFC 3339. */
export function nextOpening(calendar: WindowCalendar, needed: number): string | undefined {
  for (const days of searchDays) {
    const spans = spansAround(calendar, [0, Math.min(needed + days * day, longestRange)]);
    const next = spans?.find(([from, to]) => from > Date.parse(calendar.now) && to - from > needed);
    if (next !== undefined) return timestamp(next[0]);
  }
  return undefined;
}

/** Why a node that takes `needed` milliseconds may not start now. */
export function windowBlocker(
  calendar: WindowCalendar,
  needed: number,
): Blocker<'WINDOW_CLOSED' | 'WINDOW_TOO_SHORT' | 'WINDOW_UNKNOWN'> | undefined {
  const {
    rules: { policy },
    shootInfo,
    now,
  } = calendar;
  if (isAlwaysOpen(policy)) return undefined;
  const zone = settingOf(policy, 'timeZone');
  if (isAmbiguousZone(zone)) {
    return blocked('WINDOW_UNKNOWN', `the time zone ${zone} is ambiguous`, {
      help: `change the policy's timeZone: ${zoneAdvice(zone)}`,
    });
  }
  const within = openSpans(policy, shootInfo);
  if (within === undefined) {
    return blocked(
      'WINDOW_UNKNOWN',
      'no maintenance window could be read from the ConfigMap kube-system/shoot-info',
      {
        help: 'provide it, or write the window into the policy',
      },
    );
  }
  const time = Date.parse(now);
  const shown = (at: number): string => windowTime(calendar, at);
  const estimate = `a node is expected to take ${durationText(needed)}`;
  for (const days of searchDays) {
    const spans = within([time, time + Math.min(needed + days * day, longestRange)]);
    // Nothing starts in the very first millisecond, so a window that is exactly long enough is too
    // short.
    const next = spans.find(([from, to]) => to - from > needed);
    if (next === undefined) continue;
    if (next[0] === time) return undefined;
    const [from, to] = spans[0] ?? next;
    const cause =
      from === time ? `the window closes at ${shown(to)} and ${estimate}` : 'the window is closed';
    return blocked('WINDOW_CLOSED', cause, {
      help: `the next node can start at ${shown(next[0])}`,
      until: timestamp(next[0]),
    });
  }
  const withoutExclusions = openSpans(
    { ...policy, excludedDays: [] },
    shootInfo,
  )?.([time, time + Math.min(needed + 15 * day, longestRange)]);
  if (withoutExclusions?.some(([from, to]) => to - from > needed)) {
    return blocked(
      'WINDOW_TOO_SHORT',
      'excludedDays leaves no time for an update in the next two years',
      { help: 'exclude fewer days' },
    );
  }
  return blocked(
    'WINDOW_TOO_SHORT',
    `${estimate}, and no window in the next two years is long enough`,
    {
      help: 'widen the window or change expectedNodeDuration',
    },
  );
}

function openSpans(schedule: Rules['policy'], shootInfo: ShootInfo): OpenSpans | undefined {
  const zone = timeZoneNamed(settingOf(schedule, 'timeZone'));
  const recurrences =
    schedule.window === 'shoot'
      ? maintenanceWindow(shootInfo)
      : [schedule.window ?? []].flat().map(({ days, start, end }) => ({
          days,
          start: parseTimeOfDay(start),
          end: parseTimeOfDay(end),
          zone,
        }));
  if (recurrences === undefined) return undefined;
  const excluded = (schedule.excludedDays ?? []).map(dayRange).filter((span) => span !== undefined);
  return (range) => {
    const nearby = excluded.filter(([from, to]) => from < range[1] + day && to > range[0] - day);
    const gaps = joinSpans(nearby.map(([from, to]) => [zone(from), zone(to)]));
    const open =
      recurrences.length === 0
        ? [range]
        : joinSpans(recurrences.flatMap((each) => occurrences(each, range)));
    return open.flatMap(([from, to]) =>
      subtractSpans([Math.max(from, range[0]), Math.min(to, range[1])], gaps),
    );
  };
}

function occurrences({ days, start, end, zone }: Recurrence, [from, to]: Span): readonly Span[] {
  const spans: Span[] = [];
  // Two days back: one for a window that runs past midnight, one for the time zone.
  for (let midnight = (Math.floor(from / day) - 2) * day; midnight < to + day; midnight += day) {
    const weekday = weekdays.at(new Date(midnight).getUTCDay() - 1);
    if (days === undefined || days.some((each) => each === weekday)) {
      spans.push([zone(midnight + start), zone(midnight + end + (end > start ? 0 : day))]);
    }
  }
  return spans;
}

function parseTimeOfDay(text: string): number {
  const [hours = 0, minutes = 0] = text.split(':').map(Number);
  return (hours * 60 + minutes) * minute;
}

/**
 * gardenlet copies the Shoot's `spec.maintenance.timeWindow` into these keys, in the form
 * `220000+0100`.
 */
function maintenanceWindow(shootInfo: ShootInfo): readonly Recurrence[] | undefined {
  const [start = Number.NaN, end = Number.NaN] = [
    shootInfo?.['maintenanceBegin'],
    shootInfo?.['maintenanceEnd'],
  ].map((text) => {
    const parts = typeof text === 'string' ? /^(\d\d)(\d\d)(\d\d[+-]\d\d)(\d\d)$/.exec(text) : null;
    return parts === null ? Number.NaN : Date.parse(`2000-01-01T${parts.slice(1).join(':')}`) % day;
  });
  return Number.isNaN(start + end)
    ? undefined
    : [{ days: undefined, start, end, zone: timeZoneNamed('UTC') }];
}
