// Finds which PodDisruptionBudgets cover a pod, by their namespaces and selectors.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy, matches } from '@gardener-inplace/api/internal';
import { memoized } from '../objects/helpers.js';
import { createLabelMatcher } from './matcher.js';

/** Returns the budget's name as `namespace/name`. */
export const budgetName = ({ metadata }: PodDisruptionBudget): string =>
  `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`;

/**
 * Whether a budget selects a pod. An absent selector selects nothing, and an empty one selects the
 * whole namespace.
 */
export function covers(budget: PodDisruptionBudget, pod: Pod): boolean {
  const selector = budget.spec?.selector;
  if (selector === undefined || !sharesNamespace(budget, pod)) return false;
  return matches(selector, pod.metadata?.labels ?? {});
}

/** Does the work of `covers` for many pods. The selector is read only once. */
export function createCoverageTest(budget: PodDisruptionBudget): (pod: Pod) => boolean {
  const selector = budget.spec?.selector;
  if (selector === undefined) return () => false;

  const matchesLabels = createLabelMatcher(selector);
  return (pod) => sharesNamespace(budget, pod) && matchesLabels(pod.metadata?.labels ?? {});
}

const sharesNamespace = (budget: PodDisruptionBudget, pod: Pod): boolean =>
  (budget.metadata?.namespace ?? '') === (pod.metadata?.namespace ?? '');

/**
 * Returns a function that lists the budgets that cover a pod, in the order of `budgets`.
 *
 * Comparing every pod with every budget would be slow. So each budget is indexed by one label that
 * it requires, and a pod is compared only with the budgets that are indexed by one of its labels.
 */
export function indexBudgets(
  budgets: readonly PodDisruptionBudget[],
): (pod: Pod) => readonly PodDisruptionBudget[] {
  const entries = budgets.map((budget, position) => ({ budget, position }));
  const entriesByKey = groupBy(entries, ({ budget }) => budgetIndexKey(budget));
  const coverageTestOf = memoized(createCoverageTest);

  return (pod) =>
    podIndexKeys(pod)
      .flatMap((key) => entriesByKey.get(key) ?? [])
      .filter(({ budget }) => coverageTestOf(budget)(pod))
      .sort((a, b) => a.position - b.position)
      .map(({ budget }) => budget);
}

/** Returns the key of the budget's first `matchLabels` entry, or else that of its namespace. */
function budgetIndexKey({ metadata, spec }: PodDisruptionBudget): string {
  const namespace = metadata?.namespace ?? '';
  const [firstLabel] = Object.entries(spec?.selector?.matchLabels ?? {});
  return firstLabel === undefined ? namespace : labelIndexKey(namespace, firstLabel);
}

/** Returns the keys under which a budget that covers the pod may be indexed. */
function podIndexKeys({ metadata }: Pod): readonly string[] {
  const { namespace = '', labels = {} } = metadata ?? {};
  const labelKeys = Object.entries(labels).map((label) => labelIndexKey(namespace, label));
  return [...new Set([namespace, ...labelKeys])];
}

const labelIndexKey = (namespace: string, [key, value]: [string, string]): string =>
  `${namespace} ${key}=${value}`;
