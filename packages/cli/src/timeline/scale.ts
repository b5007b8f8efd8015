// The time axis of a chart: it maps times to horizontal positions, and chooses the ticks.
import type { Timeline } from '@gardener-inplace/rollout';

/** Maps the times of one pool to the width of its chart. */
export interface Scale {
  readonly timeZone: string;
  readonly ticks: readonly Tick[];
  /** Returns the position from the left edge, between 0 and 100. */
  percent(time: string | number): number;
  /** Formats a time in the scale's time zone, as in `Mar 2, 22:10:00`. */
  format(time: string): string;
}

interface Tick {
  readonly percent: number;
  /** The time of day, such as `22:10`. */
  readonly label: string;
  readonly date: string;
}

/** The time that a chart covers, in milliseconds. */
interface TimeRange {
  readonly start: number;
  readonly length: number;
}

interface TimeFormats {
  readonly date: Intl.DateTimeFormat;
  readonly clock: Intl.DateTimeFormat;
}

const second = 1_000;
const minute = 60_000;
const hour = 3_600_000;
const day = 86_400_000;

/**
 * Creates the scale that fits all phases and bands of a pool, except its maintenance windows.
 * Returns undefined if no node has a phase.
 */
export function createScale({ nodes, bands, timeZone = 'UTC' }: Timeline): Scale | undefined {
  const phases = nodes.flatMap((node) => node.phases);
  if (phases.length === 0) return undefined;

  const range = coveringRange([...phases, ...bands.filter(({ kind }) => kind !== 'window')]);
  const date = new Intl.DateTimeFormat('en-US', { timeZone, month: 'short', day: 'numeric' });
  const clock = new Intl.DateTimeFormat('en-GB', { timeZone, timeStyle: 'medium' });
  return {
    timeZone,
    ticks: chooseTicks(range, { date, clock }),
    percent: (time) => toPercent(time, range),
    format: (time) => `${date.format(new Date(time))}, ${clock.format(new Date(time))}`,
  };
}

/** The empty space on each side of the chart, as a share of its content. */
const marginShare = 0.03;

/** Returns a range of at least a second that covers the intervals, with a margin on each side. */
function coveringRange(
  intervals: readonly { readonly from: string; readonly to: string }[],
): TimeRange {
  const first = intervals.reduce(
    (earliest, { from }) => Math.min(earliest, Date.parse(from)),
    Infinity,
  );
  const last = intervals.reduce(
    (latest, { to }) => Math.max(latest, Date.parse(to)),
    first + second,
  );
  const margin = (last - first) * marginShare;
  return { start: first - margin, length: last - first + 2 * margin };
}

/** Returns a time's position in percent, clamped to the range and rounded to three decimals. */
function toPercent(time: string | number, { start, length }: TimeRange): number {
  const share = (new Date(time).getTime() - start) / length;
  const clampedShare = Math.min(1, Math.max(0, share));
  return Math.round(clampedShare * 100_000) / 1_000;
}

const maxTicks = 8;

/** A tick that is further right has no room for its label. */
const rightmostTickPercent = 94;

function chooseTicks(range: TimeRange, { date, clock }: TimeFormats): readonly Tick[] {
  const { start } = range;
  const step = chooseTickStep(range);

  // Ticks count from local midnight, so that they fall on round times in every time zone.
  const sinceMidnight = Date.parse(`1970-01-01T${clock.format(start)}Z`);
  const midnight = Math.floor(start / second) * second - sinceMidnight;
  const firstTick = midnight + Math.ceil((start - midnight) / step) * step;

  const labelLength = step < minute ? 'hh:mm:ss'.length : 'hh:mm'.length;
  return Array.from({ length: maxTicks }, (_, index) => firstTick + index * step)
    .filter((time) => toPercent(time, range) < rightmostTickPercent)
    .map((time) => ({
      percent: toPercent(time, range),
      label: clock.format(time).slice(0, labelLength),
      date: date.format(time),
    }));
}

const roundSteps = [
  ...[1, 2, 5, 10, 15, 30].map((count) => count * second),
  ...[1, 2, 5, 10, 15, 30].map((count) => count * minute),
  ...[1, 2, 3, 6, 12].map((count) => count * hour),
];

/** Chooses the smallest round step that needs at most `maxTicks`, or else whole days. */
function chooseTickStep({ length }: TimeRange): number {
  const roundStep = roundSteps.find((step) => length / step <= maxTicks);
  return roundStep ?? Math.ceil(length / maxTicks / day) * day;
}
