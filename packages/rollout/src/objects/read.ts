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
import { kindProblem, requireKind } from '@gardener-inplace/api/internal';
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
  const metadata = value?.metadata ?? readableMetadata(input);
  const checked = { value, problems, metadata, [checkedAs]: kind };
  return checked;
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
  requireArray(inputs, name);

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

/** A promise, a string or a Kubernetes list would otherwise be taken for an empty list. */
function requireArray(input: unknown, name: string): void {
  if (Array.isArray(input)) return;
  throw new TypeError(`"${name}" must be ${kindProblem(input, 'array') ?? 'an array'}`);
}

/**
 * Throws a TypeError unless the input is an array of this kind. It is for functions that cannot say
 * that they have skipped an entry.
 */
export function requireListOf(kind: keyof Kinds, input: readonly unknown[], name: string): void {
  requireArray(input, name);
  for (const entry of input) requireKind(entry, kind);
}

/** Whether an entry of a list is absent or not of this kind, so that a planner skips it. */
export const isStray = (kind: keyof Kinds, entry: unknown): boolean =>
  entry === undefined || entry === null || kindProblem(entry, kind) !== undefined;

export const withoutStrays = <T>(kind: keyof Kinds, entries: readonly T[]): readonly T[] =>
  entries.filter((entry) => !isStray(kind, entry));

// The `readable...` functions read one entry of a list. If it cannot be read at all, it counts as
// an empty one.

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
 * Converts objects that are returned to the caller into plain data, in which Dates are strings.
 * Unreadable parts stay, so that a later plan reports them.
 */
export function plainList<T>(
  kind: keyof Kinds,
  objects: readonly Input<T>[] = [],
  name: string = kind,
): readonly T[] {
  requireArray(objects, name);
  return objects.map((object: Input<T>) =>
    shapes[kind].fits(object) || isStray(kind, object) ? (object as T) : toPlain<T>(object),
  );
}

/** Separates the entries of a list that are of its kind, as plain data, from the others. */
export function splitStrays<Kind extends keyof Kinds>(
  kind: Kind,
  inputs: readonly Input<Kinds[Kind]>[] | undefined,
  name: string,
): Readonly<Record<'objects' | 'strays', readonly Kinds[Kind][]>> {
  const entries = plainList<Kinds[Kind]>(kind, inputs, name);
  const strays = entries.filter((entry) => isStray(kind, entry));
  const objects = strays.length === 0 ? entries : withoutStrays(kind, entries);
  return { objects, strays };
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
