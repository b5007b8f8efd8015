import { memberAt, textOf } from '../unknown-value.js';

const day = 86_400_000;
/** Gardener starts nothing in the last 15 minutes of a window: `EffectiveMaintenanceTimeWindow`. */
const margin = 900_000;

/** Milliseconds since 1970. */
export interface Window {
  readonly begin: number;
  readonly end: number;
}

const withinDay = (time: number): number => ((time % day) + day) % day;

/** Milliseconds after midnight UTC of a time such as `220000+0100`; NaN for anything else. */
function timeOfDay(value: unknown): number {
  const [, hours, minutes, seconds, zone] = /^(\d\d)(\d\d)(\d\d)([+-]\d{4})$/.exec(textOf(value) ?? '') ?? [];
  return zone === undefined
    ? Number.NaN
    : withinDay(Date.parse(`1970-01-02T${hours}:${minutes}:${seconds}${zone.slice(0, 3)}:${zone.slice(3)}`));
}

/** The first maintenance window from some time on. Without a readable `timeWindow` the server picks one, so it is any time within a day. */
export function windowFrom(timeWindow: unknown, time: number): Window {
  const begin = timeOfDay(memberAt(timeWindow, 'begin'));
  const length = withinDay(timeOfDay(memberAt(timeWindow, 'end')) - begin);
  if (Number.isNaN(length)) return { begin: time, end: time + day };
  const last = time - withinDay(time - begin);
  return time < last + length - margin ? { begin: time, end: last + length } : { begin: last + day, end: last + day + length };
}
