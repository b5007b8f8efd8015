// Selects from the caches the pods, budgets and volumes that the drains of some nodes depend on.
// The cost of a plan then grows with those nodes, not with the cluster.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy, matches } from '@gardener-inplace/api/internal';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import type { NodeObjects } from '@gardener-inplace/rollout';
import { awaitedNamespaces } from '@gardener-inplace/rollout/reading';
import { evictedWorkloads } from '@gardener-inplace/rollout/internal';
import {
  type ClusterCaches,
  nodeNameOf,
  podsOn,
  unscheduledPods,
  valuesOf,
} from './cluster-caches.js';
import { type CachedSlice, slicesOn } from './optional-caches.js';

/** The record of a pool, or the conductor's Lease. */
export type StoredRollout = Parameters<typeof evictedWorkloads>[0];

type WorkloadObjects = Omit<Required<NodeObjects>, 'nodes'>;
type PodFilter = (pod: CheckedObject<Pod>) => boolean;

interface PoolWorkloads extends WorkloadObjects {
  /** Undefined if ResourceSlices cannot be read. */
  readonly resourceSlices: readonly CachedSlice[] | undefined;
  /** The UIDs of the workloads that have pods on the nodes, or whose pods were evicted. */
  readonly workloads: Set<string>;
}

/**
 * Collects the pods, budgets, volumes and ResourceSlices that a plan for these nodes reads. The
 * pods include those on other nodes that belong to the same workloads.
 */
export function collectPoolWorkloads(
  caches: ClusterCaches,
  nodeNames: ReadonlySet<string>,
  stored: StoredRollout,
): PoolWorkloads {
  const podsOnNodes = [...nodeNames].flatMap((name) => podsOn(caches, name));
  const workloads = new Set([...evictedWorkloads(stored), ...podsOnNodes.flatMap(workloadsOf)]);
  const isRelated = createRelatedPodFilter(workloads, awaitedNamespaces(stored));
  return {
    ...collectWorkloadObjects(caches, nodeNames, podsOnNodes, isRelated),
    resourceSlices: slicesOn(caches.slices, nodeNames),
    workloads,
  };
}

/** Matches the pods of these workloads and namespaces. Returns undefined if no pod can match. */
function createRelatedPodFilter(
  workloads: ReadonlySet<string>,
  namespaces: readonly string[],
): PodFilter | undefined {
  if (workloads.size === 0 && namespaces.length === 0) return undefined;
  return (pod) => belongsTo(workloads, pod) || namespaces.includes(namespaceOf(pod));
}

/**
 * Collects the pods of some nodes, and the budgets and volumes of their namespaces.
 *
 * @param isRelated selects further pods on other nodes. That takes a scan of all pods, so pass
 *   undefined if none can match.
 */
export function collectWorkloadObjects(
  caches: ClusterCaches,
  nodeNames: ReadonlySet<string>,
  podsOnNodes: readonly CheckedObject<Pod>[],
  isRelated: PodFilter | undefined,
): WorkloadObjects {
  const namespaces = new Set(podsOnNodes.map(namespaceOf));
  const budgets = valuesOf(caches.budgets.list()).filter((budget) =>
    namespaces.has(namespaceOf(budget)),
  );
  const podsElsewhere = findPodsElsewhere(caches, nodeNames, budgets, isRelated);
  const volumes = caches.volumes
    .list()
    .filter(({ spec }) => namespaces.has(spec?.claimRef?.namespace ?? ''));

  const pods = new Set([
    ...podsOnNodes,
    ...podsElsewhere,
    ...findBlockingUnscheduledPods(caches, budgets),
  ]);
  return { pods: valuesOf([...pods]), budgets, volumes };
}

/** Finds the pods that a plan needs although they are not on these nodes. */
function findPodsElsewhere(
  caches: ClusterCaches,
  nodeNames: ReadonlySet<string>,
  budgets: readonly PodDisruptionBudget[],
  isRelated: PodFilter | undefined,
): readonly CheckedObject<Pod>[] {
  // If a budget's status is outdated, the planner computes it from all pods that the budget covers.
  const recountedNamespaces = new Set(budgets.filter(hasOutdatedStatus).map(namespaceOf));
  if (recountedNamespaces.size === 0 && isRelated === undefined) return [];

  return caches.pods.list().filter((pod) => {
    if (nodeNames.has(nodeNameOf(pod))) return false;
    return recountedNamespaces.has(namespaceOf(pod)) || isRelated?.(pod) === true;
  });
}

function hasOutdatedStatus({ metadata, status }: PodDisruptionBudget): boolean {
  if (status?.disruptionsAllowed === undefined) return true;
  if (status.observedGeneration === undefined) return true;
  return status.observedGeneration !== metadata?.generation;
}

/**
 * Finds the pods that have no node and whose budget allows no disruption. They show the planner
 * that a drain is blocked because the cluster lacks free capacity.
 */
export function findBlockingUnscheduledPods(
  caches: ClusterCaches,
  budgets: readonly PodDisruptionBudget[],
): readonly CheckedObject<Pod>[] {
  const exhaustedBudgets = budgets.filter(({ status }) => status?.disruptionsAllowed === 0);
  const exhaustedByNamespace = groupBy(exhaustedBudgets, namespaceOf);
  return unscheduledPods(caches).filter((pod) => {
    const namespaceBudgets = exhaustedByNamespace.get(namespaceOf(pod)) ?? [];
    return namespaceBudgets.some(({ spec }) =>
      matches(spec?.selector ?? {}, pod.metadata.labels ?? {}),
    );
  });
}

export const namespaceOf = ({ metadata }: KubeObject): string => metadata?.namespace ?? '';

/** Returns the UIDs of a pod's owners, except DaemonSets, whose pods a drain leaves alone. */
export const workloadsOf = ({ metadata }: CheckedObject<Pod>): readonly string[] =>
  (metadata.ownerReferences ?? []).filter(({ kind }) => kind !== 'DaemonSet').map(({ uid }) => uid);

/** Returns whether one of the pod's owners has one of these UIDs. */
export const belongsTo = (
  workloads: ReadonlySet<string>,
  { metadata }: CheckedObject<Pod>,
): boolean => metadata.ownerReferences?.some(({ uid }) => workloads.has(uid)) === true;
