import {
  type Input,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type ObjectMeta,
  type Pod,
  type PodDisruptionBudget,
} from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { readableMetadata, readableNode } from '@gardener-inplace/node-state/internal';
import { controllerUidOf, mayAdopt } from '../drivers/machines/ownership.js';
import { type PoolSnapshot, requireLists } from '../drivers/machines/snapshot.js';
import { indexTwins } from '../node/twins.js';
import {
  plainList,
  readableDeployment,
  readableMachine,
  readablePod,
  readableSet,
} from '../objects/read.js';
import { namespacesWithStops } from '../core/record/failed-workload.js';
import { workloadOf } from '../core/observe/pods.js';
import { isAwayForUpdate, poolNameOf, poolRecordOf, recordedNodes } from './machines.js';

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
  /** Name of the worker pool; see `poolNameOf`. */
  readonly name: string;
  /** The pool's objects, for `planPool`, `explain` and `requeueAfter`. */
  readonly snapshot: PoolSnapshot;
}

/**
 * Groups objects into in-place pools, by namespace and name. Sets and machines are assigned by
 * owner, or by selector if they have none, and nodes by their machine's label.
 * A node without a machine is assigned by the pool record, its own label or its provider ID.
 *
 * @example poolSnapshots(objects).map(({ name, snapshot }) => [name, explain(snapshot, {}, now)])
 */
export function poolSnapshots(objects: Input<PoolObjects>): readonly NamedPool[] {
  requireLists(objects);
  const deployments = plainList<MachineDeployment>('MachineDeployment', objects.deployments);
  const machines = plainList<Machine>('Machine', objects.machines);
  const nodes = plainList<Node>('Node', objects.nodes);
  const budgets = plainList<PodDisruptionBudget>('PodDisruptionBudget', objects.budgets);
  const machineSets = plainList<MachineSet>('MachineSet', objects.machineSets);
  const setsByOwner = byKeys(machineSets, ownersOf);
  const unownedSets = machineSets.filter(isUnowned);
  const unownedMachines = machines.filter(isUnowned);
  const machinesByOwner = byKeys(machines, ownersOf);
  const nodesByName = byKeys(nodes, (node) => [nameOf(node)]);
  const pods = plainList<Pod>('Pod', objects.pods).map((pod) => {
    const read = readablePod(pod);
    return {
      pod,
      node: read.spec?.nodeName ?? '',
      namespace: read.metadata?.namespace ?? '',
      workload: workloadOf(read),
    };
  });
  const podsByNode = byKeys(pods, ({ node }) => node);
  const podsByWorkload = byKeys(pods, ({ workload }) => workload ?? []);
  const shootInfo = objects.shootInfo as PoolObjects['shootInfo'];
  const volumes = objects.volumes as PoolObjects['volumes'];
  const named = new Set(machines.map(readMachineNodeName));
  const machinesByNode = byKeys(machines, readMachineNodeName);
  const updatingNodes = nodes
    .filter((node) => isAwayForUpdate(node, machinesByNode.get(nameOf(node))?.[0]))
    .map(nameOf);
  const orphansByPool = byKeys(
    nodes.filter((node) => !named.has(nameOf(node))),
    (node) => readableMetadata(node).labels?.[marks.pool] ?? [],
  );
  const controlPlane = nodes.filter((node) =>
    isControlPlaneNode({ metadata: readableMetadata(node) }),
  );
  const namespacesWithBudgets = new Set(
    budgets.map((budget) => readableMetadata(budget).namespace),
  );
  const findTwin = indexTwins(nodes.map(readableNode));
  const pools = byKeys(
    deployments.filter((deployment) => deployment?.spec?.strategy?.type === 'InPlaceUpdate'),
    (deployment) => [`${readableMetadata(deployment).namespace ?? ''}/${poolNameOf(deployment)}`],
  );
  return [...pools.entries()]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, own]) => {
      const [namespace = '', name = ''] = key.split('/');
      const ownSets = own.flatMap(
        (deployment) => setsByOwner.get(readableMetadata(deployment).uid ?? '') ?? [],
      );
      const ownMachines = ownSets.flatMap(
        (set) => machinesByOwner.get(readableMetadata(set).uid ?? '') ?? [],
      );
      const names = new Set([
        ...ownMachines.map(readMachineNodeName),
        ...recordedNodes(own),
        ...(orphansByPool.get(name) ?? []).map(nameOf),
      ]);
      const ownNodes = [...names].flatMap((node) => nodesByName.get(node) ?? []);
      // A machine that comes back under another name may lack the pool's label. `explain` names
      // that node.
      const twins = ownMachines.flatMap((machine) => {
        const name = readMachineNodeName(machine);
        const { providerID = '' } = readableMachine(machine).spec;
        const twin = findTwin(
          readableNode(nodesByName.get(name)?.[0] ?? { metadata: { name }, spec: { providerID } }),
        );
        const other = twin && nameOf(twin.node);
        return other === undefined || named.has(other) ? [] : (nodesByName.get(other) ?? []);
      });
      const ownPods = ownNodes.flatMap((node) => podsByNode.get(nameOf(node)) ?? []);
      const progress = poolRecordOf(own)?.progress;
      const evicted = progress?.workloads.map(([uid]) => uid) ?? [];
      const workloads = new Set([...evicted, ...ownPods.flatMap(({ workload }) => workload ?? [])]);
      const awayElsewhere = updatingNodes.filter((node) => !names.has(node));
      const awaited = namespacesWithStops(progress?.failedWorkloads).flatMap((each) =>
        pods.filter((pod) => pod.namespace === each),
      );
      const related = [
        ...[...workloads].flatMap((uid) => podsByWorkload.get(uid) ?? []),
        ...awaited,
      ];
      const siblings = related.filter(({ node }) => node === '' || !names.has(node));
      const hasControlPlane = controlPlane.some((node) => names.has(nameOf(node)));
      const peers = hasControlPlane ? controlPlane.filter((node) => !names.has(nameOf(node))) : [];
      // Pods need another node only for the sake of a budget.
      const isCovered = ownPods.some(({ pod }) =>
        namespacesWithBudgets.has(readableMetadata(pod).namespace),
      );
      // A drain also asks whether another node takes traffic.
      const isClaimed = ownNodes.some(
        (node) => readableMetadata(node).annotations?.[marks.target] !== undefined,
      );
      const otherRecords = (
        hasControlPlane ? [...pools.values()].filter((each) => each !== own).flat() : []
      ).flatMap((deployment) => readableMetadata(deployment).annotations?.[marks.poolRecord] ?? []);
      const otherPods = [
        ...new Set([
          ...siblings,
          ...[...awayElsewhere, ...peers.map(nameOf)].flatMap((node) => podsByNode.get(node) ?? []),
        ]),
      ];
      return {
        namespace,
        name,
        snapshot: {
          deployments: own,
          machineSets: [
            ...new Set([
              ...ownSets,
              ...unownedSets.filter((set) =>
                own.some((deployment) =>
                  mayAdopt(readableDeployment(deployment), readableSet(set)),
                ),
              ),
            ]),
          ],
          machines: [
            ...new Set([
              ...ownMachines,
              ...unownedMachines.filter((machine) =>
                ownSets.some((set) => mayAdopt(readableSet(set), readableMachine(machine))),
              ),
            ]),
          ],
          nodes: [...new Set([...ownNodes, ...twins])],
          pods: ownPods.map(({ pod }) => pod),
          ...(otherPods.length > 0 && { otherPods: otherPods.map(({ pod }) => pod) }),
          ...(shootInfo && { shootInfo }),
          budgets,
          ...(volumes !== undefined && volumes.length > 0 && { volumes }),
          ...(awayElsewhere.length === 0 ? {} : { awayElsewhere }),
          ...(hasControlPlane && { otherNodes: peers, otherRecords }),
          ...((isCovered || isClaimed) && {
            otherNodes: nodes.filter((node) => !names.has(nameOf(node))),
          }),
        },
      };
    });
}

const ownersOf = (object: Machine | MachineSet): readonly string[] =>
  (readableMetadata(object).ownerReferences ?? []).flatMap(({ uid }) => uid ?? []);

const isUnowned = (object: Machine | MachineSet): boolean =>
  controllerUidOf({ metadata: readableMetadata(object) }) === undefined;

const nameOf = (object: { readonly metadata?: ObjectMeta }): string =>
  readableMetadata(object).name ?? '';

const readMachineNodeName = (machine: Machine): string =>
  readableMetadata(machine).labels?.[marks.machineNode] ?? '';

function byKeys<T>(
  items: readonly T[],
  keys: (item: T) => string | readonly string[],
): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    for (const key of [keys(item)].flat()) {
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [item]);
      else group.push(item);
    }
  }
  return groups;
}
