// Follows the turns that closing.ts has given to nodes with jobs: whether a node keeps its turn,
// when it is closed to new pods, and until when it waits for its jobs.
//
// A turn's `since` is when the node is closed. While that time is in the future, the node is open.
import type { Node } from '@gardener-inplace/api';
import { closedBy } from '../../node/closed.js';
import { hasTrait, needsManualAction, type Blocker } from '../../objects/blocker.js';
import { countWhere, nameOf } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { ClosedNode, RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { endOfHolds, hasJobs, listJobs } from './holding-pods.js';
import { turnLengthOf } from './long-waits.js';
import { readWindows, windowWait } from './window.js';

/** The nodes whose turn has come, by name. */
export type Turns = ReadonlyMap<string, ClosedNode>;

/** The part of the queue that decides who keeps a turn. */
interface Line {
  /** The waiting nodes that are neither held nor set aside. */
  readonly nodes: readonly RolloutNode[];
  /** Why no node of the pool may start. */
  readonly selectionBlocker: Blocker | undefined;
  readonly freeSlots: number;
}

/** Returns the stored turns that go on, each with the time at which its node is closed. */
export function followTurns(context: StartContext, progress: RolloutProgress, line: Line): Turns {
  const { nodes: wanted, selectionBlocker: poolBlocker } = line;
  const { closed = [] } = progress;
  const turns = new Map<string, ClosedNode>();
  if (closed.length === 0 || waitsForUser(context, line)) return turns;

  const wantedByName = new Map(wanted.map((member) => [nameOf(member.node), member]));
  for (const turn of closed) {
    const member = wantedByName.get(turn.name);
    if (member === undefined || isBlockedAndCordoned(context, member.node)) continue;

    turns.set(turn.name, rescheduleTurn(context, progress, { turn, member }, poolBlocker));
  }
  return turns;
}

/** No node stays closed while the rollout cannot go on without a user. */
function waitsForUser(
  { realPool, nodes }: StartContext,
  { selectionBlocker: poolBlocker, freeSlots }: Line,
): boolean {
  // `awaitsUser` is about the state of the pool, and `poolBlocker` about its policy and its health.
  if (realPool?.awaitsUser === true) return true;
  if (poolBlocker !== undefined && needsManualAction(poolBlocker)) return true;

  // A failed node keeps its slot until a user acts.
  return freeSlots <= 0 && nodes.some(({ state }) => state === 'failed');
}

/** Such a node loses its turn. For example, a user has cordoned it, and the policy skips it. */
function isBlockedAndCordoned({ isBlocked }: StartContext, node: Node): boolean {
  return isBlocked(node) && node.spec?.unschedulable === true;
}

/** Decides from when the node is closed. Until a time in the future, it takes pods again. */
function rescheduleTurn(
  context: StartContext,
  progress: RolloutProgress,
  { turn, member }: { readonly turn: ClosedNode; readonly member: RolloutNode },
  poolBlocker: Blocker | undefined,
): ClosedNode {
  const { time, now } = context;
  const { name } = turn;
  const isOpen = !isDueToClose(turn, time);
  if (isOpen && isScheduled(poolBlocker)) return turn;

  // A node may need a later window than the pool, because its pods have long grace periods. A job
  // that finishes uses no grace period, so that counts only once the jobs have had their time.
  const ignoresOwnWindow = isScheduled(poolBlocker) || isTurnRunning(context, turn);
  const wait = ignoresOwnWindow ? poolBlocker : windowWait(readWindows(context, progress), member);

  // During a long wait, the node takes pods. It is closed again early enough for them to finish,
  // because a window may be shorter than a job.
  if (isScheduled(wait)) {
    const closesAt = Date.parse(wait.until) - turnLengthOf(context, progress);
    if (closesAt > time) return { name, since: timestamp(closesAt) };
  }

  // The node was opened for a wait that is now over, or ends sooner than expected.
  if (isOpen) return { name, since: now };

  // A process may have died before it set the taint. The jobs then get their whole timeout.
  const restartsWait = doesMissingTaintRestartWait(context) && closedBy(member.node) === undefined;
  return restartsWait ? { ...turn, since: now } : turn;
}

function doesMissingTaintRestartWait({ kind, realPool }: StartContext): boolean {
  if (kind.missingTaintRestartsWait === 'after a gap') return realPool?.isAfterGap === true;
  return kind.missingTaintRestartsWait === 'always';
}

/** Whether the time has come from which the node has to be closed. */
export function isDueToClose({ since }: ClosedNode, time: number): boolean {
  return Date.parse(since) <= time;
}

/** Whether the blocker says when the next node can start. */
export function isScheduled(
  blocker: Blocker | undefined,
): blocker is Blocker & { readonly until: string } {
  return blocker?.until !== undefined && hasTrait(blocker, 'scheduled');
}

/** Whether the node is closed, and still waits for its jobs. */
function isTurnRunning(context: StartContext, turn: ClosedNode): boolean {
  return isDueToClose(turn, context.time) && hasTimeLeft(context, turn);
}

/** Whether the node's jobs may still take time to finish. */
export function hasTimeLeft(context: StartContext, turn: ClosedNode): boolean {
  return context.time < jobDeadline(context, turn);
}

/**
 * Returns until when a node waits for its jobs. That wait begins when the node is closed.
 * `Infinity` means that it has no limit.
 */
export function jobDeadline(context: StartContext, { name, since }: ClosedNode): number {
  const { node } = context.nodeNamed(name)!;
  return endOfHolds(listJobs(context, node), since);
}

/** What the windows say about the waiting nodes, and how many nodes may start. */
interface Demand {
  /** The nodes that the windows let start now. */
  readonly fitting: readonly RolloutNode[];
  /** The nodes that wait for a later window, by name. */
  readonly late: ReadonlyMap<string, Blocker>;
  readonly room: number;
}

/** Drops the turns that only wait for a later window, if other nodes need their slots. */
export function yieldTurns(
  context: StartContext,
  turns: Turns,
  { fitting, late, room }: Demand,
): Turns {
  if (turns.size === 0) return turns;

  const otherNodes = countWhere(
    fitting,
    ({ node }) => !context.isBlocked(node) && !turns.has(nameOf(node)),
  );
  const couldOtherNodeStart = room > 0 && otherNodes > 0;
  const hasRoomForAll = otherNodes + turns.size <= room;
  if (!couldOtherNodeStart || hasRoomForAll) return turns;

  return new Map(
    [...turns].filter(([name, turn]) => !late.has(name) || isTurnRunning(context, turn)),
  );
}

/** Whether the node has a turn, or needs one before it starts. */
export function waitsForJobs(context: StartContext, turns: Turns, node: Node): boolean {
  return turns.has(nameOf(node)) || hasJobs(context, node);
}
