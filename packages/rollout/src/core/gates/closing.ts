// Jobs keep landing on a node that takes pods, so waiting for them would never end. When the turn
// of such a node comes, it is closed to new pods instead of started. It stays a waiting node: no
// deadline of an update runs, and it has to pass every gate again to be drained.
//
// To close a node is to taint it `NoSchedule`. A job is a pod that the node waits for, and whose
// hold ends by itself. A turn is the node's entry in the record's `closed`. It uses a slot, unless
// the node is to be removed, and lasts until the node starts or loses it.
import type { Node } from '@gardener-inplace/api';
import { isUnlimited } from '../../drain/pod-holds.js';
import { closedBy } from '../../node/closed.js';
import { waitHelp } from '../../objects/blocker-codes.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { byName, listed, nameOf } from '../../objects/helpers.js';
import { formatTime, minute, timestamp } from '../../objects/time.js';
import { hasRunningUpdate, type RolloutNode } from '../node.js';
import type { ClosedNode, RolloutProgress } from '../record/progress.js';
import type { Track } from '../record/track.js';
import type { StartContext } from '../types.js';
import {
  hasTimeLeft,
  isDueToClose,
  isScheduled,
  jobDeadline,
  type Turns,
  waitsForJobs,
} from './closing-turns.js';
import { describeHoldingPod, hasJobs, listJobs } from './holding-pods.js';

/**
 * How long a node stays closed while something else keeps it from starting. That may be a pod which
 * fits nowhere but on this node.
 */
const stuckTurnTimeout = 60 * minute;

/** What the earlier stages have decided. */
interface Choice {
  /** The nodes that have passed the gates for single nodes. */
  readonly candidates: readonly RolloutNode[];
  /** Those that were picked to fill the `room`. Nodes with a turn come before ordinary ones. */
  readonly chosen: readonly Track[];
  /** How many nodes may start now. */
  readonly room: number;
  /** The candidates that wait for a later window. */
  readonly late: ReadonlyMap<string, Blocker>;
  /** Why no node of the pool may start. */
  readonly blocker: Blocker | undefined;
}

interface Closing {
  /** The chosen nodes that have a slot, and no pod to wait for. */
  readonly picked: readonly Track[];
  /** The turns to store. */
  readonly closed: RolloutProgress['closed'];
  /** The nodes that wait for their jobs or for their turn, by name. */
  readonly skipped: ReadonlyMap<string, Blocker>;
  /** Set if closed nodes are why nothing starts. */
  readonly blocker: Blocker | undefined;
}

/** Who has a turn or a slot after this plan. */
interface Allotment {
  /** The turns that go on and those that begin, sorted by name. */
  readonly closed: readonly ClosedNode[];
  /** The chosen nodes that get a slot, either to start or to be closed. */
  readonly withSlot: readonly string[];
  /** The nodes that were not chosen, but whose turn uses a slot all the same. */
  readonly unchosenWithTurn: readonly string[];
}

/** Closes the chosen nodes that run jobs, and lets the others through. */
export function closeForJobs(context: StartContext, turns: Turns, choice: Choice): Closing {
  const { candidates, chosen, room } = choice;
  const withJobs = candidates
    .filter(({ node }) => waitsForJobs(context, turns, node))
    .map(({ node }) => node);
  if (turns.size === 0 && withJobs.length === 0) {
    return { picked: chosen, closed: undefined, skipped: new Map(), blocker: undefined };
  }

  const surplus = findSurplusNodes(context, withJobs, choice);
  const { closed, withSlot, unchosenWithTurn } = allotTurns(context, turns, choice, surplus);

  const unfinished = closed.filter((turn) => hasTimeLeft(context, turn));
  const waits: Turns = new Map(unfinished.map((turn) => [turn.name, turn]));
  const picked = chosen.filter(({ name }) => withSlot.includes(name) && !waits.has(name));

  const waitingChosen = chosen.map(({ name }) => name).filter((name) => waits.has(name));
  const slotHolders = [...unchosenWithTurn, ...waitingChosen].sort();
  const isRoomUnused = room > 0 && picked.length === 0;

  return {
    picked,
    closed: closed.length > 0 ? closed : undefined,
    skipped: explainWaits(context, withJobs, { earlierTurns: turns, waits, withSlot }),
    blocker: isRoomUnused && slotHolders.length > 0 ? turnBlocker(slotHolders) : undefined,
  };
}

/**
 * Finds the nodes that are removed instead of updated. Their jobs are waited for in the same way,
 * but the pool can spare these nodes without a slot.
 */
function findSurplusNodes(
  { freeSlots, isSurplus }: StartContext,
  nodes: readonly Node[],
  { blocker }: Choice,
): readonly string[] {
  // No free slot is needed, but a negative number means that no node of the pool may go.
  const mayNodesGo = blocker === undefined && freeSlots >= 0;
  if (!mayNodesGo) return [];

  return nodes.filter((node) => isSurplus(node)).map(nameOf);
}

/**
 * Keeps the earlier turns and begins new ones. Each turn uses a slot, even while its node cannot
 * start, so the other chosen nodes share only the rest of the room.
 */
function allotTurns(
  context: StartContext,
  turns: Turns,
  choice: Choice,
  surplus: readonly string[],
): Allotment {
  const { nodeNamed, now } = context;
  const chosen = choice.chosen.map(({ name }) => name);
  const mayGoNow = new Set([...chosen, ...surplus]);
  const jobsOf = (name: string) => listJobs(context, nodeNamed(name)!.node);

  // A node that waits without a limit gives up its turn for one that can start at once.
  const canAnyStart = chosen.some((name) => jobsOf(name).length === 0);
  const givesWay = ({ name }: ClosedNode): boolean =>
    canAnyStart && !mayGoNow.has(name) && jobsOf(name).some(isUnlimited);
  const kept = keepTurns(context, turns, choice, mayGoNow).filter((turn) => !givesWay(turn));

  // A node that is not `isWorking`, such as a cordoned one, counts against the limit already.
  const unchosenWithTurn = kept
    .map(({ name }) => name)
    .filter((name) => !mayGoNow.has(name) && nodeNamed(name)!.isWorking);
  const chosenWithTurn = chosen.filter((name) => turns.has(name));
  const roomLeft = Math.max(0, choice.room - chosenWithTurn.length - unchosenWithTurn.length);
  const newcomers = chosen.filter((name) => !turns.has(name)).slice(0, roomLeft);

  const begun = [...newcomers, ...surplus]
    .filter((name) => !turns.has(name) && hasJobs(context, nodeNamed(name)!.node))
    .map((name) => ({ name, since: now }));

  return {
    closed: [...kept, ...begun].sort(byName),
    withSlot: [...chosenWithTurn, ...newcomers],
    unchosenWithTurn,
  };
}

/**
 * Drops the turns that have been stuck for too long, and notes since when the others are. A turn is
 * not stuck while another node is being updated, or while its node waits for a known time or only
 * for its jobs.
 *
 * @param mayGoNow the nodes that only their jobs could keep back
 */
function keepTurns(
  context: StartContext,
  turns: Turns,
  { blocker, late }: Choice,
  mayGoNow: ReadonlySet<string>,
): readonly ClosedNode[] {
  const isPoolMoving = isScheduled(blocker) || hasRunningUpdate(context);
  const isStuck = (turn: ClosedNode): boolean => {
    if (isPoolMoving || isScheduled(late.get(turn.name))) return false;

    const waitsOnlyForJobs = mayGoNow.has(turn.name) && hasTimeLeft(context, turn);
    return !waitsOnlyForJobs;
  };

  const kept: ClosedNode[] = [];
  for (const turn of turns.values()) {
    const { name, since, stuckSince = context.now } = turn;
    if (!isStuck(turn)) kept.push({ name, since });
    else if (context.time < stuckDeadline(stuckSince)) kept.push({ name, since, stuckSince });
  }
  return kept;
}

const stuckDeadline = (stuckSince: string): number => Date.parse(stuckSince) + stuckTurnTimeout;

interface WaitFacts extends Pick<Allotment, 'withSlot'> {
  /** The turns that began before this plan. */
  readonly earlierTurns: Turns;
  /** The turns after this plan whose jobs still have time. */
  readonly waits: Turns;
}

/** Gives a blocker to each node that waits for its jobs, or for its turn. */
function explainWaits(
  context: StartContext,
  withJobs: readonly Node[],
  { earlierTurns, waits, withSlot }: WaitFacts,
): ReadonlyMap<string, Blocker> {
  const awaitsTurn = (name: string): boolean => {
    // A stuck turn may have been dropped before its jobs have had their time.
    const earlierTurn = earlierTurns.get(name);
    if (earlierTurn !== undefined) return hasTimeLeft(context, earlierTurn);

    return !withSlot.includes(name);
  };

  const blockers = new Map<string, Blocker>();
  for (const node of withJobs) {
    const name = nameOf(node);
    const turn = waits.get(name);
    if (turn !== undefined) blockers.set(name, jobBlocker(context, node, turn));
    else if (awaitsTurn(name)) blockers.set(name, notYetClosedBlocker(context, node));
  }
  return blockers;
}

function jobBlocker(context: StartContext, node: Node, turn: ClosedNode): Blocker {
  const cause = describeFirstJob(context, node);
  const deadline = jobDeadline(context, turn);
  const until = deadline === Infinity ? undefined : timestamp(deadline);

  if (!isDueToClose(turn, context.time)) {
    const closesAt = formatTime(turn.since);
    const help = `the node takes pods until ${closesAt}, and is then tainted NoSchedule again`;
    return blocked('HELD_BY_POD', cause, { help, until });
  }

  const state = closedBy(node) === undefined ? 'is next' : 'is tainted NoSchedule';
  const end = until === undefined ? 'they have ended' : `${formatTime(until)} at most`;
  const help = `the node ${state}, and waits for its jobs until ${end}`;
  return blocked('HELD_BY_POD', cause, { help, until });
}

function notYetClosedBlocker(context: StartContext, node: Node): Blocker {
  const help = 'when its turn comes, the node is tainted NoSchedule so that its jobs can finish';
  return blocked('HELD_BY_POD', describeFirstJob(context, node), { help });
}

/** The node must have a job. */
const describeFirstJob = (context: StartContext, node: Node): string =>
  describeHoldingPod(listJobs(context, node)[0]!);

function turnBlocker(names: readonly string[]): Blocker {
  const cause = `it is the turn of ${listed(names, 3)}, where jobs may finish first`;
  return blocked('HELD_BY_POD', cause, { help: waitHelp });
}

/** Lists the nodes that should have the taint now. */
export function listClosedNodes(
  progress: RolloutProgress | undefined,
  now: string,
): readonly string[] {
  const turns = progress?.closed ?? [];
  return turns.filter((turn) => isDueToClose(turn, Date.parse(now))).map(({ name }) => name);
}

/** Lists when nodes will be closed or opened even if no object changes, in milliseconds. */
export function listClosingTimes(
  progress: RolloutProgress | undefined,
  time: number,
): readonly number[] {
  const nextChange = ({ since, stuckSince }: ClosedNode): number =>
    stuckSince === undefined ? Date.parse(since) : stuckDeadline(stuckSince);

  const turns = progress?.closed ?? [];
  return turns.map(nextChange).filter((changeTime) => changeTime > time);
}
