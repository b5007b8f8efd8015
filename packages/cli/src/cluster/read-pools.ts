// Finds out which kinds of pool a cluster shows to this user, and reads those pools. Many users see
// only a part: the owner of a Shoot, for example, sees its nodes but not its machines.
import {
  type InPlacePool,
  type MachineDeployment,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { LoadedPools, NeededPods } from '../pools/cluster-objects.js';
import { obeysInPlacePools } from '../pools/in-place-facts.js';
import type { Output } from '../run-options.js';
import { assemblePools, listLeasesUnlessShoot } from './assemble-pools.js';
import type { Cluster } from './cluster.js';
import { type Lister, withLister } from './lists.js';
import { explainMissingMachines } from './missing-machines.js';
import { ifVisible, listOrRefusal, type VisibleList } from './visible.js';

interface PoolLists {
  readonly deployments: VisibleList<MachineDeployment>;
  readonly inPlacePools: VisibleList<InPlacePool>;
}

/** What a command asks of `readPools`. */
interface PoolRequest {
  readonly command: string;
  readonly needed: NeededPods;
  /** The pools that the user has named. */
  readonly names: readonly string[];
}

const silent: Output = { write: () => undefined };

/**
 * Reads the pools for a command that needs the machines of Gardener's pools, and cannot work from
 * their nodes alone.
 *
 * @param stderr receives the progress of a long read
 */
export function readPools(
  cluster: Cluster,
  request: PoolRequest,
  stderr = silent,
): Promise<LoadedPools> {
  const { command, needed } = request;
  return withLister(cluster, stderr, async (list) => {
    const lists = await listPoolDefinitions(cluster, list);
    const { deployments, inPlacePools } = lists;
    if (deployments.refusal === undefined) {
      return assemblePools(cluster, list, needed, { inPlacePools, deployments: deployments.items });
    }
    if (expectsMachines(cluster)) {
      throw explainMissingMachines(deployments.refusal, { command, isShoot: false });
    }
    return readPoolsOutsideGardener(cluster, list, request, lists);
  });
}

/**
 * Reads every pool that the user can see. Gardener's pools come with their machines if any are
 * visible, and otherwise from the nodes alone.
 */
export const readVisiblePools = (
  cluster: Cluster,
  needed: NeededPods,
  stderr = silent,
): Promise<LoadedPools> =>
  withLister(cluster, stderr, (list) => listVisiblePools(cluster, list, needed));

/** Does the same as `readVisiblePools` with the caller's lister, which may read from a cache. */
export async function listVisiblePools(
  cluster: Cluster,
  list: Lister,
  needed: NeededPods,
): Promise<LoadedPools> {
  const { deployments, inPlacePools } = await listPoolDefinitions(cluster, list);
  if (expectsMachines(cluster) && deployments.refusal !== undefined) throw deployments.refusal;
  if (expectsMachines(cluster) || deployments.items.length > 0) {
    return assemblePools(cluster, list, needed, { inPlacePools, deployments: deployments.items });
  }

  const loaded = await assemblePools(cluster, list, needed, { inPlacePools });
  const isAboutDrains = typeof needed !== 'string' && needed.about === 'drains';
  if (loaded.pools.length > 0 || isAboutDrains) return loaded;

  // "No pools" would be misleading if the user is not allowed to list them. The nodes show which
  // kind of pool to expect.
  const { refusal } = loaded.objects.nodes.some(obeysInPlacePools) ? inPlacePools : deployments;
  if (isKubeError(refusal, 'Forbidden')) throw refusal;
  return loaded;
}

/** A user who names separate clusters for machines and nodes expects to find machines. */
const expectsMachines = ({ control, target }: Cluster): boolean => control !== target;

async function listPoolDefinitions(
  { control, target, namespace }: Cluster,
  list: Lister,
): Promise<PoolLists> {
  const [deployments, inPlacePools] = await Promise.all([
    listOrRefusal(list<MachineDeployment>(control, resources.machineDeployments, { namespace })),
    listOrRefusal(list<InPlacePool>(target, resources.inPlacePools)),
  ]);
  return { deployments, inPlacePools };
}

/**
 * Reads the pools that need no machines: InPlacePools and those under `runNodeRollout`. It fails if
 * the user seems to mean one of Gardener's pools.
 */
async function readPoolsOutsideGardener(
  cluster: Cluster,
  list: Lister,
  { command, needed, names }: PoolRequest,
  { deployments, inPlacePools }: PoolLists,
): Promise<LoadedPools> {
  const nodes = (await ifVisible(list<Node>(cluster.target, resources.nodes))) ?? [];
  const leases = await listLeasesUnlessShoot(cluster, list, nodes);
  const poolNames = [...inPlacePools.items, ...leases].map(nameOf);
  const workerPoolNames = workerPoolNamesOf(nodes);
  const isShoot = workerPoolNames.size > 0;

  const hasPools = poolNames.length > 0 || nodes.some(obeysInPlacePools);
  const isKnownNotToBeShoot = nodes.length > 0 && !isShoot;
  // A cluster that serves InPlacePools and is not a Shoot may simply have no pool yet.
  const awaitsFirstPool = isKnownNotToBeShoot && inPlacePools.refusal === undefined;
  const namesWorkerPool = names.some(
    (name) => workerPoolNames.has(name) && !poolNames.includes(name),
  );
  const needsMachines = namesWorkerPool || !(hasPools || awaitsFirstPool);
  if (needsMachines) throw explainMissingMachines(deployments.refusal, { command, isShoot });
  if (poolNames.length === 0 && inPlacePools.refusal !== undefined) throw inPlacePools.refusal;

  return assemblePools(cluster, reusingNodes(list, nodes), needed, { inPlacePools });
}

function workerPoolNamesOf(nodes: readonly Node[]): ReadonlySet<string> {
  const labelValues = nodes.map(({ metadata }) => metadata?.labels?.[marks.pool]);
  return new Set(labelValues.filter((name) => typeof name === 'string'));
}

/**
 * Wraps a lister so that it does not list the nodes a second time. An empty list is not reused,
 * because it may hide a refusal that the user has to see.
 */
function reusingNodes(list: Lister, nodes: readonly Node[]): Lister {
  return async (client, resource, selection) => {
    // The compiler cannot know that a caller who lists nodes expects the type Node.
    if (resource === resources.nodes && nodes.length > 0) return nodes as never;
    return list(client, resource, selection);
  };
}
