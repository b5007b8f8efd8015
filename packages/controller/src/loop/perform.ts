// Turns the planner's writes into requests to the API server, each with its precondition. An API
// error is returned as a refusal, which ends only its own decision; the pool is then planned again.
import { type Condition, type Pod, resources } from '@gardener-inplace/api';
import { redact } from '@gardener-inplace/api/internal';
import {
  evictPod,
  isKubeError,
  type KubeClient,
  type KubeError,
  type KubeObject,
  listAll,
} from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import { podsToDrain } from '@gardener-inplace/rollout/drain';
import type { EvictionMemory } from './eviction-memory.js';
import { getIfExists } from './live-nodes.js';
import type { PoolWrites } from './own-writes.js';

/** A write that the server has refused, or whose check has failed. */
export interface Refusal {
  readonly done: false;
  readonly write: Write;
  /** The server's reason and message, or what the check has found. */
  readonly why: string;
  /**
   * Whether the object has changed or is gone, which is routine. Otherwise the server has failed or
   * denied the request.
   */
  readonly isConflictOrGone: boolean;
  /** The server's Retry-After, if any. */
  readonly retryAfterSeconds?: number | undefined;
  /** Absent if a check found that the object has changed. */
  readonly error?: KubeError;
}

/** The clients that send writes, and the trackers that note their responses. */
export interface WriteContext {
  readonly control: KubeClient;
  readonly target: KubeClient;
  readonly ownWrites: Pick<PoolWrites, 'trackWrite' | 'trackDeletion'>;
  readonly evictions: Pick<EvictionMemory, 'remember'>;
}

type WriteResult = { readonly done: true } | Omit<Refusal, 'write'>;
type WriteOf<Verb extends Write['verb']> = Extract<Write, { verb: Verb }>;

const done: WriteResult = { done: true };

/**
 * Performs the writes of a decision in order, up to the first refusal, which it returns. It rejects
 * once the signal has aborted.
 */
export async function performWrites(
  writes: readonly Write[],
  context: WriteContext,
  signal: AbortSignal,
): Promise<Refusal | undefined> {
  for (const write of writes) {
    signal.throwIfAborted();
    try {
      const result = await performWrite(write, context, signal);
      if (!result.done) return { ...result, write };
    } catch (error) {
      if (signal.aborted || !isKubeError(error)) throw error;
      return buildRefusal(write, error);
    }
  }
  return undefined;
}

async function performWrite(
  write: Write,
  { control, target, ownWrites, evictions }: WriteContext,
  signal: AbortSignal,
): Promise<WriteResult> {
  const client = write.store === 'control' ? control : target;
  const { resource, object } = write;
  const key = object.namespace === undefined ? object.name : `${object.namespace}/${object.name}`;

  switch (write.verb) {
    case 'create':
      await ownWrites.trackWrite(resource.plural, key, () =>
        client.create(resource, write.body as KubeObject, { signal }),
      );
      return done;
    case 'patch': {
      const { type, body, subresource } = write;
      await ownWrites.trackWrite(resource.plural, key, () =>
        client.patch(resource, object, { type, body }, { signal, subresource }),
      );
      return done;
    }
    case 'delete':
      if (write.condition !== undefined) {
        await trySetCondition(client, write, write.condition, signal);
      }
      await ownWrites.trackDeletion(resource.plural, key, write.uid, () =>
        deleteObject(client, write, signal),
      );
      return done;
    case 'evict': {
      // A refused eviction is not a refusal. It is remembered, and the next plan deals with it.
      const pod = { namespace: object.namespace ?? '', name: object.name, uid: write.uid };
      evictions.remember(write.uid, await evictPod(client, pod, { signal }));
      return done;
    }
    case 'check-unchanged':
      return checkUnchanged(client, write, signal);
    case 'check-gone':
      return checkGone(client, write, signal);
    case 'check-drained':
      return checkDrained(client, write, signal);
  }
}

/**
 * Sets a condition on an object that is about to be deleted. It ignores API errors, because a
 * permission that older installations lack must not block a drain.
 */
async function trySetCondition(
  client: KubeClient,
  { resource, object, uid }: WriteOf<'delete'>,
  condition: Condition,
  signal: AbortSignal,
): Promise<void> {
  const body = { metadata: { uid }, status: { conditions: [condition] } };
  try {
    await client.patch(
      resource,
      object,
      { type: 'strategic', body },
      { signal, subresource: 'status' },
    );
  } catch (error) {
    if (signal.aborted || !isKubeError(error)) throw error;
  }
}

function deleteObject(
  client: KubeClient,
  { resource, object, uid, resourceVersion, gracePeriodSeconds }: WriteOf<'delete'>,
  signal: AbortSignal,
): Promise<void> {
  return client.delete(resource, object, {
    signal,
    preconditions: resourceVersion === undefined ? { uid } : { uid, resourceVersion },
    gracePeriodSeconds,
    propagationPolicy: 'Background',
  });
}

async function checkUnchanged(
  client: KubeClient,
  { resource, object, resourceVersion }: WriteOf<'check-unchanged'>,
  signal: AbortSignal,
): Promise<WriteResult> {
  const { metadata } = await client.get<KubeObject>(resource, object, { signal });
  if (metadata?.resourceVersion === resourceVersion) return done;
  return failedCheck(`${resource.kind} ${object.name} changed meanwhile`);
}

async function checkGone(
  client: KubeClient,
  { resource, object, uid }: WriteOf<'check-gone'>,
  signal: AbortSignal,
): Promise<WriteResult> {
  const current = await getIfExists(client, resource, object, signal);
  if (current?.metadata?.uid !== uid) return done;
  return failedCheck(`${resource.kind} ${object.name} is still there`);
}

async function checkDrained(
  client: KubeClient,
  { object, cordonedSince, podSelector }: WriteOf<'check-drained'>,
  signal: AbortSignal,
): Promise<WriteResult> {
  const { items } = await listAll<Pod>(client, resources.pods, {
    fieldSelector: `spec.nodeName=${object.name}`,
    signal,
  });
  const remainingPods = podsToDrain(items, cordonedSince, podSelector);
  if (remainingPods.length === 0) return done;
  return failedCheck(`${remainingPods.length} pods are on node ${object.name} again`);
}

function failedCheck(why: string): WriteResult {
  return { done: false, why, isConflictOrGone: true };
}

function buildRefusal(write: Write, error: KubeError): Refusal {
  const { code, reason, message, retryAfterSeconds } = error;
  // A 404 for a creation is about the namespace or the resource, not about the object.
  const isGone = code === 404 && write.verb !== 'create';
  return {
    done: false,
    why: `${reason}: ${redact(message)}`,
    isConflictOrGone: code === 409 || isGone,
    retryAfterSeconds,
    error,
    write,
  };
}
