import { iterateNodes, type Group } from './group.js';

/** The nodes that meet a requirement. Nothing is copied until asked for. */
export interface FeasibleNodes<N> extends Iterable<N> {
  readonly size: number;
  /** All of them in a new array. */
  toArray(): N[];
}

const countNodes = (groups: readonly Group<unknown>[]): number =>
  groups.reduce((sum, { size }) => sum + size, 0);

/** Filled by position: with thousands of nodes that is several times faster than pushing. */
const toArray = <N>(groups: readonly Group<N>[]): N[] => {
  const all: N[] = [];
  all.length = countNodes(groups);
  let next = 0;
  for (const { slots } of groups) {
    for (let slot = 0; slot < slots.length; slot += 1) {
      const node = slots[slot];
      if (node === undefined) continue;
      all[next] = node;
      next += 1;
    }
  }
  return all;
};

/** @internal */
export const createFeasibleNodes = <N>(groups: readonly Group<N>[]): FeasibleNodes<N> => ({
  get size() {
    return countNodes(groups);
  },
  toArray: () => toArray(groups),
  [Symbol.iterator]: () => iterateNodes(groups),
});

const meets = (group: Group<unknown>, required: readonly string[]): boolean => {
  for (const name of required) if (!group.names.has(name)) return false;
  return true;
};

/** Finds the groups that meet a requirement. @internal */
export interface GroupFinder<N> {
  find(required: readonly string[]): readonly Group<N>[];
  /** To be called when a group has come or gone. */
  forget(): void;
}

const maximumRemembered = 256;

/**
 * Pods ask for the same few things again and again, and groups seldom come or go, so answers are
 * kept until they do. @internal
 */
export const createGroupFinder = <N>(groups: ReadonlyMap<string, Group<N>>): GroupFinder<N> => {
  const answers = new Map<string, readonly Group<N>[]>();
  return {
    find: (required) => {
      const key = JSON.stringify(required);
      const known = answers.get(key);
      if (known) return known;
      const matching = [...groups.values()].filter((group) => meets(group, required));
      if (answers.size >= maximumRemembered) answers.clear();
      answers.set(key, matching);
      return matching;
    },
    forget: () => answers.clear(),
  };
};
