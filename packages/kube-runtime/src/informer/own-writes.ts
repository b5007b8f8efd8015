import type { KubeObject } from '../client/port.js';
import { type Clock, systemClock } from '../clock/clock.js';
import { demandOptions, has } from '../process/demand-options.js';
import { keyOf } from './store.js';

/** How long `createOwnWrites` waits for a cache to show a write. */
export interface OwnWritesOptions {
  /**
   * How long to wait for a write to appear in the cache, so that a lost event cannot block a key.
   * Default: 10,000.
   */
  readonly patienceMilliseconds?: number | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
}

/**
 * Tracks a controller's writes until the cache reflects them, so that it does not act twice on the
 * same stale object.
 */
export interface OwnWrites<T extends KubeObject> {
  /**
   * Records a write. `before` is the cached object that it was based on, or undefined for a
   * creation. The write must use the resourceVersion of `before` as its precondition, so that any
   * other version in the cache includes the write.
   */
  note(before: T | undefined, written: T): void;
  /**
   * Whether the cache has yet to see our last write to this key. If so, requeue the key. Otherwise
   * the write is forgotten.
   */
  isBehind(key: string): boolean;
}

/**
 * Creates the write tracker for one cache.
 *
 * @throws ConfigError if the cache is missing.
 * @example
 * if (writes.isBehind(key)) return { againAfterMilliseconds: 1000 };
 * writes.note(node, await patchIfChanged(client, nodes, node, wanted));
 */
export const createOwnWrites = <T extends KubeObject>(
  cache: { get(key: string): T | undefined },
  options: OwnWritesOptions = {},
): OwnWrites<T> => {
  demandOptions('createOwnWrites', { cache }, { cache: has('get') });
  const { patienceMilliseconds = 10_000, clock = systemClock } = options ?? {};
  const noted = new Map<string, { readonly basedOn: string | undefined; readonly at: number }>();
  const versionOf = (object: T | undefined) => object?.metadata?.resourceVersion;
  return {
    note: (before, written) => {
      const basedOn = versionOf(before);
      if (versionOf(written) !== basedOn) {
        noted.set(keyOf(written), { basedOn, at: clock.monotonic() });
      }
    },
    isBehind: (key) => {
      const write = noted.get(key);
      if (write === undefined) return false;
      const isBehind =
        versionOf(cache.get(key)) === write.basedOn &&
        clock.monotonic() - write.at < patienceMilliseconds;
      if (!isBehind) noted.delete(key);
      return isBehind;
    },
  };
};
