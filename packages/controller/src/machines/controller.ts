import {
  type Clock,
  type EventRecorder,
  isKubeError,
  type KubeClient,
  type Logger,
  type Metrics,
  type ReconcileReport,
  retryFor,
  sleep,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type { Decision, PoolPolicy } from '@gardener-inplace/rollout';
import { refuseCommands, refuseTypos } from '../calls/policy.js';
import { createPlanPodReader } from '../loop/cached-objects.js';
import { createLoop } from '../loop/loop.js';
import { type Caches, createCaches } from './caches.js';
import { createMachineDriver } from './driver.js';
import {
  createCompetingControllerGuard,
  type CompetingControllerGuard,
} from './competing-controller.js';
import { createUnmanagedReporter } from './unmanaged-pools.js';

/** The clusters and the namespace that `runPoolController` works on, and how it rolls out pools. */
export interface ControllerOptions {
  /** API server that holds MachineDeployments, MachineSets and Machines. */
  readonly control: KubeClient;
  /** API server that holds Nodes and Pods; one cluster may be both. Default: `control`. */
  readonly target?: KubeClient | undefined;
  /** Namespace of the machines. */
  readonly namespace: string;
  /**
   * One policy for all pools, or a function that returns the policy for `namespace/pool`. A pool
   * stops while its policy is refused.
   */
  readonly policy?: PoolPolicy | ((pool: string) => PoolPolicy) | undefined;
  /** Receives decisions and errors. */
  readonly log: Logger;
  /**
   * Skips a node if one of its pods needs features that no other node declares. The version is the
   * scheduler's. Default: off, so such a pod stays pending until its node is back.
   */
  readonly holdStrandedPods?: { readonly kubernetesVersion: string } | undefined;
  /** Maximum number of pools reconciled at the same time. Default: 4. */
  readonly concurrency?: number | undefined;
  /**
   * Pass a `createServerClock()` so that a wrong clock cannot shorten a soak, or a manual clock in
   * tests. Default: the system clock.
   */
  readonly clock?: Clock | undefined;
  /**
   * Milliseconds between the checks for a competing controller. Each reads
   * machine-controller-manager's Leases, which it renews every 2 s. Default: 4,000.
   */
  readonly rivalCheckMilliseconds?: number | undefined;
  /** Called for every decision that was applied. */
  readonly onDecision?: ((pool: string, decision: Decision) => void) | undefined;
  /** Called after every reconcile of a pool, including failed ones. */
  readonly onReconciled?: ((report: ReconcileReport) => void) | undefined;
  /** Records Kubernetes Events. Default: none are recorded. */
  readonly recorder?: EventRecorder | undefined;
  /**
   * Registry for the metrics of the queue, the caches and the decisions. Default: none are
   * collected.
   */
  readonly metrics?: Metrics | undefined;
  /** Called once when the caches start, with a check for a readiness probe. */
  readonly onWatching?: ((check: () => string | undefined) => void) | undefined;
}

/** The controller stopped because machine-controller-manager is running in the same namespace. */
export class RivalControllerError extends Error {
  override readonly name = 'RivalControllerError';
  readonly code = 'RIVAL_CONTROLLER';

  constructor(lease: string, namespace: string) {
    super(
      `lease ${namespace}/${lease} keeps changing: machine-controller-manager works on these machines; stop one of the two`,
    );
  }
}

/**
 * Rolls out pools with the strategy `InPlaceUpdate` until the signal aborts. Resolves when all work
 * has stopped. A new process continues where this one left off.
 *
 * @param cancelled abort it when leadership is lost, to cancel running reconciles at once.
 * @throws RivalControllerError if machine-controller-manager is running in the namespace; KubeError
 *   if its Leases cannot be read at startup, in 15 attempts; TypeError if a key of the policy is
 *   misspelt, or a check or hook is a command.
 * @example
 * await runPoolController({ control: client, namespace: 'shoot--dev--demo', log }, signal);
 */
export async function runPoolController(
  options: ControllerOptions,
  signal: AbortSignal,
  cancelled?: AbortSignal,
): Promise<void> {
  const {
    control,
    target = control,
    namespace,
    log,
    clock = systemClock,
    policy = {},
    recorder,
    metrics,
  } = options;
  const readCheckedPolicy = (pool: string): PoolPolicy => {
    const poolPolicy = typeof policy === 'function' ? policy(pool) : policy;
    refuseTypos('runPoolController', poolPolicy);
    refuseCommands('runPoolController', poolPolicy);
    if (poolPolicy.drainPodSelector !== undefined) {
      throw new TypeError(
        "runPoolController: policy.drainPodSelector is not allowed for Gardener's pools.",
      );
    }
    return poolPolicy;
  };
  if (typeof policy !== 'function') readCheckedPolicy('');
  const stopping = new AbortController();
  const stop = (): void => stopping.abort();
  signal.addEventListener('abort', stop, { once: true });
  if (signal.aborted) stop();

  const kubernetesVersion = options.holdStrandedPods?.kubernetesVersion;
  const loop = createLoop({
    ...options,
    target,
    clock,
    readPod: createPlanPodReader(kubernetesVersion),
    concurrency: options.concurrency ?? 4,
  });
  const caches = createCaches(loop, control, namespace);
  const guard = createCompetingControllerGuard(control, namespace, clock);
  const driver = createMachineDriver(loop, {
    caches,
    kubernetesVersion,
    readPolicy: readCheckedPolicy,
    isMachineControllerRunning: guard.isMachineControllerRunning,
    reportUnmanaged: createUnmanagedReporter(caches, { log, clock, recorder, metrics }),
    onDecision: options.onDecision,
  });

  await refuseCompetingController(guard, options, stopping.signal);
  void logWhenSynced(log, caches, namespace);
  const competingLease = watchForCompetingController(guard, options, stopping);
  try {
    await loop.run(driver, stopping.signal, cancelled);
  } finally {
    stop();
    signal.removeEventListener('abort', stop);
  }
  const lease = await competingLease;
  if (lease !== undefined) throw new RivalControllerError(lease, namespace);
}

/** A namespace without pools is valid, but usually a mistake. */
async function logWhenSynced(log: Logger, caches: Caches, namespace: string): Promise<void> {
  const filled = await Promise.all(Object.values({ ...caches }).map(({ synced }) => synced));
  const pools = new Set(
    caches.deployments.list().flatMap(({ isInPlace, poolKey }) => (isInPlace ? [poolKey] : [])),
  ).size;
  if (filled.every(Boolean)) {
    log.info({ namespace, pools, nodes: caches.nodes.list().length }, 'Watching pools');
  }
}

/** With the default interval, enough for a restart of the API server. */
const readsAtStart = 15;

/**
 * Runs before any write. A Lease that changes between two reads has a live holder. A Lease that
 * stays unreadable prevents the start.
 */
async function refuseCompetingController(
  guard: CompetingControllerGuard,
  { namespace, log, rivalCheckMilliseconds = 4000, clock = systemClock }: ControllerOptions,
  signal: AbortSignal,
): Promise<void> {
  async function look(readsLeft = readsAtStart): Promise<string | undefined> {
    try {
      return await guard.look(signal);
    } catch (error) {
      if (
        signal.aborted ||
        readsLeft === 1 ||
        !isKubeError(error) ||
        retryFor(error).kind === 'never'
      ) {
        throw error;
      }
      log.warn({ err: error }, 'Leases of machine-controller-manager could not be read');
      await sleep(clock, rivalCheckMilliseconds, signal);
      return look(readsLeft - 1);
    }
  }
  try {
    await look();
    if (!guard.hasSeenAny()) return;
    await sleep(clock, rivalCheckMilliseconds, signal);
    const lease = signal.aborted ? undefined : await look();
    if (lease !== undefined) throw new RivalControllerError(lease, namespace);
  } catch (error) {
    // A shutdown during startup is not a failure.
    if (!signal.aborted) throw error;
  }
}

/**
 * If a competing controller starts later, stops this one and resolves with the other's Lease.
 * Resolves with undefined at shutdown.
 */
async function watchForCompetingController(
  guard: CompetingControllerGuard,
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
      if (!stopping.signal.aborted) {
        log.warn({ err: error }, 'Leases of machine-controller-manager could not be read');
      }
    }
  }
  return undefined;
}
