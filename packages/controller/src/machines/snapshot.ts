// Collects the planner's input for one Gardener pool from the caches: the pool's own objects, and
// the nodes, pods and budgets around it that its drains depend on.
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type Pod,
} from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import { strandedPods } from '@gardener-inplace/declared-features';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { type EvictionAnswer, poolSnapshots } from '@gardener-inplace/rollout';
import { podsToDrain } from '@gardener-inplace/rollout/drain';
import {
  type CheckedSnapshot,
  type SnapshotInput,
  isAwayForUpdate,
} from '@gardener-inplace/rollout/machines';
import { poolRecordOf, recordedNodes } from '@gardener-inplace/rollout/internal';
import { awaitedNamespaces } from '@gardener-inplace/rollout/reading';
import { nodesInUpdate, nodesOfPool, podsOn, valuesOf } from '../loop/cluster-caches.js';
import { slicesOn, volumesOn } from '../loop/optional-caches.js';
import {
  belongsTo,
  findBlockingUnscheduledPods,
  namespaceOf,
  workloadsOf,
} from '../loop/workloads.js';
import {
  type Caches,
  hasMachine,
  index,
  isOrphanedSet,
  nodeNameOfMachine,
  orphanedSetsKey,
  ownedBy,
  unowned,
} from './caches.js';

/** What a snapshot needs besides the cached objects. */
export interface SnapshotFacts {
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  /** If set, nodes whose drain would leave a pod unschedulable are skipped. */
  readonly kubernetesVersion?: string | undefined;
  readonly isMachineControllerRunning: boolean;
}

/** The planner's input for one pool, before `readSnapshot` has checked it. */
export type PoolObjects = Exclude<SnapshotInput, CheckedSnapshot>;

/** The objects that belong to a pool. */
interface PoolMembers {
  readonly key: string;
  readonly deployments: readonly CheckedObject<MachineDeployment>[];
  readonly machineSets: readonly CheckedObject<MachineSet>[];
  readonly machines: readonly CheckedObject<Machine>[];
  /** The names of the pool's nodes, including those that are not in the cache. */
  readonly nodeNames: ReadonlySet<string>;
  readonly nodes: readonly CheckedObject<Node>[];
  readonly pods: readonly CheckedObject<Pod>[];
}

interface AdoptableObjects {
  readonly machineSets: readonly MachineSet[];
  readonly machines: readonly Machine[];
}

/** The control plane nodes outside a pool, and the records that may show them as unavailable. */
interface OtherControlPlane {
  readonly otherNodes: readonly CheckedObject<Node>[];
  readonly otherRecords: readonly string[];
}

/** Collects a pool's objects. Undefined if the controller manages no deployment of that pool. */
export function buildPoolSnapshot(
  caches: Caches,
  key: string,
  { evictions, kubernetesVersion, isMachineControllerRunning }: SnapshotFacts,
): PoolObjects | undefined {
  if (key === orphanedSetsKey) return collectOrphanedSets(caches);

  const pool = findPoolMembers(caches, key);
  if (pool === undefined) return undefined;
  const { deployments, nodeNames, nodes, pods } = pool;
  const adoptable = findAdoptableObjects(caches, pool);

  return {
    deployments,
    machineSets: [...pool.machineSets, ...adoptable.machineSets],
    machines: [...pool.machines, ...adoptable.machines],
    nodes,
    pods,
    budgets: caches.budgets.list(),
    volumes: volumesOn(caches.volumes, nodes),
    resourceSlices: slicesOn(caches.slices, nodeNames),
    ...collectSurroundings(caches, pool),
    evictions,
    isMachineControllerRunning,
    leader: 'gardener-inplace-controller',
    ...(kubernetesVersion !== undefined && {
      blockers: strandedPods({
        nodes: valuesOf(nodes),
        allNodes: valuesOf(caches.nodes.list()),
        podsOf: (name) => podsToDrain(podsOn(caches, name)),
        kubernetesVersion,
      }),
    }),
  };
}

/** Collects the nodes and pods outside a pool that its drains depend on. */
function collectSurroundings(
  caches: Caches,
  pool: PoolMembers,
): Pick<PoolObjects, 'awayElsewhere' | 'otherPods' | 'otherNodes' | 'otherRecords'> {
  // These nodes of other pools limit what this pool may do.
  const awayElsewhere = findUnavailableNodes(caches).filter((name) => !pool.nodeNames.has(name));
  const controlPlane = findOtherControlPlane(caches, pool);
  const limitingNodes = [...awayElsewhere, ...(controlPlane?.otherNodes.map(nameOf) ?? [])];

  // Only a rollout needs sibling pods and pods without a node, so an idle pool skips these scans.
  const isRolling = isRollingOut(pool);
  const siblingPods = isRolling ? findSiblingPods(caches, pool) : [];
  const activeBudgets = isRolling ? valuesOf(caches.budgets.list()) : [];
  const otherPods = new Set([
    ...siblingPods,
    ...limitingNodes.flatMap((name) => podsOn(caches, name)),
    ...findBlockingUnscheduledPods(caches, activeBudgets),
  ]);

  // A drain checks which nodes have free capacity for its pods, and whether another node takes
  // traffic.
  const needsAllNodes = activeBudgets.length > 0 || pool.nodes.some(hasClaim);
  const otherNodes = needsAllNodes ? findOtherNodes(caches, pool) : controlPlane?.otherNodes;

  return {
    awayElsewhere,
    otherPods: [...otherPods],
    ...(otherNodes !== undefined && { otherNodes }),
    ...(controlPlane !== undefined && { otherRecords: controlPlane.otherRecords }),
  };
}

function collectOrphanedSets(caches: Caches): PoolObjects {
  const machineSets = caches.machineSets.list().filter((set) => isOrphanedSet(caches, set));
  const machines = machineSets.flatMap((set) => ownedBy(caches.machines, set));
  return { deployments: [], machineSets, machines, nodes: [] };
}

function findPoolMembers(caches: Caches, key: string): PoolMembers | undefined {
  const deployments = caches.deployments
    .byIndex(index.pool, key)
    .filter(({ isManaged }) => isManaged);
  if (deployments.length === 0) return undefined;

  const machineSets = deployments.flatMap((deployment) => ownedBy(caches.machineSets, deployment));
  const machines = machineSets.flatMap((set) => ownedBy(caches.machines, set));

  // A node whose machine has left the pool is found through the record, or by its label.
  const nodeNames = new Set([
    ...machines.map(nodeNameOfMachine),
    ...recordedNodes(deployments),
    ...findNodesWithoutMachine(caches, key),
  ]);
  const nodes = [...nodeNames]
    .map((name) => caches.nodes.get(name))
    .filter((node) => node !== undefined);
  const pods = nodes.flatMap((node) => podsOn(caches, nameOf(node)));
  return { key, deployments, machineSets, machines, nodeNames, nodes, pods };
}

/** Names the nodes that have the pool's label but no Machine. */
function findNodesWithoutMachine(caches: Caches, key: string): readonly string[] {
  // The key is `namespace/name`.
  const poolName = key.slice(key.indexOf('/') + 1);
  return nodesOfPool(caches, poolName)
    .map(nameOf)
    .filter((name) => !hasMachine(caches, name));
}

/** Finds the sets and machines that have no controller and belong to the pool by their labels. */
function findAdoptableObjects(caches: Caches, pool: PoolMembers): AdoptableObjects {
  const ownedSets = valuesOf(pool.machineSets);
  const unownedSets = valuesOf(caches.machineSets.byIndex(index.owner, unowned));
  const unownedMachines = valuesOf(caches.machines.byIndex(index.owner, unowned));

  // `poolSnapshots` keeps only the objects that belong to these deployments.
  const [matching] = poolSnapshots({
    deployments: valuesOf(pool.deployments),
    machineSets: [...ownedSets, ...unownedSets],
    machines: unownedMachines,
    nodes: [],
  });
  if (matching === undefined) return { machineSets: [], machines: [] };

  const { machineSets, machines } = matching.snapshot;
  return { machineSets: machineSets.filter((set) => !ownedSets.includes(set)), machines };
}

/** Names the nodes of any pool that are unavailable for an update and will return without help. */
function findUnavailableNodes(caches: Caches): readonly string[] {
  return nodesInUpdate(caches)
    .filter(hasClaim)
    .filter((node) => {
      const [machine] = caches.machines.byIndex(index.node, nameOf(node));
      return isAwayForUpdate(node, machine);
    })
    .map(nameOf);
}

/** Finds the rest of the control plane. Undefined if the pool has no control plane node. */
function findOtherControlPlane(caches: Caches, pool: PoolMembers): OtherControlPlane | undefined {
  if (!pool.nodes.some(isControlPlaneNode)) return undefined;

  const otherRecords = caches.deployments
    .list()
    .filter(({ poolKey, isManaged }) => isManaged && poolKey !== pool.key)
    .map(({ metadata }) => metadata.annotations?.[marks.poolRecord])
    .filter((record) => record !== undefined);
  return { otherNodes: findOtherNodes(caches, pool).filter(isControlPlaneNode), otherRecords };
}

function findOtherNodes(caches: Caches, pool: PoolMembers): readonly CheckedObject<Node>[] {
  return caches.nodes.list().filter((node) => !pool.nodeNames.has(nameOf(node)));
}

/**
 * Finds the pods outside the pool whose workload runs in the pool, was evicted from it, or has
 * failed. This scans all pods, because an index would cost memory under every policy.
 */
function findSiblingPods(
  caches: Caches,
  { deployments, pods }: PoolMembers,
): readonly CheckedObject<Pod>[] {
  const recordedWorkloads = poolRecordOf(deployments)?.progress?.workloads ?? [];
  const workloadUids = new Set([
    ...recordedWorkloads.map(([uid]) => uid),
    ...pods.flatMap(workloadsOf),
  ]);
  const namespaces = awaitedNamespaces({ deployments });
  const isRelated = (pod: CheckedObject<Pod>): boolean =>
    belongsTo(workloadUids, pod) || namespaces.includes(namespaceOf(pod));

  const poolPods = new Set(pods);
  return caches.pods.list().filter((pod) => !poolPods.has(pod) && isRelated(pod));
}

function isRollingOut({ deployments, nodes }: PoolMembers): boolean {
  if (poolRecordOf(deployments)?.progress !== undefined) return true;
  return nodes.some(({ metadata }) => metadata.labels?.[marks.candidate] !== undefined);
}

function hasClaim({ metadata }: CheckedObject<Node>): boolean {
  return metadata.annotations?.[marks.target] !== undefined;
}
