// Finds the pods that a label selector selects, without testing every pod of the cluster.
import type { LabelSelector, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { lazy, memoized } from '../../objects/helpers.js';
import { createLabelMatcher } from '../matcher.js';
import { findRarestRequirement, listTags } from '../selector-index.js';
import type { Effort } from './effort.js';

/** The pods of the cluster. Each part of the index is built when it is first needed. */
export interface PodIndex {
  /** Groups the pods of a namespace by each of their tags. See `listTags`. */
  readonly podsByTagIn: (namespace: string) => ReadonlyMap<string, readonly Pod[]>;
  /** The results of `selectPods` so far, by namespace and selector. */
  readonly selections: Map<string, readonly Pod[]>;
  readonly effort: Effort;
}

/** Pass this in place of a namespace to search the whole cluster. */
export const allNamespaces = '*';

export const podNamespace = ({ metadata }: Pod): string => metadata?.namespace ?? '';
export const podLabels = ({ metadata }: Pod): Readonly<Record<string, string>> =>
  metadata?.labels ?? {};

export function indexPodsByTag(pods: readonly Pod[]): PodIndex['podsByTagIn'] {
  const podsByNamespace = lazy(() => groupBy(pods, podNamespace));
  const podsIn = (namespace: string): readonly Pod[] =>
    namespace === allNamespaces ? pods : (podsByNamespace().get(namespace) ?? []);
  return memoized((namespace: string) => groupByTag(podsIn(namespace)));
}

function groupByTag(pods: readonly Pod[]): ReadonlyMap<string, readonly Pod[]> {
  const podsByTag = new Map<string, Pod[]>();
  for (const pod of pods) {
    for (const tag of listTags(podLabels(pod))) {
      const group = podsByTag.get(tag) ?? [];
      group.push(pod);
      podsByTag.set(tag, group);
    }
  }
  return podsByTag;
}

/** Returns the pods of a namespace that a selector selects. An absent selector selects none. */
export function selectPods(
  index: PodIndex,
  namespace: string,
  selector: LabelSelector | undefined,
): readonly Pod[] {
  if (selector === undefined) return [];

  const key = JSON.stringify([namespace, selector]);
  const selected = index.selections.get(key) ?? searchPods(index, namespace, selector);
  index.selections.set(key, selected);

  // The caller goes through the result, so a cached result costs steps too.
  index.effort.steps += selected.length;
  return selected;
}

export function selectPodsOfBudget(index: PodIndex, budget: PodDisruptionBudget): readonly Pod[] {
  return selectPods(index, budget.metadata?.namespace ?? '', budget.spec?.selector);
}

function searchPods(index: PodIndex, namespace: string, selector: LabelSelector): readonly Pod[] {
  const podsByTag = index.podsByTagIn(namespace);
  const podsWith = (tag: string): readonly Pod[] => podsByTag.get(tag) ?? [];
  const requirement = findRarestRequirement(selector, (tag) => podsWith(tag).length);
  const podsToTest = [...new Set(requirement.flatMap(podsWith))];
  index.effort.steps += podsToTest.length;

  const matchesSelector = createLabelMatcher(selector);
  return podsToTest.filter((pod) => matchesSelector(podLabels(pod)));
}

/** Lists the keys of all labels that a selector tests. */
export function listSelectorKeys(selector: LabelSelector | undefined): readonly string[] {
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {};
  return [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)];
}
