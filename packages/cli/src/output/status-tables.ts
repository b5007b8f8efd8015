import type { NodeReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { shortSentence } from './advice.js';
import { agentWarnings } from './agent-problems.js';
import { type Block, type Table, table } from './block.js';
import {
  needLinesWithName,
  poolTitles,
  reasonCodeOf,
  spansNamespaces,
  summarizeState,
  statusVersions,
  waitLines,
} from './pool-report.js';
import { isRequest, requestLines, warningLines } from './pool-warnings.js';
import { poolReasonLines } from './reasons.js';
import { shorten } from './sanitize.js';
import { softTaintLines } from './soft-taints.js';
import { describePoolStaging } from './staging.js';
import { kernelsText, poolVersionText, unknown } from './versions.js';

type ReportedPools = readonly ReportedPool[];
type Lines = readonly string[];

const mostOfOneKind = 5;

const withoutEmpty = (...blocks: readonly Lines[]): readonly Lines[] =>
  blocks.filter((lines) => lines.length > 0);

/**
 * A row per pool, a row per node, and a paragraph per pool. The sentences come last, where they
 * stay on the screen below a long table.
 */
export function statusBlocks(pools: ReportedPools): readonly Block[] {
  if (pools.length === 0) return [];
  const titleOf = poolTitles(pools);
  const paragraphs = pools.map((pool) => {
    const versions = statusVersions(pool);
    const lines = [
      ...leaderLines(pool),
      ...requestLines(pool, mostOfOneKind),
      ...stagingLines(pool),
      ...poolReasonLines(pool, mostOfOneKind),
    ];
    const hasHeading = versions !== '' || (pools.length > 1 && lines.length > 0);
    return hasHeading ? [`pool ${titleOf(pool)}: ${versions}`.trimEnd(), ...lines] : lines;
  });
  const nodes = pools.flatMap(({ report }) => report.nodes);
  const warnings = [
    ...warningLines(pools, paragraphs.flat(), mostOfOneKind),
    ...agentWarnings(nodes, mostOfOneKind),
  ];
  return [
    poolTable(pools, false),
    ...(nodes.length === 0 ? [] : [nodeTable(pools, false)]),
    ...withoutEmpty(...paragraphs, warnings),
  ];
}

/** Every column and every warning, and each node's own sentence in its row. */
export function wideStatusBlocks(pools: ReportedPools): readonly Block[] {
  if (pools.length === 0) return [];
  const notes = pools.flatMap(({ pool, report }) =>
    softTaintLines(report.nodes).map((line) => `note: pool ${pool}: ${line}`),
  );
  return [
    ...withoutEmpty(pools.flatMap(wideHeader)),
    poolTable(pools, true),
    nodeTable(pools, true),
    ...withoutEmpty(notes),
  ];
}

function wideHeader(reported: ReportedPool): Lines {
  const { pool, report } = reported;
  return [
    ...leaderLines(reported),
    ...needLinesWithName(reported, report.nodes),
    ...waitLines(reported).map((line) => `pool ${pool} ${line}`),
    ...report.warnings.map(
      (each) => `${isRequest(each) ? '' : 'warning: '}pool ${pool}: ${each.detail}; ${each.help}`,
    ),
    ...stagingLines(reported),
    ...agentWarnings(report.nodes),
  ];
}

const leaderLines = ({ pool, report: { leader } }: ReportedPool): Lines =>
  leader === undefined || leader === 'nobody' ? [] : [`pool ${pool} is led by ${leader}`];

const stagingLines = ({ pool, report }: ReportedPool): Lines =>
  describePoolStaging(report.nodes, `staging in pool ${pool}`);

type Column<Row> = readonly [title: string, cell: (row: Row) => string | number, isShown?: boolean];

function buildTable<Row>(rows: readonly Row[], columns: readonly Column<Row>[]): Table {
  const shown = columns.filter(([, , isShown = true]) => isShown);
  const titles = shown.map(([title]) => title);
  const cells = rows.map((row) => shown.map(([, cell]) => cell(row)));
  return table(titles, cells);
}

/** In Gardener's pools, the version of the operating system says which kernel runs. */
const hasKernel = ({ target, report }: ReportedPool): boolean =>
  target !== undefined && kernelsText(report.nodes) !== undefined;

const poolTable = (pools: ReportedPools, isWide: boolean): Table =>
  buildTable(pools, [
    ['NAMESPACE', ({ namespace }) => namespace, spansNamespaces(pools)],
    ['NAME', ({ pool }) => pool],
    ['STRATEGY', ({ orchestration }) => (orchestration === 'Unknown' ? unknown : orchestration)],
    ['NODES', ({ total }) => total],
    ['UPDATED', ({ report }) => report.updated],
    ['FAILED', ({ report }) => report.failed],
    ['UNAVAILABLE', ({ away }) => away],
    ['LIMIT', ({ limit }) => limit],
    ['STATE', summarizeState],
    ['KUBELET', (pool) => poolVersionText(pool, 'kubelet') ?? unknown, isWide],
    ['OS', (pool) => poolVersionText(pool, 'os') ?? unknown, isWide],
    [
      'KERNEL',
      ({ report }) => kernelsText(report.nodes) ?? unknown,
      isWide && pools.some(hasKernel),
    ],
    [
      'TARGET',
      ({ target = '' }) => shorten(target),
      isWide && pools.some(({ target }) => target !== undefined),
    ],
  ]);

function nodeTable(pools: ReportedPools, isWide: boolean): Table {
  const ofSomeKinds = (
    title: keyof ReportedPool['cells'],
  ): Column<{ pool: ReportedPool; node: NodeReport }> => [
    title,
    ({ pool, node }) => pool.cells[title]?.(node) ?? '',
    isWide && pools.some(({ cells }) => cells[title] !== undefined),
  ];
  const rows = pools.flatMap((pool) => pool.report.nodes.map((node) => ({ pool, node })));
  return buildTable(rows, [
    ['NAMESPACE', ({ pool }) => pool.namespace, spansNamespaces(pools)],
    ['NAME', ({ node }) => node.missingNode ?? node.node],
    ['POOL', ({ pool }) => pool.pool],
    ['ZONE', ({ node }) => node.zone, isWide],
    ofSomeKinds('MACHINE'),
    ['KUBELET', ({ node }) => node.versions?.kubelet ?? unknown, isWide],
    ['OS', ({ node }) => node.versions?.os ?? unknown, isWide],
    ['KERNEL', ({ node }) => node.versions?.kernel ?? unknown, isWide && pools.some(hasKernel)],
    ofSomeKinds('AGENT'),
    ['PHASE', ({ node }) => node.phase],
    ['UPDATED', ({ node }) => String(node.isUpdated)],
    ['REASON', ({ node }) => reasonCodeOf(node)],
    ['DETAIL', ({ node }) => shortSentence(node.detail, node.blocker), isWide],
  ]);
}
