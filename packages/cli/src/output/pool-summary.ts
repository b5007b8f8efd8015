import { listed } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import type { NodeReport } from '@gardener-inplace/rollout';
import { wrap } from '../help/help.js';
import type { ReportedPool } from '../pools/pool.js';
import { shortSentence } from './advice.js';
import { outsideCommands } from './advised-commands.js';
import { agentWarnings } from './agent-problems.js';
import type { Block } from './block.js';
import { progressBar } from './live-view.js';
import { needLines, reasonOf, stateOf, targetPhrases, waitLines } from './pool-report.js';
import { stagingOfPool } from './staging.js';
import { spansNamespaces } from './status-tables.js';
import { grouped } from './summarize.js';
import { poolVersionText, versionPhrases } from './versions.js';

/** A progress bar and the versions per pool, then nodes grouped by reason, the most urgent first. Its length does not depend on the number of nodes. */
export function summaryBlocks(pools: readonly ReportedPool[], width: number): readonly Block[] {
  const isMixed = spansNamespaces(pools);
  const titleOf = ({ namespace, pool }: ReportedPool): string => (isMixed && namespace ? `${namespace}/${pool}` : pool);
  const titleWidth = Math.max(...pools.map((pool) => titleOf(pool).length));
  const bars = pools.flatMap((pool) => {
    const { total, away } = pool;
    const { updated, failed } = pool.report;
    const progress = `${progressBar(updated, total, 16)} ${updated}/${total} updated, ${failed} failed, ${away} unavailable`;
    const versions = [...targetPhrases(pool), ...versionPhrases((part) => poolVersionText(pool, part))].join('; ');
    const below = versions === '' ? [] : wrap(versions, width - 2, /(?<=;) /).map((line) => `  ${line}`);
    return [`${titleOf(pool).padEnd(titleWidth)}  ${stateOf(pool).padEnd(8)} ${progress}`, ...below];
  });
  const warnings = grouped(
    pools.flatMap(({ report }) => report.warnings),
    ({ code }) => code,
  );
  const nodes = pools.flatMap(({ report }) => report.nodes);
  const open = nodes.filter(({ waitsFor }) => waitsFor !== 'DONE' && waitsFor !== 'IDLE');
  const groups = [...grouped(open, reasonOf)].sort((a, b) => urgency(b[0]) - urgency(a[0]) || a.length - b.length);
  return [
    bars,
    pools.flatMap((pool) =>
      [...needLines(pool, pool.report.nodes), ...waitLines(pool)].flatMap((line) =>
        wrap(`pool ${pool.pool} ${line}`, width, outsideCommands),
      ),
    ),
    warnings.flatMap(([{ detail, help }]) => wrap(`warning: ${detail}; ${help}`, width, outsideCommands)),
    [...stagingOfPool(nodes), ...agentWarnings(nodes, 2)].flatMap((line) => wrap(line, width, outsideCommands)),
    groups.flatMap((group) => groupLines(group, width)),
  ].filter((lines) => lines.length > 0);
}

const urgency = ({ phase, waitsFor }: NodeReport): number =>
  phase === 'Failed' || waitsFor === 'OVERDUE' ? 2 : Number(phase === 'Selected' || holdsSlot(phase));

export const displayName = ({ node, machine }: NodeReport): string => node || machine;

function groupLines(group: readonly [NodeReport, ...NodeReport[]], width: number): readonly string[] {
  const [first] = group;
  const names = group.map(displayName);
  const heading = (count: number): string => `${reasonOf(first)}: ${listed(names, count)}`;
  const example = group.every(({ detail }) => detail === first.detail) ? '' : `${displayName(first)}: `;
  const [one = '', two, ...rest] = wrap(example + shortSentence(first.detail, first.blocker), width - 2, outsideCommands);
  return [
    heading([8, 5, 3, 2].find((count) => heading(count).length <= width) ?? 1),
    `  ${one}`,
    ...(two === undefined ? [] : [`  ${two}`]),
    ...(rest.length === 0 ? [] : [`  ${rest.join(' ')}`]),
  ];
}
