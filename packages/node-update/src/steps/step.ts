import type { OperatingSystemConfig } from '@gardener-inplace/api';
import { redact } from '@gardener-inplace/api/internal';
import type { Failure, Run } from '../journal/journal.js';
import type { Ports } from '../ports.js';
import type { Settings } from '../settings.js';
import type { StepName } from './step-name.js';

/** The run under way. `run` is what the journal on disk says, always. */
export interface StepContext {
  readonly ports: Ports;
  readonly settings: Settings;
  readonly signal: AbortSignal;
  readonly config: OperatingSystemConfig;
  readonly run: () => Run;
  /** Resolves once the change is on disk. */
  readonly record: (change: RunChange) => Promise<void>;
}

/** A failure may be cleared as long as it has not been reported. */
export type RunChange = Partial<Omit<Run, 'failure'>> & { readonly failure?: Failure | undefined };

export type StepOutcome =
  | { readonly is: 'done' }
  | { readonly is: 'failed'; readonly failure: Failure }
  /** Not yet possible; look again later. */
  | { readonly is: 'pending' }
  /** systemd is still starting or stopping a unit. */
  | { readonly is: 'following' }
  /** The order was taken back before anything was done. */
  | { readonly is: 'withdrawn' }
  /** Done, and the agent's process must begin again. */
  | { readonly is: 'restart' };

/**
 * One part of a run. It is idempotent, because a process that was killed in the middle of it
 * repeats it. A rejected promise means an error that may be temporary.
 */
export interface Step {
  readonly name: StepName;
  readonly isNeeded: (run: Run) => boolean;
  /** It is due also once the attempt has failed. */
  readonly isDueAfterFailure?: boolean;
  readonly carryOut: (context: StepContext) => Promise<StepOutcome>;
}

/** From here on, nothing but the report of it is left to do. */
export async function recordFailure(
  failure: Failure,
  { ports, record }: StepContext,
): Promise<void> {
  ports.logger.error({ ...failure }, 'the update failed');
  await record({ failure });
}

export const done: StepOutcome = { is: 'done' };
export const failed = (code: Failure['code'], detail: string): StepOutcome => ({
  is: 'failed',
  failure: { code, detail: redact(detail) },
});
