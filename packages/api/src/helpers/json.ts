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
    }
    // Assigning to this key would replace the prototype.
    else if (key === '__proto__') {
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
  const compared = new Map<unknown, Set<unknown>>();
  const pending: (readonly [unknown, unknown])[] = [[a, b]];
  for (let pair = pending.pop(); pair; pair = pending.pop()) {
    const [left, right] = pair;
    if (left === right || (isAbsent(left) && isAbsent(right))) continue;
    if (!isObject(left) || !isObject(right) || Array.isArray(left) !== Array.isArray(right)) {
      return false;
    }
    if (Array.isArray(left) && left.length !== right['length']) return false;
    const partners = compared.get(left) ?? new Set();
    if (partners.has(right)) continue;
    compared.set(left, partners.add(right));
    for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
      pending.push([own(left, key), own(right, key)]);
    }
  }
  return true;
}
