// Reads only the pods that a report needs. Each step below fetches what some part of the report
// looks at, and names that part (paths are from `src/`). If a report begins to look at other pods,
// a step has to read them. The package's test/reading/same-answers.slow.test.ts checks this: on
// generated clusters, it compares the report from these pods with the report from all pods.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { requireOptions, requireTimestamp } from '@gardener-inplace/api/internal';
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
import { listPools, type ObjectsWithoutPods, type PoolOutline } from './pools.js';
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

/** Runs the steps. Any of them may switch to one list of all pods, which ends the requests. */
async function readScope(
  lists: PodLists,
  scope: Scope,
  budgets: readonly PodDisruptionBudget[],
): Promise<void> {
  // This comes first, so that no short list is sent in vain.
  if (needsReplicas(scope)) await lists.readAllIfCheaperThanListPerPod(scope.subjectNodes.length);

  // These nodes include those whose pods the health and replica steps start from.
  await lists.readNodes(listFirstNodes(scope));
  await readHealthComparisons(lists, scope);
  await readAwaitedPods(lists, scope);
  await readNodesAheadOfSubject(lists, scope, budgets);

  // These two depend on which nodes the steps above have read: the first is for the unread nodes,
  // and the second for the others.
  await readNextDrainObstacles(lists, scope, budgets);
  await readBudgetPodsOfReadNodes(lists, scope, budgets);

  if (needsReplicas(scope)) await readReplicasOfSubject(lists, scope);

  // This comes last, because any list that is not by node may return just the failing pods of one.
  await readNodesWhereNothingStarts(lists, listUpdatedNodes(scope));
}

/** Returns the pods of these nodes that have been read so far. */
function knownPodsOn(lists: PodLists, nodes: readonly PoolNode[]): readonly Pod[] {
  return nodeNames(nodes).flatMap(indexPods(lists.pods));
}

/**
 * Reads the pods that are needed to judge the health of the updated nodes. Both a canary's trial
 * (core/proof/trial.ts) and the comparison of a failing pod with the others of its workload
 * (core/observe/workload-health.ts) look at the pods of the whole pool.
 */
async function readHealthComparisons(lists: PodLists, scope: Scope): Promise<void> {
  if (lists.isComplete) return;

  const judgedNodes = listJudgedNodes(scope);
  const listProblemPods = (): readonly Pod[] =>
    knownPodsOn(lists, judgedNodes).filter(hasHadProblem);

  if (scope.progress.some(mayNeedTrial) || listProblemPods().length > 0) {
    await lists.readNodes(nodeNames(scope.rollingPools.flatMap(({ members }) => members)));
    if (lists.isComplete) return;
  }

  // The workload of a pod that a drain would evict may also run outside the pool.
  const evictablePods = listProblemPods().filter((pod) => !staysBecause(pod));
  await readWorkloads(lists, evictablePods.map(formatOwner));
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
 * Reads the pods that a rollout waits for: those of the workloads that it has evicted
 * (core/observe/evicted-workloads.ts), those without a node (`findUnplacedPod` in
 * core/observation.ts), and all pods in the namespace of a workload whose failure has stopped it.
 */
async function readAwaitedPods(lists: PodLists, { rollingPools, progress }: Scope): Promise<void> {
  for (const poolProgress of progress) await readEvictedWorkloads(lists, poolProgress);

  // A rollout does not end while a pod that it has moved waits for the scheduler.
  const mayEnd = rollingPools.some((pool) => hasMovedPods(pool) && pool.pending.length === 0);
  if (mayEnd) await readUnplacedPods(lists);

  const failedWorkloads = progress.flatMap(({ failedWorkloads = [] }) => failedWorkloads);
  const queries = namespacesWithStops(failedWorkloads).map((namespace) => buildPodQuery(namespace));
  // These lists are left out of the cost estimate, which would count each namespace as one pod.
  await lists.read(queries, neverReadAll);
}

/**
 * For a question about one node, reads the waiting nodes that may start before it
 * (core/gates/order.ts).
 */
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
 * report warns of them (`doneReason` in core/status/reasons.ts, `nextDrainReason` in
 * drivers/conductor/node-reasons.ts).
 */
async function readNextDrainObstacles(
  lists: PodLists,
  { subjectNodes, pools }: Scope,
  budgets: readonly PodDisruptionBudget[],
): Promise<void> {
  const unread = subjectNodes.filter(({ name }) => !lists.hasNode(name)).map(({ node }) => node);

  // The pods are listed by budget and not by pool, so one pool that warns is enough to read them.
  if (unread.length > 0 && pools.some(mayWarnOfNextDrain)) {
    await readUnevictablePods(lists, unread, budgets);
  }
}

/** A pool that is known by its nodes' label alone does not warn while a node's update is due. */
function mayWarnOfNextDrain({ isDriven, pending }: PoolOutline): boolean {
  return isDriven || pending.length === 0;
}

/**
 * Reads the pods that share a budget with those of the read nodes, where the budget's status does
 * not suffice (`withEstimatedStatus` in drain/budget-status.ts is one such case).
 */
async function readBudgetPodsOfReadNodes(
  lists: PodLists,
  { allNodes }: Scope,
  budgets: readonly PodDisruptionBudget[],
): Promise<void> {
  if (lists.isComplete) return;

  const readNodes = allNodes.filter(({ name }) => lists.hasNode(name));
  await readBudgetPods(lists, knownPodsOn(lists, readNodes), budgets);
}

/**
 * Whether the report says of each pod if it has a ready replica on another node
 * (`checkSingleReplica` in drain/risks.ts). It does for a pool that is known by its nodes' label
 * alone, and that may take a request for each pod.
 */
function needsReplicas({ about, pools }: Scope): boolean {
  return about === 'reports' && pools.some(({ isDriven }) => !isDriven);
}

async function readReplicasOfSubject(lists: PodLists, { subjectNodes }: Scope): Promise<void> {
  if (lists.isComplete) return;
  await readReplicasElsewhere(lists, knownPodsOn(lists, subjectNodes));
}

/**
 * Reads the rest of each updated node whose known pods all fail. From those alone, the report would
 * warn that nothing starts there (`nothingStartsOnNodeWarnings` in core/status/warnings.ts), even
 * if the node also has healthy pods that have not been read.
 */
async function readNodesWhereNothingStarts(
  lists: PodLists,
  updatedNodes: readonly string[],
): Promise<void> {
  // Under `reasons`, a pool without a rollout has only the nodes read that were updated in the last
  // day (`listDescribedNodes` in scope.ts). The others are searched for Pending pods only, so one
  // whose pods all crash can be missed. This is the exception that `readNeededPods` documents.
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
