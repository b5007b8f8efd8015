// Decides whose turn it is. The waiting nodes go through the stages in two queues: first the nodes
// that we select, then those that users have selected.
import type { Blocker } from '../../objects/blocker.js';
import { countWhere } from '../../objects/helpers.js';
import { automaticNodes, awaitsUserSelection, hasManualSelection } from '../node.js';
import type { Observation } from '../observation.js';
import type { StartContext } from '../types.js';
import { emptyMap, type Queue } from './queue.js';
import { stages, stagesForUserSelection } from './stages.js';

/**
 * @param pool the pool as the driver sees it. Unlike in `observation.context`, a degraded or lost
 *   node does not count as updating or failed because of its slot.
 * @param selectionBlocker why the next node that we select may not start
 * @param freeSlots the free slots for the nodes that we select
 */
export function nextNodes(
  pool: StartContext,
  observation: Observation,
  selectionBlocker: Blocker | undefined,
  freeSlots: number,
): Queue {
  const waiting = observation.context.nodes.filter(({ state }) => state === 'waiting');

  const automaticQueue = runQueue(pool, observation, {
    hasManualSelection: false,
    nodes: automaticNodes(waiting),
    selectionBlocker,
    freeSlots,
    pickedEarlier: [],
  });
  if (pool.realPool === undefined) return automaticQueue;

  // A selected node that cannot start now may still have its turn, and be waiting for its pods.
  const { freeForUsers } = pool.realPool;
  const manualNodes = waiting.filter(hasManualSelection);
  const waitsForPods = pool.kind.selectedNodesWait && !manualNodes.every(awaitsUserSelection);
  if (freeForUsers === undefined && !waitsForPods) return automaticQueue;

  const userQueue = runQueue(pool, observation, {
    hasManualSelection: true,
    nodes: manualNodes,
    selectionBlocker: undefined,
    freeSlots: (freeForUsers ?? 0) - countSlotsWithoutUpdate(pool, observation),
    pickedEarlier: automaticQueue.picked,
  });
  const joined = joinQueues(automaticQueue, userQueue);
  if (!waitsForPods) return joined;

  // Without Gardener, users select either all nodes of a pool or none.
  return { ...joined, stored: userQueue.stored, nodeWaitBlocker: userQueue.jobsBlocker };
}

type QueueInput = Pick<
  Queue,
  'hasManualSelection' | 'nodes' | 'selectionBlocker' | 'freeSlots' | 'pickedEarlier'
>;

function runQueue(pool: StartContext, observation: Observation, input: QueueInput): Queue {
  const queue = createQueue(input);
  for (const stage of input.hasManualSelection ? stagesForUserSelection : stages) {
    Object.assign(queue, stage(queue, observation, pool));
  }
  return queue;
}

function createQueue(input: QueueInput): Queue {
  return {
    hasManualSelection: input.hasManualSelection,
    pickedEarlier: input.pickedEarlier,
    nodes: input.nodes,
    skipped: emptyMap,
    freeSlots: input.freeSlots,
    room: input.freeSlots,
    selectionBlocker: input.selectionBlocker,
    stagingPlaces: Infinity,
    turns: emptyMap,
    late: emptyMap,
    firstInWindow: new Set(),
    reregistered: [],
    picked: [],
    staging: emptyMap,
    toStage: [],
    stored: {},
    decideLateSince: () => undefined,
  };
}

/**
 * A degraded or lost node keeps its slot under the users' limit too. The caller has counted that
 * slot only if it sees the node as updating or failed.
 */
function countSlotsWithoutUpdate(pool: StartContext, { unreleasedSlots }: Observation): number {
  return countWhere([...unreleasedSlots.keys()], (name) => {
    const state = pool.nodeNamed(name)?.state;
    return state !== 'updating' && state !== 'failed';
  });
}

/** The pool's blockers and what it stores are those of the automatic queue. */
function joinQueues(automaticQueue: Queue, userQueue: Queue): Queue {
  return {
    ...automaticQueue,
    reregistered: [...automaticQueue.reregistered, ...userQueue.reregistered],
    picked: [...automaticQueue.picked, ...userQueue.picked],
    skipped: new Map([...automaticQueue.skipped, ...userQueue.skipped]),
    toStage: [...automaticQueue.toStage, ...userQueue.toStage],
  };
}
