// One step of the simulated clock: nodes come back, others start, and surplus nodes are removed.
// Between two steps, the clock jumps to the next time at which something can happen. Times are in
// milliseconds.
import { isReady } from '../../objects/helpers.js';
import { listClosingTimes } from '../gates/closing.js';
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
 * Brings back the nodes that are due at `time`, and decides which nodes start. The caller has to
 * start them.
 */
export function advanceTo(pool: SimulatedPool, time: number): ClockStep {
  pool.setTime(time);
  const hasJoined = joinNewNodes(pool, time);
  const hasEndedMinReadyWait = endMinReadyWaits(pool, time);

  // Releasing a node takes several plans, so whatever else happens at the same time comes first.
  const finished = hasJoined || hasEndedMinReadyWait ? [] : finishDueUpdates(pool, time);

  // For its group's limit, a node is back only once the record says so. That is one step later.
  const unrecorded = finished.filter(
    ({ hasTarget, group }) => hasTarget && group.limit !== undefined,
  );

  const surplus = findSurplus(pool);
  const starts = decideAutomaticStarts(pool, surplus, unrecorded);
  pool.setProgress(starts.progress);

  const start = [...decideManualStarts(pool), ...starts.start];
  if (start.length > 0 || unrecorded.length > 0) return { ...starts, start, hasChanged: true };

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

/** Returns the nodes that have come back. */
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
    ...pool.updateEnds.values(),
    ...pool.minReadyEnds.values(),
    pool.capacity.hasJoiningNodes() ? pool.joinTime : never,
    findEndOfWait(pool.selectionBlocker(), time),
    findEndOfWait(pool.userSelectionBlocker(), time),
    pool.waits.findNextEnd(time, withHolds),
  );
}
