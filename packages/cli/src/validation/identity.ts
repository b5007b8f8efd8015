import { isRecord } from '@gardener-inplace/api';

/** Parts that an object leaves out are empty. */
export interface Identity {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** The string at a path of an unchecked object, or an empty one. */
export function stringAt(object: unknown, ...path: readonly string[]): string {
  const value = path.reduce(
    (parent, name) => (isRecord(parent) ? parent[name] : undefined),
    object,
  );
  return typeof value === 'string' ? value : '';
}

export const identityOf = (object: unknown): Identity => ({
  kind: stringAt(object, 'kind'),
  namespace: stringAt(object, 'metadata', 'namespace'),
  name: stringAt(object, 'metadata', 'name'),
});

/** The same for two copies of an object. */
export function identityKey(object: unknown): string {
  const { kind, namespace, name } = identityOf(object);
  return [kind, namespace, name].join('/');
}

/**
 * Manifests often leave the namespace to `kubectl -n`, so a missing one matches any, as long as
 * only one object fits.
 */
export function findObject<T extends { readonly value: Readonly<Record<string, unknown>> }>(
  objects: readonly T[],
  { kind, namespace, name }: Identity,
): T | undefined {
  const sameNamed = objects.filter(
    ({ value }) => value['kind'] === kind && identityOf(value).name === name,
  );
  const within = (wanted: string): T | undefined =>
    sameNamed.find(({ value }) => identityOf(value).namespace === wanted);
  return (
    within(namespace) ??
    within('') ??
    (namespace === '' && sameNamed.length === 1 ? sameNamed[0] : undefined)
  );
}

/** As kubectl names objects: `shoot/demo`. */
export function formatObjectName(object: unknown): string {
  const { kind, name } = identityOf(object);
  return `${kind.toLowerCase() || 'object'}/${name || '<unnamed>'}`;
}
