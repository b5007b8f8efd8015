import type { Logger, ReconcileResult } from '@gardener-inplace/kube-runtime';
import {
  agentSecretOf,
  type Decision,
  needsChecksum,
  requeueAfter,
  planPool,
  type PoolPolicy,
  type PoolSnapshot,
} from '@gardener-inplace/state-machine';
import type { AgentSecrets } from './agent-secrets.js';
import type { Caches } from './caches.js';
import type { EvictionMemory } from './eviction-memory.js';
import { perform, type Performer, type Refusal } from './perform.js';
import type { RefusalBackoff } from './refusal-backoff.js';
import { snapshotOf } from './snapshot.js';
import type { StatusPace } from './status-pace.js';

export interface PoolReconciler extends Performer {
  readonly caches: Caches;
  readonly evictions: EvictionMemory;
  readonly policyOf: (pool: string) => PoolPolicy;
  readonly clock: () => Date;
  readonly holdStrandedPods?: { readonly kubernetesVersion: string } | undefined;
  readonly log: Logger;
  readonly agentSecrets: AgentSecrets;
  readonly isMachineControllerRunning: () => boolean;
  /** Of this pool. */
  readonly backoff: RefusalBackoff;
  /** Of this pool. */
  readonly statusPace: StatusPace;
  /** Hears every decision that was carried out, with the snapshot it was made on. */
  readonly onDecision: (pool: string, decision: Decision, snapshot: PoolSnapshot) => void;
}

/** The event that a cache waits for wakes the pool; this is for the case that it got lost. */
const behindMilliseconds = 1000;

/** With what the pool's agents follow, where a decision may depend on it. */
async function withChecksum(snapshot: PoolSnapshot, { agentSecrets }: PoolReconciler, signal: AbortSignal): Promise<PoolSnapshot> {
  const secret = needsChecksum(snapshot) ? agentSecretOf(snapshot) : undefined;
  const checksum = secret && (await agentSecrets.checksumOf(secret, signal));
  return checksum === undefined ? snapshot : { ...snapshot, expected: { checksum } };
}

/** Reads one pool, decides, applies. The next event, or the time returned, brings the next round. */
export async function reconcilePool(key: string, reconciler: PoolReconciler, signal: AbortSignal): Promise<ReconcileResult> {
  const { caches, evictions, ownWrites, clock, policyOf, log, onDecision, backoff, statusPace } = reconciler;
  if (ownWrites.isBehind()) return { againAfterMilliseconds: behindMilliseconds };
  const now = clock();
  const found = snapshotOf(caches, key, {
    evictions: evictions.answers(now),
    kubernetesVersion: reconciler.holdStrandedPods?.kubernetesVersion,
    isMachineControllerRunning: reconciler.isMachineControllerRunning(),
  });
  if (found === undefined) return;
  const snapshot = await withChecksum(found, reconciler, signal);
  const decisions = planPool(snapshot, policyOf(key), now.toISOString());
  const refusals: Refusal[] = [];
  const waits: number[] = [];
  for (const decision of decisions) {
    const { kind, subject, why } = decision;
    const pause = statusPace.waitFor(decision);
    if (pause > 0) {
      waits.push(pause);
      continue;
    }
    const refusal = await carryOut(decision, reconciler, signal);
    if (refusal === undefined) {
      statusPace.written(decision);
      log[quiet.has(kind) ? 'debug' : 'info']({ pool: key, decision: kind, subject, why }, 'Decision carried out');
      onDecision(key, decision, snapshot);
    } else {
      refusals.push(refusal);
      log[refusal.isOvertaken ? 'debug' : 'warn']({ pool: key, decision: kind, subject, refusal: refusal.why }, 'Decision refused');
    }
  }
  if (refusals.length > 0) return { againAfterMilliseconds: backoff.afterRefusals(refusals) };
  backoff.forget();
  if (decisions.length > waits.length) return { againAfterMilliseconds: 0 };
  const look = requeueAfter(snapshot, now.toISOString());
  if (look !== undefined) waits.push(look);
  return waits.length === 0 ? undefined : { againAfterMilliseconds: Math.min(...waits) };
}

/** What happens all the time is no news in a log. */
const quiet: ReadonlySet<Decision['kind']> = new Set(['status', 'size', 'record']);

/** Why the decision's rest was dropped; undefined when all of it was written. */
async function carryOut({ writes }: Decision, reconciler: PoolReconciler, signal: AbortSignal): Promise<Refusal | undefined> {
  for (const write of writes) {
    signal.throwIfAborted();
    const performed = await perform(write, reconciler, signal);
    if (!performed.done) return performed;
  }
  return undefined;
}
