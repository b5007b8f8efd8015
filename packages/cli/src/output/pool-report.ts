import type { NodeReport, NodesPlan, PoolPolicy, PoolReport } from '@gardener-inplace/rollout';
import type { LoadedPools } from '../pools/find-pool.js';
import type { Doubt, ReportedPool } from '../pools/pool.js';
import { advisedReport, sentenceOf } from './advice.js';
import { shorten } from './sanitize.js';

export const reportPools = ({ pools }: LoadedPools, policy: PoolPolicy, now: string): readonly ReportedPool[] =>
  pools.map((pool) => {
    const { namespace, name, isAuto } = pool;
    const figures = pool.report(policy, now);
    // A wait that usually ends by itself may not in a pool that needs a person.
    const wait = (): string => 'but the pool needs a person';
    // A workload may have failed in several pools.
    const accept = (workload: string): string => `${pool.advice['accept-workload'](workload)} --pool ${name}`;
    const advice = { ...pool.advice, 'accept-workload': accept, ...(figures.report.poolStatus.needsPerson && { wait }) };
    const orchestration = isAuto === undefined ? 'Unknown' : isAuto ? 'Auto' : 'Manual';
    return { ...figures, namespace, pool: name, orchestration, advice, report: advisedReport(figures.report, advice) };
  });

/** Why the pool needs a person, and what to do. Empty if it needs none, or if one of the `shown` nodes says so by its failure. */
export function needLines({ report: { poolStatus }, advice }: ReportedPool, shown: readonly NodeReport[] = []): readonly string[] {
  const { needsPerson: need } = poolStatus;
  if (need === undefined || shown.some(({ phase, waitsFor }) => phase === 'Failed' && waitsFor === need.code)) return [];
  return [`needs a person (${need.code}): ${shorten(sentenceOf(need, { ...advice, wait: () => 'find out why this does not end' }))}`];
}

/** A plan for nodes without Machines, in the form of the report of a pool with Machines. */
export function reportOfPlan({ poolStatus, warnings, nodes, decisions }: Omit<NodesPlan, 'record'>, doubt: Doubt | undefined) {
  const { state, counts, blocker } = poolStatus;
  return {
    ...{ updated: counts.updated, failed: counts.failed, isComplete: state === 'done', poolStatus },
    selection: state === 'done' ? 'NOTHING_TO_SELECT' : blocker?.code,
    warnings: [...(doubt ? [{ code: 'NOBODY_LEADS' as const, detail: doubt.detail, help: doubt.help }] : []), ...warnings],
    ...{ nodes, next: decisions.map(({ kind, subject, why }) => `${kind} ${subject}: ${why}`), unreadable: [] },
  };
}

/** A pool as JSON shows it. */
export const dataOf = (reported: ReportedPool): object => {
  const { namespace, pool, orchestration, report } = reported;
  return { namespace, pool, orchestration, report, ...reported.moreData?.() };
};

/** The lines of `explain` about the limit, for a pool whose report has a budget. */
export function limitLines({ budget, leader, selection }: ReportedPool['report'] & Pick<PoolReport, 'budget'>, limit: number | string) {
  const { selected, down } = budget;
  return [
    ...(leader === undefined || leader === 'nobody' ? [] : [`led by ${leader}`]),
    `limit: ${limit === '' ? 'none' : limit}; unavailable: ${selected + down} (${selected} selected, ${down} down)`,
    `selection: ${selection ?? 'in progress'}`,
  ];
}

/** `target v1.34.3`, if the pool names one. */
export const targetPhrases = (pool: ReportedPool | undefined): readonly string[] =>
  pool?.target ? [`target ${shorten(pool.target)}`] : [];

/** The stored result of each check. */
export const checkLines = ({ checks = [] }: Pick<PoolReport, 'checks'>): readonly string[] =>
  checks.map(({ name, when, isOk, detail, node = 'nodes', since }) => {
    const result = isOk === undefined ? 'no result yet' : isOk ? `passing since ${since}` : `failing since ${since} (${detail})`;
    return `  check ${name} ${when} ${node}: ${result}`;
  });

/** The report in one word. */
export function stateOf({ report }: ReportedPool): string {
  const { state, counts, needsPerson, blocker } = report.poolStatus;
  if (report.isComplete) return 'Complete';
  if (needsPerson !== undefined) return counts.failed > 0 ? 'Failed' : 'Blocked';
  if (blocker?.code === 'PAUSED') return 'Paused';
  if (state === 'rolling') return 'Updating';
  if (blocker?.code === 'SOAKING') return 'Soaking';
  return report.isRolling === false ? 'Idle' : 'Waiting';
}
