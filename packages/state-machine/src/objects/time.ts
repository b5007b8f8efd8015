// Times are milliseconds since the epoch. A local time is the reading of a wall clock, counted as if that clock showed UTC.

export const minute = 60_000;

export const day = 24 * 60 * minute;

/** RFC 3339, with milliseconds only where there are some. */
export const timestamp = (time: number): string => new Date(time).toISOString().replace('.000Z', 'Z');

/** `1h30m`, rounded to seconds. */
export function durationText(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1000);
  const parts = [`${Math.floor(seconds / 3600)}h`, `${Math.floor(seconds / 60) % 60}m`, `${seconds % 60}s`];
  return parts.filter((part) => !part.startsWith('0')).join('') || '0s';
}

const lastTime = 8.64e15;

/** A time as a string. A deadline counted from an absurd time in an object may lie beyond what a Date can hold. */
export const isoTime = (milliseconds: number): string => new Date(Math.min(milliseconds, lastTime)).toISOString();
import { durationMilliseconds } from '@gardener-inplace/api';

/** Whether a machine states a duration that can be read. */
export const isTimeoutStated = (stated: string | undefined): boolean => stated !== undefined && durationMilliseconds(stated).ok;

/** A machine's own duration where it states one that can be read. */
export const timeoutOf = (stated: string | undefined, fallback: number): number => {
  const parsed = stated === undefined ? undefined : durationMilliseconds(stated);
  return parsed?.ok ? parsed.value : fallback;
};

/** Whether a text is a time that deadlines can be counted from. */
export const isMoment = (text: string): boolean => !Number.isNaN(Date.parse(text));

/** A span of time in RFC 3339, without its end. */
export interface Interval {
  readonly from: string;
  readonly to: string;
}
