// Finds the state of a pool's conductor among the objects that a command has loaded.
import type { ConductorSnapshot } from '@gardener-inplace/rollout';
import { conductorLease, type ConductorRecord } from '@gardener-inplace/rollout/conductor';
import { readConductorRecord } from '@gardener-inplace/rollout/internal';
import type { ClusterObjects } from './cluster-objects.js';

/** Returns what a conductor of the pool reads besides nodes, pods and budgets. */
export function conductorFacts(
  { leases = [], shootInfo, replicas, resourceSlices }: ClusterObjects,
  pool: string,
): Pick<ConductorSnapshot, 'lease' | 'shootInfo' | 'replicas' | 'resourceSlices'> {
  const { namespace, name } = conductorLease(pool);
  const lease = leases.find(
    ({ metadata }) => metadata?.namespace === namespace && metadata.name === name,
  );
  return { lease, shootInfo, replicas, resourceSlices };
}

/** Returns the record of a rollout that a conductor has begun and not ended. */
export function findUnfinishedRollout(
  objects: ClusterObjects,
  pool: string,
): ConductorRecord | undefined {
  const record = readConductorRecord(conductorFacts(objects, pool).lease);
  if (!record.ok) return undefined;
  return record.value?.endedAt === undefined ? record.value : undefined;
}

/** Whether the pool has an unfinished rollout. Its conductor may have been stopped since. */
export const isBeingRolled = (objects: ClusterObjects, pool: string): boolean =>
  findUnfinishedRollout(objects, pool) !== undefined;
