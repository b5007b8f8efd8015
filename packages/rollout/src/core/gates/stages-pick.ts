// The two stages that name the nodes to start. Lost nodes that have registered again come first.
// If there are none, nodes are picked from the queue until its room is used up.
import type { Node } from '@gardener-inplace/api';
import { isUnlimited } from '../../drain/pod-holds.js';
import { holdBlocker } from '../../node/hold.js';
import { nameOf } from '../../objects/helpers.js';
import { hasManualSelection, hasRunningUpdate, type RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { createRoomCheck, newTrack } from '../observe/tracks.js';
import type { Track } from '../record/track.js';
import type { StartContext } from '../types.js';
import { waitsForJobs } from './closing-turns.js';
import { keepOneControlPlaneNode } from './control-plane.js';
import { takesFix } from './fixes.js';
import { listHolds } from './holding-pods.js';
import { neighbourBlocker } from './neighbours.js';
import {
  collectTracks,
  collectUnavailable,
  createQueueSorter,
  createQuorumGate,
  eligibleNodes,
  type Queue,
} from './queue.js';
import { blockerFor } from './table.js';
import { missesWindow } from './window.js';

/** Picks the nodes that start, and creates the tracks by which the record follows their updates. */
export function pickNodes(
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
): Partial<Queue> {
  if (queue.room <= 0 || queue.reregistered.length > 0) return {};

  const { context, tracks } = observation;
  const candidates = rankCandidates(queue, observation, driverView);
  const fitsIntoRecord = createRoomCheck(collectTracks(queue, observation));
  const unavailable = collectUnavailable(queue, observation, driverView);
  const picked: Track[] = [];

  // An earlier stage has applied the rules about neighbours. Only a pick changes their answer.
  const mayGo = (node: Node): boolean =>
    picked.length === 0 || neighbourBlocker(driverView, node, unavailable) === undefined;

  for (const node of context.admit(candidates, mayGo)) {
    const name = nameOf(node);
    unavailable.set(name, node);

    // Even a full record lets one node be updated at a time, or the rollout could never end.
    const track = newTrack(context, context.nodeNamed(name)!, tracks.get(name));
    if (!fitsIntoRecord(track) && (picked.length > 0 || hasRunningUpdate(context))) break;

    picked.push(track);
    if (picked.length >= queue.room) break;
  }
  return { picked };
}

/** Lists the nodes that may be picked, in the order of their turns. */
function rankCandidates(
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
): readonly Node[] {
  const { context } = observation;
  const quorumGate = createQuorumGate(queue, observation, driverView);
  const mayBePicked = ({ name, node }: RolloutNode): boolean => {
    if (context.isBlocked(node)) return false;

    // A node that waits for a later window may still be closed to new pods, so that its jobs end.
    if (queue.late.has(name) && !waitsForJobs(context, queue.turns, node)) return false;

    return quorumGate(node) === undefined;
  };

  const candidates = eligibleNodes(queue).filter(mayBePicked);
  const sortNodes = createQueueSorter(queue, observation);
  const sorted = sortNodes(candidates.map(({ node }) => node));
  if (context.controlPlane === undefined) return sorted;
  return keepOneControlPlaneNode(sorted, (node) => node, context.admit);
}

/**
 * Starts the lost nodes that have registered again and need the update. They use the slots that
 * they have kept.
 */
export function restartLostNodes(
  queue: Queue,
  observation: Observation,
  driverView: StartContext,
): Partial<Queue> {
  // They need no free slot, but a negative number means that no node may start at all.
  if (queue.freeSlots < 0 || observation.unreleasedSlots.size === 0) return {};

  const quorumGate = createQuorumGate(queue, observation, driverView);
  const nodes = findReregisteredNodes(queue, observation, driverView)
    .filter((member) => mayRestart(member, observation, driverView))
    .map(({ node }) => node)
    .filter((node) => quorumGate(node) === undefined);
  if (nodes.length === 0) return {};

  return { reregistered: [...driverView.admit(nodes)].map(nameOf) };
}

/** Finds the nodes of this queue that keep a slot, although the driver sees them as waiting. */
function findReregisteredNodes(
  queue: Queue,
  { unreleasedSlots }: Observation,
  { nodeNamed, isBlocked }: StartContext,
): readonly RolloutNode[] {
  const reregistered: RolloutNode[] = [];
  for (const name of unreleasedSlots.keys()) {
    const member = nodeNamed(name);
    if (member?.state !== 'waiting') continue;

    const belongsToQueue = hasManualSelection(member) === queue.hasManualSelection;
    if (belongsToQueue && !isBlocked(member.node)) reregistered.push(member);
  }
  return reregistered;
}

/** Such a node is not in the queue, so the earlier stages have not judged it. */
function mayRestart(
  member: RolloutNode,
  observation: Observation,
  driverView: StartContext,
): boolean {
  const purpose = takesFix(observation, member) ? 'reregisteredFix' : 'reregistered';
  return (
    blockerFor(purpose, observation) === undefined &&
    holdBlocker(member.node, driverView.now) === undefined &&
    !listHolds(driverView, member.node).some(isUnlimited) &&
    !missesWindow(driverView, observation.progress, member)
  );
}
