// Stores the nodes of an index that declare the same features.

/**
 * Nodes that declare exactly the same features. Removal leaves an empty slot until the array is
 * compacted, so adding and removing take constant time and preserve the order.
 *
 * @internal
 */
export interface NodeGroup<N> {
  /** The declared features as JSON, which is the group's key in the index. */
  readonly signature: string;
  /** The features that every node of the group declares. */
  readonly names: ReadonlySet<string>;
  /** The nodes in the order of their addition, with undefined where a node was removed. */
  slots: (N | undefined)[];
  /** For each slot, the position object that the index holds. Compaction updates these objects. */
  positions: (NodePosition<N> | undefined)[];
  /** How many slots hold a node. */
  size: number;
}

/** A node's group and slot. @internal */
export interface NodePosition<N> {
  group: NodeGroup<N>;
  slot: number;
}

/** @internal */
export const createGroup = <N>(signature: string, names: readonly string[]): NodeGroup<N> => ({
  signature,
  names: new Set(names),
  slots: [],
  positions: [],
  size: 0,
});

/** Appends a node, and returns the position by which it can be removed. @internal */
export const addToGroup = <N>(group: NodeGroup<N>, node: N): NodePosition<N> => {
  const position = { group, slot: group.slots.push(node) - 1 };
  group.positions.push(position);
  group.size += 1;
  return position;
};

/** A group with fewer slots than this is never compacted. */
const minSlotsToCompact = 32;

/**
 * Empties a node's slot, and compacts the group once at least half of its slots are empty.
 * Compaction creates a new array, so it does not disturb an iteration that is in progress.
 *
 * @internal
 */
export const removeFromGroup = <N>({ group, slot }: NodePosition<N>): void => {
  group.slots[slot] = undefined;
  group.positions[slot] = undefined;
  group.size -= 1;

  const isHalfEmpty = group.size * 2 <= group.slots.length;
  if (group.slots.length < minSlotsToCompact || !isHalfEmpty) return;

  const remaining = group.positions.filter((position) => position !== undefined);
  group.slots = remaining.map((position) => group.slots[position.slot]);
  for (const [newSlot, position] of remaining.entries()) position.slot = newSlot;
  group.positions = remaining;
};

/**
 * Yields the nodes of the groups, except those added to a group while it is being read.
 *
 * @internal
 */
export function* iterateNodes<N>(groups: Iterable<NodeGroup<N>>): Generator<N, void, undefined> {
  for (const { slots } of groups) {
    const end = slots.length;
    for (let slot = 0; slot < end; slot += 1) {
      const node = slots[slot];
      if (node !== undefined) yield node;
    }
  }
}
