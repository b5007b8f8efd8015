// The entries of `workloadNamespaces` that match no pod. A pool's own report cannot tell, because
// it has only some of the pods.
import type { Pod } from '@gardener-inplace/api';
import type { PoolPolicy, PoolWarning } from '@gardener-inplace/rollout';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import { type ClusterObjects, hasPlacedPods } from './find-pool.js';

export const namespacesOf = (pods: readonly Pod[]): readonly string[] => [
  ...new Set(pods.map(({ metadata }) => metadata?.namespace ?? 'default')),
];

/** One warning for each entry that matches none of these namespaces. */
export const unmatchedAmong = (
  workloadNamespaces: readonly string[],
  podNamespaces: readonly string[],
): readonly PoolWarning[] =>
  policyWarnings({ workloadNamespaces }, 'machines', 'Auto', podNamespaces);

export function namespaceWarnings(
  { workloadNamespaces = [] }: PoolPolicy,
  objects: ClusterObjects,
): readonly PoolWarning[] {
  const { emptyNamespaces, pods = [] } = objects;
  if (workloadNamespaces.length === 0) return [];
  if (emptyNamespaces === undefined) {
    return hasPlacedPods(objects) ? unmatchedAmong(workloadNamespaces, namespacesOf(pods)) : [];
  }
  const empty = workloadNamespaces.filter((entry) => emptyNamespaces.includes(entry));
  return unmatchedAmong(empty, []);
}
