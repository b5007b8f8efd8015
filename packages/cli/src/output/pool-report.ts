// Builds the report of each pool, with commands in its advice, and formats the lines about a whole
// pool that several commands print.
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

/** Builds the report of each loaded pool. */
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
      report: advisedReport({ ...report, warnings }, advice),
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
  if (isAboutProgram(warning)) return 2;
  return warning.code === 'DELETES_PROTECTED_PODS' ? 1 : 0;
}

/** Whether the warning says that the program which updates the pool may not be running. */
export const isAboutProgram = ({ code }: PoolWarning): boolean => code === 'NOBODY_LEADS';

function describeOrchestration({ isAuto }: Pool): ReportedPool['orchestration'] {
  if (isAuto === undefined) return 'Unknown';
  return isAuto ? 'Auto' : 'Manual';
}

/** Returns the code that text output shows for a node. */
export const reasonCodeOf = ({ blocker, waitsFor }: NodeReport): string =>
  blocker.shownAs ?? waitsFor;

/**
 * Says why the pool needs manual action, and what to do. Returns no lines if it needs none, or if
 * the failure of one of the `shownNodes` already says so.
 *
 * @param writer the writer of the other reasons in the same output, which are not repeated
 * @param subject the words in front of "needs manual action"
 * @example 'needs manual action (FAILED): on m1, the disk is full; fix the cause, then run ...'
 */
export function needLines(
  { report, advice }: ReportedPool,
  shownNodes: readonly NodeReport[] = [],
  writer = new ReasonWriter(),
  subject = '',
): readonly string[] {
  const need = report.poolStatus.needsPerson;
  if (need === undefined) return [];

  const isShownByNode = shownNodes.some(
    ({ phase, waitsFor }) => phase === 'Failed' && waitsFor === need.code,
  );
  if (isShownByNode) return [];

  const title = `${subject}needs manual action (${need.code})`;
  const sentence = formatBlocker(need, adviceForNeed(advice));
  const refersBack = false;
  return writer.lines(title, need, sentence, refersBack);
}

/** Does the same as `needLines`, and starts with the pool's name. */
export const needLinesWithName = (
  pool: ReportedPool,
  shownNodes?: readonly NodeReport[],
): readonly string[] => needLines(pool, shownNodes, new ReasonWriter(), `pool ${pool.pool} `);

/** Says which of the pools need manual action, and why. */
export const listManualActions = (pools: readonly ReportedPool[]): readonly string[] =>
  pools.flatMap((pool) => needLinesWithName(pool));

/** Adapts the advice to a wait that has lasted so long that it needs manual action. */
export const adviceForNeed = (advice: Advice): Advice => ({
  ...advice,
  wait: 'find out why this does not end',
});

/**
 * Says why the pool is not complete although none of its nodes waits for anything. Such a pool may
 * have no nodes at all.
 *
 * @example 'waits (CODE): CAUSE; HELP'
 */
export function waitLines({ report, advice }: ReportedPool): readonly string[] {
  const { blocker, needsPerson } = report.poolStatus;
  if (blocker === undefined) return [];

  const hasWaitingNode = report.nodes.some(
    ({ waitsFor }) => waitsFor !== 'DONE' && waitsFor !== 'IDLE',
  );
  if (needsPerson !== undefined || hasWaitingNode) return [];

  const sentence = shortSentence(formatBlocker(blocker, advice), blocker);
  return [`waits (${blocker.shownAs ?? blocker.code}): ${sentence}`];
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

type ReportWithBudget = ReportedPool['report'] & Pick<PoolReport, 'budget'>;

/**
 * Formats the lines of `explain` about the pool's leader and its limit.
 *
 * @example 'limit: 2; unavailable: 2 (1 selected, 1 failed, 0 down)'
 */
export function limitLines(report: ReportWithBudget, limit: number | string): string[] {
  const limitText = limit === '' ? 'none' : limit;
  const line = `limit: ${limitText}; unavailable: ${describeUnavailable(report)}`;

  const leader = activeLeaderOf(report);
  return leader === undefined ? [line] : [`led by ${leader}`, line];
}

function describeUnavailable({ budget: { selected, down }, nodes }: ReportWithBudget): string {
  if (selected + down === 0) return '0';

  // A failed node keeps its slot, so `selected` includes it.
  const failedNodes = nodes.filter(
    ({ phase, waitsFor }) => phase === 'Failed' && waitsFor !== 'SET_ASIDE',
  );
  const failed = Math.min(selected, failedNodes.length);

  const parts = [`${selected - failed} selected`];
  if (failed > 0) parts.push(`${failed} failed`);
  parts.push(`${down} down`);
  return `${selected + down} (${parts.join(', ')})`;
}

/** Returns the program that leads the pool, or undefined if there is none or it is unknown. */
export const activeLeaderOf = ({ leader }: ReportedPool['report']): string | undefined =>
  leader === 'nobody' ? undefined : leader;

/** Returns a phrase such as `target v1.34.3`, if the pool names a target. */
export const targetPhrases = (pool: ReportedPool | undefined): readonly string[] =>
  pool?.target ? [`target ${shorten(pool.target)}`] : [];

/**
 * Formats the versions of a pool as one line.
 *
 * @example 'kubelet 1.35.4 -> 1.36.2; OS Garden Linux 1592.1 -> 1592.4'
 */
export function statusVersions(pool: ReportedPool): string {
  const phrases = [
    ...targetPhrases(pool),
    ...versionPhrases((component) => poolVersionText(pool, component)),
  ];
  const kernels = describeKernels(pool);
  if (kernels !== undefined) phrases.push(`kernel ${kernels}`);
  return phrases.join('; ');
}

/**
 * Lists the kernels of a pool that names its own target. Gardener's pools need no such list,
 * because there the version of the operating system says which kernel runs.
 */
export const describeKernels = ({ target, report }: ReportedPool): string | undefined =>
  target === undefined ? undefined : kernelsText(report.nodes);

/**
 * Formats the stored result of each check.
 *
 * @example '  check alerts after gpu-1: passing since 2026-11-30T12:00:00Z'
 */
export const checkLines = ({ checks = [] }: Pick<PoolReport, 'checks'>): readonly string[] =>
  checks.map(({ name, when, isOk, detail, node = 'nodes', since }) => {
    const check = `  check ${name} ${when} ${node}`;
    if (isOk === undefined) return `${check}: no result yet`;
    if (isOk) return `${check}: passing since ${since}`;
    return `${check}: failing since ${since} (${detail})`;
  });

/** Returns the pool's state in one word, as the column STATE shows it. */
export function summarizeState({ report }: ReportedPool): string {
  const { state, counts, needsPerson, blocker } = report.poolStatus;
  if (report.isComplete) return 'Complete';
  if (needsPerson !== undefined) return counts.failed > 0 ? 'Failed' : 'Blocked';
  if (blocker?.code === 'PAUSED') return 'Paused';
  if (state === 'rolling') return 'Updating';
  if (blocker?.code === 'SOAKING') return 'Soaking';
  return report.isRolling === false ? 'Idle' : 'Waiting';
}
