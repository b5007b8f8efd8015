// Prints the nodes on which the pods of a file can run, judged by the declared features, and by
// the pods' node selectors, required node affinity and tolerations.
import type { Node, Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { lastingTaints, podSelectsNode, toleratesAll } from '@gardener-inplace/api/internal';
import { createNodeFeatureIndex, requiredForScheduling } from '@gardener-inplace/declared-features';
import type { Call } from '../command-line/command.js';
import { readPods } from '../files/read-pod.js';
import { print } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { type FeatureGroup, newestKubelet } from './groups.js';
import { loadNamedNodes } from './load-named-nodes.js';

/** The result, which `-o json` prints as it is. */
interface Placement {
  readonly kubernetesVersion: string | undefined;
  readonly required: readonly string[];
  /** The nodes that declare all required features, and on which one of the pods may run. */
  readonly nodes: readonly string[];
  /** The nodes that declare them too, but that a selector, an affinity or a taint rules out. */
  readonly excluded: readonly string[];
  /** The other nodes, grouped by the features that they lack. */
  readonly missing: readonly FeatureGroup[];
}

/**
 * Prints the nodes that declare what all pods of a file need, and what the other nodes lack.
 *
 * @returns the exit code, which is 1 if some pod fits no node
 */
export async function printMatchingNodes(call: Call, file: string): Promise<number> {
  const pods = await readPods(call, file);
  const { nodes } = await loadNamedNodes(call);

  const version = call.flags['kubernetes-version'] ?? newestKubelet(nodes);
  const required = [...new Set(pods.flatMap((pod) => neededFeatures(pod, version, file)))].sort();
  if (pods.length > 1) {
    writeLine(call.stderr, `note: the needs of ${pods.length} pod templates are combined`);
  }

  const index = createNodeFeatureIndex(nodes);
  const declaring = index.feasible(required).toArray();
  const isAllowed = (node: Node): boolean => pods.some((pod) => mayRunOn(pod, node, file));
  const fitting = declaring.filter(isAllowed).map(nameOf);
  const excluded = declaring.filter((node) => !isAllowed(node)).map(nameOf);
  const { message, shortfalls } = index.explain(required);
  const missing = shortfalls.map((shortfall) => ({
    features: shortfall.missing,
    nodes: [...shortfall].map(nameOf),
  }));
  // The index knows only the features, and would count the excluded nodes as available.
  const summary =
    excluded.length > 0 ? `${fitting.length}/${nodes.length} nodes are available.` : message;
  const placement: Placement = {
    kubernetesVersion: version,
    required,
    nodes: fitting,
    excluded,
    missing,
  };

  print(call, {
    data: placement,
    blocks: () => [placementLines(placement, summary)],
    names: fitting.map((name) => `node/${name}`),
  });
  return pods.every((pod) => declaring.some((node) => mayRunOn(pod, node, file))) ? 0 : 1;
}

/** The question is about any time, so a node's cordon and conditions do not count. */
function mayRunOn(pod: Pod, node: Node, file: string): boolean {
  const taints = lastingTaints(node, () => true);
  try {
    return podSelectsNode(pod, node) && toleratesAll(pod, taints);
  } catch {
    // The structure of a pod has been checked, except that of its affinity.
    throw new Problem('STRUCTURE', {
      where: file,
      detail: 'the required node affinity is malformed',
      help: 'correct the object',
    });
  }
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
  { required, nodes, excluded, missing }: Placement,
  summary: string,
): readonly string[] {
  const needs = required.length === 0 ? 'no declared feature' : required.join(', ');
  const lines = [`needs: ${needs}`, summary];
  if (nodes.length > 0) lines.push(`can run on: ${nodes.join(', ')}`);
  if (excluded.length > 0) {
    lines.push(`ruled out by a node selector, affinity or taint: ${excluded.join(', ')}`);
  }
  for (const group of missing) {
    lines.push(`lacking ${group.features.join(', ')}: ${group.nodes.join(', ')}`);
  }
  return lines;
}
