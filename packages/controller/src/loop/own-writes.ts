import {
  type Clock,
  createOwnWrites,
  type Informer,
  type KubeObject,
} from '@gardener-inplace/kube-runtime';

/** What one pool's reconciles wrote, and whether the caches show it yet. */
export interface PoolWrites {
  /**
   * Performs a write that carries the version which the cache shows now, and remembers the server's
   * response.
   */
  remember<T extends KubeObject>(
    plural: string,
    key: string,
    write: () => Promise<T>,
  ): Promise<void>;
  /**
   * Performs a deletion, and remembers it until the cache shows that the object goes or is gone.
   */
  forget(plural: string, key: string, uid: string, write: () => Promise<void>): Promise<void>;
  /**
   * Whether a cache has yet to see one of our writes. If so, the reconcile waits for that event.
   */
  isBehind(): boolean;
}

/** After this long, a cache is trusted again even if it has not shown the write. */
const timeoutMilliseconds = 10_000;

/**
 * One `PoolWrites` per pool over the same caches, which are given by the plural of their resource.
 */
export function createPoolWrites(
  tables: Readonly<Record<string, Informer<KubeObject>>>,
  clock: Clock,
): () => PoolWrites {
  return () => {
    const writes = new Map(
      Object.entries(tables).map(([plural, cache]) => [
        plural,
        { cache, own: createOwnWrites(cache, { clock }) },
      ]),
    );
    const noted = new Map<string, () => boolean>();
    return {
      remember: async (plural, key, write) => {
        const table = writes.get(plural);
        const before = table?.cache.get(key);
        const written = await write();
        if (table === undefined) return;
        table.own.note(before, written);
        noted.set(`${plural}/${key}`, () => table.own.isBehind(key));
      },
      forget: async (plural, key, uid, write) => {
        await write();
        const cache = tables[plural];
        const until = clock.monotonic() + timeoutMilliseconds;
        const isShownAlive = (): boolean => {
          const { metadata } = cache?.get(key) ?? {};
          return (
            metadata?.uid === uid &&
            metadata.deletionTimestamp === undefined &&
            clock.monotonic() < until
          );
        };
        noted.set(`${plural}/${key}`, isShownAlive);
      },
      isBehind: () => {
        for (const [name, isBehind] of noted) if (!isBehind()) noted.delete(name);
        return noted.size > 0;
      },
    };
  };
}
