import { nearestName, requireTime } from '@gardener-inplace/api';
import { own } from '@gardener-inplace/api/helpers';
import { day, minute, shownTime, timestamp } from '../objects/time.js';

/** Turns a local time into the moment at which the wall clock shows it. */
export type TimeZone = (local: number) => number;

/**
 * Whether `Intl` takes the name. From Node.js 22 on it also takes offsets, which are left out so
 * that all releases agree.
 */
export function isKnownZone(name: string): boolean {
  try {
    offsetsIn(name);
    return /^[a-z]/i.test(name);
  } catch {
    return false;
  }
}

/**
 * ICU keeps the three-letter names of Java 1.1, in which BST is Bangladesh and AST is Alaska. The
 * exceptions are names of the tz database, and CAT, EAT and JST, which have only one meaning.
 */
export const isAmbiguousZone = (name: string): boolean =>
  /^(?!CAT|CET|EAT|EET|EST|GMT|HST|JST|MET|MST|PRC|ROC|ROK|UCT|UTC|WET)[a-z]{3}$/i.test(name);

/** Common abbreviations, with the zones that users mean by them. */
const meanings: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries({
    'ACT ACST ACDT': 'Australia/Adelaide or Australia/Darwin',
    'AET AEST AEDT': 'Australia/Sydney or Australia/Brisbane',
    'AKST AKDT': 'America/Anchorage',
    'AGT ART': 'America/Argentina/Buenos_Aires',
    'AST ADT': 'America/Halifax, America/Puerto_Rico or Asia/Riyadh',
    AWST: 'Australia/Perth',
    'BET BRT': 'America/Sao_Paulo',
    BST: 'Europe/London or Asia/Dhaka',
    'CEST MEZ MESZ': 'Europe/Berlin',
    'CST CDT CT': 'America/Chicago, Asia/Shanghai or America/Havana',
    ECT: 'Europe/Paris or America/Guayaquil',
    'EDT ET': 'America/New_York',
    EEST: 'Europe/Athens',
    GST: 'Asia/Dubai',
    HKT: 'Asia/Hong_Kong',
    ICT: 'Asia/Bangkok',
    'IST IDT': 'Asia/Kolkata, Europe/Dublin or Asia/Jerusalem',
    KST: 'Asia/Seoul',
    'MDT MT': 'America/Denver',
    MSK: 'Europe/Moscow',
    'NST NDT': 'America/St_Johns',
    'NZST NZDT': 'Pacific/Auckland',
    'PDT PT': 'America/Los_Angeles',
    PKT: 'Asia/Karachi',
    PST: 'America/Los_Angeles or Asia/Manila',
    SAST: 'Africa/Johannesburg',
    'SST SGT': 'Asia/Singapore or Pacific/Pago_Pago',
    WAT: 'Africa/Lagos',
    WEST: 'Europe/Lisbon',
    WIB: 'Asia/Jakarta',
    Z: 'UTC',
  }).flatMap(([names, zones]) => names.split(' ').map((name) => [name, zones])),
);

const regions = [
  'Europe',
  'America',
  'Asia',
  'Africa',
  'Australia',
  'Pacific',
  'Atlantic',
  'Indian',
];

/** What to write instead of a name that is refused. */
export function zoneAdvice(name: string): string {
  const [, sign, hours, minutes] = /^(?:UTC|GMT)? ?([+-])(\d\d?):?(\d\d)?$/i.exec(name) ?? [];
  const fixed = `Etc/GMT${sign === '+' ? '-' : '+'}${Number(hours)}`;
  if (!Number(minutes) && isKnownZone(fixed)) {
    return `name a city, or write ${fixed} (the sign is inverted) for an offset that ignores daylight saving time`;
  }
  const city = name.replace(/.*\//, '').trim().replaceAll(' ', '_');
  const meant =
    own(meanings, name.toUpperCase()) ??
    regions.map((region) => `${region}/${city}`).find(isKnownZone) ??
    nearestName(name, Intl.supportedValuesOf('timeZone'));
  return meant === undefined
    ? 'name a region and a city of the tz database'
    : `did you mean ${meant}?`;
}

/** How far the clocks of a zone are ahead of UTC at a time. */
function offsetsIn(timeZone: string): (time: number) => number {
  if (timeZone === 'UTC') return () => 0;
  const format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  return (time) => parseOffset(format.format(time));
}

/** The offset in a string that ends like `GMT+01:00` or `220000+0100`. */
export function parseOffset(text: string): number {
  const [, sign, hours = 0, minutes = 0] = /([+-])(\d\d):?(\d\d)/.exec(text) ?? [];
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * minute;
}

/**
 * As in RFC 5545, a time that daylight saving repeats is its first occurrence, and one that it
 * skips moves forward by the gap.
 */
export function timeZoneNamed(name: string): TimeZone {
  const offsetAt = offsetsIn(name);
  return (local) => {
    const before = offsetAt(local - day);
    if (offsetAt(local - before) === before) return local - before;
    const after = offsetAt(local + day);
    return local - (offsetAt(local - after) === after ? after : before);
  };
}

/** RFC 3339 with an offset, without milliseconds. */
export const timestampAt = (time: number, offset: number): string => {
  if (offset === 0) return shownTime(time);
  const sign = offset < 0 ? '-' : '+';
  return shownTime(time + offset).replace('Z', sign + timestamp(Math.abs(offset)).slice(11, 16));
};

/**
 * A time for users to read: RFC 3339 with the offset of a zone, followed by the zone's name. It is
 * in UTC if there is no zone, or if `checkPolicy` would refuse the zone. Milliseconds are left out.
 *
 * @throws TypeError if `time` is not a time
 * @example
 * timeText('2026-07-01T21:00:00Z', 'Europe/London'); // '2026-07-01T22:00:00+01:00 (Europe/London)'
 */
export function timeText(time: string | Date, timeZone = 'UTC'): string {
  const at = requireTime(time, 'timeText: time');
  if (timeZone === 'UTC' || isAmbiguousZone(timeZone) || !isKnownZone(timeZone)) {
    return shownTime(at);
  }
  return `${timestampAt(at, offsetsIn(timeZone)(at))} (${timeZone})`;
}
