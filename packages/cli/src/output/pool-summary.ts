// Builds the compact view of `status`, for a terminal or a watch whose tables would be too large.
// The length of this view does not depend on the number of nodes.
import type { ReportedPool } from '../pools/pool.js';
import { agentWarnings } from './agent-problems.js';
import type { Block } from './block.js';
import { progressBar } from './live-view.js';
import { formatPoolVersions, summarizeState } from './pool-lines.js';
import { createPoolTitleFormatter } from './pool-titles.js';
import { requestLines, warningLines } from './pool-warnings.js';
import { poolReasonLines } from './reasons.js';
import { describePoolStaging } from './staging.js';

const maxLinesOfOneKind = 2;
const barWidth = 16;
const stateWidth = 'Complete'.length;

/** Shows a progress bar for each pool, then the warnings, then the reasons of each pool's nodes. */
export function summaryBlocks(pools: readonly ReportedPool[]): readonly Block[] {
  const bars = progressLines(pools);
  const reasons = reasonBlocks(pools);

  const nodes = pools.flatMap(({ report }) => report.nodes);
  const notes = [
    ...warningLines(pools, reasons.flat(), maxLinesOfOneKind),
    ...describePoolStaging(nodes),
    ...agentWarnings(nodes, maxLinesOfOneKind),
  ];
  return [bars, notes, ...reasons].filter((lines) => lines.length > 0);
}

/**
 * Formats a line for each pool, with its versions below it.
 *
 * @example 'gpu  Failed   [########--------] 2500/5000 updated, 1 failed, 1 unavailable'
 */
function progressLines(pools: readonly ReportedPool[]): readonly string[] {
  const titleOf = createPoolTitleFormatter(pools);
  const titleWidth = Math.max(...pools.map((pool) => titleOf(pool).length));

  return pools.flatMap((pool) => {
    const { total, unavailable } = pool;
    const { updated, failed } = pool.report;
    const title = titleOf(pool).padEnd(titleWidth);
    const state = summarizeState(pool).padEnd(stateWidth);
    const bar = progressBar(updated, total, barWidth);
    const line = `${title}  ${state} ${bar} ${updated}/${total} updated, ${failed} failed, ${unavailable} unavailable`;

    const versions = formatPoolVersions(pool);
    return versions === '' ? [line] : [line, `  ${versions}`];
  });
}

function reasonBlocks(pools: readonly ReportedPool[]): readonly (readonly string[])[] {
  const titleOf = createPoolTitleFormatter(pools);

  // A small terminal loses the last lines, so the pools that need manual action come first.
  const urgentFirst = pools.toSorted(
    (a, b) => Number(b.advice.needsPerson) - Number(a.advice.needsPerson),
  );
  return urgentFirst.map((pool) => {
    const lines = [
      ...poolReasonLines(pool, maxLinesOfOneKind),
      ...requestLines(pool, maxLinesOfOneKind),
    ];
    const needsHeading = pools.length > 1 && lines.length > 0;
    return needsHeading ? [`pool ${titleOf(pool)}:`, ...lines] : lines;
  });
}
