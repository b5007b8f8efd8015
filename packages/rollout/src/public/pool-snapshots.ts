// Splits the objects of a cluster into one snapshot for each pool with Machines. A snapshot has the
// pool's own objects, and those outside the pool that its plans depend on.
import {
  type Input,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
} from '@gardener-inplace/api';
import { readableMetadata, readableNode } from '@gardener-inplace/node-state/internal';
import { namespacesWithStops } from '../core/record/failed-workload.js';
import { mayAdopt } from '../drivers/machines/ownership.js';
import { type PoolSnapshot, requireLists } from '../drivers/machines/snapshot.js';
import { compareStrings } from '../objects/helpers.js';
import {
  plainList,
  readableDeployment,
  readableMachine,
  readableSet,
  splitStrays,
} from '../objects/read.js';
import { passReadingOn } from '../objects/shared-reading.js';
import {
  type ClusterIndex,
  indexCluster,
  type IndexedPod,
  readMachineNodeName,
  readName,
} from './cluster-index.js';
import { poolRecordOf, recordedNodes } from './machines.js';

/** The objects of any number of pools. */
export interface PoolObjects {
  /** Of any namespaces. Those without the strategy `InPlaceUpdate` are ignored. */
  readonly deployments: readonly MachineDeployment[];
  /** The sets of those deployments. */
  readonly machineSets: readonly MachineSet[];
  /** The machines of those sets. */
  readonly machines: readonly Machine[];
  /**
   * The nodes of the whole cluster, since drains in other pools use the same disruption budgets.
   */
  readonly nodes: readonly Node[];
  /** Pods of all namespaces. Default: none. */
  readonly pods?: readonly Pod[];
  /** PodDisruptionBudgets of all namespaces. Default: none. */
  readonly budgets?: readonly PodDisruptionBudget[];
  /** PersistentVolumes, to skip a node whose drain can only end by force. Default: not checked. */
  readonly volumes?: readonly object[];
  /** For `window: shoot`: the `data` of the ConfigMap `kube-system/shoot-info`. */
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
}

/** An in-place pool with its objects. */
export interface NamedPool {
  /** Namespace of the pool's MachineDeployments. */
  readonly namespace: string;
  /** Name of the worker pool: its label, or else the MachineDeployment's own name. */
  readonly name: string;
  /** The pool's objects, for `planPool`, `explain` and `requeueAfter`. */
  readonly snapshot: PoolSnapshot;
}

/** The objects that belong to a pool through their owners, their labels or the pool's record. */
interface OwnObjects {
  readonly deployments: readonly MachineDeployment[];
  readonly sets: readonly MachineSet[];
  readonly machines: readonly Machine[];
  /** Includes the names of nodes that do not exist. */
  readonly nodeNames: ReadonlySet<string>;
  readonly nodes: readonly Node[];
  readonly pods: readonly IndexedPod[];
}

/** The data that every pool gets as the caller has passed it. */
type SharedData = Pick<PoolObjects, 'shootInfo' | 'volumes'>;

/**
 * Groups objects into in-place pools, by namespace and name. Sets and machines are assigned by
 * owner, or by selector if they have none, and nodes by their machine's label.
 * A node without a machine is assigned by the pool record, its own label or its provider ID.
 *
 * @example poolSnapshots(objects).map(({ name, snapshot }) => [name, explain(snapshot, {}, now)])
 */
export function poolSnapshots(objects: Input<PoolObjects>): readonly NamedPool[] {
  requireLists(objects);
  const deployments = splitStrays('MachineDeployment', objects.deployments, 'deployments');
  const machineSets = splitStrays('MachineSet', objects.machineSets, 'machineSets');
  const machines = splitStrays('Machine', objects.machines, 'machines');
  const nodes = splitStrays('Node', objects.nodes, 'nodes');
  const pods = splitStrays('Pod', objects.pods, 'pods');
  const cluster = indexCluster({
    deployments: deployments.objects,
    machineSets: machineSets.objects,
    machines: machines.objects,
    nodes: nodes.objects,
    pods: pods.objects,
    budgets: plainList<PodDisruptionBudget>('PodDisruptionBudget', objects.budgets, 'budgets'),
  });

  const pools = [...cluster.deploymentsByPool].sort(([a], [b]) => compareStrings(a, b));
  return pools.map(([key, ownDeployments]) => {
    const [namespace = '', name = ''] = key.split('/');
    const own = findOwnObjects(cluster, name, ownDeployments);
    const ofPool = buildSnapshot(cluster, own, objects as SharedData);

    // An entry that is not of its list's kind may stand for an object of any pool. Each pool gets
    // it, so that its plan skips it and says why.
    const snapshot = {
      ...passReadingOn(objects),
      ...ofPool,
      machineSets: [...ofPool.machineSets, ...machineSets.strays],
      machines: [...ofPool.machines, ...machines.strays],
      nodes: [...ofPool.nodes, ...nodes.strays],
      pods: [...(ofPool.pods ?? []), ...pods.strays],
    };
    return { namespace, name, snapshot };
  });
}

function findOwnObjects(
  cluster: ClusterIndex,
  poolName: string,
  deployments: readonly MachineDeployment[],
): OwnObjects {
  const sets = deployments.flatMap((owner) => cluster.setsByOwner.get(readUid(owner)) ?? []);
  const machines = sets.flatMap((owner) => cluster.machinesByOwner.get(readUid(owner)) ?? []);
  const nodeNames = new Set([
    ...machines.map(readMachineNodeName),
    ...recordedNodes(deployments),
    ...(cluster.orphanedNodesByPool.get(poolName) ?? []).map(readName),
  ]);
  const nodes = [...nodeNames].flatMap((name) => cluster.nodesByName.get(name) ?? []);
  const pods = findPodsOn(cluster, nodes.map(readName));
  return { deployments, sets, machines, nodeNames, nodes, pods };
}

const readUid = (owner: MachineDeployment | MachineSet): string =>
  readableMetadata(owner).uid ?? '';

const findPodsOn = (cluster: ClusterIndex, nodeNames: readonly string[]): readonly IndexedPod[] =>
  nodeNames.flatMap((name) => cluster.podsByNode.get(name) ?? []);

function buildSnapshot(
  cluster: ClusterIndex,
  own: OwnObjects,
  { shootInfo, volumes }: SharedData,
): PoolSnapshot {
  const isOwn = (node: Node): boolean => own.nodeNames.has(readName(node));
  const renamedNodes = own.machines.flatMap((machine) => findRenamedNode(cluster, machine));
  const awayElsewhere = cluster.updatingNodes.filter((name) => !own.nodeNames.has(name));
  const hasControlPlane = cluster.controlPlaneNodes.some(isOwn);
  // Only one control plane node may be unavailable, so a pool with one needs those of other pools.
  const peers = hasControlPlane ? cluster.controlPlaneNodes.filter((node) => !isOwn(node)) : [];
  const otherPods = unique([
    ...findRelatedPods(cluster, own),
    ...findPodsOn(cluster, [...awayElsewhere, ...peers.map(readName)]),
  ]);

  return {
    deployments: own.deployments,
    machineSets: unique([...own.sets, ...findAdoptableSets(cluster, own)]),
    machines: unique([...own.machines, ...findAdoptableMachines(cluster, own)]),
    nodes: unique([...own.nodes, ...renamedNodes]),
    pods: own.pods.map(({ pod }) => pod),
    ...(otherPods.length > 0 && { otherPods: otherPods.map(({ pod }) => pod) }),
    ...(shootInfo && { shootInfo }),
    budgets: cluster.budgets,
    ...(volumes !== undefined && volumes.length > 0 && { volumes }),
    ...(awayElsewhere.length > 0 && { awayElsewhere }),
    ...(hasControlPlane && { otherNodes: peers, otherRecords: findOtherRecords(cluster, own) }),
    // This replaces the `otherNodes` of the line above with a longer list, which includes `peers`.
    ...(needsAllOtherNodes(cluster, own) && {
      otherNodes: cluster.nodes.filter((node) => !isOwn(node)),
    }),
  };
}

/**
 * Finds the new Node of a machine that has registered again under another name. That Node may lack
 * the pool's label, but the snapshot needs it so that `explain` can name it.
 */
function findRenamedNode(cluster: ClusterIndex, machine: Machine): readonly Node[] {
  const name = readMachineNodeName(machine);
  const { providerID = '' } = readableMachine(machine).spec;
  const node = cluster.nodesByName.get(name)?.[0] ?? { metadata: { name }, spec: { providerID } };
  const twin = cluster.findTwin(readableNode(node));
  if (twin === undefined) return [];

  const newName = readName(twin.node);
  return cluster.machinesByNode.has(newName) ? [] : (cluster.nodesByName.get(newName) ?? []);
}

/**
 * Finds the pods that are not on the pool's nodes, but belong to a workload that runs there or was
 * evicted from there, or are in the namespace of a workload that has stopped the rollout.
 */
function findRelatedPods(cluster: ClusterIndex, own: OwnObjects): readonly IndexedPod[] {
  const progress = poolRecordOf(own.deployments)?.progress;
  const evicted = progress?.workloads.map(([uid]) => uid) ?? [];
  const running = own.pods.flatMap(({ workload }) => workload ?? []);
  const ofWorkloads = unique([...evicted, ...running]).flatMap(
    (uid) => cluster.podsByWorkload.get(uid) ?? [],
  );
  const ofNamespaces = namespacesWithStops(progress?.failedWorkloads).flatMap((namespace) =>
    cluster.pods.filter((pod) => pod.namespace === namespace),
  );

  // A machine without a node adds the empty name, which unscheduled pods have too.
  const isElsewhere = ({ nodeName }: IndexedPod): boolean =>
    nodeName === '' || !own.nodeNames.has(nodeName);
  return [...ofWorkloads, ...ofNamespaces].filter(isElsewhere);
}

const findAdoptableSets = (cluster: ClusterIndex, own: OwnObjects): readonly MachineSet[] =>
  cluster.unownedSets.filter((set) =>
    own.deployments.some((owner) => mayAdopt(readableDeployment(owner), readableSet(set))),
  );

const findAdoptableMachines = (cluster: ClusterIndex, own: OwnObjects): readonly Machine[] =>
  cluster.unownedMachines.filter((machine) =>
    own.sets.some((owner) => mayAdopt(readableSet(owner), readableMachine(machine))),
  );

function findOtherRecords(cluster: ClusterIndex, own: OwnObjects): readonly string[] {
  const otherPools = [...cluster.deploymentsByPool.values()].filter(
    (deployments) => deployments !== own.deployments,
  );
  return otherPools
    .flat()
    .flatMap((deployment) => readableMetadata(deployment).annotations?.[marks.poolRecord] ?? []);
}

/**
 * Returns whether the snapshot needs every node outside the pool. The planner asks whether a pod
 * fits on another node only if a disruption budget may cover that pod. The drain of a claimed node
 * also asks whether another node takes traffic.
 */
function needsAllOtherNodes(cluster: ClusterIndex, own: OwnObjects): boolean {
  const mayHaveBudget = ({ pod }: IndexedPod): boolean =>
    cluster.namespacesWithBudgets.has(readableMetadata(pod).namespace);
  const isClaimed = (node: Node): boolean =>
    readableMetadata(node).annotations?.[marks.target] !== undefined;
  return own.pods.some(mayHaveBudget) || own.nodes.some(isClaimed);
}

const unique = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];
