// Warns of entries of the policy's `workloadNamespaces` that match no pod. A pool's own report
// cannot find them, because it has only some of the pods.
import type { Pod } from '@gardener-inplace/api';
import type { PoolPolicy, PoolWarning } from '@gardener-inplace/rollout';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import { type ClusterObjects, hasPlacedPods } from './cluster-objects.js';

/** Returns one warning for each entry that is known to match no pod. */
export function namespaceWarnings(
  { workloadNamespaces = [] }: PoolPolicy,
  objects: ClusterObjects,
): readonly PoolWarning[] {
  if (workloadNamespaces.length === 0) return [];

  // If only some pods were read, the reader has already found out which entries match none.
  const { emptyNamespaces, pods = [] } = objects;
  if (emptyNamespaces !== undefined) {
    const emptyEntries = workloadNamespaces.filter((entry) => emptyNamespaces.includes(entry));
    return unmatchedNamespaceWarnings(emptyEntries, []);
  }

  // Without the pods of this cluster, every entry would seem to match nothing.
  if (!hasPlacedPods(objects)) return [];
  return unmatchedNamespaceWarnings(workloadNamespaces, namespacesOf(pods));
}

export const namespacesOf = (pods: readonly Pod[]): readonly string[] => [
  ...new Set(pods.map(({ metadata }) => metadata?.namespace ?? 'default')),
];

/** Returns one warning for each entry that matches none of these namespaces. */
export const unmatchedNamespaceWarnings = (
  workloadNamespaces: readonly string[],
  podNamespaces: readonly string[],
): readonly PoolWarning[] =>
  policyWarnings({ workloadNamespaces }, 'machines', 'Auto', podNamespaces);
