// Checks that the drain of a node can still be canceled, and writes the hold that cancels it.
import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type Hold, holdPatch } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import { getNode } from '../cluster/get-node.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { membersOf } from '../pools/find-node.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { classifyDrain, type DrainState } from './drain-state.js';
import type { DryRunMode } from './dry-run.js';
import { retryOnConflict } from './retry-on-conflict.js';

/** A node that will not be updated once it has the hold. */
interface CancelableDrain {
  readonly node: Node;
  readonly state: DrainState;
}

interface Refusal {
  readonly code: string;
  readonly detail: string;
  /** What the user can learn from `explain`. It becomes part of the help. */
  readonly whyExplain: string;
}

/** The states in which a drain cannot be canceled. */
const refusals: Readonly<Partial<Record<DrainState, Refusal>>> = {
  ordered: {
    code: 'UPDATE_RUNNING',
    detail: 'its drain is over, and its update has been ordered',
    whyExplain: 'for where the update stands',
  },
  failed: {
    code: 'FAILED',
    detail: 'its update has failed, so it stays cordoned until an update succeeds',
    whyExplain: 'for how to retry it',
  },
  'half-updated': {
    code: 'UPDATE_RUNNING',
    detail:
      'an earlier attempt may have left the node half updated, so it stays cordoned until an update succeeds',
    whyExplain: 'for what its drain waits for',
  },
  'by-gardener': {
    code: 'NOT_SUPPORTED',
    detail: "Gardener's own components drain this node, and they do not stop for a hold",
    whyExplain: 'for what the node waits for',
  },
};

/**
 * Returns the node with the state of its drain.
 *
 * @param members the nodes of all pools. Read them after the node. If the node moves on in between,
 *   the write then ends in a conflict.
 * @throws Problem if the drain cannot be canceled.
 */
export function requireCancelable(
  call: Call,
  node: Node,
  members: readonly PoolMember[],
): CancelableDrain {
  const name = nameOf(node);
  const member = members.find((each) => each.name === name);
  const state = classifyDrain(node, member);
  const refusal = refusals[state];
  if (refusal === undefined) return { node, state };

  const explain = commandsFor(call, member?.pool.namespace).explain(name);
  throw new Problem(refusal.code, {
    where: `node/${name}`,
    detail: refusal.detail,
    help: `nothing was changed on it; ${refusal.whyExplain}, run ${explain}`,
  });
}

/**
 * Writes the hold, and resolves to the state that the drain had at that moment. The patch applies
 * only to the version of the node that was checked. The order to update has such a precondition
 * too, so only one of the two can succeed.
 *
 * @throws Problem if the order came first.
 */
export function writeCancellation(
  call: Call,
  cluster: Cluster,
  drain: CancelableDrain,
  hold: Hold,
  dryRun: Exclude<DryRunMode, 'client'>,
): Promise<DrainState> {
  const name = nameOf(drain.node);
  const { metadata } = holdPatch(hold);

  return retryOnConflict({
    initial: drain,
    async write({ node, state }) {
      const body = { metadata: { ...metadata, resourceVersion: node.metadata?.resourceVersion } };
      await cluster.target.patch<Node>(
        resources.nodes,
        { name },
        { type: 'merge', body },
        { ...cluster.options, dryRun: dryRun === 'server' },
      );
      return state;
    },
    async reread() {
      const node = await getNode(cluster, name);
      const loaded = await readVisiblePools(cluster, 'none');
      return requireCancelable(call, node, membersOf(loaded));
    },
  });
}
