import { type Logger, readReplicas, type ReconcileResult } from '@gardener-inplace/kube-runtime';
import {
  agentSecretOf,
  awaitedWorkloads,
  type CheckedSnapshot,
  type Decision,
  readSnapshot,
  needsChecksum,
  requeueAfter,
  planPool,
  type PoolPolicy,
  type PoolSnapshot,
} from '@gardener-inplace/state-machine';
import type { AgentSecrets } from './agent-secrets.js';
import { type Caches, index } from './caches.js';
import type { EvictionMemory } from './eviction-memory.js';
import { withLiveNodes } from './live-nodes.js';
import type { NodeGauge } from './node-gauge.js';
import type { PoolWrites } from './own-writes.js';
import { performWrites, type Performer, type Refusal } from './perform.js';
import type { RefusalBackoff } from './refusal-backoff.js';
import type { ShootInfoReader } from './shoot-info.js';
import { type PoolObjects, snapshotOf } from './snapshot.js';
import type { StatusPace } from './status-pace.js';

export interface PoolReconciler extends Performer {
  readonly caches: Caches;
  readonly ownWrites: PoolWrites;
  readonly evictions: EvictionMemory;
  readonly policyOf: (pool: string) => PoolPolicy;
  readonly clock: () => Date;
  readonly holdStrandedPods?: { readonly kubernetesVersion: string } | undefined;
  readonly log: Logger;
  readonly countNodes?: NodeGauge | undefined;
  readonly agentSecrets: AgentSecrets;
  readonly readShootInfo: ShootInfoReader;
  readonly isMachineControllerRunning: () => boolean;
  /** Not shared with other pools. */
  readonly backoff: RefusalBackoff;
  /** Not shared with other pools. */
  readonly statusPace: StatusPace;
  /** Called for every applied decision, with the snapshot that it was based on. */
  readonly onDecision: (pool: string, decision: Decision, snapshot: PoolSnapshot) => void;
}

/** A fallback in case the awaited watch event is lost. */
const behindMilliseconds = 1000;

/** Adds the checksum of the agents' configuration if a decision may depend on it. */
async function readPool(objects: PoolObjects, { agentSecrets }: PoolReconciler, signal: AbortSignal): Promise<CheckedSnapshot> {
  const secret = needsChecksum(objects) ? agentSecretOf(objects) : undefined;
  const checksum = secret && (await agentSecrets.checksumOf(secret, signal));
  return readSnapshot(checksum === undefined ? objects : { ...objects, expected: { checksum } });
}

/** Plans from the caches, and again from the server if a decision rests on the health of nodes. */
async function decide(cached: CheckedSnapshot, policy: PoolPolicy, now: Date, { target }: PoolReconciler, signal: AbortSignal) {
  const plan = async (pool: CheckedSnapshot) => {
    const awaited = policy.waitForPods === true ? awaitedWorkloads(pool) : [];
    const read =
      awaited.length === 0 ? pool : readSnapshot({ ...pool.snapshot, replicas: await readReplicas(target, awaited, { signal }) });
    return { pool, decisions: planPool(read, policy, now) };
  };
  // Reading a snapshot again would forget that a deployment is unreadable.
  if (cached.isUnclear) return { pool: cached, decisions: [] };
  const first = await plan(cached);
  const names = first.decisions.flatMap(({ reliesOn = [] }) => reliesOn);
  return names.length === 0 ? first : plan(await withLiveNodes(cached, names, target, signal));
}

/** Reads, plans and applies one pool. It runs again on the next event or after the returned delay. */
export async function reconcilePool(key: string, reconciler: PoolReconciler, signal: AbortSignal): Promise<ReconcileResult> {
  const { caches, evictions, ownWrites, clock, policyOf, log, onDecision, backoff, statusPace } = reconciler;
  if (ownWrites.isBehind()) return { againAfterMilliseconds: behindMilliseconds };
  // An embedder's function is only asked about pools that exist.
  const policy = caches.deployments.byIndex(index.pool, key).some(({ isInPlace }) => isInPlace) ? policyOf(key) : {};
  const shootInfo = policy.window === 'shoot' ? await reconciler.readShootInfo(signal) : undefined;
  const now = clock();
  const found = snapshotOf(caches, key, {
    evictions: evictions.answers(now),
    needsOtherPods: policy.waitForPods === true,
    kubernetesVersion: reconciler.holdStrandedPods?.kubernetesVersion,
    isMachineControllerRunning: reconciler.isMachineControllerRunning(),
  });
  if (found === undefined) {
    reconciler.countNodes?.(key);
    return;
  }
  const { pool, decisions } = await decide(await readPool({ ...found, shootInfo }, reconciler, signal), policy, now, reconciler, signal);
  const refusals: Refusal[] = [];
  const waits: number[] = [];
  for (const decision of decisions) {
    const { kind, subject, why } = decision;
    const pause = statusPace.waitFor(decision);
    if (pause > 0) {
      waits.push(pause);
      continue;
    }
    const refusal = await performWrites(decision, reconciler, signal);
    if (refusal === undefined) {
      statusPace.written(decision);
      log[quiet.has(kind) ? 'debug' : kind === 'judge' ? 'warn' : 'info'](
        { pool: key, decision: kind, subject, why },
        'Decision carried out',
      );
      onDecision(key, decision, pool.snapshot);
    } else {
      refusals.push(refusal);
      log[refusal.isOvertaken ? 'debug' : 'warn']({ pool: key, decision: kind, subject, refusal: refusal.why }, 'Decision refused');
    }
  }
  // Skipped when another round follows at once.
  if (refusals.length > 0 || decisions.length === waits.length) reconciler.countNodes?.(key, pool);
  if (refusals.length > 0) return { againAfterMilliseconds: backoff.afterRefusals(refusals) };
  backoff.forget();
  if (decisions.length > waits.length) return { againAfterMilliseconds: 0 };
  const requeue = requeueAfter(pool, now.toISOString());
  if (requeue !== undefined) waits.push(requeue);
  return waits.length === 0 ? undefined : { againAfterMilliseconds: Math.min(...waits) };
}

/** Routine decisions, logged at level debug. */
const quiet: ReadonlySet<Decision['kind']> = new Set(['status', 'size', 'record']);
