// Builds the tables of `status`, and the sentences around them.
import type { NodeReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { shortSentence } from './advice.js';
import { agentWarnings } from './agent-problems.js';
import { type Block, type Table, table } from './block.js';
import { nodeNameOf, reasonCodeOf } from './node-report.js';
import {
  activeLeaderOf,
  describeKernels,
  formatPoolVersions,
  manualActionLinesWithName,
  summarizeState,
  waitLines,
} from './pool-lines.js';
import { createPoolTitleFormatter, spansNamespaces } from './pool-titles.js';
import { isUpdateRequest, requestLines, warningLines } from './pool-warnings.js';
import { poolReasonLines } from './reasons.js';
import { shorten } from './sanitize.js';
import { softTaintLines } from './soft-taints.js';
import { describePoolStaging } from './staging.js';
import { kernelsText, poolVersionText, unknownPlaceholder } from './versions.js';

type ReportedPools = readonly ReportedPool[];
type Lines = readonly string[];

const maxLinesOfOneKind = 5;

/**
 * Shows a table of pools, a table of nodes, and a paragraph for each pool. The sentences come last,
 * where they stay on the screen below a long table.
 */
export function statusBlocks(pools: ReportedPools): readonly Block[] {
  if (pools.length === 0) return [];

  const paragraphs = poolParagraphs(pools);
  const nodes = pools.flatMap(({ report }) => report.nodes);
  const warnings = [
    ...warningLines(pools, paragraphs.flat(), maxLinesOfOneKind),
    ...agentWarnings(nodes, maxLinesOfOneKind),
  ];

  const tables = [poolTable(pools, { isWide: false })];
  if (nodes.length > 0) tables.push(nodeTable(pools, { isWide: false }));
  return [...tables, ...withoutEmpty(...paragraphs, warnings)];
}

/** Shows every column and every warning, for `-o wide`. Each node has its sentence in its row. */
export function wideStatusBlocks(pools: ReportedPools): readonly Block[] {
  if (pools.length === 0) return [];

  const notes = pools.flatMap(({ pool, report }) =>
    softTaintLines(report.nodes).map((line) => `note: pool ${pool}: ${line}`),
  );
  return [
    ...withoutEmpty(pools.flatMap(linesAboveWideTables)),
    poolTable(pools, { isWide: true }),
    nodeTable(pools, { isWide: true }),
    ...withoutEmpty(notes),
  ];
}

const withoutEmpty = (...blocks: readonly Lines[]): readonly Lines[] =>
  blocks.filter((lines) => lines.length > 0);

/** Formats each pool's sentences under a heading such as `pool gpu: kubelet 1.35.4 -> 1.36.2`. */
function poolParagraphs(pools: ReportedPools): readonly Lines[] {
  const titleOf = createPoolTitleFormatter(pools);
  return pools.map((pool) => {
    const versions = formatPoolVersions(pool);
    const lines = [
      ...leaderLines(pool),
      ...requestLines(pool, maxLinesOfOneKind),
      ...stagingLines(pool),
      ...poolReasonLines(pool, maxLinesOfOneKind),
    ];

    const needsPoolName = pools.length > 1 && lines.length > 0;
    if (versions === '' && !needsPoolName) return lines;
    return [`pool ${titleOf(pool)}: ${versions}`.trimEnd(), ...lines];
  });
}

function linesAboveWideTables(reported: ReportedPool): Lines {
  const { pool, report } = reported;
  const warnings = report.warnings.map((warning) => {
    const line = `pool ${pool}: ${warning.detail}; ${warning.help}`;
    return isUpdateRequest(warning) ? line : `warning: ${line}`;
  });
  return [
    ...leaderLines(reported),
    ...manualActionLinesWithName(reported, report.nodes),
    ...waitLines(reported).map((line) => `pool ${pool} ${line}`),
    ...warnings,
    ...stagingLines(reported),
    ...agentWarnings(report.nodes),
  ];
}

function leaderLines({ pool, report }: ReportedPool): Lines {
  const leader = activeLeaderOf(report);
  return leader === undefined ? [] : [`pool ${pool} is led by ${leader}`];
}

const stagingLines = ({ pool, report }: ReportedPool): Lines =>
  describePoolStaging(report.nodes, `staging in pool ${pool}`);

interface Layout {
  readonly isWide: boolean;
}

interface Column<Row> {
  readonly title: string;
  readonly cell: (row: Row) => string | number;
  /** Default: true. */
  readonly isShown?: boolean;
}

function poolTable(pools: ReportedPools, { isWide }: Layout): Table {
  return buildTable(pools, [
    { title: 'NAMESPACE', cell: ({ namespace }) => namespace, isShown: spansNamespaces(pools) },
    { title: 'NAME', cell: ({ pool }) => pool },
    {
      title: 'STRATEGY',
      cell: ({ orchestration }) =>
        orchestration === 'Unknown' ? unknownPlaceholder : orchestration,
    },
    { title: 'NODES', cell: ({ total }) => total },
    { title: 'UPDATED', cell: ({ report }) => report.updated },
    { title: 'FAILED', cell: ({ report }) => report.failed },
    { title: 'UNAVAILABLE', cell: ({ unavailable }) => unavailable },
    { title: 'LIMIT', cell: ({ limit }) => limit ?? '' },
    { title: 'STATE', cell: summarizeState },
    {
      title: 'KUBELET',
      cell: (pool) => poolVersionText(pool, 'kubelet') ?? unknownPlaceholder,
      isShown: isWide,
    },
    {
      title: 'OS',
      cell: (pool) => poolVersionText(pool, 'os') ?? unknownPlaceholder,
      isShown: isWide,
    },
    {
      title: 'KERNEL',
      cell: ({ report }) => kernelsText(report.nodes) ?? unknownPlaceholder,
      isShown: isWide && pools.some(showsKernels),
    },
    {
      title: 'TARGET',
      cell: ({ target = '' }) => shorten(target),
      isShown: isWide && pools.some(({ target }) => target !== undefined),
    },
  ]);
}

interface NodeRow {
  readonly pool: ReportedPool;
  readonly node: NodeReport;
}

function nodeTable(pools: ReportedPools, { isWide }: Layout): Table {
  /** Builds a column that only some kinds of pool can fill. */
  const optionalColumn = (title: keyof ReportedPool['cells']): Column<NodeRow> => ({
    title,
    cell: ({ pool, node }) => pool.cells[title]?.(node) ?? '',
    isShown: isWide && pools.some(({ cells }) => cells[title] !== undefined),
  });

  const rows = pools.flatMap((pool) => pool.report.nodes.map((node) => ({ pool, node })));
  return buildTable(rows, [
    { title: 'NAMESPACE', cell: ({ pool }) => pool.namespace, isShown: spansNamespaces(pools) },
    { title: 'NAME', cell: ({ node }) => nodeNameOf(node) },
    { title: 'POOL', cell: ({ pool }) => pool.pool },
    { title: 'ZONE', cell: ({ node }) => node.zone, isShown: isWide },
    optionalColumn('MACHINE'),
    {
      title: 'KUBELET',
      cell: ({ node }) => node.versions?.kubelet ?? unknownPlaceholder,
      isShown: isWide,
    },
    { title: 'OS', cell: ({ node }) => node.versions?.os ?? unknownPlaceholder, isShown: isWide },
    {
      title: 'KERNEL',
      cell: ({ node }) => node.versions?.kernel ?? unknownPlaceholder,
      isShown: isWide && pools.some(showsKernels),
    },
    optionalColumn('AGENT'),
    { title: 'PHASE', cell: ({ node }) => node.phase },
    { title: 'UPDATED', cell: ({ node }) => String(node.isUpdated) },
    { title: 'REASON', cell: ({ node }) => reasonCodeOf(node) },
    {
      title: 'DETAIL',
      cell: ({ node }) => shortSentence(node.detail, node.blocker),
      isShown: isWide,
    },
  ]);
}

const showsKernels = (pool: ReportedPool): boolean => describeKernels(pool) !== undefined;

function buildTable<Row>(rows: readonly Row[], columns: readonly Column<Row>[]): Table {
  const shownColumns = columns.filter(({ isShown = true }) => isShown);
  const titles = shownColumns.map(({ title }) => title);
  const cells = rows.map((row) => shownColumns.map(({ cell }) => cell(row)));
  return table(titles, cells);
}
