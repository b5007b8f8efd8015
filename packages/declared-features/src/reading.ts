// Reads pods and nodes that have not been validated. A malformed field gets a fallback, but a value
// that is no pod or node at all is refused.
import { toPlain, type Input, type Node, type Pod } from '@gardener-inplace/api';
import { requireKeptFields, requireKind } from '@gardener-inplace/api/internal';

/**
 * Returns the result of `read`, or undefined if it throws. An unvalidated object may have null
 * anywhere, or a getter that throws.
 */
export const tryRead = <T>(read: () => T): T | undefined => {
  try {
    return read();
  } catch {
    return undefined;
  }
};

/** Returns the message of a thrown value, which need not be an Error. */
export const describeThrown = (error: unknown): string =>
  tryRead(() => (error instanceof Error ? String(error.message) : undefined)) ?? 'no reason given';

/** Returns the name of an object, or undefined if the name is missing or empty. */
export const nameOf = (object: Input<Node> | Input<Pod>): string | undefined => {
  const name: unknown = tryRead(() => object.metadata?.name);
  return typeof name === 'string' && name !== '' ? name : undefined;
};

/** Returns the message with which a check throws, for a result that has a place for an error. */
export function findRefusal(check: () => unknown): string | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    return describeThrown(error);
  }
}

/** Says why a value cannot be an object of this kind. Returns undefined if it may be one. */
export const describeWrongKind = (
  value: unknown,
  kind: 'Pod' | 'Node' | 'ResourceSlice',
): string | undefined => findRefusal(() => requireKind(value, kind));

/** Returns the entries as an array. Throws a TypeError unless each may be of this kind. */
export function requireEach<T>(kind: 'Pod' | 'Node', entries: Iterable<T>): T[] {
  const isList = typeof entries === 'object' && entries !== null && Symbol.iterator in entries;
  if (!isList || ArrayBuffer.isView(entries)) {
    requireKind(entries, 'array');
    throw new TypeError(`expected an array of ${kind}s`);
  }
  const list = [...entries];
  for (const entry of list) requireKind(entry, kind);
  return list;
}

/** Returns a node's name. Throws a TypeError if it has none, since an answer could not name it. */
export function requireNodeName(node: Input<Node>): string {
  const name = nameOf(node);
  if (name === undefined) throw new TypeError('expected a Node with metadata.name');
  return name;
}

const declaredFeaturesPaths = [['status', 'declaredFeatures']];

/**
 * Returns a node's declared features, or none if the list is missing. Throws a TypeError if the
 * node comes from a client that drops the list.
 */
export function declaredFeaturesOf(node: Input<Node>): readonly string[] {
  const list: unknown = tryRead(() => node.status?.declaredFeatures);
  if (Array.isArray(list)) return list;
  // Only a client's classes drop fields. Plain JSON is the usual case, and must stay fast.
  if (tryRead(() => isInstance(node.status))) requireKeptFields(node, declaredFeaturesPaths);
  return [];
}

/** Like {@link declaredFeaturesOf}, but also throws if the value is not a Node. */
export function requireDeclaredFeatures(node: Input<Node>): readonly string[] {
  requireKind(node, 'Node');
  return declaredFeaturesOf(node);
}

/** Whether an object was made by a class, and not parsed from JSON. */
export const isInstance = (value: object | null | undefined): boolean =>
  value !== undefined && value !== null && value.constructor !== Object;

/**
 * Converts the Dates in an object to strings, which is what code outside this package expects. A
 * client that creates Dates creates them in the metadata too, so an object without one there is
 * returned as it is.
 */
export function withoutDates<T extends Node | Pod>(object: Input<Node | Pod>): T {
  const timestamp = tryRead(
    () => object.metadata?.creationTimestamp ?? object.metadata?.deletionTimestamp,
  );
  return (
    typeof timestamp === 'object' && timestamp !== null ? toPlain<unknown>(object) : object
  ) as T;
}
