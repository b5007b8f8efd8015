// The entry point of the controller for Gardener's MachineDeployments. It sets up the reconcile
// loop, and makes sure that the loop never runs beside machine-controller-manager.
import { refuseMisspeltOptions } from '@gardener-inplace/api/internal';
import {
  type Clock,
  type EventRecorder,
  type KubeClient,
  type Logger,
  type Metrics,
  type ReconcileReport,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { brandError } from '@gardener-inplace/kube-runtime/internal';
import type { Decision, PoolPolicy } from '@gardener-inplace/rollout';
import { requireKnownPolicyKeys } from '@gardener-inplace/rollout/internal';
import { refuseCommands, refuseTypos } from '../calls/policy.js';
import { createPlanPodReader } from '../loop/cached-objects.js';
import { createLoop } from '../loop/loop.js';
import { type Caches, createCaches } from './caches.js';
import { CompetingControllerGuard, LeaderLeases } from './competing-controller.js';
import { createMachineDriver } from './driver.js';
import { UnmanagedReporter } from './unmanaged-pools.js';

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
   * Skips a node if one of its pods needs features, and fits no other node. The version is the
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
  static {
    brandError(this, 'RivalControllerError');
  }

  override readonly name = 'RivalControllerError';
  readonly code = 'RIVAL_CONTROLLER';

  constructor(lease: string, namespace: string) {
    super(
      `lease ${namespace}/${lease} keeps changing: machine-controller-manager works on these machines; stop one of the two`,
    );
  }
}

const defaultConcurrency = 4;
const defaultLeasePollMilliseconds = 4000;

const optionNames: readonly (keyof ControllerOptions)[] = [
  'control',
  'target',
  'namespace',
  'policy',
  'log',
  'holdStrandedPods',
  'concurrency',
  'clock',
  'rivalCheckMilliseconds',
  'onDecision',
  'onReconciled',
  'recorder',
  'metrics',
  'onWatching',
];

/**
 * Rolls out pools with the strategy `InPlaceUpdate` until the signal aborts. Resolves when all work
 * has stopped. A new process continues where this one left off.
 *
 * @param signal abort it for a graceful stop, in which running reconciles finish.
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
  refuseMisspeltOptions('runPoolController', options, optionNames);
  const {
    control,
    target = control,
    namespace,
    log,
    clock = systemClock,
    policy = {},
    rivalCheckMilliseconds: pollMilliseconds = defaultLeasePollMilliseconds,
    recorder,
    metrics,
  } = options;

  // A fixed policy can be refused before anything starts.
  if (typeof policy !== 'function') refuseInvalidPolicy(policy);

  // The caller's signal stops the loop gracefully, and so does a competing controller.
  const gracefulStop = new AbortController();
  const stop = (): void => gracefulStop.abort();
  signal.addEventListener('abort', stop, { once: true });
  if (signal.aborted) stop();

  const kubernetesVersion = options.holdStrandedPods?.kubernetesVersion;
  const loop = createLoop({
    ...options,
    target,
    clock,
    readPod: createPlanPodReader(kubernetesVersion),
    concurrency: options.concurrency ?? defaultConcurrency,
  });
  const caches = createCaches(loop, control, namespace);
  const leases = new LeaderLeases(control, namespace, clock);
  const driver = createMachineDriver(loop, {
    caches,
    kubernetesVersion,
    readPolicy: (pool) => readPolicy(policy, pool),
    isMachineControllerRunning: () => leases.isMachineControllerRunning(),
    unmanagedReporter: new UnmanagedReporter(caches, { log, clock, recorder, metrics }),
    onDecision: options.onDecision,
  });

  const guard = new CompetingControllerGuard(leases, { log, clock, pollMilliseconds });
  const leaseAtStart = await guard.checkAtStart(gracefulStop.signal);
  if (leaseAtStart !== undefined) throw new RivalControllerError(leaseAtStart, namespace);

  void logWhenSynced(log, caches, namespace);
  const competingLease = guard.watch(gracefulStop);
  try {
    await loop.run(driver, gracefulStop.signal, cancelled);
  } finally {
    stop();
    signal.removeEventListener('abort', stop);
  }

  const lease = await competingLease;
  if (lease !== undefined) throw new RivalControllerError(lease, namespace);
}

function readPolicy(policy: NonNullable<ControllerOptions['policy']>, pool: string): PoolPolicy {
  const poolPolicy = typeof policy === 'function' ? policy(pool) : policy;
  refuseInvalidPolicy(poolPolicy);
  return poolPolicy;
}

function refuseInvalidPolicy(policy: PoolPolicy): void {
  refuseTypos('runPoolController', policy);
  refuseCommands('runPoolController', policy);
  if (policy.drainPodSelector !== undefined) {
    throw new TypeError(
      "runPoolController: policy.drainPodSelector is not allowed for Gardener's pools.",
    );
  }
  requireKnownPolicyKeys(policy);
}

/** Logs what the caches have found. A namespace without pools is valid, but usually a mistake. */
async function logWhenSynced(log: Logger, caches: Caches, namespace: string): Promise<void> {
  const synced = await Promise.all(Object.values({ ...caches }).map((cache) => cache.synced));
  if (!synced.every(Boolean)) return;

  const deployments = caches.deployments.list().filter(({ isInPlace }) => isInPlace);
  const pools = new Set(deployments.map(({ poolKey }) => poolKey));
  log.info({ namespace, pools: pools.size, nodes: caches.nodes.list().length }, 'Watching pools');
}
