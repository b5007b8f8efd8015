// How a user gets a failing application back onto old nodes. This is only advice: no plan moves a
// pod for it.
import type { Pod } from '@gardener-inplace/api';
import { wayBackOwner } from '@gardener-inplace/node-state/internal';
import { indexHosts } from '../../drain/placement.js';
import { toleratesCordon } from '../../drain/pods.js';
import { controllerOf, isReady, nameOf, own, podName } from '../../objects/helpers.js';
import { inOrder } from '../../objects/read.js';
import { hasWayBackCordon, mayBeCanceled, type RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { createAffectedNodeTest } from '../observe/affected-nodes.js';
import { showsFailure } from '../observe/failed-workloads.js';
import {
  crashedWithin,
  isActive,
  hasProblem,
  longestBackoff,
  diagnosePod,
} from '../observe/pods.js';
import { belongsToNode } from '../observe/workload-health.js';
import { isPodOf, workloadTitle } from '../observe/workload-names.js';
import type { WayBack, WayBackSteps } from '../outcome.js';
import type { FailedWorkload } from '../record/failed-workload.js';

/**
 * A message is bounded, so it says where the lists are. The plugin replaces these words with its
 * command.
 */
export const seeExplain = "see the kubectl plugin's explain";

const sortedNodeNames = (nodes: readonly RolloutNode[]): readonly string[] =>
  nodes.map(({ name }) => name).sort();

/** Among `context.nodes`, one that keeps its slot has no marks. */
const membersOf = ({ context }: Observation): readonly RolloutNode[] => context.members ?? [];

/** The nodes that have the version, may have it, or will have it when they next take pods. */
function suspectNodes(observation: Observation): readonly RolloutNode[] {
  const isAffected = createAffectedNodeTest(observation.progress);
  return membersOf(observation).filter((member) => {
    if (isAffected(member.name) || own(observation.ill, member.name) !== undefined) return true;
    if (member.state === 'updating') return member.isUntouched !== true || !mayBeCanceled(member);
    return member.state !== 'waiting' && !observation.workloadHealth.isOld(member.name);
  });
}

/** Returns a function that says why deleting a pod would not bring it to an old node. */
function obstaclesIn(
  observation: Observation,
  suspects: readonly RolloutNode[],
): (pod: Pod) => string | undefined {
  const suspected = new Set(suspects);
  const old = membersOf(observation).filter((each) => !suspected.has(each));
  const hostsOf = indexHosts(() =>
    old.filter((each) => each.isReady && !each.marks.cordoned).map(({ node }) => node),
  );
  return (pod) => {
    if (belongsToNode(pod)) return 'its pods belong to their nodes';
    if (controllerOf(pod) === undefined) {
      return 'it has no controller, so deleting it would lose it';
    }
    if (old.length === 0) return 'the pool has no old node left';
    if (toleratesCordon(pod)) return 'its pods tolerate a cordon';
    return hostsOf(pod).length === 0
      ? 'no old node is ready and schedulable for its pods'
      : undefined;
  };
}

/** A pod that works stays: it may hold a quorum, or have its volume on that node. */
function planPodMove(
  observation: Observation,
  workload: FailedWorkload,
  suspects: readonly RolloutNode[],
) {
  const { podsOn, time } = observation.context;
  const hasToGo = (pod: Pod): boolean =>
    isActive(pod) && isPodOf(workload, pod) && hasProblem(pod, workload.trouble, time);
  const pods = inOrder(suspects.flatMap(({ name }) => podsOn(name).filter(hasToGo)));
  // A pod that is only slow may still be loading.
  const fails = (pod: Pod): boolean =>
    crashedWithin(pod, longestBackoff, time) || showsFailure(diagnosePod(pod, time, undefined)!);
  if (!pods.some(fails)) return undefined;
  return { workload, pods, obstacle: pods.map(obstaclesIn(observation, suspects)).find(Boolean) };
}

/** What a message says about the way back of one workload. */
export function wayBackAdvice(
  observation: Observation,
  workload: FailedWorkload,
): readonly string[] {
  const move = planPodMove(observation, workload, suspectNodes(observation));
  if (move === undefined) return [];
  if (move.obstacle !== undefined) {
    return [`it cannot go back to old nodes, because ${move.obstacle}`];
  }
  return [
    `to get it back onto old nodes, cordon all updated nodes and delete its failing pods (${seeExplain})`,
  ];
}

/** We would uncordon it after its update, unless the cordon has another owner by then. */
const hasCordonOfUpdate = (member: RolloutNode): boolean =>
  member.state === 'updating' &&
  member.marks.claim !== undefined &&
  member.marks.cordonOwner !== undefined &&
  !hasWayBackCordon(member);

const isUpdatedByManager = ({ state, selection, marks }: RolloutNode): boolean =>
  state === 'updating' && selection === 'handed-over' && marks.claim === undefined;

const isForeignCordon = (member: RolloutNode): boolean =>
  member.marks.cordoned &&
  !hasWayBackCordon(member) &&
  (member.state === 'done' || member.state === 'waiting');

const noteOn = (text: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${text}: ${names.join(', ')}`];

/**
 * What is left to do for all workloads that block the version. A cordon would hold up a fix
 * that is under way.
 */
export function wayBackSteps(observation: Observation): WayBackSteps | undefined {
  const unattended = observation.stops.filter(
    ({ unattendedSince }) => unattendedSince !== undefined,
  );
  if (unattended.length === 0) return undefined;
  const suspects = suspectNodes(observation);
  const moves = unattended.flatMap(
    (workload) => planPodMove(observation, workload, suspects) ?? [],
  );
  const pods = moves.flatMap((move) => (move.obstacle === undefined ? move.pods : []));
  // Nodes may join or return after the pods have left.
  const isInUse =
    suspects.some(hasWayBackCordon) && unattended.some(({ hasNewTarget }) => hasNewTarget !== true);
  const closing = pods.length > 0 || isInUse ? suspects : [];
  const open = closing.filter(
    (each) => !isUpdatedByManager(each) && (!each.marks.cordoned || hasCordonOfUpdate(each)),
  );
  return {
    cordon: sortedNodeNames(open),
    pods: pods.map((pod) => ({ namespace: pod.metadata?.namespace ?? '', name: nameOf(pod) })),
    notes: [
      ...moves.flatMap(({ workload, obstacle }) =>
        obstacle
          ? `${workloadTitle(workload)} cannot go back to old nodes, because ${obstacle}`
          : [],
      ),
      ...noteOn(
        'these pods are ready now, but have just crashed',
        pods.filter(isReady).map(podName),
      ),
      ...noteOn(
        'machine-controller-manager will uncordon these nodes, so look again then',
        sortedNodeNames(closing.filter(isUpdatedByManager)),
      ),
      ...noteOn(
        'someone else has cordoned these nodes, and has to uncordon them',
        sortedNodeNames(membersOf(observation).filter(isForeignCordon)),
      ),
    ],
  };
}

/** The undo is read from the nodes, so it outlasts the pods, the stop and the rollout. */
export function buildWayBack(
  nodes: readonly RolloutNode[],
  steps: WayBackSteps | undefined,
): WayBack | undefined {
  const { cordon = [], pods = [], notes = [] } = steps ?? {};
  const uncordon = [...cordon, ...sortedNodeNames(nodes.filter(hasWayBackCordon))].sort();
  if (uncordon.length + pods.length + notes.length === 0) return undefined;
  return { cordonOwner: wayBackOwner, cordon, pods, uncordon, notes };
}
