// Sorts the objects of a cluster into the four kinds of pool, and builds a `Pool` for each.
import { type InPlacePool, marks, type ObjectMeta } from '@gardener-inplace/api';
import { type NamedPool, type NodePool, nodePools, poolSnapshots } from '@gardener-inplace/rollout';
import { readNodesLease } from '@gardener-inplace/rollout/internal';
import type { ClusterObjects, Lease, LoadedPools } from '../cluster-objects.js';
import { buildInPlacePool } from './in-place-pool.js';
import { buildLeasedPool, type LeasedSource } from './leased.js';
import { buildMachinePool } from './machines.js';
import { buildPoolFromNodes } from './nodes-alone.js';

/** The sources of all pools. At most one of `withMachines` and `nodesAlone` has entries. */
export interface PoolsByKind {
  /** The pools of Gardener, if machines are visible. */
  readonly withMachines: readonly NamedPool[];
  /** The pools of Gardener, if only their nodes are visible. */
  readonly nodesAlone: readonly NodePool[];
  readonly inPlace: readonly InPlacePool[];
  /** The pools that a program updates with `runNodeRollout`. */
  readonly leased: readonly LeasedSource[];
  /** One message for each Lease that has the label of a pool but cannot be read. */
  readonly unreadable: readonly string[];
}

/** Builds the pools that the objects describe. */
export const buildPools = (
  objects: ClusterObjects,
  kinds = findPoolsByKind(objects),
): LoadedPools => ({
  pools: [
    ...kinds.withMachines.map((pool) => buildMachinePool(pool, objects)),
    ...kinds.nodesAlone.map((pool) => buildPoolFromNodes(pool, objects)),
    ...kinds.inPlace.map((pool) => buildInPlacePool(pool, objects)),
    ...kinds.leased.map((pool) => buildLeasedPool(pool, objects)),
  ],
  objects,
  unreadable: kinds.unreadable,
});

/**
 * Finds the sources of the pools among the objects.
 *
 * @param hasMachines Whether machines are visible, even if there are none.
 */
export function findPoolsByKind(
  objects: ClusterObjects,
  hasMachines = objects.deployments.length > 0,
): PoolsByKind {
  const { leased, unreadable } = readLeasedPools(objects);
  return {
    withMachines: hasMachines ? poolSnapshots(objects) : [],
    nodesAlone: hasMachines ? [] : nodePools(objects),
    inPlace: (objects.inPlacePools ?? []).toSorted(byName),
    leased,
    unreadable,
  };
}

function readLeasedPools({
  leases = [],
  nodes,
}: ClusterObjects): Pick<PoolsByKind, 'leased' | 'unreadable'> {
  const leased: LeasedSource[] = [];
  const unreadable: string[] = [];
  for (const lease of leases.filter(isLeaseOfPool).sort(byName)) {
    const namespace = lease.metadata?.namespace ?? '';
    const name = lease.metadata?.name ?? '';
    const pool = readNodesLease(lease, nodes);
    if (pool.ok) {
      const metadata = lease.metadata as ObjectMeta;
      leased.push({ namespace, name, lease: { metadata }, ...pool.value });
    } else {
      unreadable.push(`Lease ${namespace}/${name} is skipped: ${pool.error.detail}`);
    }
  }
  return { leased, unreadable };
}

const isLeaseOfPool = ({ metadata }: Lease): boolean =>
  metadata?.labels?.[marks.nodesPool] !== undefined;

const byName = (a: InPlacePool | Lease, b: InPlacePool | Lease): number =>
  (a.metadata?.name ?? '') < (b.metadata?.name ?? '') ? -1 : 1;
