import type { ReportedPool } from '../pools/pool.js';
import { agentWarnings } from './agent-problems.js';
import type { Block } from './block.js';
import { progressBar } from './live-view.js';
import { poolTitles, summarizeState, statusVersions } from './pool-report.js';
import { requestLines, warningLines } from './pool-warnings.js';
import { poolReasonLines } from './reasons.js';
import { describePoolStaging } from './staging.js';

const mostOfOneKindInSummary = 2;

/**
 * A progress bar and the versions per pool, then the reasons of its nodes. Its length does not
 * depend on the number of nodes.
 */
export function summaryBlocks(pools: readonly ReportedPool[]): readonly Block[] {
  const titleOf = poolTitles(pools);
  const titleWidth = Math.max(...pools.map((pool) => titleOf(pool).length));
  const bars = pools.flatMap((pool) => {
    const { total, away } = pool;
    const { updated, failed } = pool.report;
    const progress = `${progressBar(updated, total, 16)} ${updated}/${total} updated, ${failed} failed, ${away} unavailable`;
    const versions = statusVersions(pool);
    const below = versions === '' ? [] : [`  ${versions}`];
    return [
      `${titleOf(pool).padEnd(titleWidth)}  ${summarizeState(pool).padEnd(8)} ${progress}`,
      ...below,
    ];
  });
  // A terminal that is too small loses the last lines.
  const urgentFirst = pools.toSorted(
    (a, b) => Number(b.advice.needsPerson) - Number(a.advice.needsPerson),
  );
  const reasons = urgentFirst.map((pool) => {
    const lines = [
      ...poolReasonLines(pool, mostOfOneKindInSummary),
      ...requestLines(pool, mostOfOneKindInSummary),
    ];
    return pools.length > 1 && lines.length > 0 ? [`pool ${titleOf(pool)}:`, ...lines] : lines;
  });
  const nodes = pools.flatMap(({ report }) => report.nodes);
  const notes = [
    ...warningLines(pools, reasons.flat(), mostOfOneKindInSummary),
    ...describePoolStaging(nodes),
    ...agentWarnings(nodes, mostOfOneKindInSummary),
  ];
  return [bars, notes, ...reasons].filter((lines) => lines.length > 0);
}
