import { durationText, groupBy } from '@gardener-inplace/api/helpers';
import type { Blocker, ConductorNode, ConductorPlan, RolloutForecast } from '@gardener-inplace/rollout';
import { timeText } from '@gardener-inplace/rollout/policy';
import { wrap } from '../help/help.js';
import { type Advice, detailOf } from '../output/advice.js';
import { outsideCommands } from '../output/advised-commands.js';
import { table } from '../output/block.js';
import { progressBar } from '../output/live-view.js';
import { shorten } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { textOf } from '../output/text.js';

export interface Progress {
  readonly pool: string;
  readonly plan: ConductorPlan;
  readonly advice: Advice;
  readonly forecast: Pick<RolloutForecast, 'endsAt' | 'left'> | undefined;
  readonly now: string;
  readonly timeZone?: string | undefined;
}

const doneOf = (nodes: readonly ConductorNode[]): number => nodes.filter(({ state }) => state === 'done').length;

/** @example '3 of 12 nodes up to date, 2 away (limit 2), 1 failed' */
export function countsOf({ nodes, maxUnavailable }: ConductorPlan): string {
  const failed = nodes.filter(({ state }) => state === 'failed').length;
  const [held = 0, aside = 0] = ['HELD', 'SET_ASIDE'].map((code) => nodes.filter(({ blocker }) => blocker?.code === code).length);
  return [
    `${doneOf(nodes)} of ${counted(nodes.length, 'node')} up to date`,
    `${nodes.filter(({ isAway }) => isAway).length} away (limit ${maxUnavailable})`,
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(held > 0 ? [`${held} held`] : []),
    ...(aside > 0 ? [`${aside} set aside`] : []),
  ].join(', ');
}

/** One line, or none if no further node will be updated. */
export function expectedEnd({ forecast, now, timeZone }: Progress): readonly string[] {
  if (forecast?.endsAt === undefined) return [];
  const end = Math.max(Date.parse(forecast.endsAt), Date.parse(now));
  const except = forecast.left.length === 0 ? '' : `, excluding ${counted(forecast.left.length, 'node')}`;
  const toTheMinute = timeText(new Date(end), timeZone).replace(/(?<=T\d\d:\d\d):[\d.]+/, '');
  return [`expected end ${toTheMinute} (in ${durationText(end - Date.parse(now))})${except}`];
}

/** Waiting for a slot, a canary or the current wave is what a healthy rollout does. */
export const waitOf = ({ state, blocker }: ConductorPlan, advice: Advice): string | undefined =>
  blocker === undefined ||
  (state === 'rolling' && ['NO_FREE_SLOT', 'CANARY_UPDATING', 'WAVE_UPDATING', 'NODES_SKIPPED'].includes(blocker.code))
    ? undefined
    : `${state === 'stopped' ? 'stopped' : 'waiting'}: ${detailOf(blocker, advice)}`;

/** Every node waits a moment for its first answers, which is worth no line in a log. Only the cause tells that from a failure. */
export const awaitsAnswer = ({ code, cause }: Pick<Blocker, 'code' | 'cause'>): boolean =>
  code === 'CHECK_PENDING' || /(checks wait for hook [\w.-]+|\(no answer yet\))$/.test(cause);

/** Why a node is skipped, unless it is merely not its turn. */
export const skipOf = ({ name, state, blocker }: ConductorNode, advice: Advice): string | undefined =>
  state !== 'waiting' || blocker?.code === 'OTHER_ZONE_FIRST' || blocker?.code === 'BUDGET_IN_USE'
    ? undefined
    : blocker && detailOf(blocker, advice, [name]);

/** The view for a terminal of this size. It lists only the nodes that need attention, failures first. */
export function progressView(progress: Progress, height: number, width: number): string {
  const { pool, plan, advice } = progress;
  const zones = [...groupBy(plan.nodes, ({ zone }) => zone ?? '<none>')].map(([zone, nodes]) => `${zone} ${doneOf(nodes)}/${nodes.length}`);
  const wait = waitOf(plan, advice);
  const head = [
    `${pool} ${progressBar(doneOf(plan.nodes), plan.nodes.length, 40)}`,
    countsOf(plan),
    ...(zones.length > 1 ? [`zones: ${zones.sort().join(', ')}`] : []),
    ...expectedEnd(progress),
    ...(wait === undefined ? [] : wrap(wait, Math.max(20, width), outsideCommands)),
  ];
  const rank = ({ state, isAway }: ConductorNode): number => (state === 'failed' ? 0 : isAway ? 1 : 2);
  const notable = plan.nodes.filter((node) => node.isAway || skipOf(node, advice) !== undefined).sort((a, b) => rank(a) - rank(b));
  const shown = notable.slice(0, Math.max(0, height - head.length - 3));
  const rows = shown.map((node) => rowOf(node, progress));
  const more = notable.length > shown.length ? `and ${notable.length - shown.length} more; see ${advice.commands.status(pool)}\n` : '';
  return textOf([head, ...(rows.length > 0 ? [table(['NODE', 'STATE', 'FOR', 'NOTE'], rows)] : [])]) + more;
}

function rowOf(node: ConductorNode, { plan, now, advice }: Progress): readonly string[] {
  const slot = plan.record?.slots.find((each) => each.node === node.name);
  const origin = slot?.foreignRound === undefined ? '-' : 'selected by someone else';
  const age = slot === undefined ? '-' : durationText(Date.parse(now) - Date.parse(slot.startedAt));
  return [node.name, node.state, age, skipOf(node, advice) ?? shorten(node.detail ?? (slot?.isCanary ? 'canary' : origin))];
}
