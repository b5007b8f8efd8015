import type { Timeline } from '@gardener-inplace/rollout';

/** Maps the times of one pool to the width of its chart. */
export interface Scale {
  readonly timeZone: string;
  readonly ticks: readonly {
    readonly percent: number;
    readonly label: string;
    readonly date: string;
  }[];
  /** Position from the left edge, clamped to the chart. */
  percent(time: string | number): number;
  /** For example `Mar 2, 22:10:00`. */
  format(time: string): string;
}

const second = 1_000;
const minute = 60_000;
const hour = 3_600_000;
const day = 86_400_000;
const tickSteps = [
  ...[1, 2, 5, 10, 15, 30].map((count) => count * second),
  ...[1, 2, 5, 10, 15, 30].map((count) => count * minute),
  ...[1, 2, 3, 6, 12].map((count) => count * hour),
];
const maxTicks = 8;

/** The scale that fits all phases of a pool, and its soak. Undefined if no node has a phase. */
export function createScale({ nodes, bands, timeZone = 'UTC' }: Timeline): Scale | undefined {
  const phases = nodes.flatMap((node) => node.phases);
  if (phases.length === 0) return undefined;
  const intervals = [...phases, ...bands.filter(({ kind }) => kind !== 'window')];
  const first = intervals.reduce(
    (earliest, { from }) => Math.min(earliest, Date.parse(from)),
    Infinity,
  );
  const last = intervals.reduce(
    (latest, { to }) => Math.max(latest, Date.parse(to)),
    first + second,
  );
  const margin = (last - first) * 0.03;
  const start = first - margin;
  const length = last - first + 2 * margin;
  const percent = (time: string | number): number =>
    Math.round(Math.min(1, Math.max(0, (new Date(time).getTime() - start) / length)) * 100_000) /
    1_000;

  const date = new Intl.DateTimeFormat('en-US', { timeZone, month: 'short', day: 'numeric' });
  const clock = new Intl.DateTimeFormat('en-GB', { timeZone, timeStyle: 'medium' });
  const step =
    tickSteps.find((each) => length / each <= maxTicks) ?? Math.ceil(length / maxTicks / day) * day;
  // Ticks count from local midnight, so that they fall on round times in every time zone.
  const midnight =
    Math.floor(start / second) * second - Date.parse(`1970-01-01T${clock.format(start)}Z`);
  const firstTick = midnight + Math.ceil((start - midnight) / step) * step;
  const ticks = Array.from({ length: maxTicks }, (_, index) => firstTick + index * step)
    .filter((time) => percent(time) < 94)
    .map((time) => ({
      percent: percent(time),
      label: clock.format(time).slice(0, step < minute ? 8 : 5),
      date: date.format(time),
    }));
  return {
    timeZone,
    ticks,
    percent,
    format: (time) => `${date.format(new Date(time))}, ${clock.format(new Date(time))}`,
  };
}
