import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  resources,
} from '@gardener-inplace/api';
import { type KubeClient, type KubeObject, listAll, type Resource } from '@gardener-inplace/kube-runtime';
import type { NamedPool, NodeObjects, PoolObjects } from '@gardener-inplace/state-machine';
import { type LoadedPools, poolsIn } from '../pools/find-pool.js';
import type { Cluster } from './cluster.js';
import { ifVisible, withFacts } from './pool-facts.js';

/** Nodes, pods and disruption budgets: what the owner of a Shoot can read. */
export async function listNodeObjects(cluster: Cluster): Promise<Required<NodeObjects>> {
  const [nodes, pods, budgets] = await Promise.all([listNodes(cluster), listPods(cluster), listBudgets(cluster)]);
  return { nodes, pods, budgets };
}

async function listMachineObjects(cluster: Cluster): Promise<Omit<PoolObjects, keyof NodeObjects>> {
  const { control, namespace } = cluster;
  const [deployments, machineSets, machines] = await Promise.all([
    all<MachineDeployment>(cluster, control, resources.machineDeployments, namespace),
    all<MachineSet>(cluster, control, resources.machineSets, namespace),
    all<Machine>(cluster, control, resources.machines, namespace),
  ]);
  return { deployments, machineSets, machines };
}

const listBudgets = (cluster: Cluster): Promise<readonly PodDisruptionBudget[]> =>
  all<PodDisruptionBudget>(cluster, cluster.target, resources.podDisruptionBudgets);

export const listNodes = (cluster: Cluster): Promise<readonly Node[]> => all<Node>(cluster, cluster.target, resources.nodes);

export const listPods = (cluster: Cluster): Promise<readonly Pod[]> => all<Pod>(cluster, cluster.target, resources.pods);

/** The in-place pools, for commands that cannot work without machines. */
export const readPools = async (cluster: Cluster): Promise<readonly NamedPool[]> => (await readWithMachines(cluster)).pools;

async function readWithMachines(cluster: Cluster): Promise<LoadedPools> {
  const [machines, nodes] = await Promise.all([listMachineObjects(cluster), listNodeObjects(cluster)]);
  const loaded = poolsIn({ ...machines, ...nodes });
  return { ...loaded, pools: await withFacts(cluster, loaded.pools) };
}

/**
 * The pools with their machines if the user can see them, otherwise from the nodes alone. In that case `pods` or `budgets` is absent
 * from the objects if the user may not list them.
 */
export async function readVisiblePools(cluster: Cluster): Promise<LoadedPools> {
  if (await seesMachines(cluster)) return readWithMachines(cluster);
  const [nodes, pods, budgets] = await Promise.all([listNodes(cluster), ifVisible(listPods(cluster)), ifVisible(listBudgets(cluster))]);
  return poolsIn({ deployments: [], machineSets: [], machines: [], nodes, ...(pods && { pods }), ...(budgets && { budgets }) });
}

/** A Shoot's cluster answers 404 to its administrators and 403 to other users. With a separate cluster for machines, both are errors. */
export const seesMachines = async ({ control, target, namespace, options }: Cluster): Promise<boolean> =>
  control !== target || (await ifVisible(control.list(resources.machineDeployments, { ...options, namespace, limit: 1 }))) !== undefined;

const all = async <T extends KubeObject>(
  { options }: Cluster,
  client: KubeClient,
  resource: Resource,
  namespace?: string,
): Promise<readonly T[]> => (await listAll<T>(client, resource, { ...options, namespace })).items;
