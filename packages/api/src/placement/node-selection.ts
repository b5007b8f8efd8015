// Matches nodes against a pod's node selector and required node affinity, as kube-scheduler does.
import { own } from '../helpers/json.js';
import { matches } from '../helpers/selectors.js';
import type { LabelSelector, ObjectMeta } from '../kinds/meta.js';
import type { Pod } from '../kinds/pod.js';
import { replacementSelector } from './kueue.js';

type Requirement = NonNullable<LabelSelector['matchExpressions']>[number];

/** Kubernetes' `NodeSelectorTerm`. A node must meet all its requirements. */
export interface NodeSelectorTerm {
  /** Requirements on the node's labels. */
  readonly matchExpressions?: readonly Requirement[];
  /** Requirements on the node's name. */
  readonly matchFields?: readonly Requirement[];
}

/** Kubernetes' `NodeSelector`. A node must match at least one of its terms. */
export interface NodeSelector {
  /** The alternatives. */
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

type NamedNode = { readonly metadata?: Pick<ObjectMeta, 'name' | 'labels'> };

/** Whether a node matches the node selector and required node affinity of the pod's replacement. */
export function podSelectsNode(pod: Pod, node: NamedNode): boolean {
  const matchLabels = replacementSelector(pod);
  if (matchLabels !== undefined && !matches({ matchLabels }, node.metadata?.labels ?? {})) {
    return false;
  }
  return (
    requiredAffinity(pod)?.nodeSelectorTerms?.some((term) => termSelectsNode(term, node)) ?? true
  );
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
export function termSelectsNode(term: NodeSelectorTerm, { metadata }: NamedNode): boolean {
  const expressions = term.matchExpressions ?? [];
  const fields = term.matchFields ?? [];
  // In Kubernetes, an empty term selects no node, although an empty label selector selects all.
  if (expressions.length === 0 && fields.length === 0) return false;

  return (
    expressions.every((each) => meetsRequirement(each, metadata?.labels ?? {})) &&
    fields.every((each) => meetsRequirement(each, { 'metadata.name': metadata?.name ?? '' }))
  );
}

/** Node selectors have the operators of label selectors, and also `Gt` and `Lt` for integers. */
function meetsRequirement(
  requirement: Requirement,
  labels: Readonly<Record<string, string>>,
): boolean {
  const operator: string = requirement.operator;
  if (operator !== 'Gt' && operator !== 'Lt') {
    return matches({ matchExpressions: [requirement] }, labels);
  }

  const value = parseInt64(own(labels, requirement.key));
  const bound = parseInt64(requirement.values?.[0]);
  if (value === undefined || bound === undefined) return false;
  return operator === 'Gt' ? value > bound : value < bound;
}

/** Parses a 64-bit integer. Returns undefined for a larger number, which Go would reject. */
export function parseInt64(text: string | undefined): bigint | undefined {
  if (text === undefined || !/^[+-]?[0-9]{1,20}$/.test(text)) return undefined;
  const value = BigInt(text);
  return BigInt.asIntN(64, value) === value ? value : undefined;
}
