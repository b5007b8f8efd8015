// Reads the objects that a report on pools needs, once it is known which kinds of pool are visible:
// machines, nodes, budgets, Leases, and as few pods as the command's question allows.
import {
  type InPlacePool,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  resources,
} from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import {
  type PodSource,
  readConductorRecord,
  readNeededPods,
  readRecord,
  updatingAnnotation,
  withSharedReading,
} from '@gardener-inplace/rollout/internal';
import {
  type ClusterObjects,
  hasVolumeClaims,
  type Lease,
  type LoadedPools,
  type NeededPods,
} from '../pools/cluster-objects.js';
import { findPoolsByKind } from '../pools/kinds/kinds.js';
import { type Cluster, refuseGarden } from './cluster.js';
import { readEmptyNamespaces } from './empty-namespaces.js';
import type { Lister } from './lists.js';
import { createPodSource } from './pod-source.js';
import { buildPoolsWithFacts } from './pool-facts.js';
import { listPoolLeases, readConductorLeases } from './pool-leases.js';
import { ifVisible, type VisibleList } from './visible.js';

/** The objects that describe pools, which the caller has already listed. */
interface ListedPools {
  readonly inPlacePools: VisibleList<InPlacePool>;
  /** Absent if Gardener's pools are to be read from their nodes alone. */
  readonly deployments?: readonly MachineDeployment[];
}

/** Everything that is read before the pods, and decides which pods are needed. */
interface BaseObjects {
  readonly objects: ClusterObjects;
  /** Undefined if the user may not list them. */
  readonly budgets: readonly PodDisruptionBudget[] | undefined;
  readonly poolNames: readonly string[];
}

/** Reads the rest of the objects, and builds the pools from them. */
export async function assemblePools(
  cluster: Cluster,
  list: Lister,
  needed: NeededPods,
  listed: ListedPools,
): Promise<LoadedPools> {
  const base = await readBaseObjects(cluster, list, needed, listed);

  const podSource = createPodSource(cluster, list);
  const pods = await optionalWithoutMachines(listed, readPods(cluster, podSource, needed, base));
  const volumes = hasVolumeClaims(pods ?? []) ? await podSource.volumes() : [];
  const needsResourceSlices = needed !== 'none' && isAnyPoolRolling(base.objects);
  const resourceSlices = needsResourceSlices
    ? await ifVisible(list(cluster.target, resources.resourceSlices))
    : undefined;

  const objects: ClusterObjects = withSharedReading({
    ...base.objects,
    volumes,
    resourceSlices,
    ...(pods && { pods }),
    ...(base.budgets && { budgets: base.budgets }),
  });
  const kinds = findPoolsByKind(objects, listed.deployments !== undefined);
  const loaded = await buildPoolsWithFacts(cluster, objects, kinds, needed);
  if (needed === 'all') return loaded;

  // Not all pods were read, so they cannot show that a namespace has none.
  const entries = pods === undefined ? [] : namespacesToCheck(loaded, needed);
  const emptyNamespaces = await readEmptyNamespaces(cluster, list, podSource, entries, pods ?? []);
  return { ...loaded, objects: { ...loaded.objects, emptyNamespaces } };
}

/**
 * Lists the Leases of pools under `runNodeRollout`. That function leaves Gardener's nodes alone, so
 * the request is skipped in a cluster that has no other nodes.
 */
export async function listLeasesUnlessShoot(
  cluster: Cluster,
  list: Lister,
  nodes: readonly Node[],
): Promise<readonly KubeObject[]> {
  const isInWorkerPool = ({ metadata }: Node) => metadata?.labels?.[marks.pool] !== undefined;
  if (nodes.length > 0 && nodes.every(isInWorkerPool)) return [];
  return listPoolLeases(cluster, list);
}

async function readBaseObjects(
  cluster: Cluster,
  list: Lister,
  needed: NeededPods,
  listed: ListedPools,
): Promise<BaseObjects> {
  const { control, target, namespace } = cluster;
  const { deployments, inPlacePools } = listed;
  const hasMachines = deployments !== undefined;
  const listBudgets = () => list<PodDisruptionBudget>(target, resources.podDisruptionBudgets);

  const [machineSets, machines, nodes, budgets] = await Promise.all([
    hasMachines ? list<MachineSet>(control, resources.machineSets, { namespace }) : [],
    hasMachines ? list<Machine>(control, resources.machines, { namespace }) : [],
    list<Node>(target, resources.nodes),
    needed === 'none' ? [] : optionalWithoutMachines(listed, listBudgets()),
  ]);
  if (nodes.length === 0) await refuseGarden(cluster);

  const objects: ClusterObjects = {
    deployments: deployments ?? [],
    machineSets,
    machines,
    nodes,
    inPlacePools: inPlacePools.items,
    areInPlacePoolsHidden: inPlacePools.refusal !== undefined,
  };
  const { withMachines, nodesAlone } = findPoolsByKind(objects, hasMachines);
  const workerPools = [...withMachines, ...nodesAlone];

  const [conductors, poolLeases] = await Promise.all([
    readConductorLeases(cluster, workerPools),
    listLeasesUnlessShoot(cluster, list, nodes),
  ]);
  return {
    objects: {
      ...objects,
      leases: [...conductors.leases, ...poolLeases],
      areLeasesHidden: conductors.areLeasesHidden,
    },
    budgets,
    poolNames: [
      ...workerPools.map(({ name }) => name),
      ...inPlacePools.items.map(nameOf),
      ...poolLeases.map(nameOf),
    ],
  };
}

/**
 * Tolerates a refused request if the pools are read without machines. Only the nodes are required
 * then, because the owner of a Shoot may lack the permission to list pods or budgets.
 */
const optionalWithoutMachines = <T>(
  { deployments }: ListedPools,
  response: Promise<T>,
): Promise<T | undefined> => (deployments === undefined ? ifVisible(response) : response);

async function readPods(
  cluster: Cluster,
  podSource: PodSource,
  needed: NeededPods,
  { objects, budgets = [], poolNames }: BaseObjects,
): Promise<readonly Pod[]> {
  if (needed === 'none') return [];
  if (needed === 'all') return podSource.list({});

  // `readNeededPods` takes the subject for a pool if it can, but the user may mean a node of the
  // same name. In that case the pods of all pools are read.
  const isPool = poolNames.some((name) => name === needed.subject);
  const isNode = objects.nodes.some((node) => nameOf(node) === needed.subject);
  const subject = isPool && isNode ? undefined : needed.subject;

  const question = { ...needed, subject, now: cluster.now() };
  return readNeededPods({ ...objects, budgets }, question, podSource);
}

/**
 * Whether a rollout is running. The records count as well as the marks, because the last nodes of a
 * rollout are judged after they have lost their marks.
 */
function isAnyPoolRolling(objects: ClusterObjects): boolean {
  const { nodes, deployments, inPlacePools = [], leases = [] } = objects;
  return (
    nodes.some((node) => decodeNode(node).phase !== 'Idle') ||
    deployments.some((deployment) => readRecord(deployment)?.progress !== undefined) ||
    inPlacePools.some((pool) => findCondition(pool, 'Complete')?.status === 'False') ||
    leases.some(hasUpdatingNodes) ||
    leases.some(hasOpenConductorRecord)
  );
}

const hasUpdatingNodes = ({ metadata }: Lease): boolean =>
  metadata?.annotations?.[updatingAnnotation] !== undefined;

function hasOpenConductorRecord(lease: Lease): boolean {
  const record = readConductorRecord(lease);
  if (!record.ok || record.value === undefined) return false;
  return record.value.endedAt === undefined;
}

/** Returns the entries of `workloadNamespaces` in the pools whose warnings are shown. */
function namespacesToCheck({ pools }: LoadedPools, needed: NeededPods): readonly string[] {
  if (typeof needed === 'string' || needed.policy === undefined) return [];

  const { subject, policy } = needed;
  return pools
    .filter(({ name }) => subject === undefined || name === subject)
    .flatMap((pool) => pool.policy(policy).workloadNamespaces ?? []);
}
