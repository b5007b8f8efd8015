/**
 * Nodes that declare exactly the same features. Removal leaves an empty slot until the array is
 * compacted, so adding and removing take constant time and preserve the order.
 *
 * @internal
 */
export interface Group<N> {
  readonly signature: string;
  /** Declared names. */
  readonly names: ReadonlySet<string>;
  slots: (N | undefined)[];
  /** The occupant of each slot. */
  places: (GroupPlace<N> | undefined)[];
  /** How many slots hold a node. */
  size: number;
}

/** A node's group and slot. @internal */
export interface GroupPlace<N> {
  group: Group<N>;
  slot: number;
}

/** @internal */
export const createGroup = <N>(signature: string, names: readonly string[]): Group<N> => ({
  signature,
  names: new Set(names),
  slots: [],
  places: [],
  size: 0,
});

/** @internal */
export const put = <N>(group: Group<N>, node: N): GroupPlace<N> => {
  const place = { group, slot: group.slots.push(node) - 1 };
  group.places.push(place);
  group.size += 1;
  return place;
};

const minimumForMovingUp = 32;

/**
 * Empties a slot. Compaction creates a new array, so running iterations are not affected.
 *
 * @internal
 */
export const take = <N>({ group, slot }: GroupPlace<N>): void => {
  group.slots[slot] = undefined;
  group.places[slot] = undefined;
  group.size -= 1;
  if (group.slots.length < minimumForMovingUp || group.size * 2 > group.slots.length) return;
  const remaining = group.places.filter((place) => place !== undefined);
  group.slots = remaining.map((place) => group.slots[place.slot]);
  for (const [position, place] of remaining.entries()) place.slot = position;
  group.places = remaining;
};

/** @internal */
export function* iterateNodes<N>(groups: Iterable<Group<N>>): Generator<N, void, undefined> {
  for (const { slots } of groups) {
    const end = slots.length;
    for (let slot = 0; slot < end; slot += 1) {
      const node = slots[slot];
      if (node !== undefined) yield node;
    }
  }
}
