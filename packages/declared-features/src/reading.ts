// Reads pods and nodes that have not been validated. Callers may pass anything, so these functions
// return a fallback or warn where a plain read would throw.
import { toPlain, type Input, type Node, type Pod } from '@gardener-inplace/api';
import { kindProblem, warnOfDroppedFields, warnOfKind } from '@gardener-inplace/api/internal';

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

/** Says why a value cannot be an object of this kind. Returns undefined if it may be one. */
export function describeWrongKind(
  value: unknown,
  kind: 'Pod' | 'Node' | 'ResourceSlice',
): string | undefined {
  const problem = tryRead(() => kindProblem(value, kind));
  return problem && `expected ${problem}`;
}

/**
 * Returns whether a value may be of this kind, and warns if it cannot. This is for functions whose
 * result has no place for an error.
 */
export const checkKindOrWarn = (value: unknown, kind: 'Pod' | 'Node'): boolean =>
  tryRead(() => warnOfKind(value, kind)) !== true;

/**
 * Returns the entries that may be of this kind, and warns of the others. A string or a buffer
 * counts as one wrong entry, so that it does not cause a warning for each character.
 */
export function filterByKind<T>(kind: 'Pod' | 'Node', entries: Iterable<T>): T[] {
  const isText = typeof entries === 'string' || ArrayBuffer.isView(entries);
  return (isText ? [entries as T] : [...entries]).filter((entry) => checkKindOrWarn(entry, kind));
}

const declaredFeaturesPaths = [['status', 'declaredFeatures']];

/**
 * Returns a node's declared features. If the list is missing, it returns an empty one, and warns if
 * the node comes from a client that drops the field.
 */
export const declaredFeaturesOf = (node: Input<Node> | null | undefined): readonly string[] => {
  const list: unknown = tryRead(() => node?.status?.declaredFeatures);
  if (Array.isArray(list)) return list;
  tryRead(() => warnOfDroppedFields(node, declaredFeaturesPaths));
  return [];
};

/**
 * Like {@link declaredFeaturesOf}, but warns and returns no features if the value is not a Node.
 */
export const declaredFeaturesOrWarn = (node: Input<Node> | null | undefined): readonly string[] =>
  checkKindOrWarn(node, 'Node') ? declaredFeaturesOf(node) : [];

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
