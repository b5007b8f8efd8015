import { type Condition, type Pod, resources } from '@gardener-inplace/api';
import {
  evictPod,
  isKubeError,
  type KubeClient,
  type KubeError,
  type KubeObject,
  listAll,
} from '@gardener-inplace/kube-runtime';
import type { Decision, Write } from '@gardener-inplace/rollout';
import { podsToDrain } from '@gardener-inplace/rollout/drain';
import type { EvictionMemory } from './eviction-memory.js';
import { find } from './live-nodes.js';
import type { PoolWrites } from './own-writes.js';

/**
 * The outcome of one write. A refusal ends only its own decision; the pool is then planned again.
 */
type Performed = { readonly done: true } | Omit<Refusal, 'write'>;

export interface Refusal {
  readonly done: false;
  readonly write: Write;
  readonly why: string;
  /**
   * The object has changed or is gone, which is routine. Otherwise the server failed or denied the
   * request.
   */
  readonly isConflictOrGone: boolean;
  /** The server's Retry-After, if any. */
  readonly retryAfterSeconds?: number | undefined;
  /** Absent if a check found that the object has changed. */
  readonly error?: KubeError;
}

export interface Performer {
  readonly control: KubeClient;
  readonly target: KubeClient;
  readonly ownWrites: Pick<PoolWrites, 'remember' | 'forget'>;
  readonly evictions: Pick<EvictionMemory, 'remember'>;
}

const done: Performed = { done: true };
const conflictOrGone = (why: string): Performed => ({ done: false, why, isConflictOrGone: true });

/** Performs the writes of a decision in order, up to the first refusal, which it returns. */
export async function performWrites(
  { writes }: Pick<Decision, 'writes'>,
  performer: Performer,
  signal: AbortSignal,
): Promise<Refusal | undefined> {
  for (const write of writes) {
    signal.throwIfAborted();
    const performed = await performWrite(write, performer, signal);
    if (!performed.done) return { ...performed, write };
  }
  return undefined;
}

/**
 * Performs one write with its precondition. API errors are returned as refusals, unless the signal
 * has aborted.
 */
async function performWrite(
  write: Write,
  performer: Performer,
  signal: AbortSignal,
): Promise<Performed> {
  try {
    return await request(write, performer, signal);
  } catch (error) {
    if (signal.aborted || !isKubeError(error)) throw error;
    const { code, reason, message, retryAfterSeconds } = error;
    const isConflictOrGone = code === 409 || (code === 404 && write.verb !== 'create');
    return {
      done: false,
      why: `${reason}: ${message}`,
      isConflictOrGone,
      retryAfterSeconds,
      error,
    };
  }
}

async function request(
  write: Write,
  { control, target, ownWrites, evictions }: Performer,
  signal: AbortSignal,
): Promise<Performed> {
  const client = write.store === 'control' ? control : target;
  const { resource, object } = write;
  const key = object.namespace === undefined ? object.name : `${object.namespace}/${object.name}`;
  switch (write.verb) {
    case 'create':
      await ownWrites.remember(resource.plural, key, () =>
        client.create(resource, write.body as KubeObject, { signal }),
      );
      return done;
    case 'patch': {
      const { type, body, subresource } = write;
      await ownWrites.remember(resource.plural, key, () =>
        client.patch(resource, object, { type, body }, { signal, subresource }),
      );
      return done;
    }
    case 'delete':
      if (write.condition !== undefined) await setCondition(client, write, write.condition, signal);
      await ownWrites.forget(resource.plural, key, write.uid, () =>
        client.delete(resource, object, {
          signal,
          preconditions: {
            uid: write.uid,
            ...(write.resourceVersion === undefined
              ? {}
              : { resourceVersion: write.resourceVersion }),
          },
          gracePeriodSeconds: write.gracePeriodSeconds,
          propagationPolicy: 'Background',
        }),
      );
      return done;
    case 'evict':
      evictions.remember(
        write.uid,
        await evictPod(
          client,
          { namespace: object.namespace ?? '', name: object.name, uid: write.uid },
          { signal },
        ),
      );
      return done;
    case 'check-unchanged': {
      const { metadata } = await client.get<KubeObject>(resource, object, { signal });
      return metadata?.resourceVersion === write.resourceVersion
        ? done
        : conflictOrGone(`${resource.kind} ${object.name} changed meanwhile`);
    }
    case 'check-gone': {
      const current = await find(client, resource, object, signal);
      return current?.metadata?.uid === write.uid
        ? conflictOrGone(`${resource.kind} ${object.name} is still there`)
        : done;
    }
    case 'check-drained': {
      const { items } = await listAll<Pod>(client, resources.pods, {
        fieldSelector: `spec.nodeName=${object.name}`,
        signal,
      });
      const left = podsToDrain(items, write.cordonedSince, write.podSelector);
      return left.length === 0
        ? done
        : conflictOrGone(`${left.length} pods are on node ${object.name} again`);
    }
  }
}

/** Best effort: a permission that older installations lack must not block a drain. */
async function setCondition(
  client: KubeClient,
  { resource, object, uid }: Extract<Write, { verb: 'delete' }>,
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
