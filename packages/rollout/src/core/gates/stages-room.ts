// The stages that decide how many nodes may start now (`room`), and whether only certain nodes may
// (`restrictedTo`). They have the exceptions by which a node starts although the pool is blocked or
// has no free slot. stages.ts has their order.
//
// An exception applies only while `room` is not positive, so the first one that makes room wins.
// With a `freeSlots` of zero, a node that is unavailable already may start. Below zero, none may.
import type { Node } from '@gardener-inplace/api';
import { isReady, nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { asPolicyBlocker } from '../outcome.js';
import { isCanaryNext, needsNextCanary } from '../proof/canaries.js';
import { createCanaryTrialTest, movesPodsThatFailed } from '../proof/trial.js';
import { createWorkloadTrialTest } from '../proof/workload-trial.js';
import type { StartContext } from '../types.js';
import { maximumParallelFixes, takesFix } from './fixes.js';
import { countAllowedStarts } from './policy.js';
import { applyGate, eligibleNodes, type Queue } from './queue.js';
import { blockerFor, hasSomethingToFix } from './table.js';

/** Unless the pool is blocked, as many nodes may start as both the limit and the policy allow. */
export function countRoom(queue: Queue, observation: Observation): Partial<Queue> {
  if (queue.selectionBlocker !== undefined) return { room: 0 };
  return { room: Math.min(queue.freeSlots, countAllowedStarts(observation)) };
}

/**
 * Lets repairs start when no other node may.
 *
 * Only another update helps a node that the last version broke. So that node waits neither for the
 * pods that it lost nor for the slot that it uses itself, and a fix does not wait for the problem
 * that it may end.
 */
export function allowRepairs(
  { nodes, freeSlots, room }: Queue,
  observation: Observation,
  driverView: StartContext,
): Partial<Queue> {
  if (room > 0 || freeSlots < 0) return {};

  const needsRepair = hasSomethingToFix(observation) ? takesFix : isLeftBehind;
  const hasFreeSlot = freeSlots > 0;
  const repairs = nodes.filter(
    (member) =>
      needsRepair(observation, member) && (hasFreeSlot || usesSlotAlready(driverView, member)),
  );
  if (repairs.length === 0 || blockerFor('fix', observation) !== undefined) return {};

  const slots = hasFreeSlot ? freeSlots : repairs.length;
  return {
    restrictedTo: repairs,
    room: Math.min(slots, countAllowedStarts(observation), maximumParallelFixes(observation)),
  };
}

/**
 * Whether the record says that the node needs another update: the pool has got a new target since
 * its last one, or it is still degraded from that.
 */
function isLeftBehind({ tracks }: Observation, { node }: RolloutNode): boolean {
  return tracks.get(nameOf(node))?.state === 'waiting';
}

/** Whether a waiting node counts against the limit already, so that it needs no free slot. */
function usesSlotAlready({ isCounted }: StartContext, { node, isWorking }: RolloutNode): boolean {
  // The limit counts every node that is not `isWorking`. If it is Ready and uncordoned all the
  // same, something else keeps it out of service, such as a startup taint.
  const isReadyAndUncordoned = isReady(node) && node.spec?.unschedulable !== true;
  if (!isWorking && isReadyAndUncordoned) return true;
  return isCounted?.(node) ?? false;
}

/**
 * If the limit is used up, lets the nodes start that count against it without being updated. A node
 * is not counted twice.
 */
export function allowCountedNodes(
  { nodes, freeSlots, room }: Queue,
  observation: Observation,
  { isCounted }: StartContext,
): Partial<Queue> {
  if (isCounted === undefined || room > 0 || freeSlots !== 0) return {};

  const counted = nodes.filter(({ node }) => isCounted(node));
  if (counted.length === 0 || blockerFor('next', observation) !== undefined) return {};

  return { restrictedTo: counted, room: Math.min(counted.length, countAllowedStarts(observation)) };
}

/**
 * Lets one node be drained to try a workload, if a slot is free but no node may be updated. That
 * node is not updated, so it waits neither for the end of a stop nor for a soak.
 */
export function allowWorkloadTrial(
  { nodes, freeSlots, room }: Queue,
  observation: Observation,
): Partial<Queue> {
  if (room > 0 || freeSlots <= 0) return {};

  const triesWorkload = createWorkloadTrialTest(
    observation.context,
    observation.progress,
    observation,
  );
  if (triesWorkload === undefined) return {};
  if (blockerFor('workloadTrial', observation) !== undefined) return {};

  const trialNodes = nodes.filter(
    (member) => triesWorkload(member.name) && !takesFix(observation, member),
  );
  if (trialNodes.length === 0) return {};

  return { restrictedTo: trialNodes, room: 1, isWorkloadTrial: true };
}

/** If the next node becomes a canary, skips the nodes that should wait for a better one. */
export function awaitBetterCanary(
  queue: Queue,
  observation: Observation,
  { notYetCanary, nodeNamed }: StartContext,
): Partial<Queue> {
  const isOrdinaryStart = queue.room > 0 && queue.restrictedTo.length === 0;
  if (notYetCanary === undefined || !isOrdinaryStart || !isCanaryNext(observation)) return {};

  return applyGate(queue, (node) => {
    // A node that an earlier update has left with a problem does not wait.
    const name = nameOf(node);
    if (observation.tracks.has(name)) return undefined;

    const blocker = notYetCanary(nodeNamed(name)!);
    return blocker === undefined ? undefined : asPolicyBlocker(blocker);
  });
}

/** If a trial is due, a node whose pods can try the canaries goes first, and alone. */
export function preferTrialNodes(queue: Queue, observation: Observation): Partial<Queue> {
  if (queue.room <= 0) return {};

  const { context, progress } = observation;
  const triesCanary = createCanaryTrialTest(context, progress, observation);
  if (triesCanary === undefined) return {};

  const trialNodes = eligibleNodes(queue).filter(({ name }) => triesCanary(name));
  if (trialNodes.length === 0) return {};

  // The best trial moves a workload that has failed before.
  const best = trialNodes.filter(
    ({ name, node }) =>
      movesPodsThatFailed(context, observation, name) && !context.isBlocked?.(node),
  );
  const preferred = best.length > 0 ? best : trialNodes;
  return { room: 1, trialNodes: new Set(preferred.map(({ node }) => node)) };
}

/** Applies the gates of table.ts that remain even for a node that a user has selected. */
export function allowUserSelection(queue: Queue, observation: Observation): Partial<Queue> {
  const blockerForFixes = blockerFor('byUserFix', observation);
  const blockerForOthers = blockerFor('byUser', observation);
  const gate = (node: Node) => {
    const member = observation.context.nodeNamed(nameOf(node))!;
    return takesFix(observation, member) ? blockerForFixes : blockerForOthers;
  };

  // After a fault, the next node is updated alone, whoever has selected it.
  const roomAfterFault = needsNextCanary(observation) ? 1 - queue.pickedEarlier.length : Infinity;

  return {
    ...applyGate(queue, gate),
    room: Math.min(queue.room, maximumParallelFixes(observation), roomAfterFault),
  };
}
