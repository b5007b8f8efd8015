// Reads the pods that PodDisruptionBudgets cover, wherever they run.
import type { LabelSelector, Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { indexBudgets } from '../drain/budget-coverage.js';
import { allowedDisruptions } from '../drain/budget-status.js';
import { indexTiedClaims, readVolumes } from '../drain/local-volumes.js';
import { groupByNonEmptyKey, own } from '../objects/helpers.js';
import { neverReadAll, type PodLists, podsInLongList, usualReplicas } from './pod-lists.js';
import { buildPodQuery, type PodQuery, splitIntoBatches } from './pod-query.js';

type BudgetPair = readonly [PodDisruptionBudget, PodDisruptionBudget];

/**
 * Each pair of budgets that may overlap costs one request. More requests than this take too long,
 * although nearly all return no pod. All pods of those budgets are then read instead.
 */
const maxPairs = 200;

/** Reads the other pods of the budgets that cover these pods, if their status does not suffice. */
export async function readBudgetPods(
  lists: PodLists,
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
): Promise<void> {
  if (lists.isComplete) return;

  const budgetsOf = indexBudgets(budgets.filter(needsItsPods));
  await lists.read(buildBudgetQueries(pods.flatMap(budgetsOf)), usualReplicas);
}

function needsItsPods(budget: PodDisruptionBudget): boolean {
  // A status that is not current is computed from the pods.
  const allowed = allowedDisruptions(budget);
  if (allowed === undefined) return true;

  // A report names the unhealthy pods of a budget that is used up.
  const { currentHealthy = 0, expectedPods = 0 } = budget.status ?? {};
  return allowed === 0 && currentHealthy < expectedPods;
}

/**
 * Reads the pods that no drain can evict, on any node. Those are under a budget that allows
 * nothing, under two budgets, or both under a budget and tied to one of `nodes` by a volume.
 */
export async function readUnevictablePods(
  lists: PodLists,
  nodes: readonly Node[],
  allBudgets: readonly PodDisruptionBudget[],
): Promise<void> {
  const budgets = allBudgets.filter(({ spec }) => spec?.selector !== undefined);

  // If the pods of all budgets are read anyway, the volumes could add nothing.
  const volumes = budgets.every(allowsNothing) ? [] : await lists.source.volumes();
  const tiedNamespaces = findNamespacesWithTiedPods(nodes, volumes);
  const mayBlockAlone = (budget: PodDisruptionBudget): boolean =>
    allowsNothing(budget) || tiedNamespaces.has(budget.metadata?.namespace);

  // Under any other budget, a pod counts as unevictable only if a second budget covers it too. So
  // it is enough to read the pods that both select.
  const blockingAlone = budgets.filter(mayBlockAlone);
  const pairs = findOverlappingPairs(budgets.filter((budget) => !mayBlockAlone(budget)));
  if (pairs.length > maxPairs) {
    await lists.read(buildBudgetQueries([...blockingAlone, ...pairs.flat()]), usualReplicas);
    return;
  }

  await lists.read(buildBudgetQueries(blockingAlone), usualReplicas);
  await lists.read(pairs.map(buildOverlapQuery), neverReadAll);
}

/** Whether the budget allows no disruption, or its status is too old to tell. */
function allowsNothing(budget: PodDisruptionBudget): boolean {
  return (allowedDisruptions(budget) ?? 0) === 0;
}

function findNamespacesWithTiedPods(
  nodes: readonly Node[],
  volumes: readonly object[],
): ReadonlySet<string | undefined> {
  const claimsTiedTo = indexTiedClaims(readVolumes(volumes));
  const volumeClaims = nodes.flatMap((node) => [...claimsTiedTo(node)]);

  // A volume claim is named as `namespace/name`.
  return new Set(volumeClaims.map((claim) => claim.split('/')[0]));
}

/** Finds the pairs of budgets that may cover the same pod. */
function findOverlappingPairs(budgets: readonly PodDisruptionBudget[]): readonly BudgetPair[] {
  const pairs: BudgetPair[] = [];
  for (const inNamespace of groupByNonEmptyKey(budgets, namespaceOf).values()) {
    for (const [index, first] of inNamespace.entries()) {
      for (const second of inNamespace.slice(index + 1)) {
        if (mayOverlap(first, second)) pairs.push([first, second]);
      }
    }
  }
  return pairs;
}

/** Whether no label has different values in the two selectors. Expressions are not compared. */
function mayOverlap(first: PodDisruptionBudget, second: PodDisruptionBudget): boolean {
  const secondLabels = matchLabelsOf(second);
  return Object.entries(matchLabelsOf(first)).every(
    ([key, value]) => (own(secondLabels, key) ?? value) === value,
  );
}

function buildOverlapQuery([first, second]: BudgetPair): PodQuery {
  return buildPodQuery(namespaceOf(first), selectorOf(first), selectorOf(second));
}

/** Builds the queries for the pods of budgets. Those that select by the same keys may share one. */
function buildBudgetQueries(budgets: readonly PodDisruptionBudget[]): readonly PodQuery[] {
  const budgetsByKeys = groupByNonEmptyKey([...new Set(budgets)], (budget) =>
    JSON.stringify(Object.keys(matchLabelsOf(budget)).sort()),
  );
  return [...budgetsByKeys.values()].flatMap(splitIntoBatches).flatMap(buildBatchQueries);
}

/**
 * Builds one query across namespaces for budgets that select by the same keys, if that makes its
 * list long enough for the API server to compress it. For example, `app=a` and `app=b` become
 * `app in (a,b)`, which may return extra pods. Otherwise each budget gets a query of its own.
 */
function buildBatchQueries(batch: readonly PodDisruptionBudget[]): readonly PodQuery[] {
  const labelSets = batch.map(matchLabelsOf);
  const keys = Object.keys(labelSets[0] ?? {});
  const canShareQuery = keys.length > 0 && batch.length > 1;
  if (!canShareQuery || countExpectedPods(batch) < podsInLongList) {
    return batch.map((budget) => buildPodQuery(namespaceOf(budget), selectorOf(budget)));
  }

  const matchExpressions = keys.map((key) => ({
    key,
    operator: 'In' as const,
    values: labelSets.map((labels) => labels[key]!),
  }));
  return [buildPodQuery(undefined, { matchExpressions })];
}

function countExpectedPods(budgets: readonly PodDisruptionBudget[]): number {
  return budgets.reduce((sum, { status }) => sum + (status?.expectedPods ?? usualReplicas), 0);
}

const namespaceOf = ({ metadata }: PodDisruptionBudget): string => metadata?.namespace ?? '';

const selectorOf = ({ spec }: PodDisruptionBudget): LabelSelector => spec?.selector ?? {};

const matchLabelsOf = (budget: PodDisruptionBudget): Readonly<Record<string, string>> =>
  selectorOf(budget).matchLabels ?? {};
