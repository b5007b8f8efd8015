// Runs the controller's loop for one pool, on behalf of `runConductor` and `runNodeRollout`. It
// connects the loop to the caller's callbacks and probes, and ends it.
import {
  type Check,
  type Clock,
  type EventRecorder,
  type KubeClient,
  type Metrics,
  silentLogger,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type { NodeObjects, PoolPolicy } from '@gardener-inplace/rollout';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import { createDrainCheckPodReader } from '../loop/cached-objects.js';
import type { ClusterCaches } from '../loop/cluster-caches.js';
import { createLoop, type LoopOptions } from '../loop/loop.js';
import { isListing } from '../loop/outage.js';
import { deletionWarnings, namespaceWarnings } from '../loop/pool-status.js';
import { withCompleteWrites } from './complete-writes.js';
import { createNodePoolDriver, type DriverOptions } from './driver.js';
import { describeErrorForLog } from './error-text.js';
import { FailureHandler } from './failures.js';
import type { NodePoolKind, NodePoolPlan } from './pool-kind.js';
import { drainCheckObjects } from './reader.js';
import { RunEnding } from './run-ending.js';
import { createNewWarningFilter } from './warnings.js';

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

/** The parts of a run that the loop and its driver report to. */
interface Run<PoolPlan extends NodePoolPlan, Snapshot> {
  readonly options: NodePoolOptions<PoolPlan, Snapshot>;
  readonly policy: PoolPolicy;
  readonly clock: Clock;
  readonly onWarning: (text: string) => void;
  readonly ending: RunEnding<PoolPlan>;
  readonly failures: FailureHandler;
  readonly liveness: Liveness;
}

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
  const { clock = systemClock, onWarning = () => undefined } = options;
  // This throws for an invalid policy, before any request is sent.
  resolvePolicy(kind.policy);
  for (const warning of deletionWarnings(kind.policy)) onWarning(warning);

  const ending = new RunEnding<PoolPlan>(signal);
  const liveness = new Liveness(clock);
  const failures = new FailureHandler({
    pool: kind.pool,
    clock,
    isDryRun: options.dryRun !== undefined,
    ending,
    isBusy: () => options.isBusy?.() ?? false,
    onWarning,
  });
  const run = { options, policy: kind.policy, clock, onWarning, ending, failures, liveness };

  const loop = createLoop(buildLoopOptions(run, signal));
  const driver = createNodePoolDriver(loop, kind, buildDriverOptions(run, loop.caches));
  loop.enqueue(kind.pool);
  options.onWatching?.({ live: () => liveness.whyNotLive(), ready: () => failures.whyNotReady() });

  const stop = (): void => ending.stop();
  signal.addEventListener('abort', stop);
  try {
    if (!signal.aborted) await loop.run(driver, ending.signal, ending.signal);
  } finally {
    signal.removeEventListener('abort', stop);
    liveness.onLoopEnded();
  }
  return ending.planOrThrow();
}

function buildLoopOptions<PoolPlan extends NodePoolPlan, Snapshot>(
  { options, clock, onWarning, ending, failures, liveness }: Run<PoolPlan, Snapshot>,
  callerSignal: AbortSignal,
): LoopOptions {
  return {
    target: withCompleteWrites(options.target, options.dryRun),
    readPod: createDrainCheckPodReader(),
    log: silentLogger,
    clock,
    metrics: options.metrics,
    recorder: options.dryRun === undefined ? options.recorder : undefined,
    settleMilliseconds,
    calling: {
      allowCommands: options.allowCommands,
      describeTarget: options.describeTarget,
      // The loop calls this outside a reconcile, where an error would end the process.
      onAnswer(...args) {
        try {
          options.onAnswer?.(...args);
        } catch (error) {
          ending.endWithError(error);
        }
      },
      ending: { interrupted: callerSignal, onWarning },
    },
    // The failure handler decides when to stop waiting, by the length of the outage.
    syncTimeoutMilliseconds: Infinity,
    onRefused: (what, loss) => onWarning(`may not list ${what}, so ${loss}`),
    onHandlerError(error) {
      try {
        onWarning(`an object could not be handled: ${describeErrorForLog(error)}`);
      } catch (errorOfCallback) {
        ending.endWithError(errorOfCallback);
      }
    },
    isStatusFinal: () =>
      ending.hasEndedWith('plan') || (ending.hasEndedWith('error') && failures.hasFailingRead()),
    onReconciled: () => liveness.onPassEnded(),
  };
}

function buildDriverOptions<PoolPlan extends NodePoolPlan, Snapshot>(
  { options, policy, onWarning, ending, failures }: Run<PoolPlan, Snapshot>,
  caches: ClusterCaches,
): DriverOptions<PoolPlan, Snapshot> {
  const isDryRun = options.dryRun !== undefined;
  const objectsOf: ObjectsOf = (nodes) => drainCheckObjects(caches, nodes);
  const warnIfNew = createNewWarningFilter(onWarning);
  return {
    isFinal: options.isFinal ?? (() => false),
    isDryRun,
    onStart(plan) {
      // A user must see these warnings before confirming the rollout.
      warnIfNew(namespaceWarnings(caches, policy));
      return options.onStart?.(plan, objectsOf);
    },
    onPlan(plan, { lease }) {
      if (lease !== undefined) failures.onLeaseSeen();
      warnIfNew(namespaceWarnings(caches, policy));
      options.onPlan?.(plan, objectsOf);
    },
    onStep: (step, refusal) => failures.onStep(step, refusal),
    onApplied(plan, snapshot) {
      failures.onPassSucceeded();
      options.onApplied?.(plan, snapshot);
      if (isDryRun) ending.endWithPlan(plan);
    },
    onFinal: (plan) => ending.endWithPlan(plan),
    onStandBy: () => failures.onPassSucceeded(),
    onInterrupted: (cause) => failures.onInterrupted(cause),
    onFailure(error, source) {
      const isStillListing = source === 'first-list' && isListing(Object.values({ ...caches }));
      if (isStillListing) failures.onListProgress();
      // One broken watch is routine. If it stays broken, the next pass fails.
      if (source !== 'watch') failures.onFailure(error);
    },
  };
}

/** Answers the liveness probe. */
class Liveness {
  /**
   * In monotonic milliseconds. Undefined until the first pass has ended, because the first lists of
   * a large cluster may take longer than any limit.
   */
  private lastPassAt: number | undefined;

  constructor(private readonly clock: Clock) {}

  whyNotLive(): string | undefined {
    if (this.lastPassAt === undefined) return undefined;
    const isStuck = this.clock.monotonic() - this.lastPassAt > stuckMilliseconds;
    return isStuck ? 'no reconcile has finished for 10 minutes' : undefined;
  }

  onPassEnded(): void {
    this.lastPassAt = this.clock.monotonic();
  }

  /** The caller may go on to wait for its updates, and must not be restarted for that. */
  onLoopEnded(): void {
    this.lastPassAt = undefined;
  }
}
