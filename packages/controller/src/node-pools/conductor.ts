// `runConductor` and its options: runs the loop for a Shoot's manual pool, and takes its marks back
// when it ends.
import { marks } from '@gardener-inplace/api';
import { refuseMisspeltOptions, requireOptions } from '@gardener-inplace/api/internal';
import {
  type Check,
  type Clock,
  type EventRecorder,
  type KubeClient,
  type Metrics,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type {
  Call,
  CallAnswer,
  ConductorPlan,
  ConductorSnapshot,
  ConductorWrite,
  NodeObjects,
  PoolPolicy,
} from '@gardener-inplace/rollout';
import { findAwaitedDrains } from '@gardener-inplace/rollout/internal';
import { refuseCommands, refuseTypos } from '../calls/policy.js';
import { ConductorRights } from './conductor-rights.js';
import { isLabel } from './labels.js';
import { createManualPool } from './manual-pool.js';
import { runNodePool } from './run.js';
import { UnusedMarks } from './unused-marks.js';

/** The pool that `runConductor` rolls, when it ends, and where it reports. */
export interface ConductorOptions {
  /** API server that holds Nodes and Pods. */
  readonly target: KubeClient;
  /** Value of the node label `worker.gardener.cloud/pool`. The pool must be manual. */
  readonly pool: string;
  /** The limit and the rollout policy. Default: one node at a time. */
  readonly policy?: PoolPolicy | undefined;
  /**
   * Whether checks and hooks may be commands. They run as this process, so set it only if you trust
   * the policy. Default: false.
   */
  readonly allowCommands?: boolean | undefined;
  /**
   * Returns what the nodes are updated to, which a conductor cannot see. It is asked before each
   * hook. Default: hooks get no target.
   */
  readonly describeTarget?: (() => Promise<string | undefined>) | undefined;
  /**
   * Whether to end with this plan, once its drains are over. Default: never, so the pool is rolled
   * whenever it has candidates.
   */
  readonly isFinal?: ((plan: ConductorPlan) => boolean) | undefined;
  /**
   * Applies one plan without storing, calling or retrying anything. `server` sends the writes as
   * dry runs. Default: off.
   */
  readonly dryRun?: 'client' | 'server' | undefined;
  /**
   * Pass a `createServerClock()` so that a wrong clock cannot shorten a soak. Default: the system
   * clock.
   */
  readonly clock?: Clock | undefined;
  /**
   * Records Kubernetes Events on the nodes and on the pool's Lease. Default: none are recorded.
   *
   * Await its `stop()` before you close the client.
   */
  readonly recorder?: EventRecorder | undefined;
  /**
   * Registry for the same metrics as those of `runPoolController`. Default: none are collected.
   *
   * Create a new one for each call. A second call with the same registry rejects, because the names
   * are taken. With several pools, serve each registry on its own port or path.
   */
  readonly metrics?: Metrics | undefined;
  /** Called once when the caches start, with the checks for a liveness and a readiness probe. */
  readonly onWatching?:
    | ((checks: { readonly live: Check; readonly ready: Check }) => void)
    | undefined;
  /**
   * Awaited before the first write, for example to ask for confirmation. A KubeError is retried;
   * any other rejection ends the conductor. `objectsOf` returns what `checkDrain` needs for some
   * nodes, except what it needs to look for free capacity.
   */
  readonly onStart?:
    | ((
        plan: ConductorPlan,
        objectsOf: (nodes: readonly string[]) => NodeObjects,
      ) => Promise<void> | void)
    | undefined;
  /** Called before the writes of each plan, with the same arguments as `onStart`. */
  readonly onPlan?:
    | ((plan: ConductorPlan, objectsOf: (nodes: readonly string[]) => NodeObjects) => void)
    | undefined;
  /**
   * Called after each write that the server accepted. Evictions are left out, here and in the plans
   * of the other callbacks.
   */
  readonly onWrite?: ((write: ConductorWrite) => void) | undefined;
  /**
   * Called when a plan has been applied completely. The snapshot holds only the objects that
   * concern the pool.
   */
  readonly onApplied?: ((plan: ConductorPlan, snapshot: ConductorSnapshot) => void) | undefined;
  /**
   * Called after each hook, and when a check fails, fails differently or passes again. `output` is
   * the end of what a failed command has printed, without secrets.
   */
  readonly onAnswer?:
    | ((call: Call, answer: CallAnswer, output: string | undefined) => void)
    | undefined;
  /**
   * Called with a sentence about a problem that the conductor waits out or works around. The same
   * one may come many times.
   */
  readonly onWarning?: ((text: string) => void) | undefined;
}

/**
 * Drains and selects the nodes of a manual pool, a few at a time, as `kubectl inplace roll` does.
 * Without the right to evict pods it only selects them. It needs no Machine objects. Resolves with
 * the first final plan, or with undefined once the signal aborts. A write that is on its way is not
 * aborted. However it ends, it first gives back the nodes that it has closed or cordoned and not
 * yet selected.
 *
 * @throws KubeError if requests have failed for ten minutes or one is invalid; StartError
 *   `LEASE_MISSING` if the pool's Lease does not exist and may not be created; TypeError if an
 *   option is invalid.
 * @example
 * await runConductor(
 *   {
 *     target: client,
 *     pool: 'gpu',
 *     policy: { maxUnavailable: 2 },
 *     isFinal: ({ state }) => state === 'done',
 *   },
 *   signal,
 * );
 */
export async function runConductor(
  options: ConductorOptions,
  signal: AbortSignal,
): Promise<ConductorPlan | undefined> {
  requireValidOptions(options);

  const { target, pool, policy = {}, dryRun, clock = systemClock, onWrite, onWarning } = options;
  const rights = new ConductorRights({ target, clock, dryRun, onWarning });
  const unusedMarks = new UnusedMarks({ target, pool, dryRun, onWrite, onWarning });
  const onPlan: ConductorOptions['onPlan'] = (plan, objectsOf) => {
    unusedMarks.noteWritesBegin();
    options.onPlan?.(plan, objectsOf);
  };
  try {
    return await runNodePool(
      createManualPool({ pool, policy, dryRun, onWrite, rights, unusedMarks }),
      { ...options, onPlan, isFinal: finalAfterDrains(options) },
      signal,
    );
  } finally {
    await unusedMarks.withdraw();
  }
}

const optionNames: readonly (keyof ConductorOptions)[] = [
  'target',
  'pool',
  'policy',
  'allowCommands',
  'describeTarget',
  'isFinal',
  'dryRun',
  'clock',
  'recorder',
  'metrics',
  'onWatching',
  'onStart',
  'onPlan',
  'onWrite',
  'onApplied',
  'onAnswer',
  'onWarning',
];

/** @throws TypeError for the first mistake. */
function requireValidOptions(options: ConductorOptions): void {
  requireOptions('runConductor', options, ['target', 'pool']);
  refuseMisspeltOptions('runConductor', options, optionNames);
  const { pool, dryRun = 'client' } = options;
  if (pool === '' || !isLabel([marks.pool, pool])) {
    throw new TypeError('runConductor: "pool" must be the name of one pool.');
  }
  if (dryRun !== 'client' && dryRun !== 'server') {
    throw new TypeError('runConductor: "dryRun" must be "client" or "server".');
  }

  const policy = options.policy ?? {};
  refuseTypos('runConductor', policy);
  if (options.allowCommands !== true) {
    refuseCommands('runConductor', policy, 'use a url instead, or set "allowCommands"');
  }
}

/** Wraps the caller's `isFinal`, so that a plan is final only once the running drains are over. */
function finalAfterDrains({ isFinal }: ConductorOptions): (plan: ConductorPlan) => boolean {
  let awaitedDrains: readonly string[] | undefined;
  return (plan) => {
    awaitedDrains = isFinal?.(plan) ? findAwaitedDrains(plan, awaitedDrains) : undefined;
    return awaitedDrains?.length === 0;
  };
}
