// Decides which pools and nodes a question is about, and whose pods are read in any case. A
// question says what the caller of `readNeededPods` wants to report, such as why `worker-1` waits.
// This needs no pods, so nothing here sends a request.
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import type { RolloutProgress } from '../core/record/progress.js';
import { followedNodes } from '../core/record/record.js';
import { lastUpdateTimes, parseDrainRefusal } from '../node/history.js';
import type { PoolNode } from '../node/pool-node.js';
import { day } from '../objects/time.js';
import type { PoolOutline } from './pools.js';

/** A `PodQuestion` that has been checked, and that does not need all pods. */
interface Question {
  /** `reasons`: why nodes wait. `reports`: also the details about the pods of each node. */
  readonly about: 'reasons' | 'reports';
  /** The name of a pool or a node. Undefined for every pool. */
  readonly subject: string | undefined;
  readonly now: string;
}

/** The pools and nodes that a question is about. */
export interface Scope extends Question {
  /** The nodes of the whole cluster. */
  readonly allNodes: readonly PoolNode[];
  /** The pools that the question names, or those of the node that it names. */
  readonly pools: readonly PoolOutline[];
  /** Those of `pools` that have a rollout. */
  readonly rollingPools: readonly PoolOutline[];
  /** The stored progress of those rollouts. */
  readonly progress: readonly RolloutProgress[];
  /** Set if the question is about one node. */
  readonly soleNode: PoolNode | undefined;
  /** That node, or else the members of `pools`. */
  readonly subjectNodes: readonly PoolNode[];
}

export function findScope(
  allPools: readonly PoolOutline[],
  allNodes: readonly PoolNode[],
  question: Question,
): Scope {
  const { pools, soleNode } = findSubject(allPools, allNodes, question.subject);
  const rollingPools = pools.filter(isRolling);
  return {
    ...question,
    allNodes,
    pools,
    rollingPools,
    progress: rollingPools.flatMap(({ progress }) => progress),
    soleNode,
    subjectNodes: soleNode === undefined ? pools.flatMap(({ members }) => members) : [soleNode],
  };
}

/** Looks the subject up as a pool first, and then as a node. No subject means every pool. */
function findSubject(
  allPools: readonly PoolOutline[],
  allNodes: readonly PoolNode[],
  subject: string | undefined,
): Pick<Scope, 'pools' | 'soleNode'> {
  const namedPools = allPools.filter(({ name }) => name === (subject ?? name));
  if (namedPools.length > 0) return { pools: namedPools, soleNode: undefined };

  const soleNode = allNodes.find(({ name }) => name === subject);
  if (soleNode === undefined) return { pools: [], soleNode };

  const pools = allPools.filter(({ members }) => members.some(({ name }) => name === subject));
  return { pools, soleNode };
}

function isRolling({ pending, progress }: PoolOutline): boolean {
  return pending.length > 0 || progress.length > 0;
}

/** Names the nodes whose pods are needed no matter what other pods show. A name may repeat. */
export function listFirstNodes(scope: Scope): readonly string[] {
  const nodes = [
    ...listDescribedNodes(scope),
    ...listUpdatingNodes(scope),
    ...listNewVersionNodes(scope),
    ...listControlPlanePeers(scope),
    ...listPoolsWithCanceledDrains(scope).flatMap(({ members }) => members),
  ];
  // `followedNodes` are those that the record names, such as canaries and unhealthy nodes.
  return [...nodeNames(nodes), ...scope.progress.flatMap(followedNodes)];
}

/** Lists the nodes whose own entry in the answer depends on their pods. */
function listDescribedNodes(scope: Scope): readonly PoolNode[] {
  const { about, soleNode, subjectNodes, pools, now } = scope;
  if (about === 'reports' || soleNode !== undefined) return subjectNodes;

  // Reasons need the nodes that wait for an update or are in one, and the updated nodes: all of
  // them during a rollout, and otherwise those of the last 24 hours.
  return pools.flatMap((pool) => {
    const maxAge = isRolling(pool) ? Infinity : day;
    return [...pool.pending, ...listUpdatedWithin(pool, maxAge, now)];
  });
}

/** Lists the running updates of all pools, because their drains use the same budgets. */
function listUpdatingNodes({ rollingPools, allNodes }: Scope): readonly PoolNode[] {
  if (rollingPools.length === 0) return [];
  return allNodes.filter(({ phase }) => phase !== 'Idle' && phase !== 'Candidate');
}

/** Lists the nodes that may run a rollout's new version, so their pods show whether it works. */
function listNewVersionNodes({ rollingPools, now }: Scope): readonly PoolNode[] {
  return rollingPools.flatMap((pool) => [
    ...listUpdatedWithin(pool, day, now),
    ...listNodesOutsideUpdate(pool),
  ]);
}

function listNodesOutsideUpdate(pool: PoolOutline): readonly PoolNode[] {
  const idle = pool.members.filter(({ phase }) => phase === 'Idle');

  // An evicted pod also stops a rollout if it fails on a node that has joined without an update.
  // Until a drain has disturbed a workload, only the nodes that show a past update matter.
  if (hasMovedPods(pool)) return idle;
  return idle.filter(({ updatedAt, marks }) => Boolean(updatedAt ?? marks.lastUpdate));
}

/** Whether a drain of the pool's rollout has disturbed a workload. */
export function hasMovedPods({ progress }: PoolOutline): boolean {
  // `wasReady` has the number of ready pods that each workload had when a drain disturbed it.
  return progress.some(({ wasReady }) => wasReady !== undefined);
}

/** Lists all control plane nodes if one may start, as it waits for their etcd and API servers. */
function listControlPlanePeers({ rollingPools, allNodes }: Scope): readonly PoolNode[] {
  const isControlPlane = ({ node }: PoolNode): boolean => isControlPlaneNode(node);
  const isControlPlaneRolling = rollingPools.some(({ members }) => members.some(isControlPlane));
  return isControlPlaneRolling ? allNodes.filter(isControlPlane) : [];
}

/**
 * Lists the pools in which a node was given back. It takes the pods of the whole pool to tell
 * whether the reason why its drain was canceled still holds.
 */
function listPoolsWithCanceledDrains({ rollingPools }: Scope): readonly PoolOutline[] {
  const wasGivenBack = ({ node }: PoolNode): boolean => parseDrainRefusal(node) !== undefined;
  return rollingPools.filter(({ members }) => members.some(wasGivenBack));
}

/** Lists the nodes on which a pod's problem counts against a rollout. */
export function listJudgedNodes(scope: Scope): readonly PoolNode[] {
  const names = new Set([
    ...nodeNames(listNewVersionNodes(scope)),
    ...scope.progress.flatMap(followedNodes),
  ]);
  return scope.allNodes.filter(({ name }) => names.has(name));
}

/** Names the subject's nodes that have ever been updated. */
export function listUpdatedNodes({ subjectNodes }: Scope): readonly string[] {
  return nodeNames(subjectNodes.filter((member) => findUpdateEnd(member) !== undefined));
}

function listUpdatedWithin(
  { members }: PoolOutline,
  milliseconds: number,
  now: string,
): readonly PoolNode[] {
  return members.filter((member) => {
    const endedAt = findUpdateEnd(member);
    return endedAt !== undefined && endedAt + milliseconds > Date.parse(now);
  });
}

/** Returns when the node's last update ended. If its marks have two times, the later counts. */
function findUpdateEnd({ updatedAt, marks }: PoolNode): number | undefined {
  const annotatedEnd = lastUpdateTimes(marks)?.ended;
  if (updatedAt === undefined) return annotatedEnd;
  return Math.max(Date.parse(updatedAt), annotatedEnd ?? 0);
}

export function nodeNames(nodes: readonly PoolNode[]): readonly string[] {
  return nodes.map(({ name }) => name);
}
