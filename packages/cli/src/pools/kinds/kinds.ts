// The one place that sorts objects into kinds of pool.
import { type InPlacePool, marks, type ObjectMeta } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type NamedPool, type NodePool, nodePools, poolSnapshots } from '@gardener-inplace/rollout';
import { readNodesLease } from '@gardener-inplace/rollout/nodes';
import type { ClusterObjects, LoadedPools } from '../find-pool.js';
import { inPlacePool } from './in-place-pool.js';
import { leasedPool, type LeasedSource } from './leased.js';
import { machinePool } from './machines.js';
import { buildPoolFromNodes } from './nodes-alone.js';

/** At most one of the first two lists has entries. */
export interface PoolsByKind {
  readonly withMachines: readonly NamedPool[];
  readonly nodesAlone: readonly NodePool[];
  readonly inPlace: readonly InPlacePool[];
  readonly leased: readonly LeasedSource[];
  /** Why a Lease with the label of a pool is left out. */
  readonly unreadable: readonly string[];
}

export const isLeaseOfPool = ({
  metadata,
}: NonNullable<ClusterObjects['leases']>[number]): boolean =>
  metadata?.labels?.[marks.nodesPool] !== undefined;

/** @param hasMachines whether machines are visible, even if there are none */
export function poolsByKind(
  objects: ClusterObjects,
  hasMachines = objects.deployments.length > 0,
): PoolsByKind {
  const leases = (objects.leases ?? [])
    .filter(isLeaseOfPool)
    .map((lease) => ({
      namespace: lease.metadata?.namespace ?? '',
      name: lease.metadata?.name ?? '',
      lease: { metadata: lease.metadata as ObjectMeta },
      read: readNodesLease(lease, objects.nodes),
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  return {
    withMachines: hasMachines ? poolSnapshots(objects) : [],
    nodesAlone: hasMachines ? [] : nodePools(objects),
    inPlace: [...(objects.inPlacePools ?? [])].sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1)),
    leased: leases.flatMap(({ read, ...address }) =>
      read.ok ? { ...address, ...read.value } : [],
    ),
    unreadable: leases.flatMap(({ namespace, name, read }) =>
      read.ok ? [] : `Lease ${namespace}/${name} is skipped: ${read.error.detail}`,
    ),
  };
}

export const poolsIn = (objects: ClusterObjects, kinds = poolsByKind(objects)): LoadedPools => ({
  pools: [
    ...kinds.withMachines.map((pool) => machinePool(pool, objects)),
    ...kinds.nodesAlone.map((pool) => buildPoolFromNodes(pool, objects)),
    ...kinds.inPlace.map((pool) => inPlacePool(pool, objects)),
    ...kinds.leased.map((pool) => leasedPool(pool, objects)),
  ],
  objects,
  unreadable: kinds.unreadable,
});
