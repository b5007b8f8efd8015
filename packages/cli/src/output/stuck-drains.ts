// Recognizes drains that make no progress, and tells the user how to cancel them.
import type { NodeReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { commandBlocks } from './block.js';

const evictionRefusals: readonly NodeReport['waitsFor'][] = [
  'IMPOSSIBLE_BUDGET',
  'BUDGET_USED_UP',
  'SEVERAL_BUDGETS',
  'EVICTION_BLOCKED',
  'EVICTION_FORBIDDEN',
  'EVICTION_ERROR',
];

/**
 * Whether the evictions of the node's drain are refused. An ordinary wait, such as that of pods for
 * their turn, has one of these codes too, but is shown under another code.
 */
export const isStuck = ({ waitsFor, blocker }: NodeReport): boolean =>
  evictionRefusals.includes(waitsFor) && blocker.shownAs === undefined;

const maxCancelCommands = 5;

/**
 * Lists the commands that cancel drains, each on its own line.
 *
 * @param requestedNode the node that the user has asked about. Default: the nodes that are stuck.
 */
export function cancelDrainBlocks(
  { report, advice }: ReportedPool,
  requestedNode?: NodeReport,
): readonly (readonly string[])[] {
  const nodes = requestedNode === undefined ? report.nodes.filter(isStuck) : [requestedNode];
  const commands = nodes
    .filter(({ phase }) => phase === 'Draining')
    .map(({ node }) => advice.cancelDrain(node))
    .filter((command) => command !== undefined)
    .slice(0, maxCancelCommands);
  return commandBlocks('If you need a node back before its update, cancel its drain:', commands);
}
