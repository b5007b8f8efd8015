// Writes the notes that tell a user how far to trust the check for room: what it is unsure of, what
// it has skipped, and what it could not consider.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { counted, countWhere, listed, podName } from '../../objects/helpers.js';
import { volumeClaimsOf } from '../volumes.js';
import { needsNamespaceLabels } from './anti-affinity.js';
import type { ClusterModel } from './cluster-model.js';
import { describeRejections } from './filter.js';
import { type DrainScenario, listBudgets, type PodMove } from './moves.js';
import { selectPodsOfBudget } from './pod-index.js';
import { readAntiAffinityTerms } from './pod-spec.js';
import type { UnschedulablePod } from './simulation.js';

/** The results of the simulations that are worth a note, but are not risks. */
export interface Caveats {
  /** The nodes whose drain hangs in only some of its simulations. */
  readonly uncertainNodes: string[];
  /** The nodes that were not checked, because the check as a whole had reached a limit. */
  readonly skippedNodes: string[];
  /** The nodes whose drain alone needed too many steps. */
  readonly abandonedNodes: string[];
  /** The first pod that was found to stay Pending although its drain ends. */
  pendingPod: UnschedulablePod | undefined;
}

const neverConsidered =
  'not considered: an autoscaler, preemption, pod affinity, device claims, whether volumes can be attached, quotas, webhooks, ' +
  'other schedulers, other drains, objects that were not read, and the room taken by pods that are Pending, terminating or being resized';

/** Lists all notes of a check. Call this after the simulations, which find unlisted resources. */
export function listNotes(
  caveats: Caveats,
  cluster: ClusterModel,
  scenarios: readonly DrainScenario[],
): readonly string[] {
  const moves = scenarios.flatMap((scenario) => scenario.moves);
  const gaps = [
    ...describeMissingNodes(cluster),
    ...describeMissingPods(cluster, moves),
    ...describeUnknownCapacity(cluster),
    ...describeUnreadNeeds(
      cluster,
      moves.map(({ pod }) => pod),
    ),
    ...describeUnreadAntiAffinity(cluster),
  ];
  return [
    ...describeCaveats(caveats),
    ...gaps.map((gap) => `not considered: ${gap}`),
    neverConsidered,
  ];
}

function describeCaveats(caveats: Caveats): readonly string[] {
  const { uncertainNodes, pendingPod, skippedNodes, abandonedNodes } = caveats;
  const notes: string[] = [];
  if (uncertainNodes.length > 0) {
    notes.push(
      `the drain of ${listed(uncertainNodes)} depends on where the scheduler puts the first pods; add a node to be sure`,
    );
  }
  if (pendingPod !== undefined) {
    const { pod, rejections } = pendingPod;
    notes.push(
      `some pods may stay Pending until their node is back, such as ${podName(pod)} on ${pod.spec?.nodeName} (${describeRejections(rejections)})`,
    );
  }
  if (skippedNodes.length > 0) {
    notes.push(
      `room for the pods of ${listed(skippedNodes)} was not checked, to save time; check fewer nodes at once`,
    );
  }
  if (abandonedNodes.length > 0) {
    notes.push(
      `not checked: room for the pods of ${listed(abandonedNodes)}, whose rules take too long to follow`,
    );
  }
  return notes;
}

/** Describes the missing data that a count of spare nodes depends on. */
export function describeUnknownRoom(
  cluster: ClusterModel,
  pods: readonly Pod[],
): readonly string[] {
  return [
    ...describeMissingNodes(cluster),
    ...describeUnknownCapacity(cluster),
    ...describeUnreadNeeds(cluster, pods),
  ];
}

function describeMissingNodes({ nodeNamesOfPods, nodesByName }: ClusterModel): readonly string[] {
  const count = countWhere(nodeNamesOfPods, (name) => !nodesByName.has(name));
  return count > 0
    ? [`${counted(count, 'node')} that pods run on, but that could not be read`]
    : [];
}

function describeMissingPods(cluster: ClusterModel, moves: readonly PodMove[]): readonly string[] {
  const count = countWhere(listBudgets(moves), (budget) => hasMissingPods(cluster, budget));
  return count > 0 ? [`pods of ${counted(count, 'disruption budget')} that could not be read`] : [];
}

function describeUnknownCapacity(cluster: ClusterModel): readonly string[] {
  const gaps: string[] = [];

  const unsizedNodeCount = countWhere(
    cluster.nodes,
    ({ allocatable }) => allocatable === undefined,
  );
  if (unsizedNodeCount > 0) {
    gaps.push(
      `the size of ${counted(unsizedNodeCount, 'node')} without a readable status.allocatable`,
    );
  }

  const resources = [...cluster.resourceIndex.unlistedResources].sort();
  if (resources.length > 0) {
    gaps.push(
      `${counted(resources.length, 'resource')} that pods use but their nodes do not list (${listed(resources)})`,
    );
  }
  return gaps;
}

/** Whether the status of a budget counts more healthy pods than the check has been given. */
function hasMissingPods({ podIndex }: ClusterModel, budget: PodDisruptionBudget): boolean {
  return (budget.status?.currentHealthy ?? 0) > selectPodsOfBudget(podIndex, budget).length;
}

/** Describes the requirements of pods that the model could not evaluate. */
function describeUnreadNeeds(
  { countUnreadablePods, volumes }: ClusterModel,
  movingPods: readonly Pod[],
): readonly string[] {
  const gaps: string[] = [];

  const unreadablePodCount = countUnreadablePods();
  if (unreadablePodCount > 0) {
    gaps.push(
      `the requests and rules of ${counted(unreadablePodCount, 'pod')} with an incomplete or malformed spec`,
    );
  }

  const podsWithMissingVolumes = countWhere(movingPods, (pod) =>
    volumeClaimsOf(pod).some((claim) => !volumes.has(claim)),
  );
  if (podsWithMissingVolumes > 0) {
    gaps.push(
      `the PersistentVolumes of ${counted(podsWithMissingVolumes, 'pod')}, which could not be read`,
    );
  }
  return gaps;
}

function describeUnreadAntiAffinity({ pods }: ClusterModel): readonly string[] {
  const count = countWhere(pods, (pod) => readAntiAffinityTerms(pod).some(needsNamespaceLabels));
  if (count === 0) return [];
  return [`the anti-affinity of ${counted(count, 'pod')}, where it selects namespaces by label`];
}
