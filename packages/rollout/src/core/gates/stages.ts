// The stages that decide which waiting nodes start next. Each stage reads the queue and returns
// the fields that it replaces. Only checks and hooks come after them. queue.ts explains the fields.
//
// A node with jobs gets a turn before it starts: it is closed to new pods, so that the jobs can
// finish. holding-pods.ts says for which pods a node waits.
import { nameOf } from '../../objects/helpers.js';
import { awaitsUserSelection } from '../node.js';
import type { Observation } from '../observation.js';
import { countMissingCanaries } from '../proof/canaries.js';
import type { StartContext } from '../types.js';
import { yieldTurns } from './closing-turns.js';
import { userRequestGate, zoneGate } from './gates.js';
import { neighbourBlocker } from './neighbours.js';
import { currentZone } from './order.js';
import {
  applyGate,
  collectUnavailable,
  createQueueSorter,
  eligibleNodes,
  type Queue,
  store,
} from './queue.js';
import {
  awaitEtcdAgreement,
  explainControlPlaneWaits,
  putWorkersFirst,
} from './stages-control-plane.js';
import { pickNodes, restartLostNodes } from './stages-pick.js';
import {
  awaitJobs,
  awaitServices,
  findHeldSurplus,
  restoreTurns,
  shareJobTimeout,
  skipLongWaits,
  yieldToOtherPools,
} from './stages-pods.js';
import {
  allowCountedNodes,
  allowRepairs,
  allowUserSelection,
  allowWorkloadTrial,
  awaitBetterCanary,
  countRoom,
  countRoomForUsers,
  preferTrialNodes,
} from './stages-room.js';
import { stageFirst } from './staging.js';
import { canaryPlaces } from './staging-canaries.js';
import { windowTurns } from './window-turns.js';

/**
 * A stage reads the pool from `observation.context`, where a degraded or lost node that keeps its
 * slot counts as updating or failed, and one that is set aside may count as waiting.
 *
 * @param driverView the same pool without those changes, so only `nodes` and `nodeNamed` differ. A
 *   stage needs it only to see such a node as the driver does.
 */
export type Stage = (
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
) => Partial<Queue>;

/**
 * The stages for the nodes that we select, in order. A stage that reads a field must come after
 * those that set it, or it silently gets the default of `createQueue` in next-nodes.ts. The notes
 * name these fields, apart from `nodes`, `skipped`, `room` and `restrictedTo`, which most use.
 */
export const stages: readonly Stage[] = [
  // Which nodes wait for a user?
  applyUserRequests,
  awaitEtcdAgreement, // Comes before `restoreTurns`, and so sees no `turns`.

  // How many nodes may start, and of which kind? `room` and `restrictedTo` are final after these.
  countRoom,
  allowRepairs,
  allowCountedNodes,
  allowWorkloadTrial, // Sets `isWorkloadTrial`.
  awaitBetterCanary,
  preferTrialNodes, // Sets `trialNodes`.

  // Whose turn is it?
  restoreTurns, // Sets `turns`.
  shareJobTimeout,
  skipLongWaits, // Changes `turns`. Comes early, so that such a node keeps no zone waiting.
  yieldToOtherPools, // Changes `turns`.
  applyZonesAndCanaryPlaces, // Sets `stored.zone`, `stagingPlaces`.
  applyNeighbourRules,
  awaitServices, // Reads `stored.zone`. Changes `turns`.
  findLateNodes, // Changes `turns`. Sets `late`, `firstInWindow`, `windowBlocker`.
  putWorkersFirst, // Reads `turns`, `late`.
  restartLostNodes, // Reads `turns`. Sets `reregistered`.
  pickNodes, // Reads `reregistered`, `turns`, `late`, `firstInWindow`, `trialNodes`. Sets `picked`.

  // Which of the picked nodes cannot start yet? Each of these takes nodes out of `picked`.
  // `awaitStaging` also sorts nodes, by the same fields as `pickNodes`.
  awaitStaging, // Reads `isWorkloadTrial`, `stagingPlaces`, `reregistered`. Sets `staging`.
  awaitJobs, // Reads `turns`, `late`, `staging`. Sets `stored.closed`.
  unpickLateNodes, // Reads `late`.

  // What are users told?
  explainControlPlaneWaits, // Reads `turns`, `picked`, `stored.closed`.
  chooseNodeWaitBlocker, // Reads the blockers of `findLateNodes`, `awaitStaging` and `awaitJobs`.
];

/**
 * Fewer stages apply to a node that a user has selected, because the user has chosen its time. The
 * fields of the others keep their defaults: no node is late, and `stagingPlaces` is unlimited.
 */
export const stagesForUserSelection: readonly Stage[] = [
  applyUserRequests,
  leaveUnselectedNodes,
  countRoomForUsers,
  restoreTurns,
  shareJobTimeout,
  skipLongWaits,
  yieldToOtherPools,
  applyNeighbourRules,
  awaitServices,
  allowUserSelection, // Comes late, so that a passing problem does not restart the waits for pods.
  restartLostNodes,
  pickNodes,
  awaitStaging,
  awaitJobs,
  explainControlPlaneWaits,
];

/** A node that no user has selected is not in line, and so waits for no pod yet. */
function leaveUnselectedNodes({ nodes }: Queue): Partial<Queue> {
  return { nodes: nodes.filter((member) => !awaitsUserSelection(member)) };
}

/** Skips the nodes that a user holds or has set aside. */
function applyUserRequests(queue: Queue, { context }: Observation): Partial<Queue> {
  return applyGate(queue, (node) => userRequestGate(node, context));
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
    ...store(queue, { zone }),
    stagingPlaces: places.left,
  };
}

/** Skips the nodes that must not be unavailable together with those that already are. */
function applyNeighbourRules(
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
): Partial<Queue> {
  const { policy, podsOn, now, unavailableNodes, gates: callerGates } = driverView;
  const unavailable = collectUnavailable(queue, observation, driverView);
  if (unavailable.size === 0) return {};

  // gates.ts has already asked the caller's gates, given `unavailableNodes`. For the nodes that we
  // select, they are asked again only if that list lacks a node, such as one that is degraded.
  const hasUnlistedNode = [...unavailable.keys()].some((name) => !unavailableNodes.has(name));
  const asksCallerGates = hasUnlistedNode || queue.hasManualSelection;
  const gates = asksCallerGates ? callerGates : [];
  if (policy.maxUnavailablePer === undefined && gates.length === 0) return {};

  const rules = { policy, gates, podsOn, now };
  return applyGate(queue, (node) => {
    return neighbourBlocker(rules, node, unavailable);
  });
}

/**
 * Finds the nodes that have to wait for a later window, because their pods take long to stop.
 *
 * Such a node is reported in `skipped`, but stays in `nodes`. If it has jobs, it may be picked so
 * that `awaitJobs` closes it, because a job that finishes needs no grace period. `unpickLateNodes`
 * keeps it from starting.
 */
function findLateNodes(queue: Queue, { context, progress }: Observation): Partial<Queue> {
  const { room } = queue;
  const { fitting, late, firstInWindow, blocker, decideLateSince } = windowTurns(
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
    windowBlocker: blocker,
    decideLateSince: (started) => decideLateSince(room, started),
  };
}

/**
 * Keeps back the picked nodes that have to stage their update first, and chooses further nodes to
 * stage ahead of their turn.
 */
function awaitStaging(queue: Queue, observation: Observation): Partial<Queue> {
  // The node of a workload trial is only drained, so it has nothing to stage.
  if (queue.isWorkloadTrial === true) return {};

  const { context } = observation;

  // While a lost node restarts, `pickNodes` picks no other node, and none stages ahead either.
  const isLostNodeRestarting = queue.reregistered.length > 0;

  // This bounds how many nodes stage ahead. Users have their own limit, which their queue has. For
  // our nodes it is the driver's count, from which `queue.freeSlots` differs by also taking off the
  // slots of degraded or lost nodes that the driver has overlooked.
  const freeSlots = queue.hasManualSelection ? queue.freeSlots : context.freeSlots;

  const { picked, waits, toAsk } = stageFirst(context, {
    picked: queue.picked,
    candidates: isLostNodeRestarting ? [] : eligibleNodes(queue),
    inOrder: createQueueSorter(queue, observation),
    places: queue.stagingPlaces,
    freeSlots,
    blocker: queue.selectionBlocker,
  });

  const [firstWait] = waits.values();
  return {
    picked,
    staging: waits,
    toStage: toAsk.map(nameOf),
    skipped: waits.size === 0 ? queue.skipped : new Map([...queue.skipped, ...waits]),
    stagingBlocker: picked.length === 0 ? firstWait : undefined,
  };
}

/** A node that waits for a later window was only picked to be closed, and must not start. */
function unpickLateNodes({ picked, late }: Queue): Partial<Queue> {
  return { picked: picked.filter(({ name }) => !late.has(name)) };
}

/**
 * Chooses the one wait of single nodes that the pool shows. A `selectionBlocker` is about the whole
 * pool instead, and starts.ts shows it first.
 */
function chooseNodeWaitBlocker(queue: Queue, { context }: Observation): Partial<Queue> {
  const blocker = queue.jobsBlocker ?? queue.windowBlocker ?? queue.stagingBlocker;
  return { nodeWaitBlocker: blocker ?? findHeldSurplus(queue, context) };
}
