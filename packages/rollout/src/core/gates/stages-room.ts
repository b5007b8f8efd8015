// The stages that decide how many nodes may start now (`room`), and which. For the nodes that we
// select, stages.ts runs them in this order:
//
// 1. `countRoom` gives the ordinary room.
// 2. If there is none, `allowRepairs`, `allowCountedNodes` and `allowWorkloadTrial` may make room
//    for certain nodes only (`restrictedTo`). The first one that makes room wins.
// 3. `awaitBetterCanary` takes nodes out of the queue (`applyGate`), unless step 2 has applied.
// 4. `preferTrialNodes` moves some of the remaining nodes ahead (`trialNodes`), and excludes none.
//
// So a node may be picked if no gate has taken it out, and `restrictedTo` is unset or includes it.
import { isReady, nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { isCanaryNext, needsNextCanary } from '../proof/canaries.js';
import { createCanaryTrialTest, movesPodsThatFailed } from '../proof/trial.js';
import { createWorkloadTrialTest } from '../proof/workload-trial.js';
import type { StartContext } from '../types.js';
import { maximumParallelFixes, takesFix } from './fixes.js';
import { countAllowedStarts } from './policy.js';
import { applyGate, eligibleNodes, type NodeGate, type Queue } from './queue.js';
import { blockerFor, hasSomethingToFix } from './table.js';

/**
 * - `free`: the limit lets another node become unavailable.
 * - `usedUp`: only a node that counts against the limit already may start.
 * - `noneMayStart`: not even that one may. The limit is exceeded, or the state of the pool forbids
 *   any start (`noNodeMayStart` in starts.ts).
 */
type SlotState = 'free' | 'usedUp' | 'noneMayStart';

function slotState({ freeSlots }: Queue): SlotState {
  if (freeSlots > 0) return 'free';
  return freeSlots === 0 ? 'usedUp' : 'noneMayStart';
}

/** Unless the pool is blocked, as many nodes may start as both the limit and the policy allow. */
export function countRoom(queue: Queue, observation: Observation): Partial<Queue> {
  if (queue.selectionBlocker !== undefined) return { room: 0 };
  return { room: Math.min(queue.freeSlots, countAllowedStarts(observation)) };
}

/**
 * Lets repairs start when no other node may. A repair is one of two kinds of update:
 *
 * - While an unhealthy node or a failing workload blocks the pool, it is a fix: an update that may
 *   end that problem, such as that of the unhealthy node itself (`takesFix`).
 * - Otherwise it is another update of a node that its last one has left behind (`isLeftBehind`).
 *
 * A repair waits neither for that problem, nor for the pods of the last wave, nor for the slot that
 * its node uses itself.
 */
export function allowRepairs(queue: Queue, observation: Observation): Partial<Queue> {
  if (queue.room > 0 || slotState(queue) === 'noneMayStart') return {};

  // Both kinds pass only the gates for a `fix`, which ignore the problem. So while there is one,
  // being left behind is not enough: such a node could get the very version that is stopped.
  const isRepair = hasSomethingToFix(observation) ? takesFix : isLeftBehind;
  const hasFreeSlot = slotState(queue) === 'free';
  const repairs = queue.nodes.filter(
    (member) =>
      isRepair(observation, member) &&
      (hasFreeSlot || usesSlotAlready(observation.context, member)),
  );
  if (repairs.length === 0 || blockerFor('fix', observation) !== undefined) return {};

  const slots = hasFreeSlot ? queue.freeSlots : repairs.length;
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
  // Something else keeps such a node out of service, such as a startup taint.
  const isReadyAndUncordoned = isReady(node) && node.spec?.unschedulable !== true;
  const isOutOfServiceOtherwise = !isWorking && isReadyAndUncordoned;
  if (isOutOfServiceOtherwise) return true;

  // For a node that is cordoned or not Ready, being out of service is not enough. `isCounted` also
  // requires that the other unavailable nodes leave it a slot.
  return isCounted?.(node) ?? false;
}

/**
 * If the limit is used up, lets the nodes start that count against it without being updated. A node
 * is not counted twice.
 */
export function allowCountedNodes(queue: Queue, observation: Observation): Partial<Queue> {
  const { isCounted } = observation.context;
  if (isCounted === undefined || queue.room > 0 || slotState(queue) !== 'usedUp') return {};

  const counted = queue.nodes.filter(({ node }) => isCounted(node));
  if (counted.length === 0 || blockerFor('next', observation) !== undefined) return {};

  return { restrictedTo: counted, room: Math.min(counted.length, countAllowedStarts(observation)) };
}

/**
 * Lets one node be drained to try a workload, if a slot is free but no node may be updated. That
 * node is not updated, so it waits neither for the end of a stop nor for a soak.
 */
export function allowWorkloadTrial(queue: Queue, observation: Observation): Partial<Queue> {
  if (queue.room > 0 || slotState(queue) !== 'free') return {};

  const triesWorkload = createWorkloadTrialTest(
    observation.context,
    observation.progress,
    observation,
  );
  if (triesWorkload === undefined) return {};
  if (blockerFor('workloadTrial', observation) !== undefined) return {};

  const drainable = queue.nodes.filter(
    (member) => triesWorkload(member.name) && !takesFix(observation, member),
  );
  if (drainable.length === 0) return {};

  return { restrictedTo: drainable, room: 1, isWorkloadTrial: true };
}

/** If the next node becomes a canary, skips the nodes that should wait for a better one. */
export function awaitBetterCanary(queue: Queue, observation: Observation): Partial<Queue> {
  const { realPool, nodeNamed } = observation.context;
  const isOrdinaryStart = queue.room > 0 && queue.restrictedTo === undefined;
  if (realPool === undefined || !isOrdinaryStart || !isCanaryNext(observation)) return {};

  return applyGate(queue, (node) => {
    // A node that an earlier update has left with a problem does not wait.
    const name = nameOf(node);
    if (observation.tracks.has(name)) return undefined;

    return realPool.notYetCanary(nodeNamed(name)!);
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
    ({ name, node }) => movesPodsThatFailed(context, observation, name) && !context.isBlocked(node),
  );
  const preferred = best.length > 0 ? best : trialNodes;
  return { room: 1, trialNodes: new Set(preferred.map(({ node }) => node)) };
}

/** Counts how many of the nodes that users have selected may start. */
export function countRoomForUsers(queue: Queue, observation: Observation): Partial<Queue> {
  const gate = createUserSelectionGate(observation);
  if (queue.nodes.every(({ node }) => gate(node) !== undefined)) return { room: 0 };

  // This limits only fixes, although it caps the whole queue: it is finite only while the version
  // is stopped, and then the gate refuses every other node.
  const roomForFixes = maximumParallelFixes(observation);

  // After a fault, the next node is updated alone, whoever has selected it.
  const roomAfterFault = needsNextCanary(observation) ? 1 - queue.pickedEarlier.length : Infinity;

  return { room: Math.min(queue.room, roomForFixes, roomAfterFault) };
}

/** Applies the gates of table.ts that remain even for a node that a user has selected. */
export function allowUserSelection(queue: Queue, observation: Observation): Partial<Queue> {
  return applyGate(queue, createUserSelectionGate(observation));
}

function createUserSelectionGate(observation: Observation): NodeGate {
  const blockerForFixes = blockerFor('byUserFix', observation);
  const blockerForOthers = blockerFor('byUser', observation);
  return (node) => {
    const member = observation.context.nodeNamed(nameOf(node))!;
    return takesFix(observation, member) ? blockerForFixes : blockerForOthers;
  };
}
