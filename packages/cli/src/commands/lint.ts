import { type Finding, lint } from '@gardener-inplace/node-state';
import { readMarks } from '@gardener-inplace/node-state/marks';
import type { Call } from '../command-line/command.js';
import { formatOf, print } from '../output/print.js';
import { table } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { obeysInPlacePools } from '../pools/in-place-facts.js';
import { leaderOf, nodesAndPods } from '../pools/pool-objects.js';

interface NodeFindings {
  readonly node: string;
  readonly findings: readonly Finding[];
}

/** Finds stale or contradictory labels and annotations on nodes. Exits with 1 if there are any. */
export async function execute(call: Call): Promise<number> {
  formatOf(call);
  const { nodes } = await nodesAndPods(call, false);
  const leader = await leaderOf(call);
  const affected = nodes
    .map((node): NodeFindings => ({ node: node.metadata?.name ?? '', findings: lint(node, leader) }))
    .filter(({ findings }) => findings.length > 0);
  if (leader === undefined && nodes.some((node) => readMarks(node).claim !== undefined && !obeysInPlacePools(node)))
    writeLine(call.stderr, 'note: nodes do not show which controller is running; assuming gardener-inplace-controller');
  print(call, {
    data: { nodes: affected },
    blocks: () => [affected.length === 0 ? ['No problems found.'] : table(['NAME', 'CODE', 'DETAIL', 'HELP'], affected.flatMap(rowsOf))],
    names: affected.map(({ node }) => `node/${node}`),
  });
  return affected.length === 0 ? 0 : 1;
}

const rowsOf = ({ node, findings }: NodeFindings): readonly (readonly string[])[] =>
  findings.map(({ code, detail, help }) => [node, code, detail, help]);
