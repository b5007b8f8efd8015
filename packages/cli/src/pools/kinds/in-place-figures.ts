// Builds the state of an InPlacePool for `status` and `explain`, with what each node's agent
// reports.
import { nameOf } from '@gardener-inplace/api/helpers';
import { commandLogs, own } from '@gardener-inplace/api/internal';
import {
  assignmentOf,
  type HostReport,
  hostReportOf,
  poolView,
} from '@gardener-inplace/node-state/agent';
import type { NodeReport } from '@gardener-inplace/rollout';
import { type InPlacePoolPlan, planInPlacePool } from '@gardener-inplace/rollout/nodes';
import { limitLines } from '../../output/pool-lines.js';
import { summarizePlan } from '../../output/pool-report.js';
import { shorten } from '../../output/sanitize.js';
import { knownChanges } from '../../output/versions.js';
import type { Absence, Doubt, PoolFigures } from '../pool.js';
import { findGenerationDoubt, isAutomatic, type Snapshot } from './in-place-snapshot.js';

interface AgentReport extends HostReport {
  /** Whether the report is about the pool's current target and commands. */
  readonly isCurrent: boolean;
}

type ReportsByNode = Readonly<Record<string, AgentReport>>;

export function buildInPlacePoolFigures(
  snapshot: Snapshot,
  absence: (Absence & Doubt) | undefined,
  now: string,
): PoolFigures {
  const { pool, review } = snapshot;
  const plan = planInPlacePool(snapshot, now);
  const { budget, versions, checks } = plan;
  const doubt = findGenerationDoubt(pool);
  const report = {
    budget,
    ...summarizePlan(plan, absence ?? doubt),
    ...(versions && { versions: knownChanges(versions) }),
    ...(checks && { checks }),
  };

  const agentReports = readAgentReports(snapshot, plan);
  const limit = manualMaximumOf(pool) ?? budget.maxUnavailable + budget.surge;
  const isInReport = (warning: string): boolean =>
    report.warnings.some(({ detail }) => warning.includes(detail));
  return {
    report,
    doubt,
    absence,
    moreData(node) {
      const hostReports = node === undefined ? agentReports : pickReport(agentReports, node);
      return { inPlacePool: { target: pool.spec.target, warnings: review.warnings, hostReports } };
    },
    // The plan also has the nodes that the pool has lost, or shares with another pool.
    total: plan.nodes.length,
    unavailable: budget.selected + budget.down,
    limit,
    limitLines: limitLines(report, limit),
    target: pool.spec.target ?? '',
    validationWarnings: review.warnings.filter((warning) => !isInReport(warning)),
    cells: { AGENT: ({ node }) => formatAgentCell(own(agentReports, node)) },
    nodeLine: ({ node }) => formatAgentLine(own(agentReports, node)),
    commandLogs: (node) => listCommandLogs(pool, node, own(agentReports, node.node)),
  };
}

function listCommandLogs(
  { spec }: Snapshot['pool'],
  { phase, staging }: NodeReport,
  agentReport: AgentReport | undefined,
): readonly string[] {
  const hasFailed = phase === 'Failed';
  const hasUpdateCommand = spec.prepare !== undefined || spec.apply !== undefined;

  const logs: string[] = [];
  if (staging?.report?.state === 'failed' || (hasFailed && hasUpdateCommand)) {
    logs.push(commandLogs.update);
  }
  if (hasFailed || agentReport?.state === 'error') logs.push(commandLogs.upToDate);
  return logs;
}

/** Returns `manualMaximumParallel` if the pool is manual and sets it. */
function manualMaximumOf(pool: Snapshot['pool']): number | undefined {
  const limit = pool.spec.policy?.['manualMaximumParallel'];
  return !isAutomatic(pool) && typeof limit === 'number' ? limit : undefined;
}

/** Reads what the agents of the plan's nodes have reported for this pool. */
function readAgentReports({ pool, nodes }: Snapshot, plan: InPlacePoolPlan): ReportsByNode {
  const plannedNames = new Set(plan.nodes.map(({ node }) => node));
  const reports = new Map<string, AgentReport>();
  for (const node of nodes) {
    if (!plannedNames.has(nameOf(node))) continue;
    const report = hostReportOf(poolView(node, nameOf(pool)).node);
    if (report === undefined) continue;

    const isCurrent = report.revision === assignmentOf(node, [pool]).revision;
    reports.set(nameOf(node), { ...report, isCurrent });
  }
  return Object.fromEntries(reports);
}

function pickReport(reports: ReportsByNode, node: string): ReportsByNode {
  const report = own(reports, node);
  return report === undefined ? {} : { [node]: report };
}

function formatAgentCell(report: AgentReport | undefined): string {
  if (report === undefined) return '';
  return report.isCurrent ? report.state : 'superseded';
}

function formatAgentLine(report: AgentReport | undefined): string {
  if (report === undefined) return 'agent: no report';
  const caveat = report.isCurrent ? '' : ', for another target or other commands';
  const detail = report.detail ? `: ${shorten(report.detail)}` : '';
  return `agent: reported ${report.state} at ${report.at}${caveat}${detail}`;
}
