// Notices when @kubernetes/client-node has dropped a field that we need. Its typed API copies only
// the fields that its classes were generated with, so an older client silently drops newer fields.
// That affects every read and list, also an informer's first list. Watch events keep all fields.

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
 * The fields that the class of an object can hold. Undefined if it is not a class of the client.
 */
export function readClassFields(object: object): Fields | undefined {
  const constructor: unknown = object.constructor;
  // Parsed JSON may have its own member named `constructor`, which is not a function.
  return constructor !== Object && typeof constructor === 'function'
    ? (constructor as ClientClass).getAttributeTypeMap?.()
    : undefined;
}
