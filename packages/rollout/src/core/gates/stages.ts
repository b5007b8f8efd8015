// The stages that waiting nodes go through, in order. Only checks and hooks come after them.
import type { Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { holdBlocker } from '../../node/hold.js';
import { isReady, nameOf } from '../../objects/helpers.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { createRoomCheck, newTrack } from '../observe/tracks.js';
import { isCanaryNext, missingCanaries, needsNextCanary } from '../proof/canaries.js';
import { dueWorkloadTrial, dueTrial, movesPodsThatFailed } from '../proof/trial.js';
import type { Track } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { closeForJobs, followTurns, waitsForJobs, yieldTurns } from './closing.js';
import { goesFirst, needsAgreement, oneControlPlaneNode } from './control-plane.js';
import { roomForFix, takesFix } from './fixes.js';
import { podMarkGate, requestGate, zoneGate } from './gates.js';
import { neighbourBlocker } from './neighbours.js';
import { currentZone, isLeftBehind, workersFirst } from './order.js';
import { podHoldStart } from './pod-marks.js';
import { countAllowedStarts } from './policy.js';
import {
  collectUnavailable,
  eligible,
  createQueueSorter,
  type NodeGate,
  emptyMap,
  type Queue,
  createQuorumGate,
  sift,
  tracksIn,
} from './queue.js';
import { canaryPlaces, stageFirst } from './staging.js';
import { blockerFor, hasSomethingToFix } from './table.js';
import { missesWindow, windowTurns } from './window.js';

/** @param given the pool as the driver sees it, without unreleased slots */
export type Stage = (queue: Queue, observation: Observation, given: StartContext) => Partial<Queue>;

export const stages: readonly Stage[] = [
  userRequests,
  etcdMembers,
  repairs,
  alreadyCounted,
  workloadTrial,
  canary,
  trial,
  turns,
  zones,
  neighbours,
  podMarks,
  timeWindows,
  soleControlPlane,
  restarts,
  pick,
  staging,
  jobs,
  controlPlanePeers,
];

/** A user has chosen the node and its time. */
export const stagesForUserSelection: readonly Stage[] = [
  userRequests,
  neighbours,
  chosen,
  restarts,
  pick,
  staging,
  controlPlanePeers,
];

function userRequests(queue: Queue, { context }: Observation) {
  return sift(queue, (node) => requestGate(node, context));
}

/**
 * Like a node that is held, one that waits for a user's agreement keeps no zone's turn and no
 * canary's place.
 */
function etcdMembers(queue: Queue, observation: Observation, given: StartContext) {
  if (given.controlPlane === undefined) return {};
  const quorum = createQuorumGate(queue, observation, given);
  return sift(queue, (node) =>
    needsAgreement(quorum(node)) && !given.isBlocked?.(node) ? quorum(node) : undefined,
  );
}

/**
 * The caller's gates have already been asked about the nodes whose marks show them as unavailable.
 */
function neighbours(queue: Queue, observation: Observation, given: StartContext) {
  const unavailable = collectUnavailable(queue, observation, given);
  const asked = {
    ...given,
    gates:
      unavailable.size > (given.away?.size ?? 0) || queue.hasManualSelection ? given.gates : [],
  };
  if (
    unavailable.size === 0 ||
    (given.policy.maxUnavailablePer === undefined && !asked.gates?.length)
  ) {
    return {};
  }
  return sift(
    queue,
    (node) => neighbourBlocker(asked, node, unavailable) as BlockerOfPolicy | undefined,
  );
}

/**
 * Only another update helps a node that the last version broke. So it waits neither for the pods
 * that it lost nor for its own slot, and a fix does not wait for what it may end.
 */
function repairs(
  { nodes, free, selectionBlocker }: Queue,
  observation: Observation,
  { isCounted }: StartContext,
) {
  const room = selectionBlocker === undefined ? Math.min(free, countAllowedStarts(observation)) : 0;
  if (room > 0 || free < 0) return { room };
  const hasSlot = ({ node, isWorking }: RolloutNode): boolean =>
    !isWorking && isReady(node) && node.spec?.unschedulable !== true;
  const isAnythingBroken = hasSomethingToFix(observation);
  const needsFix = (member: RolloutNode): boolean =>
    isAnythingBroken ? takesFix(observation, member) : isLeftBehind(observation, member.node);
  const repairable = nodes.filter(
    (each) => needsFix(each) && (free > 0 || hasSlot(each) || isCounted?.(each.node)),
  );
  if (repairable.length === 0 || blockerFor('fix', observation) !== undefined) return { room };
  return {
    only: repairable,
    room: Math.min(
      free || repairable.length,
      countAllowedStarts(observation),
      roomForFix(observation),
    ),
  };
}

/**
 * A node is not counted twice. If the limit is used up, those that use it without being updated may
 * start.
 */
function alreadyCounted(
  { nodes, free, room }: Queue,
  observation: Observation,
  { isCounted }: StartContext,
) {
  if (isCounted === undefined || room > 0 || free !== 0) return {};
  const countedNodes = nodes.filter(({ node }) => isCounted(node));
  if (countedNodes.length === 0 || blockerFor('next', observation) !== undefined) return {};
  return {
    only: countedNodes,
    room: Math.min(countedNodes.length, countAllowedStarts(observation)),
  };
}

function chosen(queue: Queue, observation: Observation) {
  const forFix = blockerFor('chosenFix', observation);
  const forOthers = blockerFor('chosen', observation);
  const gate: NodeGate = (node) =>
    takesFix(observation, observation.context.nodeNamed(nameOf(node))!) ? forFix : forOthers;
  const roomAfterFault = needsNextCanary(observation) ? 1 - queue.ahead.length : Infinity;
  return {
    ...sift(queue, gate),
    room: Math.min(queue.room, roomForFix(observation), roomAfterFault),
  };
}

/**
 * A node is drained alone to try a workload. It is not updated, so it waits neither for the end of
 * a stop nor for a soak.
 */
function workloadTrial({ nodes, free, room }: Queue, observation: Observation) {
  const isTrial =
    room <= 0 && free > 0
      ? dueWorkloadTrial(observation.context, observation.progress, observation)
      : undefined;
  if (isTrial === undefined || blockerFor('workloadTrial', observation) !== undefined) return {};
  const trialNodes = nodes.filter((each) => isTrial(each.name) && !takesFix(observation, each));
  return trialNodes.length === 0 ? {} : { only: trialNodes, room: 1, isWorkloadTrial: true };
}

/** A node that an earlier update has left with a problem does not wait for a better canary. */
function canary(queue: Queue, observation: Observation, { notYetCanary, nodeNamed }: StartContext) {
  if (
    notYetCanary === undefined ||
    queue.room <= 0 ||
    queue.only.length > 0 ||
    !isCanaryNext(observation)
  ) {
    return {};
  }
  const gate = (name: string) =>
    observation.tracks.has(name) ? undefined : notYetCanary(nodeNamed(name)!);
  return sift(queue, (node) => gate(nameOf(node)) as BlockerOfPolicy | undefined);
}

/** A node whose pods can try the canary goes first, and alone. */
function trial(queue: Queue, observation: Observation) {
  const isTrial =
    queue.room > 0 ? dueTrial(observation.context, observation.progress, observation) : undefined;
  const trialNodes =
    isTrial === undefined ? [] : eligible(queue).filter(({ name }) => isTrial(name));
  const best = trialNodes.filter(
    ({ name, node }) =>
      movesPodsThatFailed(observation.context, observation, name) &&
      !observation.context.isBlocked?.(node),
  );
  const loaded = new Set((best.length > 0 ? best : trialNodes).map(({ node }) => node));
  return loaded.size === 0 ? {} : { room: 1, loaded };
}

function turns({ nodes, selectionBlocker }: Queue, { context, progress }: Observation) {
  return { turns: followTurns(context, progress, nodes, selectionBlocker) };
}

/**
 * Canaries that have staged decide the zone and give way to repairs. Otherwise each would wait for
 * the other.
 */
function zones(queue: Queue, { context, progress }: Observation) {
  const canaries = canaryPlaces(context, eligible(queue), missingCanaries(context, progress));
  const zone = currentZone(context, progress, () =>
    eligible(queue).filter(({ node }) => canaries.gate(node) === undefined),
  );
  return {
    ...sift(queue, (node) => zoneGate(node, zone) ?? canaries.gate(node)),
    places: canaries.left,
    stored: { zone },
  };
}

function podMarks(queue: Queue, { context, progress }: Observation) {
  const { zone } = queue.stored;
  const podHoldSince = podHoldStart(
    context,
    eligible(queue),
    zone === progress.zone ? progress.podHoldSince : undefined,
    queue.room,
  );
  const gate: NodeGate = (node) =>
    waitsForJobs(context, queue.turns, node) ? undefined : podMarkGate(context, node, podHoldSince);
  return { ...sift(queue, gate), stored: { zone, podHoldSince } };
}

/**
 * A late node stays in the queue: jobs that finish need no grace period, so their node is closed to
 * new pods whether it fits the window or not.
 */
function timeWindows(queue: Queue, { context, progress }: Observation) {
  const { room, selectionBlocker, skipped } = queue;
  const byWindow = windowTurns(context, progress, eligible(queue));
  return {
    late: byWindow.skipped,
    first: byWindow.first,
    turns: yieldTurns(context, queue.turns, {
      fitting: byWindow.passed,
      late: byWindow.skipped,
      room,
    }),
    skipped:
      byWindow.skipped.size > 0 && (selectionBlocker === undefined || room > 0)
        ? new Map([...skipped, ...byWindow.skipped])
        : skipped,
    blocker: byWindow.blocker,
    lateSince: (started: number) => byWindow.lateSince(room, started),
  };
}

function soleControlPlane(queue: Queue, observation: Observation) {
  const { controlPlane, isBlocked, admit = (all) => all } = observation.context;
  if (controlPlane?.size !== 1) return {};
  const workers = eligible(queue).filter(
    ({ name, node }) => !controlPlane.has(name) && !isBlocked?.(node) && !queue.late.has(name),
  );
  const canStart = (): boolean => {
    const [first] = admit(workers.map(({ node }) => node));
    return first !== undefined;
  };
  return sift(queue, (node) => workersFirst(observation, node, canStart, queue.turns));
}

/**
 * Lost nodes that have registered again and need the update. They use the slot that they have kept.
 */
function restarts(queue: Queue, observation: Observation, given: StartContext) {
  const { unreleasedSlots, progress } = observation;
  if (queue.free < 0 || unreleasedSlots.size === 0) return {};
  const quorum = createQuorumGate(queue, observation, given);
  const nodes = [...unreleasedSlots.keys()]
    .flatMap((name) => given.nodeNamed(name) ?? [])
    .filter(
      (member) =>
        member.state === 'waiting' &&
        hasManualSelection(member) === queue.hasManualSelection &&
        !given.isBlocked?.(member.node),
    )
    .filter(
      (each) =>
        blockerFor(takesFix(observation, each) ? 'fixAgain' : 'again', observation) === undefined,
    )
    .filter(
      (member) =>
        holdBlocker(member.node, given.now) === undefined &&
        !missesWindow(given, progress, member) &&
        !quorum(member.node),
    )
    .map(({ node }) => node);
  if (nodes.length === 0) return {};
  return { again: [...(given.admit?.(nodes) ?? nodes)].map(nameOf) };
}

function pick(queue: Queue, observation: Observation, given: StartContext) {
  const { context, tracks } = observation;
  if (queue.room <= 0 || queue.again.length > 0) return {};
  const quorum = createQuorumGate(queue, observation, given);
  const isDue = ({ name, node }: RolloutNode): boolean =>
    !context.isBlocked?.(node) &&
    (!queue.late.has(name) || waitsForJobs(context, queue.turns, node)) &&
    quorum(node) === undefined;
  const due = eligible(queue).filter(isDue);
  const ordered = createQueueSorter(queue, observation)(due.map(({ node }) => node));
  const ranked =
    context.controlPlane === undefined
      ? ordered
      : oneControlPlaneNode(ordered, (node) => node, context.admit);
  const hasRoom = createRoomCheck(tracksIn(queue, observation));
  const picked: Track[] = [];
  const unavailable = collectUnavailable(queue, observation, given);
  const mayGo = (node: Node): boolean =>
    picked.length === 0 || neighbourBlocker(given, node, unavailable) === undefined;
  for (const node of context.admit?.(ranked, mayGo) ?? ranked) {
    if (context.admit === undefined && !mayGo(node)) continue;
    unavailable.set(nameOf(node), node);
    const track = newTrack(context, context.nodeNamed(nameOf(node))!, tracks.get(nameOf(node)));
    if (
      !hasRoom(track) &&
      (picked.length > 0 || context.nodes.some(({ state }) => state === 'updating'))
    ) {
      break;
    }
    if (picked.push(track) >= queue.room) break;
  }
  return { picked };
}

function staging(queue: Queue, observation: Observation) {
  if (queue.isWorkloadTrial === true) return {};
  const { picked, waits, ask } = stageFirst(observation.context, {
    picked: queue.picked,
    candidates: queue.again.length > 0 ? [] : eligible(queue),
    inOrder: createQueueSorter(queue, observation),
    places: queue.places,
    freeSlots: queue.hasManualSelection ? queue.free : observation.context.freeSlots,
    blocker: queue.selectionBlocker,
  });
  const blocker = queue.blocker ?? (picked.length === 0 ? [...waits.values()][0] : undefined);
  const skipped = waits.size === 0 ? queue.skipped : new Map([...queue.skipped, ...waits]);
  return { picked, staging: waits, toStage: ask.map(nameOf), skipped, blocker };
}

function jobs(queue: Queue, { context }: Observation) {
  const { nodes, picked, room, late, selectionBlocker, skipped } = queue;
  const closing = closeForJobs(context, queue.turns, {
    candidates: nodes,
    chosen: picked,
    room,
    late,
    blocker: selectionBlocker,
  });
  return {
    picked: closing.picked.filter(({ name }) => !late.has(name)),
    skipped:
      closing.skipped.size === 0
        ? skipped
        : new Map([...skipped, ...closing.skipped, ...queue.staging]),
    blocker: closing.blocker ?? queue.blocker,
    stored: { ...queue.stored, closed: closing.closed },
  };
}

/**
 * The control plane nodes that wait for another one, which may be the one that is picked or closed
 * to new pods now.
 */
function controlPlanePeers(queue: Queue, observation: Observation, given: StartContext) {
  if (given.controlPlane === undefined) return {};
  const quorum = createQuorumGate(queue, observation, given);
  const peers = queue.nodes.filter(
    ({ node }) => !given.isBlocked?.(node) && isControlPlaneNode(node),
  );
  const next = [...queue.picked, ...(queue.stored.closed ?? [])].map(({ name }) => name);
  const first = next.find((name) => peers.some((each) => each.name === name));
  const gate: NodeGate = (node) => {
    if (nameOf(node) === first) return undefined;
    return quorum(node) ?? (first === undefined ? undefined : goesFirst(first));
  };
  return {
    skipped: new Map([
      ...sift({ nodes: peers, skipped: emptyMap }, gate).skipped,
      ...queue.skipped,
    ]),
  };
}
