import {
  type Clock,
  createWorkQueue,
  type EventRecorder,
  informerCheck,
  isKubeError,
  type KubeClient,
  type Logger,
  type Metrics,
  type ReconcileReport,
  type ReconcileResult,
  runController,
  sleep,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type { Decision, PoolPolicy } from '@gardener-inplace/state-machine';
import { createAgentSecrets } from './agent-secrets.js';
import { type Caches, createCaches, informersOf, orphanedSetsKey } from './caches.js';
import { enqueueOnChange } from './enqueue.js';
import { recordEvents } from './events.js';
import { createEvictionMemory } from './eviction-memory.js';
import { createNodeGauge } from './node-gauge.js';
import { createPoolWrites, type PoolWrites } from './own-writes.js';
import { createRefusalBackoff, type RefusalBackoff } from './refusal-backoff.js';
import { type PoolReconciler, reconcilePool } from './reconcile-pool.js';
import { createRivalGuard, type RivalGuard } from './rival-guard.js';
import { createShootInfoReader } from './shoot-info.js';
import { createStatusPace, type StatusPace } from './status-pace.js';
import { createUnmanagedReporter } from './unmanaged-pools.js';

/** The clusters and the namespace that `runPoolController` works on, and how it rolls out pools. */
export interface ControllerOptions {
  /** API server that holds MachineDeployments, MachineSets and Machines. */
  readonly control: KubeClient;
  /** API server that holds Nodes and Pods; one cluster may be both. Default: `control`. */
  readonly target?: KubeClient | undefined;
  /** Namespace of the machines. */
  readonly namespace: string;
  /** One policy for all pools, or a function that returns the policy for `namespace/pool`. */
  readonly policy?: PoolPolicy | ((pool: string) => PoolPolicy) | undefined;
  /** Receives decisions and errors. */
  readonly log: Logger;
  /**
   * Skips a node if one of its pods needs features that no other node declares. The version is the scheduler's. Default: off, so such a pod
   * stays pending until its node is back.
   */
  readonly holdStrandedPods?: { readonly kubernetesVersion: string } | undefined;
  /** Maximum number of pools reconciled at the same time. Default: 4. */
  readonly concurrency?: number | undefined;
  /** Pass a `createServerClock()` so that a wrong clock cannot shorten a soak, or a manual clock in tests. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** Milliseconds between reads of machine-controller-manager's Leases, which it renews every 2 s. Default: 4,000. */
  readonly rivalCheckMilliseconds?: number | undefined;
  /** Called for every decision that was applied. */
  readonly onDecision?: ((pool: string, decision: Decision) => void) | undefined;
  /** Called after every reconcile of a pool, including failed ones. */
  readonly onReconciled?: ((report: ReconcileReport) => void) | undefined;
  /** Records Kubernetes Events. Default: none are recorded. */
  readonly recorder?: EventRecorder | undefined;
  /** Registry for the metrics of the queue, the caches and the decisions. Default: none are collected. */
  readonly metrics?: Metrics | undefined;
  /** Called once when the caches start, with a check for a readiness probe. */
  readonly onWatching?: ((check: () => string | undefined) => void) | undefined;
}

/** In-memory state of one pool. It is safe to lose. */
interface PoolMemory {
  readonly ownWrites: PoolWrites;
  readonly backoff: RefusalBackoff;
  readonly statusPace: StatusPace;
}

/** The controller stopped because machine-controller-manager is running in the same namespace. */
export class RivalControllerError extends Error {
  override readonly name = 'RivalControllerError';
  readonly code = 'RIVAL_CONTROLLER';

  constructor(lease: string, namespace: string) {
    super(`lease ${namespace}/${lease} keeps changing: machine-controller-manager works on these machines; stop one of the two`);
  }
}

/**
 * Rolls out pools with the strategy `InPlaceUpdate` until the signal aborts. Resolves when all work has stopped. A new process continues
 * where this one left off.
 *
 * @param cancelled abort it when leadership is lost, to cancel running reconciles at once.
 * @throws RivalControllerError if machine-controller-manager is running in the namespace; KubeError if its Leases cannot be read at
 * startup.
 * @example await runPoolController({ control: client, namespace: 'shoot--dev--demo', log }, signal);
 */
export async function runPoolController(options: ControllerOptions, signal: AbortSignal, cancelled?: AbortSignal): Promise<void> {
  const { control, target = control, namespace, log, clock = systemClock, policy = {}, recorder, metrics } = options;
  const stopping = new AbortController();
  const stop = (): void => stopping.abort();
  signal.addEventListener('abort', stop, { once: true });
  if (signal.aborted) stop();

  const caches = createCaches({
    control,
    target,
    namespace,
    schedulerVersion: options.holdStrandedPods?.kubernetesVersion,
    onFailure: (error) => reportFailure(log, error, caches),
    onVolumesRefused: (error) => log.warn({ err: error }, 'Cannot list PersistentVolumes; pods that are tied to a node are not noticed'),
  });
  const queue = createWorkQueue({ clock, observer: metrics?.queue('pool') });
  const now = (): Date => new Date(clock.now());
  const evictions = createEvictionMemory(now);
  const ownWrites = createPoolWrites(caches, clock);
  const decisions = metrics?.counter('gardener_inplace_decisions_total', 'Decisions carried out.', ['decision']);
  for (const [name, informer] of Object.entries(caches)) metrics?.informer(name, informer as Caches['nodes']);
  const countNodes = metrics && createNodeGauge(metrics);
  const perPool = new Map<string, PoolMemory>();
  const guard = createRivalGuard(control, namespace, clock);
  const readShootInfo = createShootInfoReader(target, log, clock);
  const agentSecrets = createAgentSecrets(target, log, clock);
  const reconcilerFor = (key: string): PoolReconciler => ({
    caches,
    control,
    target,
    evictions,
    agentSecrets,
    readShootInfo,
    countNodes: key === orphanedSetsKey ? undefined : countNodes,
    isMachineControllerRunning: guard.isMachineControllerRunning,
    clock: now,
    log,
    holdStrandedPods: options.holdStrandedPods,
    ...(perPool.get(key) ??
      setAndGet(perPool, key, { ownWrites: ownWrites(), backoff: createRefusalBackoff(), statusPace: createStatusPace(clock) })),
    policyOf: typeof policy === 'function' ? policy : () => policy,
    onDecision: (pool, decision, snapshot) => {
      if (recorder !== undefined) recordEvents(recorder, decision, snapshot);
      decisions?.add({ decision: decision.kind });
      options.onDecision?.(pool, decision);
    },
  });

  const activePools = new Set<string>();
  const reportUnmanaged = createUnmanagedReporter(caches, { log, clock, recorder, metrics });
  const reconcile = async (key: string, context: { readonly signal: AbortSignal }): Promise<ReconcileResult> => {
    activePools.add(key);
    const reportAgain = reportUnmanaged(key);
    const result = await reconcilePool(key, reconcilerFor(key), context.signal);
    if (result === undefined) activePools.delete(key);
    return result ?? (reportAgain === undefined ? undefined : { againAfterMilliseconds: reportAgain });
  };

  await refuseRivals(guard, options, stopping.signal);
  enqueueOnChange(caches, queue, activePools);
  const running = informersOf(caches).map((informer) => informer.start(stopping.signal));
  options.onWatching?.(informerCheck({ ...caches }));
  void logWhenSynced(log, caches, namespace);
  const rival = watchForRivals(guard, options, stopping);
  try {
    await runController({
      name: 'pool',
      queue,
      informers: informersOf(caches),
      signal: stopping.signal,
      clock,
      cancelled,
      concurrency: options.concurrency ?? 4,
      reconcile,
      onReconciled: (report) => {
        if (report.error !== undefined)
          log.warn({ pool: report.key, reconcileID: report.reconcileID, err: report.error }, 'Reconcile of pool failed');
        metrics?.observeReconcile(report);
        options.onReconciled?.(report);
      },
    });
  } finally {
    stop();
    signal.removeEventListener('abort', stop);
    await Promise.all(running);
  }
  const lease = await rival;
  if (lease !== undefined) throw new RivalControllerError(lease, namespace);
}

const setAndGet = <K, V>(map: Map<K, V>, key: K, value: V): V => {
  map.set(key, value);
  return value;
};

const reportFailure = (log: Logger, error: unknown, caches: Caches): void => {
  // Broken watches are routine and are resumed. A failure before the first list blocks all work, so it deserves a warning.
  const isFilled = informersOf(caches).every((informer) => informer.hasSynced());
  if (isFilled) log[isKubeError(error) && error.code === 0 ? 'debug' : 'warn']({ err: error }, 'Watch interrupted');
  else log.warn({ err: error }, 'Caches could not be filled yet');
};

/** A namespace without pools is valid, but usually a mistake. */
async function logWhenSynced(log: Logger, caches: Caches, namespace: string): Promise<void> {
  const filled = await Promise.all(informersOf(caches).map(({ synced }) => synced));
  const pools = new Set(caches.deployments.list().flatMap(({ isInPlace, poolKey }) => (isInPlace ? [poolKey] : []))).size;
  if (filled.every(Boolean)) log.info({ namespace, pools, nodes: caches.nodes.list().length }, 'Pools are followed');
}

/** Runs before any write. A Lease that changes between two reads has a live holder. An unreadable Lease prevents the start. */
async function refuseRivals(
  guard: RivalGuard,
  { namespace, rivalCheckMilliseconds = 4000, clock = systemClock }: ControllerOptions,
  signal: AbortSignal,
): Promise<void> {
  try {
    await guard.look(signal);
    if (!guard.hasSeenAny()) return;
    await sleep(clock, rivalCheckMilliseconds, signal);
    const lease = signal.aborted ? undefined : await guard.look(signal);
    if (lease !== undefined) throw new RivalControllerError(lease, namespace);
  } catch (error) {
    // A shutdown during startup is not a failure.
    if (!signal.aborted) throw error;
  }
}

/** If a rival starts later, stops the controller and resolves with the rival's Lease. Resolves with undefined at shutdown. */
async function watchForRivals(
  guard: RivalGuard,
  { rivalCheckMilliseconds = 4000, log, clock = systemClock }: ControllerOptions,
  stopping: AbortController,
): Promise<string | undefined> {
  while (!stopping.signal.aborted) {
    await sleep(clock, rivalCheckMilliseconds, stopping.signal);
    try {
      const lease = stopping.signal.aborted ? undefined : await guard.look(stopping.signal);
      if (lease === undefined) continue;
      stopping.abort();
      return lease;
    } catch (error) {
      if (!stopping.signal.aborted) log.warn({ err: error }, 'Leases of machine-controller-manager could not be read');
    }
  }
  return undefined;
}
