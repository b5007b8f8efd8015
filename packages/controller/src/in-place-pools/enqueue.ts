// Maps a changed InPlacePool, node or pod to the pools that have to be reconciled.
import type { InPlacePool, Node, Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { isControlPlaneNode, selectsNode } from '@gardener-inplace/api/internal';
import type { Informer } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { nodesInRecord } from '@gardener-inplace/rollout/internal';
import {
  type ClusterCaches,
  enqueueOnChange,
  isInUpdate,
  nodeNameOf,
} from '../loop/cluster-caches.js';
import type { Loop } from '../loop/loop.js';
import { isConditionTrue } from './interrupted-status.js';

/** The work queue's key for the nodes of deleted pools. It is not a valid name of a pool. */
export const orphanedNodesKey = 'nodes of deleted pools';
/** Many node events enqueue that key, so it waits this long to handle them together. */
const orphanedNodesDelayMilliseconds = 2000;

/** Enqueues the pools after the changes that the loop itself does not follow. */
export function followPools(loop: Loop, pools: Informer<InPlacePool>): void {
  // Pools depend on each other through `after`, shared nodes and the control plane.
  enqueueOnChange(pools, loop.enqueue, {
    poolsOf: (pool) => [
      ...orderAfterChange(pools.list().map(nameOf), nameOf(pool)),
      orphanedNodesKey,
    ],
  });

  loop.caches.nodes.onChange({
    added: () => loop.enqueue(orphanedNodesKey, orphanedNodesDelayMilliseconds),
    updated(node, previous) {
      // The loop ignores changes of unrelated labels, but a pool may select nodes by any label.
      const previousPools = poolsOfNode(pools, previous);
      const currentPools = poolsOfNode(pools, node);
      if (previousPools.join() !== currentPools.join()) {
        for (const pool of [...previousPools, ...currentPools]) loop.enqueue(pool);
      }
      if (isInUpdate(previous)) loop.enqueue(orphanedNodesKey, orphanedNodesDelayMilliseconds);
    },
  });
}

/**
 * Orders the pools that are planned after a change: the changed one, those that follow it, and then
 * the rest. No pool is planned while the cache lacks a written status, so each write ends a pass
 * through the pools. If each pass began at the first pool, a start would take quadratic time.
 */
export function orderAfterChange(pools: readonly string[], changed: string): readonly string[] {
  const following = pools.slice(pools.indexOf(changed) + 1);
  return [...new Set([changed, ...following, ...pools])];
}

export function poolsOfNode(
  pools: Informer<InPlacePool>,
  node: CheckedObject<Node>,
): readonly string[] {
  const ownPools = pools
    .list()
    .filter((pool) => isInPool(pool, node))
    .map(nameOf);
  // Every pool's plan reads the control plane nodes, and the nodes that are in an update.
  const affectsAllPools = isControlPlaneNode(node) || isInUpdate(node);
  return affectsAllPools ? [...ownPools, ...incompletePools(pools)] : ownPools;
}

export function poolsOfPod(
  pools: Informer<InPlacePool>,
  caches: ClusterCaches,
  pod: CheckedObject<Pod>,
): readonly string[] {
  const node = caches.nodes.get(nodeNameOf(pod));
  const incomplete = incompletePools(pools);
  if (node === undefined || incomplete.length === 0) return [];
  return poolsOfNode(pools, node).filter((name) => incomplete.includes(name));
}

export function incompletePools(pools: Informer<InPlacePool>): readonly string[] {
  return pools
    .list()
    .filter(({ status }) => !isConditionTrue(status, 'Complete'))
    .map(nameOf);
}

/** Every event of a node or pod needs these names, so each version of a pool is parsed once. */
const recordedNodeNames = new WeakMap<InPlacePool, ReadonlySet<string>>();

/** Whether a pool selects a node, or still has the node in its record. */
export function isInPool(pool: InPlacePool, node: Pick<Node, 'metadata'>): boolean {
  if (selectsNode(pool, node)) return true;

  const names = recordedNodeNames.get(pool) ?? nodesInRecord({ record: pool.status?.record });
  recordedNodeNames.set(pool, names);
  return names.has(nameOf(node));
}
