// Reads only the pods that a report needs. It begins with the pods of some nodes, and each later
// step adds the pods that those have turned out to depend on.
import {
  type Pod,
  type PodDisruptionBudget,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api';
import { readableNode } from '@gardener-inplace/node-state/internal';
import { formatOwner } from '../core/observe/evicted-workloads.js';
import { diagnosePod, nothingStarts } from '../core/observe/pod-problems.js';
import { crashedWithin } from '../core/observe/pods.js';
import { untriedCanaries } from '../core/proof/state.js';
import { namespacesWithStops } from '../core/record/failed-workload.js';
import type { RolloutProgress } from '../core/record/progress.js';
import { indexPods, staysBecause } from '../drain/pods.js';
import { type PoolNode, readPoolNode } from '../node/pool-node.js';
import { plainList, readableBudget } from '../objects/read.js';
import { readBudgetPods, readUnevictablePods } from './budget-pods.js';
import { neverReadAll, PodLists, type PodSourceInput } from './pod-lists.js';
import { buildPodQuery } from './pod-query.js';
import { listPools, type ObjectsWithoutPods } from './pools.js';
import {
  findScope,
  hasMovedPods,
  listFirstNodes,
  listJudgedNodes,
  listUpdatedNodes,
  nodeNames,
  type Scope,
} from './scope.js';
import { readUntilOneCanStart } from './waiting-nodes.js';
import {
  readEvictedWorkloads,
  readReplicasElsewhere,
  readUnplacedPods,
  readWorkloads,
} from './workload-pods.js';

export type { PodSource } from './pod-lists.js';
export type { PodQuery } from './pod-query.js';

/** What pods are needed for. */
export interface PodQuestion {
  /**
   * `reasons`: the figures, warnings and blockers of `explain` and `explainNodePool`. `reports`:
   * their `notes`, `evacuations` and `podProblems` too. `drains`: the result of `checkDrain`, which
   * needs all pods to know which nodes have free capacity.
   */
  readonly about: 'reasons' | 'reports' | 'drains';
  /** The name of a pool, or else of a node. Default: every pool. */
  readonly subject?: string | undefined;
  /** The current time. */
  readonly now: string | Date;
}

/**
 * Reads the pods that a question needs, which in a large cluster are a small part of all. The
 * result for the subject is the same as with all pods, with one exception under `reasons`: more
 * than a day after its pool was updated, a node on which nothing starts is found only if a pod is
 * pending there. Do not plan with the result.
 *
 * @example
 * const pods = await readNeededPods(
 *   objects,
 *   { about: 'reports', subject: 'worker-1', now: new Date() },
 *   source,
 * );
 */
export async function readNeededPods(
  objects: ObjectsWithoutPods,
  question: PodQuestion,
  source: PodSourceInput,
): Promise<readonly Pod[]> {
  requireOptions('readNeededPods', objects, [
    'deployments',
    'machineSets',
    'machines',
    'nodes',
    'budgets',
  ]);
  requireOptions('readNeededPods', question, ['about', 'now']);
  const { about, subject } = question;
  const now = requireTimestamp(question.now, 'readNeededPods: now');
  if (about === 'drains') return plainList<Pod>('Pod', await source.list({}));

  const nodes = objects.nodes.map((node) => readPoolNode(readableNode(node)));
  const budgets = (objects.budgets ?? []).map(readableBudget);
  const scope = findScope(listPools(objects, nodes, now), nodes, { about, subject, now });

  const lists = new PodLists(source, nodes.length);
  await readScope(lists, scope, budgets);
  return lists.pods;
}

/** Runs the steps. Their order matters, because each one looks at the pods read so far. */
async function readScope(
  lists: PodLists,
  scope: Scope,
  budgets: readonly PodDisruptionBudget[],
): Promise<void> {
  // For a pool that is known by its nodes' label alone (not `isDriven`), a report needs to know of
  // each pod whether it has a ready replica on another node. That may take a request for each pod.
  const needsReplicas = scope.about === 'reports' && scope.pools.some(({ isDriven }) => !isDriven);
  if (needsReplicas) await lists.expectListPerPod(scope.subjectNodes.length);

  await lists.readNodes(listFirstNodes(scope));
  await readHealthComparisons(lists, scope);
  await readAwaitedPods(lists, scope);
  await readNodesAheadOfSubject(lists, scope, budgets);
  await readNextDrainObstacles(lists, scope, budgets);

  const knownNodes = scope.allNodes.filter(({ name }) => lists.hasNode(name));
  await readBudgetPods(lists, podsToFollow(lists, knownNodes), budgets);
  if (needsReplicas) await readReplicasElsewhere(lists, podsToFollow(lists, scope.subjectNodes));
  await readNodesWhereNothingStarts(lists, listUpdatedNodes(scope));
}

/** Returns the known pods of these nodes, or none if no further list could add a pod. */
function podsToFollow(lists: PodLists, nodes: readonly PoolNode[]): readonly Pod[] {
  if (lists.isComplete) return [];
  return nodeNames(nodes).flatMap(indexPods(lists.pods));
}

/** Reads the pods that are needed to judge the health of the updated nodes. */
async function readHealthComparisons(lists: PodLists, scope: Scope): Promise<void> {
  const judgedNodes = listJudgedNodes(scope);

  // A canary gets its trial from the first node that has pods, and a pod with a problem is compared
  // with the others of its workload in the pool. Both need the pods of the whole pool.
  if (scope.progress.some(mayNeedTrial) || podsToFollow(lists, judgedNodes).some(hasHadProblem)) {
    await lists.readNodes(nodeNames(scope.rollingPools.flatMap(({ members }) => members)));
  }

  const failingPods = podsToFollow(lists, judgedNodes).filter(
    (pod) => hasHadProblem(pod) && !staysBecause(pod),
  );
  await readWorkloads(lists, failingPods.map(formatOwner));
}

function mayNeedTrial(progress: RolloutProgress): boolean {
  return progress.failedWorkloads !== undefined || untriedCanaries(progress).length > 0;
}

/** Whether the pod has a problem now, or has crashed repeatedly at any time. */
function hasHadProblem(pod: Pod): boolean {
  // The time decides only the stage of a problem, not whether there is one.
  const anyTime = 0;
  return (
    diagnosePod(pod, anyTime, undefined) !== undefined || crashedWithin(pod, Infinity, anyTime)
  );
}

/**
 * Reads the pods that a rollout waits for: those of the workloads that it has evicted, and all pods
 * in the namespace of a workload whose failure has stopped it.
 */
async function readAwaitedPods(lists: PodLists, { rollingPools, progress }: Scope): Promise<void> {
  for (const poolProgress of progress) await readEvictedWorkloads(lists, poolProgress);

  // A rollout does not end while a pod that it has moved waits for the scheduler.
  const mayEnd = rollingPools.some((pool) => hasMovedPods(pool) && pool.pending.length === 0);
  if (mayEnd) await readUnplacedPods(lists);

  const failedWorkloads = progress.flatMap(({ failedWorkloads = [] }) => failedWorkloads);
  const queries = namespacesWithStops(failedWorkloads).map((namespace) => buildPodQuery(namespace));
  await lists.read(queries, neverReadAll);
}

/** For a question about one node, reads the waiting nodes that may start before it. */
async function readNodesAheadOfSubject(
  lists: PodLists,
  { soleNode, rollingPools, now }: Scope,
  budgets: readonly PodDisruptionBudget[],
): Promise<void> {
  if (soleNode === undefined) return;
  for (const pool of rollingPools) await readUntilOneCanStart(lists, pool, soleNode, budgets, now);
}

/**
 * Reads the pods that would block the next drain of a node that needs no update now, because a
 * report warns of them. For a pool that is known by its label alone, a report does so only while
 * none of its nodes needs an update or is in one.
 */
async function readNextDrainObstacles(
  lists: PodLists,
  { subjectNodes, pools }: Scope,
  budgets: readonly PodDisruptionBudget[],
): Promise<void> {
  const unread = subjectNodes.filter(({ name }) => !lists.hasNode(name)).map(({ node }) => node);
  const warnsOfNextDrain = pools.some(({ isDriven, pending }) => isDriven || pending.length === 0);
  if (unread.length > 0 && warnsOfNextDrain) await readUnevictablePods(lists, unread, budgets);
}

/**
 * Reads all pods of each updated node of which only failing pods are known so far. Either nothing
 * starts on such a node, or a report would wrongly say so.
 */
async function readNodesWhereNothingStarts(
  lists: PodLists,
  updatedNodes: readonly string[],
): Promise<void> {
  // To find such a node among the unread ones, list the Pending pods that have a node.
  if (!updatedNodes.every((name) => lists.hasNode(name))) {
    await lists.read([{ fieldSelector: 'status.phase=Pending,spec.nodeName!=' }]);
  }
  if (lists.isComplete) return;

  const podsOn = indexPods(lists.pods);
  const minimumWorkloads = 1;
  await lists.readNodes(
    updatedNodes.filter((name) => nothingStarts(podsOn(name), minimumWorkloads)),
  );
}
