// Times a function of ours, alone or in turn with another one.
import type { Baseline } from './row.js';

export interface Effort {
  /** How often each function is measured; the best round counts. */
  readonly rounds: number;
  /** How long one round repeats its work, in milliseconds. */
  readonly roundMs: number;
  /** How long the work runs before it is measured, so that it is measured compiled. */
  readonly warmUpMs: number;
}

type Work = () => unknown;

interface Timed {
  readonly unit: 'µs';
  readonly ours: number;
  readonly baseline: Baseline;
}

// Keeps results reachable, so that no measured work is optimised away.
let _sink: unknown;

/** Microseconds of processor time per call. */
export const timeAlone = (work: Work, effort: Effort): number => bestTimes([work], effort)[0]!;

/** Times both in turn, so that a busy moment of the machine hits both. */
export function timeAgainst(
  ours: Work,
  baseline: { readonly name: string; readonly work: Work },
  effort: Effort,
): Timed {
  const [ourTime = NaN, baselineTime = NaN] = bestTimes([ours, baseline.work], effort);
  return { unit: 'µs', ours: ourTime, baseline: { name: baseline.name, value: baselineTime } };
}

/**
 * Whatever else the machine does only ever makes a round slower, so the fastest one is nearest to
 * what the work itself takes.
 */
function bestTimes(works: readonly Work[], { rounds, roundMs, warmUpMs }: Effort): number[] {
  for (const work of works) timeRound(work, warmUpMs);
  const times = Array.from({ length: rounds }, () => works.map((work) => timeRound(work, roundMs)));
  return works.map((_, index) => Math.min(...times.map((round) => round[index]!)));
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
