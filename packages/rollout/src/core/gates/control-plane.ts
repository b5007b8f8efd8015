// Protects the quorum of etcd: at most one control plane node is unavailable, whatever the limit.
// gardenlet does the same (gardener#15030). A node is checked before its start, its ready mark and
// its reboot. Setting a node aside does not bring its vote back, so that ends the wait for the node
// only if it no longer exists.
//
// A drained node waits for its peers without a timeout, and then continues regardless of windows,
// holds and pauses. A retry waits for them too, unless the retried node is down itself.
//
// Separate runs of `roll` or `runNodeRollout` count only the nodes that they already see as
// unavailable, so each can start on a control plane node at the same moment. In a Shoot, nothing
// checks a label `selected-for-update` that a user sets by hand.
import { marks, type Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import { conductedSince } from '../../node/other-programs.js';
import { blocked, type Blocker, derivedBlocker } from '../../objects/blocker.js';
import { isReady, nameOf, own } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { Starts } from '../outcome.js';
import type { ClusterFacts, ControlPlane, RolloutContext, StartContext } from '../types.js';
import type { ControlPlaneProblem } from './control-plane-members.js';
import {
  findTrackProblems,
  observeControlPlane,
  peerProblems,
  type Tracks,
} from './control-plane-state.js';

type ControlPlaneBlocker = Blocker<'CONTROL_PLANE' | 'TWO_ETCD_MEMBERS'>;

/**
 * Returns a function that says why a node must not start because of another control plane node. The
 * node's own state does not count, so that an update can repair it.
 *
 * @param tracks the tracked nodes of the pool
 * @param closedNodes the nodes of the pool whose turn has come, and that are closed to new pods
 */
export function controlPlaneGate(
  context: Pick<StartContext, 'controlPlane'> & Partial<Pick<StartContext, 'nodeNamed'>>,
  tracks: Tracks,
  closedNodes: readonly string[] = [],
): (node: Node) => ControlPlaneBlocker | undefined {
  const { controlPlane, nodeNamed } = context;
  if (controlPlane === undefined) return () => undefined;

  const trackProblems = findTrackProblems(tracks, (name) => controlPlane.has(name));
  const peers: Peers = { controlPlane, nodeNamed, trackProblems, closedNodes };
  return (node) => (isControlPlaneNode(node) ? startBlocker(peers, nameOf(node)) : undefined);
}

/**
 * Says why the control plane cannot spare a node that has its slot already. The nodes that start
 * with this plan count as unavailable.
 */
export function controlPlaneBlocker(
  rollout: RolloutContext,
  { node }: RolloutNode,
): ControlPlaneBlocker | undefined {
  if (!isControlPlaneNode(node)) return undefined;

  const controlPlane = rollout.controlPlane();
  const tracks = rollout.starts().progress?.tracked ?? [];
  const gate = controlPlaneGate({ controlPlane }, tracks);
  return gate(node);
}

/**
 * Says why the control plane cannot spare a node that a user is about to select.
 *
 * @param selectedWith the names of the other nodes that would start at the same time
 */
export function selectionQuorumBlocker(
  node: Node,
  cluster: Pick<ClusterFacts, 'nodes' | 'pods'>,
  selectedWith: readonly string[],
  now: string,
): ControlPlaneBlocker | undefined {
  const isOrderOpen = false;
  const controlPlane = observeControlPlane([{ node }], cluster, [], now, isOrderOpen);
  const blocker = controlPlaneGate({ controlPlane }, [])(node);

  const peer = selectedWith.find((name) => controlPlane?.has(name));
  return blocker ?? (peer === undefined ? undefined : peerGoesFirstBlocker(peer));
}

/** The observed control plane, and what the pool knows about its own nodes beyond that. */
interface Peers {
  readonly controlPlane: ControlPlane;
  readonly nodeNamed: StartContext['nodeNamed'] | undefined;
  readonly trackProblems: ReadonlyMap<string, ControlPlaneProblem>;
  readonly closedNodes: readonly string[];
}

function startBlocker(peers: Peers, name: string): ControlPlaneBlocker | undefined {
  const allNames = new Set([...peers.controlPlane.keys(), ...peers.trackProblems.keys()]);
  const peerNames = [...allNames].filter((other) => other !== name);

  for (const peer of peerNames) {
    const problem = findPeerProblem(peers, peer);
    if (problem !== undefined) return peerBlocker(peer, problem);
  }

  const outageBlocker = twoMembersBlocker(peers.controlPlane, name);
  if (outageBlocker !== undefined) return outageBlocker;

  // Two nodes that are both next must not wait for each other. The caller starts only one of them.
  if (isNext(peers, name)) return undefined;

  const nextPeer = peerNames.find((peer) => isNext(peers, peer));
  return nextPeer === undefined ? undefined : peerGoesFirstBlocker(nextPeer);
}

function findPeerProblem(peers: Peers, name: string): ControlPlaneProblem | undefined {
  const member = peers.nodeNamed?.(name);
  if (member?.state === 'failed') return peerProblems.failed;

  const observedProblem = peers.controlPlane.get(name)?.problem;
  if (observedProblem !== undefined) return observedProblem;

  if (member?.state === 'updating' || member?.mayHaveStarted === true) return peerProblems.updating;
  return peers.trackProblems.get(name);
}

/** Whether the node is about to start: it is selected, or closed to new pods for its turn. */
function isNext({ controlPlane, closedNodes }: Peers, name: string): boolean {
  return controlPlane.get(name)?.isSelected === true || closedNodes.includes(name);
}

/** Returns the blocker of a node that waits because it is the turn of the named one. */
export function peerGoesFirstBlocker(name: string): ControlPlaneBlocker {
  return peerBlocker(name, { cause: 'goes first' });
}

function peerBlocker(name: string, { cause, help }: ControlPlaneProblem): ControlPlaneBlocker {
  return blocked('CONTROL_PLANE', `control plane node ${name} ${cause}`, { help });
}

/**
 * If etcd has two members, it needs both for a majority. It also needs both of the remaining two if
 * the Node of a dead third member was deleted or has lost its role.
 */
function twoMembersBlocker(
  controlPlane: ControlPlane | undefined,
  name: string,
): ControlPlaneBlocker | undefined {
  const peer = controlPlane?.get(name)?.onlyEtcdPeer;
  if (peer === undefined) return undefined;

  const pair = [name, peer].sort().join(' and ');
  const cause = `${pair} are the only etcd members, so etcd stops while either is down`;
  const help = `add a third member, or accept the outage: annotate both nodes with ${marks.acceptEtcdOutage}=true`;
  return blocked('TWO_ETCD_MEMBERS', cause, { help });
}

/**
 * Keeps the workers, and the first control plane node that `admit` lets through. The other control
 * plane nodes cannot start, so they must not use up capacity that workers could have.
 */
export function keepOneControlPlaneNode<T>(
  items: readonly T[],
  nodeOf: (item: T) => Node,
  admit: (items: readonly T[]) => Iterable<T> = (all) => all,
): readonly T[] {
  const controlPlaneItems = items.filter((item) => isControlPlaneNode(nodeOf(item)));
  if (controlPlaneItems.length <= 1) return items;

  const [first] = admit(controlPlaneItems);
  return items.filter((item) => item === first || !controlPlaneItems.includes(item));
}

/**
 * Whether the node keeps its unused slot although other pools have just stored slots for control
 * plane nodes too. If all of them withdrew, they could collide again and again. So the first node
 * by name keeps its slot, unless a peer has any other problem.
 */
export function winsTie(controlPlane: ControlPlane, name: string): boolean {
  return [...controlPlane].every(([peer, { problem, isGranted }]) => {
    if (peer === name || problem === undefined) return true;
    return isGranted === true && peer > name;
  });
}

/**
 * Returns why a drained node does not get its ready mark: another control plane node has become
 * unavailable since its start, or etcd has only two members.
 *
 * @param mayBeVoting whether the node's etcd member may be up. If not, the update costs no vote.
 */
export function quorumBlocker(
  { controlPlane }: Pick<RolloutContext, 'controlPlane'>,
  { name, node }: RolloutNode,
  mayBeVoting = isReady(node),
): ControlPlaneBlocker | undefined {
  if (!isControlPlaneNode(node) || !mayBeVoting) return undefined;

  for (const [peer, { problem, isDraining }] of controlPlane() ?? []) {
    if (peer === name || problem === undefined) continue;

    // Of two nodes that are drained at the same time, the first by name goes on.
    const waitsForThisNode = isDraining === true && peer > name;
    if (!waitsForThisNode) return peerBlocker(peer, problem);
  }
  return twoMembersBlocker(controlPlane(), name);
}

/**
 * Returns the state of the agent's request to reboot, which an annotation stores:
 *
 * - `'asked'`: the agent has asked, and we have yet to note the time.
 * - a time: when we saw the request. The annotation is then `seen TIME`.
 * - undefined: the agent does not wait for permission.
 */
export function rebootRequest({ node }: Pick<RolloutNode, 'node'>): string | undefined {
  const annotation = node.metadata?.annotations?.[marks.reboot] ?? '';
  if (annotation === 'asked') return annotation;
  return /^seen (.+)/.exec(annotation)?.[1];
}

/**
 * Returns why a node whose agent has asked must not reboot yet. An update can take long, so what
 * was known about the peers at its start no longer counts.
 */
export function rebootBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): ControlPlaneBlocker | undefined {
  // The agent has asked, so the node's etcd member may be voting even if its kubelet is down.
  const mayBeVoting = true;
  const blocker = quorumBlocker(rollout, member, mayBeVoting) ?? staleLeaseBlocker(rollout, member);
  if (blocker === undefined) return undefined;

  return derivedBlocker(blocker.code, `${member.name} waits to reboot: ${blocker.cause}`, blocker);
}

/** Waits for a peer that is not known to have renewed its Lease since we saw the request. */
function staleLeaseBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): ControlPlaneBlocker | undefined {
  const names = [...(rollout.controlPlane()?.keys() ?? [])];
  const { heartbeats } = rollout.cluster;

  // A running kubelet creates its Lease again, so a missing Lease counts as silence. Only if no
  // control plane node has one do we rely on the Nodes alone.
  const areLeasesKnown = names.some((name) => own(heartbeats, name) !== undefined);
  if (!areLeasesKnown) return undefined;

  // While the request is still `asked`, it has no time, so every peer counts as silent.
  const requestSeenAt = parseTime(rebootRequest(member));
  const hasRenewedSinceRequest = (name: string): boolean => {
    const aliveAfter = parseTime(own(heartbeats, name)?.aliveAfter);
    if (requestSeenAt === undefined || aliveAfter === undefined) return false;
    return aliveAfter >= requestSeenAt;
  };
  const silentPeer = names.find((name) => name !== member.name && !hasRenewedSinceRequest(name));
  return silentPeer === undefined ? undefined : peerBlocker(silentPeer, peerProblems.silent);
}

/** Finds a node of the pool that waits for a user to accept an etcd outage, and says why. */
export function findEtcdOutageBlocker(
  { controlPlane, nodes }: RolloutContext,
  starts: Starts | undefined,
): Blocker | undefined {
  if (controlPlane() === undefined) return undefined;

  return nodes
    .map((member) => etcdOutageBlocker(controlPlane(), member) ?? starts?.skipped.get(member.name))
    .find(isEtcdOutageBlocker);
}

/**
 * Returns why a node that has started waits before its ready mark or its reboot, if the reason is
 * that no user has accepted the etcd outage.
 */
export function etcdOutageBlocker(
  controlPlane: ControlPlane | undefined,
  member: RolloutNode,
): ControlPlaneBlocker | undefined {
  if (controlPlane?.get(member.name)?.onlyEtcdPeer === undefined) return undefined;

  const wantsReboot = member.phase === 'Updating' && rebootRequest(member) !== undefined;
  if (!wantsReboot && !isBeingDrained(member)) return undefined;

  const mayBeVoting = wantsReboot || isReady(member.node);
  const blocker = quorumBlocker({ controlPlane: () => controlPlane }, member, mayBeVoting);
  return isEtcdOutageBlocker(blocker) ? blocker : undefined;
}

function isBeingDrained({ selection, node, phase }: RolloutNode): boolean {
  return selection === 'handed-over' ? conductedSince(node) !== undefined : phase === 'Draining';
}

/** Whether the blocker asks a user to accept an etcd outage. */
export function isEtcdOutageBlocker(blocker: Blocker | undefined): boolean {
  return blocker?.code === 'TWO_ETCD_MEMBERS';
}

/**
 * Lists the names of the cluster's control plane nodes, for a pool that has one of them.
 *
 * @throws Error if they are unknown. An empty list would let a node be claimed without a check of
 *   its peers, or reboot without asking.
 */
export function requireControlPlaneNodes(rollout: RolloutContext): readonly string[] {
  const controlPlane = rollout.controlPlane();
  if (controlPlane === undefined) throw new Error('the pool has no control plane node');
  return [...controlPlane.keys()];
}
