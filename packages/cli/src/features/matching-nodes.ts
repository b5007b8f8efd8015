// Prints the nodes on which the pods of a file can run, judged by the declared features.
import type { Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { createNodeFeatureIndex, requiredForScheduling } from '@gardener-inplace/declared-features';
import type { Call } from '../command-line/command.js';
import { readPods } from '../files/read-pod.js';
import { print } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { loadNodes } from '../pools/load-pools.js';
import { Problem } from '../problem/problem.js';
import { type FeatureGroup, newestKubelet } from './groups.js';

/** The result, which `-o json` prints as it is. */
interface Placement {
  readonly kubernetesVersion: string | undefined;
  readonly required: readonly string[];
  /** The nodes that declare all required features. */
  readonly nodes: readonly string[];
  /** The other nodes, grouped by the features that they lack. */
  readonly missing: readonly FeatureGroup[];
}

/**
 * Prints the nodes that declare what all pods of a file need, and what the other nodes lack.
 *
 * @returns the exit code, which is 1 if no node fits
 */
export async function printMatchingNodes(call: Call, file: string): Promise<number> {
  const pods = await readPods(call, file);
  const { nodes } = await loadNodes(call);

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
  const placement: Placement = { kubernetesVersion: version, required, nodes: fitting, missing };

  print(call, {
    data: placement,
    blocks: () => [placementLines(placement, message)],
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

function placementLines(
  { required, nodes, missing }: Placement,
  summary: string,
): readonly string[] {
  const needs = required.length === 0 ? 'no declared feature' : required.join(', ');
  const lines = [`needs: ${needs}`, summary];
  if (nodes.length > 0) lines.push(`can run on: ${nodes.join(', ')}`);
  for (const group of missing) {
    lines.push(`lacking ${group.features.join(', ')}: ${group.nodes.join(', ')}`);
  }
  return lines;
}
