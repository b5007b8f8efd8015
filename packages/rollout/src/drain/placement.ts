// Which nodes could take a pod. Free capacity and the rules between pods are left to `room/`, so
// only a "no" is certain.
import {
  type Condition,
  type LabelSelector,
  marks,
  type Node,
  type Pod,
  type Taint,
} from '@gardener-inplace/api';
import { matches } from '@gardener-inplace/api/helpers';
import { readPoolNode } from '../node/pool-node.js';
import { startingTaint } from '../node/taints.js';
import { findCondition, lazy, nameOf } from '../objects/helpers.js';
import { replacementSelector } from './kueue.js';
import { cordonTaint, tolerates } from './pods.js';

type Requirements = NonNullable<LabelSelector['matchExpressions']>;

export interface NodeSelectorTerm {
  readonly matchExpressions?: Requirements;
  readonly matchFields?: Requirements;
}

export interface NodeSelector {
  readonly nodeSelectorTerms?: readonly NodeSelectorTerm[];
}

interface WithAffinity {
  readonly affinity?: {
    readonly nodeAffinity?: {
      readonly requiredDuringSchedulingIgnoredDuringExecution?: NodeSelector;
    };
  };
}

export const requiredAffinity = ({ spec }: Pod): NodeSelector | undefined =>
  (spec as WithAffinity | undefined)?.affinity?.nodeAffinity
    ?.requiredDuringSchedulingIgnoredDuringExecution;

function meets(
  requirement: Requirements[number],
  labels: Readonly<Record<string, string>> = {},
): boolean {
  const operator: string = requirement.operator;
  const excess: number = Number(labels[requirement.key]) - Number(requirement.values?.[0]);
  if (operator === 'Gt') return excess > 0;
  if (operator === 'Lt') return excess < 0;
  return matches({ matchExpressions: [requirement] }, labels);
}

export const termSelectsNode = (
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  node: Node,
): boolean =>
  matchExpressions.length + matchFields.length > 0 &&
  matchExpressions.every((each) => meets(each, node.metadata?.labels)) &&
  matchFields.every((each) => meets(each, { 'metadata.name': nameOf(node) }));

/** All that `isSelectedBy` reads of a pod, as a key for replicas that share a search. */
export const nodeSelectionKey = (pod: Pod): unknown => [
  replacementSelector(pod),
  requiredAffinity(pod),
];

/**
 * Whether a node matches the node selector and the required node affinity of the pod's replacement.
 */
export function isSelectedBy(pod: Pod, node: Node): boolean {
  const matchLabels = replacementSelector(pod);
  if (matchLabels !== undefined && !matches({ matchLabels }, node.metadata?.labels ?? {})) {
    return false;
  }
  return (
    requiredAffinity(pod)?.nodeSelectorTerms?.some((term) => termSelectsNode(term, node)) ?? true
  );
}

export const toleratesAll = ({ spec }: Pod, taints: readonly Taint[]): boolean =>
  taints.every((taint) => spec?.tolerations?.some((each) => tolerates(each, taint)));

/**
 * What the scheduler reports about a pod that has no node. A controller's cache does not keep it.
 */
export const schedulingFailure = (pod: Pod): Condition | undefined =>
  pod.spec?.nodeName ? undefined : findCondition(pod, 'PodScheduled');

/** The taints that keep pods off, without those that end with a running update. */
export function permanentTaints(node: Node): readonly Taint[] {
  const { taints = [], unschedulable } = node.spec ?? {};
  const hard = [...taints, ...(unschedulable ? [cordonTaint] : [])].filter(
    ({ key, effect }) =>
      effect !== 'PreferNoSchedule' && key !== marks.closed && key !== startingTaint(node),
  );
  const isUpdating =
    hard.length > 0 && ['updating', 'selected'].includes(readPoolNode(node).away ?? '');
  return isUpdating ? hard.filter(({ key }) => !key?.startsWith('node.kubernetes.io/')) : hard;
}

/** Returns a function that names the nodes which could take a pod. Replicas share one search. */
export function indexHosts(nodes: () => readonly Node[]): (pod: Pod) => readonly string[] {
  const all = lazy(() => nodes().map((node) => ({ node, taints: permanentTaints(node) })));
  const known = new Map<string, readonly string[]>();
  return (pod) => {
    const fits = ({ node, taints }: ReturnType<typeof all>[number]): boolean =>
      isSelectedBy(pod, node) && toleratesAll(pod, taints);
    const key = JSON.stringify([nodeSelectionKey(pod), pod.spec?.tolerations]);
    const hosts = known.get(key) ?? all().flatMap((each) => (fits(each) ? nameOf(each.node) : []));
    known.set(key, hosts);
    return hosts;
  };
}
