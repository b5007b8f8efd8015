import { day, timestamp } from '../objects/time.js';

/** From, and up to but not including. */
export type Span = readonly [from: number, to: number];

/**
 * The local span of `2026-12-24` or `2026-12-24/2027-01-01`; undefined if there is no such span.
 */
export function dayRange(text: string): Span | undefined {
  const [first = Number.NaN, last = first] = text.split('/', 2).map((date) => {
    const time = Date.parse(`${date}T00:00:00Z`);
    // Date.parse turns 30 February into a day in March.
    return !Number.isNaN(time) && timestamp(time).startsWith(date) ? time : Number.NaN;
  });
  return first <= last ? [first, last + day] : undefined;
}

/** Sorted, with spans that touch or overlap joined. */
export function joinSpans(spans: readonly Span[]): readonly Span[] {
  const joined: [number, number][] = [];
  for (const [from, to] of spans.toSorted(([a], [b]) => a - b)) {
    const last = joined.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to);
    else if (from < to) joined.push([from, to]);
  }
  return joined;
}

/** What is left of a span without the gaps, which must be joined. */
export function subtractSpans([from, to]: Span, gaps: readonly Span[]): readonly Span[] {
  const inside = gaps.filter(([start, end]) => start < to && end > from);
  const starts = [from, ...inside.map(([, end]) => end)];
  return starts
    .map((start, index): Span => [start, inside[index]?.[0] ?? to])
    .filter(([start, end]) => start < end);
}
