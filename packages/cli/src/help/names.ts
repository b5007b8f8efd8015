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
import { kubeconfigContexts } from '../cluster/context-namespace.js';
import { listPoolLeases } from '../cluster/pool-facts.js';
import { ifVisible } from '../cluster/visible.js';
import type { Call } from '../command-line/command.js';
import { readFiles } from '../files/read-objects.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import { poolsIn } from '../pools/kinds/kinds.js';

/**
 * The names that completion offers, from the files or the cluster that the flags name. It lists no
 * pods.
 *
 * @param kinds placeholders of a usage line, such as `NODE`
 */
export async function readCompletionNames(
  call: Call,
  kinds: readonly string[],
): Promise<readonly string[]> {
  if (kinds.includes('CONTEXT')) return (await kubeconfigContexts(call)).names;
  if (kinds.includes('NAMESPACE')) {
    return withAnyCluster(call, async (each) =>
      (await list(each, each.control, resources.namespaces)).map(nameOf),
    );
  }
  // `path` reads files only, and its pools are those of a Shoot.
  if (kinds.includes('SHOOT') || call.command === 'path') {
    const shoots = await readShoots(call);
    return kinds.includes('POOL')
      ? shoots.flatMap(({ spec }) => spec.provider?.workers ?? []).map(({ name }) => name)
      : shoots.map(nameOf);
  }
  const { filename } = call.flags;
  const objects = await (filename
    ? readPoolObjects(call, filename)
    : withAnyCluster(call, (each) => readCluster(each, kinds)));
  const { pools } = poolsIn({ ...objects, machineSets: [], machines: [] });
  return [
    ...(kinds.includes('POOL') ? pools.map(({ name }) => name) : []),
    ...(kinds.includes('NODE') ? objects.nodes.map(nameOf) : []),
  ];
}

async function readShoots(call: Call): Promise<readonly Shoot[]> {
  const { filename = call.command === 'path' ? [] : undefined } = call.flags;
  if (filename === undefined) {
    return withAnyCluster(call, (each) =>
      list<Shoot>(each, each.control, resources.shoots, each.namespace),
    );
  }
  return (await readFiles(call, filename)).flatMap(({ value }) =>
    value['kind'] === 'Shoot' ? (value as unknown as Shoot) : [],
  );
}

async function readCluster(cluster: Cluster, kinds: readonly string[]) {
  const { control, target, namespace, options } = cluster;
  const [deployments = [], inPlacePools = [], leases = []] = kinds.includes('POOL')
    ? await Promise.all([
        ifVisible(
          list<MachineDeployment>(cluster, control, resources.machineDeployments, namespace),
        ),
        ifVisible(list<InPlacePool>(cluster, target, resources.inPlacePools)),
        listPoolLeases(cluster),
      ])
    : [];
  if (deployments.length > 0 && !kinds.includes('NODE')) {
    return { deployments, inPlacePools, leases, nodes: [] };
  }
  const transform = ({ metadata }: Node): Node => ({
    metadata: { name: metadata?.name ?? '', labels: metadata?.labels ?? {} },
  });
  const selector = kinds.includes('NODE') ? {} : { labelSelector: marks.pool };
  return {
    deployments,
    inPlacePools,
    leases,
    nodes:
      (await ifVisible(listAll(target, resources.nodes, { ...options, ...selector, transform })))
        ?.items ?? [],
  };
}

const list = async <T extends KubeObject>(
  { options }: Cluster,
  client: KubeClient,
  resource: Resource,
  namespace?: string,
) => (await listAll<T>(client, resource, { ...options, namespace })).items;
