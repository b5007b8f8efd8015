import type {
  NodeReport,
  NodesPlan,
  PoolPolicy,
  PoolReport,
  PoolWarning,
} from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import type { LoadedPools } from '../pools/find-pool.js';
import { adviceFor } from '../pools/pool-advice.js';
import type { Doubt, Pool, PoolFigures, ReportedPool } from '../pools/pool.js';
import { namespaceWarnings } from '../pools/workload-namespaces.js';
import { type Advice, advisedReport, formatBlocker, shortSentence } from './advice.js';
import { ReasonWriter } from './causes.js';
import { findFailure } from './failure.js';
import { shorten } from './sanitize.js';
import { kernelsText, poolVersionText, versionPhrases } from './versions.js';

const rankWarning = (warning: PoolWarning): number =>
  isAboutProgram(warning) ? 2 : Number(warning.code === 'DELETES_PROTECTED_PODS');

function describeOrchestration({ isAuto }: Pool): ReportedPool['orchestration'] {
  if (isAuto === undefined) return 'Unknown';
  return isAuto ? 'Auto' : 'Manual';
}

export const reportPools = (
  call: Pick<Call, 'flags' | 'now'>,
  loaded: LoadedPools,
  policy: PoolPolicy,
  now: string,
): readonly ReportedPool[] =>
  loaded.pools.map((pool) => {
    const { namespace, name } = pool;
    const figures = pool.report(policy, now);
    const { report, absence } = figures;
    const known = adviceFor(call, loaded, pool, () => report);
    const needsPerson = report.poolStatus.needsPerson !== undefined;
    const advice = {
      ...known,
      wait: describeWaitCondition(figures, known),
      needsPerson,
      controllerNamespace: absence?.namespace,
    };
    const orchestration = describeOrchestration(pool);
    const unmatched = namespaceWarnings(pool.policy(policy), loaded.objects);
    // Some views show only the first warnings.
    const warnings = [...report.warnings, ...unmatched].toSorted(
      (a, b) => rankWarning(b) - rankWarning(a),
    );
    return {
      ...figures,
      namespace,
      pool: name,
      orchestration,
      advice,
      report: advisedReport({ ...report, warnings }, advice),
    };
  });

/** The code of a node in text output. */
export const reasonCodeOf = ({ blocker, waitsFor }: NodeReport): string =>
  blocker.shownAs ?? waitsFor;

export const isAboutProgram = ({ code }: PoolWarning): boolean => code === 'NOBODY_LEADS';

/**
 * A wait ends by itself only while the pool's program runs, and may not in a pool that needs manual
 * action.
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
  return unseenProgram && `the rollout goes on while ${unseenProgram} runs`;
}

/** A wait that needs manual action has lasted too long. */
export const adviceForNeed = (advice: Advice): Advice => ({
  ...advice,
  wait: 'find out why this does not end',
});

/**
 * Why the pool needs manual action, and what to do. Empty if it needs none, or if one of the
 * `shown` nodes says so by its failure.
 *
 * @param writer has written the other reasons of the same answer, which are not repeated
 * @param subject the words in front of "needs manual action"
 */
export function needLines(
  { report: { poolStatus }, advice }: ReportedPool,
  shown: readonly NodeReport[] = [],
  writer = new ReasonWriter(),
  subject = '',
): readonly string[] {
  const { needsPerson: need } = poolStatus;
  if (
    need === undefined ||
    shown.some(({ phase, waitsFor }) => phase === 'Failed' && waitsFor === need.code)
  ) {
    return [];
  }
  return writer.lines(
    `${subject}needs manual action (${need.code})`,
    need,
    formatBlocker(need, adviceForNeed(advice)),
    false,
  );
}

export const needLinesWithName = (
  pool: ReportedPool,
  shown?: readonly NodeReport[],
): readonly string[] => needLines(pool, shown, new ReasonWriter(), `pool ${pool.pool} `);

/** The same for several pools, each by its name. */
export const listManualActions = (pools: readonly ReportedPool[]): readonly string[] =>
  pools.flatMap((pool) => needLinesWithName(pool));

/**
 * Why the pool is not complete, if none of its nodes waits for anything. It may have no nodes at
 * all.
 */
export function waitLines({
  report: { poolStatus, nodes },
  advice,
}: ReportedPool): readonly string[] {
  const { blocker, needsPerson } = poolStatus;
  const isSaid =
    needsPerson !== undefined ||
    nodes.some(({ waitsFor }) => waitsFor !== 'DONE' && waitsFor !== 'IDLE');
  if (blocker === undefined || isSaid) return [];
  return [
    `waits (${blocker.shownAs ?? blocker.code}): ${shortSentence(formatBlocker(blocker, advice), blocker)}`,
  ];
}

/** A plan for nodes without Machines, in the form of the report of a pool with Machines. */
export function summarizePlan(
  { poolStatus, warnings, nodes, decisions }: Omit<NodesPlan, 'record'>,
  doubt: Doubt | undefined,
) {
  const { state, counts, blocker } = poolStatus;
  return {
    updated: counts.updated,
    failed: counts.failed,
    isComplete: state === 'done',
    poolStatus,
    selection: state === 'done' ? 'NOTHING_TO_SELECT' : blocker?.code,
    warnings: [
      ...(doubt ? [{ code: 'NOBODY_LEADS' as const, detail: doubt.detail, help: doubt.help }] : []),
      ...warnings,
    ],
    nodes,
    next: decisions.map(({ kind, subject, why }) => `${kind} ${subject}: ${why}`),
    unreadable: [],
  };
}

/** A pool as JSON shows it. */
export const buildPoolData = (reported: ReportedPool): object => {
  const { namespace, pool, orchestration, report } = reported;
  return { namespace, pool, orchestration, report, ...reported.moreData?.() };
};

/** The lines of `explain` about the limit, for a pool whose report has a budget. */
export function limitLines(
  { budget, leader, nodes }: ReportedPool['report'] & Pick<PoolReport, 'budget'>,
  limit: number | string,
) {
  const { selected, down } = budget;
  // A failed node keeps its slot.
  const failed = Math.min(
    selected,
    nodes.filter(({ phase, waitsFor }) => phase === 'Failed' && waitsFor !== 'SET_ASIDE').length,
  );
  const parts = [
    `${selected - failed} selected`,
    ...(failed > 0 ? [`${failed} failed`] : []),
    `${down} down`,
  ];
  const unavailable = selected + down === 0 ? '0' : `${selected + down} (${parts.join(', ')})`;
  return [
    ...(leader === undefined || leader === 'nobody' ? [] : [`led by ${leader}`]),
    `limit: ${limit === '' ? 'none' : limit}; unavailable: ${unavailable}`,
  ];
}

/** `target v1.34.3`, if the pool names one. */
export const targetPhrases = (pool: ReportedPool | undefined): readonly string[] =>
  pool?.target ? [`target ${shorten(pool.target)}`] : [];

/**
 * The versions of a pool in one line. In Gardener's pools, the version of the operating system says
 * which kernel runs.
 */
export function statusVersions(pool: ReportedPool): string {
  const kernels = pool.target === undefined ? undefined : kernelsText(pool.report.nodes);
  const versions = versionPhrases((part) => poolVersionText(pool, part));
  return [
    ...targetPhrases(pool),
    ...versions,
    ...(kernels === undefined ? [] : [`kernel ${kernels}`]),
  ].join('; ');
}

/** InPlacePools have no namespace. */
export const spansNamespaces = (pools: readonly ReportedPool[]): boolean =>
  new Set(pools.flatMap(({ namespace }) => namespace || [])).size > 1;

/** Names each of these pools, with its namespace if there are several. */
export function poolTitles(pools: readonly ReportedPool[]): (pool: ReportedPool) => string {
  const isMixed = spansNamespaces(pools);
  return ({ namespace, pool }) => (isMixed && namespace ? `${namespace}/${pool}` : pool);
}

/** The stored result of each check. */
export const checkLines = ({ checks = [] }: Pick<PoolReport, 'checks'>): readonly string[] =>
  checks.map(({ name, when, isOk, detail, node = 'nodes', since }) => {
    const check = `  check ${name} ${when} ${node}`;
    if (isOk === undefined) return `${check}: no result yet`;
    if (isOk) return `${check}: passing since ${since}`;
    return `${check}: failing since ${since} (${detail})`;
  });

/** The report in one word. */
export function summarizeState({ report }: ReportedPool): string {
  const { state, counts, needsPerson, blocker } = report.poolStatus;
  if (report.isComplete) return 'Complete';
  if (needsPerson !== undefined) return counts.failed > 0 ? 'Failed' : 'Blocked';
  if (blocker?.code === 'PAUSED') return 'Paused';
  if (state === 'rolling') return 'Updating';
  if (blocker?.code === 'SOAKING') return 'Soaking';
  return report.isRolling === false ? 'Idle' : 'Waiting';
}
