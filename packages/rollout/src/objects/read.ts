// Turns the objects that a caller passes into those that plans read: checked against their shapes,
// without the parts of a wrong type, and in a fixed order.
import {
  type Input,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type MachineTemplate,
  type Node,
  type ObjectMeta,
  type Pod,
  type PodDisruptionBudget,
  toPlain,
} from '@gardener-inplace/api';
import { warnOfDroppedFields, warnOfKind } from '@gardener-inplace/api/internal';
import type { CheckedObject, ObjectInput } from '@gardener-inplace/node-state';
import { checkedAs, readableMetadata, readingOf } from '@gardener-inplace/node-state/internal';
import { compareStrings } from './helpers.js';
import { shapes } from './shapes.js';

/** A part of an object that has the wrong type and was left out. */
export interface Unreadable {
  /** The object, as `kind/name`. */
  readonly object: string;
  /** Where in the object, for example `status.conditions[0].type`. */
  readonly path: string;
  /** What was expected and what was found. */
  readonly detail: string;
}

/** The kinds that a snapshot holds. */
export interface Kinds {
  readonly MachineDeployment: MachineDeployment;
  readonly MachineSet: MachineSet;
  readonly Machine: Machine;
  readonly Node: Node;
  readonly Pod: Pod;
  readonly PodDisruptionBudget: PodDisruptionBudget;
}

/**
 * Checks one object, for example when an informer delivers it. `readSnapshot` accepts the result in
 * place of the object and does not check it again. Do not modify the object afterwards.
 *
 * @example
 * informer.on('update', (node) => nodes.set(node.metadata.name, readObject('Node', node)));
 */
export function readObject<Kind extends keyof Kinds>(
  kind: Kind,
  input: ObjectInput<Kinds[Kind]>,
): CheckedObject<Kinds[Kind]> {
  if (!Object.hasOwn(shapes, kind)) {
    throw new TypeError(`readObject: kind must be one of ${Object.keys(shapes).join(', ')}`);
  }
  const { value, problems } = readingOf<Kinds[Kind]>(kind, shapes[kind], input);
  return {
    value,
    problems,
    metadata: value?.metadata ?? readableMetadata(input),
    [checkedAs]: kind,
  };
}

/**
 * Returns the readable objects of a list, and what was left out.
 *
 * @param name how a message refers to the list
 */
export function readList<Kind extends keyof Kinds>(
  kind: Kind,
  inputs: readonly ObjectInput<Kinds[Kind]>[] | undefined = [],
  name: string = kind,
): { readonly objects: readonly Kinds[Kind][]; readonly unreadable: readonly Unreadable[] } {
  if (!isListOrWarn(inputs)) {
    return { objects: [], unreadable: [{ object: name, path: '', detail: 'expected a list' }] };
  }

  const objects: Kinds[Kind][] = [];
  const unreadable: Unreadable[] = [];
  for (let index = 0; index < inputs.length; index += 1) {
    const { value, problems } = readingOf<Kinds[Kind]>(kind, shapes[kind], inputs[index]);
    if (value !== undefined) objects.push(value);
    if (problems.length === 0) continue;

    const object = `${kind}/${readableMetadata(inputs[index]).name ?? index}`;
    for (const problem of problems) unreadable.push({ object, ...problem });
  }
  return { objects, unreadable };
}

/**
 * Returns whether an input is an array, and warns if it is not. A promise, a string or a Kubernetes
 * list would otherwise be taken for an empty list without notice.
 */
function isListOrWarn<T>(input: readonly T[] | undefined): input is readonly T[] {
  if (Array.isArray(input)) return true;
  warnOfKind(input, 'array');
  return false;
}

// The `readable...` functions are for the public functions that take a single object. If such an
// object cannot be read at all, it counts as an empty one.

const emptyTemplate: MachineTemplate = { spec: { class: {} } };
const emptyMachine: Machine = { spec: { class: {} } };
const emptySet: MachineSet = { spec: {} };
const emptyDeployment: MachineDeployment = { spec: { template: emptyTemplate } };
const emptyObject = {};

export function readablePod(input: ObjectInput<Pod>): Pod {
  return readOrEmpty('Pod', input, emptyObject);
}

export function readableBudget(input: ObjectInput<PodDisruptionBudget>): PodDisruptionBudget {
  return readOrEmpty('PodDisruptionBudget', input, emptyObject);
}

export function readableMachine(input: ObjectInput<Machine>): Machine {
  return readOrEmpty('Machine', input, emptyMachine);
}

export function readableSet(input: ObjectInput<MachineSet>): MachineSet {
  return readOrEmpty('MachineSet', input, emptySet);
}

export function readableDeployment(input: ObjectInput<MachineDeployment>): MachineDeployment {
  return readOrEmpty('MachineDeployment', input, emptyDeployment);
}

function readOrEmpty<Kind extends keyof Kinds>(
  kind: Kind,
  input: ObjectInput<Kinds[Kind]>,
  empty: Kinds[Kind],
): Kinds[Kind] {
  const { value } = readingOf<Kinds[Kind]>(kind, shapes[kind], input);
  return value ?? { ...empty, metadata: readableMetadata(input) };
}

/**
 * Warns if a client has dropped the declared features of a node. Call this with the caller's own
 * object, because a checked copy has lost its class.
 */
export function warnOfDroppedFeatures(node: ObjectInput<Node>): void {
  warnOfDroppedFields(node, [['status', 'declaredFeatures']]);
}

/**
 * Converts objects that are returned to the caller into plain data, in which Dates are strings.
 * Unreadable parts stay, so that a later plan reports them.
 */
export function plainList<T>(
  kind: keyof Kinds,
  objects: readonly Input<T>[] | undefined,
): readonly T[] {
  if (!isListOrWarn(objects)) return [];
  return objects.map((object: Input<T>) =>
    shapes[kind].fits(object) ? (object as T) : toPlain<T>(object),
  );
}

type Named = { readonly metadata?: ObjectMeta };

/**
 * Sorts objects as the API server lists them. A cache has another order, and that must not change a
 * plan.
 */
export function sortByNamespaceAndName<T extends Named>(objects: readonly T[]): readonly T[] {
  const isSorted = objects.every(
    (object, index) =>
      index === 0 || byNamespaceAndName(objects[index - 1]!.metadata, object.metadata) <= 0,
  );
  if (isSorted) return objects;

  // Sorting copies of the keys is faster, because thousands of objects lie too far apart in memory
  // for the processor's cache.
  return objects
    .map((object) => ({
      object,
      namespace: object.metadata?.namespace ?? '',
      name: object.metadata?.name ?? '',
    }))
    .sort(byNamespaceAndName)
    .map(({ object }) => object);
}

function byNamespaceAndName(a: ObjectMeta | undefined, b: ObjectMeta | undefined): number {
  return (
    compareOptionalStrings(a?.namespace, b?.namespace) || compareOptionalStrings(a?.name, b?.name)
  );
}

function compareOptionalStrings(a = '', b = ''): number {
  return compareStrings(a, b);
}
