// Saves memory in a cache of many similar objects, by letting their equal parts share one copy.

/** Returns an earlier value that has the same JSON as its argument, or else the argument itself. */
export type Interner = <T>(value: T) => T;

// An interner forgets all its values when it reaches one of these limits. That loses little: the
// API server sorts a list by name, so the replicas of a workload arrive one after another.
const maximumValues = 10_000;
const maximumJsonCharacters = 1_000_000;

/** Creates an interner. Its results are shared, so callers must not modify them. */
export function createInterner(): Interner {
  const valuesByJson = new Map<string, unknown>();
  let jsonCharacters = 0;

  return <T>(value: T): T => {
    if (value === undefined) return value;

    const json = JSON.stringify(value);
    const earlierValue = valuesByJson.get(json);
    if (earlierValue !== undefined) return earlierValue as T;

    if (valuesByJson.size >= maximumValues || jsonCharacters >= maximumJsonCharacters) {
      valuesByJson.clear();
      jsonCharacters = 0;
    }
    valuesByJson.set(json, value);
    jsonCharacters += json.length;
    return value;
  };
}
