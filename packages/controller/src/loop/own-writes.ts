// Tracks whether the caches show a pool's own writes yet, like the "expectations" of Kubernetes'
// controllers. A plan from a cache that is behind would repeat those writes.
import type { Clock, Informer, KubeObject } from '@gardener-inplace/kube-runtime';
import { createOwnWrites } from '@gardener-inplace/kube-runtime/internal';

/** The writes of one pool. An object is given by the plural of its resource and its cache key. */
export interface PoolWrites {
  /**
   * Performs a creation or a patch that is based on the cached version of the object, and expects
   * the cache to show the server's response.
   */
  trackWrite<T extends KubeObject>(
    plural: string,
    key: string,
    write: () => Promise<T>,
  ): Promise<void>;
  /** Performs a deletion, and expects the cache to show that the object is terminating or gone. */
  trackDeletion(
    plural: string,
    key: string,
    uid: string,
    write: () => Promise<void>,
  ): Promise<void>;
  /** Forgets the writes that the caches show. Returns whether a cache has yet to show one. */
  recheckPending(): boolean;
}

/** After this long, a cache is trusted again even if it has not shown a deletion. */
const deletionTimeoutMilliseconds = 10_000;

/**
 * Creates the tracker for one pool. Writes to resources without a cache are not tracked.
 *
 * @param caches by the plural of their resource
 */
export function createPoolWrites(
  caches: Readonly<Record<string, Informer<KubeObject>>>,
  clock: Clock,
): PoolWrites {
  const trackers = new Map(
    Object.entries(caches).map(([plural, cache]) => [plural, createOwnWrites(cache, { clock })]),
  );
  /** For each written object, a function that says whether its cache is still behind. */
  const expectations = new Map<string, () => boolean>();

  return {
    async trackWrite(plural, key, write) {
      const cached = caches[plural]?.get(key);
      const response = await write();

      const tracker = trackers.get(plural);
      if (tracker === undefined) return;
      tracker.note(cached, response);
      expectations.set(`${plural}/${key}`, () => tracker.isBehind(key));
    },

    async trackDeletion(plural, key, uid, write) {
      await write();

      const deadline = clock.monotonic() + deletionTimeoutMilliseconds;
      expectations.set(
        `${plural}/${key}`,
        () => isAlive(caches[plural]?.get(key), uid) && clock.monotonic() < deadline,
      );
    },

    recheckPending() {
      for (const [object, isCacheBehind] of expectations) {
        if (!isCacheBehind()) expectations.delete(object);
      }
      return expectations.size > 0;
    },
  };
}

/** Returns whether the object has this UID and is not terminating. */
function isAlive(object: KubeObject | undefined, uid: string): boolean {
  const metadata = object?.metadata;
  return metadata?.uid === uid && metadata.deletionTimestamp === undefined;
}
