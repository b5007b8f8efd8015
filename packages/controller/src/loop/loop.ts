// The loop that rolls out pools of every kind. Like a manager of controller-runtime, it owns the
// caches and the work queue, and runs the reconcilers. A driver adds what is special to its pools.
import { redactingLogger } from '@gardener-inplace/api/internal';
import {
  type Clock,
  createWorkQueue,
  type EventRecorder,
  type Informer,
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Logger,
  type Metrics,
  type ReconcileContext,
  type ReconcileReport,
  type ReconcileResult,
  runController,
  silentLogger,
  type WorkQueue,
} from '@gardener-inplace/kube-runtime';
import { createPoolCalls, type PoolCallOptions, type PoolCalls } from '../calls/pool-calls.js';
import type { PodReader } from './cached-objects.js';
import {
  type ClusterCaches,
  createClusterCaches,
  type Enqueue,
  followCluster,
} from './cluster-caches.js';
import type { LoopDriver } from './driver.js';
import { PoolEvents } from './events.js';
import { createEvictionMemory } from './eviction-memory.js';
import { HeartbeatReader } from './heartbeats.js';
import type { OnRefused } from './optional-informer.js';
import { createPoolWrites } from './own-writes.js';
import { PoolMetrics } from './pool-metrics.js';
import { Reconciler, type SharedServices } from './reconcile.js';
import { Watches } from './watches.js';

export interface LoopOptions {
  /** The cluster with the MachineDeployments, MachineSets and Machines. Default: `target`. */
  readonly control?: KubeClient | undefined;
  /** The cluster with the Nodes, Pods and PodDisruptionBudgets. */
  readonly target: KubeClient;
  /** Reduces a pod to the fields that the cache keeps. */
  readonly readPod: PodReader;
  readonly log: Logger;
  readonly clock: Clock;
  readonly metrics?: Metrics | undefined;
  readonly recorder?: EventRecorder | undefined;
  /** Maximum number of pools reconciled at the same time. Default: 1. */
  readonly concurrency?: number | undefined;
  /**
   * How long to collect changes before planning. Default: only frequent changes are collected, such
   * as those of budgets, and of pods on schedulable nodes.
   */
  readonly settleMilliseconds?: number | undefined;
  /** How long to wait for the caches to sync. Default: that of `runController`. */
  readonly syncTimeoutMilliseconds?: number | undefined;
  /** Called when an optional permission is missing. Default: log a warning. */
  readonly onRefused?: OnRefused;
  /** Called with an error that a cache has logged, for a program whose `log` is silent. */
  readonly onHandlerError?: (error: unknown) => void;
  /** How to call checks and hooks. */
  readonly calling?: CallingOptions | undefined;
  /** Called after each reconcile, whether or not it has failed. */
  readonly onReconciled?: ((report: ReconcileReport) => void) | undefined;
  /**
   * Whether the last status says why the run has ended. It then stays in the metrics. Default: no.
   */
  readonly isStatusFinal?: (() => boolean) | undefined;
  /** Called once when the caches start, with a check for a readiness probe. */
  readonly onWatching?: ((check: () => string | undefined) => void) | undefined;
}

interface CallingOptions extends Pick<PoolCallOptions, 'allowCommands' | 'onAnswer' | 'ending'> {
  /** Describes the target of the update, if the driver has no `describeTarget`. */
  readonly describeTarget?: (() => Promise<string | undefined>) | undefined;
}

/** Create the loop first, then build a driver on it, and pass the driver to `run`. */
export interface Loop extends Pick<LoopOptions, 'target' | 'log' | 'clock'> {
  readonly caches: ClusterCaches;
  readonly enqueue: Enqueue;
  /**
   * Returns whether the pool was enqueued since the last call. If not, it is being reconciled only
   * because it was requeued.
   */
  readonly takeChange: (pool: string) => boolean;
  /** The `onFailure` handler for the informers that are passed to `addCache`. */
  readonly onWatchFailure: (error: unknown) => void;
  /** The `onHandlerError` of those informers. */
  readonly onHandlerError: (error: unknown) => void;
  /**
   * Adds a cache that the driver needs. Call it before `run`. The loop starts the cache, waits for
   * it to sync, and after a write to the resource `plural` waits for the cache to show that write.
   */
  addCache<T extends KubeObject>(name: string, plural: string, cache: Informer<T>): Informer<T>;
  /**
   * Runs the loop, and resolves when all work has stopped. `signal` lets running reconciles finish;
   * `cancelled` aborts them. Both abort running checks and hooks.
   */
  run(driver: LoopDriver, signal: AbortSignal, cancelled?: AbortSignal): Promise<void>;
}

/** The backoff stays short, so that a rollout continues soon after even a long outage. */
const longestReconcileBackoffMilliseconds = 10_000;
/** Checking a broken watch again costs no request, so it need not wait for the backoff. */
const brokenWatchRequeueMilliseconds = 1000;

export function createLoop(options: LoopOptions): Loop {
  const { target, clock } = options;
  const log = options.log === silentLogger ? silentLogger : redactingLogger(options.log);
  const manager = new Manager({ ...options, log });
  return {
    target,
    log,
    clock,
    caches: manager.caches,
    enqueue: (pool, milliseconds) => manager.enqueue(pool, milliseconds),
    takeChange: (pool) => manager.takeChange(pool),
    onWatchFailure: (error) => manager.onWatchFailure(error),
    onHandlerError: (error) => manager.onHandlerError(error),
    addCache: (name, plural, cache) => manager.watches.addWrittenCache(name, plural, cache),
    run: (driver, signal, cancelled) => manager.run(driver, signal, cancelled),
  };
}

class Manager {
  readonly caches: ClusterCaches;
  readonly watches: Watches;
  private readonly queue: WorkQueue;
  /** The pools that were enqueued since their last `takeChange`. */
  private readonly changedPools = new Set<string>();
  private readonly services: SharedServices;
  /** A pool has a reconciler from its first reconcile until it is gone. */
  private readonly reconcilers = new Map<string, Reconciler>();
  /** Undefined until `run` is called. */
  private driver: LoopDriver | undefined;

  constructor(private readonly options: LoopOptions) {
    const { target, readPod, clock, log, metrics, onRefused = logMissingPermission(log) } = options;
    this.queue = createWorkQueue({
      clock,
      observer: metrics?.queue('pool'),
      maximumMilliseconds: longestReconcileBackoffMilliseconds,
    });
    this.caches = createClusterCaches(target, {
      readPod,
      clock,
      onFailure: (error) => this.onWatchFailure(error),
      onHandlerError: (error) => this.onHandlerError(error),
      onRefused,
    });
    this.watches = new Watches(this.caches);
    this.services = this.createServices(onRefused);
  }

  async run(driver: LoopDriver, signal: AbortSignal, cancelled?: AbortSignal): Promise<void> {
    const { clock, metrics, concurrency, syncTimeoutMilliseconds } = this.options;
    const { calls, enqueue } = this.services;
    this.driver = driver;
    followCluster(this.caches, driver, enqueue);

    const watchAbort = new AbortController();
    const watchesStopped = this.watches.start(watchAbort.signal, metrics);
    this.options.onWatching?.(this.watches.createReadinessCheck());

    const stopCalls = (): void => {
      void calls.stop();
    };
    // If a JavaScript caller has left out `signal`, `runController` reports that. An error thrown
    // here would leave the watches running.
    signal?.addEventListener('abort', stopCalls);
    cancelled?.addEventListener('abort', stopCalls);
    try {
      await runController({
        name: 'pool',
        queue: this.queue,
        informers: this.watches.list(),
        signal,
        cancelled,
        clock,
        concurrency,
        syncTimeoutMilliseconds,
        reconcile: (pool, context) => this.reconcile(driver, pool, context),
        onReconciled: (report) => this.reportReconcile(driver, report),
      });
    } finally {
      // Another process may lead from now on, and this one no longer knows the state of the pools.
      if (!this.options.isStatusFinal?.()) this.services.metrics?.removeAll();
      watchAbort.abort();
      signal?.removeEventListener('abort', stopCalls);
      cancelled?.removeEventListener('abort', stopCalls);
      await Promise.all([...watchesStopped, calls.stop()]);
    }
  }

  enqueue(pool: string, milliseconds = 0): void {
    this.changedPools.add(pool);
    this.queue.addAfter(pool, Math.max(milliseconds, this.options.settleMilliseconds ?? 0));
  }

  takeChange(pool: string): boolean {
    return this.changedPools.delete(pool);
  }

  onWatchFailure(error: unknown): void {
    const { log } = this.options;
    const haveCachesSynced = this.watches.haveSynced();
    if (haveCachesSynced) {
      // Code 0 means that there was no response. A lost connection is routine, and is resumed.
      const level = isKubeError(error) && error.code === 0 ? 'debug' : 'warn';
      log[level]({ err: error }, 'Watch interrupted');
    } else {
      // Any failure before the first list blocks all work, so it deserves a warning.
      log.warn({ err: error }, 'Caches could not be filled yet');
    }

    // The checks have to see every failure to tell when the next attempt begins.
    this.watches.pollChecks();
    this.driver?.onFailure?.(error, haveCachesSynced ? 'watch' : 'first-list');
  }

  onHandlerError(error: unknown): void {
    this.options.log.error({ err: error }, 'Object could not be handled');
    this.options.onHandlerError?.(error);
  }

  private async reconcile(
    driver: LoopDriver,
    pool: string,
    context: ReconcileContext,
  ): Promise<ReconcileResult> {
    // The cache of a watch that stays broken would hide a canary whose pods crash.
    const watchFailure = this.watches.pollChecks();
    if (watchFailure !== undefined) {
      this.enqueue(pool, brokenWatchRequeueMilliseconds);
      throw watchFailure;
    }

    const reconciler = this.reconcilers.get(pool) ?? this.addReconciler(driver, pool);
    return reconciler.reconcile(context);
  }

  private addReconciler(driver: LoopDriver, pool: string): Reconciler {
    const reconciler = new Reconciler(pool, driver, {
      ...this.services,
      ownWrites: createPoolWrites(this.watches.writtenCaches(), this.options.clock),
      events: this.createEvents(pool),
      onGone: () => this.reconcilers.delete(pool),
    });
    this.reconcilers.set(pool, reconciler);
    return reconciler;
  }

  private reportReconcile(driver: LoopDriver, report: ReconcileReport): void {
    const { log, metrics } = this.options;
    const { key: pool, reconcileID, error } = report;
    if (error !== undefined) {
      // `onWatchFailure` has already logged the failure of a watch.
      const isWatchFailure = error === this.watches.pollChecks();
      if (!isWatchFailure) log.warn({ pool, reconcileID, err: error }, 'Reconcile of pool failed');
      driver.onFailure?.(error, 'reconcile');
    }
    metrics?.observeReconcile(report);
    this.options.onReconciled?.(report);
  }

  private createServices(onRefused: OnRefused): SharedServices {
    const { target, control = target, readPod, clock, log, metrics, recorder } = this.options;
    return {
      control,
      target,
      readPod,
      clock,
      log,
      enqueue: (pool, milliseconds) => this.enqueue(pool, milliseconds),
      heartbeats: new HeartbeatReader(target, this.caches.nodes, clock, onRefused),
      evictions: createEvictionMemory(() => new Date(clock.now())),
      metrics: metrics ? new PoolMetrics(metrics, clock) : undefined,
      calls: this.createCalls(),
      isStatusNeeded: metrics !== undefined || recorder !== undefined || log !== silentLogger,
    };
  }

  private createCalls(): PoolCalls {
    const { target, clock, log, calling } = this.options;
    return createPoolCalls({
      ...calling,
      target,
      clock,
      log,
      enqueue: (pool) => this.enqueue(pool),
      poolNameOf: (pool) => this.driver?.poolNameOf?.(pool) ?? pool,
      describeTarget: async (pool) =>
        this.driver?.describeTarget?.(pool) ?? calling?.describeTarget?.(),
      onUndelivered: (pool, call, detail) =>
        this.createEvents(pool).reportUndelivered(call, detail),
      count: (pool, call, isOk) => this.services.metrics?.countCall(pool, call, isOk),
    });
  }

  private createEvents(pool: string): PoolEvents {
    const { log, recorder } = this.options;
    return new PoolEvents(pool, { log, recorder }, this.caches.nodes);
  }
}

function logMissingPermission(log: Logger): OnRefused {
  return (what, loss, err) => log.warn({ err, what, loss }, 'Optional RBAC permission is missing');
}
