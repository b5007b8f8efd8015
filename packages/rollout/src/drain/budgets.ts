// Predicts whether the API server will refuse an eviction because of a PodDisruptionBudget. The
// prediction depends on which budgets cover the pod, and on what their status says.
import {
  type Condition,
  type Pod,
  type PodDisruptionBudget,
  resolveIntOrPercent,
} from '@gardener-inplace/api';
import { groupBy, matches } from '@gardener-inplace/api/helpers';
import { countWhere, isTerminating, memoized, podName } from '../objects/helpers.js';
import { type RefusalCause, refusalHelp } from './budget-help.js';
import { createLabelMatcher } from './matcher.js';
import { hasFinished, staysBecause } from './pods.js';

// Why an eviction is refused

/** A pod that the API server refuses to evict, and why. */
export interface DrainBlocker {
  /**
   * - `IMPOSSIBLE_BUDGET`: the budget would block the drain even with all its pods healthy.
   * - `SEVERAL_BUDGETS`: more than one budget covers the pod, which the Eviction API rejects.
   * - `BUDGET_USED_UP`: the budget allows no eviction at the moment.
   */
  readonly code: 'IMPOSSIBLE_BUDGET' | 'SEVERAL_BUDGETS' | 'BUDGET_USED_UP';
  /** The pod, as `namespace/name`. */
  readonly pod: string;
  /** The PodDisruptionBudgets that cover the pod, as `namespace/name`. */
  readonly budgets: readonly string[];
  /** The cause, in words. */
  readonly detail: string;
  /** What a user can do about it. */
  readonly help: string;
}

/**
 * Returns why the API server would refuse to evict the pod now, or undefined if no budget is known
 * to prevent the eviction.
 *
 * @param budgets the budgets that cover the pod
 */
export function evictionBlocker(
  pod: Pod,
  budgets: readonly PodDisruptionBudget[],
): DrainBlocker | undefined {
  const [budget] = budgets;
  if (budget === undefined || !isSubjectToBudgets(pod)) return undefined;

  if (budgets.length > 1) {
    return {
      pod: podName(pod),
      budgets: budgets.map(budgetName),
      code: 'SEVERAL_BUDGETS',
      detail: 'more than one disruption budget covers the pod, so every eviction is an error',
      help: 'change the selectors so that only one PodDisruptionBudget covers the pod',
    };
  }

  if (isEvictableAsUnhealthy(pod, budget)) return undefined;
  if (!isImpossible(budget) && allowedDisruptions(budget) !== 0) return undefined;

  const permanentReason = describePermanentRefusal(budget);
  return {
    pod: podName(pod),
    budgets: [budgetName(budget)],
    code: isImpossible(budget) ? 'IMPOSSIBLE_BUDGET' : 'BUDGET_USED_UP',
    detail:
      permanentReason === undefined
        ? 'its disruption budget allows no further eviction now'
        : `its disruption budget allows no eviction ${permanentReason}`,
    help: refusalHelp({
      pod,
      isPodUnready: hasUnreadyCondition(pod),
      budget,
      cause: classifyRefusal(budget),
    }),
  };
}

/**
 * Lists the pods that cannot be evicted until their disruption budgets are changed. Ignores pods
 * that stay on the node, and those that the API server evicts without checking a budget.
 *
 * @source machine-controller-manager, drain.go
 */
export function drainBlockers(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
): readonly DrainBlocker[] {
  const budgetsOf = indexBudgets(budgets);
  return pods
    .map((pod) => evictionBlocker(pod, budgetsOf(pod)))
    .filter((blocker) => blocker !== undefined)
    .filter(isPermanentBlocker);
}

/** Whether there is a blocker that waiting cannot end. A budget that is used up may recover. */
export const isPermanentBlocker = (blocker: DrainBlocker | undefined): boolean =>
  blocker !== undefined && blocker.code !== 'BUDGET_USED_UP';

export const describeDrainBlocker = ({ pod, detail, budgets }: DrainBlocker): string =>
  `pod ${pod}: ${detail} (${budgets.join(', ')})`;

/**
 * Says why a budget will allow no eviction even after its pods have recovered, in words that
 * complete "allows no eviction". Returns undefined if their recovery is enough.
 */
export function describePermanentRefusal(budget: PodDisruptionBudget): string | undefined {
  switch (classifyRefusal(budget)) {
    case 'sync-failed':
      return `because Kubernetes cannot compute it (${findSyncFailure(budget)?.message ?? 'SyncFailed'})`;
    case 'no-replica-count':
      return 'because its limit needs a number of replicas, and no controller states one';
    case 'too-strict':
      return 'even with all pods healthy';
    case 'used-up':
      return undefined;
  }
}

/** Finds the cause of a refusal. A budget without a permanent problem can only be used up. */
function classifyRefusal(budget: PodDisruptionBudget): RefusalCause {
  if (findSyncFailure(budget) !== undefined) return 'sync-failed';
  if (lacksReplicaCount(budget)) return 'no-replica-count';
  if (isImpossible(budget) || requiresAllPods(budget)) return 'too-strict';
  return 'used-up';
}

/**
 * Whether a drain evicts the pod, and the API server looks up budgets for that eviction. The server
 * skips them for pending, finished and terminating pods (`canIgnorePDB`, eviction.go).
 */
export function isSubjectToBudgets(pod: Pod): boolean {
  if (isTerminating(pod) || pod.status?.phase === 'Pending') return false;
  return staysBecause(pod) === undefined;
}

/**
 * Whether the pod is unready, and its budget's `unhealthyPodEvictionPolicy` lets it leave without
 * using up a disruption. The default policy does so only while enough pods are healthy.
 */
export function isEvictableAsUnhealthy(pod: Pod, { spec, status }: PodDisruptionBudget): boolean {
  if (!hasUnreadyCondition(pod)) return false;
  if (spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;

  // The API server, too, makes no exception if the budget desires no healthy pod (eviction.go).
  const { currentHealthy = 0, desiredHealthy = 0 } = status ?? {};
  return desiredHealthy > 0 && currentHealthy >= desiredHealthy;
}

// Which pods a budget covers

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

// What the status of a budget says

/**
 * Returns how many evictions a budget allows now. Returns undefined if that is unknown, because the
 * status is missing or older than the spec.
 */
export function allowedDisruptions(budget: PodDisruptionBudget): number | undefined {
  if (findSyncFailure(budget) !== undefined) return 0;
  return hasCurrentStatus(budget) ? budget.status?.disruptionsAllowed : undefined;
}

/**
 * Whether a budget allows no eviction although all its pods are healthy and none is being evicted,
 * so that waiting does not help. Returns false if its status is stale or could not be computed.
 *
 * @source machine-controller-manager, drain.go
 */
export function isImpossible(budget: PodDisruptionBudget): boolean {
  if (!hasCurrentStatus(budget) || findSyncFailure(budget) !== undefined) return false;

  const {
    expectedPods = 0,
    currentHealthy = 0,
    disruptionsAllowed = 0,
    disruptedPods = {},
  } = budget.status ?? {};
  const areAllPodsHealthy = expectedPods > 0 && currentHealthy >= expectedPods;
  const isEvictionUnderWay = Object.keys(disruptedPods).length > 0;
  return disruptionsAllowed === 0 && areAllPodsHealthy && !isEvictionUnderWay;
}

const hasCurrentStatus = ({ metadata, status }: PodDisruptionBudget): boolean =>
  status?.observedGeneration !== undefined && status.observedGeneration === metadata?.generation;

/**
 * Returns the condition by which the disruption controller reports that it cannot compute a budget.
 * The controller then allows no eviction, and leaves `observedGeneration` as it was.
 */
const findSyncFailure = ({ status }: PodDisruptionBudget): Condition | undefined =>
  status?.conditions?.find(({ reason }) => reason === 'SyncFailed');

/**
 * Whether a budget allows no eviction because it expects no pods, although it covers healthy ones.
 * With `maxUnavailable` or a percentage, Kubernetes takes `expectedPods` from the controllers of
 * the pods, so pods without a controller are not counted (`getExpectedScale`, disruption.go).
 */
function lacksReplicaCount(budget: PodDisruptionBudget): boolean {
  const { expectedPods, currentHealthy = 0 } = budget.status ?? {};
  const hasOnlyUncountedPods = expectedPods === 0 && currentHealthy > 0;
  return hasOnlyUncountedPods && allowedDisruptions(budget) === 0;
}

/** Whether a budget demands that all its pods are healthy, whether or not they are now. */
function requiresAllPods({ status }: PodDisruptionBudget): boolean {
  const { expectedPods = 0, desiredHealthy = 0 } = status ?? {};
  return expectedPods !== 0 && desiredHealthy >= expectedPods;
}

/** Returns since when a budget has allowed no eviction, if its condition says so. */
export const exhaustedSince = (budget: PodDisruptionBudget): string | undefined =>
  findDisruptionAllowed(budget, 'False')?.lastTransitionTime;

/** Returns since when a budget has allowed evictions, if its condition says so. */
export const allowsEvictionsSince = (budget: PodDisruptionBudget): string | undefined =>
  findDisruptionAllowed(budget, 'True')?.lastTransitionTime;

function findDisruptionAllowed(
  budget: PodDisruptionBudget,
  status: 'True' | 'False',
): Condition | undefined {
  return budget.status?.conditions?.find(
    (condition) => condition.type === 'DisruptionAllowed' && condition.status === status,
  );
}

/**
 * Returns the budget with a status that is estimated from `pods`, unless it has a current one. A
 * budget from a manifest has no status, and would otherwise seem to allow every eviction.
 *
 * The disruption controller counts the replicas of the pods' owners (`getExpectedPodCount`,
 * disruption.go). The owners are not known here, so the estimate counts the pods themselves.
 */
export function withEstimatedStatus(
  budget: PodDisruptionBudget,
  pods: readonly Pod[],
): PodDisruptionBudget {
  if (allowedDisruptions(budget) !== undefined) return budget;

  const expectedPods = pods.filter(createCoverageTest(budget)).filter(isExpectedByBudget);
  const desiredHealthy = computeDesiredHealthy(budget, expectedPods.length);
  if (desiredHealthy === undefined) return budget;

  const currentHealthy = countWhere(expectedPods, isHealthyForBudget);
  // A status counts as current only if it names the budget's generation, which a manifest lacks.
  const generation = budget.metadata?.generation ?? 1;
  return {
    ...budget,
    metadata: { ...budget.metadata, generation },
    status: {
      observedGeneration: generation,
      expectedPods: expectedPods.length,
      desiredHealthy,
      currentHealthy,
      disruptionsAllowed: Math.max(0, currentHealthy - desiredHealthy),
    },
  };
}

/** Returns how many pods must stay healthy, or undefined if the budget has no valid limit. */
function computeDesiredHealthy(
  { spec }: PodDisruptionBudget,
  podCount: number,
): number | undefined {
  const { minAvailable, maxUnavailable } = spec ?? {};
  const limit = maxUnavailable ?? minAvailable;
  if (limit === undefined) return undefined;

  const resolved = resolveIntOrPercent(limit, podCount, 'up');
  if (!resolved.ok) return undefined;
  return maxUnavailable === undefined ? resolved.value : Math.max(0, podCount - resolved.value);
}

/** Whether the pod counts as one of a budget's replicas: it is not terminating or finished. */
export const isExpectedByBudget = (pod: Pod): boolean => !isTerminating(pod) && !hasFinished(pod);

/**
 * Whether the pod counts toward a budget's `currentHealthy`. Unlike the disruption controller, this
 * function also counts a pod that has no status or no `Ready` condition.
 */
export function isHealthyForBudget(pod: Pod): boolean {
  const phase = pod.status?.phase ?? 'Running';
  if (isTerminating(pod) || phase !== 'Running') return false;
  return !hasUnreadyCondition(pod);
}

/** Whether the pod has a `Ready` condition that is not true. A missing condition does not count. */
export const hasUnreadyCondition = (pod: Pod): boolean =>
  pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status !== 'True') ===
  true;
