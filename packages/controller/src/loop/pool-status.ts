// What every driver reports about its pool: whether the rollout has ended, the reason for a
// condition, and the warnings about the pool's policy.
import type { Blocker, PoolPolicy, PoolStatus } from '@gardener-inplace/rollout';
import {
  deletionWarnings as findDeletionWarnings,
  namespaceWarnings as findNamespaceWarnings,
} from '@gardener-inplace/rollout/internal';
import type { ClusterCaches } from './cluster-caches.js';
import type { Work } from './driver.js';
import { namespaceOf } from './workloads.js';

/**
 * Returns whether a rollout has ended. It can end without its held nodes, but not while it is
 * paused or waits for a user to select nodes.
 */
export function isRolloutOver({ state, blocker }: PoolStatus): boolean {
  if (state === 'done') return true;
  const waitsForUser = blocker?.code === 'PAUSED' || blocker?.code === 'MANUAL';
  return state === 'held' && !waitsForUser;
}

/** Returns the `work` of a plan with this status. */
export function workOf(status: PoolStatus): Work {
  return { nodes: status.nodes.map(({ name }) => name), isRunning: !isRolloutOver(status) };
}

/** Turns a blocker's code into a condition's reason: `NO_FREE_SLOT` becomes `NoFreeSlot`. */
export function formatReason({ code }: Blocker): string {
  return code.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());
}

/** Returns the warnings that a policy deletes protected pods. */
export function deletionWarnings(policy: PoolPolicy): readonly string[] {
  return findDeletionWarnings(policy).map(({ detail, help }) => `${detail}; ${help}`);
}

/**
 * Returns warnings about the entries of `workloadNamespaces` that match no pod. The planner cannot
 * find those, because it gets only the pods that concern its pool.
 */
export function namespaceWarnings(
  { pods }: ClusterCaches,
  { workloadNamespaces = [] }: PoolPolicy,
): readonly string[] {
  if (workloadNamespaces.length === 0) return [];

  const podNamespaces = [...new Set(pods.list().map(namespaceOf))];
  const warnings = findNamespaceWarnings({ workloadNamespaces }, podNamespaces);
  return warnings.map(({ detail, help }) => `${detail}; ${help}`);
}
