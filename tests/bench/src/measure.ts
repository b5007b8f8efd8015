// Times a function of ours in turn with its baseline.
import type { Baseline } from './row.js';

export interface Effort {
  /** How often both sides are measured in turn. */
  readonly rounds: number;
  /** How long one round repeats the work of one side, in milliseconds. */
  readonly roundMs: number;
  /** How long the work runs before it is measured, so that it is measured compiled. */
  readonly warmUpMs: number;
}

/** What both sides took, one right after the other. */
export interface Round {
  readonly ours: number;
  readonly baseline: number;
}

type Work = () => unknown;

/** The other side: a function to time here, or one that has another process time a round. */
type OtherSide =
  | { readonly name: string; readonly work: Work }
  | { readonly name: string; readonly timeRound: (ms: number) => number };

interface Timed {
  readonly unit: 'µs';
  readonly ours: number;
  readonly baseline: Baseline;
}

// Keeps results reachable, so that no measured work is optimised away.
let _sink: unknown;

/**
 * The round with the median ratio. A shared machine changes its speed from second to second, so the
 * best time of one side and that of the other may come from different speeds.
 */
export function medianRound(rounds: readonly Round[]): Round {
  const byRatio = rounds.toSorted((a, b) => a.ours / a.baseline - b.ours / b.baseline);
  return byRatio[Math.floor(rounds.length / 2)]!;
}

export function timeAgainst(ours: Work, other: OtherSide, effort: Effort): Timed {
  const timeOther = (ms: number): number =>
    'work' in other ? timeRound(other.work, ms) : other.timeRound(ms);
  timeRound(ours, effort.warmUpMs);
  timeOther(effort.warmUpMs);
  const rounds = Array.from({ length: effort.rounds }, () => ({
    ours: timeRound(ours, effort.roundMs),
    baseline: timeOther(effort.roundMs),
  }));
  const median = medianRound(rounds);
  return { unit: 'µs', ours: median.ours, baseline: { name: other.name, value: median.baseline } };
}

/**
 * Microseconds of processor time per call, over as many calls as fit into the time. Waiting for a
 * busy machine costs none.
 */
function timeRound(work: Work, ms: number): number {
  const begun = performance.now();
  const before = process.cpuUsage();
  let calls = 0;
  let batch = 1;
  let elapsed = 0;
  while (elapsed < ms) {
    for (let index = 0; index < batch; index += 1) _sink = work();
    calls += batch;
    elapsed = performance.now() - begun;
    // Ask for the time rarely where one call is short.
    if (elapsed < ms / 10) batch *= 2;
  }
  const { user, system } = process.cpuUsage(before);
  return (user + system) / calls;
}
