import { groupBy } from '@gardener-inplace/api/helpers';
import {
  type Clock,
  KubeError,
  type Logger,
  readReplicas,
  type ReconcileContext,
  type ReconcileResult,
} from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import { awaitedWorkloads } from '@gardener-inplace/rollout/reading';
import type { PoolCalls } from '../calls/pool-calls.js';
import type { PodReader } from './cached-objects.js';
import type { Enqueue } from './cluster-caches.js';
import type { LoopDriver, Facts, Pass, Plan, Step, Work } from './driver.js';
import type { PoolEvents } from './events.js';
import type { EvictionMemory } from './eviction-memory.js';
import { createFailingReads } from './failing-reads.js';
import { createFaultyNodes, patchedNodeOf } from './faulty-nodes.js';
import type { HeartbeatReader } from './heartbeats.js';
import { createLiveRead } from './live-nodes.js';
import type { PoolWrites } from './own-writes.js';
import { type Performer, performWrites, type Refusal } from './perform.js';
import type { PoolMetrics } from './pool-metrics.js';

/** What the reconciles of one pool work with. */
interface Surroundings extends Performer {
  readonly ownWrites: PoolWrites;
  readonly evictions: EvictionMemory;
  readonly heartbeats: HeartbeatReader;
  readonly enqueue: Enqueue;
  readonly readPod: PodReader;
  readonly calls: PoolCalls;
  readonly clock: Clock;
  readonly log: Logger;
  readonly metrics: PoolMetrics | undefined;
  readonly events: PoolEvents;
  /** Whether a log, a recorder or metrics take the pool's status, which is costly. */
  readonly isWatched: boolean;
  /** Drops this reconciler, with all that it remembers. */
  readonly onGone: () => void;
}

/** A fallback in case the awaited watch event is lost. */
const lostEventRequeueMilliseconds = 1000;
/** How often to try to free the unused slot of a node that refuses writes. */
const closingMilliseconds = 60_000;

/** Short, because the watch will soon deliver the change that caused the conflict. */
const shortestRetryMilliseconds = 20;
const longestRetryMilliseconds = 30_000;

/** Retries conflicts quickly, and backs off when the server keeps refusing. In milliseconds. */
export const refusalBackoff = (
  refusals: readonly Pick<Refusal, 'retryAfterSeconds'>[],
  earlierRounds: number,
): number =>
  Math.max(
    Math.min(longestRetryMilliseconds, shortestRetryMilliseconds * 2 ** earlierRounds),
    ...refusals.map(({ retryAfterSeconds = 0 }) => retryAfterSeconds * 1000),
  );

/**
 * The writes up to the record, and those to each node after it. The claims of different nodes
 * depend on the record alone.
 */
function splitWrites({
  isRecord,
  kind,
  writes,
}: Step): readonly [readonly Write[], ...(readonly Write[])[]] {
  const end =
    isRecord || kind === 'select'
      ? writes.findLastIndex((write) => patchedNodeOf(write) === undefined) + 1
      : writes.length;
  return [
    writes.slice(0, end),
    ...groupBy(writes.slice(end), ({ object }) => object.name).values(),
  ];
}

/**
 * Returns the function that plans one pool and applies the plan. It runs again on the next event or
 * after the returned delay. What it remembers is safe to lose.
 */
export function createReconciler(
  pool: string,
  driver: LoopDriver,
  around: Surroundings,
): (context: ReconcileContext) => Promise<ReconcileResult> {
  const { target, calls, clock, log, metrics, events } = around;
  const faulty = createFaultyNodes(clock, (node, cause) => events.unwritable(node, cause));
  const failingReads = createFailingReads(clock);
  /** Consecutive reconciles in which a write was refused. */
  let refusedRounds = 0;
  let lastClosing = -Infinity;
  /** Undefined while the pool is idle. */
  let work: Work | undefined;

  function takeFacts(heartbeats: Facts['heartbeats']): Facts {
    const now = new Date(clock.now());
    return {
      now,
      evictions: around.evictions.answers(now),
      answers: calls.answers(pool),
      unwritable: faulty.unwritable(),
      heartbeats,
    };
  }

  /** Plans from the caches, and again from the server if the plan relies on the health of nodes. */
  async function decide(pass: Pass): Promise<Plan> {
    const plan = await driver.plan(pool, pass);
    const { reliesOn } = plan;
    return reliesOn?.nodes.length
      ? reliesOn.replan(createLiveRead(target, around.readPod, reliesOn.nodes, pass.signal))
      : plan;
  }

  async function reportFailedRead(
    error: unknown,
    what: string,
    signal: AbortSignal,
  ): Promise<void> {
    const why = failingReads.failed(error, what);
    if (why === undefined) return;
    const interruption = driver.interrupted(pool, why);
    // The next plan needs no Leases to see that the pool is gone.
    if (interruption === undefined) {
      work = undefined;
      return;
    }
    metrics?.setInterrupted(pool, why);
    if (why.needsPerson) events.interrupted(interruption.regarding, why.blocker);
    // A write may well fail too. The failed read is the one to report.
    await apply(interruption.steps ?? [], [], signal, () => undefined).catch(() => undefined);
  }

  /** @param isCounted whether the outcome says something about the node */
  async function send(
    step: Step,
    writes: readonly Write[],
    isCounted: boolean,
    signal: AbortSignal,
  ): Promise<Refusal | undefined> {
    const { kind: decision, subject } = step;
    const refusal = await performWrites({ writes }, around, signal).catch((error: unknown) => {
      // The deadline may pass between two requests too, and is then the same failure as during one.
      throw signal.aborted && error === signal.reason
        ? new KubeError({
            code: 0,
            reason: 'ClientAborted',
            message: `the write to ${subject} was cancelled`,
          })
        : error;
    });
    if (refusal === undefined) {
      if (isCounted) faulty.written(decision, writes);
      return undefined;
    }
    log[refusal.isConflictOrGone ? 'debug' : 'warn'](
      { pool, decision, subject, refusal: refusal.why },
      'Decision refused',
    );
    if (step.doesWithout?.(refusal)) return refusal;
    if (isCounted) faulty.refused(decision, refusal);
    driver.onStep?.(step, refusal);
    return refusal;
  }

  function report(step: Step): void {
    metrics?.countDecision(step.kind);
    events.decided(step);
    driver.onStep?.(step, undefined);
    step.onApplied?.();
  }

  /** @param onStored called as soon as no record is left to store */
  async function apply(
    steps: readonly Step[],
    skipped: readonly string[],
    signal: AbortSignal,
    onStored: () => void,
  ) {
    const applied: Step[] = [];
    const refusals: Refusal[] = [];
    const unstored = new Set(steps.filter(({ isRecord }) => isRecord));
    const isClosingDue = clock.monotonic() - lastClosing >= closingMilliseconds;
    if (unstored.size === 0) onStored();
    for (const step of steps) {
      // A plan writes to a skipped node only to free its slot. That is expected to fail, and must
      // not slow the pool down.
      const isClosing = step.writes.every((write) => skipped.includes(patchedNodeOf(write) ?? ''));
      if (isClosing && !isClosingDue) continue;
      if (isClosing) lastClosing = clock.monotonic();
      const [head, ...claims] = splitWrites(step);
      const answers = [await send(step, head, !isClosing, signal)];
      if (answers[0] === undefined) {
        if (unstored.delete(step) && unstored.size === 0) onStored();
        for (const writes of claims) answers.push(await send(step, writes, !isClosing, signal));
      }
      const refused = answers.filter((answer) => answer !== undefined);
      if (!isClosing) refusals.push(...refused);
      if (refused.length === 0) {
        applied.push(step);
        report(step);
      } else if (step.isRequired) {
        return { applied, refusals, isStored: false };
      }
    }
    return { applied, refusals, isStored: unstored.size === 0 };
  }

  return async ({ signal }) => {
    if (around.ownWrites.isBehind()) {
      return { againAfterMilliseconds: lostEventRequeueMilliseconds };
    }
    const wasIdle = work === undefined;
    const failedTo = (what: string) => async (error: unknown) => {
      await reportFailedRead(error, what, signal);
      throw error;
    };
    const heartbeats = wasIdle
      ? undefined
      : await around.heartbeats.read(signal).catch(failedTo('list the Leases in kube-node-lease'));
    let taken: Facts | undefined;
    const facts = (): Facts => {
      taken ??= takeFacts(heartbeats);
      return taken;
    };
    const replicas: Pass['replicas'] = (holder) =>
      readReplicas(target, awaitedWorkloads(holder), { signal });
    const plan = await decide({ signal, facts, replicas }).catch(
      failedTo("read the pool's objects"),
    );
    failingReads.succeeded();
    if (plan.work !== undefined) {
      work = around.heartbeats.areNeeded(plan.work) ? plan.work : undefined;
    }
    if (wasIdle && work !== undefined) return { againAfterMilliseconds: 0 };
    const steps = plan.begin();
    const skipped = Object.keys(facts().unwritable);
    // Such a plan expects its write to succeed, so its status would make alerts and Events come and
    // go.
    const isRetry = steps.some(({ writes }) => writes.some(faulty.isRetry));
    const view = plan.view !== 'gone' && !isRetry && around.isWatched ? plan.view?.() : undefined;
    if (view !== undefined) metrics?.setStatus(pool, view.status);
    if (plan.view === 'gone') metrics?.remove(pool);
    // Steps that are left need this reconciler's backoff.
    if (plan.view === 'gone' && steps.length === 0) around.onGone();

    const { applied, refusals, isStored } = await apply(steps, skipped, signal, () => {
      if (view) events.planned(view, steps);
    });
    const due = isStored ? plan.calls?.() : undefined;
    if (due !== undefined) calls.follow(pool, due, facts().answers);
    const asked = await plan.end({ applied, isRefused: refusals.length > 0 });
    if (refusals.length > 0) {
      const backoff = refusalBackoff(refusals, refusedRounds);
      refusedRounds += 1;
      return { againAfterMilliseconds: backoff };
    }
    refusedRounds = 0;
    const nextRead = plan.work && work && around.heartbeats.requeueAfter(work);
    // It has to count as a change, or a driver may skip the plan.
    if (nextRead !== undefined) around.enqueue(pool, nextRead);
    const delay = Math.min(
      asked ?? Infinity,
      faulty.nextRetry(skipped),
      skipped.length > 0 ? closingMilliseconds : Infinity,
    );
    return delay === Infinity ? undefined : { againAfterMilliseconds: delay };
  };
}
