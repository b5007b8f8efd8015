// Reads the Leases that store the state of rollouts: those of conductors, and those of pools under
// `runNodeRollout`.
import { marks, resources } from '@gardener-inplace/api';
import {
  isKubeError,
  type KubeClient,
  type KubeObject,
  listAll,
  type ListOptions,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import type { ClusterObjects } from '../pools/cluster-objects.js';
import type { Cluster } from './cluster.js';
import { ifVisible } from './visible.js';

type ConductorLeases = Required<Pick<ClusterObjects, 'leases' | 'areLeasesHidden'>>;

type LeaseLister = (
  client: KubeClient,
  resource: Resource,
  selection: ListOptions,
) => Promise<readonly KubeObject[]>;

/** Reads the Leases of the pools' conductors, and notes whether the user was refused any. */
export async function readConductorLeases(
  { target, options }: Cluster,
  pools: readonly { readonly name: string }[],
): Promise<ConductorLeases> {
  let areLeasesHidden = false;

  function noteRefusal(error: unknown): never {
    if (isKubeError(error) && error.code === 403) areLeasesHidden = true;
    throw error;
  }
  const getLease = (pool: string) =>
    ifVisible(target.get(resources.leases, conductorLease(pool), options).catch(noteRefusal));

  const poolNames = new Set(pools.map(({ name }) => name));
  const leases = await Promise.all([...poolNames].map(getLease));
  return { leases: leases.filter((lease) => lease !== undefined), areLeasesHidden };
}

/**
 * Lists the Leases of pools under `runNodeRollout`. A user who may not list them in all namespaces
 * may still see those in the namespace of `-n`.
 */
export async function listPoolLeases(
  cluster: Cluster,
  list: LeaseLister = createLeaseLister(cluster),
): Promise<readonly KubeObject[]> {
  const listIn = (namespace: string | undefined) =>
    ifVisible(
      list(cluster.target, resources.leases, { namespace, labelSelector: marks.nodesPool }),
    );

  const all = await listIn(undefined);
  if (all !== undefined) return all;
  if (cluster.namespace === undefined) return [];
  return (await listIn(cluster.namespace)) ?? [];
}

function createLeaseLister({ options }: Cluster): LeaseLister {
  return async (client, resource, selection) => {
    const { items } = await listAll(client, resource, { ...options, ...selection });
    return items;
  };
}

/** Reads the conductor's Lease. Returns undefined if the pool has none yet. */
export async function readConductorLease(
  { target, options }: Cluster,
  pool: string,
): Promise<KubeObject | undefined> {
  try {
    return await target.get(resources.leases, conductorLease(pool), options);
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  }
}
