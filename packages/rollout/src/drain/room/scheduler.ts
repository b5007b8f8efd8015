// A small model of kube-scheduler. It has most of the real filters (`notes.ts` lists what it leaves
// out), but scores nodes only roughly. No new pods are created: an evicted pod is scheduled again
// as its own replacement.
import type { Pod } from '@gardener-inplace/api';
import { controllerOf, countWhere } from '../../objects/helpers.js';
import { createAntiAffinityFilter } from './anti-affinity.js';
import type { ClusterModel } from './cluster-model.js';
import { addRejections, type Filter, type PodLocations, type Rejections } from './filter.js';
import { findShortage, type FreeCapacity, type NodeInfo, subtractPods } from './node-info.js';
import { countRejectionsOfOtherNodes, findMatchingNode, getOrStartSearch } from './node-search.js';
import { noRequirements, type PodRequirements, readRequirements } from './requirements.js';
import { createSpreadFilters } from './topology-spread.js';
import { dropUnlistedRequests } from './unlisted-resources.js';

interface SchedulerOptions {
  /** This node counts as cordoned, and gets no pod. */
  readonly drainedNode: NodeInfo;
  readonly strategy: SchedulingStrategy;
  /**
   * Once `Effort.steps` exceeds this limit, every pod is reported as scheduled, so that the
   * simulation ends at once. The caller must then not conclude that the pods fit.
   */
  readonly stepLimit: number;
}

/** How the scheduler chooses among the feasible nodes, which are those that pass all filters. */
type SchedulingStrategy =
  | { readonly kind: 'first-feasible' }
  /** `random` returns numbers between 0 and 1, which vary the scores a little. */
  | { readonly kind: 'highest-score'; readonly random: () => number };

/** The state of the scheduler during one simulated drain. */
export interface Scheduler extends SchedulerOptions {
  readonly cluster: ClusterModel;
  /** The new node of each evicted pod. The value is undefined until the pod is scheduled. */
  readonly movedPods: Map<Pod, NodeInfo | undefined>;
  /** The nodes that have been given a pod. All other nodes are still as in `cluster`. */
  readonly changedNodes: Map<NodeInfo, NodeUsage>;
  /**
   * Whether a pod was scheduled with fewer than `feasibleNodesToScore` nodes to choose from. Room
   * is then short, so the drain might end differently with another order of the pods.
   */
  hadFewFeasibleNodes: boolean;
}

interface NodeUsage {
  readonly capacity: FreeCapacity;
  readonly pods: readonly Pod[];
}

/** The pod that is being scheduled. */
interface IncomingPod {
  readonly pod: Pod;
  readonly requirements: PodRequirements;
}

interface Unschedulable {
  readonly kind: 'unschedulable';
  readonly rejections: Rejections;
}

type SchedulingResult = { readonly kind: 'scheduled' } | Unschedulable;

type FilterResult =
  | { readonly kind: 'feasible'; readonly nodes: readonly NodeInfo[] }
  | Unschedulable;

/**
 * The model stops filtering once it has this many feasible nodes. kube-scheduler also stops early
 * in a large cluster, but not before it has 100 (`numFeasibleNodesToFind`, schedule_one.go).
 */
const feasibleNodesToScore = 8;
/** What each pod of the same controller takes off a node's score. An empty node scores up to 1. */
const penaltyPerReplica = 0.2;
/** The largest random amount that is added to a score, in place of the scores not modeled. */
const maximumScoreNoise = 0.1;

export function createScheduler(cluster: ClusterModel, options: SchedulerOptions): Scheduler {
  return {
    ...options,
    cluster,
    movedPods: new Map(),
    changedNodes: new Map(),
    hadFewFeasibleNodes: false,
  };
}

/** Takes a pod off the drained node, so that it no longer counts for the rules of other pods. */
export function removePod(scheduler: Scheduler, pod: Pod): void {
  scheduler.movedPods.set(pod, undefined);
}

/** Puts a pod on a feasible node, or says why there is none. */
export function schedulePod(scheduler: Scheduler, pod: Pod): SchedulingResult {
  const { cluster, stepLimit } = scheduler;
  if (cluster.effort.steps > stepLimit) return { kind: 'scheduled' };

  const incoming = readIncomingPod(cluster, pod);
  const filtered = findFeasibleNodes(scheduler, incoming);
  if (filtered.kind === 'unschedulable') return filtered;

  if (filtered.nodes.length < feasibleNodesToScore) scheduler.hadFewFeasibleNodes = true;
  bindPod(scheduler, incoming, selectNode(scheduler, incoming, filtered.nodes));
  return { kind: 'scheduled' };
}

function readIncomingPod(cluster: ClusterModel, pod: Pod): IncomingPod {
  const requirements = readRequirements(pod) ?? noRequirements;
  const node = initialNodeOf(cluster, pod);
  const requests = dropUnlistedRequests(cluster.resourceIndex, requirements.requests, node);
  return { pod, requirements: { ...requirements, requests } };
}

/**
 * Filters the nodes in two stages. The shared search yields the nodes that could take the pod
 * before the drain. Those then have to pass the filters that depend on the pods moved so far.
 */
function findFeasibleNodes(scheduler: Scheduler, incoming: IncomingPod): FilterResult {
  const { cluster, drainedNode, strategy } = scheduler;
  const search = getOrStartSearch(cluster, incoming.pod, incoming.requirements);
  const filters = createFilters(scheduler, incoming);
  const wantedCount = strategy.kind === 'first-feasible' ? 1 : feasibleNodesToScore;

  const feasibleNodes: NodeInfo[] = [];
  const rejections = new Map<string, number>();
  for (let position = 0; feasibleNodes.length < wantedCount; position += 1) {
    const node = findMatchingNode(search, position);
    if (node === undefined) break;
    if (node === drainedNode) continue;

    cluster.effort.steps += 1;
    const reason = runFilters(filters, node);
    if (reason === undefined) feasibleNodes.push(node);
    else addRejections(rejections, reason, 1);
  }
  if (feasibleNodes.length > 0) return { kind: 'feasible', nodes: feasibleNodes };

  for (const [reason, count] of countRejectionsOfOtherNodes(search, drainedNode)) {
    addRejections(rejections, reason, count);
  }
  return { kind: 'unschedulable', rejections };
}

function createFilters(scheduler: Scheduler, incoming: IncomingPod): readonly Filter[] {
  const { cluster, drainedNode } = scheduler;
  const { pod, requirements } = incoming;
  const locations: PodLocations = {
    drainedNode,
    nodeOf: (otherPod) => currentNodeOf(scheduler, otherPod),
  };
  return [
    (node) => findShortage(freeCapacityOf(scheduler, node), requirements),
    createAntiAffinityFilter(cluster.antiAffinityIndex, pod, locations),
    ...createSpreadFilters(cluster.topologyIndex, pod, requirements.spreadConstraints, locations),
  ];
}

/** Returns the reason of the first filter that rejects the node. */
function runFilters(filters: readonly Filter[], node: NodeInfo): string | undefined {
  for (const filter of filters) {
    const reason = filter(node);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/** Chooses one of the feasible nodes, of which there has to be at least one. */
function selectNode(
  scheduler: Scheduler,
  incoming: IncomingPod,
  feasibleNodes: readonly NodeInfo[],
): NodeInfo {
  const { strategy } = scheduler;
  const firstNode = feasibleNodes[0]!;
  if (strategy.kind === 'first-feasible') return firstNode;

  const scores = feasibleNodes.map(
    (node) => scoreNode(scheduler, incoming, node) + maximumScoreNoise * strategy.random(),
  );
  // A node scores NaN if its pods use CPU or memory that it does not list. The maximum is then NaN
  // too, and `indexOf` finds no node.
  return feasibleNodes[scores.indexOf(Math.max(...scores))] ?? firstNode;
}

/**
 * Scores a node by the share of its CPU and memory that would stay free, like kube-scheduler's
 * strategy LeastAllocated, and by how many replicas of the pod it has already.
 */
function scoreNode(scheduler: Scheduler, incoming: IncomingPod, node: NodeInfo): number {
  const { resources } = freeCapacityOf(scheduler, node);
  function freeShareOf(resource: string): number {
    const requested = incoming.requirements.requests.get(resource) ?? 0;
    const remaining = (resources?.get(resource) ?? 0) - requested;
    // Dividing by Infinity gives a share of 0 to a node that offers none of the resource.
    return remaining / (node.allocatable?.get(resource) || Infinity);
  }
  const leastAllocatedScore = (freeShareOf('cpu') + freeShareOf('memory')) / 2;

  // By default, kube-scheduler prefers nodes with fewer pods of the same workload, unless the pod
  // has spread constraints of its own (`initPreScoreState`, podtopologyspread/scoring.go). The
  // model does not score `ScheduleAnyway` constraints, so a pod with only those keeps the default.
  if (incoming.requirements.spreadConstraints.length > 0) return leastAllocatedScore;

  // Pods without a controller all have the UID undefined, so they count as replicas of each other.
  // That affects only the choice among the feasible nodes.
  const controllerUid = controllerOf(incoming.pod)?.uid;
  const replicaCount = countWhere(
    currentPodsOn(scheduler, node),
    (pod) => controllerOf(pod)?.uid === controllerUid,
  );
  return leastAllocatedScore - penaltyPerReplica * replicaCount;
}

function bindPod(scheduler: Scheduler, { pod, requirements }: IncomingPod, node: NodeInfo): void {
  scheduler.movedPods.set(pod, node);
  scheduler.changedNodes.set(node, {
    capacity: subtractPods(freeCapacityOf(scheduler, node), [requirements]),
    pods: [...currentPodsOn(scheduler, node), pod],
  });
}

function initialNodeOf(cluster: ClusterModel, pod: Pod): NodeInfo | undefined {
  return cluster.nodesByName.get(pod.spec?.nodeName ?? '');
}

function currentNodeOf({ cluster, movedPods }: Scheduler, pod: Pod): NodeInfo | undefined {
  return movedPods.has(pod) ? movedPods.get(pod) : initialNodeOf(cluster, pod);
}

function currentPodsOn({ cluster, changedNodes }: Scheduler, node: NodeInfo): readonly Pod[] {
  return changedNodes.get(node)?.pods ?? cluster.podsOn(node.name);
}

function freeCapacityOf({ changedNodes }: Scheduler, node: NodeInfo): FreeCapacity {
  return changedNodes.get(node)?.capacity ?? node.initialCapacity();
}
