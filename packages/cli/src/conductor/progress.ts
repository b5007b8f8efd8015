import { durationText, groupBy, listed } from '@gardener-inplace/api/helpers';
import type {
  Blocker,
  ConductorNode,
  ConductorPlan,
  RolloutForecast,
} from '@gardener-inplace/rollout';
import { timeText } from '@gardener-inplace/rollout/policy';
import { type Advice, formatBlockerDetail } from '../output/advice.js';
import { table } from '../output/block.js';
import { findFailure, isBeingResolved, shortCause } from '../output/failure.js';
import { progressBar } from '../output/live-view.js';
import { shorten } from '../output/sanitize.js';
import { counted, grouped } from '../output/summarize.js';
import { formatBlocks } from '../output/text.js';
import { wrapLines } from '../output/wrap.js';
import { findCauseOfStop } from './stop.js';

export interface Progress {
  readonly pool: string;
  readonly plan: ConductorPlan;
  readonly advice: Advice;
  readonly forecast: Pick<RolloutForecast, 'endsAt' | 'left'> | undefined;
  readonly now: string;
  /** Set without `--follow`. */
  readonly endsAtStop?: boolean;
  readonly timeZone?: string | undefined;
}

const countDone = (nodes: readonly ConductorNode[]): number =>
  nodes.filter(({ state }) => state === 'done').length;

/** @example '3 of 12 nodes up to date, 2 unavailable (maxUnavailable 2), 1 failed' */
export function formatCounts({ nodes, maxUnavailable }: ConductorPlan): string {
  const failed = nodes.filter(({ state }) => state === 'failed').length;
  const [held = 0, aside = 0] = ['HELD', 'SET_ASIDE'].map(
    (code) => nodes.filter(({ blocker }) => blocker?.code === code).length,
  );
  return [
    `${countDone(nodes)} of ${counted(nodes.length, 'node')} up to date`,
    `${nodes.filter(({ isAway }) => isAway).length} unavailable (maxUnavailable ${maxUnavailable})`,
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(held > 0 ? [`${held} held`] : []),
    ...(aside > 0 ? [`${aside} set aside`] : []),
  ].join(', ');
}

/** One line, or none if no further node will be updated. */
export function expectedEnd({ forecast, now, timeZone }: Progress): readonly string[] {
  if (forecast?.endsAt === undefined) return [];
  const end = Math.max(Date.parse(forecast.endsAt), Date.parse(now));
  const except =
    forecast.left.length === 0 ? '' : `, excluding ${counted(forecast.left.length, 'node')}`;
  const nextFullMinute = new Date(Math.ceil(end / 60_000) * 60_000);
  const toTheMinute = timeText(nextFullMinute, timeZone).replace(/(?<=T\d\d:\d\d):[\d.]+/, ':00');
  return [`expected end ${toTheMinute} (in ${durationText(end - Date.parse(now))})${except}`];
}

/** Waiting for a slot, a canary or the current wave is what a healthy rollout does. */
const ordinaryWaits = ['NO_FREE_SLOT', 'CANARY_UPDATING', 'WAVE_UPDATING', 'NODES_SKIPPED'];

/**
 * Why the rollout has stopped or waits.
 *
 * @param endsAtStop whether `roll` is going to end with an error, which has the evidence and the
 *   remedies
 */
export function describeStopOrWait(
  plan: ConductorPlan,
  advice: Advice,
  endsAtStop: boolean,
): string | undefined {
  const { state, blocker, nodes, poolStatus } = plan;
  const failure = findFailure(
    poolStatus,
    (node) => nodes.find(({ name }) => name === node)?.blocker,
  );
  const unresolved =
    failure !== undefined && isBeingResolved(poolStatus, failure) ? undefined : failure;
  const stop = state === 'stopped' ? findCauseOfStop(plan) : unresolved;
  // If `roll` keeps running although it needs manual action, the log has to say why.
  const isBrief = endsAtStop && (state === 'stopped' || poolStatus.needsPerson === undefined);
  if (stop !== undefined && isBrief) {
    return `stopped: ${shortCause(stop)}; see ${advice.commands.explain(advice.argument())}`;
  }
  if (stop !== undefined) return `stopped: ${formatBlockerDetail(stop, advice)}`;
  if (blocker === undefined || (state === 'rolling' && ordinaryWaits.includes(blocker.code))) {
    return undefined;
  }
  return `waiting: ${formatBlockerDetail(blocker, advice)}`;
}

/**
 * Every node waits a moment for its first answers, which is worth no line in a log. Only the cause
 * tells that from a failure.
 */
export const awaitsAnswer = ({ code, cause }: Pick<Blocker, 'code' | 'cause'>): boolean =>
  code === 'CHECK_PENDING' || /(checks wait for hook [\w.-]+|\(no answer yet\))$/.test(cause);

/** Why a node is skipped, unless it is merely not its turn. */
export const describeSkip = (
  { name, state, blocker }: ConductorNode,
  advice: Advice,
): string | undefined =>
  state !== 'waiting' || blocker?.code === 'OTHER_ZONE_FIRST' || blocker?.code === 'BUDGET_IN_USE'
    ? undefined
    : blocker && formatBlockerDetail(blocker, advice, [name]);

/**
 * The view for a terminal of this size. It lists only the nodes that need attention, failures
 * first.
 */
export function progressView(progress: Progress, height: number, width: number): string {
  const { pool, plan, advice } = progress;
  const zones = [...groupBy(plan.nodes, ({ zone }) => zone ?? '<none>')].map(
    ([zone, nodes]) => `${zone} ${countDone(nodes)}/${nodes.length}`,
  );
  const wait = describeStopOrWait(plan, advice, progress.endsAtStop === true);
  const summary = [
    formatCounts(plan),
    ...(zones.length > 1 ? [`zones: ${zones.sort().join(', ')}`] : []),
    ...expectedEnd(progress),
    ...(wait === undefined ? [] : [wait]),
  ];
  const head = [
    `${pool} ${progressBar(countDone(plan.nodes), plan.nodes.length, 40)}`,
    ...wrapLines(summary, width),
  ];
  const rank = ({ state, isAway }: ConductorNode): number => {
    if (state === 'failed') return 0;
    return isAway ? 1 : 2;
  };
  const notable = plan.nodes
    .filter((node) => node.isAway || describeSkip(node, advice) !== undefined)
    .sort((a, b) => rank(a) - rank(b));
  // An empty line, the titles, and the line that counts the rest.
  const room = height - head.length - 3;
  const reasons = fittingReasonLines(
    notable,
    advice,
    Math.max(1, room - 1 - Math.min(notable.length, room / 2)),
    width,
  );
  const roomForRows = reasons.length === 0 ? room : room - reasons.length - 1;
  const rows = notable
    .slice(0, Math.max(0, roomForRows))
    .map((node) => progressRow(node, progress));
  const more =
    notable.length > rows.length
      ? `and ${notable.length - rows.length} more; see ${advice.commands.status(pool)}\n`
      : '';
  const below = reasons.length === 0 ? '' : `\n${formatBlocks([reasons])}`;
  return (
    formatBlocks([
      head,
      ...(rows.length > 0 ? [table(['NODE', 'STATE', 'FOR', 'NOTE'], rows)] : []),
    ]) +
    more +
    below
  );
}

/** Each reason once, with its nodes: the first, and as many others as fit. */
function fittingReasonLines(
  nodes: readonly ConductorNode[],
  advice: Advice,
  height: number,
  width: number,
): readonly string[] {
  const skippedFor = ({ state, blocker }: ConductorNode): Blocker | undefined =>
    state === 'waiting' ? blocker : undefined;
  const causeOf = (node: ConductorNode): string => skippedFor(node)?.cause ?? node.detail ?? '';
  const explained = nodes.filter((node) => causeOf(node) !== '');
  const lines: string[] = [];
  for (const same of grouped(explained, causeOf)) {
    const names = same.map(({ name }) => name);
    const blocker = skippedFor(same[0]);
    const sentence =
      blocker === undefined
        ? shorten(causeOf(same[0]))
        : formatBlockerDetail(blocker, advice, names);
    const next = wrapLines([`${listed(names, 3)}: ${sentence}`], width);
    if (lines.length > 0 && lines.length + next.length > height) break;
    lines.push(...next);
  }
  return lines;
}

function progressRow(node: ConductorNode, { plan, now }: Progress): readonly string[] {
  const slot = plan.record?.slots.find((each) => each.node === node.name);
  const origin = slot?.foreignRound === undefined ? '-' : 'selected by someone else';
  const age = slot === undefined ? '-' : durationText(Date.parse(now) - Date.parse(slot.startedAt));
  return [node.name, node.state, age, slot?.isCanary ? 'canary' : origin];
}
