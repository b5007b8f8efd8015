import { requireOptions } from '@gardener-inplace/api';
import {
  type Check,
  type Clock,
  type EventRecorder,
  type KubeClient,
  type KubeError,
  type Metrics,
  silentLogger,
  StartError,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type { ConductorPlan, ConductorSnapshot, ConductorWrite, NodeObjects, PoolPolicy } from '@gardener-inplace/state-machine';
import { createDrainCheckPodReader } from '../loop/cached-objects.js';
import { createLoop } from '../loop/loop.js';
import { drainCheckObjects } from '../loop/node-pool.js';
import { createOutage, mayPass, outageMilliseconds } from '../loop/outage.js';
import type { Refusal } from '../loop/perform.js';
import { createManualDriver } from './driver.js';
import { createObserver } from './observe.js';

/** The pool that `runConductor` rolls, when it ends, and where it reports. */
export interface ConductorOptions {
  /** API server that holds Nodes and Pods. */
  readonly target: KubeClient;
  /** Value of the node label `worker.gardener.cloud/pool`. The pool must be manual. */
  readonly pool: string;
  /** The limit and the rollout policy. Default: one node at a time. */
  readonly policy?: PoolPolicy | undefined;
  /** Whether to end with this plan. Default: never, so the pool is rolled whenever it has candidates. */
  readonly isFinal?: ((plan: ConductorPlan) => boolean) | undefined;
  /** Applies one plan without storing anything, and retries nothing. `server` sends the writes as dry runs. Default: off. */
  readonly dryRun?: 'client' | 'server' | undefined;
  /** Pass a `createServerClock()` so that a wrong clock cannot shorten a soak. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** Records Kubernetes Events on the nodes and on the pool's Lease. Default: none are recorded. */
  readonly recorder?: EventRecorder | undefined;
  /** Registry for the same metrics as those of `runPoolController`. Default: none are collected. */
  readonly metrics?: Metrics | undefined;
  /** Called once when the caches start, with the checks for a liveness and a readiness probe. */
  readonly onWatching?: ((checks: { readonly live: Check; readonly ready: Check }) => void) | undefined;
  /**
   * Awaited before the first write, for example to ask for confirmation. A KubeError is retried; any other rejection ends the conductor.
   * `objectsOf` returns what `checkDrain` needs for some nodes.
   */
  readonly onStart?: ((plan: ConductorPlan, objectsOf: (nodes: readonly string[]) => NodeObjects) => Promise<void> | void) | undefined;
  /** Called before the writes of each plan, with the same arguments as `onStart`. */
  readonly onPlan?: ((plan: ConductorPlan, objectsOf: (nodes: readonly string[]) => NodeObjects) => void) | undefined;
  /** Called after each write that the server accepted. */
  readonly onWrite?: ((write: ConductorWrite) => void) | undefined;
  /** Called when a plan has been applied completely. The snapshot holds only the objects that concern the pool. */
  readonly onApplied?: ((plan: ConductorPlan, snapshot: ConductorSnapshot) => void) | undefined;
  /** Called with a sentence about trouble that the conductor waits out or works around. The same one may come many times. */
  readonly onWarning?: ((text: string) => void) | undefined;
}

/** Changes come in bursts; one pass handles them all. */
const settleMilliseconds = 250;
/** A pass ends at least every 30 seconds. */
const stuckMilliseconds = 10 * 60_000;
/** A server that answers reads has loaded its roles, or is about to. */
const neverAllowedMilliseconds = 3000;

/**
 * Selects the nodes of a manual pool, a few at a time, as `kubectl inplace roll` does. It needs no Machine objects. Resolves with the
 * first final plan, or with undefined once the signal aborts. A write that is on its way is not aborted.
 *
 * @throws KubeError if requests have failed for ten minutes or one is invalid; StartError `LEASE_MISSING` if the pool's Lease does not
 * exist and may not be created.
 * @example await runConductor({ target: client, pool: 'gpu', policy: { maxUnavailable: 2 }, isFinal: ({ state }) => state === 'done' }, signal);
 */
export async function runConductor(options: ConductorOptions, signal: AbortSignal): Promise<ConductorPlan | undefined> {
  requireOptions('runConductor', options, ['target', 'pool']);
  const { pool, policy = {}, dryRun, clock = systemClock, metrics, onWarning = () => undefined } = options;
  const stopping = new AbortController();
  const stop = (): void => stopping.abort();
  let end: { readonly plan: ConductorPlan } | { readonly error: unknown } | undefined;
  const endWith = (outcome: NonNullable<typeof end>): void => {
    // Stopping makes running requests fail.
    if ('plan' in outcome || !signal.aborted) end ??= outcome;
    stop();
  };

  const outage = createOutage(clock);
  let unready: string | undefined = 'the pool has not been read yet';
  let lastPass: number | undefined;
  let hasSeenLease = false;

  function waitOut(error: KubeError | StartError, text: string, patience = outageMilliseconds): void {
    if (stopping.signal.aborted || dryRun !== undefined || outage.failed() >= patience) return endWith({ error });
    unready = error instanceof StartError ? error.facts.detail : `a request failed (${error.reason})`;
    onWarning(`${text}; retrying`);
  }

  const onFailure = (error: unknown): void => (mayPass(error) ? waitOut(error, error.message) : endWith({ error }));

  function onRefused({ purpose, verb, object }: ConductorWrite, { error, isOvertaken }: Refusal): void {
    if (dryRun !== undefined) return endWith({ error });
    if (isOvertaken || error === undefined) return;
    // The driver goes on without a node that refuses every write.
    if (purpose !== 'record') return onWarning(`node/${object.name}: ${error.message}; retrying`);
    if (verb !== 'create' || error.code !== 403) return onFailure(error);
    const detail = `the Lease ${object.namespace}/${object.name} ${hasSeenLease ? 'is gone' : 'does not exist'} and may not be created`;
    const help = "apply the conductor's manifests again, or create an empty Lease with that name";
    const missing = new StartError('LEASE_MISSING', { where: `pool ${pool}`, detail, help });
    waitOut(missing, `${detail}; ${help}`, hasSeenLease ? outageMilliseconds : neverAllowedMilliseconds);
  }

  const loop = createLoop({
    target: withCompleteWrites(options.target, dryRun),
    readPod: createDrainCheckPodReader(),
    log: silentLogger,
    clock,
    metrics,
    settleMilliseconds,
    // The outage decides when to give up.
    syncTimeoutMilliseconds: Infinity,
    onVolumesRefused: () => onWarning('may not list PersistentVolumes, so pods that are tied to their node are not noticed'),
    onReconciled: () => void (lastPass = clock.monotonic()),
  });
  const observer = createObserver(pool, dryRun === undefined ? options.recorder : undefined, loop.metrics);
  const objectsOf = (nodes: readonly string[]): NodeObjects => drainCheckObjects(loop.caches, nodes);
  const driver = createManualDriver(loop, {
    pool,
    policy,
    isFinal: options.isFinal ?? (() => false),
    onStart: ({ plan }) => options.onStart?.(plan, objectsOf),
    onPlan({ plan, snapshot }) {
      hasSeenLease ||= snapshot.lease !== undefined;
      options.onPlan?.(plan, objectsOf);
    },
    onWrite(write, planned) {
      hasSeenLease ||= write.purpose === 'record';
      observer.written(write, planned);
      options.onWrite?.(write);
    },
    onRefused,
    onApplied(planned) {
      outage.end();
      unready = undefined;
      observer.applied(planned);
      options.onApplied?.(planned.plan, planned.snapshot);
      if (dryRun !== undefined) endWith(planned);
    },
    onFinal: (plan) => endWith({ plan }),
    // One broken watch is routine. If it stays broken, the next pass fails.
    onFailure: (error, source) => (source === 'watch' ? undefined : onFailure(error)),
  });

  // The first lists of a large cluster may take longer than any limit, so the time counts from the first pass.
  const isStuck = (): boolean => lastPass !== undefined && clock.monotonic() - lastPass > stuckMilliseconds;
  options.onWatching?.({ live: () => (isStuck() ? 'no pass has ended for 10 minutes' : undefined), ready: () => unready });
  signal.addEventListener('abort', stop);
  try {
    if (!signal.aborted) await loop.run(driver, stopping.signal, stopping.signal);
  } finally {
    signal.removeEventListener('abort', stop);
  }
  if (end !== undefined && 'error' in end) throw end.error;
  return end?.plan;
}

/** A write that is aborted on its way might be applied without being reported. */
function withCompleteWrites(client: KubeClient, mode: ConductorOptions['dryRun']): KubeClient {
  const [dryRun, skipped] = [mode === 'server', mode === 'client' ? Promise.resolve({} as never) : undefined];
  return {
    ...client,
    create: (resource, object, call) => skipped ?? client.create(resource, object, { ...call, signal: undefined, dryRun }),
    patch: (resource, object, patch, call) => skipped ?? client.patch(resource, object, patch, { ...call, signal: undefined, dryRun }),
  };
}
