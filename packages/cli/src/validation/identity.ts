// Identifies objects from files by kind, namespace and name. The objects have not been checked yet,
// so any field may be missing or have the wrong type.
import { isRecord } from '@gardener-inplace/api/internal';

/** A part that the object lacks is an empty string. */
export interface Identity {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** Returns the string at a path of an unchecked object, or an empty string if there is none. */
export function stringAt(object: unknown, ...path: readonly string[]): string {
  let value = object;
  for (const key of path) {
    if (!isRecord(value)) return '';
    value = value[key];
  }
  return typeof value === 'string' ? value : '';
}

export const identityOf = (object: unknown): Identity => ({
  kind: stringAt(object, 'kind'),
  namespace: stringAt(object, 'metadata', 'namespace'),
  name: stringAt(object, 'metadata', 'name'),
});

/** Returns a key that is equal for two copies of the same object. */
export function identityKey(object: unknown): string {
  const { kind, namespace, name } = identityOf(object);
  return [kind, namespace, name].join('/');
}

/**
 * Finds the object with this identity. Manifests often leave the namespace to `kubectl -n`. Without
 * an exact match, an object that has no namespace therefore fits any identity, and an identity that
 * has none fits the only object of its kind and name.
 */
export function findObject<T extends { readonly value: Readonly<Record<string, unknown>> }>(
  objects: readonly T[],
  { kind, namespace, name }: Identity,
): T | undefined {
  const sameNamed = objects.filter(
    ({ value }) => value['kind'] === kind && identityOf(value).name === name,
  );
  const findIn = (wanted: string): T | undefined =>
    sameNamed.find(({ value }) => identityOf(value).namespace === wanted);

  const exactMatch = findIn(namespace);
  if (exactMatch !== undefined) return exactMatch;
  if (namespace !== '') return findIn('');
  return sameNamed.length === 1 ? sameNamed[0] : undefined;
}

/** Formats the name of an object as kubectl does, such as `shoot/demo`. */
export function formatObjectName(object: unknown): string {
  const { kind, name } = identityOf(object);
  return `${kind.toLowerCase() || 'object'}/${name || '<unnamed>'}`;
}
