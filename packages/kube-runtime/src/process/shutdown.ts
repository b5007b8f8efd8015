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
  const begun = new AbortController();
  let ending: Promise<void> | undefined;

  const end = async (reason: string, code: number): Promise<void> => {
    log.info({ reason, budgetMilliseconds }, 'Shutdown began');
    begun.abort();
    const budget = startTimeLimit(clock, budgetMilliseconds);
    const { stillRunning, failed } = await runSteps(steps, log, budget.signal);
    budget.release();
    if (stillRunning.length > 0) log.error({ stillRunning }, 'Shutdown budget ran out');
    else log.info({}, 'Shutdown finished');
    target.exit(stillRunning.length > 0 || failed ? code || 1 : code);
  };

  const onSignal = (name: string) => () => {
    if (ending === undefined) {
      ending = end(name, 0);
    } else {
      log.error({ signal: name }, 'Second signal received');
      target.exit(1);
    }
  };
  const onFailure = (kind: string) => (error: unknown) => {
    log.fatal({ kind, err: error }, 'Process failed');
    target.exit(1);
  };
  const listeners = [
    ...signals.map((name) => [name, onSignal(name)] as const),
    ...failures.map((name) => [name, onFailure(name)] as const),
  ];
  listeners.forEach(([name, listener]) => target.on(name, listener));
  return {
    signal: begun.signal,
    begin: (reason, code = 0) => {
      ending ??= end(reason, code);
      return ending;
    },
    dispose: () => listeners.forEach(([name, listener]) => target.off(name, listener)),
  };
};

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
      : await Promise.race([settled(() => step.stop(budget)), aborted(budget)]);
    if (outcome === 'aborted') {
      return { stillRunning: steps.slice(index).map(({ name }) => name), failed };
    }
    if (outcome === undefined) continue;
    failed = true;
    log.error({ step: step.name, err: outcome.error }, 'Shutdown step failed');
  }
  return { stillRunning: [], failed };
};

const settled = async (work: () => unknown): Promise<{ readonly error: unknown } | undefined> => {
  try {
    await work();
    return undefined;
  } catch (error) {
    return { error };
  }
};

const aborted = (signal: AbortSignal): Promise<'aborted'> =>
  new Promise((resolve) => {
    onAbort(signal, () => resolve('aborted'));
  });
