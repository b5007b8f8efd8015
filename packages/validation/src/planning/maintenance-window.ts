// Finds the next maintenance window of a Shoot from its daily `spec.maintenance.timeWindow`.
import { memberAt, textOf } from '../model/input.js';

/** The begin and the end of one window, in milliseconds since 1970. */
export interface Window {
  readonly begin: number;
  readonly end: number;
}

const dayMs = 86_400_000;

/** Gardener starts nothing in the last 15 minutes of a window: `EffectiveMaintenanceTimeWindow`. */
const closingMarginMs = 900_000;

/**
 * Finds the first window in which maintenance can start at `time` or later. Of a window that is
 * already open, it returns the remaining part.
 */
export function findNextWindow(timeWindow: unknown, time: number): Window {
  const dailyBegin = parseTimeOfDay(memberAt(timeWindow, 'begin'));
  const dailyEnd = parseTimeOfDay(memberAt(timeWindow, 'end'));
  // Without a readable window the API server picks one, which may be at any time within a day.
  if (dailyBegin === undefined || dailyEnd === undefined) return { begin: time, end: time + dayMs };

  const duration = moduloDay(dailyEnd - dailyBegin);
  const latestBegin = time - moduloDay(time - dailyBegin);
  const latestEnd = latestBegin + duration;
  if (time < latestEnd - closingMarginMs) return { begin: time, end: latestEnd };
  return { begin: latestBegin + dayMs, end: latestEnd + dayMs };
}

/** Parses a time such as `220000+0100` into milliseconds after midnight UTC. */
function parseTimeOfDay(value: unknown): number | undefined {
  const match = /^(\d\d)(\d\d)(\d\d)([+-]\d\d)(\d\d)$/.exec(textOf(value) ?? '');
  if (match === null) return undefined;

  // The date does not matter, because only the time of day is kept.
  const [, hours, minutes, seconds, zoneHours, zoneMinutes] = match;
  const time = Date.parse(`1970-01-02T${hours}:${minutes}:${seconds}${zoneHours}:${zoneMinutes}`);
  return Number.isNaN(time) ? undefined : moduloDay(time);
}

/** Removes whole days. Unlike with `%` alone, the result is never negative. */
const moduloDay = (milliseconds: number): number => ((milliseconds % dayMs) + dayMs) % dayMs;
