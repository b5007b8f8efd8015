// Says which of the InPlacePools that select the same node has it at the moment. That follows from
// each pool's *use* of the node: what the pool is doing with it, such as `claimed` or `canary`.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { poolNamedIn } from '@gardener-inplace/node-state/internal';
import { isInService, type NodeUse, nodeUses } from './node-uses.js';
import type { PoolState } from './pool-state.js';

/** A pool that shares nodes with others, and those others. */
export interface Overlap {
  /** Every node of the cluster, by name. */
  readonly nodes: ReadonlyMap<string, Node>;
  /** The pool that is being planned. */
  readonly self: PoolState;
  /**
   * All other pools. One that has no node in common with `self` may still use up the limit of an
   * overlapping pool.
   */
  readonly otherPools: readonly PoolState[];
  /** Those of the other pools that select one of the nodes that `self` selects. */
  readonly overlappingPools: readonly PoolState[];
}

/** The pool that has a node, and what it is doing with it. */
interface Holder {
  readonly pool: PoolState;
  readonly use: NodeUse;
}

/** The uses that are a step of an update. The others, such as `unhealthy`, judge its result. */
const updateUses: readonly NodeUse[] = ['failed', 'claimed', 'granted', 'returning'];

/**
 * Finds the other pool that has the node. If several use it, the order of `nodeUses` decides. A use
 * that judges the result of an update counts only if its pool was the last to update the node.
 *
 * @param consideredPools the pools to search
 */
export function findHolder(
  { nodes, overlappingPools }: Overlap,
  name: string,
  consideredPools: readonly PoolState[] = overlappingPools,
): Holder | undefined {
  const usingPools = consideredPools.filter(
    ({ members, uses }) => uses.has(name) && members.has(name),
  );
  const node = nodes.get(name);
  if (usingPools.length === 0 || node === undefined) return undefined;

  const lastUpdater = poolNamedIn(annotationsOf(node)[marks.attempt]);
  for (const use of nodeUses) {
    const pool = usingPools
      .filter((each) => each.uses.get(name) === use)
      .find((each) => updateUses.includes(use) || each.name === lastUpdater);
    if (pool !== undefined) return { pool, use };
  }
  return undefined;
}

/** Lists the overlapping pools that have this node as a member. */
export function overlappingPoolsOn(overlap: Overlap, name: string): readonly PoolState[] {
  return overlap.overlappingPools.filter(({ members }) => members.has(name));
}

/** Whether the pool that is being planned has a slot for the node. */
export function hasOwnSlot({ self }: Overlap, name: string): boolean {
  const use = self.uses.get(name);
  return use === 'granted' || use === 'claimed' || use === 'failed';
}

/** Whether another pool has the node only because it is unhealthy, while it still runs pods. */
export function awaitsFixElsewhere(overlap: Overlap, name: string): boolean {
  return findHolder(overlap, name)?.use === 'unhealthy' && isInService(overlap.nodes.get(name));
}
