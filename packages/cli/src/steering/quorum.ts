// Checks the control plane nodes that `select` is given against the quorum of etcd.
import { selectionQuorumBlocker } from '@gardener-inplace/rollout/internal';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import type { ClusterObjects } from '../pools/cluster-objects.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';

/**
 * Prints a note for each node that our controller will keep back for the sake of etcd.
 *
 * @throws Problem if Gardener would drain such a node, because it starts as soon as it is selected.
 */
export function checkQuorum(
  call: Call,
  objects: ClusterObjects,
  members: readonly PoolMember[],
): void {
  const startingAtOnce: string[] = [];
  for (const member of members) {
    const { name, node, pool } = member;
    const blocker = selectionQuorumBlocker(node, objects, startingAtOnce, nowOf(call));

    if (!mayGardenerDrain(member)) {
      if (blocker !== undefined) writeLine(call.stderr, `note: node/${name}: ${blocker.detail}`);
      continue;
    }

    startingAtOnce.push(name);
    if (blocker === undefined) continue;
    throw new Problem(blocker.code, {
      where: `node/${name} of pool ${pool.name}`,
      detail: blocker.cause,
      help: blocker.help ?? 'select one control plane node at a time, or use roll',
    });
  }
}

/** In a Shoot's pool, Gardener counts as the one that drains unless the objects show otherwise. */
const mayGardenerDrain = ({ pool, wouldGardenerDrain }: PoolMember): boolean =>
  wouldGardenerDrain ?? pool.mayBeConducted;
