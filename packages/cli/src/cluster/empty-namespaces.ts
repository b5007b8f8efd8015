// Finds out which entries of `workloadNamespaces` match no pod, without listing all pods.
import { type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { PodSource } from '@gardener-inplace/rollout/internal';
import { namespacesOf, unmatchedNamespaceWarnings } from '../pools/workload-namespaces.js';
import type { Cluster } from './cluster.js';
import type { Lister } from './lists.js';
import { ifVisible } from './visible.js';

/** Each namespace costs a request. A prefix that matches more of them is unlikely to be a typo. */
const maxNamespacesPerPrefix = 10;

/**
 * Returns the entries that are known to match no pod. An entry is left out if the user lacks the
 * permission to check it.
 *
 * @param entries names of namespaces, or prefixes that end in `*`
 * @param knownPods the pods that have already been read
 */
export async function readEmptyNamespaces(
  { target }: Cluster,
  list: Lister,
  podSource: PodSource,
  entries: readonly string[],
  knownPods: readonly Pod[],
): Promise<readonly string[]> {
  if (entries.length === 0) return [];

  const namespacesWithPods = namespacesOf(knownPods);
  const unmatchedEntries = [...new Set(entries)].filter(
    (entry) => unmatchedNamespaceWarnings([entry], namespacesWithPods).length > 0,
  );
  const allNamespaces = unmatchedEntries.some(isPrefix)
    ? await ifVisible(list<KubeObject>(target, resources.namespaces))
    : undefined;

  const isEmpty = await Promise.all(
    unmatchedEntries.map((entry) => isKnownToBeEmpty(entry, allNamespaces, podSource)),
  );
  return unmatchedEntries.filter((_, index) => isEmpty[index]);
}

async function isKnownToBeEmpty(
  entry: string,
  allNamespaces: readonly KubeObject[] | undefined,
  podSource: PodSource,
): Promise<boolean> {
  const namespaces = expandEntry(entry, allNamespaces);
  if (namespaces === undefined || namespaces.length > maxNamespacesPerPrefix) return false;

  for (const namespace of namespaces) {
    const pods = await ifVisible(podSource.list({ namespace, limit: 1 }));
    if (pods === undefined || pods.length > 0) return false;
  }
  return true;
}

/** Returns the namespaces that an entry matches, or undefined if they could not be listed. */
function expandEntry(
  entry: string,
  allNamespaces: readonly KubeObject[] | undefined,
): readonly string[] | undefined {
  if (!isPrefix(entry)) return [entry];

  const prefix = entry.slice(0, -1);
  return allNamespaces?.map(nameOf).filter((name) => name.startsWith(prefix));
}

const isPrefix = (entry: string): boolean => entry.endsWith('*');
