// A lister that answers from informers, so that `status --watch` can read the pools again and again
// without listing everything each time.
import {
  createInformer,
  type Informer,
  type KubeClient,
  type KubeObject,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import { trimObject } from '../pools/trim-object.js';
import type { Lister, Selection } from './lists.js';
import { isHidden } from './visible.js';

interface InformerCacheOptions {
  /** Stops all informers. */
  readonly signal: AbortSignal | undefined;
  /** Called when a cached object is added, updated or deleted. */
  readonly onChange: () => void;
  /** Called when an informer fails after its first list. It then reconnects by itself. */
  readonly onFailure: (error: unknown) => void;
}

interface InformerCache {
  /** Rejects if the first list of the resource fails. */
  readonly list: Lister;
  /** Stops all informers, and waits until they have ended. */
  readonly stop: () => Promise<void>;
}

/** Creates a cache that starts an informer when its resource is first listed. */
export function createInformerCache(options: InformerCacheOptions): InformerCache {
  const { signal, onChange, onFailure } = options;
  const stopped = new AbortController();
  const runs: Promise<void>[] = [];
  const informers = new Map<string, Promise<Informer<KubeObject>>>();

  async function list<T extends KubeObject>(
    client: KubeClient,
    resource: Resource,
    selection: Selection = {},
  ): Promise<readonly T[]> {
    const key = cacheKey(resource, selection.namespace);
    const informer = informers.get(key) ?? startInformer(client, resource, selection);
    informers.set(key, informer);
    return (await informer).list() as readonly T[];
  }

  async function startInformer(
    client: KubeClient,
    resource: Resource,
    { namespace, labelSelector }: Selection,
  ): Promise<Informer<KubeObject>> {
    const syncFailed = new AbortController();
    const ended = AbortSignal.any([stopped.signal, syncFailed.signal, ...(signal ? [signal] : [])]);
    const informer = createInformer(client, resource, {
      namespace,
      labelSelector,
      transform: (object) => trimObject(object, resource.kind),
      onFailure: (error): void => {
        if (informer.hasSynced()) onFailure(error);
        else syncFailed.abort(error);
      },
    });
    informer.onChange({ added: onChange, updated: onChange, deleted: onChange });

    runs.push(informer.start(ended));
    if (await informer.synced) return informer;

    // A 403 or 404 stays in the cache, so that the resource is not requested again. After any other
    // failure, the next list starts a new informer.
    if (!isHidden(ended.reason)) informers.delete(cacheKey(resource, namespace));
    throw ended.reason;
  }

  async function stop(): Promise<void> {
    stopped.abort();
    await Promise.all(runs);
  }

  return { list, stop };
}

const cacheKey = ({ plural }: Resource, namespace: string | undefined): string =>
  `${plural}/${namespace}`;
