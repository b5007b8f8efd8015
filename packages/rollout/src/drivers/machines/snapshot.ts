// Defines the objects and facts that a caller passes for a pool with Machines, and checks them once
// before anything is planned.
import type {
  Input,
  Machine,
  MachineDeployment,
  MachineSet,
  Node,
  Pod,
  PodDisruptionBudget,
} from '@gardener-inplace/api';
import { refuseMisspeltOptions, requireKind, requireOptions } from '@gardener-inplace/api/internal';
import type { Leader, ObjectInput } from '@gardener-inplace/node-state';
import {
  flag,
  list,
  map,
  object,
  readAs,
  type Shape,
  text,
} from '@gardener-inplace/node-state/internal';
import { volumeListShape } from '../../drain/local-volumes.js';
import type { EvictionAnswer } from '../../drain/plan-types.js';
import type { Heartbeats } from '../../node/heartbeats.js';
import { compareStrings } from '../../objects/helpers.js';
import { readList, sortByNamespaceAndName, type Unreadable } from '../../objects/read.js';
import { factShapes } from '../../objects/shapes.js';
import { passReadingOn, readOnce } from '../../objects/shared-reading.js';
import type { CallAnswer } from '../../core/record/calls.js';

/** The objects of one pool. They may come from a cache, because every write has a precondition. */
export interface PoolSnapshot {
  /** All deployments of the pool, for example one per zone. */
  readonly deployments: readonly MachineDeployment[];
  /** The sets of those deployments, old and new. */
  readonly machineSets: readonly MachineSet[];
  /** The machines of those sets. */
  readonly machines: readonly Machine[];
  /** The nodes of the machines, and those in the pool record whose machine has left the pool. */
  readonly nodes: readonly Node[];
  /** Pods on the pool's nodes. */
  readonly pods?: readonly Pod[];
  /**
   * Pods on other nodes or on none: those on the nodes of `awayElsewhere` and on other control
   * plane nodes, those that wait for a node, and those of workloads that have run in the pool.
   */
  readonly otherPods?: readonly Pod[];
  /**
   * For `waitForPods`: the desired replicas of the `awaitedWorkloads` that could be read, by UID. 0
   * for one that is gone.
   */
  readonly replicas?: Readonly<Record<string, number>>;
  /** For `window: shoot`: the `data` of the ConfigMap `kube-system/shoot-info`. */
  readonly shootInfo?: Readonly<Record<string, string>>;
  /** The results of the `dueCalls`, by id. Pass `{}` while there are none. */
  readonly answers?: Readonly<Record<string, CallAnswer>>;
  /** PodDisruptionBudgets of all namespaces. */
  readonly budgets?: readonly PodDisruptionBudget[];
  /** PersistentVolumes, to skip a node whose drain can only end by force. Default: not checked. */
  readonly volumes?: readonly object[];
  /**
   * What the kubelets' Leases show, from `observeLeases`. Default: nodes are judged by their Node
   * objects alone.
   */
  readonly heartbeats?: Heartbeats;
  /**
   * The ResourceSlices of the nodes, to notice DRA devices that an update loses. Default: they are
   * not compared.
   */
  readonly resourceSlices?: readonly object[];
  /**
   * Nodes of other pools that are unavailable for an update, without failed ones: a disruption
   * budget may be used up by them. See `isAwayForUpdate`.
   */
  readonly awayElsewhere?: readonly string[];
  /**
   * The nodes outside the pool. They may take its pods, and only one control plane node of all may
   * be unavailable.
   */
  readonly otherNodes?: readonly Node[];
  /**
   * If the pool has control plane nodes: the values of the annotation `marks.poolRecord` on the
   * deployments of other pools.
   */
  readonly otherRecords?: readonly string[];
  /** The last eviction responses, by pod UID. */
  readonly evictions?: Readonly<Record<string, EvictionAnswer>>;
  /**
   * Maps each claim (`namespace/name`) to its volume's name in a node's `volumesAttached`. A drain
   * waits for these volumes to detach.
   */
  readonly attachedNames?: Readonly<Record<string, string>>;
  /** By node name: why it must not be selected now, for example the result of a preflight check. */
  readonly blockers?: Readonly<Record<string, string>>;
  /**
   * Nodes whose writes keep failing, by name, each with the cause. The plan writes nothing to them
   * and goes on with the others. Leave a node out now and then to try it again. Default: none.
   */
  readonly unwritable?: Readonly<Record<string, string>>;
  /**
   * What an updated node looks like. Used to confirm the success of agents that record no attempt.
   * See `agentSecretOf` for `checksum`.
   */
  readonly expected?: { readonly checksum?: string; readonly kubeletVersion?: string };
  /**
   * Whether the provider's machine controller is running. If so, draining nodes that are labelled
   * as selected is left to it. Default: false.
   */
  readonly isMachineControllerRunning?: boolean;
  /**
   * Which controller manages the pool; see `leadersOf`. Under machine-controller-manager, plans are
   * empty and claims are ignored. Only under gardener-inplace-controller do plans add finalizers to
   * deployments. Default: the caller.
   */
  readonly leader?: Leader;
}

/** The schemas of a snapshot's "facts": the fields that `readList` does not check. */
const snapshotFactShapes = {
  ...factShapes,
  awayElsewhere: list(text),
  otherRecords: list(text),
  volumes: volumeListShape,
  attachedNames: map(text),
  blockers: map(text),
  expected: object({ checksum: text, kubeletVersion: text }),
  isMachineControllerRunning: flag,
  leader: text,
} as const satisfies Readonly<Record<string, Shape>>;

type FactName = keyof typeof snapshotFactShapes;
const factEntries = Object.entries(snapshotFactShapes) as readonly (readonly [FactName, Shape])[];

const requiredLists = ['deployments', 'machineSets', 'machines', 'nodes'] as const;
type ObjectLists = Pick<
  PoolSnapshot,
  (typeof requiredLists)[number] | 'pods' | 'otherPods' | 'otherNodes' | 'budgets'
>;

/** A `PoolSnapshot` whose objects are raw, checked by `readObject`, or a mix of both. */
export type SnapshotObjects = Input<Omit<PoolSnapshot, keyof ObjectLists>> & {
  readonly [List in keyof ObjectLists]:
    | readonly ObjectInput<NonNullable<ObjectLists[List]>[number]>[]
    | (List extends 'pods' | 'otherPods' | 'otherNodes' | 'budgets' ? undefined : never);
};

/** All copies of this package share it. Rename it if the checks get stricter. */
const isChecked: unique symbol = Symbol.for('gardener-inplace.checked-snapshot');

/**
 * The result of {@link readSnapshot}. Pass it on as it is; to change a snapshot, change the objects
 * and read them again.
 */
export class CheckedSnapshot {
  /** The pool without its unreadable parts. */
  readonly snapshot: PoolSnapshot;
  /** What was left out, and why. */
  readonly unreadable: readonly Unreadable[];
  /** A MachineDeployment is unreadable, so the desired state is unknown and nothing is planned. */
  readonly isUnclear: boolean;

  constructor(snapshot: PoolSnapshot, unreadable: readonly Unreadable[] = [], isUnclear = false) {
    this.snapshot = snapshot;
    this.unreadable = unreadable;
    this.isUnclear = isUnclear;
  }

  /**
   * This is a getter on the prototype, so that a modified copy does not pass as checked. The
   * declarations leave it out, because TypeScript tells the symbols of two versions apart.
   *
   * @internal
   */
  get [isChecked](): true {
    return true;
  }
}

/**
 * What the planner's functions accept: the objects of a pool, or the result of
 * {@link readSnapshot}.
 */
export type SnapshotInput = SnapshotObjects | CheckedSnapshot;

/**
 * Checks the objects of one pool. Parts with the wrong type are left out and listed in
 * `unreadable`; Dates become strings. `planPool`, `explain` and `requeueAfter` call this themselves
 * when they get raw objects. Call it first to check only once for all of them. To split a cluster's
 * objects into pools, use `poolSnapshots`.
 *
 * @throws TypeError if one of the lists `deployments`, `machineSets`, `machines` and `nodes` is
 *   missing, a list is no array, or a field is misspelt.
 * @example const pool = readSnapshot({ deployments, machineSets, machines, nodes, pods });
 */
export function readSnapshot(input: SnapshotInput): CheckedSnapshot {
  requireKind(input, 'snapshot');
  if (isCheckedSnapshot(input)) return input;

  requireLists(input);
  return checkObjects(input);
}

/** Unlike `instanceof`, it also recognizes a snapshot from another copy of this package. */
export const isCheckedSnapshot = (input: unknown): input is CheckedSnapshot =>
  typeof input === 'object' && input !== null && isChecked in input;

const fieldNames = [
  ...requiredLists,
  'pods',
  'otherPods',
  'otherNodes',
  'budgets',
  ...Object.keys(snapshotFactShapes),
];

/** Throws for a forgotten or misspelt list, which would mean that all of its objects are gone. */
export function requireLists(objects: Pick<SnapshotObjects, (typeof requiredLists)[number]>): void {
  requireKind(objects, 'snapshot');
  requireOptions('The objects of a pool', objects, requiredLists);
  refuseMisspeltOptions('The objects of a pool', objects, fieldNames);
}

function checkObjects(objects: SnapshotObjects): CheckedSnapshot {
  const deployments = readList('MachineDeployment', objects.deployments, 'deployments');
  const machineSets = readList('MachineSet', objects.machineSets, 'machineSets');
  const machines = readList('Machine', objects.machines, 'machines');
  const nodes = readList('Node', objects.nodes, 'nodes');
  const pods = readList('Pod', objects.pods, 'pods');
  const otherPods = readList('Pod', objects.otherPods, 'otherPods');
  const otherNodes = readList('Node', objects.otherNodes, 'otherNodes');
  const budgets = readOnce(objects, readBudgets, objects.budgets);
  const facts = readFacts(objects);

  const snapshot: PoolSnapshot = {
    ...passReadingOn(objects),
    deployments: deployments.objects,
    machineSets: machineSets.objects,
    machines: machines.objects,
    nodes: nodes.objects,
    pods: pods.objects,
    ...(otherPods.objects.length > 0 && { otherPods: otherPods.objects }),
    // An empty list says that the cluster has no other nodes. No list says that they are unknown.
    ...(objects.otherNodes !== undefined && { otherNodes: otherNodes.objects }),
    budgets: budgets.objects,
    ...facts.values,
  };

  const parts = [
    deployments,
    facts,
    machineSets,
    machines,
    nodes,
    otherNodes,
    pods,
    otherPods,
    budgets,
  ];
  const unreadable = parts.flatMap((part) => part.unreadable.toSorted(byObject));

  // An unreadable status does not hide what a deployment asks for.
  const isUnclear = deployments.unreadable.some(({ path }) => !path.startsWith('status'));
  return new CheckedSnapshot(snapshot, unreadable, isUnclear);
}

/** Every pool has the budgets of the whole cluster. */
const readBudgets = (budgets: SnapshotObjects['budgets']) =>
  readList('PodDisruptionBudget', budgets, 'budgets');

function byObject(a: Unreadable, b: Unreadable): number {
  return compareStrings(a.object, b.object);
}

function readFacts(objects: Partial<SnapshotObjects>): {
  readonly values: object;
  readonly unreadable: readonly Unreadable[];
} {
  const values: Record<string, unknown> = {};
  const unreadable: Unreadable[] = [];
  for (const [name, shape] of factEntries) {
    if (objects[name] === undefined) continue;
    const { value, problems } = readAs(objects[name], shape);
    if (value !== undefined) values[name] = value;
    for (const problem of problems) unreadable.push({ object: name, ...problem });
  }
  return { values, unreadable };
}

/**
 * Sorts the lists of a snapshot, because the order of a cache or a file must not change a plan.
 * Pods are sorted later, node by node, when they are needed.
 */
export function sortSnapshot(snapshot: PoolSnapshot): PoolSnapshot {
  const { budgets } = snapshot;
  return {
    ...snapshot,
    deployments: sortByNamespaceAndName(snapshot.deployments),
    machineSets: sortByNamespaceAndName(snapshot.machineSets),
    machines: sortByNamespaceAndName(snapshot.machines),
    nodes: sortByNamespaceAndName(snapshot.nodes),
    ...(budgets && { budgets: readOnce(snapshot, sortByNamespaceAndName, budgets) }),
  };
}
