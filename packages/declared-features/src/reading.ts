import { toPlain, type Input, type Node, type Pod } from '@gardener-inplace/api';

/** Returns undefined if reading throws. An unvalidated object may have null anywhere, or a getter that throws. */
export const readable = <T>(read: () => T): T | undefined => {
  try {
    return read();
  } catch {
    return undefined;
  }
};

/** The message of a thrown value. */
export const reasonOf = (error: unknown): string =>
  readable(() => (error instanceof Error ? String(error.message) : undefined)) ?? 'no reason given';

/** The name of an object; undefined where it has none. */
export const nameOf = (object: Input<Node> | Input<Pod>): string | undefined => {
  const name: unknown = readable(() => object.metadata?.name);
  return typeof name === 'string' && name !== '' ? name : undefined;
};

/** A node's declared features, or an empty list. */
export const declaredFeaturesOf = (node: Input<Node> | null | undefined): readonly string[] => {
  const list: unknown = readable(() => node?.status?.declaredFeatures);
  return Array.isArray(list) ? list : [];
};

/**
 * An object for code outside this package, which expects strings as times. A client that makes Dates makes them in the metadata too,
 * so objects without one there are not searched.
 */
export function withoutDates<T extends Node | Pod>(object: Input<Node | Pod>): T {
  const time = readable(() => object.metadata?.creationTimestamp ?? object.metadata?.deletionTimestamp);
  return (typeof time === 'object' && time !== null ? toPlain<unknown>(object) : object) as T;
}
