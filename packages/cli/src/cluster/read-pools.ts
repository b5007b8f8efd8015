import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  resources,
} from '@gardener-inplace/api';
import { isKubeError, type KubeClient, type KubeObject, listAll, type Resource } from '@gardener-inplace/kube-runtime';
import type { NamedPool, NodeObjects } from '@gardener-inplace/state-machine';
import { hasClaims, type LoadedPools, poolsIn } from '../pools/find-pool.js';
import { Problem } from '../problem/problem.js';
import type { Cluster } from './cluster.js';
import { ifVisible, isHidden, withFacts } from './pool-facts.js';

/** Lists a resource, from the server or from a cache. */
export type Lister = <T extends KubeObject>(client: KubeClient, resource: Resource, namespace?: string) => Promise<readonly T[]>;

const fromServer =
  ({ options }: Cluster): Lister =>
  async <T extends KubeObject>(client: KubeClient, resource: Resource, namespace?: string) =>
    (await listAll<T>(client, resource, { ...options, namespace })).items;

export const listNodes = (cluster: Cluster, list = fromServer(cluster)): Promise<readonly Node[]> => list(cluster.target, resources.nodes);

export const listPods = (cluster: Cluster, list = fromServer(cluster)): Promise<readonly Pod[]> => list(cluster.target, resources.pods);

/** None if no pod has a claim, or the user may not list them. */
async function listVolumes({ target }: Cluster, list: Lister, pods: readonly Pod[] = []): Promise<readonly KubeObject[]> {
  return hasClaims(pods) ? ((await ifVisible(list(target, resources.persistentVolumes))) ?? []) : [];
}

const listBudgets = ({ target }: Cluster, list: Lister): Promise<readonly PodDisruptionBudget[]> =>
  list(target, resources.podDisruptionBudgets);

/** Nodes, pods, disruption budgets and volumes: what the owner of a Shoot can read. */
export async function listNodeObjects(cluster: Cluster, list = fromServer(cluster)): Promise<Required<NodeObjects>> {
  const [nodes, pods, budgets] = await Promise.all([listNodes(cluster, list), listPods(cluster, list), listBudgets(cluster, list)]);
  return { nodes, pods, budgets, volumes: await listVolumes(cluster, list, pods) };
}

/** The in-place pools, for commands that cannot work without machines. */
export async function readPools(cluster: Cluster): Promise<readonly NamedPool[]> {
  const list = fromServer(cluster);
  const deployments = await listDeployments(cluster, list).catch((error: unknown) => {
    if (!isKubeError(error) || error.code !== 404) throw error;
    throw new Problem('NO_MACHINES', {
      where: 'API server',
      detail: 'this command needs MachineDeployments, which this cluster does not have',
      help: "use the seed's kubeconfig; in a Shoot's cluster, use status, simulate, roll or hold instead",
    });
  });
  return (await readWithMachines(cluster, list, deployments)).pools;
}

/** The pools with their machines if the user can see any, otherwise from the nodes alone. */
export async function readVisiblePools(cluster: Cluster, list = fromServer(cluster)): Promise<LoadedPools> {
  // A user who names a separate cluster for the machines expects to find them there.
  const expectsMachines = cluster.control !== cluster.target;
  let refusal: unknown;
  const deployments = await listDeployments(cluster, list).catch((error: unknown) => {
    if (expectsMachines || !isHidden(error)) throw error;
    refusal = error;
    return [];
  });
  if (expectsMachines || deployments.length > 0) return readWithMachines(cluster, list, deployments);
  const loaded = await readNodesAlone(cluster, list);
  if (loaded.nodePools.length === 0 && isKubeError(refusal, 'Forbidden')) throw refusal;
  return loaded;
}

const listDeployments = ({ control, namespace }: Cluster, list: Lister): Promise<readonly MachineDeployment[]> =>
  list(control, resources.machineDeployments, namespace);

async function readWithMachines(cluster: Cluster, list: Lister, deployments: readonly MachineDeployment[]): Promise<LoadedPools> {
  const [machineSets, machines, nodeObjects] = await Promise.all([
    list<MachineSet>(cluster.control, resources.machineSets, cluster.namespace),
    list<Machine>(cluster.control, resources.machines, cluster.namespace),
    listNodeObjects(cluster, list),
  ]);
  return withFacts(cluster, { ...poolsIn({ deployments, machineSets, machines, ...nodeObjects }), nodePools: [] });
}

/** `pods` and `budgets` are absent from the objects if the user may not list them. */
async function readNodesAlone(cluster: Cluster, list: Lister): Promise<LoadedPools> {
  const [nodes, pods, budgets] = await Promise.all([
    listNodes(cluster, list),
    ifVisible(listPods(cluster, list)),
    ifVisible(listBudgets(cluster, list)),
  ]);
  const volumes = await listVolumes(cluster, list, pods);
  return withFacts(
    cluster,
    poolsIn({ deployments: [], machineSets: [], machines: [], nodes, volumes, ...(pods && { pods }), ...(budgets && { budgets }) }),
  );
}
