// Reads enough of a pool's waiting nodes to tell whether it is the turn of one of them.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { indexBudgets } from '../drain/budget-coverage.js';
import { evictionBlocker } from '../drain/budgets.js';
import { readPodHold } from '../drain/pod-holds.js';
import { indexPods } from '../drain/pods.js';
import { holdBlocker } from '../node/hold.js';
import type { PoolNode } from '../node/pool-node.js';
import type { PodLists } from './pod-lists.js';
import type { PoolOutline } from './pools.js';
import { nodeNames } from './scope.js';

/**
 * Reads waiting nodes until the subject or one of its peers turns out to have no pod that delays
 * its drain. A node with such a pod gets its turn only when no other node can start, and an unread
 * node would be mistaken for one that can.
 */
export async function readUntilOneCanStart(
  lists: PodLists,
  pool: PoolOutline,
  subject: PoolNode,
  budgets: readonly PodDisruptionBudget[],
  now: string,
): Promise<void> {
  const waiting = pool.pending.filter(isWaiting);
  if (!waiting.some(({ name }) => name === subject.name)) return;

  const peers = waiting.filter((member) => isPeer(member, subject, now));
  const others = waiting.filter((member) => !isPeer(member, subject, now));
  const comparable = [subject, ...peers];
  const readingOrder = [...comparable, ...others];
  const budgetsOf = indexBudgets(budgets);

  // The first 1, 3, 7, 15, ... nodes are read. The bound lets the last pass cover all of them.
  for (let count = 1; count < 2 * readingOrder.length; count = 2 * count + 1) {
    await lists.readNodes(nodeNames(readingOrder.slice(0, count)));
    if (lists.isComplete) return;

    const podsOn = indexPods(lists.pods);
    const canStart = ({ name }: PoolNode): boolean =>
      !podsOn(name).some((pod) => delaysDrain(pod, budgetsOf));

    // The policy is not known here. If the subject waits all the same, `podHoldSelector` is why,
    // and any other node may be waiting too.
    if (canStart(subject) && hasTurn(pool, subject)) return lists.readNodes(nodeNames(waiting));
    if (comparable.slice(0, count).some(canStart)) return;
  }
}

function hasTurn({ progress }: PoolOutline, subject: PoolNode): boolean {
  return progress.some(({ closed = [] }) => closed.some(({ name }) => name === subject.name));
}

function isWaiting({ phase }: PoolNode): boolean {
  return phase === 'Idle' || phase === 'Candidate' || phase === 'Selected';
}

/**
 * Whether the node has no hold, and is like the subject: in the same zone and phase, and available
 * or unavailable for the same reason (`away`).
 */
function isPeer({ zone, phase, away, node }: PoolNode, subject: PoolNode, now: string): boolean {
  const isInSameState = phase === subject.phase && away === subject.away;
  return zone === subject.zone && isInSameState && holdBlocker(node, now) === undefined;
}

function delaysDrain(pod: Pod, budgetsOf: (pod: Pod) => readonly PodDisruptionBudget[]): boolean {
  // These rules find every pod that any pool may wait for, unless its policy selects more.
  const hold = readPodHold(pod, { scope: 'all', timeout: undefined, time: undefined });
  if (hold !== undefined) return true;
  return evictionBlocker(pod, budgetsOf(pod)) !== undefined;
}
