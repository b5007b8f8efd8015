// Notices when @kubernetes/client-node has dropped a field that we need. Its typed API copies only
// the fields that its classes were generated with, so an older client silently drops newer fields.
import { warn } from './warn.js';

type Fields = readonly { readonly name: string }[];

interface ClientClass {
  readonly getAttributeTypeMap?: () => Fields;
}

/**
 * Throws a TypeError if `@kubernetes/client-node` has made the object with a class that lacks one
 * of these fields. The object may have had the field, so an answer that needs it would be a guess.
 *
 * @param paths field names from the object down. A list stands for each of its entries.
 * @example requireKeptFields(node, [['status', 'declaredFeatures']]);
 */
export function requireKeptFields(object: unknown, paths: readonly (readonly string[])[]): void {
  const dropped = paths.filter((path) => isDropped(object, path, 0));
  if (dropped.length === 0) return;

  const fields = dropped.map((path) => path.join('.')).join(', ');
  throw new TypeError(
    `this version of @kubernetes/client-node drops ${fields}, which the answer depends on. Read the object as raw JSON: parse the output of "kubectl get -o json", or call client.list or createInformer with the client of @gardener-inplace/kube-runtime`,
  );
}

/** Follows a path to its first missing member, and checks whether its owner's class lacks that. */
function isDropped(value: unknown, path: readonly string[], depth: number): boolean {
  const field = path[depth];
  if (field === undefined || typeof value !== 'object' || value === null) return false;

  const member = (value as Readonly<Record<string, unknown>>)[field];
  if (member === undefined) {
    return readClassFields(value)?.every(({ name }) => name !== field) ?? false;
  }
  return Array.isArray(member)
    ? member.some((entry) => isDropped(entry, path, depth + 1))
    : isDropped(member, path, depth + 1);
}

/**
 * Calls `console.warn` if `@kubernetes/client-node` has made the object with a class that lacks one
 * of these fields. It warns once for each class and field.
 *
 * @param paths field names from the object down. A list stands for each of its entries.
 * @example warnOfDroppedFields(node, [['status', 'declaredFeatures']]);
 */
export function warnOfDroppedFields(object: unknown, paths: readonly (readonly string[])[]): void {
  const dropped = paths
    .filter((path) => findsDroppedField(object, path))
    .map((path) => path.join('.'));
  if (dropped.length === 0) return;
  warn(
    `gardener-inplace: this version of @kubernetes/client-node drops ${dropped.join(', ')}, so answers about declared features may be wrong. ` +
      'Read the objects as raw JSON, as the client of @gardener-inplace/kube-runtime does, or use a newer version if one has the field',
  );
}

/**
 * The fields that the class of an object can hold. Undefined if it is not a class of the client.
 */
export function readClassFields(object: object): Fields | undefined {
  const constructor: unknown = object.constructor;
  // Parsed JSON may have its own member named `constructor`, which is not a function.
  return constructor !== Object && typeof constructor === 'function'
    ? (constructor as ClientClass).getAttributeTypeMap?.()
    : undefined;
}

/** Follows a path to its first missing member, and checks whether the client has dropped that. */
function findsDroppedField(value: unknown, [field, ...innerPath]: readonly string[]): boolean {
  if (field === undefined || typeof value !== 'object' || value === null) return false;
  const member = (value as Readonly<Record<string, unknown>>)[field];
  if (member === undefined) return checkFieldOnce(value, field);
  return Array.isArray(member)
    ? member.some((entry) => findsDroppedField(entry, innerPath))
    : findsDroppedField(member, innerPath);
}

/** Each field of a class is checked once, so a list of thousands of objects gives one warning. */
const checkedFieldsByClass = new WeakMap<object, Set<string>>();

/** Whether the object's class lacks the field. Returns false if that was checked before. */
function checkFieldOnce(owner: object, field: string): boolean {
  const fields = readClassFields(owner);
  if (fields === undefined) return false;
  const checkedFields = checkedFieldsByClass.get(owner.constructor) ?? new Set<string>();
  if (checkedFields.has(field)) return false;
  checkedFieldsByClass.set(owner.constructor, checkedFields.add(field));
  return !fields.some(({ name }) => name === field);
}
