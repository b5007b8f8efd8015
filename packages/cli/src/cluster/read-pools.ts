import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  resources,
} from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { type NamedPool, readNeededPods } from '@gardener-inplace/state-machine';
import { type ClusterObjects, hasClaims, type LoadedPools, type NeededPods, poolsIn } from '../pools/find-pool.js';
import { Problem } from '../problem/problem.js';
import type { Output } from '../run-options.js';
import type { Cluster } from './cluster.js';
import { type Lister, podSource, withLister } from './lists.js';
import { ifVisible, isHidden, readConductorLeases, withFacts } from './pool-facts.js';

const silent: Output = { write: () => undefined };

/** The in-place pools, for commands that cannot work without machines. */
export const readPools = (cluster: Cluster, needed: NeededPods, stderr = silent): Promise<readonly NamedPool[]> =>
  withLister(cluster, stderr, async (list) => {
    const deployments = await listDeployments(cluster, list).catch((error: unknown) => {
      if (!isKubeError(error) || error.code !== 404) throw error;
      throw new Problem('NO_MACHINES', {
        where: 'API server',
        detail: 'this command needs MachineDeployments, which this cluster does not have',
        help: "use the seed's kubeconfig; in a Shoot's cluster, use status, simulate, roll or hold instead",
      });
    });
    return (await load(cluster, list, needed, deployments)).pools;
  });

/** The pools with their machines if the user can see any, otherwise from the nodes alone. */
export const readVisiblePools = (cluster: Cluster, needed: NeededPods, stderr = silent): Promise<LoadedPools> =>
  withLister(cluster, stderr, (list) => listVisiblePools(cluster, list, needed));

export async function listVisiblePools(cluster: Cluster, list: Lister, needed: NeededPods): Promise<LoadedPools> {
  // A user who names a separate cluster for the machines expects to find them there.
  const expectsMachines = cluster.control !== cluster.target;
  let refusal: unknown;
  const deployments = await listDeployments(cluster, list).catch((error: unknown) => {
    if (expectsMachines || !isHidden(error)) throw error;
    refusal = error;
    return [];
  });
  if (expectsMachines || deployments.length > 0) return load(cluster, list, needed, deployments);
  const loaded = await load(cluster, list, needed);
  const needsPools = typeof needed === 'string' || needed.about !== 'drains';
  if (needsPools && loaded.nodePools.length === 0 && isKubeError(refusal, 'Forbidden')) throw refusal;
  return loaded;
}

const listDeployments = ({ control, namespace }: Cluster, list: Lister): Promise<readonly MachineDeployment[]> =>
  list(control, resources.machineDeployments, { namespace });

/** Without `deployments`, only the nodes are required: the owner of a Shoot may lack the right to list pods or budgets. */
async function load(cluster: Cluster, list: Lister, needed: NeededPods, deployments?: readonly MachineDeployment[]): Promise<LoadedPools> {
  const { control, target, namespace } = cluster;
  const mayFail = <T>(answer: Promise<T>): Promise<T | undefined> => (deployments === undefined ? ifVisible(answer) : answer);
  const [machineSets, machines, nodes, budgets] = await Promise.all([
    deployments ? list<MachineSet>(control, resources.machineSets, { namespace }) : [],
    deployments ? list<Machine>(control, resources.machines, { namespace }) : [],
    list<Node>(target, resources.nodes),
    needed === 'none' ? [] : mayFail(list<PodDisruptionBudget>(target, resources.podDisruptionBudgets)),
  ]);
  const grouped = (objects: ClusterObjects): LoadedPools => ({ ...poolsIn(objects), ...(deployments && { nodePools: [] }) });
  const known = { deployments: deployments ?? [], machineSets, machines, nodes };
  const { pools, nodePools } = grouped(known);
  const conductors = await readConductorLeases(cluster, [...pools, ...nodePools]);
  const source = podSource(cluster, list);
  const readPods = async (): Promise<readonly Pod[]> => {
    if (typeof needed === 'string') return needed === 'all' ? source.list({}) : [];
    return readNeededPods({ ...known, ...conductors, budgets: budgets ?? [] }, { ...needed, now: cluster.now() }, source);
  };
  const pods = await mayFail(readPods());
  const volumes = hasClaims(pods ?? []) ? await source.volumes() : [];
  return withFacts(cluster, grouped({ ...known, ...conductors, volumes, ...(pods && { pods }), ...(budgets && { budgets }) }), needed);
}
