// Reads, patches and compares JSON values.
import { isRecord } from '../values/record.js';

/**
 * Reads a key, and ignores inherited properties: a node or a label may well be called
 * `constructor`.
 */
export const own = <T>(
  record: Readonly<Record<string, T>> | undefined,
  key: string | number,
): T | undefined => (record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined);

/** Parses JSON. Undefined if the text is missing or malformed. */
export function parseJson(text: string | undefined): unknown {
  if (text === undefined) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Applies a JSON merge patch (RFC 7396): null removes, objects merge, everything else replaces.
 * Neither argument is changed.
 */
export function mergePatch(target: unknown, patch: unknown): unknown {
  if (!isRecord(patch)) return patch;
  let merged: Record<string, unknown> = { ...(isRecord(target) ? target : {}) };
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) {
      delete merged[key];
    } else if (key === '__proto__') {
      // An assignment to this key would replace the prototype. An object literal defines the key.
      merged = { ...merged, [key]: mergePatch(own(merged, key), value) };
    } else {
      merged[key] = mergePatch(own(merged, key), value);
    }
  }
  return merged;
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const isNullish = (value: unknown): boolean => value === undefined || value === null;

/**
 * Whether two JSON values are equal, whatever the order of their keys. They may be cyclic, and of
 * any depth.
 *
 * @param isAbsent which values equal a missing one. Default: null, as for an API server.
 */
export function sameContent(
  a: unknown,
  b: unknown,
  isAbsent: (value: unknown) => boolean = isNullish,
): boolean {
  // A stack instead of recursion allows any depth, and comparing each pair once allows cycles.
  const pending: (readonly [unknown, unknown])[] = [[a, b]];
  const comparedPairs = new Map<unknown, Set<unknown>>();

  for (let pair = pending.pop(); pair; pair = pending.pop()) {
    const [left, right] = pair;
    if (left === right) continue;
    if (isAbsent(left) && isAbsent(right)) continue;
    if (!isObject(left) || !isObject(right)) return false;
    if (Array.isArray(left) !== Array.isArray(right)) return false;
    if (Array.isArray(left) && left.length !== right['length']) return false;

    const comparedWithLeft = comparedPairs.get(left) ?? new Set();
    if (comparedWithLeft.has(right)) continue;
    comparedPairs.set(left, comparedWithLeft.add(right));

    for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
      pending.push([own(left, key), own(right, key)]);
    }
  }
  return true;
}
