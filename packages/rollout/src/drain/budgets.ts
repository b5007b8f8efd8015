import {
  type Condition,
  type Pod,
  type PodDisruptionBudget,
  resolveIntOrPercent,
} from '@gardener-inplace/api';
import { groupBy, matches } from '@gardener-inplace/api/helpers';
import { memoized, podName } from '../objects/helpers.js';
import { countPodsHelp, openingHelp } from './budget-help.js';
import { createLabelMatcher } from './matcher.js';
import { staysBecause } from './pods.js';

/** A pod that the API server refuses to evict, and why. */
export interface DrainBlocker {
  readonly code: 'IMPOSSIBLE_BUDGET' | 'SEVERAL_BUDGETS' | 'BUDGET_USED_UP';
  readonly pod: string;
  readonly budgets: readonly string[];
  readonly detail: string;
  readonly help: string;
}

/** All that drains know about operators by name, except for `kueue.ts`. */
export const operators = {
  /**
   * Rook replaces this budget after the first eviction by ones that let the rest of the node go
   * (rook, ceph-managed-disruptionbudgets.md).
   */
  isLiftedByEviction: ({ metadata }: PodDisruptionBudget): boolean =>
    metadata?.name === 'rook-ceph-osd',
  /**
   * The budget of a CloudNativePG primary never allows an eviction, however recently it began to
   * block. It follows the primary.
   */
  isAlwaysOverridden: ({ metadata }: Pod): boolean =>
    metadata?.ownerReferences?.some(({ apiVersion }) =>
      String(apiVersion).startsWith('postgresql.cnpg.io/'),
    ) === true,
};

export const describeDrainBlocker = ({ pod, detail, budgets }: DrainBlocker): string =>
  `pod ${pod}: ${detail} (${budgets.join(', ')})`;

/**
 * The pods that cannot be evicted until their disruption budgets are changed. Ignores pods that
 * stay on the node, and those that the API server evicts without checking a budget.
 *
 * @source machine-controller-manager, drain.go
 */
export const drainBlockers = (
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
): readonly DrainBlocker[] => {
  const budgetsOf = indexBudgets(budgets);
  return pods.flatMap((pod) => {
    const blocker = evictionBlocker(pod, budgetsOf(pod));
    return blocker === undefined || blocker.code === 'BUDGET_USED_UP' ? [] : [blocker];
  });
};

/**
 * Why the API server refuses to evict a pod. Undefined if nothing is known to prevent it. `budgets`
 * are those that cover the pod.
 */
export function evictionBlocker(
  pod: Pod,
  budgets: readonly PodDisruptionBudget[],
): DrainBlocker | undefined {
  if (budgets.length === 0 || !asksBudgets(pod)) return undefined;
  const about = { pod: podName(pod), budgets: budgets.map(budgetName) };
  if (budgets.length > 1) {
    return {
      ...about,
      code: 'SEVERAL_BUDGETS',
      detail: 'more than one disruption budget covers the pod, so every eviction is an error',
      help: 'change the selectors so that only one PodDisruptionBudget covers the pod',
    };
  }
  const [budget] = budgets as [PodDisruptionBudget];
  if (passesUnready(pod, budget)) return undefined;
  if (!isImpossible(budget) && allowedBy(budget) !== 0) return undefined;
  const permanentReason = permanentRefusal(budget);
  return {
    ...about,
    code: isImpossible(budget) ? 'IMPOSSIBLE_BUDGET' : 'BUDGET_USED_UP',
    detail: `its disruption budget allows no ${permanentReason === undefined ? 'further eviction now' : `eviction ${permanentReason}`}`,
    help: refusalHelp(pod, budget),
  };
}

const unreadyHelp =
  "the pod itself is not ready, so repair it or set the PodDisruptionBudget's unhealthyPodEvictionPolicy to AlwaysAllow";

function refusalHelp(pod: Pod, budget: PodDisruptionBudget): string {
  const change = permanentRefusal(budget) === undefined ? undefined : changeHelp(pod, budget);
  if (hasUnreadyCondition(pod)) {
    return change === undefined ? unreadyHelp : `${unreadyHelp}; once it is ready, ${change}`;
  }
  if (change === undefined) return 'get the other pods of the PodDisruptionBudget ready again';
  const { expectedPods = 0, currentHealthy = 0 } = budget.status ?? {};
  return currentHealthy < expectedPods ? `${change}; also get its other pods ready again` : change;
}

/**
 * Rook, for one, closes budgets on purpose, so the advice does not begin with overruling an
 * operator.
 */
function changeHelp(pod: Pod, budget: PodDisruptionBudget): string {
  if (syncFailure(budget.status) !== undefined || expectsNoPods(budget)) return countPodsHelp;
  return `unless an operator manages the PodDisruptionBudget and opens it during the drain, ${openingHelp(pod, budget)}`;
}

export const hasUnreadyCondition = ({ status }: Pod): boolean =>
  status?.conditions?.some(
    (condition) => condition.type === 'Ready' && condition.status !== 'True',
  ) === true;

/**
 * Why a budget will allow no eviction even after its pods have recovered. It completes "allows no
 * eviction".
 */
export function permanentRefusal(budget: PodDisruptionBudget): string | undefined {
  const failure = syncFailure(budget.status);
  if (failure !== undefined) {
    return `because Kubernetes cannot compute it (${failure.message ?? 'SyncFailed'})`;
  }
  if (expectsNoPods(budget)) {
    return 'because its limit needs a number of replicas, and no controller states one';
  }
  const { expectedPods = 0, desiredHealthy = 0 } = budget.status ?? {};
  if (!isImpossible(budget) && (expectedPods === 0 || desiredHealthy < expectedPods)) {
    return undefined;
  }
  return 'even with all pods healthy';
}

/**
 * With `maxUnavailable` or a percentage, pods without a controller are not counted as expected
 * (`getExpectedScale`, disruption.go).
 */
const expectsNoPods = (budget: PodDisruptionBudget): boolean =>
  allowedBy(budget) === 0 &&
  budget.status?.expectedPods === 0 &&
  (budget.status.currentHealthy ?? 0) > 0;

/**
 * kube-apiserver evicts pending, finished and terminating pods without checking their budgets
 * (`canIgnorePDB`, eviction.go).
 */
export const asksBudgets = (pod: Pod, cordonedSince?: string): boolean =>
  pod.metadata?.deletionTimestamp === undefined &&
  pod.status?.phase !== 'Pending' &&
  staysBecause(pod, cordonedSince) === undefined;

/**
 * An unready pod can be evicted while its budget has enough healthy pods, and always under the
 * policy `AlwaysAllow`.
 */
export function passesUnready(pod: Pod, { spec, status = {} }: PodDisruptionBudget): boolean {
  if (!hasUnreadyCondition(pod)) return false;
  const { currentHealthy = 0, desiredHealthy = 0 } = status;
  return (
    spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow' ||
    (desiredHealthy > 0 && currentHealthy >= desiredHealthy)
  );
}

export const budgetName = ({ metadata }: PodDisruptionBudget): string =>
  `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`;

/**
 * The budgets that cover a pod, in their order. Each is filed under a label that it requires, so
 * that a pod is compared with few.
 */
export function indexBudgets(
  budgets: readonly PodDisruptionBudget[],
): (pod: Pod) => readonly PodDisruptionBudget[] {
  const labelKey = (namespace = '', [key, value] = ['', '']): string =>
    `${namespace} ${key}=${value}`;
  const filed = groupBy([...budgets.entries()], ([, { metadata, spec }]) =>
    labelKey(metadata?.namespace, Object.entries(spec?.selector?.matchLabels ?? {})[0]),
  );
  const coverage = memoized(createCoverageTest);
  return (pod) => {
    const { namespace, labels = {} } = pod.metadata ?? {};
    const keys = new Set([
      labelKey(namespace),
      ...Object.entries(labels).map((label) => labelKey(namespace, label)),
    ]);
    const covering = [...keys]
      .flatMap((key) => filed.get(key) ?? [])
      .filter(([, budget]) => coverage(budget)(pod));
    return covering.sort(([a], [b]) => a - b).map(([, budget]) => budget);
  };
}

/**
 * Whether a budget selects a pod. An absent selector selects nothing, an empty one the whole
 * namespace.
 */
export const covers = (budget: PodDisruptionBudget, pod: Pod): boolean =>
  sharesNamespace(budget, pod) &&
  budget.spec?.selector !== undefined &&
  matches(budget.spec.selector, pod.metadata?.labels ?? {});

/** `covers` for many pods. */
function createCoverageTest(budget: PodDisruptionBudget): (pod: Pod) => boolean {
  const selects = budget.spec?.selector && createLabelMatcher(budget.spec.selector);
  return (pod) => sharesNamespace(budget, pod) && selects?.(pod.metadata?.labels ?? {}) === true;
}

const sharesNamespace = (budget: PodDisruptionBudget, pod: Pod): boolean =>
  (budget.metadata?.namespace ?? '') === (pod.metadata?.namespace ?? '');

/** The evictions that a budget allows now. Undefined if its status is older than its spec. */
export function allowedBy({ metadata, status }: PodDisruptionBudget): number | undefined {
  if (syncFailure(status) !== undefined) return 0;
  const isCurrent =
    status?.observedGeneration !== undefined && status.observedGeneration === metadata?.generation;
  return isCurrent ? status.disruptionsAllowed : undefined;
}

/**
 * Set if the disruption controller cannot compute the budget. It then allows no eviction and leaves
 * `observedGeneration` as it was.
 */
const syncFailure = (status: PodDisruptionBudget['status']): Condition | undefined =>
  status?.conditions?.find(({ reason }) => reason === 'SyncFailed');

/**
 * Since when a budget has allowed no eviction, according to its condition. Undefined if that is
 * unknown.
 */
export const exhaustedSince = ({ status }: PodDisruptionBudget): string | undefined =>
  status?.conditions?.find((each) => each.type === 'DisruptionAllowed' && each.status === 'False')
    ?.lastTransitionTime;

/** Since when it has allowed evictions. Undefined if that is unknown. */
export const allowsEvictionsSince = ({ status }: PodDisruptionBudget): string | undefined =>
  status?.conditions?.find((each) => each.type === 'DisruptionAllowed' && each.status === 'True')
    ?.lastTransitionTime;

/**
 * Whether a budget allows no eviction although all its pods are healthy and none is being evicted,
 * so that waiting does not help. False if its status is stale or could not be computed.
 *
 * @source machine-controller-manager, drain.go
 */
export function isImpossible({ metadata, status }: PodDisruptionBudget): boolean {
  const {
    expectedPods = 0,
    currentHealthy = 0,
    disruptionsAllowed = 0,
    disruptedPods = {},
    observedGeneration,
  } = status ?? {};
  const isCurrent = observedGeneration !== undefined && observedGeneration === metadata?.generation;
  const isDisrupting = Object.keys(disruptedPods).length > 0;
  const isUnknown = syncFailure(status) !== undefined;
  return (
    isCurrent &&
    expectedPods > 0 &&
    currentHealthy >= expectedPods &&
    !isDisrupting &&
    disruptionsAllowed === 0 &&
    !isUnknown
  );
}

/**
 * The budget with a current status. One from a manifest has none, and would seem to allow
 * everything. The disruption controller counts the replicas of the pods' owners
 * (`getExpectedPodCount`); here the pods themselves stand in for that number.
 */
export function withStatus(budget: PodDisruptionBudget, pods: readonly Pod[]): PodDisruptionBudget {
  if (allowedBy(budget) !== undefined) return budget;
  const { minAvailable, maxUnavailable } = budget.spec ?? {};
  const covered = pods.filter(createCoverageTest(budget)).filter(isExpected);
  const limit = resolveIntOrPercent(maxUnavailable ?? minAvailable ?? '', covered.length, 'up');
  if (!limit.ok) return budget;
  const desiredHealthy =
    maxUnavailable === undefined ? limit.value : Math.max(0, covered.length - limit.value);
  const currentHealthy = covered.filter(isHealthyForBudget).length;
  const disruptionsAllowed = Math.max(0, currentHealthy - desiredHealthy);
  const generation = budget.metadata?.generation ?? 1;
  return {
    ...budget,
    metadata: { ...budget.metadata, generation },
    status: {
      observedGeneration: generation,
      expectedPods: covered.length,
      desiredHealthy,
      currentHealthy,
      disruptionsAllowed,
    },
  };
}

export const isHealthyForBudget = (pod: Pod): boolean =>
  pod.metadata?.deletionTimestamp === undefined &&
  (pod.status?.phase ?? 'Running') === 'Running' &&
  !hasUnreadyCondition(pod);

export const isExpected = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined &&
  status?.phase !== 'Succeeded' &&
  status?.phase !== 'Failed';
