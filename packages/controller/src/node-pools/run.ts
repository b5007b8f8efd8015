// Runs the controller's loop for one pool, on behalf of `runConductor` and `runNodeRollout`. It
// connects the loop to the caller's callbacks and probes, and ends it.
import {
  type Check,
  type Clock,
  type EventRecorder,
  type KubeClient,
  type Metrics,
  type Resource,
  silentLogger,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type { NodeObjects } from '@gardener-inplace/rollout';
import { createDrainCheckPodReader } from '../loop/cached-objects.js';
import { createLoop, type LoopOptions } from '../loop/loop.js';
import { isListing } from '../loop/outage.js';
import { deletionWarnings, namespaceWarnings } from '../loop/pool-status.js';
import { createNodePoolDriver } from './driver.js';
import { createFailureHandler } from './failures.js';
import type { NodePoolKind, NodePoolPlan } from './pool-kind.js';
import { drainCheckObjects } from './reader.js';

type ObjectsOf = (nodes: readonly string[]) => NodeObjects;

/** `ConductorOptions` describes these. */
interface NodePoolOptions<PoolPlan extends NodePoolPlan, Snapshot> extends NonNullable<
  LoopOptions['calling']
> {
  readonly target: KubeClient;
  readonly isFinal?: ((plan: PoolPlan) => boolean) | undefined;
  readonly dryRun?: 'client' | 'server' | undefined;
  readonly clock?: Clock | undefined;
  readonly recorder?: EventRecorder | undefined;
  readonly metrics?: Metrics | undefined;
  readonly onWatching?:
    | ((checks: { readonly live: Check; readonly ready: Check }) => void)
    | undefined;
  readonly onStart?: ((plan: PoolPlan, objectsOf: ObjectsOf) => Promise<void> | void) | undefined;
  readonly onPlan?: ((plan: PoolPlan, objectsOf: ObjectsOf) => void) | undefined;
  readonly onApplied?: ((plan: PoolPlan, snapshot: Snapshot) => void) | undefined;
  readonly onWarning?: ((text: string) => void) | undefined;
  /** While this returns true, an outage may last any time. */
  readonly isBusy?: (() => boolean) | undefined;
}

type Ending<PoolPlan> = { readonly plan: PoolPlan } | { readonly error: unknown };

/** Changes come in bursts, so a pass waits this long to handle them all at once. */
const settleMilliseconds = 250;
/** A healthy loop ends a pass at least every 30 seconds. */
const stuckMilliseconds = 10 * 60_000;

/**
 * Runs the loop for one pool until a plan is final, the signal aborts, or an outage has lasted too
 * long.
 */
export async function runNodePool<PoolPlan extends NodePoolPlan, Snapshot>(
  kind: NodePoolKind<PoolPlan, Snapshot>,
  options: NodePoolOptions<PoolPlan, Snapshot>,
  signal: AbortSignal,
): Promise<PoolPlan | undefined> {
  const {
    dryRun,
    clock = systemClock,
    metrics,
    allowCommands,
    describeTarget,
    onWarning = () => undefined,
  } = options;
  for (const warning of deletionWarnings(kind.policy)) onWarning(warning);

  const stopping = new AbortController();
  const stop = (): void => stopping.abort();
  let ending: Ending<PoolPlan> | undefined;
  function endWith(outcome: Ending<PoolPlan>): void {
    // The caller's signal makes running requests fail, and those errors do not count.
    if ('plan' in outcome || !signal.aborted) ending ??= outcome;
    stop();
  }

  const failures = createFailureHandler({
    pool: kind.pool,
    clock,
    isDryRun: dryRun !== undefined,
    stopping: stopping.signal,
    isBusy: () => options.isBusy?.() ?? false,
    onWarning,
    endWithError: (error) => endWith({ error }),
  });
  let hasWarnedOfFailingRead = false;
  function onPassed(): void {
    failures.onPassed();
    hasWarnedOfFailingRead = false;
  }

  // The loop calls this outside a reconcile, where an error would end the process.
  const onAnswer: typeof options.onAnswer = (...args) => {
    try {
      options.onAnswer?.(...args);
    } catch (error) {
      endWith({ error });
    }
  };

  let lastPassAt: number | undefined;
  const loop = createLoop({
    target: withCompleteWrites(options.target, dryRun),
    readPod: createDrainCheckPodReader(),
    log: silentLogger,
    clock,
    metrics,
    recorder: dryRun === undefined ? options.recorder : undefined,
    settleMilliseconds,
    calling: {
      allowCommands,
      describeTarget,
      onAnswer,
      ending: { interrupted: signal, onWarning },
    },
    // The failure handler decides when to stop waiting, by the length of the outage.
    syncTimeoutMilliseconds: Infinity,
    onRefused: (what, loss) => onWarning(`may not list ${what}, so ${loss}`),
    isStatusFinal: () => ending !== undefined && ('plan' in ending || hasWarnedOfFailingRead),
    onReconciled: () => {
      lastPassAt = clock.monotonic();
    },
  });
  const objectsOf: ObjectsOf = (nodes) => drainCheckObjects(loop.caches, nodes);

  let lastNamespaceWarnings: readonly string[] = [];
  function warnOfNamespaces(): void {
    const previous = lastNamespaceWarnings;
    lastNamespaceWarnings = namespaceWarnings(loop.caches, kind.policy);
    for (const warning of lastNamespaceWarnings) {
      if (!previous.includes(warning)) onWarning(warning);
    }
  }

  const driver = createNodePoolDriver(loop, kind, {
    isFinal: options.isFinal ?? (() => false),
    isDryRun: dryRun !== undefined,
    onStart(plan) {
      // A user must see these warnings before confirming the rollout.
      warnOfNamespaces();
      return options.onStart?.(plan, objectsOf);
    },
    onPlan(plan, { lease }) {
      if (lease !== undefined) failures.onLeaseSeen();
      warnOfNamespaces();
      options.onPlan?.(plan, objectsOf);
    },
    onStep: failures.onStep,
    onApplied(plan, snapshot) {
      onPassed();
      options.onApplied?.(plan, snapshot);
      if (dryRun !== undefined) endWith({ plan });
    },
    onFinal: (plan) => endWith({ plan }),
    onStandBy: onPassed,
    onInterrupted(cause) {
      if (!hasWarnedOfFailingRead) onWarning(cause);
      hasWarnedOfFailingRead = true;
    },
    onFailure(error, source) {
      const isStillListing =
        source === 'first-list' && isListing(Object.values({ ...loop.caches }));
      if (isStillListing) failures.endOutage();
      // One broken watch is routine. If it stays broken, the next pass fails.
      if (source !== 'watch') failures.onFailure(error);
    },
  });
  loop.enqueue(kind.pool);

  // The first lists of a large cluster may take longer than any limit, so the time counts from the
  // first pass.
  const isStuck = (): boolean =>
    lastPassAt !== undefined && clock.monotonic() - lastPassAt > stuckMilliseconds;
  options.onWatching?.({
    live: () => (isStuck() ? 'no reconcile has finished for 10 minutes' : undefined),
    ready: () => failures.whyNotReady(),
  });

  signal.addEventListener('abort', stop);
  try {
    if (!signal.aborted) await loop.run(driver, stopping.signal, stopping.signal);
  } finally {
    signal.removeEventListener('abort', stop);
    // The caller may now wait for its updates, and must not be restarted for that.
    lastPassAt = undefined;
  }

  if (ending !== undefined && 'error' in ending) throw ending.error;
  return ending?.plan;
}

/** An access review is sent with `create`, but it is a question and stores nothing. */
const isReview = ({ group }: Resource): boolean => group === 'authorization.k8s.io';

/**
 * Wraps a client so that its writes ignore their signals, and follow the mode of a dry run. A write
 * that is aborted on its way might be applied without being reported. Evictions keep their signals,
 * because they are not reported and may hang.
 */
function withCompleteWrites(client: KubeClient, mode: 'client' | 'server' | undefined): KubeClient {
  const dryRun = mode === 'server';
  const skippedWrite = mode === 'client' ? Promise.resolve({} as never) : undefined;
  return {
    ...client,
    create(resource, object, call) {
      if (isReview(resource)) return client.create(resource, object, call);
      return (
        skippedWrite ?? client.create(resource, object, { ...call, signal: undefined, dryRun })
      );
    },
    patch: (resource, object, patch, call) =>
      skippedWrite ?? client.patch(resource, object, patch, { ...call, signal: undefined, dryRun }),
    delete: (resource, object, call) =>
      skippedWrite ?? client.delete(resource, object, { ...call, signal: undefined, dryRun }),
    evict: (pod, call) => skippedWrite ?? client.evict(pod, { ...call, dryRun }),
  };
}
