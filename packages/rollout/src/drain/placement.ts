// Finds the nodes that could take a pod, by its node selector, node affinity and tolerations, and
// checks their declared features. Free capacity and the rules between pods are left to `room/`, so
// only a "no" is certain.
import {
  type Condition,
  type LabelSelector,
  marks,
  type Node,
  type Pod,
  type Taint,
} from '@gardener-inplace/api';
import { matches } from '@gardener-inplace/api/internal';
import { readPoolNode } from '../node/pool-node.js';
import { findStartupTaint, isCordonOrConditionTaint } from '../node/taints.js';
import { findCondition, lazy, nameOf } from '../objects/helpers.js';
import { replacementSelector } from './kueue.js';
import { cordonTaint, tolerates } from './pods.js';

type Requirement = NonNullable<LabelSelector['matchExpressions']>[number];

/** Kubernetes' `NodeSelectorTerm`. A node must meet all its requirements. */
export interface NodeSelectorTerm {
  readonly matchExpressions?: readonly Requirement[];
  readonly matchFields?: readonly Requirement[];
}

/** Kubernetes' `NodeSelector`. A node must match at least one of its terms. */
export interface NodeSelector {
  readonly nodeSelectorTerms?: readonly NodeSelectorTerm[];
}

/** The node affinity in a pod's spec, which the type `Pod` does not declare. */
interface SpecWithAffinity {
  readonly affinity?: {
    readonly nodeAffinity?: {
      readonly requiredDuringSchedulingIgnoredDuringExecution?: NodeSelector;
    };
  };
}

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

/** Whether a node matches the node selector and required node affinity of the pod's replacement. */
export function podSelectsNode(pod: Pod, node: Node): boolean {
  const matchLabels = replacementSelector(pod);
  if (matchLabels !== undefined && !matches({ matchLabels }, node.metadata?.labels ?? {})) {
    return false;
  }

  const terms = requiredAffinity(pod)?.nodeSelectorTerms;
  return terms === undefined || terms.some((term) => termSelectsNode(term, node));
}

/** Returns all that `podSelectsNode` reads from a pod, for use in a cache key. */
export const nodeSelectionKey = (pod: Pod): unknown => [
  replacementSelector(pod),
  requiredAffinity(pod),
];

/** Returns the pod's required node affinity. A preferred affinity rules out no node. */
export function requiredAffinity(pod: Pod): NodeSelector | undefined {
  const spec = pod.spec as SpecWithAffinity | undefined;
  return spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
}

/** Whether the node meets all requirements of the term. */
export function termSelectsNode(term: NodeSelectorTerm, node: Node): boolean {
  const { matchExpressions = [], matchFields = [] } = term;
  // In Kubernetes, an empty term selects no node, although an empty label selector selects all.
  if (matchExpressions.length === 0 && matchFields.length === 0) return false;

  return (
    matchExpressions.every((each) => meetsRequirement(each, node.metadata?.labels)) &&
    matchFields.every((each) => meetsRequirement(each, { 'metadata.name': nameOf(node) }))
  );
}

/** Node selectors have the operators of label selectors, and also `Gt` and `Lt` for numbers. */
function meetsRequirement(
  requirement: Requirement,
  labels: Readonly<Record<string, string>> = {},
): boolean {
  const { key, values } = requirement;
  const operator: string = requirement.operator;
  // A missing or non-numeric value becomes NaN, which fails both comparisons.
  if (operator === 'Gt') return Number(labels[key]) > Number(values?.[0]);
  if (operator === 'Lt') return Number(labels[key]) < Number(values?.[0]);
  return matches({ matchExpressions: [requirement] }, labels);
}

export const toleratesAll = ({ spec }: Pod, taints: readonly Taint[]): boolean =>
  taints.every((taint) => spec?.tolerations?.some((toleration) => tolerates(toleration, taint)));

/**
 * Returns the taints that keep pods off the node, including its cordon. Taints that end with a
 * running update are left out, because the node then takes pods again by itself.
 */
export function permanentTaints(node: Node): readonly Taint[] {
  const taints = [...(node.spec?.taints ?? [])];
  if (node.spec?.unschedulable) taints.push(cordonTaint);

  const hardTaints = taints.filter(
    (taint) => taint.effect !== 'PreferNoSchedule' && !isTemporaryTaint(taint, node),
  );
  // Reading the node's phase is costly, so it is skipped for a node without such taints.
  if (hardTaints.length === 0 || !isBeingUpdated(node)) return hardTaints;

  // The node is being updated, so its cordon and taints such as `not-ready` are expected to end.
  return hardTaints.filter(({ key }) => !isCordonOrConditionTaint(key));
}

/** Whether this is our taint against new jobs before a drain, or the node's startup taint. */
const isTemporaryTaint = ({ key }: Taint, node: Node): boolean =>
  key === marks.closed || key === findStartupTaint(node);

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
