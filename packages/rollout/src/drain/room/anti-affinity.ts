// Filters nodes by required pod anti-affinity, as kube-scheduler's plugin InterPodAffinity does.
// Pod affinity is not modeled.
import type { Pod } from '@gardener-inplace/api';
import { groupBy, matches } from '@gardener-inplace/api/internal';
import { lazy, memoized, own } from '../../objects/helpers.js';
import { indexSelectors } from '../selector-index.js';
import type { Effort } from './effort.js';
import type { Filter, PodLocations } from './filter.js';
import {
  allNamespaces,
  listSelectorKeys,
  type PodIndex,
  podLabels,
  podNamespace,
  selectPods,
} from './pod-index.js';
import { type AntiAffinityTerm, readAntiAffinityTerms } from './pod-spec.js';

export interface AntiAffinityIndex {
  readonly podIndex: PodIndex;
  /** Lists the few terms of all pods that may select this one, by its namespace and labels. */
  readonly findTermsToTest: (pod: Pod) => readonly SharedTerm[];
  readonly effort: Effort;
}

/** A term, and all pods of one namespace that have it in their spec. */
interface SharedTerm {
  readonly term: AntiAffinityTerm;
  readonly searchScope: string;
  readonly declaringPods: readonly Pod[];
}

/** Pods that must not share a topology domain with the pod that is being scheduled. */
interface Conflict {
  readonly topologyKey: string;
  readonly pods: readonly Pod[];
}

/** The API server gives every namespace this label, with the namespace's name as its value. */
const namespaceNameLabel = 'kubernetes.io/metadata.name';

/** Creates a filter that rejects each node whose topology domain has a conflicting pod. */
export function createAntiAffinityFilter(
  index: AntiAffinityIndex,
  pod: Pod,
  { nodeOf }: PodLocations,
): Filter {
  const occupiedDomainsByKey = new Map<string, Set<string>>();
  for (const { topologyKey, pods } of listConflicts(index, pod)) {
    const domains = occupiedDomainsByKey.get(topologyKey) ?? new Set();
    for (const otherPod of pods) {
      const domain = own(nodeOf(otherPod)?.labels, topologyKey);
      if (domain !== undefined) domains.add(domain);
    }
    occupiedDomainsByKey.set(topologyKey, domains);
    index.effort.steps += pods.length;
  }

  return (node) => {
    for (const [topologyKey, occupiedDomains] of occupiedDomainsByKey) {
      const domain = own(node.labels, topologyKey);
      if (domain !== undefined && occupiedDomains.has(domain)) return 'pod anti-affinity';
    }
    return undefined;
  };
}

/**
 * Lists the pods that a pod has to avoid. Anti-affinity works both ways, so those are the pods that
 * its own terms select, and the pods whose terms select it.
 */
function listConflicts(index: AntiAffinityIndex, pod: Pod): readonly Conflict[] {
  const conflicts: Conflict[] = [];
  for (const term of readAntiAffinityTerms(pod)) {
    const selected = selectPods(index.podIndex, chooseSearchScope(term, pod), term.labelSelector);
    const pods = selected.filter((otherPod) => coversNamespace(term, podNamespace(otherPod)));
    conflicts.push({ topologyKey: term.topologyKey, pods });
  }
  for (const { term, declaringPods } of findTermsThatSelect(index, pod)) {
    conflicts.push({ topologyKey: term.topologyKey, pods: declaringPods });
  }
  return conflicts;
}

function findTermsThatSelect(index: AntiAffinityIndex, pod: Pod): readonly SharedTerm[] {
  const termsToTest = index.findTermsToTest(pod);
  index.effort.steps += termsToTest.length;
  return termsToTest.filter(({ term }) => selectsPod(term, pod));
}

function selectsPod(term: AntiAffinityTerm, pod: Pod): boolean {
  if (term.labelSelector === undefined) return false;
  return matches(term.labelSelector, podLabels(pod)) && coversNamespace(term, podNamespace(pod));
}

/**
 * Chooses where to look for the pods that a term selects: in one namespace, or in `allNamespaces`.
 * The scope may be wider than the term, so `coversNamespace` has to confirm each pod.
 */
function chooseSearchScope(term: AntiAffinityTerm, declaringPod: Pod): string {
  const { namespaces = [], namespaceSelector } = term;
  if (namespaceSelector !== undefined || namespaces.length > 1) return allNamespaces;
  return namespaces[0] ?? podNamespace(declaringPod);
}

/** Whether a term applies to a namespace that lies in its search scope. */
function coversNamespace(term: AntiAffinityTerm, namespace: string): boolean {
  const { namespaces = [], namespaceSelector } = term;
  if (namespaces.includes(namespace)) return true;
  // A term with neither field applies to the namespace of its pod, which is its whole search scope.
  if (namespaceSelector === undefined) return namespaces.length === 0;
  if (needsNamespaceLabels(term)) return false;
  return matches(namespaceSelector, { [namespaceNameLabel]: namespace });
}

/**
 * Whether a term selects namespaces by more than their name. The check reads no Namespace objects,
 * so it treats such a selector as selecting none, and says so in a note.
 */
export const needsNamespaceLabels = ({ namespaceSelector }: AntiAffinityTerm): boolean =>
  listSelectorKeys(namespaceSelector).some((key) => key !== namespaceNameLabel);

export function indexTerms(pods: readonly Pod[]): AntiAffinityIndex['findTermsToTest'] {
  const termsByScope = lazy(() => groupBy(listTerms(pods), ({ searchScope }) => searchScope));
  const indexOf = memoized((scope: string) =>
    indexSelectors(termsByScope().get(scope) ?? [], ({ term }) => term.labelSelector ?? {}),
  );

  return (pod) => {
    if (termsByScope().size === 0) return [];
    return [podNamespace(pod), allNamespaces].flatMap((scope) => indexOf(scope)(podLabels(pod)));
  };
}

/** The replicas of a workload all have the same terms, which are listed only once. */
function listTerms(pods: readonly Pod[]): readonly SharedTerm[] {
  const declarations = pods.flatMap((pod) =>
    readAntiAffinityTerms(pod).map((term) => ({ pod, term })),
  );
  const equalDeclarations = groupBy(declarations, ({ pod, term }) =>
    JSON.stringify([podNamespace(pod), term]),
  );

  return [...equalDeclarations.values()].map((group) => {
    const { pod, term } = group[0];
    const declaringPods = group.map((declaration) => declaration.pod);
    return { term, searchScope: chooseSearchScope(term, pod), declaringPods };
  });
}
