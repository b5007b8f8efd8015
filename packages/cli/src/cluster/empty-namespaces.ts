// Finds out which entries of `workloadNamespaces` match no pod, without listing all pods.
import { type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { PodSource } from '@gardener-inplace/rollout/reading';
import { namespacesOf, unmatchedAmong } from '../pools/workload-namespaces.js';
import type { Cluster } from './cluster.js';
import type { Lister } from './lists.js';
import { ifVisible } from './visible.js';

/** Each costs a request. A prefix that matches so many namespaces is not mistyped. */
const mostNamespaces = 10;

/**
 * The entries that are known to match no pod. One that the user may not check is left out.
 *
 * @param known the pods that have been read already
 */
export async function readEmptyNamespaces(
  { target }: Cluster,
  list: Lister,
  source: PodSource,
  entries: readonly string[],
  known: readonly Pod[],
): Promise<readonly string[]> {
  if (entries.length === 0) return [];
  const namespacesWithPods = namespacesOf(known);
  const open = [...new Set(entries)].filter(
    (entry) => unmatchedAmong([entry], namespacesWithPods).length > 0,
  );
  const all = open.some(isPrefix)
    ? await ifVisible(list<KubeObject>(target, resources.namespaces))
    : undefined;

  async function isEmpty(entry: string): Promise<boolean> {
    const namespaces = isPrefix(entry)
      ? all?.map(nameOf).filter((name) => name.startsWith(entry.slice(0, -1)))
      : [entry];
    if (namespaces === undefined || namespaces.length > mostNamespaces) return false;
    for (const namespace of namespaces) {
      const pods = await ifVisible(source.list({ namespace, limit: 1 }));
      if (pods === undefined || pods.length > 0) return false;
    }
    return true;
  }

  const answers = await Promise.all(open.map(isEmpty));
  return open.filter((_, index) => answers[index]);
}

const isPrefix = (entry: string): boolean => entry.endsWith('*');
