// Groups lists, and shortens them for messages.

/** Groups items by key, in order of first appearance. Items whose key is undefined are left out. */
export function groupBy<T, Key>(
  items: Iterable<T>,
  keyOf: (item: T) => Key | undefined,
): ReadonlyMap<Key, readonly [T, ...T[]]> {
  const groups = new Map<Key, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    if (key === undefined) continue;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/**
 * Joins names for a message, and counts those beyond `limit`. Default: 5.
 *
 * @example listed(['a', 'b', 'c'], 2) // 'a, b and 1 more'
 */
export const listed = (names: readonly string[], limit = 5): string =>
  names.length > limit
    ? `${names.slice(0, limit).join(', ')} and ${names.length - limit} more`
    : names.join(', ');
