import {
  explain,
  explainNodePool,
  holdsSlot,
  type NamedPool,
  type NodePool,
  type NodePoolReport,
  nodePools,
  type PoolPolicy,
  type PoolReport,
  viewPool,
} from '@gardener-inplace/state-machine';
import { conductorFacts, type LoadedPools } from '../pools/find-pool.js';
import { advisedReport } from './advice.js';
import { type PlainFacts, type Report, reportPlainPool } from './plain-pool.js';
import { unknown, withConfiguredTarget } from './versions.js';

/** A pool with its report, as JSON shows it. Nodes alone show neither a namespace nor who selects them. */
export type ReportedPool = { readonly namespace: string; readonly pool: string; readonly inPlacePool?: PlainFacts } & (
  | { readonly orchestration: 'Auto' | 'Manual'; readonly report: Report; readonly conductorLimit?: number }
  | { readonly orchestration: 'Unknown'; readonly report: NodePoolReport }
);

/** An empty policy means that the user gave none. */
export function reportPools(loaded: LoadedPools, policy: PoolPolicy, now: string): readonly ReportedPool[] {
  const { objects } = loaded;
  const given = Object.keys(policy).length > 0 ? policy : undefined;
  const fromNodes = (pool: NodePool): NodePoolReport =>
    explainNodePool(pool, { ...conductorFacts(objects, pool.name), policy: given, now });
  const finished = <Kind extends PoolReport | NodePoolReport>(pool: string, report: Kind): Kind =>
    advisedReport(withConfiguredTarget(report, objects.configuredVersions?.get(pool)));
  const fromMachines = ({ namespace, name, snapshot }: NamedPool): ReportedPool => {
    const { isAuto } = viewPool(snapshot);
    const report = explain(snapshot, policy, now);
    const isConducted = !isAuto && (given ?? conductorFacts(objects, name).lease) !== undefined;
    const nodePool = isConducted ? nodePools(objects).find((pool) => pool.name === name) : undefined;
    const conducted = nodePool && fromNodes(nodePool);
    return {
      namespace,
      pool: name,
      orchestration: isAuto ? 'Auto' : 'Manual',
      report: finished(name, conducted ? withConductor(report, conducted) : report),
      ...(conducted?.limit !== undefined && { conductorLimit: conducted.limit }),
    };
  };
  return [
    ...loaded.pools.map(fromMachines),
    ...loaded.nodePools.map((pool): ReportedPool => ({
      namespace: '',
      pool: pool.name,
      orchestration: 'Unknown',
      report: finished(pool.name, fromNodes(pool)),
    })),
    ...loaded.plainPools.map((pool) => reportPlainPool(pool, objects, policy, now)),
  ];
}

/** The controller only knows that a node of a manual pool has not been selected. The conductor knows why, and whether it is back. */
function withConductor(report: PoolReport, conducted: NodePoolReport): PoolReport {
  const byName = new Map(conducted.nodes.map((node) => [node.node, node]));
  const nodes = report.nodes.map((node) => {
    const { waitsFor = 'SELECTION', blocker = node.blocker } = byName.get(node.missingNode ?? node.node) ?? {};
    const isKnownBetter = node.waitsFor === 'MANUAL' ? waitsFor !== 'SELECTION' : recordedReasons.includes(waitsFor);
    return isKnownBetter ? { ...node, waitsFor, blocker } : node;
  });
  const shown = new Set(nodes.map((node) => node.missingNode ?? node.node));
  const lost = conducted.nodes.filter(({ node, waitsFor }) => waitsFor === 'NODE_LOST' && !shown.has(node));
  const worse = nodes.filter(({ isUpdated, phase, waitsFor }) => isUpdated && phase === 'Idle' && waitsFor === 'NODE_WORSE');
  return {
    ...report,
    updated: report.updated - worse.length,
    failed: Math.max(report.failed, conducted.failed),
    isComplete: report.isComplete && !conducted.isRolling,
    ...(conducted.checks && { checks: conducted.checks }),
    warnings: [...report.warnings, ...conducted.warnings.filter(({ code }) => recordedWarnings.includes(code))],
    nodes: [...nodes, ...lost],
  };
}

/** What only the conductor's Lease shows. */
const recordedWarnings = ['SET_ASIDE', 'KEY_IGNORED', 'FITS_NO_WINDOW'];
const recordedReasons = [
  'NODE_WORSE',
  'NODE_LOST',
  'SET_ASIDE',
  'SOAKING',
  'CANARY_UNHEALTHY',
  'PODS_NOT_READY',
  'CHECK_PENDING',
  'HOOK_DUE',
];

/** The stored result of each check. */
export const checkLines = ({ checks = [] }: Pick<PoolReport, 'checks'>): readonly string[] =>
  checks.map(({ name, when, isOk, detail, node = 'nodes', since }) => {
    const result = isOk === undefined ? 'no result yet' : isOk ? `passing since ${since}` : `failing since ${since} (${detail})`;
    return `  check ${name} ${when} ${node}: ${result}`;
  });

/** The figures that both kinds of report have, under one set of names. */
export function figuresOf(pool: ReportedPool): { total: number; away: number; limit: number | string; state: string } {
  const state = stateOf(pool);
  if (pool.orchestration === 'Unknown') {
    const { nodes, away, limit = unknown } = pool.report;
    return { total: nodes.length, away, limit, state };
  }
  const { replicas, selected, down, maxUnavailable, surge } = pool.report.budget;
  // Gardener allows no limit in a manual pool.
  const limit = pool.orchestration === 'Manual' ? (pool.conductorLimit ?? '') : maxUnavailable + surge;
  // An InPlacePool also counts the nodes that it has lost, or shares with another pool.
  return { total: pool.inPlacePool ? pool.report.nodes.length : replicas, away: selected + down, limit, state };
}

/** The report in one word. */
function stateOf({ orchestration, report }: ReportedPool): string {
  if (report.isComplete) return 'Complete';
  if (report.failed > 0) return 'Failed';
  if (orchestration !== 'Unknown' && report.selection === 'PAUSED') return 'Paused';
  if (report.nodes.some(({ phase, waitsFor }) => (phase === 'Selected' || holdsSlot(phase)) && waitsFor !== 'SET_ASIDE')) return 'Updating';
  if (report.nodes.some(({ waitsFor }) => waitsFor === 'SOAKING')) return 'Soaking';
  return orchestration === 'Unknown' && !report.isRolling ? 'Idle' : 'Waiting';
}
