// Finds drains that can never end, because a PodDisruptionBudget waits for a replacement pod that
// can run on no other node. A pod whose replacement has nowhere to run is called stranded here.
//
// For example, a budget allows one unavailable pod, and two of its pods fit only on the drained
// node. The first is evicted, its replacement stays Pending, and the second can never leave.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { drainNoteOf } from '@gardener-inplace/node-state/internal';
import { controllerOf, countWhere, memoized, nameOf, podName } from '../objects/helpers.js';
import { readOnce } from '../objects/shared-reading.js';
import { budgetName } from './budget-coverage.js';
import { relaxBudgetHelp } from './budget-help.js';
import { type DrainBlocker, needsBudgetConsent } from './budgets.js';
import { indexTiedClaims, type PersistentVolume } from './local-volumes.js';
import { indexHosts } from './placement.js';
import { toleratesCordon } from './pods.js';
import { volumeClaimsOf } from './volumes.js';

/** What the caller knows about the nodes and their drains. */
export interface DeadlockFacts {
  readonly nodes: readonly Node[];
  /**
   * Returns the other nodes of the cluster. The search for a host calls this only if none of
   * `nodes` could take the pod. Undefined if the caller has not said whether there are others.
   */
  readonly otherNodes?: (() => readonly Node[]) | undefined;
  readonly volumes?: readonly PersistentVolume[] | undefined;
  /** Returns when the node's drain began, or undefined if it has not begun. */
  readonly drainSince?: ((node: string) => string | undefined) | undefined;
  /**
   * Whether the node's drain has a point at which it deletes pods, even if their budget is used up.
   * That is a Machine's timeout or number of attempts without `onDrainTimeout`, or a state of the
   * node that forces its drain. `onDrainTimeout: force` does not count.
   */
  readonly hasDeletionLimit?: (node: string) => boolean;
}

/** The facts, with the lookups that the pods of all nodes share. */
export interface DeadlockIndex {
  readonly facts: DeadlockFacts;
  readonly nodesByName: ReadonlyMap<string, Node>;
  /** Names those of `facts.nodes` that could take the pod. */
  readonly hostsOf: (pod: Pod) => readonly string[];
  /** Names those of `facts.otherNodes` that could take the pod. */
  readonly otherHostsOf: (pod: Pod) => readonly string[];
  /** Names the volume claims whose volumes only this node can mount. */
  readonly claimsTiedTo: (node: Node) => ReadonlySet<string>;
  /** Whether the budget has healthy pods on nodes that the caller has not listed. */
  readonly hasPodsOnUnlistedNodes: (budget: PodDisruptionBudget) => boolean;
}

/** The pods of one budget on one node. A deadlock always concerns such a set of pods. */
export interface DeadlockContext {
  readonly index: DeadlockIndex;
  readonly nodeName: string;
  readonly budget: PodDisruptionBudget;
  /** How many evictions the budget allows when all its pods are healthy. */
  readonly maxDisruptions: number;
  /** How many of the budget's pods must leave the node. */
  readonly podCount: number;
  /** The budget's pods that must leave the node and then need a replacement. */
  readonly replicas: readonly Pod[];
}

/** What it means for an eviction that replacement pods may have nowhere to run. */
export interface ReplacementOutlook {
  /** Set if the drain can end only by force, because no other node could take the replacements. */
  readonly deadlock: DrainBlocker | undefined;
  /**
   * Returns how many evictions the budget must allow at once, if `unavailableNodes` take no pods
   * either. That is normally one, because each replacement gives its disruption back to the budget.
   * A stranded pod does not, so the budget must have a disruption for each stranded pod.
   */
  readonly neededDisruptions: (unavailableNodes: ReadonlySet<string>) => number;
}

/** The outlook of a pod that needs nothing but one disruption from its budget. */
export const ordinaryOutlook: ReplacementOutlook = {
  deadlock: undefined,
  neededDisruptions: () => 1,
};

const addNodeHelp = "add or uncordon a node that fits the pod's selectors, tolerations and volumes";

/** Decides whether the budget would block the drain because `pod`, a replica, is stranded. */
export function assessReplacement(context: DeadlockContext, pod: Pod): ReplacementOutlook {
  if (context.maxDisruptions === 0) return assessImpossibleBudget(context, pod);

  // After the first eviction, too few stranded pods may be left on the node to show the deadlock.
  // So a deadlock that the drain has recorded holds for as long as the pod is stranded.
  const { wasDeadlocked, isUnderWay } = observeDrain(context);
  if (wasDeadlocked) {
    return isStranded(context, pod)
      ? deadlockedOutlook(context, pod)
      : drainableOutlook(context, pod);
  }

  // The budget allows at least one disruption, which is enough for a single pod.
  if (context.podCount === 1) return ordinaryOutlook;

  // A drain that is under way looks for no new deadlock. If another node failed meanwhile, an
  // ordinary budget would otherwise count as impossible, and `drainDespiteImpossibleBudgets` would
  // delete its pods. A drain with a deletion limit keeps looking, because only a deadlock saves
  // pods with local volumes from that limit.
  if (isUnderWay && !hasDeletionLimit(context)) return ordinaryOutlook;

  const isDeadlocked =
    isStranded(context, pod) && countStrandedPods(context) > context.maxDisruptions;
  return isDeadlocked ? deadlockedOutlook(context, pod) : drainableOutlook(context, pod);
}

/**
 * Builds the index for `assessReplacement`.
 *
 * @param countPodsOn returns how many of a budget's pods must leave a node
 */
export function createDeadlockIndex(
  facts: DeadlockFacts,
  countPodsOn: (node: string, budget: PodDisruptionBudget) => number,
): DeadlockIndex {
  const { nodes, otherNodes, volumes = [] } = facts;
  return {
    facts,
    nodesByName: new Map(nodes.map((node) => [nameOf(node), node])),
    hostsOf: indexHosts(() => nodes),
    otherHostsOf: indexHosts(() => otherNodes?.() ?? []),
    claimsTiedTo: memoized(readOnce(facts, indexTiedClaims, volumes)),
    hasPodsOnUnlistedNodes: memoized((budget) => {
      // With `otherNodes`, the caller has listed the whole cluster.
      if (otherNodes !== undefined) return false;
      const listedPods = nodes.reduce((sum, node) => sum + countPodsOn(nameOf(node), budget), 0);
      return (budget.status?.currentHealthy ?? 0) > listedPods;
    }),
  };
}

/**
 * Assesses a pod whose budget allows no eviction at all. An operator may relax such a budget during
 * the drain, even if this pod cannot move. But the operator needs another node to take over. So the
 * search for that node uses only the pod's tolerations, and ignores its selectors.
 */
function assessImpossibleBudget(context: DeadlockContext, pod: Pod): ReplacementOutlook {
  // If the caller may have left nodes out, only the pod of a ReplicaSet is reported.
  const areAllNodesListed = context.index.facts.otherNodes !== undefined;
  if (!areAllNodesListed && controllerOf(pod)?.kind !== 'ReplicaSet') return ordinaryOutlook;

  const podWithoutSelectors = { spec: { tolerations: pod.spec?.tolerations ?? [] } };
  if (mayFindHost(context, podWithoutSelectors)) return ordinaryOutlook;

  const deadlock = buildDeadlock(context, pod, {
    detail: 'its disruption budget allows no eviction, and no other node could take over',
    help: `${addNodeHelp}, then ${relaxBudgetHelp(pod, context.budget)}`,
  });
  return { ...ordinaryOutlook, deadlock };
}

/** What the running drain of a node has recorded in the node's drain annotation. */
interface DrainObservation {
  /** The drain has found a deadlock for this budget before. */
  readonly wasDeadlocked: boolean;
  /** The drain has begun to record its progress. */
  readonly isUnderWay: boolean;
}

function observeDrain(context: DeadlockContext): DrainObservation {
  const { index, nodeName, budget } = context;
  const since = index.facts.drainSince?.(nodeName);
  if (since === undefined) return { wasDeadlocked: false, isUnderWay: false };

  const note = drainNoteOf(nodeOf(context), since);
  return {
    wasDeadlocked: note.deadlocks?.includes(budgetName(budget)) === true,
    isUnderWay: note.at !== undefined,
  };
}

function drainableOutlook(context: DeadlockContext, pod: Pod): ReplacementOutlook {
  return {
    deadlock: undefined,
    neededDisruptions: (unavailableNodes) => countNeededDisruptions(context, pod, unavailableNodes),
  };
}

function deadlockedOutlook(context: DeadlockContext, pod: Pod): ReplacementOutlook {
  const { maxDisruptions } = context;
  // The advice must relax the budget, even if some stranded pods have already been evicted.
  const sufficientLimit = Math.max(countStrandedPods(context), maxDisruptions + 1);
  const relaxHelp = `let the PodDisruptionBudget allow ${sufficientLimit} unavailable pods`;

  return {
    deadlock: buildDeadlock(context, pod, {
      detail: `its disruption budget lets ${maxDisruptions} of its pods be unavailable, but more than that fit on no other node`,
      // A new node does not help a pod whose volume only this node can mount.
      help: hasTiedVolume(context, pod) ? relaxHelp : `${addNodeHelp}, or ${relaxHelp}`,
    }),
    // The budget never allows more than its maximum. Without this cap, a drain whose deadlock the
    // policy overrides would wait forever to start.
    neededDisruptions: (unavailableNodes) =>
      Math.min(maxDisruptions, countNeededDisruptions(context, pod, unavailableNodes)),
  };
}

function buildDeadlock(
  { budget }: DeadlockContext,
  pod: Pod,
  { detail, help }: Pick<DrainBlocker, 'detail' | 'help'>,
): DrainBlocker {
  return {
    code: 'IMPOSSIBLE_BUDGET',
    pod: podName(pod),
    budgets: [budgetName(budget)],
    detail,
    help: `${help}; in an InPlacePool, drainPodSelector can let the pod stay`,
  };
}

/** Counts the evictions that the budget must allow at once, as `ReplacementOutlook` explains. */
function countNeededDisruptions(
  context: DeadlockContext,
  pod: Pod,
  unavailableNodes: ReadonlySet<string>,
): number {
  if (!isStranded(context, pod, unavailableNodes)) return 1;

  const usesDisruption = (replica: Pod): boolean => needsBudgetConsent(replica, [context.budget]);
  return countWhere(
    context.replicas,
    (replica) => usesDisruption(replica) && isStranded(context, replica, unavailableNodes),
  );
}

const countStrandedPods = (context: DeadlockContext): number =>
  countWhere(context.replicas, (replica) => isStranded(context, replica));

/**
 * Whether the pod's replacement cannot run until the drained node is uncordoned. If the drain has a
 * deletion limit, only a volume that is tied to the node counts. So the limit still deletes pods
 * that merely lack another node.
 */
function isStranded(
  context: DeadlockContext,
  pod: Pod,
  unavailableNodes?: ReadonlySet<string>,
): boolean {
  if (hasTiedVolume(context, pod)) return true;
  if (hasDeletionLimit(context)) return false;
  return !mayFindHost(context, pod, unavailableNodes);
}

/** Whether some node might take the pod's replacement during the drain. Only a "no" is certain. */
function mayFindHost(
  { index, nodeName, budget }: DeadlockContext,
  pod: Pod,
  unavailableNodes?: ReadonlySet<string>,
): boolean {
  // The replacement of such a pod can run on the drained node itself.
  if (toleratesCordon(pod)) return true;

  const isAvailable = (host: string): boolean => host !== nodeName && !unavailableNodes?.has(host);
  if (index.hostsOf(pod).some(isAvailable)) return true;
  if (index.otherHostsOf(pod).some(isAvailable)) return true;
  return index.hasPodsOnUnlistedNodes(budget);
}

/** Whether the pod has a volume that only the drained node can mount. */
function hasTiedVolume(context: DeadlockContext, pod: Pod): boolean {
  const node = nodeOf(context);
  return volumeClaimsOf(pod).some((claim) => context.index.claimsTiedTo(node).has(claim));
}

const hasDeletionLimit = ({ index, nodeName }: DeadlockContext): boolean =>
  index.facts.hasDeletionLimit?.(nodeName) === true;

/**
 * Takes the place of a node that is not among `facts.nodes`. It is a single constant because
 * `claimsTiedTo` caches by object identity.
 */
const unlistedNode: Node = {};

const nodeOf = ({ index, nodeName }: DeadlockContext): Node =>
  index.nodesByName.get(nodeName) ?? unlistedNode;
