// Reads times that arrive as Dates or as strings, and prints them as Kubernetes does.

/**
 * Milliseconds since 1970 of a Date or an RFC 3339 string; undefined for anything else, including
 * an invalid Date. As in YAML, a date alone means midnight and a time without a zone means UTC.
 *
 * ```ts
 * timeOf('2026-03-01T00:00:00Z') === timeOf(new Date('2026-03-01')); // true
 * timeOf('next spring'); // undefined
 * ```
 */
export function timeOf(value: unknown): number | undefined {
  const time = typeof value === 'string' ? parseTime(value) : readDateMilliseconds(value);
  return Number.isNaN(time) ? undefined : time;
}

/**
 * {@link timeOf} for an argument that must be a time. This is plumbing: our own packages check
 * their arguments with it.
 *
 * @param name What the error calls the argument, such as `planPool: options.now`.
 * @throws TypeError if the value is missing or not a time.
 */
export function requireTime(value: unknown, name: string): number {
  const time = timeOf(value);
  if (time !== undefined) return time;
  const quotedValue =
    typeof value === 'string'
      ? JSON.stringify(value.slice(0, 60))
      : (formatDate(value) ?? typeof value);
  const problem =
    value === undefined || value === null ? 'is required' : `is not a time (got ${quotedValue})`;
  throw new TypeError(
    `${name} ${problem}. Pass a Date or an RFC 3339 string such as "2026-03-01T12:00:00Z".`,
  );
}

const rfc3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/**
 * {@link requireTime} for a time that is written into objects: returns RFC 3339. A string is
 * returned as is. This is plumbing: our own packages check their arguments with it.
 */
export function requireTimestamp(value: unknown, name: string): string {
  const time = requireTime(value, name);
  return typeof value === 'string' && rfc3339.test(value) ? value : formatTime(time);
}

/**
 * Whether `Date.parse` can read a string of at most 40 characters. Nodes write such strings, and
 * the limit keeps them from filling the rollout's record.
 */
export const isMoment = (text: string): boolean =>
  text.length <= 40 && !Number.isNaN(Date.parse(text));

/**
 * Returns the milliseconds of a Date, NaN for an invalid Date, and undefined for any other value.
 * It avoids `instanceof`, which misses the Dates of iframes and of jest's sandbox.
 */
function readDateMilliseconds(value: unknown): number | undefined {
  if (typeof value !== 'object' || typeof (value as Partial<Date> | null)?.getTime !== 'function') {
    return undefined;
  }
  try {
    return Date.prototype.getTime.call(value);
  } catch {
    return undefined;
  }
}

/**
 * A Date as Kubernetes writes it: UTC, without a fraction that is zero. Undefined for other
 * values. @internal
 */
export function formatDate(value: unknown): string | undefined {
  const time = readDateMilliseconds(value);
  if (time === undefined) return undefined;
  return Number.isNaN(time) ? 'Invalid Date' : formatTime(time);
}

const formatTime = (time: number): string => new Date(time).toISOString().replace('.000Z', 'Z');

/** Matches a date with an optional time and zone. Captures the date, its day, time and zone. */
const isoTime =
  /^(\d{4}-\d\d-(\d\d))(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|[+-]\d\d:?\d\d)?)?$/i;
/** Matches what `toString` and `toUTCString` of a Date print. */
const printedDate = /^\w{3},? \w{2,3} \w{2,3} \d{4} \d\d:\d\d:\d\d GMT/;

/**
 * Returns the milliseconds of a time, or NaN. `Date.parse` alone is too lenient: it finds a time in
 * `1.5` and `never 2030`, and takes February 30 for a day in March.
 */
function parseTime(text: string): number {
  // Nearly all times are written like this, and such a day exists in every month.
  if (rfc3339.test(text) && text.slice(8, 10) <= '28') return Date.parse(text);

  const parts = isoTime.exec(text);
  if (!parts) return printedDate.test(text) ? Date.parse(text) : Number.NaN;
  const [, date = '', day, clock = '00:00', zone = 'Z'] = parts;
  const overflowsMonth = Number(day) > 28 && new Date(date).getUTCDate() !== Number(day);
  if (overflowsMonth) return Number.NaN;
  return Date.parse(`${date}T${clock}${zone.toUpperCase()}`);
}
