// The reconciler of one pool. It lets the pool's driver make a plan, applies the plan's steps, and
// says when to requeue the pool. Everything that it remembers between reconciles is safe to lose.
import {
  readReplicas,
  type ReconcileContext,
  type ReconcileResult,
} from '@gardener-inplace/kube-runtime';
import type { Heartbeats } from '@gardener-inplace/rollout';
import { awaitedWorkloads } from '@gardener-inplace/rollout/reading';
import type { PoolCalls } from '../calls/pool-calls.js';
import { freeSlotIntervalMilliseconds, StepApplier, type StepApplierOptions } from './apply-steps.js';
import type { PodReader } from './cached-objects.js';
import type { Enqueue } from './cluster-caches.js';
import {
  type Facts,
  type LoopDriver,
  type LoopPlan,
  lostEventRequeueMilliseconds,
  type Pass,
  type PoolView,
  type Step,
  type Work,
} from './driver.js';
import type { EvictionMemory } from './eviction-memory.js';
import { createFailingReads } from './failing-reads.js';
import { FaultyNodes } from './faulty-nodes.js';
import type { HeartbeatReader } from './heartbeats.js';
import { createLiveRead } from './live-nodes.js';
import type { PoolWrites } from './own-writes.js';
import type { Refusal } from './perform.js';

/** Reconciles one pool. A rejection makes the work queue retry with its own backoff. */
export type Reconciler = (context: ReconcileContext) => Promise<ReconcileResult>;

interface ReconcilerOptions extends StepApplierOptions {
  readonly ownWrites: PoolWrites;
  readonly evictions: EvictionMemory;
  readonly heartbeats: HeartbeatReader;
  readonly enqueue: Enqueue;
  readonly readPod: PodReader;
  readonly calls: PoolCalls;
  /** Whether a log, a recorder or metrics use the pool's status, which is costly to compute. */
  readonly isStatusNeeded: boolean;
  /** Called when the pool is gone, so that the loop can drop this reconciler. */
  readonly onGone: () => void;
}

/** The first retry is quick, because the watch soon delivers the change that caused a conflict. */
const shortestRetryMilliseconds = 20;
const longestRetryMilliseconds = 30_000;

export function createReconciler(
  pool: string,
  driver: LoopDriver,
  options: ReconcilerOptions,
): Reconciler {
  const { target, ownWrites, heartbeats, calls, clock, metrics, events } = options;
  const faultyNodes = new FaultyNodes(clock, (node, cause) => events.unwritable(node, cause));
  const failingReads = createFailingReads(clock);
  const applier = new StepApplier(pool, driver, faultyNodes, options);
  /** The number of consecutive reconciles in which a write was refused. */
  let refusedReconciles = 0;
  /** The work for which the kubelets' heartbeats are read. Undefined while the pool is idle. */
  let activeWork: Work | undefined;

  async function reconcile({ signal }: ReconcileContext): Promise<ReconcileResult> {
    // A plan from a cache that lacks our last writes would repeat them.
    if (ownWrites.isBehind()) return requeueAfter(lostEventRequeueMilliseconds);

    const wasIdle = activeWork === undefined;
    const pass = createPass(signal, wasIdle ? undefined : await readHeartbeats(signal));
    const plan = await makePlan(pass);
    if (plan.work !== undefined) {
      activeWork = heartbeats.areNeeded(plan.work) ? plan.work : undefined;
    }
    // This plan has found work, but was made without heartbeats. The next one will have them.
    if (wasIdle && activeWork !== undefined) return requeueAfter(0);

    const steps = plan.begin();
    const skippedNodes = Object.keys(pass.facts().unwritable);
    const view = publishStatus(plan, steps);
    const { applied, refusals, isRecordStored } = await applier.apply(steps, {
      signal,
      skippedNodes,
      onRecordStored: () => {
        if (view !== undefined) events.planned(view, steps);
      },
    });
    if (isRecordStored) startDueCalls(plan, pass);
    const requestedDelay = await plan.end({ applied, isRefused: refusals.length > 0 });

    if (refusals.length > 0) return backOff(refusals);
    refusedReconciles = 0;
    scheduleHeartbeatRead(plan);
    return requeueAfter(Math.min(requestedDelay ?? Infinity, delayForSkippedNodes(skippedNodes)));
  }

  async function readHeartbeats(signal: AbortSignal): Promise<Heartbeats | undefined> {
    try {
      return await heartbeats.read(signal);
    } catch (error) {
      await reportFailedRead(error, 'list the Leases in kube-node-lease', signal);
      throw error;
    }
  }

  function createPass(signal: AbortSignal, currentHeartbeats: Heartbeats | undefined): Pass {
    let facts: Facts | undefined;
    return {
      signal,
      facts: () => {
        facts ??= collectFacts(currentHeartbeats);
        return facts;
      },
      replicas: (snapshot) => readReplicas(target, awaitedWorkloads(snapshot), { signal }),
    };
  }

  function collectFacts(currentHeartbeats: Heartbeats | undefined): Facts {
    const now = new Date(clock.now());
    return {
      now,
      evictions: options.evictions.answers(now),
      answers: calls.answers(pool),
      unwritable: faultyNodes.unwritable(),
      heartbeats: currentHeartbeats,
    };
  }

  /** Plans from the caches, and again from the server if the plan relies on the health of nodes. */
  async function makePlan(pass: Pass): Promise<LoopPlan> {
    try {
      let plan = await driver.plan(pool, pass);
      const { reliesOn } = plan;
      if (reliesOn !== undefined && reliesOn.nodes.length > 0) {
        const liveRead = createLiveRead(target, options.readPod, reliesOn.nodes, pass.signal);
        plan = await reliesOn.replan(liveRead);
      }
      failingReads.succeeded();
      return plan;
    } catch (error) {
      await reportFailedRead(error, "read the pool's objects", pass.signal);
      throw error;
    }
  }

  /** Once reads have kept failing, says so in the metrics, in an Event and in the pool's status. */
  async function reportFailedRead(
    error: unknown,
    attemptedRead: string,
    signal: AbortSignal,
  ): Promise<void> {
    const interruption = failingReads.failed(error, attemptedRead);
    if (interruption === undefined) return;

    const report = driver.interrupted(pool, interruption);
    if (report === undefined) {
      // The pool is gone. The next plan needs no heartbeats to see that.
      activeWork = undefined;
      return;
    }

    metrics?.setInterrupted(pool, interruption);
    if (interruption.needsPerson) events.interrupted(report.regarding, interruption.blocker);
    try {
      await applier.apply(report.steps ?? [], { signal, skippedNodes: [] });
    } catch {
      // Writes are likely to fail too. The caller throws the error of the read instead.
    }
  }

  /** Updates the pool's metrics. Returns the view from which to record Events, if there is one. */
  function publishStatus(plan: LoopPlan, steps: readonly Step[]): PoolView | undefined {
    if (plan.view === 'gone') {
      metrics?.remove(pool);
      // Remaining steps still need this reconciler's backoff.
      if (steps.length === 0) options.onGone();
      return undefined;
    }

    // A plan that retries a faulty node expects the write to succeed. Its status would make alerts
    // and Events flap.
    const retriesFaultyNode = steps.some(({ writes }) => faultyNodes.includesRetry(writes));
    if (retriesFaultyNode || !options.isStatusNeeded) return undefined;

    const view = plan.view?.();
    if (view !== undefined) metrics?.setStatus(pool, view.status);
    return view;
  }

  function startDueCalls(plan: LoopPlan, pass: Pass): void {
    const dueCalls = plan.calls?.();
    if (dueCalls !== undefined) calls.follow(pool, dueCalls, pass.facts().answers);
  }

  function backOff(refusals: readonly Refusal[]): ReconcileResult {
    const delay = refusalBackoff(refusals, refusedReconciles);
    refusedReconciles += 1;
    return requeueAfter(delay);
  }

  function scheduleHeartbeatRead(plan: LoopPlan): void {
    if (plan.work === undefined || activeWork === undefined) return;
    const delay = heartbeats.requeueAfter(activeWork);
    // Unlike a requeue, `enqueue` counts as a change. Without one, a driver may skip the plan.
    if (delay !== undefined) options.enqueue(pool, delay);
  }

  /** Returns the milliseconds until a skipped node is retried, or its slot may be freed. */
  function delayForSkippedNodes(skippedNodes: readonly string[]): number {
    if (skippedNodes.length === 0) return Infinity;
    return Math.min(faultyNodes.nextRetry(skippedNodes), freeSlotIntervalMilliseconds);
  }

  return reconcile;
}

/** Builds the result of a reconcile. With `Infinity`, the pool waits for its next change. */
function requeueAfter(milliseconds: number): ReconcileResult {
  return milliseconds === Infinity ? undefined : { againAfterMilliseconds: milliseconds };
}

/**
 * Returns the milliseconds to wait after refused writes. The delay doubles with each refused
 * reconcile, and is never shorter than the server's Retry-After.
 */
export function refusalBackoff(
  refusals: readonly Pick<Refusal, 'retryAfterSeconds'>[],
  earlierRefusedReconciles: number,
): number {
  const exponentialDelay = shortestRetryMilliseconds * 2 ** earlierRefusedReconciles;
  const serverDelays = refusals.map(({ retryAfterSeconds = 0 }) => retryAfterSeconds * 1000);
  return Math.max(Math.min(exponentialDelay, longestRetryMilliseconds), ...serverDelays);
}
