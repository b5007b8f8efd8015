// Reads from a pool's record which workloads, namespaces and nodes the next snapshot has to cover.
// A caller that reads only part of a large cluster uses these functions to choose that part.
import type { MachineDeployment } from '@gardener-inplace/api';
import type { ObjectInput } from '@gardener-inplace/node-state';
import { type AwaitedWorkload, workloadsToRead } from '../core/observe/evicted-workloads.js';
import { namespacesWithStops } from '../core/record/failed-workload.js';
import { parseProgress } from '../core/record/progress-format.js';
import { noProgress, type RolloutProgress } from '../core/record/progress.js';
import { followedNodes } from '../core/record/record.js';
import { readConductorRecord } from '../drivers/conductor/record.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import { readSnapshot, type SnapshotInput } from '../drivers/machines/snapshot.js';
import { parseNodesRecord, progressOrMemoryOf } from '../drivers/nodes/record.js';
import type { NodesSnapshot } from '../drivers/nodes/types.js';
import { readablePod } from '../objects/read.js';
import { poolRecordOf } from './machines.js';

/**
 * Returns the UIDs of the workloads that lost a pod in the last wave, for `waitForPods`. A snapshot
 * that leaves out pods of other nodes must keep the pods of these workloads, and of those that run
 * on the pool's nodes.
 *
 * @example evictedWorkloads({ lease }) // for planConductor; pass { record } for planNodes
 */
export const evictedWorkloads = (
  pool: Pick<ConductorSnapshot, 'lease'> | Pick<NodesSnapshot, 'record'>,
): readonly string[] => readStoredProgress(pool)?.workloads.map(([uid]) => uid) ?? [];

/**
 * Returns the namespaces of the workloads that have stopped a rollout. A snapshot that leaves out
 * pods of other nodes must keep all pods of these namespaces, or a workload that runs elsewhere
 * counts as gone.
 *
 * @example
 * awaitedNamespaces({ record });
 * // for planNodes; pass { lease } for planConductor, and { deployments } for planPool
 */
export function awaitedNamespaces(
  pool:
    | Pick<ConductorSnapshot, 'lease'>
    | Pick<NodesSnapshot, 'record'>
    | { readonly deployments: readonly ObjectInput<MachineDeployment>[] },
): readonly string[] {
  if ('deployments' in pool) {
    return namespacesWithStops(poolRecordOf(pool.deployments)?.progress?.failedWorkloads);
  }
  if ('lease' in pool) {
    return namespacesWithStops(readConductorProgress(pool.lease)?.failedWorkloads);
  }
  const record = parseNodesRecord(pool.record ?? '');
  return namespacesWithStops(progressOrMemoryOf(record)?.failedWorkloads);
}

/**
 * Returns the nodes that a record of `planNodes` or of an InPlacePool still follows. A snapshot
 * needs their pods even if they have left the pool. An unreadable record names no node, and it
 * stops the planner.
 *
 * @example nodesInRecord({ record: pool.status?.record }).has('metal-1')
 */
export function nodesInRecord(pool: Pick<NodesSnapshot, 'record'>): ReadonlySet<string> {
  const { selected = {}, memory, progress } = parseNodesRecord(pool.record ?? '') ?? {};
  return new Set([
    ...Object.keys(selected),
    ...followedNodes({ ...noProgress, ...memory, ...progress }),
  ]);
}

/**
 * Returns up to 100 workloads that have fewer pods than before the last wave, for `waitForPods`.
 * Read them, and put their `spec.replicas` into the snapshot's `replicas`. Otherwise the rollout
 * cannot tell a scale-down from pods that are not created, and waits for an hour.
 *
 * @param pool the snapshot of any planner. For an InPlacePool, pass
 *   `{ record: pool.status?.record, pods }`.
 * @example
 * planConductor(
 *   { ...snapshot, replicas: await readReplicas(client, awaitedWorkloads(snapshot)) },
 *   policy,
 *   new Date(),
 * );
 */
export function awaitedWorkloads(
  pool:
    | SnapshotInput
    | Pick<ConductorSnapshot, 'lease' | 'pods'>
    | Pick<NodesSnapshot, 'record' | 'pods'>,
): readonly AwaitedWorkload[] {
  if ('lease' in pool || 'record' in pool) {
    const progress = readStoredProgress(pool);
    if (progress?.workloadFacts === undefined) return [];
    return workloadsToRead(progress, pool.pods.map(readablePod));
  }

  const { deployments, pods = [], otherPods = [] } = readSnapshot(pool).snapshot;
  const progress = poolRecordOf(deployments)?.progress;
  if (progress?.workloadFacts === undefined) return [];
  return workloadsToRead(progress, [...pods, ...otherPods]);
}

const readStoredProgress = (
  pool: Pick<ConductorSnapshot, 'lease'> | Pick<NodesSnapshot, 'record'>,
): RolloutProgress | undefined =>
  'lease' in pool
    ? readConductorProgress(pool.lease)
    : parseNodesRecord(pool.record ?? '')?.progress;

/** Returns the progress in a conductor's Lease, or undefined if it is missing or damaged. */
export function readConductorProgress(
  lease: ConductorSnapshot['lease'],
): RolloutProgress | undefined {
  const stored = readConductorRecord(lease);
  return stored.ok ? parseProgress(stored.value?.progress) : undefined;
}
