// Implements `features --kubelet-version`, which previews a kubelet update.
import { preflight } from '@gardener-inplace/declared-features';
import type { Call } from '../command-line/command.js';
import { print } from '../output/print.js';
import { loadNodes } from '../pools/load-pools.js';
import { preflightBlocks } from './preflight-blocks.js';

/**
 * Prints what another kubelet version on every node would do to the pods.
 *
 * @returns the exit code, which is 1 if some pod would have no node left to run on
 */
export async function printKubeletPreflight(call: Call, kubeletVersion: string): Promise<number> {
  const { nodes, pods } = await loadNodes(call, { withPods: true });
  const controlPlaneVersion = call.flags['kubernetes-version'];
  const result = preflight({
    nodes,
    pods,
    change: { kubeletVersion },
    ...(controlPlaneVersion !== undefined && { controlPlaneVersion }),
  });

  print(call, {
    data: result,
    blocks: () => preflightBlocks(result),
    names: result.order.map((name) => `node/${name}`),
  });

  const isSafe = result.stranded.length === 0 && result.blocked.length === 0;
  return isSafe ? 0 : 1;
}
