// Checks the names of time zones, and converts between local times and UTC with the help of `Intl`.
import { nearestName, requireTime } from '@gardener-inplace/api/internal';
import { day, formatTime, minute, timestamp } from '../objects/time.js';

/**
 * Turns a local time into the moment at which the zone's wall clocks show it. Both are milliseconds
 * since the epoch, but a local time counts as if those clocks showed UTC. For Berlin in winter,
 * 22:00Z gives 21:00Z.
 */
export type TimeZone = (local: number) => number;

/**
 * Returns whether `Intl` knows a zone of that name. From Node.js 22 on, `Intl` also accepts offsets
 * such as `+01:00`. Those are refused here, so that all releases agree.
 */
export function isKnownZone(name: string): boolean {
  try {
    createOffsetLookup(name);
    return /^[a-z]/i.test(name);
  } catch {
    return false;
  }
}

/**
 * Returns whether a name is an abbreviation that may not mean what a user expects. ICU keeps the
 * three-letter names of Java 1.1, in which BST is Bangladesh and AST is Alaska. The exceptions are
 * names of the tz database, and CAT, EAT and JST, which have only one meaning.
 */
export function isAmbiguousZone(name: string): boolean {
  return /^(?!CAT|CET|EAT|EET|EST|GMT|HST|JST|MET|MST|PRC|ROC|ROK|UCT|UTC|WET)[a-z]{3}$/i.test(
    name,
  );
}

/** Returns what to write instead of a name that is refused. */
export function zoneAdvice(name: string): string {
  const fixedZone = findFixedOffsetZone(name);
  if (fixedZone !== undefined) {
    return `name a city, or write ${fixedZone} (the sign is inverted) for an offset that ignores daylight saving time`;
  }

  const zones = Intl.supportedValuesOf('timeZone');
  const city = name.replace(/.*\//, '').trim().replaceAll(' ', '_');
  const suggestion = zones.find((zone) => zone.endsWith(`/${city}`)) ?? nearestName(name, zones);
  if (suggestion !== undefined) return `did you mean ${suggestion}?`;
  return 'name a region and a city of the tz database, such as Europe/London';
}

/** Returns `Etc/GMT-2` for an offset such as `UTC+2`. Only whole hours have such a zone. */
function findFixedOffsetZone(name: string): string | undefined {
  const [, sign, hours, minutes = 0] = /^(?:UTC|GMT)? ?([+-])(\d\d?):?(\d\d)?$/i.exec(name) ?? [];
  if (sign === undefined || Number(minutes) > 0) return undefined;

  const invertedSign = sign === '+' ? '-' : '+';
  const zone = `Etc/GMT${invertedSign}${Number(hours)}`;
  return isKnownZone(zone) ? zone : undefined;
}

/**
 * Returns the zone of that name. As in RFC 5545, a local time that daylight saving repeats means
 * its first occurrence, and one that it skips moves forward by the gap.
 */
export function timeZoneNamed(name: string): TimeZone {
  const offsetAt = createOffsetLookup(name);
  return (local) => {
    // The offset depends on the moment that is sought. So try the offsets of the day before and the
    // day after, and take the first that is really in force at the moment which it gives.
    const earlierOffset = offsetAt(local - day);
    if (offsetAt(local - earlierOffset) === earlierOffset) return local - earlierOffset;

    const laterOffset = offsetAt(local + day);
    if (offsetAt(local - laterOffset) === laterOffset) return local - laterOffset;

    // Neither offset fits, so the clocks have skipped this time.
    return local - earlierOffset;
  };
}

/**
 * Returns a function that says how many milliseconds a zone is ahead of UTC at a given time.
 *
 * @throws RangeError if `Intl` does not know the zone
 */
function createOffsetLookup(timeZone: string): (time: number) => number {
  if (timeZone === 'UTC') return () => 0;
  const format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  return (time) => parseOffset(format.format(time));
}

/** Returns the offset in a string such as `GMT+01:00` or `220000+0100`, or 0 if it has none. */
export function parseOffset(text: string): number {
  const [, sign, hours = 0, minutes = 0] = /([+-])(\d\d):?(\d\d)/.exec(text) ?? [];
  const milliseconds = (Number(hours) * 60 + Number(minutes)) * minute;
  return sign === '-' ? -milliseconds : milliseconds;
}

/**
 * Formats a time for users to read: RFC 3339 with the offset of a zone, followed by the zone's
 * name. The time is in UTC if there is no zone, or if `checkPolicy` would refuse the zone.
 * Milliseconds are left out.
 *
 * @throws TypeError if `time` is not a time
 * @example
 * timeText('2026-07-01T21:00:00Z', 'Europe/London'); // '2026-07-01T22:00:00+01:00 (Europe/London)'
 */
export function timeText(time: string | Date, timeZone = 'UTC'): string {
  const at = requireTime(time, 'timeText: time');
  if (timeZone === 'UTC' || isAmbiguousZone(timeZone) || !isKnownZone(timeZone)) {
    return formatTime(at);
  }

  const offsetAt = createOffsetLookup(timeZone);
  return `${formatWithOffset(at, offsetAt(at))} (${timeZone})`;
}

/** Formats a time as RFC 3339 with the given offset, without milliseconds. */
export function formatWithOffset(time: number, offset: number): string {
  if (offset === 0) return formatTime(time);

  const sign = offset < 0 ? '-' : '+';
  const hoursAndMinutes = timestamp(Math.abs(offset)).slice(11, 16);
  return formatTime(time + offset).replace('Z', sign + hoursAndMinutes);
}
