// Formats the lines about a whole pool that several commands print.
import type { NodeReport, PoolReport } from '@gardener-inplace/rollout';
import type { ReportedPool } from '../pools/pool.js';
import { type Advice, formatBlocker, shortSentence } from './advice.js';
import { ReasonWriter } from './causes.js';
import { shorten } from './sanitize.js';
import { kernelsText, poolVersionText, versionPhrases } from './versions.js';

/**
 * Says why the pool needs manual action, and what to do. Returns no lines if it needs none, or if
 * the failure of one of the `shownNodes` already says so.
 *
 * @param writer the writer of the other reasons in the same output, which are not repeated
 * @param subject the words in front of "needs manual action"
 * @example 'needs manual action (FAILED): on m1, the disk is full; fix the cause, then run ...'
 */
export function manualActionLines(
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
  const sentence = formatBlocker(need, adviceForManualAction(advice));
  return writer.formatReason(title, need, sentence, { refersBack: false });
}

/** Does the same as `manualActionLines`, and starts with the pool's name. */
export const manualActionLinesWithName = (
  pool: ReportedPool,
  shownNodes?: readonly NodeReport[],
): readonly string[] =>
  manualActionLines(pool, shownNodes, new ReasonWriter(), `pool ${pool.pool} `);

/** Says which of the pools need manual action, and why. */
export const listManualActions = (pools: readonly ReportedPool[]): readonly string[] =>
  pools.flatMap((pool) => manualActionLinesWithName(pool));

/** Adapts the advice to a wait that has lasted so long that it needs manual action. */
export const adviceForManualAction = (advice: Advice): Advice => ({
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

type ReportWithBudget = ReportedPool['report'] & Pick<PoolReport, 'budget'>;

/**
 * Formats the lines of `explain` about the pool's leader and its limit.
 *
 * @example 'limit: 2; unavailable: 2 (1 selected, 1 failed, 0 down)'
 */
export function limitLines(report: ReportWithBudget, limit: ReportedPool['limit']): string[] {
  const line = `limit: ${limit ?? 'none'}; unavailable: ${describeUnavailable(report)}`;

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
export function formatPoolVersions(pool: ReportedPool): string {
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
