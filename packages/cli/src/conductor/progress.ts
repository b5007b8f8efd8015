// Formats the progress of `roll`: the summary that a terminal shows, and the lines about counts and
// waits that a log shares with it.
import { durationText, groupBy, listed } from '@gardener-inplace/api/internal';
import type {
  Blocker,
  ConductorNode,
  ConductorPlan,
  RolloutForecast,
} from '@gardener-inplace/rollout';
import { timeText } from '@gardener-inplace/rollout/internal';
import { type Advice, formatBlockerDetail } from '../output/advice.js';
import { type Block, table } from '../output/block.js';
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
  /** Whether `roll` exits when the rollout stops, which it does without `--follow`. */
  readonly endsAtStop?: boolean;
  readonly timeZone?: string | undefined;
  /**
   * Whether no node has been marked for an update during this run. The nodes may still be outdated,
   * because Gardener marks them only minutes after a Shoot is changed.
   */
  readonly isUnmarked?: boolean;
}

const noneMarked = 'no node is marked for an update';

const barWidth = 40;

/** Besides its rows, the table needs an empty line, its titles, and a line for the hidden nodes. */
const linesAroundRows = 3;

/**
 * Formats the summary for a terminal of this size. It lists only the nodes that need attention.
 *
 * @example
 * gpu [####################--------------------]
 * 2 of 4 nodes up to date, 1 unavailable (maxUnavailable 1), 1 failed
 *
 * NODE    STATE    FOR   NOTE
 * gpu-3   failed   5m    -
 *
 * gpu-3: disk full
 */
export function progressView(progress: Progress, height: number, width: number): string {
  const { pool, plan, advice } = progress;
  const header = headerLines(progress, width);
  const nodes = listNotableNodes(plan, advice);

  // Up to half of the free lines are reserved for the rows. The reasons may use the others, less an
  // empty line. The first reason is shown even if it needs more, and the rows get what is left.
  const freeLines = height - header.length - linesAroundRows;
  const reservedRows = Math.min(nodes.length, freeLines / 2);
  const maxReasonLines = Math.max(1, freeLines - 1 - reservedRows);
  const reasons = fittingReasonLines(nodes, advice, maxReasonLines, width);
  const maxRows = reasons.length === 0 ? freeLines : freeLines - reasons.length - 1;
  const rows = nodes.slice(0, Math.max(0, maxRows)).map((node) => nodeRow(node, progress));

  const blocks: Block[] = [header];
  if (rows.length > 0) blocks.push(table(['NODE', 'STATE', 'FOR', 'NOTE'], rows));

  let text = formatBlocks(blocks);
  const hiddenNodes = nodes.length - rows.length;
  if (hiddenNodes > 0) text += `and ${hiddenNodes} more; see ${advice.commands.status(pool)}\n`;
  if (reasons.length > 0) text += `\n${formatBlocks([reasons])}`;
  return text;
}

function headerLines(progress: Progress, width: number): readonly string[] {
  const { pool, plan, advice, endsAtStop = false } = progress;
  const wait = describeStopOrWait(plan, advice, endsAtStop);
  const waitLines = wait === undefined ? [] : [wait];
  if (progress.isUnmarked) return wrapLines([`${pool}: ${noneMarked}`, ...waitLines], width);

  const bar = progressBar(countDone(plan.nodes), plan.nodes.length, barWidth);
  const lines = [
    formatCounts(progress),
    ...zoneLines(plan),
    ...expectedEnd(progress),
    ...waitLines,
  ];
  return [`${pool} ${bar}`, ...wrapLines(lines, width)];
}

/** Counts the updated nodes by zone, as in `zones: z0 2/3, z1 0/3`, if there are several zones. */
function zoneLines(plan: ConductorPlan): readonly string[] {
  const nodesByZone = groupBy(plan.nodes, ({ zone }) => zone ?? '<none>');
  if (nodesByZone.size <= 1) return [];

  const zones = [...nodesByZone].map(
    ([zone, nodes]) => `${zone} ${countDone(nodes)}/${nodes.length}`,
  );
  return [`zones: ${zones.sort().join(', ')}`];
}

/** Lists the nodes that are unavailable or skipped. Failed nodes come first, skipped ones last. */
function listNotableNodes({ nodes }: ConductorPlan, advice: Advice): readonly ConductorNode[] {
  const rank = ({ state, isAway }: ConductorNode): number => {
    if (state === 'failed') return 0;
    return isAway ? 1 : 2;
  };
  return nodes
    .filter((node) => node.isAway || describeSkip(node, advice) !== undefined)
    .sort((a, b) => rank(a) - rank(b));
}

function nodeRow({ name, state }: ConductorNode, { plan, now }: Progress): readonly string[] {
  const slot = plan.record?.slots.find(({ node }) => node === name);
  if (slot === undefined) return [name, state, '-', '-'];

  const age = durationText(Date.parse(now) - Date.parse(slot.startedAt));
  if (slot.isCanary) return [name, state, age, 'canary'];
  return [name, state, age, slot.foreignRound === undefined ? '-' : 'selected by someone else'];
}

const maxNamesPerReason = 3;

/**
 * Formats each reason once, with its nodes. The first reason is always included, and the others
 * only as far as they fit into `height`.
 *
 * @example 'gpu-1, gpu-2: the node agent reported a failure'
 */
function fittingReasonLines(
  nodes: readonly ConductorNode[],
  advice: Advice,
  height: number,
  width: number,
): readonly string[] {
  const nodesWithCause = nodes.filter((node) => causeOf(node) !== '');

  const lines: string[] = [];
  for (const group of grouped(nodesWithCause, causeOf)) {
    const [first] = group;
    const names = group.map(({ name }) => name);
    const blocker = skipBlockerOf(first);
    const reason =
      blocker === undefined ? shorten(causeOf(first)) : formatBlockerDetail(blocker, advice, names);

    const reasonLines = wrapLines([`${listed(names, maxNamesPerReason)}: ${reason}`], width);
    if (lines.length > 0 && lines.length + reasonLines.length > height) break;
    lines.push(...reasonLines);
  }
  return lines;
}

const skipBlockerOf = ({ state, blocker }: ConductorNode): Blocker | undefined =>
  state === 'waiting' ? blocker : undefined;

function causeOf(node: ConductorNode): string {
  const blocker = skipBlockerOf(node);
  return blocker === undefined ? (node.detail ?? '') : blocker.cause;
}

/** With these codes a node only waits for its turn, so it is not reported as skipped. */
const waitsForTurn = ['OTHER_ZONE_FIRST', 'BUDGET_IN_USE'];

/** Says why a node is skipped. Returns undefined if it is not, or if it only waits for its turn. */
export function describeSkip(node: ConductorNode, advice: Advice): string | undefined {
  const blocker = skipBlockerOf(node);
  if (blocker === undefined || waitsForTurn.includes(blocker.code)) return undefined;
  return formatBlockerDetail(blocker, advice, [node.name]);
}

/**
 * Counts the nodes of the pool by their state.
 *
 * @example '3 of 12 nodes up to date, 2 unavailable (maxUnavailable 2), 1 failed'
 */
export function formatCounts({ plan, isUnmarked }: Pick<Progress, 'plan' | 'isUnmarked'>): string {
  if (isUnmarked) return noneMarked;

  const { nodes, maxUnavailable } = plan;
  const unavailable = nodes.filter(({ isAway }) => isAway).length;
  const failed = nodes.filter(({ state }) => state === 'failed').length;
  const held = nodes.filter(({ blocker }) => blocker?.code === 'HELD').length;
  const setAside = nodes.filter(({ blocker }) => blocker?.code === 'SET_ASIDE').length;

  const parts = [
    `${countDone(nodes)} of ${counted(nodes.length, 'node')} up to date`,
    `${unavailable} unavailable (maxUnavailable ${maxUnavailable})`,
  ];
  if (failed > 0) parts.push(`${failed} failed`);
  if (held > 0) parts.push(`${held} held`);
  if (setAside > 0) parts.push(`${setAside} set aside`);
  return parts.join(', ');
}

const countDone = (nodes: readonly ConductorNode[]): number =>
  nodes.filter(({ state }) => state === 'done').length;

const minute = 60_000;

/** Matches the `:07.5` in `2026-11-30T18:50:07.5Z`. */
const secondsOfTime = /(?<=T\d\d:\d\d):[\d.]+/;

/**
 * Formats the expected end, rounded up to the minute and never in the past. Returns no line if no
 * further node will be updated.
 *
 * @example 'expected end 2026-11-30T18:50:00Z (in 6h50m), excluding 1 node'
 */
export function expectedEnd({ forecast, now, timeZone }: Progress): readonly string[] {
  if (forecast?.endsAt === undefined) return [];

  const end = Math.max(Date.parse(forecast.endsAt), Date.parse(now));
  const nextFullMinute = new Date(Math.ceil(end / minute) * minute);
  const time = timeText(nextFullMinute, timeZone).replace(secondsOfTime, ':00');
  const line = `expected end ${time} (in ${durationText(end - Date.parse(now))})`;

  const excluded = forecast.left.length;
  return [excluded === 0 ? line : `${line}, excluding ${counted(excluded, 'node')}`];
}

/** A healthy rollout waits for a slot, a canary or the current wave, so these get no line. */
const ordinaryWaits = ['NO_FREE_SLOT', 'CANARY_UPDATING', 'WAVE_UPDATING', 'NODES_SKIPPED'];

/**
 * Says why the rollout has stopped or waits. Returns undefined if it proceeds normally.
 *
 * @param endsAtStop whether `roll` exits at a stop. Its error then has the evidence and the
 *   remedies, so this line can be brief.
 * @example 'stopped: Deployment lab/web crashes on updated node a; see kubectl inplace explain gpu'
 */
export function describeStopOrWait(
  plan: ConductorPlan,
  advice: Advice,
  endsAtStop: boolean,
): string | undefined {
  const { state, blocker, poolStatus } = plan;

  const stop = state === 'stopped' ? findCauseOfStop(plan) : findUnresolvedFailure(plan);
  if (stop !== undefined) {
    // If `roll` keeps running although the pool needs manual action, the log has to say why.
    const runsDespiteNeed = state !== 'stopped' && poolStatus.needsPerson !== undefined;
    if (!endsAtStop || runsDespiteNeed) return `stopped: ${formatBlockerDetail(stop, advice)}`;
    return `stopped: ${shortCause(stop)}; see ${advice.commands.explain(advice.argument())}`;
  }

  if (blocker === undefined) return undefined;
  if (state === 'rolling' && ordinaryWaits.includes(blocker.code)) return undefined;
  return `waiting: ${formatBlockerDetail(blocker, advice)}`;
}

function findUnresolvedFailure({ nodes, poolStatus }: ConductorPlan): Blocker | undefined {
  const failure = findFailure(
    poolStatus,
    (nodeName) => nodes.find(({ name }) => name === nodeName)?.blocker,
  );
  if (failure === undefined || isBeingResolved(poolStatus, failure)) return undefined;
  return failure;
}

/**
 * Whether a blocker only waits for the first result of a check or hook. Every node does that for a
 * moment, so it is not logged.
 */
export const awaitsFirstResult = ({ code, about }: Pick<Blocker, 'code' | 'about'>): boolean =>
  code === 'CHECK_PENDING' || about?.awaitsFirstResult === true;
