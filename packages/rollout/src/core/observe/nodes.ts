// Reads how far a single node has come, from its marks, its slot and the pool's record. Drivers use
// this to complete their `RolloutNode`s, and gates and steps share its questions about a node.
import type { Node } from '@gardener-inplace/api';
import type { NodeState } from '@gardener-inplace/node-state';
import { hasAttemptEndedSinceClaim, holdsSlot } from '@gardener-inplace/node-state/internal';
import { lastUpdateTimes } from '../../node/history.js';
import { loadBalancerDelayEnd } from '../../node/load-balancers.js';
import { conductedSince } from '../../node/other-programs.js';
import { findStartupTaint, isHealthyNode } from '../../node/taints.js';
import { isReady } from '../../objects/helpers.js';
import { farFuture, minute, timestamp } from '../../objects/time.js';
import type { NodeFacts, RolloutNode, UpdateState } from '../node.js';
import type { Removal, RolloutPool } from '../types.js';

type PoolWithRecord = Pick<RolloutPool, 'record'>;
type PoolWithSlots = Pick<RolloutPool, 'slots' | 'record'>;

/**
 * A node returns to service a little after its agent reports success. At most this much is added to
 * the update's duration, so that a controller's downtime is not measured.
 */
const returnAllowance = 5 * minute;

/** Adds the state of the update to the facts that a driver has just read. It modifies `facts`. */
export function withUpdateState<F extends NodeFacts>(
  pool: PoolWithSlots,
  facts: F,
): F & UpdateState {
  return Object.assign(facts, deriveUpdateState(pool, facts));
}

/** Returns the state of a node that we claim ourselves. A conductor derives its own. */
function deriveUpdateState(pool: PoolWithSlots, facts: NodeFacts): UpdateState {
  if (facts.isBeingDeleted) return { state: 'leaving' };
  if (facts.phase === 'Failed') return { state: 'failed' };

  // A node that has registered again does not inherit the slot of the earlier Node with its name.
  const hasOwnSlot = pool.slots.get(facts.name)?.uid === uidOf(facts);
  if (hasOwnSlot) {
    const isReturning = facts.phase === 'Succeeded' && !isFitForRelease(pool, facts);
    return { state: 'updating', runsOldVersion: isUntouched(facts), isReturning };
  }

  if (!facts.isUpdated) return { state: facts.isLeaving ? 'leaving' : 'waiting' };

  // A node whose drain we have canceled may have got the version by other means. The record must
  // see it wait, or it would count as a canary or as a success.
  if (wasJustGivenBack(pool, facts)) return { state: 'waiting' };

  return deriveStateAfterRelease(pool, facts);
}

/**
 * Whether no update is at work on the host: the node's phase holds no slot, or the node is in its
 * first drain. A drain after an attempt belongs to a retry, and that attempt may have changed the
 * host.
 */
function isUntouched({ phase, marks }: NodeState): boolean {
  return phase === 'Draining' ? !hasAttemptEndedSinceClaim(marks) : !holdsSlot(phase);
}

/** Whether the node is a candidate again, while the record still tracks its update. */
function wasJustGivenBack({ record }: PoolWithRecord, { name, phase }: NodeFacts): boolean {
  if (phase !== 'Candidate') return false;
  const tracked = record?.progress?.tracked ?? [];
  return tracked.some((track) => track.name === name && track.state === 'updating');
}

/** Returns the state of a node that has the pool's target, and no slot. */
function deriveStateAfterRelease({ record }: PoolWithRecord, facts: NodeFacts): UpdateState {
  const { name, node, marks } = facts;
  const isRecordedAsRunning = record?.progress?.running.some((entry) => entry.name === name);

  // The update is over only when the node takes pods again.
  if (isRecordedAsRunning && findStartupTaint(node) !== undefined) {
    return { state: 'updating', isReturning: true };
  }

  // `lastUpdate` has the form `TARGET@TIME`.
  const isOfThisRollout =
    facts.wasOnlyDrained !== true && marks.lastUpdate?.startsWith(`${facts.target}@`);
  const endedAt = isRecordedAsRunning ? latestReturnTime(facts) : undefined;
  return { state: 'done', hasSuccess: true, isOfThisRollout, endedAt };
}

/** Returns by when the node was back from its last update, if its marks show that update's end. */
function latestReturnTime({ marks }: NodeFacts): string | undefined {
  const times = lastUpdateTimes(marks);
  if (times === undefined) return undefined;

  // A host can report any time.
  const isEndKnown = times.ended > times.begun && times.ended < farFuture;
  return isEndKnown ? timestamp(times.ended + returnAllowance) : undefined;
}

/** The UID as slots and tracks store it, which is empty if the Node has none. */
export function uidOf({ node }: Pick<NodeFacts, 'node'>): string {
  return node.metadata?.uid ?? '';
}

export function hasSlotInPool({ slots }: Pick<RolloutPool, 'slots'>, { name }: NodeFacts): boolean {
  return slots.has(name);
}

/** Whether the node needs the update, stays in the pool, and has no slot yet. */
export function needsSlot(pool: RolloutPool, member: RolloutNode): boolean {
  // If a node without a target got a slot, a pause would leave it waiting with that slot.
  if (member.target === undefined) return false;

  const staysInPool = !member.isBeingDeleted && !member.isLeaving;
  return staysInPool && !member.isUpdated && !hasSlotInPool(pool, member);
}

export function isTracked({ record }: PoolWithRecord, { name }: NodeFacts): boolean {
  return record?.progress?.tracked?.some((track) => track.name === name) === true;
}

/** Whether the node is compared with a baseline after its uncordon. */
export function hasNodeBaseline({ record }: PoolWithRecord, { name }: NodeFacts): boolean {
  const progress = record?.progress;
  const index = progress?.tracked?.find((track) => track.name === name)?.baseline;
  return index !== undefined && progress?.baselines?.[index]?.node !== undefined;
}

/** Whether an updated node may be uncordoned. */
export function isFitForRelease(pool: PoolWithRecord, facts: NodeFacts): boolean {
  if (isHealthyNode(facts.node, facts.settings.problemConditions)) return true;

  // Only the comparison can tell whether a problem is new, so a compared node need only be ready.
  return facts.isReady && hasNodeBaseline(pool, facts);
}

/**
 * A node that leaves was removed on purpose only if it is the tracked one, is ready, and no update
 * is at work on it.
 */
export function classifyDeparture(node: Node, state: NodeState, trackedUid: string): Removal {
  const isTrackedNode = uidOf({ node }) === trackedUid;
  return isTrackedNode && isReady(node) && isUntouched(state) ? 'intended' : 'unexplained';
}

/** When our drain of the node began. */
export function drainStartOf({ selection, node, marks }: NodeFacts): string | undefined {
  return selection === 'handed-over' ? conductedSince(node) : marks.claim?.since;
}

/**
 * When the first pod may be evicted in a drain that began at `since`, in milliseconds. The drain's
 * timeouts count from there.
 */
export function earliestEvictionTime(facts: NodeFacts, since: string, time: number): number {
  const drainStart = Date.parse(since);
  const delayEnd = loadBalancerDelayEnd(facts.node) ?? drainStart;

  // A node that is down does not wait for load balancers, so its drain may be running although
  // that delay has not ended yet.
  return Math.max(drainStart, Math.min(delayEnd, time));
}
