import type { Node } from '@gardener-inplace/api';
import { holdsSlot, type NodeState } from '@gardener-inplace/node-state';
import { hasAttemptEndedSinceClaim } from '@gardener-inplace/node-state/internal';
import { conductedSince } from '../../node/other-programs.js';
import { lastUpdateTimes } from '../../node/history.js';
import { endOfDelay } from '../../node/load-balancers.js';
import { isHealthyNode, startingTaint } from '../../node/taints.js';
import { isReady } from '../../objects/helpers.js';
import { minute, timestamp } from '../../objects/time.js';
import type { NodeFacts, RolloutNode, UpdateState } from '../node.js';
import type { RolloutPool, Removal } from '../types.js';

export const hasSlotInPool = (
  { slots }: Pick<RolloutPool, 'slots'>,
  { name }: NodeFacts,
): boolean => slots.has(name);

/** Without a target, a pause would leave the node waiting with its slot. */
export const needsSlot = (pool: RolloutPool, member: RolloutNode): boolean =>
  member.target !== undefined &&
  !member.isUpdated &&
  !member.isGoing &&
  !member.isLeaving &&
  !hasSlotInPool(pool, member);

/** Whether no update is at work on the node. A drain after an attempt is that of a retry. */
const isUntouched = ({ phase, marks }: NodeState): boolean =>
  phase === 'Draining' ? !hasAttemptEndedSinceClaim(marks) : !holdsSlot(phase);

/**
 * A node that leaves was removed on purpose only if it is the tracked one, is ready, and no update
 * is at work on it.
 */
export const classifyDeparture = (node: Node, state: NodeState, uid: string): Removal =>
  (node.metadata?.uid ?? '') === uid && isReady(node) && isUntouched(state)
    ? 'intended'
    : 'unexplained';

/** Whether the node is compared with a baseline after its uncordon. */
export const isCompared = ({ record }: Pick<RolloutPool, 'record'>, { name }: NodeFacts): boolean =>
  record?.progress?.baselines?.[
    record.progress.tracked?.find((track) => track.name === name)?.baseline ?? -1
  ]?.node !== undefined;

/**
 * Whether an updated node may be uncordoned. Only the comparison can tell whether a problem is new.
 */
export const isFitForRelease = (pool: Pick<RolloutPool, 'record'>, facts: NodeFacts): boolean =>
  isHealthyNode(facts.node, facts.settings.problemConditions) ||
  (facts.isReady && isCompared(pool, facts));

export const isTracked = ({ record }: Pick<RolloutPool, 'record'>, { name }: NodeFacts): boolean =>
  record?.progress?.tracked?.some((track) => track.name === name) === true;

/** When our drain of the node began. */
export const drainStartOf = ({ selection, node, marks }: NodeFacts): string | undefined =>
  selection === 'handed-over' ? conductedSince(node) : marks.claim?.since;

/**
 * When the first pod may be evicted in a drain that began at `since`, in milliseconds. Its timeouts
 * count from there.
 */
export function earliestEvictionTime(facts: NodeFacts, since: string, time: number): number {
  const begun = Date.parse(since);
  // A node that is down does not wait.
  return Math.max(begun, Math.min(endOfDelay(facts.node) ?? begun, time));
}

/**
 * A node is back a little after its agent reports success. This bound keeps a controller's downtime
 * out of the measured time.
 */
const returnAllowance = 5 * minute;

/** How far a node is that we claim ourselves, by its marks and its slot. */
function deriveUpdateState(
  pool: Pick<RolloutPool, 'slots' | 'record'>,
  facts: NodeFacts,
): UpdateState {
  const { name, node, marks, phase } = facts;
  if (facts.isGoing) return { state: 'leaving' };
  if (phase === 'Failed') return { state: 'failed' };
  // A node that has registered again does not inherit the slot of the earlier Node with its name.
  if (pool.slots.get(name)?.uid === (node.metadata?.uid ?? '')) {
    return {
      state: 'updating',
      isUntouched: isUntouched(facts),
      isReturning: phase === 'Succeeded' && !isFitForRelease(pool, facts),
    };
  }
  if (!facts.isUpdated) return { state: facts.isLeaving ? 'leaving' : 'waiting' };
  // It was given back, and has the version by other means. The record must see it wait, or it would
  // count as a canary or as a success.
  const isGivenBack =
    phase === 'Candidate' &&
    pool.record?.progress?.tracked?.some(
      (track) => track.name === name && track.state === 'updating',
    );
  if (isGivenBack === true) return { state: 'waiting' };
  const isRunning = pool.record?.progress?.running.some((entry) => entry.name === name) === true;
  if (isRunning && startingTaint(node) !== undefined) {
    return { state: 'updating', isReturning: true };
  }
  const times = isRunning ? lastUpdateTimes(marks) : undefined;
  const isEndKnown =
    times !== undefined && times.ended > times.begun && times.ended < Date.UTC(9999, 0);
  const endedAt = isEndKnown ? timestamp(times.ended + returnAllowance) : undefined;
  const isOfThisRollout =
    facts.wasOnlyDrained !== true && marks.lastUpdate?.startsWith(`${facts.target}@`);
  return { state: 'done', hasSuccess: true, isOfThisRollout, endedAt };
}

/** Completes the facts that a driver has just read. It takes the object over. */
export const withUpdateState = <F extends NodeFacts>(
  pool: Pick<RolloutPool, 'slots' | 'record'>,
  facts: F,
): F & UpdateState => Object.assign(facts, deriveUpdateState(pool, facts));
