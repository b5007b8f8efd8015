// Indexes the objects of a whole cluster once, so that `poolSnapshots` can look up those of each
// pool. The index holds the caller's own objects, which may be damaged, so their fields are read
// defensively.
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
} from '@gardener-inplace/api';
import { groupBy, isControlPlaneNode } from '@gardener-inplace/api/internal';
import { readableMetadata, readableNode } from '@gardener-inplace/node-state/internal';
import { workloadOf } from '../core/observe/pods.js';
import { controllerUidOf } from '../drivers/machines/ownership.js';
import { indexTwins } from '../node/twins.js';
import { readablePod } from '../objects/read.js';
import { isAwayForUpdate, poolNameOf } from './machines.js';

type Groups<T> = ReadonlyMap<string, readonly T[]>;

interface ClusterLists {
  readonly deployments: readonly MachineDeployment[];
  readonly machines: readonly Machine[];
  readonly nodes: readonly Node[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly machineSets: readonly MachineSet[];
  readonly pods: readonly Pod[];
}

/** A pod with the checked fields by which it is looked up. */
export interface IndexedPod {
  readonly pod: Pod;
  /** Empty if the pod is not scheduled. */
  readonly nodeName: string;
  readonly namespace: string;
  /** The UID of its workload. */
  readonly workload: string | undefined;
}

export interface ClusterIndex {
  /** The deployments that are updated in place, by `namespace/pool`. */
  readonly deploymentsByPool: Groups<MachineDeployment>;
  readonly setsByOwner: Groups<MachineSet>;
  readonly unownedSets: readonly MachineSet[];
  readonly machinesByOwner: Groups<Machine>;
  readonly machinesByNode: Groups<Machine>;
  readonly unownedMachines: readonly Machine[];

  readonly nodes: readonly Node[];
  readonly nodesByName: Groups<Node>;
  /** The nodes that no machine names, by their pool label. */
  readonly orphanedNodesByPool: Groups<Node>;
  readonly controlPlaneNodes: readonly Node[];
  /** The names of the nodes that are unavailable for an update. */
  readonly updatingNodes: readonly string[];
  readonly findTwin: ReturnType<typeof indexTwins>;

  readonly pods: readonly IndexedPod[];
  readonly podsByNode: Groups<IndexedPod>;
  readonly podsByWorkload: Groups<IndexedPod>;
  readonly budgets: readonly PodDisruptionBudget[];
  readonly namespacesWithBudgets: ReadonlySet<string | undefined>;
}

export function indexCluster(lists: ClusterLists): ClusterIndex {
  const { deployments, machineSets, machines, nodes, budgets } = lists;
  const pods = lists.pods.map(indexPod);
  const machinesByNode = groupBy(machines, readMachineNodeName);
  const orphanedNodes = nodes.filter((node) => !machinesByNode.has(readName(node)));
  const isUpdating = (node: Node): boolean =>
    isAwayForUpdate(node, machinesByNode.get(readName(node))?.[0]);

  return {
    deploymentsByPool: groupBy(deployments.filter(isUpdatedInPlace), readPoolKey),
    setsByOwner: groupByOwner(machineSets),
    unownedSets: machineSets.filter(isUnowned),
    machinesByOwner: groupByOwner(machines),
    machinesByNode,
    unownedMachines: machines.filter(isUnowned),

    nodes,
    nodesByName: groupBy(nodes, readName),
    orphanedNodesByPool: groupBy(orphanedNodes, readPoolLabel),
    controlPlaneNodes: nodes.filter(isControlPlane),
    updatingNodes: nodes.filter(isUpdating).map(readName),
    findTwin: indexTwins(nodes.map(readableNode)),

    pods,
    podsByNode: groupBy(pods, ({ nodeName }) => nodeName),
    podsByWorkload: groupBy(pods, ({ workload }) => workload),
    budgets,
    namespacesWithBudgets: new Set(budgets.map((budget) => readableMetadata(budget).namespace)),
  };
}

function indexPod(pod: Pod): IndexedPod {
  const checked = readablePod(pod);
  return {
    pod,
    nodeName: checked.spec?.nodeName ?? '',
    namespace: checked.metadata?.namespace ?? '',
    workload: workloadOf(checked),
  };
}

export const readMachineNodeName = (machine: Machine): string =>
  readableMetadata(machine).labels?.[marks.machineNode] ?? '';

export const readName = (node: Node): string => readableMetadata(node).name ?? '';

const isUpdatedInPlace = (deployment: MachineDeployment): boolean =>
  deployment?.spec?.strategy?.type === 'InPlaceUpdate';

const readPoolKey = (deployment: MachineDeployment): string =>
  `${readableMetadata(deployment).namespace ?? ''}/${poolNameOf(deployment)}`;

/** Groups objects by the UIDs of their owners. An object with several owners is in each group. */
function groupByOwner<T extends Machine | MachineSet>(objects: readonly T[]): Groups<T> {
  const groups = new Map<string, T[]>();
  for (const object of objects) {
    const owners = readableMetadata(object).ownerReferences ?? [];
    for (const uid of owners.flatMap((owner) => owner.uid ?? [])) {
      const group = groups.get(uid);
      if (group === undefined) groups.set(uid, [object]);
      else group.push(object);
    }
  }
  return groups;
}

const isUnowned = (object: Machine | MachineSet): boolean =>
  controllerUidOf({ metadata: readableMetadata(object) }) === undefined;

const readPoolLabel = (node: Node): string | undefined =>
  readableMetadata(node).labels?.[marks.pool];

const isControlPlane = (node: Node): boolean =>
  isControlPlaneNode({ metadata: readableMetadata(node) });
