// The pods, budgets and volumes that the drains of some nodes depend on. The cost follows those
// nodes, not the cluster.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy, matches } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import type { NodeObjects, PoolPolicy } from '@gardener-inplace/rollout';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import { awaitedNamespaces, evictedWorkloads } from '@gardener-inplace/rollout/reading';
import { type ClusterCaches, nodeNameOf, podsOn, valuesOf } from './cluster-caches.js';
import { slicesOn } from './optional-caches.js';

/** The record of a pool, or the conductor's Lease. */
export type StoredRollout = Parameters<typeof evictedWorkloads>[0];

/** What a plan for these nodes reads, and the UIDs of the workloads that it follows. */
export function workloadsAround(
  caches: ClusterCaches,
  nodeNames: ReadonlySet<string>,
  stored: StoredRollout,
) {
  const own = [...nodeNames].flatMap((name) => podsOn(caches, name));
  const workloads = new Set([...evictedWorkloads(stored), ...own.flatMap(workloadsOf)]);
  const namespaces = awaitedNamespaces(stored);
  const isRelated = (pod: CheckedObject<Pod>): boolean =>
    belongsTo(workloads, pod) || namespaces.includes(namespaceOf(pod));
  const objects = collectWorkloadObjects(
    caches,
    nodeNames,
    own,
    workloads.size + namespaces.length === 0 ? undefined : isRelated,
  );
  return { ...objects, resourceSlices: slicesOn(caches.slices, nodeNames), workloads };
}

/**
 * The pods of some nodes with the budgets and volumes of their namespaces. Finding related pods
 * takes a scan.
 */
export function collectWorkloadObjects(
  caches: ClusterCaches,
  nodeNames: ReadonlySet<string>,
  own: readonly CheckedObject<Pod>[],
  isRelated: ((pod: CheckedObject<Pod>) => boolean) | undefined,
): Omit<Required<NodeObjects>, 'nodes'> {
  const namespaces = new Set(own.map(namespaceOf));
  const budgets = valuesOf(caches.budgets.list()).filter((budget) =>
    namespaces.has(namespaceOf(budget)),
  );
  // The planner works out an outdated status from all pods that the budget covers.
  const uncounted = new Set(budgets.filter(isOutdated).map(namespaceOf));
  const isNeeded = (pod: CheckedObject<Pod>): boolean =>
    !nodeNames.has(nodeNameOf(pod)) &&
    (uncounted.has(namespaceOf(pod)) || isRelated?.(pod) === true);
  const others =
    uncounted.size === 0 && isRelated === undefined ? [] : caches.pods.list().filter(isNeeded);
  const volumes = caches.volumes
    .list()
    .filter(({ spec }) => namespaces.has(spec?.claimRef?.namespace ?? ''));
  return {
    pods: valuesOf([...new Set([...own, ...others, ...unplacedPods(caches, budgets)])]),
    budgets,
    volumes,
  };
}

/** Pods without a node whose budget allows nothing. They show that a drain lacks free capacity. */
export function unplacedPods(
  caches: ClusterCaches,
  budgets: readonly PodDisruptionBudget[],
): readonly CheckedObject<Pod>[] {
  const closed = groupBy(
    budgets.filter(({ status }) => status?.disruptionsAllowed === 0),
    namespaceOf,
  );
  return podsOn(caches, '').filter((pod) =>
    closed
      .get(namespaceOf(pod))
      ?.some(({ spec }) => matches(spec?.selector ?? {}, pod.metadata.labels ?? {})),
  );
}

/**
 * The entries of `workloadNamespaces` that match no pod. A plan cannot tell, because it gets only
 * the pods around its pool.
 */
export function namespaceWarnings(
  { pods }: ClusterCaches,
  { workloadNamespaces = [] }: PoolPolicy,
): readonly string[] {
  if (workloadNamespaces.length === 0) return [];
  const podNamespaces = [...new Set(pods.list().map(namespaceOf))];
  return policyWarnings({ workloadNamespaces }, 'machines', 'Auto', podNamespaces).map(
    ({ detail, help }) => `${detail}; ${help}`,
  );
}

export const namespaceOf = ({ metadata }: KubeObject): string => metadata?.namespace ?? '';

const isOutdated = ({ metadata, status }: PodDisruptionBudget): boolean =>
  status?.disruptionsAllowed === undefined ||
  status.observedGeneration === undefined ||
  status.observedGeneration !== metadata?.generation;

/** A drain leaves the pods of DaemonSets alone. */
export const workloadsOf = ({ metadata }: CheckedObject<Pod>): readonly string[] =>
  (metadata.ownerReferences ?? []).filter(({ kind }) => kind !== 'DaemonSet').map(({ uid }) => uid);

export const belongsTo = (
  workloads: ReadonlySet<string>,
  { metadata }: CheckedObject<Pod>,
): boolean => metadata.ownerReferences?.some(({ uid }) => workloads.has(uid)) === true;
