// The loop that rolls out pools of every kind. Like a manager of controller-runtime, it owns the
// caches and the work queue, and runs the reconcilers. A driver adds what is special to its pools.
import { resources } from '@gardener-inplace/api';
import { redactingLogger } from '@gardener-inplace/api/internal';
import {
  type Clock,
  createWorkQueue,
  type EventRecorder,
  type Informer,
  informerCheck,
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
} from '@gardener-inplace/kube-runtime';
import { createPoolCalls, type PoolCallOptions } from '../calls/pool-calls.js';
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
import { Reconciler } from './reconcile.js';
import { createWatchCheck } from './watch-check.js';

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
  const { target, control = target, readPod, clock, metrics, recorder } = options;
  const log = options.log === silentLogger ? silentLogger : redactingLogger(options.log);
  const { settleMilliseconds = 0, onRefused = warnOfMissingPermission } = options;
  /** Undefined until `run` is called. */
  let runningDriver: LoopDriver | undefined;

  const queue = createWorkQueue({
    clock,
    observer: metrics?.queue('pool'),
    maximumMilliseconds: longestReconcileBackoffMilliseconds,
  });
  const changedPools = new Set<string>();

  const caches = createClusterCaches(target, {
    readPod,
    clock,
    onFailure: onWatchFailure,
    onRefused,
  });
  const informers: Record<string, Informer<KubeObject>> = { ...caches };
  /** The caches of the resources that plans write to, by the resource's plural. */
  const writtenCaches: Record<string, Informer<KubeObject>> = {
    [resources.nodes.plural]: caches.nodes,
  };
  const checkWatches = createWatchCheck([caches.nodes, caches.pods, caches.budgets]);

  const heartbeats = new HeartbeatReader(target, caches.nodes, clock, onRefused);
  const evictions = createEvictionMemory(() => new Date(clock.now()));
  const poolMetrics = metrics ? new PoolMetrics(metrics, clock) : undefined;
  const calls = createPoolCalls({
    ...options.calling,
    target,
    clock,
    log,
    enqueue,
    describeTarget: async (pool) =>
      runningDriver?.describeTarget?.(pool) ?? options.calling?.describeTarget?.(),
    onUndelivered: (pool, call, detail) =>
      new PoolEvents(pool, { log, recorder }, caches.nodes).undelivered(call, detail),
    count: (pool, call, isOk) => poolMetrics?.countCall(pool, call, isOk),
  });
  const reconcilers = new Map<string, Reconciler>();

  async function run(
    driver: LoopDriver,
    signal: AbortSignal,
    cancelled?: AbortSignal,
  ): Promise<void> {
    runningDriver = driver;
    followCluster(caches, driver, enqueue);

    for (const [name, informer] of Object.entries(informers)) metrics?.informer(name, informer);
    const watchAbort = new AbortController();
    const watches = Object.values(informers).map((informer) => informer.start(watchAbort.signal));
    options.onWatching?.(informerCheck(informers));

    // If a JavaScript caller has left out `signal`, `runController` reports that. An error thrown
    // here would leave the watches running.
    signal?.addEventListener('abort', stopCalls);
    cancelled?.addEventListener('abort', stopCalls);
    try {
      await runController({
        name: 'pool',
        queue,
        informers: Object.values(informers),
        signal,
        cancelled,
        clock,
        concurrency: options.concurrency,
        syncTimeoutMilliseconds: options.syncTimeoutMilliseconds,
        reconcile: (pool, context) => reconcile(driver, pool, context),
        onReconciled: (report) => reportReconcile(driver, report),
      });
    } finally {
      // Another process may lead from now on, and this one no longer knows the state of the pools.
      if (!options.isStatusFinal?.()) poolMetrics?.removeAll();
      watchAbort.abort();
      signal?.removeEventListener('abort', stopCalls);
      cancelled?.removeEventListener('abort', stopCalls);
      await Promise.all([...watches, calls.stop()]);
    }
  }

  async function reconcile(
    driver: LoopDriver,
    pool: string,
    context: ReconcileContext,
  ): Promise<ReconcileResult> {
    // The cache of a watch that stays broken would hide a canary whose pods crash.
    const watchFailure = checkWatches();
    if (watchFailure !== undefined) {
      enqueue(pool, brokenWatchRequeueMilliseconds);
      throw watchFailure;
    }

    const reconciler = reconcilers.get(pool) ?? addReconciler(driver, pool);
    return reconciler.reconcile(context);
  }

  function addReconciler(driver: LoopDriver, pool: string): Reconciler {
    const reconciler = new Reconciler(pool, driver, {
      control,
      target,
      readPod,
      evictions,
      heartbeats,
      enqueue,
      calls,
      clock,
      log,
      metrics: poolMetrics,
      ownWrites: createPoolWrites(writtenCaches, clock),
      events: new PoolEvents(pool, { log, recorder }, caches.nodes),
      isStatusNeeded: metrics !== undefined || recorder !== undefined || log !== silentLogger,
      onGone: () => reconcilers.delete(pool),
    });
    reconcilers.set(pool, reconciler);
    return reconciler;
  }

  function reportReconcile(driver: LoopDriver, report: ReconcileReport): void {
    const { key: pool, reconcileID, error } = report;
    if (error !== undefined) {
      // `onWatchFailure` has already logged the failure of a watch.
      const isWatchFailure = error === checkWatches();
      if (!isWatchFailure) log.warn({ pool, reconcileID, err: error }, 'Reconcile of pool failed');
      driver.onFailure?.(error, 'reconcile');
    }
    metrics?.observeReconcile(report);
    options.onReconciled?.(report);
  }

  function onWatchFailure(error: unknown): void {
    const haveCachesSynced = Object.values(informers).every((informer) => informer.hasSynced());
    if (haveCachesSynced) {
      // Code 0 means that there was no response. A lost connection is routine, and is resumed.
      const level = isKubeError(error) && error.code === 0 ? 'debug' : 'warn';
      log[level]({ err: error }, 'Watch interrupted');
    } else {
      // Any failure before the first list blocks all work, so it deserves a warning.
      log.warn({ err: error }, 'Caches could not be filled yet');
    }

    // The check has to see every failure to tell when the next attempt begins.
    checkWatches();
    runningDriver?.onFailure?.(error, haveCachesSynced ? 'watch' : 'first-list');
  }

  function warnOfMissingPermission(what: string, loss: string, err: unknown): void {
    log.warn({ err, what, loss }, 'Optional RBAC permission is missing');
  }

  function stopCalls(): void {
    void calls.stop();
  }

  function enqueue(pool: string, milliseconds = 0): void {
    changedPools.add(pool);
    queue.addAfter(pool, Math.max(milliseconds, settleMilliseconds));
  }

  return {
    target,
    log,
    clock,
    caches,
    enqueue,
    takeChange: (pool) => changedPools.delete(pool),
    onWatchFailure,
    addCache(name, plural, cache) {
      writtenCaches[plural] = cache;
      informers[name] = cache;
      return cache;
    },
    run,
  };
}
