// Predicts what a change of the nodes' features does to running pods, before any node is updated.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import { requireKnownKeys, requireOptions } from '@gardener-inplace/api/internal';
import type { Registry } from '../registry/registry.js';
import { newestMinor } from '../registry/releases.js';
import { isLater, readVersion, requireVersion } from '../version.js';
import { orderOrBlockNodes, type BlockedNode, type ClusterAnalysis } from './blocked.js';
import { findAffectedPods, type AffectedPod } from './affected-pods.js';
import { planNodes, type NodePlan } from './node-plan.js';
import type { NodeChange } from './node-change.js';
import { createPlacement } from './placement.js';
import { createPodClassifier } from './pod-classes.js';
import type { PodReference } from './pods.js';

/** The nodes and pods of a cluster, and the change that `preflight` tries on them. */
export interface PreflightInput<N = Node, P = Pod> {
  /** All nodes, also those that do not change. */
  readonly nodes: Iterable<N>;
  /** All pods; those without a node, and those that have ended, are ignored. */
  readonly pods: Iterable<P>;
  /** One or more changes. Those for one node add up, and a later setting wins. */
  readonly change: NodeChange | readonly NodeChange[];
  /**
   * Determines what the scheduler requires. Default: the newest kubelet version among the nodes and
   * changes.
   */
  readonly controlPlaneVersion?: string;
  /** Features of your own, used for every version instead of the built-in ones. */
  readonly registry?: Registry;
}

/** A pod that has nowhere to run after a change, with the reason. */
export interface StrandedPod extends AffectedPod {
  /**
   * `no-node`: no node can run it after the change. `tied`: it cannot leave its node (DaemonSet or
   * static pod).
   */
  readonly reason: 'no-node' | 'tied';
}

/** What a change of node features does to running pods, and a safe order of updates. */
export interface Preflight {
  /** What changes per node; nodes that keep their features are not listed. */
  readonly changes: readonly {
    readonly node: string;
    readonly gained: readonly string[];
    readonly lost: readonly string[];
  }[];
  /**
   * Pods that the kubelet would refuse if it restarted with them on the node: they end as Failed
   * (`PodFeatureUnsupported`) permanently.
   */
  readonly refused: readonly AffectedPod[];
  /**
   * Pods that would keep running without a feature they need, because their kubelet does not check
   * or does not know it.
   */
  readonly ignored: readonly AffectedPod[];
  /** Pods that no node can run once all changes are made. */
  readonly stranded: readonly StrandedPod[];
  /** Nodes in an order in which no update strands a pod. */
  readonly order: readonly string[];
  /**
   * Nodes that are left over, because updating them would strand pods. The search for an order is
   * limited, so these include the nodes that it could not fit in.
   */
  readonly blocked: readonly BlockedNode[];
  /** Pods whose requirements could not be inferred. */
  readonly unreadable: readonly (PodReference & { readonly detail: string })[];
}

/**
 * Predicts how a change to node features affects running pods: which ones the kubelet would reject
 * after a restart, which could not be rescheduled, and in which order to update the nodes to avoid
 * that.
 *
 * A pod can move to the nodes that its node selector, required node affinity and tolerations allow.
 * Startup taints and the cordon of a running update do not count, because they end. A pod that has
 * node-allocatable resources is assumed to need them again. Free capacity and the rules between
 * pods are not considered; `checkDrain` of `@gardener-inplace/rollout` checks those.
 *
 * @throws TypeError for a misspelt key, gate or node name, an invalid version, a value that is no
 *   node or pod, and an object from which client-node has dropped a field that the answer needs.
 * @source KEP-5328 "Kubelet admission"
 * @example
 * const { refused, order, blocked } = preflight({
 *   nodes,
 *   pods,
 *   change: { kubeletVersion: '1.35.4' },
 * });
 */
export function preflight(input: PreflightInput<Input<Node>, Input<Pod>>): Preflight {
  requireOptions('preflight', input, ['nodes', 'pods', 'change']);
  requireKnownKeys(input, ['nodes', 'pods', 'change', 'controlPlaneVersion', 'registry'], 'option');
  const { nodes, pods, change, controlPlaneVersion, registry } = input;
  if (controlPlaneVersion !== undefined) requireVersion(controlPlaneVersion, 'controlPlaneVersion');

  const plansByName = planNodes(nodes, [change].flat(), registry);
  const plans = [...plansByName.values()];

  const kubeletVersions = collectKubeletVersions(plans);
  const schedulerVersion = controlPlaneVersion ?? findNewestVersion(kubeletVersions);
  const classifier = createPodClassifier(schedulerVersion, kubeletVersions, registry);
  const { refused, ignored, displaced, unreadable } = findAffectedPods(
    pods,
    plansByName,
    classifier,
  );

  const movablePods = displaced.filter(({ isTied }) => !isTied);
  const placement = createPlacement(plans, movablePods, classifier);
  const cluster = { plans, displaced, classifier, placement };
  const stranded = listStrandedPods(cluster);
  const { order, blocked } = orderOrBlockNodes(cluster);

  return {
    changes: listFeatureChanges(plans),
    refused,
    ignored,
    stranded,
    order,
    blocked,
    unreadable,
  };
}

/** Collects the versions that kubelets have before or after the change. */
function collectKubeletVersions(plans: readonly NodePlan[]): ReadonlySet<string> {
  const versions = plans.flatMap(({ features }) => [
    features.before.version,
    features.after.version,
  ]);
  return new Set(versions.filter((version) => version !== undefined));
}

/** Returns the newest valid version, or else the newest minor that this package knows. */
function findNewestVersion(versions: Iterable<string>): string {
  let newest: string | undefined;
  for (const version of versions) {
    const parsed = readVersion(version);
    if (parsed === undefined) continue;

    const parsedNewest = newest === undefined ? undefined : readVersion(newest);
    if (parsedNewest === undefined || isLater(parsed, parsedNewest)) newest = version;
  }
  return newest ?? `${newestMinor}.0`;
}

/** Lists the displaced pods that cannot move, or that no node accepts after all updates. */
function listStrandedPods({ displaced, placement }: ClusterAnalysis): StrandedPod[] {
  const feasibleByClass = placement.countFeasibleNodes('after');
  return displaced
    .filter((pod) => pod.isTied || feasibleByClass[placement.classOf(pod)] === 0)
    .map(({ pod, isTied }) => ({ ...pod, reason: isTied ? 'tied' : 'no-node' }));
}

function listFeatureChanges(plans: readonly NodePlan[]): Preflight['changes'] {
  return plans
    .filter(({ features }) => features.gained.length > 0 || features.lost.length > 0)
    .map(({ name, features }) => ({ node: name, gained: features.gained, lost: features.lost }));
}
