// Lists the evictions for which a node's drain depends on PodDisruptionBudgets.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { isTerminating, memoized } from '../objects/helpers.js';
import { readOnce } from '../objects/shared-reading.js';
import { indexBudgets } from './budget-coverage.js';
import { allowedDisruptions } from './budget-status.js';
import { type DrainBlocker, evictionBlocker, needsBudgetConsent } from './budgets.js';
import {
  assessReplacement,
  createDeadlockIndex,
  type DeadlockContext,
  type DeadlockFacts,
  type DeadlockIndex,
  ordinaryOutlook,
  type ReplacementOutlook,
} from './deadlocks.js';
import { isRookOsdBudget } from './operators.js';
import { needsReplacement, selectedPods, servesItsNode, staysBecause } from './pods.js';

export interface EvictionFacts extends DeadlockFacts {
  readonly podsOn: (node: string) => readonly Pod[];
  /** The policy's `drainPodSelector`. If it is undefined, a drain evicts all the usual pods. */
  readonly podSelector?: string | undefined;
  readonly budgets: readonly PodDisruptionBudget[];
}

/** A pod that a drain has yet to evict. */
interface PodToEvict {
  readonly pod: Pod;
  /** The budgets that cover the pod. */
  readonly budgets: readonly PodDisruptionBudget[];
}

/** An eviction that needs the consent of at least one disruption budget. */
export interface Eviction extends PodToEvict, ReplacementOutlook {
  /** Why the API server would refuse the eviction now. */
  readonly blocker: DrainBlocker | undefined;
}

type PodsByBudget = ReadonlyMap<PodDisruptionBudget, readonly Pod[]>;

/** What the drain of each node needs from disruption budgets. */
export interface Evictions {
  /** Lists the evictions from the node that need the consent of a budget. */
  readonly on: (node: string) => readonly Eviction[];
  /** Groups the pods that have yet to be evicted from the node, ready or not, by their budgets. */
  readonly coveredOn: (node: string) => PodsByBudget;
}

/** Returns lookups that compute a node's evictions on first use, and cache them. */
export function indexEvictions(facts: EvictionFacts): Evictions {
  if (facts.budgets.length === 0) return { on: () => [], coveredOn: () => new Map() };

  const budgetsOf = readOnce(facts, indexBudgets, facts.budgets);
  const coveredPodsOn = memoized((node: string) =>
    listPodsToEvict(facts, node)
      .map((pod) => ({ pod, budgets: budgetsOf(pod) }))
      .filter(({ budgets }) => budgets.length > 0),
  );
  const coveredOn = memoized((node: string) => groupByBudget(coveredPodsOn(node)));
  const deadlockIndex = createDeadlockIndex(
    facts,
    (node, budget) => coveredOn(node).get(budget)?.length ?? 0,
  );

  const index: EvictionIndex = { coveredOn, deadlockIndex };
  const on = memoized((node: string) =>
    coveredPodsOn(node)
      .filter(({ pod, budgets }) => needsBudgetConsent(pod, budgets))
      .map((podToEvict) => assessEviction(index, node, podToEvict)),
  );
  return { coveredOn, on };
}

/** The lookups that the evictions of all nodes share. */
interface EvictionIndex {
  readonly coveredOn: Evictions['coveredOn'];
  readonly deadlockIndex: DeadlockIndex;
}

/**
 * A mount pod is left out, because its driver removes it after its users. JuiceFS recommends a
 * budget that never allows its eviction.
 */
function listPodsToEvict(
  { podsOn, podSelector, drainSince }: EvictionFacts,
  node: string,
): readonly Pod[] {
  return selectedPods(podsOn(node), podSelector).filter(
    (pod) =>
      !isTerminating(pod) &&
      !servesItsNode(pod) &&
      staysBecause(pod, drainSince?.(node)) === undefined,
  );
}

/** Groups pods by their budgets. A pod that several budgets cover is listed under each of them. */
function groupByBudget(podsToEvict: readonly PodToEvict[]): PodsByBudget {
  const podsByBudget = new Map<PodDisruptionBudget, Pod[]>();
  for (const { pod, budgets } of podsToEvict) {
    for (const budget of budgets) {
      const pods = podsByBudget.get(budget) ?? [];
      pods.push(pod);
      podsByBudget.set(budget, pods);
    }
  }
  return podsByBudget;
}

/** Finds what could keep the pod on its node: a refusal now, or a deadlock later in the drain. */
function assessEviction(index: EvictionIndex, nodeName: string, podToEvict: PodToEvict): Eviction {
  const { pod, budgets } = podToEvict;
  const blocker = evictionBlocker(pod, budgets);
  const { deadlock, neededDisruptions } = findOutlook(index, nodeName, podToEvict);
  return { pod, budgets, blocker, deadlock, neededDisruptions };
}

/** Looks for a deadlock, if the pod needs a replacement and has one budget with a known limit. */
function findOutlook(
  { coveredOn, deadlockIndex }: EvictionIndex,
  nodeName: string,
  { pod, budgets }: PodToEvict,
): ReplacementOutlook {
  const [budget] = budgets;
  // A pod under several budgets cannot be evicted at all, which its `blocker` already says.
  if (budget === undefined || budgets.length > 1) return ordinaryOutlook;

  const maxDisruptions = maximumDisruptions(budget);
  if (maxDisruptions === undefined || !needsReplacement(pod)) return ordinaryOutlook;

  const podsOnNode = coveredOn(nodeName).get(budget) ?? [];
  const context: DeadlockContext = {
    index: deadlockIndex,
    nodeName,
    budget,
    maxDisruptions,
    podCount: podsOnNode.length,
    replicas: podsOnNode.filter(needsReplacement),
  };
  return assessReplacement(context, pod);
}

/**
 * Returns how many evictions a budget allows when all its pods are healthy. Returns undefined if
 * the status does not show that, or if the limit will not last through the drain.
 */
export function maximumDisruptions(budget: PodDisruptionBudget): number | undefined {
  // Rook replaces this budget after the first eviction.
  if (isRookOsdBudget(budget)) return undefined;

  const isStatusMissingOrStale = allowedDisruptions(budget) === undefined;
  if (isStatusMissingOrStale) return undefined;

  const { expectedPods = 0, desiredHealthy } = budget.status ?? {};
  if (expectedPods <= 0 || desiredHealthy === undefined) return undefined;
  return Math.max(0, expectedPods - desiredHealthy);
}
