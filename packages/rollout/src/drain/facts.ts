// Gathers the facts about a cluster that the drain check needs for each pod, such as its disruption
// budgets and the ready replicas of its workload.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { podSelectsNode, requireTimestamp, toleratesAll } from '@gardener-inplace/api/internal';
import { controllerOf, groupByNonEmptyKey, isReady } from '../objects/helpers.js';
import { passReadingOn, readOnce } from '../objects/shared-reading.js';
import { type PoolPolicy, resolvePolicy } from '../policy/policy.js';
import { indexBudgets } from './budget-coverage.js';
import { isHealthyForBudget } from './budget-status.js';
import { areAllNodesKnown, type NodeObjects } from './cluster.js';
import { type Eviction, indexEvictions } from './evictions.js';
import { longestGraceMilliseconds } from './force.js';
import { indexLocalClaims, volumesByClaim } from './local-volumes.js';
import {
  blockerAfterOverride,
  type BudgetOverride,
  overriddenBudgets,
  permanentDrainBlocker,
} from './override.js';
import { declaresAll, permanentTaints } from './placement.js';
import { podHoldRulesOf, type PodHoldScope, readPodHold } from './pod-holds.js';
import { indexPods } from './pods.js';
import type { DrainFacts, ReadyReplicas } from './risks.js';

/** The objects of a cluster, after `readNodeObjects` has checked them. */
interface ClusterObjects extends NodeObjects {
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
}

/** The options of `checkDrain` that the facts depend on. `DrainCheckOptions` describes them. */
interface FactOptions {
  readonly drainTimeoutMilliseconds?: number | undefined;
  readonly policy?: PoolPolicy | undefined;
  readonly podHolds?: PodHoldScope | undefined;
  readonly now?: string | Date | undefined;
  readonly requiredFeatures?: ((pod: Pod) => readonly string[]) | undefined;
}

/** Indexes a cluster's objects, so that the checks can look up what they need for each pod. */
export function gatherDrainFacts(cluster: ClusterObjects, options: FactOptions = {}): DrainFacts {
  const { nodes, pods, budgets, volumes = [] } = cluster;
  const { drainTimeoutMilliseconds, now, requiredFeatures = noFeatures, policy } = options;

  const evictions = indexEvictions({
    ...passReadingOn(cluster),
    nodes,
    // An empty list says that there are no further nodes, and undefined that there may be some.
    otherNodes: areAllNodesKnown(nodes) ? () => [] : undefined,
    podSelector: policy?.drainPodSelector,
    podsOn: readOnce(cluster, indexPods, pods),
    budgets,
    volumes,
  });
  const evictionOf = (pod: Pod) => evictions.on(podNodeName(pod)).find((each) => each.pod === pod);
  const override = { budgets: overriddenBudgets(policy ?? {}) };
  const checkedNow = now === undefined ? undefined : requireTimestamp(now, 'checkDrain: now');
  const time = checkedNow === undefined ? undefined : Date.parse(checkedNow);
  const holdRules = podHoldRulesOf(policy ?? {}, options.podHolds ?? 'none', time);

  return {
    drainTimeoutMilliseconds:
      drainTimeoutMilliseconds ?? (policy && longestGraceMilliseconds(resolvePolicy(policy))),
    now: checkedNow,
    holdOf: (pod) => readPodHold(pod, holdRules),
    budgetsOf: readOnce(cluster, indexBudgets, budgets),
    deadlockOf: (pod) => evictionOf(pod)?.deadlock,
    isOverridden: (pod) => isBlockerOverridden(evictionOf(pod), override),
    replicasOf: readOnce(cluster, indexReplicas, pods),
    localClaims: indexLocalClaims(readOnce(cluster, volumesByClaim, volumes), nodes),
    missingFeatures: indexMissingFeatures(nodes, requiredFeatures),
  };
}

/** Whether a budget would block the eviction forever, and the policy overrides that budget. */
function isBlockerOverridden(eviction: Eviction | undefined, override: BudgetOverride): boolean {
  if (eviction === undefined || permanentDrainBlocker(eviction) === undefined) return false;
  return blockerAfterOverride(eviction, override) === undefined;
}

/** Returns a function that finds the ready replicas of a pod's workload. */
function indexReplicas(pods: readonly Pod[]): DrainFacts['replicasOf'] {
  const replicasByWorkload = new Map<string, ReadyReplicas>();
  for (const [workload, replicas] of groupByNonEmptyKey(
    pods.filter(isHealthyForBudget),
    workloadKeyOf,
  )) {
    const nodes = new Set(replicas.map(podNodeName));
    replicasByWorkload.set(workload, { count: replicas.length, nodes });
  }

  return (pod) => {
    // The eviction of a pod that is not ready takes no ready replica from its workload.
    if (!isHealthyForBudget(pod)) return undefined;
    const workload = workloadKeyOf(pod);
    return workload === undefined ? undefined : replicasByWorkload.get(workload);
  };
}

/**
 * Returns a key that all replicas of a workload share, or undefined for a pod without a controller.
 * The ReplicaSets of one Deployment count as one workload. Their names differ only in the template
 * hash at the end, so the key leaves that hash out.
 */
export function workloadKeyOf(pod: Pod): string | undefined {
  const owner = controllerOf(pod);
  if (owner?.name === undefined) return undefined;

  // Without the label, the suffix is a lone dash, which no valid name ends in.
  const hashSuffix = `-${pod.metadata?.labels?.['pod-template-hash'] ?? ''}`;
  const hasHash = owner.name.endsWith(hashSuffix);
  const name = hasHash ? owner.name.slice(0, -hashSuffix.length) : owner.name;
  return `${pod.metadata?.namespace ?? ''}/${owner.kind}/${name}`;
}

/**
 * Returns a function that lists the features which a pod needs, unless another ready, schedulable
 * node declares all of them. Pods that need the same features share one search of the nodes.
 */
function indexMissingFeatures(
  nodes: readonly Node[],
  requiredFeatures: (pod: Pod) => readonly string[],
): DrainFacts['missingFeatures'] {
  const availableNodes = nodes.filter((node) => isReady(node) && node.spec?.unschedulable !== true);
  const nodesByFeatures = new Map<string, readonly Node[]>();

  return (pod) => {
    const features = requiredFeatures(pod);
    if (features.length === 0) return [];

    const key = features.join();
    const suitableNodes =
      nodesByFeatures.get(key) ?? availableNodes.filter((node) => declaresAll(node, features));
    nodesByFeatures.set(key, suitableNodes);

    const canMove = suitableNodes.some(
      (node) =>
        node.metadata?.name !== podNodeName(pod) &&
        podSelectsNode(pod, node) &&
        toleratesAll(pod, permanentTaints(node)),
    );
    return canMove ? [] : features;
  };
}

export const noFeatures = (): readonly string[] => [];

/** Returns an empty string for a pod that has no node yet. */
export const podNodeName = ({ spec }: Pod): string => spec?.nodeName ?? '';
