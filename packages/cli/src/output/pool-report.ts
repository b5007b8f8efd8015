// Builds the report of each pool, with commands in its advice.
import type { NodesPlan, PoolPolicy, PoolWarning } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import { adviceFor } from '../pools/pool-advice.js';
import type { Doubt, Pool, PoolFigures, ReportedPool } from '../pools/pool.js';
import { namespaceWarnings } from '../pools/workload-namespaces.js';
import { addAdviceToReport, type Advice } from './advice.js';
import { findFailure } from './failure.js';

export const reportPools = (
  call: Pick<Call, 'flags' | 'now'>,
  loaded: LoadedPools,
  policy: PoolPolicy,
  now: string,
): readonly ReportedPool[] =>
  loaded.pools.map((pool) => {
    const figures = pool.report(policy, now);
    const { report } = figures;
    const basicAdvice = adviceFor(call, loaded, pool, () => report);
    const advice = withPoolState(basicAdvice, figures);

    // Some views show only the first warnings, so the most important ones come first.
    const warnings = [
      ...report.warnings,
      ...namespaceWarnings(pool.policy(policy), loaded.objects),
    ].toSorted((a, b) => rankWarning(b) - rankWarning(a));

    return {
      ...figures,
      namespace: pool.namespace,
      pool: pool.name,
      orchestration: describeOrchestration(pool),
      advice,
      report: addAdviceToReport({ ...report, warnings }, advice),
    };
  });

/** Adds the parts of the advice that depend on the pool's current state. */
const withPoolState = (advice: Advice, figures: PoolFigures): Advice => ({
  ...advice,
  wait: describeWaitCondition(figures, advice),
  needsPerson: figures.report.poolStatus.needsPerson !== undefined,
  controllerNamespace: figures.absence?.namespace,
});

/**
 * Returns the words that replace "no action needed", if any. A wait ends by itself only while the
 * pool's program runs, and it may never end in a pool that needs manual action.
 */
function describeWaitCondition(
  { report, absence, doubt, unseenProgram }: PoolFigures,
  { commands, pool }: Advice,
): string | undefined {
  if (absence !== undefined) return `but ${absence.summary}`;
  if (report.poolStatus.needsPerson !== undefined) return 'but the pool needs manual action';
  if (findFailure(report.poolStatus, () => undefined) !== undefined) {
    return 'the rollout goes on once the failure is over';
  }
  if (doubt?.isStale) return 'provided that a controller runs';
  if (unseenProgram === 'roll') return `if roll has stopped, run ${commands.roll(pool.name)}`;
  if (unseenProgram !== undefined) return `the rollout goes on while ${unseenProgram} runs`;
  return undefined;
}

/** Ranks a warning. A higher number is more important. */
function rankWarning(warning: PoolWarning): number {
  if (isAboutMissingLeader(warning)) return 2;
  return warning.code === 'DELETES_PROTECTED_PODS' ? 1 : 0;
}

/** Whether the warning says that the program which updates the pool may not be running. */
export const isAboutMissingLeader = ({ code }: PoolWarning): boolean => code === 'NOBODY_LEADS';

function describeOrchestration({ isAuto }: Pool): ReportedPool['orchestration'] {
  if (isAuto === undefined) return 'Unknown';
  return isAuto ? 'Auto' : 'Manual';
}

/** Converts the plan for a pool without Machines into the report that other pools have. */
export function summarizePlan(
  { poolStatus, warnings, nodes, decisions }: Omit<NodesPlan, 'record'>,
  doubt: Doubt | undefined,
) {
  const { state, counts, blocker } = poolStatus;
  const doubtWarnings = doubt
    ? [{ code: 'NOBODY_LEADS' as const, detail: doubt.detail, help: doubt.help }]
    : [];

  return {
    updated: counts.updated,
    failed: counts.failed,
    isComplete: state === 'done',
    poolStatus,
    selection: state === 'done' ? 'NOTHING_TO_SELECT' : blocker?.code,
    warnings: [...doubtWarnings, ...warnings],
    nodes,
    next: decisions.map(({ kind, subject, why }) => `${kind} ${subject}: ${why}`),
    unreadable: [],
  };
}

/** Builds the data of a pool for `-o json` and `-o yaml`. */
export function buildPoolData(reported: ReportedPool): object {
  const { namespace, pool, orchestration, report } = reported;
  return { namespace, pool, orchestration, report, ...reported.moreData?.() };
}
