// Reads from a pool's record which workloads, namespaces and nodes the next snapshot has to cover.
// A caller that reads only part of a large cluster uses these functions to choose that part.
//
// Callers pass a part of their planner's snapshot, and its key shows where the record is: `lease`
// for `planConductor`, `record` for `planNodes` and InPlacePools, `deployments` for `planPool`.
import type { MachineDeployment } from '@gardener-inplace/api';
import { requireKind } from '@gardener-inplace/api/internal';
import type { ObjectInput } from '@gardener-inplace/node-state';
import { type AwaitedWorkload, workloadsToRead } from '../core/observe/evicted-workloads.js';
import { namespacesWithStops } from '../core/record/failed-workload.js';
import { parseProgress } from '../core/record/progress-format.js';
import { noProgress, type PoolMemory, type RolloutProgress } from '../core/record/progress.js';
import { followedNodes } from '../core/record/record.js';
import { readConductorRecord } from '../drivers/conductor/record.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import { readSnapshot, type SnapshotInput } from '../drivers/machines/snapshot.js';
import { parseNodesRecord } from '../drivers/nodes/record.js';
import type { NodesSnapshot } from '../drivers/nodes/types.js';
import { readablePod } from '../objects/read.js';
import { poolRecordOf } from './machines.js';

/** What a record says about a rollout. The planner stores at most one of the two fields. */
interface StoredState {
  /** The state of the running rollout. Only this has the workloads that the last wave evicted. */
  readonly progress?: RolloutProgress | undefined;
  /**
   * The part of the progress that an InPlacePool keeps between two rounds. It includes the failed
   * workloads and the unhealthy nodes, so a snapshot has to cover those while no rollout runs too.
   */
  readonly memory?: PoolMemory | undefined;
}

/**
 * Returns the UIDs of the workloads that lost a pod in the last wave, for `waitForPods`. A snapshot
 * that leaves out pods of other nodes must keep the pods of these workloads, and of those that run
 * on the pool's nodes.
 *
 * @example evictedWorkloads({ lease }) // for planConductor; pass { record } for planNodes
 */
export const evictedWorkloads = (
  pool: Pick<ConductorSnapshot, 'lease'> | Pick<NodesSnapshot, 'record'>,
): readonly string[] => readStoredState(pool).progress?.workloads.map(([uid]) => uid) ?? [];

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
  requireKind(pool, 'snapshot');
  if ('deployments' in pool) {
    return namespacesWithStops(poolRecordOf(pool.deployments)?.progress?.failedWorkloads);
  }

  const { progress, memory } = readStoredState(pool);
  return namespacesWithStops((progress ?? memory)?.failedWorkloads);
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

  // Either field may name nodes (see `StoredState`). They are merged over `noProgress`, because
  // `followedNodes` needs the lists that a `memory` lacks.
  const wholeProgress = { ...noProgress, ...memory, ...progress };
  return new Set([...Object.keys(selected), ...followedNodes(wholeProgress)]);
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
  // A pool with Machines is recognized by exclusion here, because it may come as the result of
  // `readSnapshot`, which has no key `deployments`.
  if ('lease' in pool || 'record' in pool) {
    const { progress } = readStoredState(pool);
    if (progress?.workloadFacts === undefined) return [];
    return workloadsToRead(progress, pool.pods.map(readablePod));
  }

  const { deployments, pods = [], otherPods = [] } = readSnapshot(pool).snapshot;
  const progress = poolRecordOf(deployments)?.progress;
  if (progress?.workloadFacts === undefined) return [];
  return workloadsToRead(progress, [...pods, ...otherPods]);
}

/** Reads a conductor's Lease, or a `record`. A missing or damaged one gives an empty state. */
function readStoredState(
  pool: Pick<ConductorSnapshot, 'lease'> | Pick<NodesSnapshot, 'record'>,
): StoredState {
  if ('lease' in pool) return { progress: readConductorProgress(pool.lease) };
  return parseNodesRecord(pool.record ?? '') ?? {};
}

/** Returns the progress in a conductor's Lease, or undefined if it is missing or damaged. */
export function readConductorProgress(
  lease: ConductorSnapshot['lease'],
): RolloutProgress | undefined {
  const stored = readConductorRecord(lease);
  return stored.ok ? parseProgress(stored.value?.progress) : undefined;
}
