// Finds which PodDisruptionBudgets cover a pod, by their namespaces and selectors.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy, matches } from '@gardener-inplace/api/internal';
import { memoized } from '../objects/helpers.js';
import { createLabelMatcher } from './matcher.js';
import { indexSelectors } from './selector-index.js';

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
function createCoverageTest(budget: PodDisruptionBudget): (pod: Pod) => boolean {
  const selector = budget.spec?.selector;
  if (selector === undefined) return () => false;

  const matchesLabels = createLabelMatcher(selector);
  return (pod) => sharesNamespace(budget, pod) && matchesLabels(pod.metadata?.labels ?? {});
}

const sharesNamespace = (budget: PodDisruptionBudget, pod: Pod): boolean =>
  namespaceOf(budget) === namespaceOf(pod);

const namespaceOf = ({ metadata }: Pod | PodDisruptionBudget): string => metadata?.namespace ?? '';

/** Returns a function that lists the budgets that cover a pod, in the order of `budgets`. */
export function indexBudgets(
  budgets: readonly PodDisruptionBudget[],
): (pod: Pod) => readonly PodDisruptionBudget[] {
  const budgetsByNamespace = groupBy(budgets, namespaceOf);
  const indexOf = memoized((namespace: string) =>
    indexSelectors(budgetsByNamespace.get(namespace) ?? [], ({ spec }) => spec?.selector ?? {}),
  );
  const coverageTestOf = memoized(createCoverageTest);

  return (pod) => {
    const findCandidates = indexOf(namespaceOf(pod));
    const candidates = findCandidates(pod.metadata?.labels ?? {});
    return candidates.filter((budget) => coverageTestOf(budget)(pod));
  };
}
