// Finds the failed nodes that a deleted InPlacePool has left behind. No pool reports them any more.
import type { InPlacePool, Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode } from '@gardener-inplace/node-state';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { planOrphanedNodes } from '@gardener-inplace/rollout/nodes';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import type { Problem } from '../problem/problem.js';

interface NodesAndPools {
  readonly nodes: readonly Node[];
  readonly inPlacePools?: readonly InPlacePool[];
  readonly areInPlacePoolsHidden?: boolean;
}

/** Describes each such node, and how to release it. */
export function findStrandedNodes(
  call: Pick<Call, 'flags'>,
  { nodes, inPlacePools = [], areInPlacePoolsHidden }: NodesAndPools,
): readonly Problem['facts'][] {
  // A pool that the user cannot see may still exist.
  if (areInPlacePoolsHidden === true) return [];
  return nodes
    .filter((node) => isStranded(node, inPlacePools))
    .map((node) => describeStrandedNode(call, node));
}

function isStranded(node: Node, pools: readonly InPlacePool[]): boolean {
  if (decodeNode(node).phase !== 'Failed') return false;

  // Only the existence of a decision matters here, so any time will do.
  const releasesFailed = true;
  const isOrphaned = planOrphanedNodes([node], pools, new Date(0), releasesFailed).length > 0;
  return isOrphaned && assignmentOf(node, pools).selectedBy.length === 0;
}

function describeStrandedNode(call: Pick<Call, 'flags'>, node: Node): Problem['facts'] {
  const name = nameOf(node);
  const failure = decodeNode(node).marks.failureMessage ?? 'no result in time';
  return {
    where: `node/${name}`,
    detail: `its update has failed (${failure}), and its InPlacePool is gone`,
    help: `create the pool again, or check the host and run ${commandsFor(call, '').releaseFailed(name)}`,
  };
}
