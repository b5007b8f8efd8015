import { setTimeout as sleep } from 'node:timers/promises';
import {
  createInformer,
  type KubeClient,
  type KubeObject,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import type { LoadedPools } from '../pools/find-pool.js';
import { slimmed } from '../pools/slim.js';
import { withCluster } from './cluster.js';
import type { Lister, Selection } from './lists.js';
import { isHidden } from './visible.js';
import { listVisiblePools } from './read-pools.js';

/** Changes come in bursts, and one redraw shows them all. */
const settleMilliseconds = 250;
/** Holds, windows and Leases change without an event. */
const refreshMilliseconds = 5000;

export interface PoolWatcher {
  show(pools: LoadedPools): void;
  warn(line: string): void;
}

/**
 * Shows the pools now and after every change, until the call is interrupted. Broken watches are
 * resumed.
 *
 * @throws KubeError if the first lists fail.
 */
export const watchPools = (call: Call, watcher: PoolWatcher): Promise<void> =>
  withCluster(call, async (cluster) => {
    const { signal } = call;
    let isStale = false;
    let readAt = performance.now();
    let lastWarning = '';
    const onFailure = (error: unknown): void => {
      const warning = `note: the watch was interrupted, reconnecting: ${error instanceof Error ? error.message : ''}`;
      if (warning !== lastWarning && !signal?.aborted) watcher.warn(warning);
      lastWarning = warning;
    };
    const onChange = (): void => {
      isStale = true;
    };
    const caches = createCaches(signal, onChange, onFailure);
    try {
      watcher.show(await listVisiblePools(cluster, caches.list, 'all'));
      for (let busy = 0; ;) {
        // A large cluster is redrawn less often, so that watching it does not occupy a whole CPU.
        await sleep(
          Math.min(Math.max(settleMilliseconds, 3 * busy), refreshMilliseconds),
          undefined,
          { signal },
        );
        if (!isStale && performance.now() - readAt < refreshMilliseconds) continue;
        isStale = false;
        readAt = performance.now();
        const pools = await listVisiblePools(cluster, caches.list, 'all').catch(onFailure);
        if (pools) watcher.show(pools);
        busy = performance.now() - readAt;
      }
    } finally {
      await caches.stop();
    }
  });

/** Lists from informers. Each is started when its resource is first asked for. */
function createCaches(
  signal: AbortSignal | undefined,
  onChange: () => unknown,
  onFailure: (error: unknown) => void,
) {
  const ending = new AbortController();
  const running: Promise<void>[] = [];
  const caches = new Map<string, Promise<{ list(): readonly KubeObject[] }>>();

  async function start(
    client: KubeClient,
    resource: Resource,
    { namespace, labelSelector }: Selection,
  ) {
    const failed = new AbortController();
    const until = AbortSignal.any([ending.signal, failed.signal, ...(signal ? [signal] : [])]);
    const informer = createInformer(client, resource, {
      namespace,
      labelSelector,
      transform: (object) => slimmed(object, resource.kind),
      onFailure: (error): void => (informer.hasSynced() ? onFailure(error) : failed.abort(error)),
    });
    informer.onChange({ added: onChange, updated: onChange, deleted: onChange });
    running.push(informer.start(until));
    if (await informer.synced) return informer;
    // A resource that the user cannot see is not asked for again.
    if (!isHidden(until.reason)) caches.delete(`${resource.plural}/${namespace}`);
    throw until.reason;
  }

  const list: Lister = async <T extends KubeObject>(
    client: KubeClient,
    resource: Resource,
    selection: Selection = {},
  ) => {
    const key = `${resource.plural}/${selection.namespace}`;
    const cache = caches.get(key) ?? start(client, resource, selection);
    caches.set(key, cache);
    return (await cache).list() as readonly T[];
  };
  const stop = async (): Promise<void> => {
    ending.abort();
    await Promise.all(running);
  };
  return { list, stop };
}
