// etcd needs a majority of its members, so at most one control plane node is unavailable, whatever
// the limit. gardenlet does the same (gardener#15030). Setting a node aside does not bring its vote
// back. It ends the wait for that node only if the node no longer exists.
import { marks, type Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { indexPods } from '../../drain/pods.js';
import { conductedSince } from '../../node/other-programs.js';
import { isSilent } from '../../node/heartbeats.js';
import { holdBlocker } from '../../node/hold.js';
import { whyBeingRemoved } from '../../node/taints.js';
import { because, blocked, type Blocker } from '../../objects/blocker.js';
import { isReady, nameOf, own, parseJson } from '../../objects/helpers.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import type { RolloutProgress } from '../record/progress.js';
import { readPoolRecord } from '../record/record.js';
import type { BlockerOfPolicy, Starts } from '../outcome.js';
import type {
  ClusterFacts,
  ControlPlane,
  ControlPlaneNode,
  RolloutContext,
  StartContext,
} from '../types.js';
import {
  identifyComponent,
  etcdPair,
  expectations,
  removalAdvice,
  findMemberProblem,
} from './control-plane-members.js';

type ControlPlaneProblem = NonNullable<ControlPlaneNode['problem']>;
type Tracks = Iterable<Omit<NonNullable<RolloutProgress['tracked']>[number], 'baseline'>>;

const permanentProblem = (cause: string, help: string): ControlPlaneProblem => ({
  cause,
  help,
  isPermanent: true,
});

const updating: ControlPlaneProblem = { cause: 'is being updated' };
const notYetHealthy: ControlPlaneProblem = { cause: 'has not proved healthy since its update' };
const silent: ControlPlaneProblem = {
  cause: 'has not renewed its Lease',
  help: 'if this lasts, check its kubelet',
};
const failed = permanentProblem('has failed its update', 'fix the cause, then retry its update');
const lost = permanentProblem(
  'was lost in an update',
  'bring it back, or replace its etcd member and set it aside as gone',
);

/**
 * The control plane nodes that a driver sees, each with what keeps it from serving. Undefined if
 * the pool has none.
 *
 * @param slots the pool's nodes that have a slot in its record
 * @param isOrderOpen neither a Kubernetes version nor the caller's comparator says whether workers
 *   go first
 */
export function observeControlPlane(
  members: readonly Pick<RolloutNode, 'node' | 'selection'>[],
  {
    nodes,
    otherNodes = [],
    pods = [],
    otherPods = [],
    awayElsewhere = [],
    otherRecords = [],
    heartbeats,
  }: ClusterFacts,
  slots: Iterable<string>,
  now: string,
  isOrderOpen: boolean,
): ControlPlane | undefined {
  if (!members.some(({ node }) => isControlPlaneNode(node))) return undefined;
  const byName = new Map(
    [...otherNodes, ...nodes].filter(isControlPlaneNode).map((node) => [nameOf(node), node]),
  );
  const records = otherRecords.flatMap((text) => readPoolRecord(parseJson(text)) ?? []);
  const taken = new Set([
    ...slots,
    ...awayElsewhere,
    ...records.flatMap(({ selected }) => Object.keys(selected)),
  ]);
  const tracks = records.flatMap(({ progress }) => progress?.tracked ?? []);
  const tracked = findTrackProblems(tracks, (name) => byName.has(name));
  const podsOn = indexPods(
    [...pods, ...otherPods].filter(
      (pod) => byName.has(pod.spec?.nodeName ?? '') && identifyComponent(pod) !== undefined,
    ),
  );
  const expectedSigns = expectations([...byName.values()], podsOn);
  const pair = etcdPair([...byName.values()], podsOn, expectedSigns);
  const manual = new Set(members.filter(hasManualSelection).map(({ node }) => nameOf(node)));
  const goesLast = isOrderOpen && byName.size === 1;

  const controlPlane = new Map<string, ControlPlaneNode>(
    [...tracked].map(([name, problem]) => [name, { problem }]),
  );
  for (const [name, node] of byName) {
    const phase = conductedSince(node) === undefined ? decodeNode(node).phase : 'Draining';
    let inUpdate: ControlPlaneProblem | undefined;
    if (phase === 'Failed') inUpdate = failed;
    else if (holdsSlot(phase) || taken.has(name)) inUpdate = updating;
    const silence = isSilent(heartbeats, name) ? silent : undefined;
    const problem =
      inUpdate ??
      findNodeProblem(node) ??
      silence ??
      findMemberProblem(node, podsOn(name), expectedSigns(node)) ??
      tracked.get(name);
    const isSelected = phase === 'Selected' && holdBlocker(node, now) === undefined;
    const isDraining = phase === 'Draining' && isReady(node);
    // In a manual pool no node starts until a user has selected it.
    const isAgreed =
      manual.has(name) || node.metadata?.annotations?.[marks.acceptEtcdOutage] === 'true';
    const onlyEtcdPeer =
      pair.includes(name) && !isAgreed ? pair.find((other) => other !== name) : undefined;
    controlPlane.set(name, {
      problem,
      isSelected,
      isGranted: taken.has(name) && !holdsSlot(phase),
      isDraining,
      onlyEtcdPeer,
      goesLast,
    });
  }
  return new Map([...controlPlane].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function findNodeProblem(node: Node): ControlPlaneProblem | undefined {
  if (!isReady(node)) {
    return permanentProblem('is not ready', `repair it, or ${removalAdvice(node)}`);
  }
  if (whyBeingRemoved(node) !== undefined) return { cause: 'is being removed' };
  return node.spec?.unschedulable === true
    ? permanentProblem('is cordoned', `uncordon it, or ${removalAdvice(node)}`)
    : undefined;
}

/** Only its track remembers that a node which no longer exists belonged to the control plane. */
function findTrackProblems(
  tracks: Tracks,
  exists: (name: string) => boolean,
): ReadonlyMap<string, ControlPlaneProblem> {
  const problems = new Map<string, ControlPlaneProblem>();
  for (const { name, state, isControlPlane } of tracks) {
    if (state === 'back' || state === 'waiting') continue;
    if (!exists(name)) {
      if (isControlPlane === true) problems.set(name, lost);
    } else if (state !== 'unhealthy') {
      problems.set(name, state === 'updating' ? updating : notYetHealthy);
    }
  }
  return problems;
}

/**
 * The exported types list only the codes that they began with, because widening them would break
 * exhaustive switches.
 */
const peerBlocker = (name: string, { cause, help }: ControlPlaneProblem) =>
  blocked('CONTROL_PLANE', `control plane node ${name} ${cause}`, {
    help,
  }) as unknown as BlockerOfPolicy;

/**
 * Two members are both needed for a majority. So are two of three, if the Node of a dead third was
 * deleted or has lost its role.
 */
function twoMembersBlocker(
  controlPlane: ControlPlane | undefined,
  name: string,
): BlockerOfPolicy | undefined {
  const peer = controlPlane?.get(name)?.onlyEtcdPeer;
  if (peer === undefined) return undefined;
  const cause = `${[name, peer].sort().join(' and ')} are the only etcd members, so etcd stops while either is down`;
  const help = `add a third member, or accept the outage: annotate both nodes with ${marks.acceptEtcdOutage}=true`;
  return blocked('TWO_ETCD_MEMBERS', cause, { help }) as unknown as BlockerOfPolicy;
}

export const needsAgreement = (blocker: Blocker | undefined): boolean =>
  blocker?.code === 'TWO_ETCD_MEMBERS';

/**
 * Why a node must not start because of another control plane node. The node's own state does not
 * count, so its repair can go on.
 *
 * @param tracks those of the node's pool
 * @param turns the nodes of that pool that are closed to new pods
 */
export function controlPlaneGate(
  {
    controlPlane,
    nodeNamed,
  }: Pick<StartContext, 'controlPlane'> & Partial<Pick<StartContext, 'nodeNamed'>>,
  tracks: Tracks,
  turns: readonly string[] = [],
): (node: Node) => BlockerOfPolicy | undefined {
  if (controlPlane === undefined) return () => undefined;
  const tracked = findTrackProblems(tracks, (name) => controlPlane.has(name));
  const findProblem = (name: string): ControlPlaneProblem | undefined => {
    const { state, isPending } = nodeNamed?.(name) ?? {};
    const inUpdate = state === 'updating' || isPending === true ? updating : undefined;
    return state === 'failed'
      ? failed
      : (controlPlane.get(name)?.problem ?? inUpdate ?? tracked.get(name));
  };
  const isNext = (name: string): boolean =>
    controlPlane.get(name)?.isSelected === true || turns.includes(name);
  return (node) => {
    if (!isControlPlaneNode(node)) return undefined;
    const others = [...new Set([...controlPlane.keys(), ...tracked.keys()])].filter(
      (name) => name !== nameOf(node),
    );
    const unavailablePeer = others.find((name) => findProblem(name) !== undefined);
    if (unavailablePeer !== undefined) {
      return peerBlocker(unavailablePeer, findProblem(unavailablePeer)!);
    }
    // Two nodes that are both next must not wait for each other. The caller starts only one.
    const next = isNext(nameOf(node)) ? undefined : others.find(isNext);
    return (
      twoMembersBlocker(controlPlane, nameOf(node)) ??
      (next === undefined ? undefined : goesFirst(next))
    );
  };
}

/**
 * Why a drained node does not get its ready mark: another control plane node has become unavailable
 * since its start. A node that is down itself takes no vote away. Of two that are drained at once,
 * the first by name goes.
 */
export function quorumBlocker(
  { controlPlane }: Pick<RolloutContext, 'controlPlane'>,
  { name, node }: RolloutNode,
  isUp = isReady(node),
): BlockerOfPolicy | undefined {
  if (!isControlPlaneNode(node) || !isUp) return undefined;
  for (const [other, { problem, isDraining }] of controlPlane() ?? []) {
    if (other !== name && problem !== undefined && !(isDraining === true && other > name)) {
      return peerBlocker(other, problem);
    }
  }
  return twoMembersBlocker(controlPlane(), name);
}

/**
 * Why a node that has started stops before its ready mark or its reboot, if only a user can end
 * that.
 */
export function agreementBlocker(
  controlPlane: ControlPlane | undefined,
  member: RolloutNode,
): BlockerOfPolicy | undefined {
  if (controlPlane?.get(member.name)?.onlyEtcdPeer === undefined) return undefined;
  const wantsReboot = member.phase === 'Updating' && rebootRequest(member) !== undefined;
  const isDraining =
    member.selection === 'handed-over'
      ? conductedSince(member.node) !== undefined
      : member.phase === 'Draining';
  if (!wantsReboot && !isDraining) return undefined;
  const blocker = quorumBlocker(
    { controlPlane: () => controlPlane },
    member,
    wantsReboot || isReady(member.node),
  );
  return needsAgreement(blocker) ? blocker : undefined;
}

/** The agreement that a node of the pool waits for, before or after its start. */
export function awaitedAgreement(
  { controlPlane, nodes }: RolloutContext,
  starts: Starts | undefined,
): BlockerOfPolicy | undefined {
  if (controlPlane() === undefined) return undefined;
  return nodes
    .map((each) => agreementBlocker(controlPlane(), each) ?? starts?.skipped.get(each.name))
    .find(needsAgreement);
}

/**
 * When we saw the agent's request to reboot, or `asked` before that. Undefined unless the agent
 * waits for permission.
 */
export function rebootRequest({ node }: Pick<RolloutNode, 'node'>): string | undefined {
  const note = node.metadata?.annotations?.[marks.reboot] ?? '';
  return note === 'asked' ? note : /^seen (.+)/.exec(note)?.[1];
}

/**
 * Why a node that has asked must not reboot yet. An update can take long, so what was known at its
 * start no longer counts.
 */
export function rebootBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): BlockerOfPolicy | undefined {
  const members = [...(rollout.controlPlane()?.keys() ?? [])];
  const { heartbeats } = rollout.cluster;
  const lacksFreshHeartbeat = (name: string): boolean =>
    name !== member.name &&
    !(
      Date.parse(own(heartbeats, name)?.aliveAfter ?? '') >= Date.parse(rebootRequest(member) ?? '')
    );
  // A living kubelet creates its Lease again. Only where no member has one do the Nodes have to do.
  const silentPeer = members.some((name) => own(heartbeats, name) !== undefined)
    ? members.find(lacksFreshHeartbeat)
    : undefined;
  // Its agent has asked, so its etcd may be voting even if its kubelet is down.
  const blocker =
    quorumBlocker(rollout, member, true) ??
    (silentPeer === undefined ? undefined : peerBlocker(silentPeer, silent));
  return (
    blocker && because(blocker.code, `${member.name} waits to reboot: ${blocker.cause}`, blocker)
  );
}

/**
 * Pools that store a slot at the same moment could all withdraw it and meet again for ever. So the
 * first node by name keeps its own.
 */
export const winsTie = (controlPlane: ControlPlane, name: string): boolean =>
  [...controlPlane].every(
    ([other, { problem, isGranted }]) =>
      other === name || problem === undefined || (isGranted === true && other > name),
  );

export const goesFirst = (name: string): BlockerOfPolicy =>
  peerBlocker(name, { cause: 'goes first' });

/**
 * The workers, and the first control plane node that `admit` lets through. The others must not use
 * up capacity that workers could have.
 */
export function oneControlPlaneNode<T>(
  items: readonly T[],
  nodeOf: (item: T) => Node,
  admit: (items: readonly T[]) => Iterable<T> = (all) => all,
): readonly T[] {
  const controlPlaneItems = items.filter((each) => isControlPlaneNode(nodeOf(each)));
  if (controlPlaneItems.length <= 1) return items;
  const [first] = admit(controlPlaneItems);
  return items.filter((each) => each === first || !controlPlaneItems.includes(each));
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
