import { KubeError, type Logger, type ReconcileContext, type ReconcileResult } from '@gardener-inplace/kube-runtime';
import type { DecisionKind } from '@gardener-inplace/state-machine';
import type { PodReader } from './cached-objects.js';
import type { Driver, Plan, Step } from './driver.js';
import { createLiveRead } from './live-nodes.js';
import type { PoolWrites } from './own-writes.js';
import { type Performer, performWrites, type Refusal } from './perform.js';
import type { PoolMetrics } from './pool-metrics.js';

interface Reconciler extends Omit<Performer, 'ownWrites'> {
  readonly readPod: PodReader;
  readonly trackWrites: () => PoolWrites;
  readonly log: Logger;
  readonly metrics: PoolMetrics | undefined;
}

/** In-memory state of one pool. It is safe to lose. */
interface PoolMemory {
  readonly ownWrites: PoolWrites;
  /** Consecutive reconciles in which a write was refused. */
  refusedRounds: number;
}

/** A fallback in case the awaited watch event is lost. */
const behindMilliseconds = 1000;

/** Short, because the watch will soon deliver the change that caused the conflict. */
const shortestMilliseconds = 20;
const longestMilliseconds = 30_000;

/** Retries conflicts quickly, and backs off when the server keeps refusing. In milliseconds. */
export const refusalBackoff = (refusals: readonly Refusal[], earlierRounds: number): number =>
  Math.max(
    Math.min(longestMilliseconds, shortestMilliseconds * 2 ** earlierRounds),
    ...refusals.map(({ retryAfterSeconds = 0 }) => retryAfterSeconds * 1000),
  );

/** Routine decisions, logged at level debug. */
const routine: ReadonlySet<DecisionKind> = new Set(['status', 'size', 'record']);

/** Returns the function that plans one pool and applies the plan. It runs again on the next event or after the returned delay. */
export function createReconciler(
  driver: Driver,
  { readPod, trackWrites, log, metrics, ...clients }: Reconciler,
): (pool: string, context: ReconcileContext) => Promise<ReconcileResult> {
  const memories = new Map<string, PoolMemory>();

  /** Plans from the caches, and again from the server if the plan rests on the health of nodes. */
  async function decide(pool: string, signal: AbortSignal): Promise<Plan> {
    const plan = await driver.plan(pool, signal);
    const { reliesOn } = plan;
    return reliesOn?.nodes.length ? reliesOn.replan(createLiveRead(clients.target, readPod, reliesOn.nodes, signal)) : plan;
  }

  async function apply(pool: string, step: Step, ownWrites: PoolWrites, signal: AbortSignal): Promise<Refusal | undefined> {
    const { kind: decision, subject, why } = step;
    const refusal = await performWrites(step, { ...clients, ownWrites }, signal).catch((error: unknown) => {
      // The deadline may pass between two requests too, and is then the same failure as during one.
      throw signal.aborted && error === signal.reason
        ? new KubeError({ code: 0, reason: 'ClientAborted', message: `the write to ${subject} was cancelled` })
        : error;
    });
    if (refusal === undefined) {
      log[routine.has(decision) ? 'debug' : decision === 'judge' ? 'warn' : 'info'](
        { pool, decision, subject, why },
        'Decision carried out',
      );
      metrics?.countDecision(decision);
      step.onApplied();
    } else {
      log[refusal.isOvertaken ? 'debug' : 'warn']({ pool, decision, subject, refusal: refusal.why }, 'Decision refused');
      step.onRefused?.(refusal);
    }
    return refusal;
  }

  return async (pool, { signal }) => {
    const memory = memories.get(pool) ?? { ownWrites: trackWrites(), refusedRounds: 0 };
    memories.set(pool, memory);
    if (memory.ownWrites.isBehind()) return { againAfterMilliseconds: behindMilliseconds };
    const plan = await decide(pool, signal);
    const refusals: Refusal[] = [];
    for (const step of plan.begin()) {
      const refusal = await apply(pool, step, memory.ownWrites, signal);
      if (refusal === undefined) continue;
      refusals.push(refusal);
      if (step.isRequired) break;
    }
    const delay = await plan.end(refusals);
    if (refusals.length > 0) return { againAfterMilliseconds: refusalBackoff(refusals, memory.refusedRounds++) };
    memory.refusedRounds = 0;
    return delay === undefined ? undefined : { againAfterMilliseconds: delay };
  };
}
