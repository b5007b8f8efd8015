import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { holdPatch } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import { getNode } from '../cluster/get-node.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { type LoadedPools, membersOf } from '../pools/find-pool.js';
import { Problem } from '../problem/problem.js';
import { type DrainState, classifyDrain } from './drain-state.js';
import { nodeWriteAttempts } from './node-write.js';

/** A node that will get no update once it has the hold. */
interface Cancelable {
  readonly node: Node;
  readonly state: DrainState;
}

const cancelRefusals: Readonly<
  Partial<Record<DrainState, readonly [code: string, detail: string, help: string]>>
> = {
  ordered: [
    'UPDATE_RUNNING',
    'its drain is over, and its update has been ordered',
    'for where the update stands',
  ],
  failed: [
    'FAILED',
    'its update has failed, so it stays cordoned until an update succeeds',
    'for how to retry it',
  ],
  'half-updated': [
    'UPDATE_RUNNING',
    'an earlier attempt may have left the node half updated, so it stays cordoned until an update succeeds',
    'for what its drain waits for',
  ],
  gardener: [
    'NOT_SUPPORTED',
    "Gardener's own components drain this node, and they do not stop for a hold",
    'for what the node waits for',
  ],
};

interface NodesAndPools {
  readonly nodes: readonly Node[];
  readonly loaded: LoadedPools;
}

export async function readNodesAndPools(
  cluster: Cluster,
  names: readonly string[],
): Promise<NodesAndPools> {
  const nodes = await Promise.all(names.map((name) => getNode(cluster, name)));
  // The pools are read later, so a node that has moved on since makes the write conflict.
  return { nodes, loaded: await readVisiblePools(cluster, 'none') };
}

/** @throws Problem for the first node whose drain cannot be canceled. */
export function requireCancelable(
  call: Call,
  { nodes, loaded }: NodesAndPools,
): readonly Cancelable[] {
  const members = membersOf(loaded);
  return nodes.map((node) => {
    const name = nameOf(node);
    const member = members.find((each) => each.name === name);
    const state = classifyDrain(node, member);
    const [code, detail = '', help] = cancelRefusals[state] ?? [];
    if (code === undefined) return { node, state };
    const explain = commandsFor(call, member?.pool.namespace).explain(name);
    throw new Problem(code, {
      where: `node/${name}`,
      detail,
      help: `nothing was changed on it; ${help}, run ${explain}`,
    });
  });
}

/**
 * Writes the hold under the version of the node that was checked. The order to update has such a
 * precondition too, so only one of the two can land. Resolves to the state in which the hold has
 * found the node.
 *
 * @throws Problem if the order came first.
 */
export async function writeCancellation(
  call: Call,
  cluster: Cluster,
  first: Cancelable,
  { metadata }: ReturnType<typeof holdPatch>,
  dryRun: boolean,
): Promise<DrainState> {
  const name = nameOf(first.node);
  for (let attempt = 1, { node, state } = first; ; attempt += 1) {
    const body = { metadata: { ...metadata, resourceVersion: node.metadata?.resourceVersion } };
    try {
      await cluster.target.patch<Node>(
        resources.nodes,
        { name },
        { type: 'merge', body },
        { ...cluster.options, dryRun },
      );
      return state;
    } catch (error) {
      if (!isKubeError(error, 'Conflict') || attempt === nodeWriteAttempts) throw error;
      ({ node, state } = requireCancelable(call, await readNodesAndPools(cluster, [name]))[0]!);
    }
  }
}
