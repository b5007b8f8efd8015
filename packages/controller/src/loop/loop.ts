import { resources } from '@gardener-inplace/api';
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
  runController,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { createPoolCalls, type PoolCallOptions } from '../calls/pool-calls.js';
import type { PodReader } from './cached-objects.js';
import {
  type ClusterCaches,
  createClusterCaches,
  createWatchCheck,
  type Enqueue,
  followCluster,
} from './cluster-caches.js';
import type { LoopDriver } from './driver.js';
import { createPoolEvents } from './events.js';
import { createEvictionMemory } from './eviction-memory.js';
import { createHeartbeatReader } from './heartbeats.js';
import type { OnRefused } from './optional-caches.js';
import { createPoolWrites } from './own-writes.js';
import { createPoolMetrics } from './pool-metrics.js';
import { createReconciler } from './reconcile.js';

export interface LoopOptions {
  /** Holds MachineDeployments, MachineSets and Machines. Default: `target`. */
  readonly control?: KubeClient | undefined;
  /** Holds Nodes, Pods and PodDisruptionBudgets. */
  readonly target: KubeClient;
  /** Reduces a pod to what is kept of it. */
  readonly readPod: PodReader;
  readonly log: Logger;
  readonly clock: Clock;
  readonly metrics?: Metrics | undefined;
  readonly recorder?: EventRecorder | undefined;
  /** Maximum number of pools reconciled at the same time. Default: 1. */
  readonly concurrency?: number | undefined;
  /**
   * How long to collect changes before planning. Default: only those of budgets, and of pods on
   * schedulable nodes, are collected.
   */
  readonly settleMilliseconds?: number | undefined;
  /** How long to wait for the caches. Default: that of `runController`. */
  readonly syncTimeoutMilliseconds?: number | undefined;
  /** Default: a warning in the log. */
  readonly onRefused?: OnRefused;
  /** For checks and hooks. */
  readonly calling?:
    | (Pick<PoolCallOptions, 'allowCommands' | 'onAnswer' | 'ending'> & {
        readonly describeTarget?: (() => Promise<string | undefined>) | undefined;
      })
    | undefined;
  readonly onReconciled?: ((report: ReconcileReport) => void) | undefined;
  /**
   * Whether the last status says why the run has ended. It then stays in the metrics. Default: no.
   */
  readonly isStatusFinal?: (() => boolean) | undefined;
  /** Called once when the caches start, with a check for a readiness probe. */
  readonly onWatching?: ((check: () => string | undefined) => void) | undefined;
}

/** The loop that rolls out pools of any kind. A driver is built on it, and then passed to `run`. */
export interface Loop extends Pick<LoopOptions, 'target' | 'log' | 'clock'> {
  readonly caches: ClusterCaches;
  readonly enqueue: Enqueue;
  /**
   * Whether the pool was enqueued since the last call. If not, it is reconciled only because its
   * plan asked for that.
   */
  readonly takeChange: (pool: string) => boolean;
  /** Pass it to the informers of `addCache`. */
  readonly onWatchFailure: (error: unknown) => void;
  /**
   * Adds a cache of the driver's own, before `run`. The loop starts it, waits for it, and tracks
   * writes to this resource in it.
   */
  addCache<T extends KubeObject>(name: string, plural: string, cache: Informer<T>): Informer<T>;
  /**
   * Resolves when all work has stopped. `signal` lets running reconciles finish; `cancelled` aborts
   * them. Both abort calls.
   */
  run(driver: LoopDriver, signal: AbortSignal, cancelled?: AbortSignal): Promise<void>;
}

/** A rollout continues soon after an outage, however long that was. */
const longestReconcileBackoffMilliseconds = 10_000;
/** Looking at a broken watch again costs no request, so it need not wait for the backoff. */
const brokenMilliseconds = 1000;

export function createLoop(options: LoopOptions): Loop {
  const {
    target,
    control = target,
    readPod,
    log,
    clock,
    metrics,
    recorder,
    settleMilliseconds = 0,
  } = options;
  const queue = createWorkQueue({
    clock,
    observer: metrics?.queue('pool'),
    maximumMilliseconds: longestReconcileBackoffMilliseconds,
  });
  const changed = new Set<string>();
  const takeChange = (pool: string): boolean => changed.delete(pool);
  const enqueue: Enqueue = (pool, milliseconds = 0) => {
    changed.add(pool);
    queue.addAfter(pool, Math.max(milliseconds, settleMilliseconds));
  };
  let running: LoopDriver | undefined;

  function onWatchFailure(error: unknown): void {
    // Broken watches are routine and are resumed. A failure before the first list blocks all work,
    // so it deserves a warning.
    const isFilled = Object.values(informers).every((informer) => informer.hasSynced());
    if (isFilled) {
      log[isKubeError(error) && error.code === 0 ? 'debug' : 'warn'](
        { err: error },
        'Watch interrupted',
      );
    } else {
      log.warn({ err: error }, 'Caches could not be filled yet');
    }
    brokenWatch();
    running?.onFailure?.(error, isFilled ? 'watch' : 'first-list');
  }

  const {
    onRefused = (what, loss, err) =>
      log.warn({ err, what, loss }, 'Optional RBAC permission is missing'),
  } = options;
  const caches = createClusterCaches(target, {
    readPod,
    clock,
    onFailure: onWatchFailure,
    onRefused,
  });
  const heartbeats = createHeartbeatReader(target, caches, clock, onRefused);
  const watchChecks = [caches.nodes, caches.pods, caches.budgets].map(createWatchCheck);
  const brokenWatch = (): unknown =>
    watchChecks.map((check) => check()).find((failure) => failure !== undefined);
  const informers: Record<string, Informer<KubeObject>> = { ...caches };
  const writtenTo: Record<string, Informer<KubeObject>> = {
    [resources.nodes.plural]: caches.nodes,
  };
  const evictions = createEvictionMemory(() => new Date(clock.now()));
  const poolMetrics = metrics && createPoolMetrics(metrics, clock);
  const isWatched = (metrics ?? recorder) !== undefined || log !== silentLogger;
  const calls = createPoolCalls({
    ...options.calling,
    target,
    clock,
    log,
    enqueue,
    describeTarget: async (pool) =>
      running?.describeTarget?.(pool) ?? options.calling?.describeTarget?.(),
    onUndelivered: (pool, ...failure) =>
      createPoolEvents(pool, { log, recorder }, caches).undelivered(...failure),
    count: (...answer) => poolMetrics?.countCall(...answer),
  });

  async function run(
    driver: LoopDriver,
    signal: AbortSignal,
    cancelled?: AbortSignal,
  ): Promise<void> {
    running = driver;
    followCluster(caches, driver, enqueue);
    for (const [name, informer] of Object.entries(informers)) metrics?.informer(name, informer);
    const watching = new AbortController();
    const watches = Object.values(informers).map((informer) => informer.start(watching.signal));
    options.onWatching?.(informerCheck(informers));
    const trackWrites = createPoolWrites(writtenTo, clock);
    const reconcilers = new Map<string, ReturnType<typeof createReconciler>>();
    async function reconcile(pool: string, context: ReconcileContext) {
      // The cache of a watch that stays broken would hide a canary whose pods crash.
      const broken = brokenWatch();
      if (broken !== undefined) {
        enqueue(pool, brokenMilliseconds);
        throw broken;
      }
      if (!reconcilers.has(pool)) {
        const shared = {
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
        };
        const own = {
          ownWrites: trackWrites(),
          events: createPoolEvents(pool, { log, recorder }, caches),
          isWatched,
        };
        reconcilers.set(
          pool,
          createReconciler(pool, driver, {
            ...shared,
            ...own,
            onGone: () => reconcilers.delete(pool),
          }),
        );
      }
      return reconcilers.get(pool)!(context);
    }
    const stopCalls = (): void => {
      void calls.stop();
    };
    for (const abortSignal of [signal, cancelled]) {
      abortSignal?.addEventListener('abort', stopCalls);
    }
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
        reconcile,
        onReconciled: (report) => {
          const { key: pool, reconcileID, error } = report;
          if (error !== undefined) {
            if (error !== brokenWatch()) {
              log.warn({ pool, reconcileID, err: error }, 'Reconcile of pool failed');
            }
            driver.onFailure?.(error, 'reconcile');
          }
          metrics?.observeReconcile(report);
          options.onReconciled?.(report);
        },
      });
    } finally {
      // Another process may lead from now on, and this one no longer knows the state of the pools.
      if (!options.isStatusFinal?.()) poolMetrics?.removeAll();
      watching.abort();
      for (const abortSignal of [signal, cancelled]) {
        abortSignal?.removeEventListener('abort', stopCalls);
      }
      await Promise.all([...watches, calls.stop()]);
    }
  }

  const addCache: Loop['addCache'] = (name, plural, cache) => {
    writtenTo[plural] = cache;
    informers[name] = cache;
    return cache;
  };
  return { target, log, clock, caches, enqueue, takeChange, onWatchFailure, addCache, run };
}
