import { marks, type Node, type ObjectMeta, type Pod } from '@gardener-inplace/api';

export const nameOf = (object: { readonly metadata?: Pick<ObjectMeta, 'name'> }): string => object.metadata?.name ?? '';

/** As `namespace/name`. */
export const podName = (pod: Pod): string => `${pod.metadata?.namespace ?? ''}/${nameOf(pod)}`;

/** Empty if the node has no zone label. */
export const zoneOf = (node: Node): string => node.metadata?.labels?.[marks.zone] ?? '';

export const isTerminating = (object: { readonly metadata?: ObjectMeta }): boolean => object.metadata?.deletionTimestamp !== undefined;

export const controllerOf = (object: { readonly metadata?: ObjectMeta }) =>
  object.metadata?.ownerReferences?.find(({ controller }) => controller === true);

/** If an object has several conditions of one type, the first counts, as for every reader upstream. */
export const findCondition = ({ status }: Node | Pod, type: string) => status?.conditions?.find((each) => each.type === type);

export const isReady = (object: Node | Pod): boolean => findCondition(object, 'Ready')?.status === 'True';

/** Ignores inherited properties: a node may well be called `constructor`. */
export const own = <T>(record: Readonly<Record<string, T>> | undefined, key: string): T | undefined =>
  record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;

export const byName = (a: { readonly name: string }, b: { readonly name: string }): number => (a.name < b.name ? -1 : 1);

export function countOf<T>(items: readonly T[], isCounted: (item: T) => boolean): number {
  let found = 0;
  for (const item of items) if (isCounted(item)) found += 1;
  return found;
}

/** Items without a key are left out. */
export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string | undefined): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!key) continue;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** `a, b, c and 2 more`. */
export const listed = (names: readonly string[], most = 5): string =>
  names.length > most ? `${names.slice(0, most).join(', ')} and ${names.length - most} more` : names.join(', ');

/** Returns a function that computes its value when it is first called. */
export function lazy<T>(compute: () => T): () => T {
  let result: readonly [T] | undefined;
  return () => (result ??= [compute()])[0];
}

/** Undefined if the text is not JSON. */
export function parseJson(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}
