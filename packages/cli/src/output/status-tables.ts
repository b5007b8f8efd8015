import type { NodeReport } from '@gardener-inplace/state-machine';
import { agentWarnings } from './agent-problems.js';
import { type Block, table } from './block.js';
import { hostState } from './plain-pool.js';
import { figuresOf, type ReportedPool } from './pool-report.js';
import { shorten } from './sanitize.js';
import { softTaintLines } from './soft-taints.js';
import { stagingOfPool } from './staging.js';
import { poolVersionText, unknown } from './versions.js';

/** One line per pool, then one line per node. Namespaces are shown if there are several. */
export function statusBlocks(pools: readonly ReportedPool[], isWide: boolean): readonly Block[] {
  if (pools.length === 0) return [];
  const isMixed = spansNamespaces(pools);
  const space = ({ namespace }: ReportedPool): readonly string[] => (isMixed ? [namespace] : []);
  const titles = isMixed ? ['NAMESPACE'] : [];
  const hasPlain = pools.some(({ inPlacePool }) => inPlacePool);
  const target = ({ inPlacePool }: ReportedPool): readonly string[] => (hasPlain ? [shorten(inPlacePool?.target ?? '')] : []);
  const columns = !isWide ? [] : wideColumns.filter(({ isFor }) => isFor === undefined || pools.some(isFor));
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
      ...(hasPlain ? ['TARGET'] : []),
    ],
    pools.map((pool) => [...space(pool), ...poolCells(pool), ...target(pool)]),
  );
  const nodeTable = table(
    [...titles, 'NAME', 'POOL', ...columns.map(({ title }) => title), 'PHASE', 'UPDATED', 'REASON', 'DETAIL'],
    pools.flatMap((pool) => pool.report.nodes.map((node) => [...space(pool), ...nodeCells(pool, node, columns)])),
  );
  const header = pools.flatMap((pool) => [
    ...headerLines(pool),
    ...stagingOfPool(pool.report.nodes, `staging in pool ${pool.pool}`),
    ...agentWarnings(pool.report.nodes, isWide ? Infinity : 5),
  ]);
  return [...(header.length === 0 ? [] : [header]), poolTable, nodeTable];
}

/** InPlacePools have no namespace. */
export const spansNamespaces = (pools: readonly ReportedPool[]): boolean =>
  new Set(pools.flatMap(({ namespace }) => namespace || [])).size > 1;

function headerLines({ pool, orchestration, report }: ReportedPool): readonly string[] {
  const leader = orchestration === 'Unknown' ? undefined : report.leader;
  return [
    ...(leader === undefined || leader === 'nobody' ? [] : [`pool ${pool} is led by ${leader}`]),
    ...softTaintLines(report.nodes).map((line) => `pool ${pool}: ${line}`),
    ...report.warnings.slice(0, 3).map(({ detail, help }) => `warning: pool ${pool}: ${detail}; ${help}`),
  ];
}

function poolCells(reported: ReportedPool): readonly (string | number)[] {
  const { pool, orchestration, report } = reported;
  const { total, away, limit, state } = figuresOf(reported);
  const versions = (['kubelet', 'os'] as const).map((part) => poolVersionText(report, part, 'inPlacePool' in reported) ?? unknown);
  return [
    pool,
    orchestration === 'Unknown' ? unknown : orchestration,
    total,
    report.updated,
    report.failed,
    away,
    limit,
    state,
    ...versions,
  ];
}

interface Column {
  readonly title: string;
  readonly cell: (node: NodeReport, pool: ReportedPool) => string;
  /** The column is left out unless one of the pools needs it. Default: all do. */
  readonly isFor?: (pool: ReportedPool) => boolean;
}

const wideColumns: readonly Column[] = [
  { title: 'ZONE', cell: ({ zone }) => zone },
  { title: 'MACHINE', cell: ({ machine }) => machine, isFor: ({ inPlacePool }) => inPlacePool === undefined },
  { title: 'KUBELET', cell: ({ versions }) => versions?.kubelet ?? unknown },
  { title: 'OS', cell: ({ versions }) => versions?.os ?? unknown },
  {
    title: 'AGENT',
    cell: (node, { inPlacePool }) => (inPlacePool ? hostState(inPlacePool, node) : ''),
    isFor: ({ inPlacePool }) => inPlacePool !== undefined,
  },
];

const nodeCells = (pool: ReportedPool, report: NodeReport, columns: readonly Column[]): readonly string[] => [
  report.missingNode ?? report.node,
  pool.pool,
  ...columns.map(({ cell }) => cell(report, pool)),
  report.phase,
  String(report.isUpdated),
  report.waitsFor,
  shorten(report.detail),
];
