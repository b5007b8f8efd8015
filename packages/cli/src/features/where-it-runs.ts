import type { Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { createNodeFeatureIndex, requiredForScheduling } from '@gardener-inplace/declared-features';
import type { Call } from '../command-line/command.js';
import { readPods } from '../files/read-pod.js';
import { print } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { nodesAndPods } from '../pools/pool-objects.js';
import { Problem } from '../problem/problem.js';
import { type Group, newestKubelet } from './groups.js';

/**
 * The nodes that declare what all pods of a file need, and what the others lack; exit code 1 where
 * there are none.
 */
export async function whereItRuns(call: Call, file: string): Promise<number> {
  const pods = await readPods(call, file);
  const { nodes } = await nodesAndPods(call, false);
  const version = call.flags['kubernetes-version'] ?? newestKubelet(nodes);
  const required = [...new Set(pods.flatMap((pod) => neededFeatures(pod, version, file)))].sort();
  if (pods.length > 1) {
    writeLine(call.stderr, `note: the needs of ${pods.length} pod templates are combined`);
  }
  const index = createNodeFeatureIndex(nodes);
  const fitting = [...index.feasible(required)].map(nameOf);
  const { message, shortfalls } = index.explain(required);
  const missing = shortfalls.map((shortfall) => ({
    features: shortfall.missing,
    nodes: [...shortfall].map(nameOf),
  }));
  print(call, {
    data: { kubernetesVersion: version, required, nodes: fitting, missing },
    blocks: () => [placesText(required, fitting, missing, message)],
    names: fitting.map((name) => `node/${name}`),
  });
  return fitting.length > 0 ? 0 : 1;
}

function neededFeatures(pod: Pod, version: string | undefined, file: string): readonly string[] {
  const required = requiredForScheduling(pod, version);
  if (required.ok) return required.value;
  throw new Problem(required.error.code, {
    where: file,
    detail: required.error.detail,
    help: 'set the version of the scheduler with --kubernetes-version',
  });
}

const placesText = (
  required: readonly string[],
  fitting: readonly string[],
  missing: readonly Group[],
  message: string,
): readonly string[] => [
  `needs: ${required.length === 0 ? 'no declared feature' : required.join(', ')}`,
  message,
  ...(fitting.length === 0 ? [] : [`can run on: ${fitting.join(', ')}`]),
  ...missing.map(({ features, nodes }) => `lacking ${features.join(', ')}: ${nodes.join(', ')}`),
];
