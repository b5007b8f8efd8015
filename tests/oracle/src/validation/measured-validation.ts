import { buildGardenerProgram } from '../gardener/programs.js';
import { runProgram } from '../harness/go-program.js';
import type { Complaint } from './scope.js';

/** What Gardener's validation is timed on; see `go/gardener/validation/timing.go`. */
export interface TimedUpdate {
  /** The stored Shoot, as JSON. */
  readonly old: string;
  /** The new Shoot, as JSON. */
  readonly shoot: string;
  /** How long Gardener repeats its work. */
  readonly roundMs: number;
}

interface Envelope {
  readonly answer?: { readonly microseconds: number; readonly complaints: readonly Complaint[] };
}

/**
 * Builds Gardener's validation, unless that is done, and times it from JSON to verdict.
 * @returns microseconds of processor time for one verdict
 * @throws Error if it cannot be built, or does not accept the update
 */
export function timeValidation(timing: TimedUpdate): number {
  const built = buildGardenerProgram('validation', (line) => console.error(line));
  if (!built.ok) throw new Error(built.reason);
  const output = runProgram(built.file, JSON.stringify({ timing }));
  const { answer } = JSON.parse(output) as Envelope;
  if (answer === undefined || answer.complaints.length > 0) {
    throw new Error(`Gardener does not accept the update: ${output}`);
  }
  return answer.microseconds;
}
