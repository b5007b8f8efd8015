// Works out the way back for an application that fails on updated nodes: the nodes that a user
// cordons, and the pods that the user then deletes so that they start on old nodes. This is only
// advice. No plan cordons a node or moves a pod for it.
import type { Pod } from '@gardener-inplace/api';
import { wayBackOwner } from '@gardener-inplace/node-state/internal';
import { indexHosts } from '../../drain/placement.js';
import { toleratesCordon } from '../../drain/pods.js';
import { controllerOf, isReady, nameOf, podName } from '../../objects/helpers.js';
import { sortByNamespaceAndName } from '../../objects/read.js';
import { hasWayBackCordon, mayBeCanceled, type RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { createAffectedNodeTest } from '../observe/affected-nodes.js';
import { diagnosePod, hasProblem, showsFailure } from '../observe/pod-problems.js';
import { belongsToNode, crashedWithin, isActive, longestBackoff } from '../observe/pods.js';
import { isPodOf, workloadTitle } from '../observe/workload-names.js';
import type { WayBack, WayBackSteps } from '../outcome.js';
import type { FailedWorkload } from '../record/failed-workload.js';

/** Lists what is left to do for the way back of all workloads that block the version. */
export function wayBackSteps(observation: Observation): WayBackSteps | undefined {
  // A stop whose fix is under way is left out, because a cordon would hold up that fix.
  const stops = observation.stops.filter(({ unattendedSince }) => unattendedSince !== undefined);
  if (stops.length === 0) return undefined;

  const suspectNodes = listSuspectNodes(observation);
  const moves = stops
    .map((workload) => planPodMove(observation, workload, suspectNodes))
    .filter((move) => move !== undefined);
  const podsToDelete = moves
    .filter(({ obstacle }) => obstacle === undefined)
    .flatMap(({ pods }) => pods);

  // Nodes may join or return after the pods have left, and then need a cordon too.
  const needsCordons = podsToDelete.length > 0 || isWayBackInUse(stops, suspectNodes);
  const nodesToAvoid = needsCordons ? suspectNodes : [];

  return {
    cordon: sortedNames(nodesToAvoid.filter(needsWayBackCordon)),
    pods: podsToDelete.map((pod) => ({
      namespace: pod.metadata?.namespace ?? '',
      name: nameOf(pod),
    })),
    notes: [...describeObstacles(moves), ...listCaveats(observation, podsToDelete, nodesToAvoid)],
  };
}

/** `context.nodes` would not do here, because it drops the marks of a node that keeps its slot. */
function membersOf({ context }: Observation): readonly RolloutNode[] {
  return context.realPool?.members ?? [];
}

/** Lists the nodes that have the version, may have it, or will have it when they next take pods. */
function listSuspectNodes(observation: Observation): readonly RolloutNode[] {
  const isAffected = createAffectedNodeTest(observation.progress);
  return membersOf(observation).filter((member) => {
    const { name, state } = member;
    if (isAffected(name) || observation.unhealthyNodes.includes(name)) return true;
    if (state === 'waiting') return false;
    if (state === 'updating') return !willBeGivenBack(member);
    return !observation.workloadHealth.isOld(name);
  });
}

/** Whether the stop cancels the node's drain while the node still has the old version. */
function willBeGivenBack(member: RolloutNode): boolean {
  return member.runsOldVersion === true && mayBeCanceled(member);
}

/** The pods of one workload that have to leave the suspect nodes. */
interface PodMove {
  readonly workload: FailedWorkload;
  readonly pods: readonly Pod[];
  /** Why deleting them would not bring them to old nodes. */
  readonly obstacle: string | undefined;
}

/** Returns undefined unless a pod of the workload is failing on a suspect node. */
function planPodMove(
  observation: Observation,
  workload: FailedWorkload,
  suspectNodes: readonly RolloutNode[],
): PodMove | undefined {
  const { podsOn, time } = observation.context;

  // A pod that works stays, because it may hold a quorum or have its volume on that node.
  const hasToLeave = (pod: Pod): boolean =>
    isActive(pod) && isPodOf(workload, pod) && hasProblem(pod, workload.trouble, time);
  const pods = sortByNamespaceAndName(
    suspectNodes.flatMap(({ name }) => podsOn(name).filter(hasToLeave)),
  );

  // If all of these pods are only slow, they may still be loading.
  if (!pods.some((pod) => isFailing(pod, time))) return undefined;

  return { workload, pods, obstacle: findObstacle(observation, pods, suspectNodes) };
}

function isFailing(pod: Pod, time: number): boolean {
  if (crashedWithin(pod, longestBackoff, time)) return true;

  const problem = diagnosePod(pod, time, undefined);
  return problem !== undefined && showsFailure(problem);
}

/** Says why deleting one of the pods would not bring it to an old node. */
function findObstacle(
  observation: Observation,
  pods: readonly Pod[],
  suspectNodes: readonly RolloutNode[],
): string | undefined {
  const suspects = new Set(suspectNodes);
  const oldNodes = membersOf(observation).filter((member) => !suspects.has(member));
  const findHosts = indexHosts(() =>
    oldNodes.filter((member) => member.isReady && !member.marks.cordoned).map(({ node }) => node),
  );

  for (const pod of pods) {
    if (belongsToNode(pod)) return 'its pods belong to their nodes';
    if (controllerOf(pod) === undefined) {
      return 'it has no controller, so deleting it would lose it';
    }
    if (oldNodes.length === 0) return 'the pool has no old node left';
    if (toleratesCordon(pod)) return 'its pods tolerate a cordon';
    if (findHosts(pod).length === 0) return 'no old node is ready and schedulable for its pods';
  }
  return undefined;
}

/** Whether a user has begun the way back, and a workload still waits for a new target. */
function isWayBackInUse(
  stops: readonly FailedWorkload[],
  suspectNodes: readonly RolloutNode[],
): boolean {
  return (
    suspectNodes.some(hasWayBackCordon) && stops.some(({ hasNewTarget }) => hasNewTarget !== true)
  );
}

function needsWayBackCordon(member: RolloutNode): boolean {
  // machine-controller-manager would remove the cordon, whatever its owner.
  if (isUpdatedByManager(member)) return false;
  return !member.marks.cordoned || willBeUncordonedByUs(member);
}

function isUpdatedByManager({ state, selection, marks }: RolloutNode): boolean {
  return state === 'updating' && selection === 'handed-over' && marks.claim === undefined;
}

/** We remove our cordon after the update, unless the way back has become its owner by then. */
function willBeUncordonedByUs(member: RolloutNode): boolean {
  const { state, marks } = member;
  if (state !== 'updating' || marks.claim === undefined) return false;
  return marks.cordonOwner !== undefined && !hasWayBackCordon(member);
}

function describeObstacles(moves: readonly PodMove[]): readonly string[] {
  return moves
    .filter(({ obstacle }) => obstacle !== undefined)
    .map(
      ({ workload, obstacle }) =>
        `${workloadTitle(workload)} cannot go back to old nodes, because ${obstacle}`,
    );
}

/** Lists what a user should know before following the steps. */
function listCaveats(
  observation: Observation,
  podsToDelete: readonly Pod[],
  nodesToAvoid: readonly RolloutNode[],
): readonly string[] {
  const caveats = [
    {
      text: 'these pods are ready now, but have just crashed',
      names: podsToDelete.filter(isReady).map(podName),
    },
    {
      text: 'machine-controller-manager will uncordon these nodes, so look again then',
      names: sortedNames(nodesToAvoid.filter(isUpdatedByManager)),
    },
    {
      text: 'someone else has cordoned these nodes, and has to uncordon them',
      names: sortedNames(membersOf(observation).filter(hasForeignCordon)),
    },
  ];
  return caveats
    .filter(({ names }) => names.length > 0)
    .map(({ text, names }) => `${text}: ${names.join(', ')}`);
}

/** Whether the node has a cordon that neither an update nor the way back explains. */
function hasForeignCordon(member: RolloutNode): boolean {
  if (member.state !== 'done' && member.state !== 'waiting') return false;
  return member.marks.cordoned && !hasWayBackCordon(member);
}

/**
 * A message has a limited length, so it says where to find the lists of nodes and pods. The plugin
 * replaces these words with its command.
 */
export const seeExplain = "see the kubectl plugin's explain";

/** Returns the phrase about the way back for the help of a stop, if any pod has to move. */
export function wayBackAdvice(
  observation: Observation,
  workload: FailedWorkload,
): readonly string[] {
  const move = planPodMove(observation, workload, listSuspectNodes(observation));
  if (move === undefined) return [];

  if (move.obstacle !== undefined) {
    return [`it cannot go back to old nodes, because ${move.obstacle}`];
  }
  return [
    `to get it back onto old nodes, cordon all updated nodes and delete its failing pods (${seeExplain})`,
  ];
}

/**
 * Joins the steps with their undo, for the pool's status. The undo is read from the nodes, so it
 * outlasts the pods, the stop and the rollout.
 */
export function buildWayBack(
  nodes: readonly RolloutNode[],
  steps: WayBackSteps | undefined,
): WayBack | undefined {
  const { cordon = [], pods = [], notes = [] } = steps ?? {};
  const alreadyCordoned = sortedNames(nodes.filter(hasWayBackCordon));
  const uncordon = [...cordon, ...alreadyCordoned].sort();

  const isEmpty = uncordon.length === 0 && pods.length === 0 && notes.length === 0;
  if (isEmpty) return undefined;
  return { cordonOwner: wayBackOwner, cordon, pods, uncordon, notes };
}

function sortedNames(nodes: readonly RolloutNode[]): readonly string[] {
  return nodes.map(({ name }) => name).sort();
}
