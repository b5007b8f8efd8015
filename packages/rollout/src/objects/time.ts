// Reads and formats times and durations. Times are milliseconds since the epoch. A local time is
// the reading of a wall clock, counted as if that clock showed UTC.
import { durationMilliseconds } from '@gardener-inplace/api';

export const minute = 60_000;

export const day = 24 * 60 * minute;

/** An earlier leader may have stored a time by a clock that was this far ahead of ours. */
export const leaderClockSkewMilliseconds = 60_000;

/** RFC 3339 has four digits for the year, so later times are capped or count as unknown. */
export const farFuture = Date.UTC(9999, 0);

/** A span of time in RFC 3339. The end is exclusive. */
export interface Interval {
  readonly from: string;
  readonly to: string;
}

/** Formats a time as RFC 3339. Milliseconds are left out if they are 0. */
export const timestamp = (time: number): string =>
  new Date(time).toISOString().replace('.000Z', 'Z');

/** Returns a time in milliseconds since the epoch, or undefined if it is absent or malformed. */
export function parseTime(text: string | undefined): number | undefined {
  const time = Date.parse(text ?? '');
  return Number.isNaN(time) ? undefined : time;
}

/** Formats a time for a message: in UTC, without milliseconds. A malformed time stays as it is. */
export function formatTime(time: string | number): string {
  const date = new Date(time);
  return Number.isNaN(date.getTime()) ? String(time) : date.toISOString().replace(/\.\d+/, '');
}

/** The latest time that a Date can hold. */
const maxDateMilliseconds = 8.64e15;

/**
 * Formats a time as RFC 3339 with milliseconds. The time is capped, because a deadline that is
 * counted from an absurd timestamp may not fit into a Date.
 */
export const isoTime = (milliseconds: number): string =>
  new Date(Math.min(milliseconds, maxDateMilliseconds)).toISOString();

/** Returns whether a duration is set and valid. */
export const isTimeoutConfigured = (configured: string | undefined): boolean =>
  configured !== undefined && durationMilliseconds(configured).ok;

/** Returns a duration in milliseconds, or the fallback if it is missing or malformed. */
export const parseTimeout = (configured: string | undefined, fallback: number): number => {
  const parsed = configured === undefined ? undefined : durationMilliseconds(configured);
  return parsed?.ok ? parsed.value : fallback;
};
