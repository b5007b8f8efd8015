// The typed API of @kubernetes/client-node copies only the fields that its classes were generated
// with, and drops newer ones.
import { warn } from './warn.js';

type Fields = readonly { readonly name: string }[];

interface ClientClass {
  readonly getAttributeTypeMap?: () => Fields;
}

/**
 * The fields that the class of an object can hold. Undefined if it is not a class of the client.
 */
export function readClassFields(object: object): Fields | undefined {
  const made: unknown = object.constructor;
  // JSON may have a member of that name.
  return made !== Object && typeof made === 'function'
    ? (made as ClientClass).getAttributeTypeMap?.()
    : undefined;
}

/** Each class is asked once for each field, which also keeps a list of thousands to one warning. */
const asked = new WeakMap<object, Set<string>>();

function isNewlyDropped(owner: object, field: string): boolean {
  const fields = readClassFields(owner);
  if (fields === undefined) return false;
  const known = asked.get(owner.constructor) ?? new Set<string>();
  if (known.has(field)) return false;
  asked.set(owner.constructor, known.add(field));
  return !fields.some(({ name }) => name === field);
}

function dropsPath(value: unknown, [field, ...rest]: readonly string[]): boolean {
  if (field === undefined || typeof value !== 'object' || value === null) return false;
  const member = (value as Readonly<Record<string, unknown>>)[field];
  if (member === undefined) return isNewlyDropped(value, field);
  return Array.isArray(member)
    ? member.some((entry) => dropsPath(entry, rest))
    : dropsPath(member, rest);
}

/**
 * Calls `console.warn` if `@kubernetes/client-node` has made the object with a class that lacks one
 * of these fields. It warns once for each class and field.
 *
 * @param paths field names from the object down. A list stands for each of its entries.
 * @example warnOfDroppedFields(node, [['status', 'declaredFeatures']]);
 */
export function warnOfDroppedFields(object: unknown, paths: readonly (readonly string[])[]): void {
  const dropped = paths.filter((path) => dropsPath(object, path)).map((path) => path.join('.'));
  if (dropped.length === 0) return;
  warn(
    `gardener-inplace: this version of @kubernetes/client-node drops ${dropped.join(', ')}, so answers about declared features may be wrong. ` +
      'Read the objects as raw JSON, as the client of @gardener-inplace/kube-runtime does, or use a newer version if one has the field',
  );
}
