import { listed } from '@gardener-inplace/api/helpers';
import type { NodeReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { shortSentence } from './advice.js';
import { agentWarnings } from './agent-problems.js';
import { type Block, table } from './block.js';
import { needLines, reasonOf, stateOf, waitLines } from './pool-report.js';
import { shorten } from './sanitize.js';
import { softTaintLines } from './soft-taints.js';
import { stagingOfPool } from './staging.js';
import { grouped } from './summarize.js';
import { kernelsText, poolVersionText, unknown } from './versions.js';

/** One line per pool, then one line per node. Namespaces are shown if there are several. */
export function statusBlocks(pools: readonly ReportedPool[], isWide: boolean): readonly Block[] {
  if (pools.length === 0) return [];
  const isMixed = spansNamespaces(pools);
  const space = ({ namespace }: ReportedPool): readonly string[] => (isMixed ? [namespace] : []);
  const titles = isMixed ? ['NAMESPACE'] : [];
  const hasTarget = pools.some(({ target }) => target !== undefined);
  const target = (pool: ReportedPool): readonly string[] => (hasTarget ? [shorten(pool.target ?? '')] : []);
  // In Gardener's pools, the version of the operating system says which kernel runs.
  const hasKernel = pools.some((pool) => pool.target !== undefined && kernelsText(pool.report.nodes) !== undefined);
  const kernel = ({ report }: ReportedPool): readonly string[] => (hasKernel ? [kernelsText(report.nodes) ?? unknown] : []);
  const isShown = (title: Column): boolean => (title === 'KERNEL' ? hasKernel : pools.some((pool) => cellOf(pool, title)));
  const columns = isWide ? wideColumns.filter(isShown) : [];
  const poolTable = table(
    [
      ...titles,
      'NAME',
      'STRATEGY',
      'NODES',
      'UPDATED',
      'FAILED',
      'UNAVAILABLE',
      'LIMIT',
      'STATE',
      'KUBELET',
      'OS',
      ...(hasKernel ? ['KERNEL'] : []),
      ...(hasTarget ? ['TARGET'] : []),
    ],
    pools.map((pool) => [...space(pool), ...poolCells(pool), ...kernel(pool), ...target(pool)]),
  );
  const header = pools.flatMap((pool) => [
    ...headerLines(pool),
    ...stagingOfPool(pool.report.nodes, `staging in pool ${pool.pool}`),
    ...agentWarnings(pool.report.nodes, isWide ? Infinity : 5),
  ]);
  const { references, footnotes } = longDetails(isWide ? [] : pools);
  const detailCell = (node: NodeReport): string => references.get(node) ?? shortSentence(node.detail, node.blocker);
  const nodeTable = table(
    [...titles, 'NAME', 'POOL', ...columns, 'PHASE', 'UPDATED', 'REASON', 'DETAIL'],
    pools.flatMap((pool) => pool.report.nodes.map((node) => [...space(pool), ...nodeCells(pool, node, columns), detailCell(node)])),
  );
  const notes = pools.flatMap(({ pool, report }) => softTaintLines(report.nodes).map((line) => `note: pool ${pool}: ${line}`));
  const footer = [...footnotes, ...notes];
  return [...(header.length === 0 ? [] : [header]), poolTable, nodeTable, ...(footer.length === 0 ? [] : [footer])];
}

const longestCell = 100;
const longestBeginning = 50;

const beginningOf = (text: string): string =>
  text.length <= longestBeginning ? text : `${text.slice(0, longestBeginning).replace(/ \S*$/, '')} ...`;

/** A long sentence is printed once, outside the table, and in one line so that its command can be copied. */
function longDetails(pools: readonly ReportedPool[]) {
  const references = new Map<NodeReport, string>();
  const footnotes: string[] = [];
  for (const pool of pools) {
    const above = needLines(pool, pool.report.nodes);
    const long = pool.report.nodes.filter(({ detail }) => detail.length > longestCell);
    for (const same of grouped(long, ({ detail }) => detail)) {
      const sentence = shortSentence(same[0].detail, same[0].blocker);
      const isAbove = above.some((line) => line.endsWith(sentence));
      const names = same.map(({ node, missingNode = node }) => missingNode);
      if (!isAbove) footnotes.push(`(${footnotes.length + 1}) ${listed(names)}: ${sentence}`);
      const cell = `${beginningOf(same[0].blocker.cause)} (see ${isAbove ? 'above' : `${footnotes.length} below`})`;
      for (const node of same) references.set(node, cell);
    }
  }
  return { references, footnotes };
}

/** InPlacePools have no namespace. */
export const spansNamespaces = (pools: readonly ReportedPool[]): boolean =>
  new Set(pools.flatMap(({ namespace }) => namespace || [])).size > 1;

function headerLines(reported: ReportedPool): readonly string[] {
  const { pool, report } = reported;
  const { leader } = report;
  const requests = report.warnings.filter(({ code }) => code === 'UPDATE_REQUESTED');
  const warnings = report.warnings.filter((each) => !requests.includes(each));
  return [
    ...(leader === undefined || leader === 'nobody' ? [] : [`pool ${pool} is led by ${leader}`]),
    ...[...needLines(reported, report.nodes), ...waitLines(reported)].map((line) => `pool ${pool} ${line}`),
    ...requests.map(({ detail, help }) => `pool ${pool}: ${detail}; ${help}`),
    ...warnings.slice(0, 3).map(({ detail, help }) => `warning: pool ${pool}: ${detail}; ${help}`),
  ];
}

function poolCells(reported: ReportedPool): readonly (string | number)[] {
  const { pool, orchestration, report, total, away, limit } = reported;
  const versions = (['kubelet', 'os'] as const).map((part) => poolVersionText(reported, part) ?? unknown);
  const strategy = orchestration === 'Unknown' ? unknown : orchestration;
  return [pool, strategy, total, report.updated, report.failed, away, limit, stateOf(reported), ...versions];
}

/** A column is left out if no pool has a cell for it. */
const wideColumns = ['ZONE', 'MACHINE', 'KUBELET', 'OS', 'KERNEL', 'AGENT'] as const;
type Column = (typeof wideColumns)[number];

const commonCells: Partial<Record<Column, (node: NodeReport) => string>> = {
  ZONE: ({ zone }) => zone,
  KUBELET: ({ versions }) => versions?.kubelet ?? unknown,
  OS: ({ versions }) => versions?.os ?? unknown,
  KERNEL: ({ versions }) => versions?.kernel ?? unknown,
};

const cellOf = ({ cells }: ReportedPool, title: Column) => ({ ...commonCells, ...cells })[title];

const nodeCells = (pool: ReportedPool, report: NodeReport, columns: readonly Column[]): readonly string[] => [
  report.missingNode ?? report.node,
  pool.pool,
  ...columns.map((title) => cellOf(pool, title)?.(report) ?? ''),
  report.phase,
  String(report.isUpdated),
  reasonOf(report),
];
