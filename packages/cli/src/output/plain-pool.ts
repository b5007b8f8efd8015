import { nameOf } from '@gardener-inplace/api/helpers';
import {
  assignmentOf,
  type Blocker,
  type HostReport,
  hostReportOf,
  type NodeReport,
  planInPlacePool,
  type PoolPolicy,
  type PoolReport,
} from '@gardener-inplace/state-machine';
import type { ClusterObjects, PlainPool } from '../pools/find-pool.js';
import { checkController, isAuto, snapshotOf, whyUnseen } from '../pools/plain-pools.js';
import { advisedReport } from './advice.js';
import { shorten } from './sanitize.js';
import { knownChanges } from './versions.js';

/** An InPlacePool has more reasons to select no node than a pool with machines. */
export type Report = Omit<PoolReport, 'selection'> & { readonly selection: Blocker['code'] | undefined };

/** What JSON shows of an InPlacePool besides its report. */
export interface PlainFacts {
  readonly target?: string | undefined;
  /** What the rules warn of, such as a selector that kubelets can satisfy by themselves. */
  readonly warnings: readonly string[];
  /** By node. `isCurrent` is false for an answer about another target or other commands. */
  readonly hostReports: Readonly<Record<string, HostReport & { readonly isCurrent: boolean }>>;
}

/** The planner's account of an InPlacePool, in the form that pools with machines have. */
export function reportPlainPool(plain: PlainPool, objects: ClusterObjects, policy: PoolPolicy, now: string) {
  const snapshot = snapshotOf(plain, objects, policy);
  const { status, poolStatus, budget, versions, checks, isComplete, blocker, warnings, nodes, decisions } = planInPlacePool(snapshot, now);
  const unseen = whyUnseen(plain.pool);
  const report: Report = {
    budget,
    updated: status.updatedNodes ?? 0,
    failed: status.failedNodes ?? 0,
    isComplete,
    poolStatus,
    ...(versions && { versions: knownChanges(versions) }),
    selection: isComplete ? 'NOTHING_TO_SELECT' : blocker?.code,
    ...(checks && { checks }),
    warnings: [...(unseen === undefined ? [] : [{ code: 'NOBODY_LEADS' as const, detail: unseen, help: checkController }]), ...warnings],
    nodes,
    next: decisions.map(({ kind, subject, why }) => `${kind} ${subject}: ${why}`),
    unreadable: [],
    leader: undefined,
  };
  const shown = new Set(nodes.map(({ node }) => node));
  const hostReports = objects.nodes.flatMap((node) => {
    const found = shown.has(nameOf(node)) ? hostReportOf(node) : undefined;
    return found ? [[nameOf(node), { ...found, isCurrent: found.revision === assignmentOf(node, [plain.pool]).revision }] as const] : [];
  });
  const inPlacePool: PlainFacts = {
    target: plain.pool.spec.target,
    warnings: snapshot.review.warnings,
    hostReports: Object.fromEntries(hostReports),
  };
  const orchestration = isAuto(plain.pool) ? ('Auto' as const) : ('Manual' as const);
  return { namespace: '', pool: plain.name, orchestration, inPlacePool, report: advisedReport(report, true) };
}

const reportOf = ({ hostReports }: PlainFacts, { node }: NodeReport) => (Object.hasOwn(hostReports, node) ? hostReports[node] : undefined);

/** The agent's answer in one word. Empty if there is none. */
export function hostState(facts: PlainFacts, node: NodeReport): string {
  const found = reportOf(facts, node);
  return found === undefined ? '' : found.isCurrent ? found.state : 'superseded';
}

/** The same as a line of `explain`. */
export function hostLine(facts: PlainFacts, node: NodeReport): string {
  const found = reportOf(facts, node);
  if (found === undefined) return 'agent: no report';
  const about = found.isCurrent ? '' : ', for another target or other commands';
  return `agent: reported ${found.state} at ${found.at}${about}${found.detail ? `: ${shorten(found.detail)}` : ''}`;
}

/** `target v1.34.3`, if the pool is an InPlacePool that has one. */
export const targetPhrases = (facts: PlainFacts | undefined): readonly string[] =>
  facts?.target ? [`target ${shorten(facts.target)}`] : [];

/** The facts without the reports of other nodes. */
export const aboutNode = (facts: PlainFacts, name: string): PlainFacts => ({
  ...facts,
  hostReports: Object.fromEntries(Object.entries(facts.hostReports).filter(([node]) => node === name)),
});
