// Works out which pods need another node for a drain to end, and how many evictions each disruption
// budget allows before the drain has to wait for a replacement.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { countWhere, isTerminating, memoized } from '../../objects/helpers.js';
import { isBackedOff, scheduledAt } from '../../objects/pod-status.js';
import { minute } from '../../objects/time.js';
import { allowedDisruptions, isHealthyForBudget } from '../budget-status.js';
import { needsBudgetConsent } from '../budgets.js';
import { maximumDisruptions } from '../evictions.js';
import { needsReplacement, toleratesCordon } from '../pods.js';
import type { DrainFacts } from '../risks.js';
import type { ClusterModel } from './cluster-model.js';
import type { NodeInfo } from './node-info.js';
import { type PodIndex, selectPodsOfBudget } from './pod-index.js';

/** The drain of one node, as the input of a simulation. */
export interface DrainScenario {
  readonly node: NodeInfo;
  /** The pods that leave the node, and the pods of their budgets that have no node yet. */
  readonly moves: readonly PodMove[];
  /**
   * The evictions that each budget allows once those of its pods that are starting on other nodes
   * are ready. The number is negative if the budget is still short of healthy pods by then.
   */
  readonly allowedEvictions: ReadonlyMap<PodDisruptionBudget, number>;
}

/** A pod that needs another node. Once the pod runs there, its budget allows one more eviction. */
export type PodMove = RefusableMove | ImmediateMove;

/** The pod can be evicted only while its budget allows it. */
export interface RefusableMove {
  readonly isRefusable: true;
  readonly pod: Pod;
  readonly budget: PodDisruptionBudget;
}

/** The simulation lets the pod leave at once, or the pod has no node to leave. */
interface ImmediateMove {
  readonly isRefusable: false;
  readonly pod: Pod;
  /** Undefined if no budget waits for the pod's replacement. */
  readonly budget: PodDisruptionBudget | undefined;
}

interface ScenarioContext {
  readonly facts: DrainFacts;
  /** Returns the unhealthy pods of a budget. Many drains share a budget, so this is cached. */
  readonly unhealthyPodsOf: (budget: PodDisruptionBudget) => readonly Pod[];
}

/** A pod that has had its node for longer than this is no longer expected to become ready. */
const longestStartMilliseconds = 30 * minute;

/**
 * Builds one scenario for each drain.
 *
 * @param drains the pods that each drain evicts, by the name of a node that is in the cluster
 */
export function buildScenarios(
  cluster: ClusterModel,
  drains: ReadonlyMap<string, readonly Pod[]>,
  facts: DrainFacts,
): readonly DrainScenario[] {
  const context: ScenarioContext = {
    facts,
    unhealthyPodsOf: memoized((budget) => listUnhealthyPods(cluster.podIndex, budget)),
  };
  return [...drains].map(([nodeName, pods]) =>
    buildScenario(context, cluster.nodesByName.get(nodeName)!, pods),
  );
}

/** Whether the drain needs more evictions from some budget than that budget allows at once. */
export function waitsForReplacements({ moves, allowedEvictions }: DrainScenario): boolean {
  const refusableMoves = moves.filter((move) => move.isRefusable);
  const movesByBudget = groupBy(refusableMoves, ({ budget }) => budget);
  return [...movesByBudget].some(
    ([budget, budgetMoves]) => budgetMoves.length > (allowedEvictions.get(budget) ?? 0),
  );
}

/** Lists the budgets of the moves, each one once. */
export function listBudgets(moves: readonly PodMove[]): readonly PodDisruptionBudget[] {
  const budgets = new Set(moves.map(({ budget }) => budget));
  return [...budgets].filter((budget) => budget !== undefined);
}

function buildScenario(
  context: ScenarioContext,
  node: NodeInfo,
  pods: readonly Pod[],
): DrainScenario {
  // A pod that tolerates the cordon needs no other node, because its replacement can come back.
  const leavingPods = pods.filter((pod) => !isTerminating(pod) && !toleratesCordon(pod));
  const leavingMoves = leavingPods.map((pod) => createMove(pod, context.facts));

  const budgets = listBudgets(leavingMoves);
  const unscheduledMoves = budgets.flatMap((budget) => listUnscheduledMoves(context, budget));
  return {
    node,
    moves: [...unscheduledMoves, ...leavingMoves],
    allowedEvictions: new Map(
      budgets.map((budget) => [budget, countAllowedEvictions(context, budget, node)]),
    ),
  };
}

function createMove(pod: Pod, facts: DrainFacts): PodMove {
  const budget = findBudgetThatAwaitsReplacement(pod, facts);
  if (budget !== undefined && needsBudgetConsent(pod, [budget])) {
    return { isRefusable: true, pod, budget };
  }
  return { isRefusable: false, pod, budget };
}

/** Returns the pod's budget, if room for a replacement would give that budget an eviction back. */
function findBudgetThatAwaitsReplacement(
  pod: Pod,
  facts: DrainFacts,
): PodDisruptionBudget | undefined {
  // A pod that can end by itself may never need a replacement.
  if (!needsReplacement(pod)) return undefined;

  // More room does not help a pod with several budgets. The API server refuses to evict such a pod
  // while it runs, whatever the budgets allow.
  const [budget, secondBudget] = facts.budgetsOf(pod);
  if (budget === undefined || secondBudget !== undefined) return undefined;

  // More room does not help if the budget never allows an eviction. If the budget's limit is
  // unknown, nothing can be predicted from it.
  const limit = maximumDisruptions(budget);
  return limit === undefined || limit === 0 ? undefined : budget;
}

function listUnhealthyPods(podIndex: PodIndex, budget: PodDisruptionBudget): readonly Pod[] {
  // A budget that allows its maximum has all the healthy pods it expects, and waits for no other.
  const isAtFullHealth = allowedDisruptions(budget) === maximumDisruptions(budget);
  if (isAtFullHealth) return [];
  return selectPodsOfBudget(podIndex, budget).filter((pod) => !isHealthyForBudget(pod));
}

/** Lists the budget's pods that have no node yet. The budget is already waiting for them. */
function listUnscheduledMoves(
  { unhealthyPodsOf }: ScenarioContext,
  budget: PodDisruptionBudget,
): readonly PodMove[] {
  return unhealthyPodsOf(budget)
    .filter((pod) => !pod.spec?.nodeName)
    .map((pod) => ({ isRefusable: false, pod, budget }));
}

/** Counts the evictions that a budget allows once its starting pods on other nodes are ready. */
function countAllowedEvictions(
  { facts, unhealthyPodsOf }: ScenarioContext,
  budget: PodDisruptionBudget,
  drainedNode: NodeInfo,
): number {
  const startingPodCount = countWhere(
    unhealthyPodsOf(budget),
    (pod) => pod.spec?.nodeName !== drainedNode.name && isStarting(pod, facts.now),
  );
  const allowedNow = allowedDisruptions(budget) ?? 0;
  if (allowedNow !== 0) return allowedNow + startingPodCount;

  // `disruptionsAllowed` stops at 0, so it does not show how many healthy pods the budget lacks.
  const { currentHealthy = 0, desiredHealthy = 0 } = budget.status ?? {};
  const missingPodCount = Math.max(0, desiredHealthy - currentHealthy);
  return startingPodCount - missingPodCount;
}

/** Whether an unhealthy pod has a node, and can be expected to become ready there. */
function isStarting(pod: Pod, now: string | undefined): boolean {
  if (!pod.spec?.nodeName) return false;
  if (pod.status?.containerStatuses?.some(isBackedOff)) return false;

  const since = scheduledAt(pod);
  if (now === undefined || since === undefined) return true;
  const isOverdue = Date.parse(now) - since > longestStartMilliseconds;
  return !isOverdue;
}
