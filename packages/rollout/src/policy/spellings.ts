// Users write a policy's values in many ways. Planners and the Lease get one form, which every
// release can read.
import { formatDuration, isRecord } from '@gardener-inplace/api';
import { readDuration, sameContent } from '@gardener-inplace/api/helpers';
import { keyRows } from './keys.js';
import { days, duration, timeOfDay, type Value, weekdays, windowsValue } from './values.js';

/** Reports the part of a value that is wrong. */
type Refuse = (field: string, detail: string) => void;

/** Returns the value in its canonical form, or as it is if it cannot be read. */
type Reader = (value: unknown, field: string, refuse: Refuse) => unknown;

const fullDayNames = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const dash = /\s*(?:[-\u2010-\u2015\u2212]|\.\.|\bto\b)\s*/gi;
const longestDuration = 99_999 * 3_600_000;

// What is longer is left to the schema, which refuses it without searching it.
const isShortString = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= 200;
const isShortList = (value: unknown): value is readonly unknown[] =>
  Array.isArray(value) && value.length <= 1000;

const createPatternTest = ({ schema }: Value): ((text: string) => boolean) => {
  const pattern = new RegExp(schema['pattern'] as string);
  return (text) => pattern.test(text);
};
const isDuration = createPatternTest(duration);
const isTimeOfDay = createPatternTest(timeOfDay);
const isDates = createPatternTest(days);

const wrongPart = (part: string, what: string): string =>
  `has ${JSON.stringify(part)}, which is not ${what}`;

const readDurationKey: Reader = (value, field, refuse) => {
  if (value === 0) return '0s';
  const milliseconds =
    typeof value === 'string' && !isDuration(value) ? readDuration(value) : undefined;
  if (milliseconds === undefined) return value;
  if (milliseconds > longestDuration) refuse(field, 'must be at most 99999h');
  return formatDuration(BigInt(Math.round(milliseconds)) * 1_000_000n).replace(
    /(?<=[hm])0[ms]/g,
    '',
  );
};

function dayNumber(name: string): number {
  const start = name.toLowerCase().replace(/(?<=day)s$|\.$/, '');
  return start.length < 2 ? -1 : fullDayNames.findIndex((each) => each.startsWith(start));
}

/** `Sat`, `saturday`, `Sat, Sun`, `Mon-Fri` or `Fri-Mon`, or a list of those. */
const readDays: Reader = (value, field, refuse) => {
  const texts = isShortList(value) ? value : [value];
  if (!texts.every(isShortString)) return value;
  const parts = texts.flatMap((text) => text.replace(dash, '-').match(/[^\s,]+/g) ?? [text]);
  const namedDays = parts.flatMap((part) => {
    const names = /^([^-]+)-([^-]+)$/.exec(part)?.slice(1) ?? [part];
    const wrong = names.find((name) => dayNumber(name) < 0);
    if (wrong !== undefined) {
      refuse(field, wrongPart(wrong, 'a day such as Sat or a range such as Mon-Fri'));
    }
    const [first = 0, last = first] = wrong === undefined ? names.map(dayNumber) : [];
    return [...weekdays, ...weekdays].slice(first, last + (last < first ? 8 : 1));
  });
  return [...new Set(namedDays)];
};

const readTime = (value: unknown): unknown =>
  isShortString(value) ? value.trim().replace(/(?<=^\d\d?:\d\d):00$/, '') : value;

/** An object, or a string such as `Mon-Fri 22:00-04:00`. */
const readWindow: Reader = (value, field, refuse) => {
  if (isRecord(value)) {
    return Object.fromEntries(
      Object.entries(value).map(([key, written]) => [
        key,
        key === 'days' ? readDays(written, `${field}.days`, refuse) : readTime(written),
      ]),
    );
  }
  if (!isShortString(value) || value === 'shoot') return value;
  const at = value.search(/\d/);
  if (at < 0) {
    refuse(field, wrongPart(value, 'a window such as 22:00-04:00, "Mon-Fri 8:00-18:00" or shoot'));
    return value;
  }
  const dayText = value.slice(0, at).trim();
  const opens = dayText === '' ? {} : { days: readDays(dayText, field, refuse) };
  const times = value.slice(at).split(dash).map(readTime) as string[];
  const wrong = times.find((time) => !isTimeOfDay(time));
  const [, zone] = /:\d\d\s+([A-Z]{3}\S*|[A-Z]\w+\/\S+)\s*$/.exec(value) ?? [];
  if (zone !== undefined) {
    refuse(
      field,
      `has ${JSON.stringify(zone)} after the time; give a time zone with timeZone or --time-zone`,
    );
  } else if (wrong !== undefined) {
    refuse(field, wrongPart(wrong, timeOfDay.schema.title));
  } else if (times.length === 2) {
    return { ...opens, start: times[0], end: times[1] };
  } else {
    refuse(field, wrongPart(value.slice(at), 'a start and an end such as 22:00-04:00'));
  }
  return value;
};

const readWindows: Reader = (value, field, refuse) =>
  isShortList(value)
    ? value.map((each, index) => readWindow(each, `${field}[${index}]`, refuse))
    : readWindow(value, field, refuse);

const readDates = (value: unknown): unknown =>
  isShortString(value) && !isDates(value)
    ? value.replace(/(?<=^[\d-]{10})\s*(?:[-/\u2010-\u2015]|\.\.|to)\s*/, '/')
    : value;

const readExcludedDays: Reader = (value) => {
  if (isShortString(value)) return [readDates(value)];
  return isShortList(value) ? value.map(readDates) : value;
};

const readers: readonly (readonly [key: string, read: Reader])[] = [
  ['excludedDays', readExcludedDays],
  ...keyRows.flatMap(([name, { value }]) => {
    if (value === duration) return [[name, readDurationKey] as const];
    if (value === windowsValue) return [[name, readWindows] as const];
    return [];
  }),
];

/**
 * The policy with `2d` as `48h`, `Mon-Fri` as five days, and so on. It is the same object if all
 * its values have their canonical form. If `refuse` is called, the result must not be used.
 */
export function canonicalPolicy<Policy>(policy: Policy, refuse: Refuse = () => {}): Policy {
  if (!isRecord(policy)) return policy;
  let canonical = policy;
  for (const [key, read] of readers) {
    const value = policy[key] === undefined ? undefined : read(policy[key], key, refuse);
    if (value !== policy[key] && !sameContent(value, policy[key])) {
      canonical = { ...canonical, [key]: value };
    }
  }
  return canonical;
}
