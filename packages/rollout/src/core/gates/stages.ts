// The stages that decide which waiting nodes start next. Each stage reads the queue and returns
// what it changes. Only checks and hooks come after them.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import type { Observation } from '../observation.js';
import { asPolicyBlocker } from '../outcome.js';
import { countMissingCanaries } from '../proof/canaries.js';
import type { StartContext } from '../types.js';
import { closeForJobs } from './closing.js';
import { followTurns, waitsForJobs, yieldTurns } from './closing-turns.js';
import { podMarkGate, userRequestGate, zoneGate } from './gates.js';
import { neighbourBlocker } from './neighbours.js';
import { currentZone } from './order.js';
import { podHoldStart } from './pod-marks.js';
import {
  applyGate,
  collectUnavailable,
  createQueueSorter,
  eligibleNodes,
  type Queue,
} from './queue.js';
import {
  awaitEtcdAgreement,
  explainControlPlaneWaits,
  putWorkersFirst,
} from './stages-control-plane.js';
import { pickNodes, restartLostNodes } from './stages-pick.js';
import {
  allowCountedNodes,
  allowRepairs,
  allowUserSelection,
  allowWorkloadTrial,
  awaitBetterCanary,
  countRoom,
  preferTrialNodes,
} from './stages-room.js';
import { stageFirst } from './staging.js';
import { canaryPlaces } from './staging-canaries.js';
import { windowTurns } from './window-turns.js';

/**
 * @param driverView the pool as the driver sees it. In `observation.context`, a node with an
 *   unreleased slot counts as updating or failed instead.
 */
export type Stage = (
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
) => Partial<Queue>;

/** The stages for the nodes that we select, in order. */
export const stages: readonly Stage[] = [
  // Which nodes wait for a user?
  applyUserRequests,
  awaitEtcdAgreement,

  // How many nodes may start, and of which kind?
  countRoom,
  allowRepairs,
  allowCountedNodes,
  allowWorkloadTrial,
  awaitBetterCanary,
  preferTrialNodes,

  // Whose turn is it?
  restoreTurns,
  applyZonesAndCanaryPlaces,
  applyNeighbourRules,
  applyPodMarks,
  applyWindows,
  putWorkersFirst,
  restartLostNodes,
  pickNodes,

  // What do the picked nodes and their peers still wait for?
  awaitStaging,
  awaitJobs,
  explainControlPlaneWaits,
];

/** Fewer stages apply to a node that a user has selected, because the user has chosen its time. */
export const stagesForUserSelection: readonly Stage[] = [
  applyUserRequests,
  applyNeighbourRules,
  allowUserSelection,
  restartLostNodes,
  pickNodes,
  awaitStaging,
  explainControlPlaneWaits,
];

/** Skips the nodes that a user holds or has set aside. */
function applyUserRequests(queue: Queue, { context }: Observation): Partial<Queue> {
  return applyGate(queue, (node) => userRequestGate(node, context));
}

/** Reads from the record which nodes were closed to new pods, and still have their turn. */
function restoreTurns(queue: Queue, { context, progress }: Observation): Partial<Queue> {
  return { turns: followTurns(context, progress, queue.nodes, queue.selectionBlocker) };
}

/**
 * Skips the nodes of other zones, and those that wait for a canary that has begun to stage.
 *
 * The zone is chosen among the nodes that need not wait for such a canary. And if only repairs may
 * start, a canary that is not one of them is ignored. Otherwise the canary and the other nodes
 * would wait for each other.
 */
function applyZonesAndCanaryPlaces(
  queue: Queue,
  { context, progress }: Observation,
): Partial<Queue> {
  const candidates = eligibleNodes(queue);
  const places = canaryPlaces(context, candidates, countMissingCanaries(context, progress));

  const listZoneCandidates = () => candidates.filter(({ node }) => places.gate(node) === undefined);
  const zone = currentZone(context, progress, listZoneCandidates);

  return {
    ...applyGate(queue, (node) => zoneGate(node, zone) ?? places.gate(node)),
    stagingPlaces: places.left,
    stored: { zone },
  };
}

/** Skips the nodes that must not be unavailable together with those that already are. */
function applyNeighbourRules(
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
): Partial<Queue> {
  const { policy, podsOn, now, unavailableNodes, gates: callerGates = [] } = driverView;
  const unavailable = collectUnavailable(queue, observation, driverView);
  if (unavailable.size === 0) return {};

  // For the nodes that we select, the caller's gates have already seen the nodes whose marks show
  // them as unavailable.
  const hasFurtherNodes = unavailable.size > (unavailableNodes?.size ?? 0);
  const gates = hasFurtherNodes || queue.hasManualSelection ? callerGates : [];
  if (policy.maxUnavailablePer === undefined && gates.length === 0) return {};

  const rules = { policy, gates, podsOn, now };
  return applyGate(queue, (node) => {
    const blocker = neighbourBlocker(rules, node, unavailable);
    return blocker === undefined ? undefined : asPolicyBlocker(blocker);
  });
}

/**
 * Skips the nodes with do-not-disturb pods until the timeout that they share has passed. A node
 * whose marked pods are all jobs stays in the queue: `awaitJobs` gives it a timeout of its own.
 */
function applyPodMarks(queue: Queue, { context, progress }: Observation): Partial<Queue> {
  // Each zone gets a new timeout.
  const { zone } = queue.stored;
  const storedSince = zone === progress.zone ? progress.podHoldSince : undefined;
  const podHoldSince = podHoldStart(context, eligibleNodes(queue), storedSince, queue.room);

  const gate = (node: Node) =>
    waitsForJobs(context, queue.turns, node) ? undefined : podMarkGate(context, node, podHoldSince);
  return { ...applyGate(queue, gate), stored: { zone, podHoldSince } };
}

/**
 * Finds the nodes that have to wait for a later window, because their pods take long to stop.
 *
 * These nodes stay in the queue. A job that finishes needs no grace period, so its node is closed
 * to new pods whether it fits the window or not.
 */
function applyWindows(queue: Queue, { context, progress }: Observation): Partial<Queue> {
  const { room } = queue;
  const { fitting, late, firstInWindow, blocker, lateSince } = windowTurns(
    context,
    progress,
    eligibleNodes(queue),
  );

  // While the whole pool is blocked, the waits of single nodes are not reported.
  const isPoolBlocked = queue.selectionBlocker !== undefined && room <= 0;
  const reportsLateNodes = late.size > 0 && !isPoolBlocked;

  return {
    late,
    firstInWindow,
    turns: yieldTurns(context, queue.turns, { fitting, late, room }),
    skipped: reportsLateNodes ? new Map([...queue.skipped, ...late]) : queue.skipped,
    blocker,
    lateSince: (started) => lateSince(room, started),
  };
}

/** Keeps back the picked nodes that have to stage their update first. */
function awaitStaging(queue: Queue, observation: Observation): Partial<Queue> {
  // The node of a workload trial is only drained, so it has nothing to stage.
  if (queue.isWorkloadTrial === true) return {};

  const { context } = observation;
  const { picked, waits, toAsk } = stageFirst(context, {
    picked: queue.picked,
    candidates: queue.reregistered.length > 0 ? [] : eligibleNodes(queue),
    inOrder: createQueueSorter(queue, observation),
    places: queue.stagingPlaces,
    freeSlots: queue.hasManualSelection ? queue.freeSlots : context.freeSlots,
    blocker: queue.selectionBlocker,
  });

  const [firstWait] = waits.values();
  const stagingBlocker = picked.length === 0 ? firstWait : undefined;
  return {
    picked,
    staging: waits,
    toStage: toAsk.map(nameOf),
    skipped: waits.size === 0 ? queue.skipped : new Map([...queue.skipped, ...waits]),
    blocker: queue.blocker ?? stagingBlocker,
  };
}

/** Closes the picked nodes that run marked jobs to new pods, instead of starting them. */
function awaitJobs(queue: Queue, { context }: Observation): Partial<Queue> {
  const closing = closeForJobs(context, queue.turns, {
    candidates: queue.nodes,
    chosen: queue.picked,
    room: queue.room,
    late: queue.late,
    blocker: queue.selectionBlocker,
  });

  // A node that waits for both its jobs and its staging reports the staging.
  const skipped =
    closing.skipped.size === 0
      ? queue.skipped
      : new Map([...queue.skipped, ...closing.skipped, ...queue.staging]);

  return {
    // A node that waits for a later window was only picked to be closed.
    picked: closing.picked.filter(({ name }) => !queue.late.has(name)),
    skipped,
    blocker: closing.blocker ?? queue.blocker,
    stored: { ...queue.stored, closed: closing.closed },
  };
}
