import {
  type Node,
  type Pod,
  type PodDisruptionBudget,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { readableNode } from '@gardener-inplace/node-state/internal';
import { formatOwner } from '../core/observe/evicted-workloads.js';
import { diagnosePod } from '../core/observe/pod-problems.js';
import { untriedCanaries } from '../core/proof/state.js';
import { namespacesWithStops } from '../core/record/failed-workload.js';
import { followedNodes } from '../core/record/record.js';
import { indexBudgets } from '../drain/budget-coverage.js';
import { evictionBlocker } from '../drain/budgets.js';
import { findDoNotDisturbAnnotation } from '../drain/do-not-disturb.js';
import { indexPods, staysBecause } from '../drain/pods.js';
import { lastUpdateTimes, parseDrainRefusal } from '../node/history.js';
import { holdBlocker } from '../node/hold.js';
import { type PoolNode, readPoolNode } from '../node/pool-node.js';
import { plainList, readableBudget } from '../objects/read.js';
import { day } from '../objects/time.js';
import { crashedWithin } from '../core/observe/pods.js';
import { PodLists, type PodSourceInput, selected } from './pod-lists.js';
import { type Objects, type PoolOutline, listPools } from './pools.js';
import {
  readBudgetPods,
  readEvicted,
  readFailing,
  readReplicasElsewhere,
  readUnevictable,
  readUnplaced,
  readWorkloads,
} from './related-pods.js';

export type { PodQuery, PodSource } from './pod-lists.js';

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
  objects: Objects,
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
  const lists = new PodLists(source, nodes.length);
  const pools = listPools(objects, nodes, now);
  const named = pools.filter(({ name }) => name === (subject ?? name));
  const node = named.length > 0 ? undefined : nodes.find(({ name }) => name === subject);
  const shown =
    node === undefined
      ? named
      : pools.filter(({ members }) => members.some(({ name }) => name === subject));
  const members = node === undefined ? shown.flatMap((pool) => pool.members) : [node];
  const podsOn = (some: readonly PoolNode[]): readonly Pod[] =>
    lists.isComplete ? [] : nodeNames(some).flatMap(indexPods(lists.pods));

  const needsReplicas = about === 'reports' && shown.some(({ isDriven }) => !isDriven);
  if (needsReplicas) await lists.expectListsFor(members.length);

  const rolling = shown.filter(({ pending, progress }) => pending.length + progress.length > 0);
  const progress = rolling.flatMap((pool) => pool.progress);
  // Drains in other pools use the same budgets.
  const updating =
    rolling.length === 0
      ? []
      : nodes.filter(({ phase }) => phase !== 'Idle' && phase !== 'Candidate');
  const described =
    about === 'reports' || node !== undefined
      ? members
      : shown.flatMap((pool) => eventful(pool, rolling.includes(pool), now));
  const proving = rolling.flatMap((pool) => [...updatedWithin(pool, day, now), ...upToDate(pool)]);
  // A control plane node waits for the etcd and kube-apiserver pods of the others.
  const isPeer = (poolNode: PoolNode): boolean => isControlPlaneNode(poolNode.node);
  const peers = rolling.some((pool) => pool.members.some(isPeer)) ? nodes.filter(isPeer) : [];
  // Whether the obstacle of a node that was given back has changed depends on the pods of the whole
  // pool.
  const inPoolsWithCanceledDrains = rolling.flatMap((pool) =>
    pool.members.some((each) => parseDrainRefusal(each.node)) ? pool.members : [],
  );
  await lists.readNodes([
    ...nodeNames([...described, ...updating, ...proving, ...peers, ...inPoolsWithCanceledDrains]),
    ...progress.flatMap(followedNodes),
  ]);
  // A pod with a problem is compared with the others of its workload in the pool, and a canary gets
  // its trial from the first node that has pods.
  const isCompared = (pod: Pod): boolean =>
    diagnosePod(pod, 0, undefined) !== undefined || crashedWithin(pod, Infinity, 0);
  const judged = new Set([...nodeNames(proving), ...progress.flatMap(followedNodes)]);
  const isTrialDue = progress.some(
    (each) => each.failedWorkloads !== undefined || untriedCanaries(each).length > 0,
  );
  if (isTrialDue || podsOn(nodes.filter(({ name }) => judged.has(name))).some(isCompared)) {
    await lists.readNodes(nodeNames(rolling.flatMap((pool) => pool.members)));
  }
  await readWorkloads(
    lists,
    podsOn(nodes.filter(({ name }) => judged.has(name)))
      .filter((pod) => isCompared(pod) && !staysBecause(pod))
      .map(formatOwner),
  );
  for (const poolProgress of progress) await readEvicted(lists, poolProgress);
  // A rollout does not end while a pod that it has moved waits for the scheduler.
  if (rolling.some((pool) => hasMovedPods(pool) && pool.pending.length === 0)) {
    await readUnplaced(lists);
  }
  const awaited = namespacesWithStops(
    progress.flatMap(({ failedWorkloads = [] }) => failedWorkloads),
  );
  await lists.read(
    awaited.map((namespace) => selected(namespace, {})),
    0,
  );
  if (node !== undefined) {
    for (const pool of rolling) await readUntilOneIsFree(lists, pool, node, budgets, now);
  }
  // A node that needs no update is warned about its next drain. Without machines, that is left out
  // during a rollout.
  const unseen = members.filter(({ name }) => !lists.hasNode(name));
  if (unseen.length > 0 && shown.some((pool) => pool.isDriven || pool.pending.length === 0)) {
    await readUnevictable(lists, unseen.map(nodeObjectOf), budgets);
  }
  await readBudgetPods(lists, podsOn(nodes.filter(({ name }) => lists.hasNode(name))), budgets);
  if (needsReplicas) await readReplicasElsewhere(lists, podsOn(members));
  await readFailing(
    lists,
    nodeNames(
      (node === undefined ? members : proving).filter((each) => updateEnd(each) !== undefined),
    ),
  );
  return lists.pods;
}

const nodeNames = (nodes: readonly { readonly name: string }[]): readonly string[] =>
  nodes.map(({ name }) => name);
const nodeObjectOf = ({ node }: PoolNode): Node => node;

const updateEnd = ({ updatedAt, marks }: PoolNode): number | undefined =>
  updatedAt === undefined
    ? lastUpdateTimes(marks)?.ended
    : Math.max(Date.parse(updatedAt), lastUpdateTimes(marks)?.ended ?? 0);

const updatedWithin = (
  { members }: PoolOutline,
  milliseconds: number,
  now: string,
): readonly PoolNode[] =>
  members.filter((each) => (updateEnd(each) ?? -Infinity) + milliseconds > Date.parse(now));

const hasMovedPods = ({ progress }: PoolOutline): boolean =>
  progress.some(({ wasReady }) => wasReady !== undefined);

/** The updated nodes. Once drains have moved pods, those count on nodes that have joined too. */
const upToDate = (pool: PoolOutline): readonly PoolNode[] =>
  pool.members.filter(
    ({ phase, marks, updatedAt }) =>
      phase === 'Idle' && (hasMovedPods(pool) || (updatedAt ?? marks.lastUpdate)),
  );

/** The nodes of a rollout, and for a day those of the last one. */
const eventful = (pool: PoolOutline, isRolling: boolean, now: string): readonly PoolNode[] => [
  ...pool.pending,
  ...updatedWithin(pool, isRolling ? Infinity : day, now),
];

/**
 * A node whose pods resist gets its turn only when no other node can go. An unread node would pass
 * for one that can, so nodes are read until one is found of which that is true.
 */
async function readUntilOneIsFree(
  lists: PodLists,
  { pending }: PoolOutline,
  subject: PoolNode,
  budgets: readonly PodDisruptionBudget[],
  now: string,
) {
  const budgetsOf = indexBudgets(budgets);
  const resists = (pod: Pod): boolean =>
    findDoNotDisturbAnnotation(pod) !== undefined ||
    evictionBlocker(pod, budgetsOf(pod)) !== undefined;
  const isAlike = ({ zone, phase, away, node }: PoolNode): boolean =>
    zone === subject.zone &&
    phase === subject.phase &&
    away === subject.away &&
    holdBlocker(node, now) === undefined;
  const waiting = pending.filter(
    ({ phase }) => phase === 'Idle' || phase === 'Candidate' || phase === 'Selected',
  );
  if (!nodeNames(waiting).includes(subject.name)) return;
  const ordered = [
    subject,
    ...waiting.filter(isAlike),
    ...waiting.filter((each) => !isAlike(each)),
  ];
  for (let count = 1; !lists.isComplete && count < 2 * ordered.length; count = 2 * count + 1) {
    const some = ordered.slice(0, count);
    await lists.readNodes(nodeNames(some));
    const on = indexPods(lists.pods);
    if (some.some((each) => (each === subject || isAlike(each)) && !on(each.name).some(resists))) {
      return;
    }
  }
}
