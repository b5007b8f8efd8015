// `kubectl inplace features` lists the features that nodes declare. With `--pod` it shows where a
// pod can run, and with `--kubelet-version` what a kubelet update would do to pods.
import type { Call } from '../command-line/command.js';
import { groupByFeatures, isKubernetesVersion } from '../features/groups.js';
import { printKubeletPreflight } from '../features/kubelet-preflight.js';
import { printMatchingNodes } from '../features/matching-nodes.js';
import { table } from '../output/block.js';
import { print, requireOutputFormat } from '../output/print.js';
import { loadNodes } from '../pools/load-pools.js';
import { Problem } from '../problem/problem.js';

export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const { pod, 'kubelet-version': kubeletVersion } = call.flags;
  if (pod !== undefined && kubeletVersion !== undefined) {
    throw new Problem('USAGE', {
      where: 'kubectl inplace features',
      detail: '--pod and --kubelet-version cannot be used together',
      help: 'use one or the other',
    });
  }

  requireVersionFlag(call, 'kubelet-version');
  requireVersionFlag(call, 'kubernetes-version');

  if (pod !== undefined) return printMatchingNodes(call, pod);
  if (kubeletVersion !== undefined) return printKubeletPreflight(call, kubeletVersion);
  await printDeclaredFeatures(call);
  return 0;
}

function requireVersionFlag({ flags }: Call, flag: 'kubelet-version' | 'kubernetes-version'): void {
  const version = flags[flag];
  if (version === undefined || isKubernetesVersion(version)) return;
  throw new Problem('USAGE', {
    where: 'kubectl inplace features',
    detail: `${JSON.stringify(version)} is not a version`,
    help: `for example --${flag} 1.36.2`,
  });
}

/** Prints one row for each set of features, with the nodes that declare exactly that set. */
async function printDeclaredFeatures(call: Call): Promise<void> {
  const objects = await loadNodes(call);
  const groups = groupByFeatures(objects.nodes);

  print(call, {
    data: { groups },
    blocks() {
      const rows = groups.map(({ features, nodes }) => [
        nodes.length,
        features.join(','),
        nodes.join(','),
      ]);
      return [table(['COUNT', 'FEATURES', 'NODES'], rows)];
    },
    names: groups.flatMap(({ nodes }) => nodes).map((name) => `node/${name}`),
  });
}
