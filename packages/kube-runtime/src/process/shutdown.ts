import { type Clock, systemClock } from '../clock/clock.js';
import { onAbort } from '../clock/on-abort.js';
import { startTimeLimit } from '../clock/time-limit.js';
import { demandOptions, has, refuseMisspeltOptions } from './demand-options.js';
import type { Logger } from './logger.js';

/** One step of a shutdown. */
export interface ShutdownStep {
  /** Name of the step in logs. */
  readonly name: string;
  /** The signal aborts when the whole budget is used up. */
  stop(signal: AbortSignal): unknown;
}

/** The steps that `onShutdown` runs, and their time limit. */
export interface ShutdownOptions {
  /**
   * The steps, which run one at a time. The usual order: fail readiness, stop intake, drain
   * reconcilers, stop caches, webhooks, HTTP servers, release the lease, flush events.
   */
  readonly steps: readonly ShutdownStep[];
  /** Logs the start and end of the shutdown, failed steps and unhandled errors. */
  readonly log: Logger;
  /**
   * Time limit of all steps together. Keep it below the pod's terminationGracePeriodSeconds.
   * Default: 30,000.
   */
  readonly budgetMilliseconds?: number | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
  /** The process to listen to and exit; replace it in tests. Default: the current process. */
  readonly process?: ProcessLike | undefined;
}

/** The part of `process` that is used. */
export interface ProcessLike {
  on(event: string, listener: (value: unknown) => void): unknown;
  off(event: string, listener: (value: unknown) => void): unknown;
  exit(code: number): void;
}

/** Observes or starts the shutdown of the process. */
export interface Shutdown {
  /** Aborts when shutting down begins. */
  readonly signal: AbortSignal;
  /**
   * Starts the shutdown as a signal would, then exits with the code. Later calls have no effect.
   */
  begin(reason: string, code?: number): Promise<void>;
  /** Removes the signal handlers. */
  dispose(): void;
}

const signals = ['SIGTERM', 'SIGINT'] as const;
const failures = ['unhandledRejection', 'uncaughtException'] as const;

/**
 * Shuts the process down gracefully on SIGTERM or SIGINT. A second signal exits immediately with
 * code 1. So does an unhandled rejection or uncaught exception, which is logged as fatal, because
 * the state of the process is then unknown. `runProgram` sets this up for you.
 *
 * @throws ConfigError if `steps` or `log` is missing.
 * @example
 * const { signal } = onShutdown({
 *   log,
 *   steps: [
 *     { name: 'probes', stop: () => probes.stop() },
 *     { name: 'client', stop: () => client.close() },
 *   ],
 * });
 */
export const onShutdown = (options: ShutdownOptions): Shutdown => {
  demandOptions('onShutdown', options, {
    steps: Array.isArray,
    log: has('info', 'error', 'fatal'),
  });
  refuseMisspeltOptions('onShutdown', options, ['budgetMilliseconds', 'clock', 'process']);
  const {
    steps,
    log,
    budgetMilliseconds = 30_000,
    clock = systemClock,
    process: target = process as ProcessLike,
  } = options;
  const shutdown = new ShutdownSequence({ steps, log, budgetMilliseconds, clock, target });
  const listeners = [
    ...signals.map((name) => [name, () => shutdown.onSignal(name)] as const),
    ...failures.map((name) => [name, (error: unknown) => shutdown.onFailure(name, error)] as const),
  ];
  listeners.forEach(([name, listener]) => target.on(name, listener));
  return {
    signal: shutdown.begun.signal,
    begin: (reason, code = 0) => shutdown.begin(reason, code),
    dispose: () => listeners.forEach(([name, listener]) => target.off(name, listener)),
  };
};

class ShutdownSequence {
  readonly begun = new AbortController();
  /** Undefined until the shutdown has begun. */
  private running: Promise<void> | undefined;

  constructor(
    private readonly settings: {
      readonly steps: readonly ShutdownStep[];
      readonly log: Logger;
      readonly budgetMilliseconds: number;
      readonly clock: Clock;
      readonly target: ProcessLike;
    },
  ) {}

  begin(reason: string, code: number): Promise<void> {
    this.running ??= this.stopAndExit(reason, code);
    return this.running;
  }

  onSignal(name: string): void {
    if (this.running === undefined) {
      void this.begin(name, 0);
    } else {
      this.settings.log.error({ signal: name }, 'Second signal received');
      this.settings.target.exit(1);
    }
  }

  onFailure(kind: string, error: unknown): void {
    this.settings.log.fatal({ kind, err: error }, 'Process failed');
    this.settings.target.exit(1);
  }

  private async stopAndExit(reason: string, code: number): Promise<void> {
    const { steps, log, budgetMilliseconds, clock, target } = this.settings;
    log.info({ reason, budgetMilliseconds }, 'Shutdown began');
    this.begun.abort();
    const budget = startTimeLimit(clock, budgetMilliseconds);
    const { stillRunning, failed } = await runSteps(steps, log, budget.signal);
    budget.release();
    if (stillRunning.length > 0) log.error({ stillRunning }, 'Shutdown budget ran out');
    else log.info({}, 'Shutdown finished');
    const isClean = stillRunning.length === 0 && !failed;
    target.exit(isClean ? code : code || 1);
  }
}

interface ShutdownOutcome {
  readonly stillRunning: readonly string[];
  readonly failed: boolean;
}

const runSteps = async (
  steps: readonly ShutdownStep[],
  log: Logger,
  budget: AbortSignal,
): Promise<ShutdownOutcome> => {
  let failed = false;
  for (const [index, step] of steps.entries()) {
    const outcome = budget.aborted
      ? 'aborted'
      : await Promise.race([catchError(() => step.stop(budget)), whenAborted(budget)]);
    if (outcome === 'aborted') {
      return { stillRunning: steps.slice(index).map(({ name }) => name), failed };
    }
    if (outcome === undefined) continue;
    failed = true;
    log.error({ step: step.name, err: outcome.error }, 'Shutdown step failed');
  }
  return { stillRunning: [], failed };
};

const catchError = async (
  work: () => unknown,
): Promise<{ readonly error: unknown } | undefined> => {
  try {
    await work();
    return undefined;
  } catch (error) {
    return { error };
  }
};

const whenAborted = (signal: AbortSignal): Promise<'aborted'> =>
  new Promise((resolve) => {
    onAbort(signal, () => resolve('aborted'));
  });
