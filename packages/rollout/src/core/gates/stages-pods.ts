// The stages for nodes that wait for pods before their drain. holding-pods.ts says for which pods,
// and stages.ts has the order of the stages.
import { isUnlimited } from '../../drain/pod-holds.js';
import type { Blocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import type { Observation } from '../observation.js';
import type { Track } from '../record/track.js';
import type { StartContext } from '../types.js';
import { closeForJobs } from './closing.js';
import { followTurns } from './closing-turns.js';
import { followFirstJobs } from './first-jobs.js';
import {
  isWaitWaived,
  listHolds,
  othersFirstBlocker,
  serviceHoldGate,
  serviceHoldStart,
} from './holding-pods.js';
import { followLongWaits } from './long-waits.js';
import { applyGate, eligibleNodes, type NodeGate, type Queue, store } from './queue.js';

/** Reads from the record which nodes were closed to new pods, and still have their turn. */
export function restoreTurns(queue: Queue, { context, progress }: Observation): Partial<Queue> {
  return { turns: followTurns(context, progress, queue) };
}

/** Notes which jobs share one timeout. */
export function shareJobTimeout(queue: Queue, { context, progress }: Observation): Partial<Queue> {
  return store(queue, followFirstJobs(context, progress, queue.nodes, hasRoom(queue, context)));
}

/** Skips the nodes that wait, without a limit, for a pod that shows no sign of ending. */
export function skipLongWaits(queue: Queue, { context, progress }: Observation): Partial<Queue> {
  const { blockers, stored } = followLongWaits(context, progress, {
    nodes: queue.nodes,
    turns: queue.turns,
    hasRoom: hasRoom(queue, context),
  });
  return {
    ...applyGateAndEndTurns(queue, (node) => blockers.get(nameOf(node))),
    ...store(queue, stored),
  };
}

/**
 * A turn also counts against the limits of overlapping pools. So no node waits for its jobs without
 * a limit while one without such pods only waits for another pool, which may be waiting for us.
 */
export function yieldToOtherPools(queue: Queue, { context }: Observation): Partial<Queue> {
  const awaitsOtherPool = context.realPool?.awaitsOtherPool;
  if (awaitsOtherPool === undefined) return {};

  const hasFreeNode = queue.nodes.some(
    (member) => awaitsOtherPool(member) && listHolds(context, member.node).length === 0,
  );
  if (!hasFreeNode) return {};

  return applyGateAndEndTurns(queue, (node) => {
    const hold = listHolds(context, node).find(isUnlimited);
    return hold && othersFirstBlocker(hold);
  });
}

/** Skips the nodes that wait for services, until the timeout that they share has passed. */
export function awaitServices(queue: Queue, { context, progress }: Observation): Partial<Queue> {
  // Each zone gets a new timeout.
  const { zone } = queue.stored;
  const storedSince = zone === progress.zone ? progress.podHoldSince : undefined;
  const podHoldSince = serviceHoldStart(
    context,
    eligibleNodes(queue),
    storedSince,
    hasRoom(queue, context),
  );

  return {
    ...applyGateAndEndTurns(queue, (node) => serviceHoldGate(context, node, podHoldSince)),
    ...store(queue, { podHoldSince }),
  };
}

/** Closes the picked nodes that run jobs to new pods, instead of starting them. */
export function awaitJobs(queue: Queue, { context }: Observation): Partial<Queue> {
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
    ...store(queue, { closed: closing.closed }),
    picked: closing.picked.map((track) => withPodWait(track, queue, context)),
    skipped,
    jobsBlocker: closing.blocker,
  };
}

/** Tells the node's drain which pods have been waited out. */
function withPodWait(track: Track, { turns, stored }: Queue, context: StartContext): Track {
  const { node } = context.nodeNamed(track.name)!;
  if (isWaitWaived(context, node)) return { ...track, podWait: { isWaived: true } };

  const jobsSince = turns.get(track.name)?.since;
  const servicesSince = stored.podHoldSince;
  if (jobsSince === undefined && servicesSince === undefined) return track;
  return { ...track, podWait: { jobsSince, servicesSince } };
}

/** A node that is to be removed keeps the surge in use, so the pool would seem to lack a slot. */
export function findHeldSurplus(
  { nodes, skipped }: Queue,
  context: StartContext,
): Blocker | undefined {
  // A blocker of the pool would also keep the other surplus nodes from being removed.
  if (nodes.some(({ name }) => !skipped.has(name))) return undefined;

  for (const [name, blocker] of skipped) {
    if (blocker.code !== 'HELD_BY_POD') continue;
    if (context.isSurplus(context.nodeNamed(name)!.node)) return blocker;
  }
  return undefined;
}

/** A node that is removed instead of updated needs no free slot. */
function hasRoom(
  { room, freeSlots, selectionBlocker, nodes }: Queue,
  { isSurplus }: StartContext,
): boolean {
  if (room > 0) return true;

  const mayNodesGo = selectionBlocker === undefined && freeSlots >= 0;
  return mayNodesGo && nodes.some(({ node }) => isSurplus(node));
}

/** A node that the gate refuses also loses its turn and is opened. */
function applyGateAndEndTurns(queue: Queue, gate: NodeGate): Partial<Queue> {
  const { nodes, skipped } = applyGate(queue, gate);
  const isRefused = (name: string): boolean => skipped.get(name) !== queue.skipped.get(name);
  const turns = new Map([...queue.turns].filter(([name]) => !isRefused(name)));
  return { nodes, skipped, turns };
}
