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
import { warnOfDroppedFields, warnOfKind } from '@gardener-inplace/api/helpers';
import type { CheckedObject, ObjectInput } from '@gardener-inplace/node-state';
import {
  checkedAs,
  readableMetadata,
  readAs,
  readingOf,
} from '@gardener-inplace/node-state/internal';
import { compareStrings } from './helpers.js';
import { shapes, template } from './shapes.js';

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
 * Warns of a promise, text or a Kubernetes list in place of an array. It would read as "there are
 * none".
 */
function isListOrWarn<T>(input: readonly T[] | undefined): input is readonly T[] {
  if (Array.isArray(input)) return true;
  warnOfKind(input, 'array');
  return false;
}

/**
 * The readable objects of a list, and what was left out. `name` is how a message refers to the
 * list.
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
 * For exported functions that take single objects: an object that cannot be read at all counts as
 * an empty one.
 */
const readableOr =
  <Kind extends keyof Kinds>(kind: Kind, empty: Kinds[Kind]) =>
  (input: ObjectInput<Kinds[Kind]>): Kinds[Kind] =>
    readingOf<Kinds[Kind]>(kind, shapes[kind], input).value ?? {
      ...empty,
      metadata: readableMetadata(input),
    };

/**
 * For functions that read a node's declared features. Call it with the caller's own object: a
 * checked copy has lost its class.
 */
export const warnOfDroppedFeatures = (node: ObjectInput<Node>): void =>
  warnOfDroppedFields(node, [['status', 'declaredFeatures']]);

const emptyTemplate: MachineTemplate = { spec: { class: {} } };

export const readablePod = readableOr('Pod', {});
export const readableBudget = readableOr('PodDisruptionBudget', {});
export const readableMachine = readableOr('Machine', { spec: { class: {} } });
export const readableSet = readableOr('MachineSet', { spec: {} });
export const readableDeployment = readableOr('MachineDeployment', {
  spec: { template: emptyTemplate },
});
export const readableTemplate = (input: Input<MachineTemplate>): MachineTemplate =>
  readAs<MachineTemplate>(input, template).value ?? emptyTemplate;

/**
 * Objects that are returned to the caller: Dates become strings, and unreadable parts stay so that
 * a later plan reports them.
 */
export const plainList = <T>(
  kind: keyof Kinds,
  objects: readonly Input<T>[] | undefined,
): readonly T[] =>
  isListOrWarn(objects)
    ? objects.map((each: Input<T>) => (shapes[kind].fits(each) ? (each as T) : toPlain<T>(each)))
    : [];

type Named = { readonly metadata?: ObjectMeta };

const compareOptionalStrings = (a = '', b = ''): number => compareStrings(a, b);
const byNamespaceAndName = (a: ObjectMeta | undefined, b: ObjectMeta | undefined): number =>
  compareOptionalStrings(a?.namespace, b?.namespace) || compareOptionalStrings(a?.name, b?.name);

/**
 * Sorted as the API server lists them. A cache has another order, and that must not change a plan.
 */
export function inOrder<T extends Named>(objects: readonly T[]): readonly T[] {
  const isSorted = objects.every(
    (each, index) =>
      index === 0 || byNamespaceAndName(objects[index - 1]!.metadata, each.metadata) <= 0,
  );
  if (isSorted) return objects;
  // The keys are copied, because thousands of objects lie too far apart for the processor's cache.
  return objects
    .map((object) => ({
      object,
      namespace: object.metadata?.namespace ?? '',
      name: object.metadata?.name ?? '',
    }))
    .sort(byNamespaceAndName)
    .map(({ object }) => object);
}
