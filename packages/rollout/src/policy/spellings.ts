// Users write a policy's values in many ways. This file converts them to one canonical form, which
// planners get and which every release can read from the Lease.
import { formatDuration, isRecord, sameContent } from '@gardener-inplace/api/internal';
import { readDuration } from '@gardener-inplace/api/helpers';
import { keyRows } from './keys.js';
import { dateRange, duration, timeOfDay, type Value, weekdays, windowsValue } from './values.js';

/** Reports the part of a value that is wrong. */
type Refuse = (field: string, detail: string) => void;

/** Returns the value in its canonical form, or as it is if it cannot be read. */
type Reader = (value: unknown, field: string, refuse: Refuse) => unknown;

const readers: readonly (readonly [key: string, read: Reader])[] = [
  ['excludedDays', readExcludedDays],
  ...keyRows.flatMap(([name, { value }]) => {
    if (value === duration) return [[name, readDurationValue] as const];
    if (value === windowsValue) return [[name, readWindows] as const];
    return [];
  }),
];

const canonicalDuration = compilePattern(duration);
const canonicalTimeOfDay = compilePattern(timeOfDay);
const canonicalDateRange = compilePattern(dateRange);

/** 99999h in milliseconds. The canonical form of a duration has at most five digits of hours. */
const longestDuration = 99_999 * 3_600_000;
const fullDayNames = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];

/** Matches what separates the two ends of a range: any dash, `..` or `to`. */
const rangeSeparator = /\s*(?:[-\u2010-\u2015\u2212]|\.\.|\bto\b)\s*/gi;

/**
 * Returns the policy with `2d` as `48h`, `Mon-Fri` as five days, and so on. If all values have
 * their canonical form, the same object is returned. If `refuse` has been called, the result must
 * not be used.
 */
export function canonicalPolicy<Policy>(policy: Policy, refuse: Refuse = () => {}): Policy {
  if (!isRecord(policy)) return policy;

  let canonical = policy;
  for (const [key, read] of readers) {
    const written = policy[key];
    if (written === undefined) continue;

    const value = read(written, key, refuse);
    const isUnchanged = value === written || sameContent(value, written);
    if (!isUnchanged) canonical = { ...canonical, [key]: value };
  }
  return canonical;
}

/** Reads a date or a range of dates, or a list of those. */
function readExcludedDays(value: unknown): unknown {
  if (isShortString(value)) return [readDateRange(value)];
  return isShortList(value) ? value.map(readDateRange) : value;
}

/** Replaces a dash, `..` or `to` after the first date with a slash. */
function readDateRange(value: unknown): unknown {
  if (!isShortString(value) || canonicalDateRange.test(value)) return value;
  return value.replace(/(?<=^[\d-]{10})\s*(?:[-/\u2010-\u2015]|\.\.|to)\s*/, '/');
}

/** Reads a duration such as `2d` or `90 minutes`, or the number 0. */
function readDurationValue(value: unknown, field: string, refuse: Refuse): unknown {
  if (value === 0) return '0s';
  if (typeof value !== 'string' || canonicalDuration.test(value)) return value;

  const milliseconds = readDuration(value);
  if (milliseconds === undefined) return value;
  if (milliseconds > longestDuration) refuse(field, 'must be at most 99999h');

  // Go's format has minutes and seconds even if they are 0, so `48h0m0s` is shortened to `48h`.
  const nanoseconds = BigInt(Math.round(milliseconds)) * 1_000_000n;
  return formatDuration(nanoseconds).replace(/(?<=[hm])0[ms]/g, '');
}

/** Reads a window or a list of windows. */
function readWindows(value: unknown, field: string, refuse: Refuse): unknown {
  if (!isShortList(value)) return readWindow(value, field, refuse);
  return value.map((window, index) => readWindow(window, `${field}[${index}]`, refuse));
}

function readWindow(value: unknown, field: string, refuse: Refuse): unknown {
  if (isRecord(value)) return readWindowObject(value, field, refuse);
  if (!isShortString(value) || value === 'shoot') return value;
  return readWindowString(value, field, refuse);
}

function readWindowObject(window: object, field: string, refuse: Refuse): object {
  return Object.fromEntries(
    Object.entries(window).map(([key, written]) => [
      key,
      key === 'days' ? readDays(written, `${field}.days`, refuse) : readTime(written),
    ]),
  );
}

/** Reads a window such as `Mon-Fri 22:00-04:00`. The days are optional. */
function readWindowString(text: string, field: string, refuse: Refuse): unknown {
  const firstDigit = text.search(/\d/);
  if (firstDigit < 0) {
    const expected = 'a window such as 22:00-04:00, "Mon-Fri 8:00-18:00" or shoot';
    refuse(field, describeWrongPart(text, expected));
    return text;
  }

  const dayText = text.slice(0, firstDigit).trim();
  const onDays = dayText === '' ? {} : { days: readDays(dayText, field, refuse) };

  const timeText = text.slice(firstDigit);
  const times = timeText.split(rangeSeparator).map(withoutZeroSeconds);
  const problem = findZoneProblem(text) ?? findTimeRangeProblem(timeText, times);
  if (problem !== undefined) {
    refuse(field, problem);
    return text;
  }

  const [start, end] = times;
  return { ...onDays, start, end };
}

/** Complains of a zone after the times, as in `22:00-04:00 CET`. */
function findZoneProblem(text: string): string | undefined {
  const [, zone] = /:\d\d\s+([A-Z]{3}\S*|[A-Z]\w+\/\S+)\s*$/.exec(text) ?? [];
  if (zone === undefined) return undefined;
  return `has ${JSON.stringify(zone)} after the time; give a time zone with timeZone or --time-zone`;
}

/** Returns why a string that was split into `times` is not a range such as `22:00-04:00`. */
function findTimeRangeProblem(text: string, times: readonly string[]): string | undefined {
  const wrongTime = times.find((time) => !canonicalTimeOfDay.test(time));
  if (wrongTime !== undefined) return describeWrongPart(wrongTime, timeOfDay.schema.title);
  if (times.length !== 2) return describeWrongPart(text, 'a start and an end such as 22:00-04:00');
  return undefined;
}

function readTime(value: unknown): unknown {
  return isShortString(value) ? withoutZeroSeconds(value) : value;
}

/** Trims a time of day, and turns `22:00:00` into `22:00`. */
function withoutZeroSeconds(time: string): string {
  return time.trim().replace(/(?<=^\d\d?:\d\d):00$/, '');
}

/** Reads `Sat`, `saturday`, `Sat, Sun`, `Mon-Fri` or `Fri-Mon`, or a list of those. */
function readDays(value: unknown, field: string, refuse: Refuse): unknown {
  const texts = isShortList(value) ? value : [value];
  if (!texts.every(isShortString)) return value;

  const days = texts.flatMap(splitDayList).flatMap((part) => readDayRange(part, field, refuse));
  return [...new Set(days)];
}

/** Splits `Mon to Wed, Sat` into `Mon-Wed` and `Sat`. */
function splitDayList(text: string): readonly string[] {
  return text.replace(rangeSeparator, '-').match(/[^\s,]+/g) ?? [text];
}

/** Lists the days of a range such as `Mon-Fri`, or a single day. */
function readDayRange(text: string, field: string, refuse: Refuse): readonly string[] {
  const [, firstName = text, lastName = text] = /^([^-]+)-([^-]+)$/.exec(text) ?? [];
  const first = findWeekdayIndex(firstName);
  const last = findWeekdayIndex(lastName);

  if (first < 0 || last < 0) {
    const wrongName = first < 0 ? firstName : lastName;
    refuse(field, describeWrongPart(wrongName, 'a day such as Sat or a range such as Mon-Fri'));
    // The policy has been refused, so any valid day will do.
    return ['Mon'];
  }

  if (first <= last) return weekdays.slice(first, last + 1);
  return [...weekdays.slice(first), ...weekdays.slice(0, last + 1)];
}

/** Returns the index of a day such as `Sa`, `Sat.` or `Saturdays`, or -1 for any other word. */
function findWeekdayIndex(name: string): number {
  const prefix = name.toLowerCase().replace(/(?<=day)s$|\.$/, '');
  if (prefix.length < 2) return -1;
  return fullDayNames.findIndex((fullName) => fullName.startsWith(prefix));
}

function describeWrongPart(part: string, expected: string): string {
  return `has ${JSON.stringify(part)}, which is not ${expected}`;
}

// Longer strings and lists are left to the schema, which refuses them without searching them.
const maxStringLength = 200;
const maxListLength = 1000;

function isShortString(value: unknown): value is string {
  return typeof value === 'string' && value.length <= maxStringLength;
}

function isShortList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value) && value.length <= maxListLength;
}

function compilePattern({ schema }: Value): RegExp {
  return new RegExp(schema['pattern'] as string);
}
