// One step of the simulated clock: updates end, others start, and surplus nodes are removed.
// Between two steps, the clock jumps to the next time at which something can happen. Times are in
// milliseconds.
import { isReady } from '../../objects/helpers.js';
import { listClosingTimes } from '../gates/closing.js';
import { listLongWaitTimes } from '../gates/long-waits.js';
import type { Starts } from '../outcome.js';
import { decideAutomaticStarts } from './automatic-starts.js';
import { decideManualStarts } from './manual-starts.js';
import type { SimulatedPool } from './pool.js';
import { isAutomatic, isBeingDeleted, type SimulatedNode } from './simulated-nodes.js';
import { findEndOfWait, findNextPolicyChange, never } from './wait-ends.js';

interface ClockStep extends Starts {
  /** The step has changed the pool, so another step is needed at the same time. */
  readonly hasChanged: boolean;
}

/**
 * Ends the updates that are due at `time`, and decides which nodes start. The caller has to
 * start them.
 */
export function advanceTo(pool: SimulatedPool, time: number): ClockStep {
  pool.setTime(time);
  const hasJoined = joinNewNodes(pool, time);
  const hasEndedMinReadyWait = endMinReadyWaits(pool, time);

  // In a cluster, it takes several plans to release an updated node. So if a node joins or a wait
  // ends at the same time, that gets a step of its own, and the updates end in a later one.
  const finished = hasJoined || hasEndedMinReadyWait ? [] : finishDueUpdates(pool, time);

  // A group's own limit counts an updated node until the record shows the end of its update. That
  // is one step later.
  const unrecorded = finished.filter(
    ({ hasTarget, group }) => hasTarget && group.limit !== undefined,
  );

  const surplus = findSurplus(pool);
  const starts = decideAutomaticStarts(pool, surplus, unrecorded);
  pool.setProgress(starts.progress);

  const start = [...decideManualStarts(pool), ...starts.start];
  if (start.length > 0 || unrecorded.length > 0) return { ...starts, start, hasChanged: true };

  // Surplus nodes are removed last, in a step in which no node starts or is `unrecorded`.
  const hasRemovedNodes = removeSurplus(pool, surplus, starts);
  return { ...starts, start, hasChanged: hasRemovedNodes };
}

/** Returns whether any node has joined. */
function joinNewNodes({ capacity, joinTime }: SimulatedPool, time: number): boolean {
  if (time < joinTime || !capacity.hasJoiningNodes()) return false;

  capacity.joinNewNodes();
  return true;
}

/** Returns whether any wait has ended. */
function endMinReadyWaits({ minReadyEnds }: SimulatedPool, time: number): boolean {
  const ended = [...minReadyEnds].filter(([, end]) => end <= time);
  for (const [name] of ended) minReadyEnds.delete(name);
  return ended.length > 0;
}

/** Returns the nodes whose updates have ended. */
function finishDueUpdates(pool: SimulatedPool, time: number): readonly SimulatedNode[] {
  const due = [...pool.updateEnds].filter(([, end]) => end <= time);
  return due.map(([name, end]) => pool.finishUpdate(name, end));
}

/** Lists the outdated nodes that are to be removed instead of updated. */
function findSurplus(pool: SimulatedPool): readonly SimulatedNode[] {
  // Nothing is removed from a pool whose objects cannot be trusted.
  if (pool.selectionBlocker()?.code === 'UNREADABLE') return [];
  return pool.capacity.listSurplus().filter(isAutomatic);
}

/** Returns whether any node was removed. */
function removeSurplus(
  pool: SimulatedPool,
  surplus: readonly SimulatedNode[],
  starts: Starts,
): boolean {
  let hasRemovedNodes = false;
  for (const member of surplus) {
    // The forecast cannot know when another program will delete a node, so that node stays.
    if (isBeingDeleted(member) || isKeptByPolicy(member, starts)) continue;

    const isOutOfService = member.state === 'failed' || member.isDown === true;
    if (isOutOfService || pool.capacity.canSpareNode()) {
      pool.removeNode(member.name);
      hasRemovedNodes = true;
    }
  }
  return hasRemovedNodes;
}

/**
 * With surge, the last outdated nodes are removed instead of updated. That evicts their pods too,
 * so holds and windows apply to a node that is ready.
 */
function isKeptByPolicy(member: SimulatedNode, { blocker, skipped }: Starts): boolean {
  const isReplacedBySurge = member.state === 'waiting' && member.group.surge > 0;
  if (!isReplacedBySurge || !isReady(member.node)) return false;
  return blocker !== undefined || skipped.has(member.name);
}

/** Returns the time of the next step, or `never` if the simulation is over. */
export function findNextTime(pool: SimulatedPool, step: Starts): number {
  // The clock does not wait for a hold alone. A node that is still held when all others are done
  // is reported as left, so that one long hold does not hide how long the rest takes.
  if (findNextEvent(pool, step, { withHolds: false }) === never) return never;
  return findNextEvent(pool, step, { withHolds: true });
}

function findNextEvent(
  pool: SimulatedPool,
  step: Starts,
  { withHolds }: { readonly withHolds: boolean },
): number {
  const { progress, time } = pool.context;
  return Math.min(
    findNextPolicyChange(step, withHolds),
    ...listClosingTimes(progress, time),
    ...listLongWaitTimes(pool.context, progress),
    ...pool.updateEnds.values(),
    ...pool.minReadyEnds.values(),
    pool.capacity.hasJoiningNodes() ? pool.joinTime : never,
    findEndOfWait(pool.selectionBlocker(), time),
    findEndOfWait(pool.userSelectionBlocker(), time),
    pool.waits.findNextEnd(time, withHolds),
  );
}
