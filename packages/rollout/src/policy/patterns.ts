// Matches names against the entries of `mayChange` and `workloadNamespaces`.

/** Returns whether a name matches an entry. An entry that ends with `*` is a prefix. */
export function matchesEntry(entry: string, name: string): boolean {
  return entry.endsWith('*') ? name.startsWith(entry.slice(0, -1)) : name === entry;
}
