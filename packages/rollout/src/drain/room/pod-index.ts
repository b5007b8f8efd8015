// Finds the pods that a label selector selects, without testing every pod of the cluster.
import type { LabelSelector, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { lazy, memoized, own } from '../../objects/helpers.js';
import { createLabelMatcher } from '../matcher.js';
import type { Effort } from './effort.js';

/** The pods of the cluster. Each part of the index is built when it is first needed. */
export interface PodIndex {
  readonly podsIn: (namespace: string) => readonly Pod[];
  readonly labelIndexOf: (namespace: string) => LabelIndex;
  /** The results of `selectPods` so far, by namespace and selector. */
  readonly selections: Map<string, readonly Pod[]>;
  readonly effort: Effort;
}

/** Groups the pods of one namespace by their value of a label. */
type LabelIndex = (labelKey: string) => ReadonlyMap<string, readonly Pod[]>;

/** A label that a pod must have for a selector to select it. */
interface RequiredLabel {
  readonly key: string;
  /** The values that the selector allows. Only a malformed `In` expression has none. */
  readonly values?: readonly string[];
}

/** Pass this in place of a namespace to search the whole cluster. */
export const allNamespaces = '*';

export const podNamespace = ({ metadata }: Pod): string => metadata?.namespace ?? '';
export const podLabels = ({ metadata }: Pod): Readonly<Record<string, string>> =>
  metadata?.labels ?? {};

export function indexPods(pods: readonly Pod[], effort: Effort): PodIndex {
  const podsByNamespace = lazy(() => groupBy(pods, podNamespace));
  const podsIn = (namespace: string): readonly Pod[] =>
    namespace === allNamespaces ? pods : (podsByNamespace().get(namespace) ?? []);
  const labelIndexOf = memoized((namespace: string) => indexByLabel(podsIn(namespace)));
  return { podsIn, labelIndexOf, selections: new Map(), effort };
}

function indexByLabel(pods: readonly Pod[]): LabelIndex {
  return memoized((labelKey: string) => groupBy(pods, (pod) => own(podLabels(pod), labelKey)));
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
  const label = findRequiredLabel(selector);
  const podsToTest =
    label === undefined ? index.podsIn(namespace) : listPodsWithLabel(index, namespace, label);
  index.effort.steps += podsToTest.length;

  const matchesSelector = createLabelMatcher(selector);
  return podsToTest.filter((pod) => matchesSelector(podLabels(pod)));
}

function listPodsWithLabel(
  index: PodIndex,
  namespace: string,
  label: RequiredLabel,
): readonly Pod[] {
  const groupByLabel = index.labelIndexOf(namespace);
  return [...new Set(label.values)].flatMap((value) => groupByLabel(label.key).get(value) ?? []);
}

/**
 * Picks a label by which the pods of a selector can be looked up. Returns undefined if the selector
 * limits no label to certain values, as with only `Exists` or `NotIn`.
 */
export function findRequiredLabel(selector: LabelSelector): RequiredLabel | undefined {
  const [firstLabel] = Object.entries(selector.matchLabels ?? {});
  if (firstLabel === undefined) {
    return selector.matchExpressions?.find(({ operator }) => operator === 'In');
  }
  const [key, value] = firstLabel;
  return { key, values: [value] };
}

/** Lists the keys of all labels that a selector tests. */
export function listSelectorKeys(selector: LabelSelector | undefined): readonly string[] {
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {};
  return [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)];
}
