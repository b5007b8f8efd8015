// Calculates with spans of time, for maintenance windows and excluded days.
import { day, parseTime, timestamp } from '../objects/time.js';

/**
 * A period in milliseconds since the epoch. The end is exclusive. A span "in local time" counts as
 * if the zone's wall clocks showed UTC, so its midnights are multiples of a day.
 */
export type Span = readonly [from: number, to: number];

/**
 * Returns the span of `2026-12-24` or `2026-12-24/2027-01-01` in local time, including the last
 * day. The result is undefined if a date does not exist, or if the later date comes first.
 */
export function dayRange(text: string): Span | undefined {
  const [firstDate = '', lastDate] = text.split('/', 2);
  const first = parseMidnight(firstDate);
  const last = lastDate === undefined ? first : parseMidnight(lastDate);
  if (first === undefined || last === undefined) return undefined;
  return first <= last ? [first, last + day] : undefined;
}

function parseMidnight(date: string): number | undefined {
  const time = parseTime(`${date}T00:00:00Z`);
  // `Date.parse` turns 30 February into a day in March.
  return time !== undefined && timestamp(time).startsWith(date) ? time : undefined;
}

/** Sorts spans, joins those that touch or overlap, and drops the empty ones. */
export function joinSpans(spans: readonly Span[]): readonly Span[] {
  const joined: [number, number][] = [];
  for (const [from, to] of spans.toSorted(([a], [b]) => a - b)) {
    const last = joined.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to);
    else if (from < to) joined.push([from, to]);
  }
  return joined;
}

/** Returns what is left of a span without the gaps. The gaps must come from `joinSpans`. */
export function subtractSpans([from, to]: Span, gaps: readonly Span[]): readonly Span[] {
  const gapsInside = gaps.filter(([gapStart, gapEnd]) => gapStart < to && gapEnd > from);

  const remaining: Span[] = [];
  let start = from;
  for (const [gapStart, gapEnd] of gapsInside) {
    if (start < gapStart) remaining.push([start, gapStart]);
    start = gapEnd;
  }
  if (start < to) remaining.push([start, to]);
  return remaining;
}
