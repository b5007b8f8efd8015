// Implements `features --kubelet-version`, which previews a kubelet update.
import { preflight } from '@gardener-inplace/declared-features';
import type { PoolObjects } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { print } from '../output/print.js';
import { hasPlacedPods } from '../pools/cluster-objects.js';
import { Problem } from '../problem/problem.js';
import { loadNamedNodes } from './load-named-nodes.js';
import { preflightBlocks } from './preflight-blocks.js';

/**
 * Prints what another kubelet version on every node would do to the pods.
 *
 * @returns the exit code, which is 1 if some pod would have no node left to run on, or could not be
 *   checked
 */
export async function printKubeletPreflight(call: Call, kubeletVersion: string): Promise<number> {
  const { nodes, pods } = await loadNamedNodes(call, { withPods: true });
  const controlPlaneVersion = call.flags['kubernetes-version'];
  const result = preflight({
    nodes,
    pods,
    change: { kubeletVersion },
    ...(controlPlaneVersion !== undefined && { controlPlaneVersion }),
  });

  if (result.changes.some(({ lost }) => lost.length > 0)) requirePods(call, { nodes, pods });

  print(call, {
    data: result,
    blocks: () => preflightBlocks(result),
    names: result.order.map((name) => `node/${name}`),
  });

  const { stranded, blocked, unreadable } = result;
  const isSafe = stranded.length === 0 && blocked.length === 0 && unreadable.length === 0;
  return isSafe ? 0 : 1;
}

/** Without the pods of these nodes, every order of updates would look safe. */
function requirePods(
  { flags: { filename } }: Call,
  objects: Pick<PoolObjects, 'nodes' | 'pods'>,
): void {
  if (filename === undefined || hasPlacedPods(objects)) return;

  throw new Problem('NO_PODS', {
    where: filename.join(', '),
    detail: 'nodes would lose features, but the files contain no Pod on these nodes',
    help: 'save the cluster with `kubectl get nodes,pods -A -o json`',
  });
}
