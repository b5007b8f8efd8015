import type { LabelSelector, Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { formatOwner, parseOwner } from '../core/observe/evicted-workloads.js';
import { nothingStarts } from '../core/observe/pod-problems.js';
import { indexBudgets } from '../drain/budget-coverage.js';
import { allowedDisruptions, isHealthyForBudget } from '../drain/budget-status.js';
import { workloadKeyOf } from '../drain/facts.js';
import { indexTiedClaims, readVolumes } from '../drain/local-volumes.js';
import { indexPods, staysBecause } from '../drain/pods.js';
import { runsToCompletion } from '../drain/risks.js';
import { groupBy, own } from '../objects/helpers.js';
import type { RolloutProgress } from '../core/record/progress.js';
import { longList, type PodLists, type PodQuery, selected } from './pod-lists.js';

// Pods that matter wherever they run: those of the same workload, or under the same disruption
// budget.

const templateHash = 'pod-template-hash';
/** Labels in which the replicas of one workload differ. */
const varyingLabels = [
  templateHash,
  'controller-revision-hash',
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
];
const usualReplicas = 3;

const withoutVarying = ({ matchLabels = {}, ...rest }: LabelSelector): LabelSelector => ({
  ...rest,
  matchLabels: Object.fromEntries(
    Object.entries(matchLabels).filter(([key]) => !varyingLabels.includes(key)),
  ),
});

/**
 * The pods of these workloads, named as by `formatOwner`. Where the selector cannot be read, the
 * whole namespace is listed.
 *
 * @param fields by workload, a field selector for the pods that are still needed
 */
export async function readWorkloads(
  lists: PodLists,
  owners: readonly string[],
  fields?: ReadonlyMap<string, string>,
): Promise<void> {
  const distinct = [...new Set(owners)];
  if (await lists.prefersAll(distinct.length * 2)) return;
  const queries = distinct.map(async (owner) => {
    const { resource, object } = parseOwner(owner);
    const selector = resource && (await lists.source.selectorOf(resource, object));
    const fieldSelector = selector && fields?.get(owner);
    return {
      ...selected(object.namespace, withoutVarying(selector ?? {})),
      ...(fieldSelector && { fieldSelector }),
    };
  });
  await lists.read(await Promise.all(queries), 0);
}

/**
 * For each of these pods, a ready replica on another node if there is one. A few pods with the same
 * labels nearly always include one.
 */
export async function readReplicasElsewhere(lists: PodLists, pods: readonly Pod[]): Promise<void> {
  const replicated = pods.filter(
    (pod) => isHealthyForBudget(pod) && staysBecause(pod) === undefined && !runsToCompletion(pod),
  );
  const [...firsts] = groupBy(replicated, workloadKeyOf);
  const alone = (): readonly Pod[] => {
    const serving = groupBy(
      lists.isComplete ? [] : lists.pods.filter(isHealthyForBudget),
      workloadKeyOf,
    );
    return firsts.flatMap(([key, [pod]]) =>
      serving.get(key)?.every(({ spec }) => spec?.nodeName === pod!.spec?.nodeName) ? pod! : [],
    );
  };
  const elsewhere = ({ spec }: Pod): string =>
    `spec.nodeName!=${spec?.nodeName ?? ''},status.phase=Running`;
  const alike = (pod: Pod, limit: number): PodQuery => ({
    ...selected(
      pod.metadata?.namespace ?? '',
      withoutVarying({ matchLabels: pod.metadata?.labels ?? {} }),
    ),
    fieldSelector: elsewhere(pod),
    limit,
  });
  for (const limit of [1, usualReplicas]) await lists.read(alone().map((pod) => alike(pod, limit)));
  await readWorkloads(
    lists,
    alone().map(formatOwner),
    new Map(alone().map((pod) => [formatOwner(pod), elsewhere(pod)])),
  );
}

const valuesPerList = 100;

const inParts = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  Array.from({ length: Math.ceil(items.length / valuesPerList) }, (_, index) =>
    items.slice(index * valuesPerList, (index + 1) * valuesPerList),
  );

/**
 * The pods of the workloads that the last wave evicted. Those of Deployments come in one list,
 * which is long enough to be compressed.
 */
export async function readEvicted(
  lists: PodLists,
  { workloads, workloadFacts = [] }: RolloutProgress,
): Promise<void> {
  const owners = workloads.map((_, index) => workloadFacts[index]?.owner ?? '');
  if (owners.includes('')) return lists.readAll();
  const hashes = [
    ...new Set(owners.flatMap((owner) => /^ReplicaSet\/.*-(\w+)$/.exec(owner)?.[1] ?? [])),
  ];
  await lists.read(
    inParts(hashes).map((part) => ({ labelSelector: `${templateHash} in (${part.join()})` })),
  );
  const ownersWithPods = new Set(
    lists.pods
      .filter(({ metadata }) => hashes.includes(metadata?.labels?.[templateHash] ?? ''))
      .map(formatOwner),
  );
  await readWorkloads(
    lists,
    owners.filter((owner) => !ownersWithPods.has(owner)),
  );
}

/**
 * The pods that have no node yet, with the others of their workloads, which show whether a drain
 * has left the workload short.
 */
export async function readUnplaced(lists: PodLists): Promise<void> {
  await lists.read([{ fieldSelector: 'status.phase=Pending,spec.nodeName=' }]);
  await readWorkloads(lists, lists.pods.filter(({ spec }) => !spec?.nodeName).map(formatOwner));
}

/**
 * Completes the updated nodes of which only failing pods have been read: either nothing starts
 * there, or they would be mistaken for such a node. Pending pods lead to those among the nodes that
 * have not been read at all.
 */
export async function readFailing(lists: PodLists, updated: readonly string[]): Promise<void> {
  if (!updated.every((name) => lists.hasNode(name))) {
    await lists.read([{ fieldSelector: 'status.phase=Pending,spec.nodeName!=' }]);
  }
  const on = indexPods(lists.isComplete ? [] : lists.pods);
  await lists.readNodes(updated.filter((name) => nothingStarts(on(name), 1)));
}

const buildBudgetQuery = (...budgets: readonly PodDisruptionBudget[]): PodQuery =>
  selected(
    budgets[0]?.metadata?.namespace ?? '',
    ...budgets.map(({ spec }) => spec?.selector ?? {}),
  );

/**
 * Budgets that select by the same keys share a list across namespaces, if that makes it long enough
 * to be compressed.
 */
function buildBudgetQueries(budgets: readonly PodDisruptionBudget[]): readonly PodQuery[] {
  const labelsOf = ({ spec }: PodDisruptionBudget) => spec?.selector?.matchLabels ?? {};
  const alike = groupBy([...new Set(budgets)], (budget) =>
    JSON.stringify(Object.keys(labelsOf(budget)).sort()),
  );
  return [...alike.values()].flatMap(inParts).flatMap((some) => {
    const keys = Object.keys(labelsOf(some[0]!));
    const expected = some.reduce(
      (sum, { status }) => sum + (status?.expectedPods ?? usualReplicas),
      0,
    );
    if (keys.length === 0 || some.length === 1 || expected < longList) {
      return some.map((budget) => buildBudgetQuery(budget));
    }
    const matchExpressions = keys.map((key) => ({
      key,
      operator: 'In' as const,
      values: some.map((budget) => labelsOf(budget)[key]!),
    }));
    return selected(undefined, { matchExpressions });
  });
}

/**
 * The pods of budgets that cover these: to compute a status that is not current, and to name the
 * unhealthy ones.
 */
export function readBudgetPods(
  lists: PodLists,
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
) {
  const isLacking = ({
    status: { currentHealthy = 0, expectedPods = 0 } = {},
  }: PodDisruptionBudget) => currentHealthy < expectedPods;
  const isNeeded = (budget: PodDisruptionBudget): boolean =>
    allowedDisruptions(budget) === undefined ||
    (allowedDisruptions(budget) === 0 && isLacking(budget));
  const needed = lists.isComplete ? [] : pods.flatMap(indexBudgets(budgets.filter(isNeeded)));
  return lists.read(buildBudgetQueries(needed), usualReplicas);
}

/** More lists than this take too long, although nearly all are empty. */
const maximumPairs = 200;

/**
 * The pods that no drain can evict, on any node: under a budget that allows nothing, under two
 * budgets, or tied to their node.
 */
export async function readUnevictable(
  lists: PodLists,
  nodes: readonly Node[],
  all: readonly PodDisruptionBudget[],
): Promise<void> {
  const budgets = lists.isComplete ? [] : all.filter(({ spec }) => spec?.selector !== undefined);
  const isRefusing = (budget: PodDisruptionBudget): boolean =>
    (allowedDisruptions(budget) ?? 0) === 0;
  const tiedClaims = indexTiedClaims(
    budgets.every(isRefusing) ? [] : readVolumes(await lists.source.volumes()),
  );
  const withTiedPods = new Set(
    nodes.flatMap((node) => [...tiedClaims(node)].map((claim) => claim.split('/')[0])),
  );
  const isSuspect = (budget: PodDisruptionBudget): boolean =>
    isRefusing(budget) || withTiedPods.has(budget.metadata?.namespace);
  const others = budgets.filter((budget) => !isSuspect(budget));
  const pairs = [...groupBy(others, ({ metadata }) => metadata?.namespace ?? '').values()].flatMap(
    (inNamespace) =>
      inNamespace.flatMap((first, index) =>
        inNamespace
          .slice(index + 1)
          .flatMap((second) => (mayOverlap(first, second) ? [[first, second]] : [])),
      ),
  );
  const isFew = pairs.length <= maximumPairs;
  await lists.read(
    buildBudgetQueries([...budgets.filter(isSuspect), ...(isFew ? [] : pairs.flat())]),
    usualReplicas,
  );
  await lists.read(isFew ? pairs.map((pair) => buildBudgetQuery(...pair)) : [], 0);
}

const mayOverlap = (
  { spec: first }: PodDisruptionBudget,
  { spec: second }: PodDisruptionBudget,
): boolean =>
  Object.entries(first?.selector?.matchLabels ?? {}).every(
    ([key, value]) => (own(second?.selector?.matchLabels, key) ?? value) === value,
  );
