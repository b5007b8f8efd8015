// Describes the control plane nodes of all pools as their peers see them: which of them is
// unavailable and why, and which is about to go down. `control-plane.ts` decides on that basis.
import { marks, type Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import type { Phase } from '@gardener-inplace/node-state';
import { decodeNode, holdsSlot } from '@gardener-inplace/node-state/internal';
import { type Heartbeats, isSilent } from '../../node/heartbeats.js';
import { holdBlocker } from '../../node/hold.js';
import { conductedSince } from '../../node/other-programs.js';
import { whyBeingRemoved } from '../../node/taints.js';
import { isReady, nameOf, parseJson } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { Track } from '../record/track.js';
import { type PoolRecord, readPoolRecord } from '../record/record.js';
import type { ClusterFacts, ControlPlane, ControlPlaneNode } from '../types.js';
import {
  type ControlPlaneMember,
  type ControlPlaneProblem,
  findEtcdPair,
  findMemberProblem,
  observeMembers,
  removalAdvice,
} from './control-plane-members.js';

/** The problems whose messages are the same for every node. */
export const peerProblems = {
  updating: { cause: 'is being updated' },
  notYetHealthy: { cause: 'has not proved healthy since its update' },
  silent: { cause: 'has not renewed its Lease', help: 'if this lasts, check its kubelet' },
  failed: permanentProblem('has failed its update', 'fix the cause, then retry its update'),
  lost: permanentProblem(
    'was lost in an update',
    'bring it back, or replace its etcd member and set it aside as gone',
  ),
} as const satisfies Record<string, ControlPlaneProblem>;

function permanentProblem(cause: string, help: string): ControlPlaneProblem {
  return { cause, help, isPermanent: true };
}

/** What is known beyond the objects of one control plane node. */
interface SharedFacts {
  readonly now: string;
  readonly heartbeats: Heartbeats | undefined;
  /** The nodes that have a slot in any pool. */
  readonly slotHolders: ReadonlySet<string>;
  /** The problems of the nodes that the records of other pools track. */
  readonly trackProblems: ReadonlyMap<string, ControlPlaneProblem>;
  /** The names of the etcd members if there are exactly two. Otherwise empty. */
  readonly etcdPair: readonly string[];
  /** There is only one control plane node, and the workers of its pool go first. */
  readonly goesLast: boolean;
}

/**
 * Describes all control plane nodes, including those that other pools have lost in an update.
 * Returns undefined if the pool itself has none.
 *
 * @param slots the pool's nodes that have a slot in its record
 * @param isOrderOpen neither a Kubernetes version nor the caller's comparator says whether workers
 *   go first
 */
export function observeControlPlane(
  poolNodes: readonly Pick<RolloutNode, 'node'>[],
  cluster: ClusterFacts,
  slots: Iterable<string>,
  now: string,
  isOrderOpen: boolean,
): ControlPlane | undefined {
  if (!poolNodes.some(({ node }) => isControlPlaneNode(node))) return undefined;

  const nodesByName = indexControlPlaneNodes(cluster);
  const pods = [...(cluster.pods ?? []), ...(cluster.otherPods ?? [])];
  const members = observeMembers([...nodesByName.values()], pods);

  const otherRecords = readOtherRecords(cluster);
  const otherTracks = otherRecords.flatMap(({ progress }) => progress?.tracked ?? []);
  const facts: SharedFacts = {
    now,
    heartbeats: cluster.heartbeats,
    slotHolders: new Set([
      ...slots,
      ...(cluster.awayElsewhere ?? []),
      ...otherRecords.flatMap(({ selected }) => Object.keys(selected)),
    ]),
    trackProblems: findTrackProblems(otherTracks, (name) => nodesByName.has(name)),
    etcdPair: findEtcdPair(members),
    goesLast: isOrderOpen && members.length === 1,
  };

  // A node that no longer exists has only the problem from its track.
  const controlPlane = new Map<string, ControlPlaneNode>();
  for (const [name, problem] of facts.trackProblems) controlPlane.set(name, { problem });
  for (const member of members) controlPlane.set(nameOf(member.node), describeNode(member, facts));

  return new Map([...controlPlane].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function indexControlPlaneNodes({ nodes, otherNodes = [] }: ClusterFacts): Map<string, Node> {
  const controlPlaneNodes = [...otherNodes, ...nodes].filter(isControlPlaneNode);
  return new Map(controlPlaneNodes.map((node) => [nameOf(node), node]));
}

/** A record that cannot be read is left out. */
function readOtherRecords({ otherRecords = [] }: ClusterFacts): readonly PoolRecord[] {
  return otherRecords
    .map((text) => readPoolRecord(parseJson(text)))
    .filter((record) => record !== undefined);
}

/** Tracked nodes, in their stored form or unpacked. */
export type Tracks = Iterable<Omit<Track, 'baseline'>>;

/**
 * Returns the problems that the tracks of control plane nodes show, by node name.
 *
 * @param isKnown whether a control plane node of this name is known
 */
export function findTrackProblems(
  tracks: Tracks,
  isKnown: (name: string) => boolean,
): ReadonlyMap<string, ControlPlaneProblem> {
  const problems = new Map<string, ControlPlaneProblem>();
  for (const { name, state, isControlPlane } of tracks) {
    // `back`: updated and Ready. `waiting`: in line for another update.
    if (state === 'back' || state === 'waiting') continue;

    if (!isKnown(name)) {
      // Only its track remembers that a node which no longer exists belonged to the control plane.
      if (isControlPlane === true) problems.set(name, peerProblems.lost);
    } else if (state === 'updating') {
      problems.set(name, peerProblems.updating);
    } else if (state !== 'unhealthy') {
      // The node is degraded, has yet to pass its checks, or was lost and exists again. An
      // `unhealthy` one has finished its update, so `findProblem` judges it by its present state.
      problems.set(name, peerProblems.notYetHealthy);
    }
  }
  return problems;
}

function describeNode(member: ControlPlaneMember, facts: SharedFacts): ControlPlaneNode {
  const { node } = member;

  // A conductor writes no claim, so the marks do not show its drain.
  const phase = conductedSince(node) === undefined ? decodeNode(node).phase : 'Draining';
  return {
    problem: findProblem(member, phase, facts),
    isSelected: phase === 'Selected' && holdBlocker(node, facts.now) === undefined,
    isGranted: facts.slotHolders.has(nameOf(node)) && !holdsSlot(phase),
    isDraining: phase === 'Draining' && isReady(node),
    onlyEtcdPeer: hasAcceptedOutage(node) ? undefined : findOnlyEtcdPeer(node, facts),
    goesLast: facts.goesLast,
  };
}

/** An update comes first, because it explains most of the other problems. */
function findProblem(
  member: ControlPlaneMember,
  phase: Phase,
  facts: SharedFacts,
): ControlPlaneProblem | undefined {
  const { node } = member;
  const name = nameOf(node);

  if (phase === 'Failed') return peerProblems.failed;
  if (holdsSlot(phase) || facts.slotHolders.has(name)) return peerProblems.updating;

  if (!isReady(node)) {
    return permanentProblem('is not ready', `repair it, or ${removalAdvice(node)}`);
  }
  if (whyBeingRemoved(node) !== undefined) return { cause: 'is being removed' };
  if (node.spec?.unschedulable === true) {
    return permanentProblem('is cordoned', `uncordon it, or ${removalAdvice(node)}`);
  }
  if (isSilent(facts.heartbeats, name)) return peerProblems.silent;

  return findMemberProblem(member) ?? facts.trackProblems.get(name);
}

/**
 * Whether a user has agreed that etcd stops while this node is down. Selecting the node does not
 * say that: a user who approves all nodes may not know which of them run etcd.
 */
function hasAcceptedOutage(node: Node): boolean {
  return node.metadata?.annotations?.[marks.acceptEtcdOutage] === 'true';
}

function findOnlyEtcdPeer(node: Node, { etcdPair }: SharedFacts): string | undefined {
  const name = nameOf(node);
  return etcdPair.includes(name) ? etcdPair.find((other) => other !== name) : undefined;
}
