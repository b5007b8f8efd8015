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
import {
  freeSlotIntervalMilliseconds,
  StepApplier,
  type StepApplierOptions,
} from './apply-steps.js';
import type { PodReader } from './cached-objects.js';
import type { Enqueue } from './cluster-caches.js';
import {
  type Facts,
  type LoopDriver,
  type LoopPlan,
  lostEventRequeueMilliseconds,
  noDelay,
  type Pass,
  type PoolView,
  type Step,
  type Work,
} from './driver.js';
import type { PoolEvents } from './events.js';
import type { EvictionMemory } from './eviction-memory.js';
import { FailingReads } from './failing-reads.js';
import { FaultyNodes } from './faulty-nodes.js';
import type { HeartbeatReader } from './heartbeats.js';
import { createLiveRead } from './live-nodes.js';
import type { PoolWrites } from './own-writes.js';
import { RefusalBackoff } from './refusal-backoff.js';

/** What the reconcilers of all pools have in common. */
export interface SharedServices extends Omit<StepApplierOptions, 'ownWrites' | 'events'> {
  readonly evictions: EvictionMemory;
  readonly heartbeats: HeartbeatReader;
  readonly enqueue: Enqueue;
  readonly readPod: PodReader;
  readonly calls: PoolCalls;
  /** Whether a log, a recorder or metrics use the pool's status, which is costly to compute. */
  readonly isStatusNeeded: boolean;
}

interface ReconcilerOptions extends SharedServices {
  readonly ownWrites: PoolWrites;
  readonly events: PoolEvents;
  /** Called when the pool is gone, so that the loop can drop this reconciler. */
  readonly onGone: () => void;
}

export class Reconciler {
  private readonly applier: StepApplier;
  private readonly faultyNodes: FaultyNodes;
  private readonly failingReads: FailingReads;
  private readonly backoff = new RefusalBackoff();
  /** The work for which the kubelets' heartbeats are read. Undefined while the pool is idle. */
  private activeWork: Work | undefined;

  constructor(
    private readonly pool: string,
    private readonly driver: LoopDriver,
    private readonly options: ReconcilerOptions,
  ) {
    const { clock, events } = options;
    this.faultyNodes = new FaultyNodes(clock, (node, cause) =>
      events.reportUnwritable(node, cause),
    );
    this.failingReads = new FailingReads(clock);
    this.applier = new StepApplier(pool, driver, this.faultyNodes, options);
  }

  /** Reads, plans, applies and requeues. A rejection makes the work queue retry with a backoff. */
  async reconcile({ signal }: ReconcileContext): Promise<ReconcileResult> {
    // A plan from a cache that lacks our last writes would repeat them.
    const isCacheBehind = this.options.ownWrites.recheckPending();
    if (isCacheBehind) return requeueAfter(lostEventRequeueMilliseconds);

    const wasIdle = this.isIdle();
    const heartbeats = wasIdle ? undefined : await this.readHeartbeats(signal);
    const pass = this.createPass(signal, heartbeats);
    const plan = await this.makePlan(pass);
    this.noteWork(plan);
    // This plan has found work, but was made without heartbeats. The next one will have them.
    if (wasIdle && !this.isIdle()) return requeueAfter(noDelay);

    const steps = plan.begin();
    const skippedNodes = Object.keys(pass.facts().unwritable);
    const view = this.computeView(plan, steps);
    if (view !== undefined) this.options.metrics?.setStatus(this.pool, view.status);
    if (plan.view === 'gone') this.forgetPool(steps);

    const { applied, refusals, mayStartCalls } = await this.applier.apply(steps, {
      signal,
      skippedNodes,
      onRecordStored: () => {
        if (view !== undefined) this.options.events.reportPlan(view, steps);
      },
    });
    if (mayStartCalls) this.startDueCalls(plan, pass);
    const isRefused = refusals.length > 0;
    const requestedDelay = (await plan.end({ applied, isRefused })) ?? Infinity;

    if (isRefused) return requeueAfter(this.backoff.next(refusals));
    this.backoff.reset();
    this.scheduleHeartbeatRead(plan);
    return requeueAfter(Math.min(requestedDelay, this.delayForSkippedNodes(skippedNodes)));
  }

  private isIdle(): boolean {
    return this.activeWork === undefined;
  }

  private async readHeartbeats(signal: AbortSignal): Promise<Heartbeats | undefined> {
    try {
      return await this.options.heartbeats.read(signal);
    } catch (error) {
      await this.handleFailedRead(error, 'list the Leases in kube-node-lease', signal);
      throw error;
    }
  }

  private createPass(signal: AbortSignal, heartbeats: Heartbeats | undefined): Pass {
    const { target } = this.options;
    let facts: Facts | undefined;
    return {
      signal,
      facts: () => {
        facts ??= this.collectFacts(heartbeats);
        return facts;
      },
      replicas: (snapshot) => readReplicas(target, awaitedWorkloads(snapshot), { signal }),
    };
  }

  private collectFacts(heartbeats: Heartbeats | undefined): Facts {
    const { clock, evictions, calls } = this.options;
    const now = new Date(clock.now());
    return {
      now,
      evictions: evictions.answers(now),
      answers: calls.answers(this.pool),
      unwritable: this.faultyNodes.unwritable(),
      heartbeats,
    };
  }

  /** Plans from the caches, and again from the server for the nodes that the plan relies on. */
  private async makePlan(pass: Pass): Promise<LoopPlan> {
    const { target, readPod } = this.options;
    try {
      let plan = await this.driver.plan(this.pool, pass);
      const { reliesOn } = plan;
      if (reliesOn !== undefined && reliesOn.nodes.length > 0) {
        plan = await reliesOn.replan(createLiveRead(target, readPod, reliesOn.nodes, pass.signal));
      }
      this.failingReads.noteSuccess();
      return plan;
    } catch (error) {
      await this.handleFailedRead(error, "read the pool's objects", pass.signal);
      throw error;
    }
  }

  /** Notes a failed read. Once reads keep failing, the metrics, an Event and the status say so. */
  private async handleFailedRead(
    error: unknown,
    attemptedRead: string,
    signal: AbortSignal,
  ): Promise<void> {
    const interruption = this.failingReads.noteFailure(error, attemptedRead);
    if (interruption === undefined) return;

    const report = this.driver.interrupted(this.pool, interruption);
    if (report === undefined) {
      // The pool is gone. The next plan needs no heartbeats to see that.
      this.activeWork = undefined;
      return;
    }

    const { metrics, events } = this.options;
    metrics?.setInterrupted(this.pool, interruption);
    if (interruption.needsPerson) events.reportInterruption(report.regarding, interruption.blocker);
    try {
      await this.applier.apply(report.steps ?? [], { signal, skippedNodes: [] });
    } catch {
      // Writes are likely to fail too. The caller throws the error of the read instead.
    }
  }

  private noteWork({ work }: LoopPlan): void {
    if (work === undefined) return;
    this.activeWork = this.options.heartbeats.areNeeded(work) ? work : undefined;
  }

  /** Returns the view for metrics and Events, or undefined to leave both as they are. */
  private computeView(plan: LoopPlan, steps: readonly Step[]): PoolView | undefined {
    if (plan.view === 'gone' || !this.options.isStatusNeeded) return undefined;

    // A plan that retries a faulty node expects the write to succeed. Its status would make alerts
    // and Events flap.
    const retriesFaultyNode = steps.some(({ writes }) => this.faultyNodes.includesRetry(writes));
    return retriesFaultyNode ? undefined : plan.view?.();
  }

  private forgetPool(remainingSteps: readonly Step[]): void {
    this.options.metrics?.remove(this.pool);
    // Remaining steps still need this reconciler's backoff.
    if (remainingSteps.length === 0) this.options.onGone();
  }

  private startDueCalls(plan: LoopPlan, pass: Pass): void {
    const dueCalls = plan.calls?.();
    if (dueCalls === undefined) return;
    this.options.calls.syncWithPlan(this.pool, dueCalls, pass.facts().answers);
  }

  private scheduleHeartbeatRead(plan: LoopPlan): void {
    if (plan.work === undefined || this.activeWork === undefined) return;
    const delay = this.options.heartbeats.requeueAfter(this.activeWork);
    // Unlike a requeue, `enqueue` counts as a change. Without one, a driver may skip the plan.
    if (delay !== undefined) this.options.enqueue(this.pool, delay);
  }

  /** Returns the milliseconds until a skipped node is retried, or its slot may be freed. */
  private delayForSkippedNodes(skippedNodes: readonly string[]): number {
    if (skippedNodes.length === 0) return Infinity;
    return Math.min(this.faultyNodes.nextRetry(skippedNodes), freeSlotIntervalMilliseconds);
  }
}

/** Builds the result of a reconcile. With `Infinity`, the pool waits for its next change. */
function requeueAfter(milliseconds: number): ReconcileResult {
  return milliseconds === Infinity ? undefined : { againAfterMilliseconds: milliseconds };
}
