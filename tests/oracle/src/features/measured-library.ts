import type { Pod } from '@gardener-inplace/api';
import { buildGoProgram } from '../harness/go-program.js';
import { newest } from './libraries.js';

/**
 * What the library is timed on; see `go/features/measure.go`. Without nodes nothing is matched,
 * without pods nothing inferred.
 */
export interface Workload {
  /** Names of the features that nodes may declare. */
  readonly names: readonly string[];
  /** Each node as the positions of its names. */
  readonly nodes: readonly (readonly number[])[];
  /** What pods require; asked in turn. */
  readonly required: readonly (readonly string[])[];
  readonly pods: readonly Pod[];
  /** How long the library repeats its work. */
  readonly roundMs: number;
}

/** Microseconds of processor time. */
export interface Timings {
  /** One pass over all nodes, whose feature sets are kept. */
  readonly match: number;
  /** How many nodes were found, over all requirements. */
  readonly feasible: number;
  /** What one pod requires. */
  readonly inference: number;
}

/**
 * Builds upstream's newest library, unless that is done, and times it.
 * @throws Error if it cannot be built
 */
export function timeLibrary(workload: Workload): Timings {
  const program = buildGoProgram(newest.source);
  if (!program.ok) throw new Error(program.reason);
  const input = JSON.stringify({ target: newest.target, ...workload });
  return JSON.parse(program.run(input, ['measure'])) as Timings;
}
