/**
 * Whether a name matches an entry of `mayChange` or `workloadNamespaces`. An entry that ends with
 * `*` is a prefix.
 */
export const matchesEntry = (entry: string, name: string): boolean =>
  entry.endsWith('*') ? name.startsWith(entry.slice(0, -1)) : name === entry;
