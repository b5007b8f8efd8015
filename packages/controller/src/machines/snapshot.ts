import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Pod,
} from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { strandedPods } from '@gardener-inplace/declared-features';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { type EvictionAnswer, poolSnapshots } from '@gardener-inplace/rollout';
import { podsToDrain } from '@gardener-inplace/rollout/drain';
import {
  type CheckedSnapshot,
  type SnapshotInput,
  isAwayForUpdate,
  poolRecordOf,
  recordedNodes,
} from '@gardener-inplace/rollout/machines';
import { awaitedNamespaces } from '@gardener-inplace/rollout/reading';
import { nodesOfPool, podsOn, takenNodes, valuesOf } from '../loop/cluster-caches.js';
import { slicesOn, volumesOn } from '../loop/optional-caches.js';
import { belongsTo, namespaceOf, unplacedPods, workloadsOf } from '../loop/workloads.js';
import { type Caches, index, orphanedSetsKey, unowned } from './caches.js';

export interface SnapshotFacts {
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  /** If set, nodes whose drain would leave a pod unschedulable are skipped. */
  readonly kubernetesVersion?: string | undefined;
  readonly isMachineControllerRunning: boolean;
}

export type PoolObjects = Exclude<SnapshotInput, CheckedSnapshot>;

/**
 * One pool as the caches show it; undefined if the controller manages no deployment of that pool.
 */
export function buildPoolSnapshot(
  caches: Caches,
  key: string,
  { evictions, kubernetesVersion, isMachineControllerRunning }: SnapshotFacts,
): PoolObjects | undefined {
  const machinesOf = (
    sets: readonly CheckedObject<MachineSet>[],
  ): readonly CheckedObject<Machine>[] =>
    sets.flatMap(({ metadata }) => caches.machines.byIndex(index.owner, metadata.uid ?? ''));
  if (key === orphanedSetsKey) {
    const machineSets = caches.machineSets.list().filter((set) => isOrphanedSet(caches, set));
    return { deployments: [], machineSets, machines: machinesOf(machineSets), nodes: [] };
  }
  const deployments = caches.deployments
    .byIndex(index.pool, key)
    .filter(({ isManaged }) => isManaged);
  if (deployments.length === 0) return undefined;
  const machineSets = deployments.flatMap(({ metadata }) =>
    caches.machineSets.byIndex(index.owner, metadata.uid ?? ''),
  );
  const machines = machinesOf(machineSets);
  const adoptable = adoptableBy(caches, valuesOf(deployments), valuesOf(machineSets));
  // A node whose machine left the pool is known by the record, or by its label.
  const names = new Set([
    ...machines.map(machineNodeOf),
    ...recordedNodes(deployments),
    ...findOrphanedNodes(caches, key),
  ]);
  const nodes = [...names].flatMap((name) => caches.nodes.get(name) ?? []);
  const podsOf = (node: string): readonly CheckedObject<Pod>[] => podsOn(caches, node);
  const pods = nodes.flatMap(({ metadata }) => podsOf(metadata.name ?? ''));
  const isRolling = (): boolean =>
    poolRecordOf(deployments)?.progress !== undefined ||
    nodes.some(({ metadata }) => metadata.labels?.[marks.candidate] !== undefined);
  const awayElsewhere = findUnavailableNodes(caches).filter((name) => !names.has(name));
  const siblings = isRolling() ? findSiblingPods(caches, pods, deployments) : [];
  const activeBudgets = isRolling() ? valuesOf(caches.budgets.list()) : [];
  const peers = nodes.some(isControlPlaneNode) ? controlPlaneAround(caches, key, names) : undefined;
  const elsewhere = [
    ...awayElsewhere,
    ...(peers?.otherNodes.map(({ metadata }) => metadata.name ?? '') ?? []),
  ];
  // A drain checks which nodes have free capacity for its pods, and whether another node takes
  // traffic.
  const needsOthers =
    activeBudgets.length > 0 ||
    nodes.some(({ metadata }) => metadata.annotations?.[marks.target] !== undefined);
  return {
    deployments,
    machineSets: [...machineSets, ...adoptable.machineSets],
    machines: [...machines, ...adoptable.machines],
    nodes,
    pods,
    otherPods: [
      ...new Set([
        ...siblings,
        ...elsewhere.flatMap(podsOf),
        ...unplacedPods(caches, activeBudgets),
      ]),
    ],
    budgets: caches.budgets.list(),
    volumes: volumesOn(caches.volumes, nodes),
    resourceSlices: slicesOn(caches.slices, names),
    awayElsewhere,
    ...peers,
    ...(needsOthers && {
      otherNodes: caches.nodes.list().filter(({ metadata }) => !names.has(metadata.name ?? '')),
    }),
    evictions,
    isMachineControllerRunning,
    leader: 'gardener-inplace-controller',
    ...(kubernetesVersion === undefined
      ? {}
      : {
          blockers: strandedPods({
            nodes: valuesOf(nodes),
            allNodes: valuesOf(caches.nodes.list()),
            podsOf: (node) => podsToDrain(podsOf(node)),
            kubernetesVersion,
          }),
        }),
  };
}

/**
 * A deleted set whose deployment is gone. Its finalizer would keep it and its machines for ever.
 */
export const isOrphanedSet = (caches: Caches, { metadata }: KubeObject): boolean =>
  metadata?.deletionTimestamp !== undefined &&
  !metadata.ownerReferences?.some(
    ({ uid }) => caches.deployments.byIndex(index.uid, uid).length > 0,
  );

/** Sets and machines without an owner that belong to the pool by their labels. */
function adoptableBy(
  caches: Caches,
  deployments: readonly MachineDeployment[],
  ownSets: readonly MachineSet[],
) {
  const machineSets = [...ownSets, ...valuesOf(caches.machineSets.byIndex(index.owner, unowned))];
  const machines = valuesOf(caches.machines.byIndex(index.owner, unowned));
  const snapshot = poolSnapshots({ deployments, machineSets, machines, nodes: [] })[0]?.snapshot;
  return {
    machineSets: snapshot?.machineSets.filter((set) => !ownSets.includes(set)) ?? [],
    machines: snapshot?.machines ?? [],
  };
}

/**
 * Other pods of the same, of evicted or of failed workloads. A scan, because an index would cost
 * memory under every policy.
 */
function findSiblingPods(
  caches: Caches,
  pods: readonly CheckedObject<Pod>[],
  deployments: PoolObjects['deployments'],
): readonly CheckedObject<Pod>[] {
  const own = new Set(pods);
  const evicted = poolRecordOf(deployments)?.progress?.workloads.map(([uid]) => uid) ?? [];
  const workloads = new Set([...evicted, ...pods.flatMap(workloadsOf)]);
  const namespaces = awaitedNamespaces({ deployments });
  return caches.pods
    .list()
    .filter(
      (pod) =>
        !own.has(pod) && (belongsTo(workloads, pod) || namespaces.includes(namespaceOf(pod))),
    );
}

/** The control plane nodes outside a pool, and the records that may show them as unavailable. */
const controlPlaneAround = (caches: Caches, key: string, own: ReadonlySet<string>) => ({
  otherNodes: caches.nodes
    .list()
    .filter((node) => isControlPlaneNode(node) && !own.has(node.metadata.name ?? '')),
  otherRecords: caches.deployments
    .list()
    .filter(({ poolKey, isManaged }) => isManaged && poolKey !== key)
    .flatMap(({ metadata }) => metadata.annotations?.[marks.poolRecord] ?? []),
});

const findUnavailableNodes = (caches: Caches): readonly string[] =>
  takenNodes(caches)
    .filter(({ metadata }) => metadata.annotations?.[marks.target] !== undefined)
    .filter((node) =>
      isAwayForUpdate(node, caches.machines.byIndex(index.node, node.metadata.name ?? '')[0]),
    )
    .map(({ metadata }) => metadata.name ?? '');

/** Nodes that have the pool's label but no Machine. */
const findOrphanedNodes = (caches: Caches, key: string): readonly string[] =>
  nodesOfPool(caches, key.slice(key.indexOf('/') + 1))
    .map(({ metadata }) => metadata.name ?? '')
    .filter((name) => isOrphaned(caches, name));

export const isOrphaned = (caches: Caches, node: string): boolean =>
  caches.machines.byIndex(index.node, node).length === 0;

const machineNodeOf = (machine: CheckedObject<Machine>): string =>
  machine.metadata.labels?.[marks.machineNode] ?? '';
