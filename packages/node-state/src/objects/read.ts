// Checks a Kubernetes object from outside once, on arrival, and keeps the parts that are usable.
// After that, its type can be trusted.
import type { Input, Node, ObjectMeta } from '@gardener-inplace/api';
import { kindProblem, requireKind } from '@gardener-inplace/api/internal';
import {
  flag,
  integer,
  limit,
  list,
  map,
  object,
  readAs,
  type Reading,
  type Shape,
  text,
  time,
} from './shape.js';

/** The fields of `metadata` that decisions read. */
export const metadata = object({
  name: text,
  namespace: text,
  uid: text,
  resourceVersion: text,
  generation: integer,
  creationTimestamp: text,
  deletionTimestamp: text,
  deletionGracePeriodSeconds: integer,
  finalizers: list(text),
  labels: map(text),
  annotations: map(text),
  ownerReferences: list(
    object({ apiVersion: text, kind: text, name: text, uid: text, controller: flag }),
  ),
});

/** A list of conditions, as in `status.conditions`. */
export const conditions = list(
  object(
    {
      type: text,
      status: text,
      reason: text,
      message: text,
      lastTransitionTime: text,
      lastUpdateTime: text,
      lastHeartbeatTime: time,
      lastProbeTime: time,
    },
    ['type'],
  ),
);

/** The fields of a Node that decisions read. */
export const nodeShape = object({
  metadata,
  spec: object({
    providerID: text,
    unschedulable: flag,
    taints: list(object({ key: text, value: text, effect: text, timeAdded: time })),
  }),
  status: object({
    conditions,
    allocatable: map(limit),
    nodeInfo: object({
      kubeletVersion: text,
      osImage: text,
      kernelVersion: text,
      systemUUID: text,
    }),
    volumesAttached: list(object({ name: text, devicePath: text }, ['name'])),
    volumesInUse: list(text),
    declaredFeatures: list(text),
  }),
});

/** The kinds that `readObject` takes. */
type Kind = 'MachineDeployment' | 'MachineSet' | 'Machine' | 'Node' | 'Pod' | 'PodDisruptionBudget';

/**
 * The key that marks an object as checked. It is a symbol, so that JSON cannot forge it, and it is
 * registered, so that all copies of this package share it. Rename it if the checks get stricter.
 */
export const checkedAs: unique symbol = Symbol.for('gardener-inplace.checked-object');

// The type leaves out `checkedAs`, because TypeScript tells the symbols of two versions apart.
/** The result of `readObject` in `@gardener-inplace/rollout/reading`. */
export interface CheckedObject<T> extends Reading<T> {
  /**
   * The readable metadata. It is there even if the object as a whole is unreadable, so a cache can
   * always file it.
   */
  readonly metadata: ObjectMeta;
}

/** An object as a client provides it, or one that `readObject` has already checked. */
export type ObjectInput<T> = Input<T> | CheckedObject<T>;

/**
 * Reads the node that an exported function is asked about.
 *
 * @throws TypeError if it is no Node.
 */
export function requireNode(input: ObjectInput<Node>): Node {
  const { value, problems } = readingOf<Node>('Node', nodeShape, input);
  if (value !== undefined) return value;

  requireKind(input, 'Node');
  // The input is a result of `readObject`, which has kept the reason.
  throw new TypeError(problems[0]?.detail);
}

/**
 * Reads a node of a planner's list. One that cannot be read at all counts as an empty one, with
 * whatever metadata is readable.
 */
export const readableNode = (input: ObjectInput<Node>): Node =>
  readingOf<Node>('Node', nodeShape, input).value ?? { metadata: readableMetadata(input) };

/** Returns the usable part of an object's metadata, which is empty if there is none. */
export function readableMetadata(input: unknown): ObjectMeta {
  const unchecked = (input as { readonly metadata?: unknown } | undefined)?.metadata;
  return readAs<ObjectMeta>(unchecked, metadata).value ?? {};
}

/**
 * Checks an object against the shape of its kind, unless `readObject` has done that already. An
 * object of another kind has no value.
 *
 * @throws TypeError if the object was checked as another kind.
 */
export function readingOf<T>(kind: Kind, shape: Shape, input: unknown): Reading<T> {
  if (input === undefined || input === null) {
    return {
      value: undefined,
      problems: [{ path: '', detail: 'expected an object, found nothing' }],
    };
  }

  const checkedKind = (input as { readonly [checkedAs]?: Kind })[checkedAs];
  if (checkedKind === undefined) {
    const problem = kindProblem(input, kind);
    if (problem === undefined) return readAs(input, shape);
    return { value: undefined, problems: [{ path: '', detail: `expected ${problem}` }] };
  }

  if (checkedKind !== kind) {
    throw new TypeError(`Expected a ${kind}, but the object was read as a ${checkedKind}`);
  }
  return input as Reading<T>;
}
