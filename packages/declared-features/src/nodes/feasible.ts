// Finds the groups of an index that have the required features, and presents their nodes as one
// collection.
import { iterateNodes, type NodeGroup } from './group.js';

/** The nodes that meet a requirement. Nothing is copied until asked for. */
export interface FeasibleNodes<N> extends Iterable<N> {
  readonly size: number;
  /** All of them in a new array. */
  toArray(): N[];
}

/** Creates a view of the nodes in these groups, without copying them. @internal */
export const createFeasibleNodes = <N>(groups: readonly NodeGroup<N>[]): FeasibleNodes<N> => ({
  get size() {
    return countNodes(groups);
  },
  toArray: () => toArray(groups),
  [Symbol.iterator]: () => iterateNodes(groups),
});

/** Finds the groups that meet a requirement. @internal */
export interface GroupFinder<N> {
  find(required: readonly string[]): readonly NodeGroup<N>[];
  /** Must be called whenever a group is added or removed. */
  clearCache(): void;
}

const maxCachedQueries = 256;

/**
 * Creates a finder that caches its answers. Most pods require the same few features, and groups are
 * seldom added or removed.
 *
 * @internal
 */
export const createGroupFinder = <N>(groups: ReadonlyMap<string, NodeGroup<N>>): GroupFinder<N> => {
  const cache = new Map<string, readonly NodeGroup<N>[]>();
  return {
    find: (required) => {
      const key = JSON.stringify(required);
      const cached = cache.get(key);
      if (cached) return cached;
      const matching = [...groups.values()].filter((group) => declaresAll(group, required));
      if (cache.size >= maxCachedQueries) cache.clear();
      cache.set(key, matching);
      return matching;
    },
    clearCache: () => cache.clear(),
  };
};

const declaresAll = (group: NodeGroup<unknown>, required: readonly string[]): boolean => {
  for (const name of required) if (!group.names.has(name)) return false;
  return true;
};

const countNodes = (groups: readonly NodeGroup<unknown>[]): number =>
  groups.reduce((sum, { size }) => sum + size, 0);

/**
 * Copies the nodes into one array. For thousands of nodes, filling a preallocated array is several
 * times faster than `push`.
 */
const toArray = <N>(groups: readonly NodeGroup<N>[]): N[] => {
  const nodes: N[] = [];
  nodes.length = countNodes(groups);
  let nextIndex = 0;
  for (const { slots } of groups) {
    for (let slot = 0; slot < slots.length; slot += 1) {
      const node = slots[slot];
      if (node === undefined) continue;
      nodes[nextIndex] = node;
      nextIndex += 1;
    }
  }
  return nodes;
};
