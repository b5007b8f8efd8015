import { randomUUID } from 'node:crypto';
import { type Clock, systemClock } from '../clock/clock.js';
import { onAbort } from '../clock/on-abort.js';
import { sleep } from '../clock/sleep.js';
import { startTimeLimit } from '../clock/time-limit.js';
import { waitForSync } from '../informer/informer-check.js';
import { demandOptions, has, isText, refuseMisspeltOptions } from '../process/demand-options.js';
import { type ReconcileResult, requestedDelay, retryFor } from './outcome.js';
import type { WorkQueue } from './work-queue.js';

/** Passed to every reconcile. */
export interface ReconcileContext {
  /** Aborts at the item's deadline, on `cancelled`, and when shutting down took too long. */
  readonly signal: AbortSignal;
  /** One per run, for logs. */
  readonly reconcileID: string;
}

/** One finished run, for logs and metrics. */
export interface ReconcileReport {
  readonly controller: string;
  readonly key: string;
  readonly reconcileID: string;
  readonly result: 'success' | 'requeueAfter' | 'error' | 'terminalError';
  readonly seconds: number;
  readonly error?: unknown;
  /** Failures of this key in a row, this one included. */
  readonly failures: number;
}

/** The queue of `runController`, the function that reconciles a key, and their limits. */
export interface ControllerOptions {
  /** Appears in reports and metrics. */
  readonly name: string;
  /** The keys to reconcile. The controller shuts the queue down when it stops. */
  readonly queue: WorkQueue;
  /**
   * Moves the key's object toward its desired state. May be called repeatedly for the same key, but
   * never concurrently.
   */
  readonly reconcile: (
    key: string,
    context: ReconcileContext,
  ) => Promise<ReconcileResult> | ReconcileResult;
  /** Stops the controller: it takes no more keys and waits for running reconciles. */
  readonly signal: AbortSignal;
  /** Also aborts running reconciles. Use it when the lease is lost. */
  readonly cancelled?: AbortSignal | undefined;
  /** Caches that must be filled before work starts. */
  readonly informers?: readonly { readonly synced: Promise<boolean> }[] | undefined;
  /**
   * How long a cache may make no progress before it has synced; see `waitForSync`. Default:
   * 120,000.
   */
  readonly syncTimeoutMilliseconds?: number | undefined;
  /** Maximum number of concurrent reconciles. Default: 1. */
  readonly concurrency?: number | undefined;
  /** Time limit of one reconcile. Default: 300,000. */
  readonly deadlineMilliseconds?: number | undefined;
  /** How long running reconciles may continue after `signal` aborts. Default: 20,000. */
  readonly drainMilliseconds?: number | undefined;
  /** Called after every reconcile, also a failed one; see `createMetrics().observeReconcile`. */
  readonly onReconciled?: ((report: ReconcileReport) => void) | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
}

const optionNames: readonly (keyof ControllerOptions)[] = [
  'name',
  'queue',
  'reconcile',
  'signal',
  'cancelled',
  'informers',
  'syncTimeoutMilliseconds',
  'concurrency',
  'deadlineMilliseconds',
  'drainMilliseconds',
  'onReconciled',
  'clock',
];

/**
 * Reconciles the keys of a queue until the signal aborts. Resolves when the last reconcile has
 * ended.
 *
 * @throws ConfigError if `name`, `queue`, `reconcile` or `signal` is missing; Error if the
 *   informers do not sync in time.
 * @example
 * await runController({
 *   name: 'labels',
 *   queue,
 *   informers: [nodes],
 *   signal,
 *   reconcile: (key, { signal }) => label(key, signal),
 * });
 */
export const runController = async (options: ControllerOptions): Promise<void> => {
  demandOptions('runController', options, {
    name: isText,
    queue: has('take', 'done', 'shutDown'),
    reconcile: (value) => typeof value === 'function',
    signal: has('addEventListener', 'removeEventListener'),
  });
  refuseMisspeltOptions('runController', options, optionNames);
  const {
    queue,
    signal,
    cancelled,
    clock = systemClock,
    concurrency = 1,
    drainMilliseconds = 20_000,
  } = options;
  const abortReconciles = linkAbortController(cancelled);
  const stopTakingKeys = linkAbortController(signal, abortReconciles.signal);
  const drain = async (): Promise<void> => {
    await Promise.race([queue.shutDown(), sleep(clock, drainMilliseconds, abortReconciles.signal)]);
    abortReconciles.abort();
  };
  onAbort(stopTakingKeys.signal, () => {
    void drain();
  });
  try {
    const isSynced = await waitForCaches(options, clock, stopTakingKeys.signal);
    const workers = Array.from({ length: isSynced ? concurrency : 0 }, () =>
      runWorker(options, clock, abortReconciles.signal),
    );
    await Promise.all(workers);
  } finally {
    abortReconciles.release();
    stopTakingKeys.release();
    abortReconciles.abort();
    void queue.shutDown();
  }
};

interface LinkedController {
  readonly signal: AbortSignal;
  abort(): void;
  /** Stops listening to the sources. */
  release(): void;
}

/** Aborts when any source does. */
const linkAbortController = (
  ...sources: readonly (AbortSignal | undefined)[]
): LinkedController => {
  const controller = new AbortController();
  const abort = () => controller.abort();
  const stops = sources.map((source) => onAbort(source, abort));
  return { signal: controller.signal, abort, release: () => stops.forEach((stop) => stop()) };
};

/** Resolves with false if the signal aborts before the caches are filled. */
const waitForCaches = (options: ControllerOptions, clock: Clock, signal: AbortSignal) => {
  const { name, informers = [], syncTimeoutMilliseconds: timeoutMilliseconds = 120_000 } = options;
  return waitForSync(informers, { signal, clock, timeoutMilliseconds }).catch((cause: Error) => {
    throw new Error(
      `the caches of controller ${name} did not sync within ${timeoutMilliseconds / 1000} s: ${cause.message}`,
      { cause },
    );
  });
};

const runWorker = async (
  options: ControllerOptions,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> => {
  for (let key = await options.queue.take(); key !== undefined; key = await options.queue.take()) {
    const report = await reconcileKey(options, clock, signal, key);
    options.queue.done(key);
    options.onReconciled?.(report);
  }
};

const reconcileKey = async (
  { name, queue, reconcile, deadlineMilliseconds = 300_000 }: ControllerOptions,
  clock: Clock,
  signal: AbortSignal,
  key: string,
): Promise<ReconcileReport> => {
  const reconcileID = randomUUID();
  const startedAt = clock.monotonic();
  const limit = startTimeLimit(clock, deadlineMilliseconds, signal);
  const report = (result: ReconcileReport['result'], error?: unknown): ReconcileReport => ({
    controller: name,
    key,
    reconcileID,
    result,
    seconds: (clock.monotonic() - startedAt) / 1000,
    failures: queue.failures(key),
    ...(error !== undefined && { error }),
  });
  try {
    const delay = requestedDelay(await reconcile(key, { signal: limit.signal, reconcileID }));
    queue.forget(key);
    if (delay === undefined) return report('success');
    queue.addAfter(key, delay);
    return report('requeueAfter');
  } catch (error) {
    const retry = retryFor(error);
    if (retry.kind === 'never') {
      queue.forget(key);
      return report('terminalError', error);
    }
    if (retry.kind === 'after') queue.addAfter(key, retry.milliseconds);
    else queue.addAfterFailure(key);
    return report('error', error);
  } finally {
    limit.release();
  }
};
