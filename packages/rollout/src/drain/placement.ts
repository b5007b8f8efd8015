// Finds the nodes that could take a pod, by its node selector, node affinity and tolerations, and
// checks their declared features. Free capacity and the rules between pods are left to `room/`, so
// only a "no" is certain.
import type { Condition, Node, Pod, Taint } from '@gardener-inplace/api';
import {
  lastingTaints,
  nodeSelectionKey,
  podSelectsNode,
  toleratesAll,
} from '@gardener-inplace/api/internal';
import { readPoolNode } from '../node/pool-node.js';
import { findCondition, lazy, nameOf } from '../objects/helpers.js';

/** Returns a function that names the nodes which could take a pod. It reads them on first use. */
export function indexHosts(listNodes: () => readonly Node[]): (pod: Pod) => readonly string[] {
  const hosts = lazy(() => listNodes().map((node) => ({ node, taints: permanentTaints(node) })));
  const findHostNames = (pod: Pod): readonly string[] =>
    hosts()
      .filter(({ node, taints }) => podSelectsNode(pod, node) && toleratesAll(pod, taints))
      .map(({ node }) => nameOf(node));

  // The replicas of a workload have the same constraints, so they share one search.
  const hostNamesByConstraints = new Map<string, readonly string[]>();
  return (pod) => {
    const constraints = JSON.stringify([nodeSelectionKey(pod), pod.spec?.tolerations]);
    const hostNames = hostNamesByConstraints.get(constraints) ?? findHostNames(pod);
    hostNamesByConstraints.set(constraints, hostNames);
    return hostNames;
  };
}

/** Returns the taints that keep pods off the node, except those that end with its update. */
export const permanentTaints = (node: Node): readonly Taint[] =>
  lastingTaints(node, isBeingUpdated);

function isBeingUpdated(node: Node): boolean {
  const { away } = readPoolNode(node);
  return away === 'updating' || away === 'selected';
}

/**
 * Returns the `PodScheduled` condition of a pod that has no node, in which the scheduler says why.
 * A controller's cache does not keep that condition.
 */
export const schedulingFailure = (pod: Pod): Condition | undefined =>
  pod.spec?.nodeName ? undefined : findCondition(pod, 'PodScheduled');

/** Whether the node lists all these features in its `status.declaredFeatures`. */
export function declaresAll({ status }: Node, features: readonly string[]): boolean {
  return features.every((feature) => status?.declaredFeatures?.includes(feature));
}
