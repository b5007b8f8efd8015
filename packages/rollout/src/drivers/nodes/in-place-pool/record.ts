// Reads the record of an InPlacePool, and what follows from it about the pool's nodes.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { selectsNode } from '@gardener-inplace/api/internal';
import { poolNamedIn, readMarks } from '@gardener-inplace/node-state/internal';
import type { RolloutProgress } from '../../../core/record/progress.js';
import {
  findActiveSetAside,
  isReregistered,
  type StoredSetAside,
} from '../../../core/record/set-aside.js';
import { unpackUnhealthyNodes, wasUnhealthy } from '../../../core/record/unhealthy.js';
import { memoized, nameOf } from '../../../objects/helpers.js';
import { type NodesRecord, parseNodesRecord, progressOrMemoryOf } from '../record.js';

/** The progress of the current round, or the part of it that is kept between rounds (`memory`). */
export type StoredProgress = Partial<RolloutProgress>;

/** Returns the pool's record. Undefined if the pool has none, or if the record is damaged. */
export function readInPlacePoolRecord({ status }: InPlacePool): NodesRecord | undefined {
  return status?.record === undefined ? undefined : parseNodesRecord(status.record);
}

/** Whether the pool has a record, although `readInPlacePoolRecord` has returned none. */
export function isRecordDamaged({ status }: InPlacePool, record: NodesRecord | undefined): boolean {
  return status?.record !== undefined && record === undefined;
}

/** Returns the decisions to set a node or a workload aside that still apply to the pool. */
export function readSetAsideNodes(
  pool: InPlacePool,
  nodes: readonly Node[],
): ReadonlyMap<string, StoredSetAside> {
  const record = readInPlacePoolRecord(pool);
  const progress = progressOrMemoryOf(record);
  return findActiveSetAside([pool.metadata], nodes, progress, (node) =>
    isNodeOfPool(pool, progress, node),
  );
}

/** Whether the pool selects the node, has claimed it, or still judges the result of its update. */
export function isNodeOfPool(
  pool: InPlacePool,
  progress: StoredProgress | undefined,
  node: Node,
): boolean {
  if (selectsNode(pool, node)) return true;
  if (poolNamedIn(readMarks(node).claim?.target) === nameOf(pool)) return true;
  if (isReregistered(progress, node)) return false;

  const isTracked = progress?.tracked?.some(({ name }) => name === nameOf(node)) === true;
  return isTracked || wasUnhealthy(progress, nameOf(node));
}

/** Returns the names of the nodes that the pool last saw unhealthy or degraded. */
export function findUnhealthyOrDegraded(stored: StoredProgress): ReadonlySet<string> {
  const { tracked = [] } = stored;
  const degraded = tracked.filter(({ state }) => state === 'worse').map(({ name }) => name);
  return new Set([...unpackUnhealthyNodes(stored), ...degraded]);
}

/**
 * Returns a function that says whether a node's claim is unbacked: it names an InPlacePool that
 * neither selects the node nor has it in its record. A node can write its own marks, so such a
 * claim proves nothing.
 */
export function createUnbackedClaimCheck(pools: readonly InPlacePool[]): (node: Node) => boolean {
  const recordedNodes = memoized(findRecordedNodes);

  return (node) => {
    const claimant = poolNamedIn(annotationsOf(node)[marks.target]);
    if (claimant === undefined) return false;

    const pool = pools.find((each) => nameOf(each) === claimant);
    if (pool === undefined) return true;
    return !selectsNode(pool, node) && !recordedNodes(pool).has(nameOf(node));
  };
}

function findRecordedNodes(pool: InPlacePool): ReadonlySet<string> {
  const { selected = {}, progress } = readInPlacePoolRecord(pool) ?? {};
  const tracked = progress?.tracked ?? [];
  return new Set([...Object.keys(selected), ...tracked.map(({ name }) => name)]);
}
