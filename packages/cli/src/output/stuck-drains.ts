// How to get a node back whose drain does not move. Each command has a line of its own, like those
// of the way back.
import type { NodeReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';

const evictionRefusals: readonly NodeReport['waitsFor'][] = [
  'IMPOSSIBLE_BUDGET',
  'BUDGET_USED_UP',
  'SEVERAL_BUDGETS',
  'EVICTION_BLOCKED',
  'EVICTION_FORBIDDEN',
  'EVICTION_ERROR',
];

/** An ordinary wait, such as that of pods for their turn, is shown under a calmer code. */
export const isStuck = ({ waitsFor, blocker }: NodeReport): boolean =>
  evictionRefusals.includes(waitsFor) && blocker.shownAs === undefined;

const mostCancelCommands = 5;

/** @param asked the node that the user has asked about. Default: those whose drain is stuck. */
export function cancelDrainBlocks(
  { report, advice }: ReportedPool,
  asked?: NodeReport,
): readonly (readonly string[])[] {
  const nodes = asked === undefined ? report.nodes.filter(isStuck) : [asked];
  const draining = nodes.filter(({ phase }) => phase === 'Draining');
  const commands = draining
    .flatMap(({ node }) => advice.cancelDrain(node) ?? [])
    .slice(0, mostCancelCommands);
  if (commands.length === 0) return [];
  return [
    [
      'If you need a node back before its update, cancel its drain:',
      ...commands.map((command) => `  ${command}`),
    ],
  ];
}
