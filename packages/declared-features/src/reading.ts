import { toPlain, type Input, type Node, type Pod } from '@gardener-inplace/api';
import { kindProblem, warnOfDroppedFields, warnOfKind } from '@gardener-inplace/api/helpers';

/**
 * Returns undefined if reading throws. An unvalidated object may have null anywhere, or a getter
 * that throws.
 */
export const readable = <T>(read: () => T): T | undefined => {
  try {
    return read();
  } catch {
    return undefined;
  }
};

/** The message of a thrown value. */
export const describeThrown = (error: unknown): string =>
  readable(() => (error instanceof Error ? String(error.message) : undefined)) ?? 'no reason given';

/** The name of an object; undefined where it has none. */
export const nameOf = (object: Input<Node> | Input<Pod>): string | undefined => {
  const name: unknown = readable(() => object.metadata?.name);
  return typeof name === 'string' && name !== '' ? name : undefined;
};

/** Says why a value cannot be a pod or a node. Undefined if it may be one. */
export function wrongKind(
  value: unknown,
  kind: 'Pod' | 'Node' | 'ResourceSlice',
): string | undefined {
  const problem = readable(() => kindProblem(value, kind));
  return problem && `expected ${problem}`;
}

/**
 * Whether a value may be a pod or a node. Warns if not, for functions whose result has no place for
 * an error.
 */
export const isOrWarn = (value: unknown, kind: 'Pod' | 'Node'): boolean =>
  readable(() => warnOfKind(value, kind)) !== true;

/**
 * The entries that may be of this kind; the others get a warning. Text is one such entry, not a
 * list of letters or bytes.
 */
export function filterByKind<T>(kind: 'Pod' | 'Node', entries: Iterable<T>): T[] {
  const isText = typeof entries === 'string' || ArrayBuffer.isView(entries);
  return (isText ? [entries as T] : [...entries]).filter((entry) => isOrWarn(entry, kind));
}

const featuresPath = [['status', 'declaredFeatures']];

/** A node's declared features, or an empty list. */
export const declaredFeaturesOf = (node: Input<Node> | null | undefined): readonly string[] => {
  const list: unknown = readable(() => node?.status?.declaredFeatures);
  if (Array.isArray(list)) return list;
  readable(() => warnOfDroppedFields(node, featuresPath));
  return [];
};

/** {@link declaredFeaturesOf} for a value whose kind has not been checked. */
export const featuresOrWarn = (node: Input<Node> | null | undefined): readonly string[] =>
  isOrWarn(node, 'Node') ? declaredFeaturesOf(node) : [];

/**
 * An object for code outside this package, which expects strings as times. A client that makes
 * Dates makes them in the metadata too, so objects without one there are not searched.
 */
export function withoutDates<T extends Node | Pod>(object: Input<Node | Pod>): T {
  const time = readable(
    () => object.metadata?.creationTimestamp ?? object.metadata?.deletionTimestamp,
  );
  return (typeof time === 'object' && time !== null ? toPlain<unknown>(object) : object) as T;
}
