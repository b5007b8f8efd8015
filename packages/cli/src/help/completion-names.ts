// Looks up the names that shell completion offers, in the files or the cluster that the flags name.
// It lists no pods, because the user is waiting at the prompt.
import {
  type InPlacePool,
  type MachineDeployment,
  marks,
  type Node,
  resources,
  type Shoot,
} from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  type KubeClient,
  type KubeObject,
  listAll,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import { type Cluster, withAnyCluster } from '../cluster/cluster.js';
import { readContexts } from '../cluster/kubeconfig-contexts.js';
import { listPoolLeases } from '../cluster/pool-leases.js';
import { ifVisible } from '../cluster/visible.js';
import type { Call } from '../command-line/command.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import type { ClusterObjects } from '../pools/cluster-objects.js';
import { buildPools } from '../pools/kinds/kinds.js';
import { readShootsAndProfiles } from '../shoots/read-shoots.js';

/** The objects that describe pools, apart from the nodes. */
type PoolSources = Required<Pick<ClusterObjects, 'deployments' | 'inPlacePools' | 'leases'>>;

/**
 * Reads the names that can fill a placeholder of a usage line.
 *
 * @param placeholders the alternatives for one argument, such as `NODE` and `POOL`
 */
export async function readCompletionNames(
  call: Call,
  placeholders: readonly string[],
): Promise<readonly string[]> {
  if (placeholders.includes('CONTEXT')) return (await readContexts(call)).names;
  if (placeholders.includes('NAMESPACE')) return withAnyCluster(call, listNamespaceNames);

  // For `path`, a pool is a worker pool of a Shoot.
  if (placeholders.includes('SHOOT') || call.command === 'path') {
    const shoots = await readShoots(call);
    return placeholders.includes('POOL') ? workerPoolNames(shoots) : shoots.map(nameOf);
  }
  return readPoolAndNodeNames(call, placeholders);
}

async function listNamespaceNames(cluster: Cluster): Promise<readonly string[]> {
  const namespaces = await list(cluster, cluster.control, resources.namespaces);
  return namespaces.map(nameOf);
}

async function readShoots(call: Call): Promise<readonly Shoot[]> {
  const { filename } = call.flags;
  // `path` never connects to a cluster.
  if (filename === undefined && call.command !== 'path') {
    return withAnyCluster(call, (cluster) =>
      list<Shoot>(cluster, cluster.control, resources.shoots, cluster.namespace),
    );
  }

  const objects = await readShootsAndProfiles(call, filename ?? []);
  return objects
    .filter(({ value }) => value['kind'] === 'Shoot')
    .map(({ value }) => value as unknown as Shoot);
}

const workerPoolNames = (shoots: readonly Shoot[]): readonly string[] =>
  shoots.flatMap(({ spec }) => spec.provider?.workers ?? []).map(({ name }) => name);

async function readPoolAndNodeNames(
  call: Call,
  placeholders: readonly string[],
): Promise<readonly string[]> {
  const { filename } = call.flags;
  const objects = filename
    ? await readPoolObjects(call, filename)
    : await withAnyCluster(call, (cluster) => listPoolsAndNodes(cluster, placeholders));
  const { pools } = buildPools({ ...objects, machineSets: [], machines: [] });

  const poolNames = placeholders.includes('POOL') ? pools.map(({ name }) => name) : [];
  const nodeNames = placeholders.includes('NODE') ? objects.nodes.map(nameOf) : [];
  return [...poolNames, ...nodeNames];
}

async function listPoolsAndNodes(
  cluster: Cluster,
  placeholders: readonly string[],
): Promise<PoolSources & Pick<ClusterObjects, 'nodes'>> {
  const sources = placeholders.includes('POOL')
    ? await listPoolSources(cluster)
    : { deployments: [], inPlacePools: [], leases: [] };

  if (placeholders.includes('NODE')) return { ...sources, nodes: await listNodes(cluster) };
  if (sources.deployments.length > 0) return { ...sources, nodes: [] };

  // Without MachineDeployments, only the labels of the nodes show the pools of a Shoot.
  return { ...sources, nodes: await listNodes(cluster, { labelSelector: marks.pool }) };
}

async function listPoolSources(cluster: Cluster): Promise<PoolSources> {
  const { control, target, namespace } = cluster;
  const [deployments = [], inPlacePools = [], leases] = await Promise.all([
    ifVisible(list<MachineDeployment>(cluster, control, resources.machineDeployments, namespace)),
    ifVisible(list<InPlacePool>(cluster, target, resources.inPlacePools)),
    listPoolLeases(cluster),
  ]);
  return { deployments, inPlacePools, leases };
}

/** Lists the visible nodes, and keeps only their names and labels. */
async function listNodes(
  { target, options }: Cluster,
  selection: { readonly labelSelector?: string } = {},
): Promise<readonly Node[]> {
  const transform = ({ metadata }: Node): Node => ({
    metadata: { name: metadata?.name ?? '', labels: metadata?.labels ?? {} },
  });
  const nodes = await ifVisible(
    listAll(target, resources.nodes, { ...options, ...selection, transform }),
  );
  return nodes?.items ?? [];
}

async function list<T extends KubeObject>(
  { options }: Cluster,
  client: KubeClient,
  resource: Resource,
  namespace?: string,
): Promise<readonly T[]> {
  const { items } = await listAll<T>(client, resource, { ...options, namespace });
  return items;
}
