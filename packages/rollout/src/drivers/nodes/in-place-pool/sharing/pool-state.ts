// Reads what the pools that share nodes have to know about each other.
import type { InPlacePool, Node } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/internal';
import { resolveManualLimit, resolvePolicyLimit } from '../../../../core/gates/limit.js';
import { activeStops } from '../../../../core/observe/failed-workloads.js';
import { untriedCanaries } from '../../../../core/proof/state.js';
import type { FailedWorkload } from '../../../../core/record/failed-workload.js';
import { findActiveSetAside, type SetAsideNodes } from '../../../../core/record/set-aside.js';
import { unpackUnhealthyNodes } from '../../../../core/record/unhealthy.js';
import { findCondition, lazy, nameOf } from '../../../../objects/helpers.js';
import { checkPolicy } from '../../../../policy/check.js';
import type { PoolPolicy } from '../../../../policy/policy.js';
import { type NodesRecord, progressOrMemoryOf } from '../../record.js';
import {
  findUnhealthyOrDegraded,
  readInPlacePoolRecord,
  readSetAsideNodes,
  type StoredProgress,
} from '../record.js';
import { isDown, type NodeUse, readNodeUses } from './node-uses.js';

/** An InPlacePool as its spec and its stored status show it. Nodes are given by name. */
export interface PoolState {
  readonly name: string;
  /** The nodes that the pool selects, or has recorded as unhealthy or degraded. */
  readonly members: ReadonlyMap<string, Node>;
  /** What the pool is doing with each node, such as `claimed`. Most nodes have no entry. */
  readonly uses: ReadonlyMap<string, NodeUse>;
  /** Empty if the policy is invalid. */
  readonly policy: PoolPolicy;
  /** How many of the members may be unavailable. */
  readonly limit: number;
  /** The nodes that the record lists as unhealthy after their update. */
  readonly unhealthy: readonly string[];
  /** The workload whose failure stops the pool. */
  readonly stoppedBy: string | undefined;
  /** The nodes on which the workloads that stop the pool have failed. */
  readonly suspects: readonly string[];
  readonly setAside: SetAsideNodes;
  readonly isComplete: boolean;
  readonly isManual: boolean;
  /** The canaries, until their trial has ended. */
  readonly untriedCanaries: readonly string[];
  /** The pool's place in the line for a slot, if it is waiting for one. */
  readonly queued: NodesRecord['queued'];
  /** Lists the members that are not ready, or are cordoned. */
  readonly downNodes: () => readonly string[];
}

/**
 * Reads the state of one pool.
 *
 * @param nodes every node of the cluster, by name
 */
export function readPoolState(
  pool: InPlacePool,
  nodes: ReadonlyMap<string, Node>,
  now: string,
): PoolState {
  const allNodes = [...nodes.values()];
  const record = readInPlacePoolRecord(pool);
  const stored: StoredProgress = { ...record?.memory, ...record?.progress };
  const members = findMembers(pool, stored, allNodes);
  const stops = listStops(pool, stored, allNodes);
  const suspects = stops.flatMap((stop) => stop.nodes);

  const checked = checkPolicy(pool.spec.policy ?? {});
  const policy = checked.ok ? checked.value : {};
  const isManual = pool.spec.orchestrationType === 'Manual';
  const limit = isManual
    ? resolveManualLimit(policy, members.size)
    : resolvePolicyLimit(policy, members.size);

  return {
    name: nameOf(pool),
    members,
    uses: readNodeUses({ pool, record, stored, nodes, members, suspects, now }),
    policy,
    limit,
    unhealthy: unpackUnhealthyNodes(stored),
    stoppedBy: stops[0]?.name,
    suspects,
    // A decision to set a node aside as gone ends when a new Node has its name. Across pools,
    // limits go by names, so here that holds even if the new Node is outside the pool.
    setAside: findActiveSetAside([pool.metadata], allNodes, progressOrMemoryOf(record)),
    isComplete: findCondition(pool, 'Complete')?.status === 'True',
    isManual,
    untriedCanaries: untriedCanaries(record?.progress),
    queued: mayBeInLine(pool) ? record?.queued : undefined,
    downNodes: lazy(() => [...members.values()].filter(isDown).map(nameOf)),
  };
}

function findMembers(
  pool: InPlacePool,
  stored: StoredProgress,
  nodes: readonly Node[],
): ReadonlyMap<string, Node> {
  const unhealthyOrDegraded = findUnhealthyOrDegraded(stored);
  const members = nodes.filter(
    (node) => selectsNode(pool, node) || unhealthyOrDegraded.has(nameOf(node)),
  );
  return new Map(members.map((node) => [nameOf(node), node]));
}

function listStops(
  pool: InPlacePool,
  { failedWorkloads }: StoredProgress,
  nodes: readonly Node[],
): readonly FailedWorkload[] {
  if (failedWorkloads === undefined) return [];
  return activeStops({ setAside: readSetAsideNodes(pool, nodes) }, failedWorkloads);
}

function mayBeInLine(pool: InPlacePool): boolean {
  // An invalid pool no longer keeps its record up to date.
  const isInvalid = findCondition(pool, 'Complete')?.reason === 'PoolInvalid';
  return pool.spec.paused !== true && !isInvalid;
}
