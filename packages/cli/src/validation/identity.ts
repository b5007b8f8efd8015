// Identifies objects from files by kind, namespace and name. The objects have not been checked yet,
// so any field may be missing or have the wrong type.
import { groupBy, isRecord } from '@gardener-inplace/api/internal';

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
export const identityKey = (object: unknown): string => keyOf(identityOf(object));

const keyOf = ({ kind, namespace, name }: Identity): string => [kind, namespace, name].join('/');

interface Unchecked {
  readonly value: Readonly<Record<string, unknown>>;
}

/**
 * Returns a function that finds the object with an identity. Manifests often leave the namespace to
 * `kubectl -n`. Without an exact match, an object that has no namespace therefore fits any
 * identity, and an identity that has none fits the only object of its kind and name.
 */
export function indexObjects<T extends Unchecked>(
  objects: readonly T[],
): (identity: Identity) => T | undefined {
  const byIdentity = groupBy(objects, ({ value }) => identityKey(value));
  const byName = groupBy(objects, ({ value }) => keyOf({ ...identityOf(value), namespace: '' }));

  return (identity) => {
    const exactMatch = byIdentity.get(keyOf(identity))?.[0];
    if (exactMatch !== undefined) return exactMatch;

    const nameKey = keyOf({ ...identity, namespace: '' });
    if (identity.namespace !== '') return byIdentity.get(nameKey)?.[0];
    const sameNamed = byName.get(nameKey);
    return sameNamed?.length === 1 ? sameNamed[0] : undefined;
  };
}

/** Finds one object. For many searches in one list, use {@link indexObjects}. */
export const findObject = <T extends Unchecked>(
  objects: readonly T[],
  identity: Identity,
): T | undefined =>
  indexObjects(objects.filter(({ value }) => identityOf(value).name === identity.name))(identity);

/** Formats the name of an object as kubectl does, such as `shoot/demo`. */
export function formatObjectName(object: unknown): string {
  const { kind, name } = identityOf(object);
  return `${kind.toLowerCase() || 'object'}/${name || '<unnamed>'}`;
}
