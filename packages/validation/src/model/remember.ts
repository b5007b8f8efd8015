/** Returns the value of a key, and computes it if the map does not have it yet. */
export function remember<Key, Value>(
  values: Map<Key, Value>,
  key: Key,
  compute: () => Value,
): Value {
  if (!values.has(key)) values.set(key, compute());
  return values.get(key) as Value;
}
