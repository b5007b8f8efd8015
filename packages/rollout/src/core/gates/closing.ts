// Jobs keep landing on a node that takes pods, so waiting for them would never end. When the turn
// of such a node comes, it is closed to new pods instead of started. It stays a waiting node: no
// deadline of an update runs, and it has to pass every gate again to be drained.
import type { Node } from '@gardener-inplace/api';
import { closedBy } from '../../node/closed.js';
import { blocked, hasTrait, needsManualAction } from '../../objects/blocker.js';
import { countWhere, listed, nameOf } from '../../objects/helpers.js';
import { minute, shownTime, timestamp } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { ClosedNode, RolloutProgress, Track } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { hasOnlyJobs, markCause, markEnd } from './pod-marks.js';
import { windowWait } from './window.js';

/**
 * How long a node stays closed while something else keeps it from starting. That may be a pod which
 * fits nowhere but on this node.
 */
const stuckTurnTimeout = 60 * minute;

/** The nodes whose turn has come, by name. */
export type Turns = ReadonlyMap<string, ClosedNode>;

/**
 * The stored turns that still hold. A node loses its turn when it is no longer wanted or the
 * rollout waits for a user.
 *
 * @param wanted the waiting nodes that are neither held nor set aside
 */
export function followTurns(
  context: StartContext,
  progress: RolloutProgress,
  wanted: readonly RolloutNode[],
  blocker: BlockerOfPolicy | undefined,
): Turns {
  const { nodes, freeSlots, isStopped, restartsOpenNodes, rules, time, now } = context;
  const { closed = [] } = progress;
  if (
    closed.length === 0 ||
    isStopped === true ||
    (blocker !== undefined && needsManualAction(blocker))
  ) {
    return new Map();
  }
  if (freeSlots <= 0 && nodes.some(({ state }) => state === 'failed')) return new Map();
  const byName = new Map(wanted.map((each) => [nameOf(each.node), each]));
  return new Map(
    closed.flatMap((turn): [string, ClosedNode][] => {
      const { name } = turn;
      const member = byName.get(name);
      if (
        member === undefined ||
        (context.isBlocked?.(member.node) && member.node.spec?.unschedulable === true)
      ) {
        return [];
      }
      if (!isDueToClose(turn, time) && isScheduled(blocker)) return [[name, turn]];
      // A job that ends needs no grace period, so the node's own window counts only once its jobs
      // have had their time.
      const wait =
        isScheduled(blocker) || isTurnRunning(context, turn)
          ? blocker
          : windowWait(context, progress, member);
      // During a long wait the node takes pods. It is closed again early enough for them to finish:
      // a window may be shorter than a job.
      const closesAt = isScheduled(wait) ? Date.parse(wait.until) - rules.podHold : -Infinity;
      if (closesAt > time) return [[name, { name, since: timestamp(closesAt) }]];
      if (!isDueToClose(turn, time)) return [[name, { name, since: now }]];
      return [
        [
          name,
          restartsOpenNodes === true && closedBy(member.node) === undefined
            ? { ...turn, since: now }
            : turn,
        ],
      ];
    }),
  );
}

const isScheduled = (
  blocker: BlockerOfPolicy | undefined,
): blocker is BlockerOfPolicy & { readonly until: string } =>
  blocker?.until !== undefined && hasTrait(blocker, 'scheduled');

const isDueToClose = ({ since }: ClosedNode, time: number): boolean => Date.parse(since) <= time;

const endOfTurn = (context: StartContext, { name, since }: ClosedNode): number =>
  Math.min(
    Date.parse(since) + context.rules.podHold,
    markEnd(context, context.nodeNamed(name)!.node),
  );

const isTurnRunning = (context: StartContext, turn: ClosedNode): boolean =>
  isDueToClose(turn, context.time) && context.time < endOfTurn(context, turn);

/**
 * The turns without those that only wait for a later window, if other nodes need their slots.
 *
 * @param fitting the nodes that the windows let start now
 */
export function yieldTurns(
  context: StartContext,
  turns: Turns,
  {
    fitting,
    late,
    room,
  }: { readonly fitting: readonly RolloutNode[] } & Pick<Choice, 'late' | 'room'>,
): Turns {
  const others =
    turns.size === 0
      ? 0
      : countWhere(fitting, ({ node }) => !context.isBlocked?.(node) && !turns.has(nameOf(node)));
  if (room <= 0 || others === 0 || others + turns.size <= room) return turns;
  return new Map(
    [...turns].filter(([name, turn]) => !late.has(name) || isTurnRunning(context, turn)),
  );
}

/**
 * Whether the node's marked pods are waited for here, and not by the timeout that the other marked
 * nodes share.
 */
export const waitsForJobs = (context: StartContext, turns: Turns, node: Node): boolean =>
  turns.has(nameOf(node)) || hasOnlyJobs(context, node);

interface Choice {
  /** The nodes that have passed the gates for single nodes. */
  readonly candidates: readonly RolloutNode[];
  /** Those that were chosen for the `room`, with the nodes of `turns` first. */
  readonly chosen: readonly Track[];
  readonly room: number;
  /** The candidates that wait for a later window. */
  readonly late: ReadonlyMap<string, BlockerOfPolicy>;
  /** Why no node of the pool may start. */
  readonly blocker: BlockerOfPolicy | undefined;
}

interface Closing {
  /** The chosen nodes that have no pod to wait for. */
  readonly picked: readonly Track[];
  readonly closed: RolloutProgress['closed'];
  readonly skipped: ReadonlyMap<string, BlockerOfPolicy>;
  /** Set if closed nodes are why nothing starts. */
  readonly blocker: BlockerOfPolicy | undefined;
}

/**
 * Closes the chosen nodes that run marked jobs, and lets the others through. Each turn uses a slot,
 * even while its node cannot start.
 */
export function closeForJobs(
  context: StartContext,
  turns: Turns,
  { candidates, chosen, room, late, blocker }: Choice,
): Closing {
  const { nodeNamed, time, now } = context;
  const withJobs = candidates.filter(({ node }) => waitsForJobs(context, turns, node));
  if (turns.size + withJobs.length === 0) {
    return { picked: chosen, closed: undefined, skipped: new Map(), blocker: undefined };
  }
  // The jobs of a node that is removed instead of updated are waited for in the same way, but the
  // pool can spare it without a slot.
  const mayGo = blocker === undefined && context.freeSlots >= 0;
  const surplus = withJobs
    .filter(({ node }) => mayGo && context.isSurplus?.(node) === true)
    .map(({ node }) => nameOf(node));
  const names = chosen.map(({ name }) => name);
  const offered = [...names, ...surplus];
  const turnEnd = (turn: ClosedNode): number => endOfTurn(context, turn);

  const isMoving = isScheduled(blocker) || context.nodes.some(({ state }) => state === 'updating');
  const kept = [...turns.values()].flatMap((turn): ClosedNode | [] => {
    const { name, since, stuckSince = now } = turn;
    if (
      isMoving ||
      isScheduled(late.get(name)) ||
      (offered.includes(name) && time < turnEnd(turn))
    ) {
      return { name, since };
    }
    return time < Date.parse(stuckSince) + stuckTurnTimeout ? { name, since, stuckSince } : [];
  });
  const idle = kept.filter(({ name }) => !offered.includes(name) && nodeNamed(name)!.isWorking);
  const returning = names.filter((name) => turns.has(name));
  const added = names
    .filter((name) => !turns.has(name))
    .slice(0, Math.max(0, room - returning.length - idle.length));
  const closing = [...added, ...surplus].filter(
    (name) => !turns.has(name) && hasOnlyJobs(context, nodeNamed(name)!.node),
  );
  const closed = [...kept, ...closing.map((name) => ({ name, since: now }))].sort((a, b) =>
    a.name < b.name ? -1 : 1,
  );

  const waits = new Map(
    closed.filter((turn) => time < turnEnd(turn)).map((turn) => [turn.name, turn]),
  );
  const isNext = (name: string): boolean =>
    (returning.includes(name) || added.includes(name)) && !waits.has(name);
  const picked = chosen.filter(({ name }) => isNext(name));
  const skipped = withJobs.flatMap(({ node }): [string, BlockerOfPolicy][] => {
    const name = nameOf(node);
    const turn = waits.get(nameOf(node));
    if (turn !== undefined) {
      return [[name, jobBlocker(context, node, turn, timestamp(turnEnd(turn)))]];
    }
    const help = 'when its turn comes, the node is tainted NoSchedule so that its jobs can finish';
    const isOver = turns.has(name) ? time >= turnEnd(turns.get(name)!) : isNext(name);
    return isOver ? [] : [[name, blocked('HELD_BY_POD', markCause(context, node), { help })]];
  });
  const holders = [
    ...idle.map(({ name }) => name),
    ...names.filter((name) => waits.has(name)),
  ].sort();
  return {
    picked,
    closed: closed.length > 0 ? closed : undefined,
    skipped: new Map(skipped),
    blocker:
      room > 0 && picked.length === 0 && holders.length > 0 ? turnBlocker(holders) : undefined,
  };
}

function jobBlocker(
  context: StartContext,
  node: Node,
  turn: ClosedNode,
  until: string,
): BlockerOfPolicy {
  const cause = markCause(context, node);
  if (!isDueToClose(turn, context.time)) {
    return blocked('HELD_BY_POD', cause, {
      help: `the node takes pods until ${shownTime(turn.since)}, and is then tainted NoSchedule again`,
      until,
    });
  }
  const state = closedBy(node) === undefined ? 'is next' : 'is tainted NoSchedule';
  return blocked('HELD_BY_POD', cause, {
    help: `the node ${state}, and waits for its do-not-disturb pods until ${shownTime(until)} at most`,
    until,
  });
}

const turnBlocker = (names: readonly string[]): BlockerOfPolicy =>
  blocked(
    'HELD_BY_POD',
    `it is the turn of ${listed(names, 3)}, where do-not-disturb pods may finish first`,
    { help: 'no action needed' },
  );

/** The nodes that are to have the taint. */
export const closedNames = (
  progress: RolloutProgress | undefined,
  now: string,
): readonly string[] =>
  progress?.closed?.filter((turn) => isDueToClose(turn, Date.parse(now))).map(({ name }) => name) ??
  [];

/** When nodes are closed or opened even if no object changes, in milliseconds. */
export const closingTimes = (
  progress: RolloutProgress | undefined,
  time: number,
): readonly number[] =>
  (progress?.closed ?? [])
    .map(({ since, stuckSince }) =>
      stuckSince === undefined ? Date.parse(since) : Date.parse(stuckSince) + stuckTurnTimeout,
    )
    .filter((each) => each > time);
