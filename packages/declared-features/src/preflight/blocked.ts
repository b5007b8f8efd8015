// Separates the nodes that can be updated safely from those that are blocked, and says which pods
// and features block each of them.
import { groupBy } from '@gardener-inplace/api/internal';
import { sortedNames } from '../byte-order.js';
import type { DisplacedPod } from './affected-pods.js';
import type { NodePlan } from './node-plan.js';
import { orderUpdates } from './order.js';
import type { Placement } from './placement.js';
import { missingOnNode, type PodClassifier } from './pod-classes.js';
import type { PodReference } from './pods.js';

/** A node that can't be updated without stranding a pod. */
export interface BlockedNode {
  readonly node: string;
  /** Features for which no other node would be left, or that a pod tied to the node would miss. */
  readonly features: readonly string[];
  /**
   * Pods on this node that could not run elsewhere. Empty if only pods from other nodes depend on
   * it.
   */
  readonly pods: readonly PodReference[];
}

/** What the preflight has found out about a cluster's nodes and pods. @internal */
export interface ClusterAnalysis {
  readonly plans: readonly NodePlan[];
  readonly displaced: readonly DisplacedPod[];
  readonly classifier: PodClassifier;
  readonly placement: Placement;
}

/** The changing nodes, divided into those with a safe update and those without. */
interface NodeSchedule {
  readonly order: readonly string[];
  readonly blocked: readonly BlockedNode[];
}

/**
 * Orders the changing nodes. A node is blocked if its kubelet would reject a pod that is tied to
 * it, or if its update would leave a displaced pod without a feasible node.
 *
 * @internal
 */
export function orderOrBlockNodes(cluster: ClusterAnalysis): NodeSchedule {
  const { plans, displaced, classifier, placement } = cluster;
  const tiedPods = groupByNode(displaced.filter(({ isTied }) => isTied));
  const movablePods = groupByNode(displaced.filter(({ isTied }) => !isTied));
  const blocked = [...tiedPods].map(([node, pods]) => describeBlockedNode(node, pods));

  const updates = plans
    .filter((node) => node.isChanging && !tiedPods.has(node))
    .map((node) => placement.describeUpdate(node, movablePods.get(node) ?? []));
  const { order, unsafe } = orderUpdates(updates, placement.countFeasibleNodes('before'));

  for (const { node, strandedClasses } of unsafe) {
    const classIds = new Set(strandedClasses);
    const pods = (movablePods.get(node) ?? []).filter((pod) =>
      classIds.has(placement.classOf(pod)),
    );
    // Pods on other nodes may depend on this node too, so the features come from the classes.
    const missingForClasses = strandedClasses.flatMap((classId) =>
      missingOnNode(placement.classes[classId] ?? [], node.features.after, classifier),
    );
    blocked.push(describeBlockedNode(node, pods, missingForClasses));
  }
  return { order, blocked };
}

function groupByNode(
  pods: readonly DisplacedPod[],
): ReadonlyMap<NodePlan, readonly DisplacedPod[]> {
  return groupBy(pods, ({ node }) => node);
}

function describeBlockedNode(
  node: NodePlan,
  strandedPods: readonly DisplacedPod[],
  missingForClasses: readonly string[] = [],
): BlockedNode {
  const missingForPods = strandedPods.flatMap(({ pod }) => pod.missing);
  return {
    node: node.name,
    features: sortedNames([...missingForPods, ...missingForClasses]),
    pods: strandedPods.map(({ pod }) => ({ namespace: pod.namespace, name: pod.name })),
  };
}
