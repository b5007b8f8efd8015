// Decides whether an InPlacePool still waits for the pools that it names in `spec.after`.
import type { InPlacePool, Node } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/internal';
import { poolView } from '@gardener-inplace/node-state/agent';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { takesNoSlot } from '../../../core/record/set-aside.js';
import { blocked, type Blocker } from '../../../objects/blocker.js';
import { findCondition, isReady, nameOf, quoted } from '../../../objects/helpers.js';
import type { InPlacePoolSnapshot } from '../types.js';
import { compareKubelet, hostStateOf } from './host-reports.js';
import { readSetAsideNodes } from './record.js';

/** The wait for a pool that goes first. */
export interface WaitForPool {
  readonly blocker: Blocker;
  /** Set for as long as the other pool can end the wait without manual action. */
  readonly isPlanned?: true;
}

/** Returns the wait for the first pool of `spec.after` that is not done, if there is one. */
export function findWaitForEarlierPool(
  { pool, pools }: InPlacePoolSnapshot,
  nodes: readonly Node[],
): WaitForPool | undefined {
  for (const name of pool.spec.after ?? []) {
    const earlier = findPool(pools, name);
    if (earlier === undefined) {
      const help = 'create it, or remove it from after';
      return { blocker: goesFirst(name, 'but does not exist', help) };
    }

    const wait = findWaitForPool(earlier, nodes);
    if (wait !== undefined) return wait;
  }
  return undefined;
}

function findWaitForPool(earlier: InPlacePool, nodes: readonly Node[]): WaitForPool | undefined {
  const setAside = readSetAsideNodes(earlier, nodes);
  const members = nodes.filter(
    (node) => selectsNode(earlier, node) && !takesNoSlot(setAside, nameOf(node)),
  );

  // The pool's status may not show yet that one of its nodes needs an update.
  const isComplete = reportsComplete(earlier) && members.every((node) => isUpToDate(earlier, node));
  if (!isComplete) return waitForCompletion(earlier);

  const downNode = members.find((node) => !isReady(node));
  return downNode === undefined ? undefined : waitForNode(earlier, downNode);
}

/** Whether the pool's status says that its current spec is rolled out. */
function reportsComplete(pool: InPlacePool): boolean {
  const condition = findCondition(pool, 'Complete');
  return condition?.status === 'True' && condition.observedGeneration === pool.metadata?.generation;
}

/** Whether the agent says that the node is up to date, or it has a later patch than the pool. */
function isUpToDate(pool: InPlacePool, node: Node): boolean {
  if (hostStateOf(poolView(node, nameOf(pool)).node) === 'up-to-date') return true;
  return compareKubelet(node, pool.spec.kubernetesVersion) === 'later patch';
}

function waitForCompletion(earlier: InPlacePool): WaitForPool {
  const name = nameOf(earlier);
  const condition = findCondition(earlier, 'Blocked');
  if (condition?.status === 'True') {
    const message = quoted(condition.message ?? '');
    return { blocker: goesFirst(name, `and needs manual action (${message})`) };
  }
  return { blocker: goesFirst(name, 'and is not complete'), isPlanned: true };
}

/** Describes the wait for a node of a complete pool that is not ready. */
function waitForNode(earlier: InPlacePool, node: Node): WaitForPool {
  const name = nameOf(earlier);

  // Another pool may be rebooting the node.
  const { phase } = decodeNode(node);
  if (phase === 'Updating' || phase === 'Succeeded') {
    const blocker = goesFirst(name, `and its node ${nameOf(node)} is being updated`);
    return { blocker, isPlanned: true };
  }

  const help = 'repair that node, or set it aside';
  return { blocker: goesFirst(name, `and its node ${nameOf(node)} is not ready`, help) };
}

function goesFirst(poolName: string, detail: string, help?: string): Blocker {
  return blocked('OTHER_POOL_FIRST', `pool ${poolName} goes first, ${detail}`, { help });
}

/** Names the pools that go before this one, directly or through the `spec.after` of another. */
export function poolsBefore(pool: InPlacePool, pools: readonly InPlacePool[]): ReadonlySet<string> {
  const names = new Set(pool.spec.after);

  // The loop also visits the names that it adds.
  for (const name of names) {
    const earlierNames = findPool(pools, name)?.spec.after ?? [];
    for (const earlierName of earlierNames) names.add(earlierName);
  }
  return names;
}

function findPool(pools: readonly InPlacePool[], name: string): InPlacePool | undefined {
  return pools.find((pool) => nameOf(pool) === name);
}
