// etcd needs a majority of its members, so at most one control plane node is away, whatever the limit. gardenlet does the same
// (gardener#15030). Setting a node aside does not make it vote: only a node that no longer exists can be given up.
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { controlPlaneLabels, findCondition, isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { indexPods } from '../../drain/disruptions.js';
import { mirrorAnnotation } from '../../drain/pods.js';
import { conductedSince } from '../../node/other-programs.js';
import { isSilent } from '../../node/heartbeats.js';
import { holdBlocker } from '../../node/hold.js';
import { whyBeingRemoved } from '../../node/taints.js';
import { because, blocked } from '../../objects/blocker.js';
import { isReady, isTerminating, nameOf, own, parseJson, podName } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { RolloutProgress } from '../record/progress.js';
import { recordOf } from '../record/record.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { ClusterFacts, ControlPlane, ControlPlaneNode, RolloutContext, StartContext } from '../types.js';

type Trouble = NonNullable<ControlPlaneNode['trouble']>;
type Tracks = Iterable<Omit<NonNullable<RolloutProgress['tracked']>[number], 'baseline'>>;

const lasting = (cause: string, help: string): Trouble => ({ cause, help, isLasting: true });
const rolesOf = ({ metadata }: Node): string => controlPlaneLabels.filter((key) => metadata?.labels?.[key] !== undefined).join(' and ');
const remove = (node: Node): string => `if it has left the control plane, remove its label ${rolesOf(node)}`;

const updating: Trouble = { cause: 'is being updated' };
const unproven: Trouble = { cause: 'has not proved healthy since its update' };
const silent: Trouble = { cause: 'has not renewed its Lease', help: 'if this lasts, check its kubelet' };
const failed = lasting('has failed its update', 'fix the cause, then retry its update');
const lost = lasting('was lost in an update', 'bring it back, or remove its etcd member and set it aside as gone');

/**
 * The control plane nodes that a driver sees, each with what keeps it from serving. Undefined if the pool has none.
 *
 * @param slots the pool's nodes that have a slot in its record
 */
export function controlPlaneOf(
  members: readonly { readonly node: Node }[],
  { nodes, otherNodes = [], pods = [], otherPods = [], awayElsewhere = [], otherRecords = [], heartbeats }: ClusterFacts,
  slots: Iterable<string>,
  now: string,
): ControlPlane | undefined {
  if (!members.some(({ node }) => isControlPlaneNode(node))) return undefined;
  const byName = new Map([...otherNodes, ...nodes].filter(isControlPlaneNode).map((node) => [nameOf(node), node]));
  const records = otherRecords.flatMap((text) => recordOf(parseJson(text)) ?? []);
  const taken = new Set([...slots, ...awayElsewhere, ...records.flatMap(({ selected }) => Object.keys(selected))]);
  const tracks = records.flatMap(({ progress }) => progress?.tracked ?? []);
  const tracked = troubleOfTracks(tracks, (name) => byName.has(name));
  const podsOn = indexPods([...pods, ...otherPods].filter((pod) => byName.has(pod.spec?.nodeName ?? '') && componentOf(pod) !== undefined));
  const expectedOf = expectations([...byName.values()], podsOn);

  const found = new Map<string, ControlPlaneNode>([...tracked].map(([name, trouble]) => [name, { trouble }]));
  for (const [name, node] of byName) {
    const phase = conductedSince(node) === undefined ? decodeNode(node).phase : 'Draining';
    const inUpdate = phase === 'Failed' ? failed : holdsSlot(phase) || taken.has(name) ? updating : undefined;
    const silence = isSilent(heartbeats, name) ? silent : undefined;
    const trouble =
      inUpdate ?? troubleOfNode(node) ?? silence ?? troubleOfMember(node, podsOn(name), expectedOf(node)) ?? tracked.get(name);
    const isSelected = phase === 'Selected' && holdBlocker(node, now) === undefined;
    const isDraining = phase === 'Draining' && isReady(node);
    found.set(name, { trouble, isSelected, isGranted: taken.has(name) && !holdsSlot(phase), isDraining });
  }
  return new Map([...found].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function troubleOfNode(node: Node): Trouble | undefined {
  if (!isReady(node)) return lasting('is not ready', `repair it, or ${remove(node)}`);
  if (whyBeingRemoved(node) !== undefined) return { cause: 'is being removed' };
  return node.spec?.unschedulable === true ? lasting('is cordoned', `uncordon it, or ${remove(node)}`) : undefined;
}

const components = ['etcd', 'kube-apiserver'] as const;
/** k3s and RKE2 report the health of a node's etcd member in this condition (k3s, pkg/etcd/etcd.go). */
const voter = 'EtcdIsVoter';
const etcdRole = 'node-role.kubernetes.io/etcd';

/** A mirror pod is named after its manifest and its node: `etcd-NODE` with kubeadm, `etcd-main-NODE` with gardenadm. */
const componentOf = (pod: Pod): string | undefined =>
  pod.metadata?.annotations?.[mirrorAnnotation] === undefined ? undefined : components.find((each) => nameOf(pod).startsWith(`${each}-`));

/**
 * What one member shows is expected of all, so a missing pod does not pass for a cluster without such pods, as with k3s. Only the role
 * `etcd` makes a difference: k3s and RKE2 can run etcd and the API server on separate nodes.
 */
function expectations(members: readonly Node[], podsOn: (name: string) => readonly Pod[]) {
  const shown = members.flatMap((node) => [...podsOn(nameOf(node)).map(componentOf), findCondition(node, voter)?.type]);
  const runsEtcd = (node: Node): boolean => rolesOf(node).includes(etcdRole) || !members.some((each) => rolesOf(each).includes(etcdRole));
  return (node: Node) => shown.filter((each) => (each === 'kube-apiserver' ? rolesOf(node) !== etcdRole : runsEtcd(node)));
}

function troubleOfMember(node: Node, pods: readonly Pod[], expected: readonly (string | undefined)[]): Trouble | undefined {
  if (expected.includes(voter) && findCondition(node, voter)?.status !== 'True')
    return { cause: `does not have the condition ${voter}=True`, help: 'if this lasts, check its etcd member' };
  const [unready] = pods.flatMap((pod) => (isReady(pod) && !isTerminating(pod) ? [] : podName(pod))).sort();
  if (unready !== undefined) return { cause: `has the pod ${unready}, which is not ready`, help: 'if this lasts, check that pod' };
  const missing = components.find((each) => expected.includes(each) && !pods.some((pod) => componentOf(pod) === each));
  if (missing === undefined) return undefined;
  return { cause: `has no ${missing} pod, unlike other control plane nodes`, help: `if this lasts, check its kubelet, or ${remove(node)}` };
}

/** Only its track remembers that a node which no longer exists belonged to the control plane. */
function troubleOfTracks(tracks: Tracks, exists: (name: string) => boolean): ReadonlyMap<string, Trouble> {
  const found = new Map<string, Trouble>();
  for (const { name, state, isControlPlane } of tracks) {
    if (state === 'back' || state === 'waiting') continue;
    if (!exists(name)) {
      if (isControlPlane === true) found.set(name, lost);
    } else if (state !== 'unhealthy') found.set(name, state === 'updating' ? updating : unproven);
  }
  return found;
}

/** The exported types list only the codes that they began with, because widening them would break exhaustive switches. */
const waitingFor = (name: string, { cause, help }: Trouble) =>
  blocked('CONTROL_PLANE', `control plane node ${name} ${cause}`, { help }) as unknown as BlockerOfPolicy;

/**
 * Why a node must not start because of another control plane node. The node's own state does not count, so its repair can go on.
 *
 * @param tracks those of the node's pool
 * @param turns the nodes of that pool that are closed to new pods
 */
export function controlPlaneGate(
  { controlPlane, nodeNamed }: Pick<StartContext, 'controlPlane'> & Partial<Pick<StartContext, 'nodeNamed'>>,
  tracks: Tracks,
  turns: readonly string[] = [],
): (node: Node) => BlockerOfPolicy | undefined {
  if (controlPlane === undefined) return () => undefined;
  const tracked = troubleOfTracks(tracks, (name) => controlPlane.has(name));
  const troubleOf = (name: string): Trouble | undefined => {
    const { state, isPending } = nodeNamed?.(name) ?? {};
    const inUpdate = state === 'updating' || isPending === true ? updating : undefined;
    return state === 'failed' ? failed : (controlPlane.get(name)?.trouble ?? inUpdate ?? tracked.get(name));
  };
  const isNext = (name: string): boolean => controlPlane.get(name)?.isSelected === true || turns.includes(name);
  return (node) => {
    if (!isControlPlaneNode(node)) return undefined;
    const others = [...new Set([...controlPlane.keys(), ...tracked.keys()])].filter((name) => name !== nameOf(node));
    const away = others.find((name) => troubleOf(name) !== undefined);
    if (away !== undefined) return waitingFor(away, troubleOf(away)!);
    // Two nodes that are both next must not wait for each other. The caller starts only one.
    const next = isNext(nameOf(node)) ? undefined : others.find(isNext);
    return next === undefined ? undefined : goesFirst(next);
  };
}

/**
 * Why a drained node does not get its ready mark: another control plane node has gone away since its start. A node that is down itself takes
 * no vote away. Of two that are drained at once, the first by name goes.
 */
export function quorumBlocker(
  { controlPlane }: RolloutContext,
  { name, node }: RolloutNode,
  isUp = isReady(node),
): BlockerOfPolicy | undefined {
  if (!isControlPlaneNode(node) || !isUp) return undefined;
  for (const [other, { trouble, isDraining }] of controlPlane() ?? [])
    if (other !== name && trouble !== undefined && !(isDraining === true && other > name)) return waitingFor(other, trouble);
  return undefined;
}

/** When we saw the agent's request to reboot, or `asked` before that. Undefined unless the agent waits for an answer. */
export function rebootRequest({ node }: Pick<RolloutNode, 'node'>): string | undefined {
  const note = node.metadata?.annotations?.[marks.reboot] ?? '';
  return note === 'asked' ? note : /^seen (.+)/.exec(note)?.[1];
}

/** Why a node that has asked must not reboot yet. An update can take long, so what was known at its start no longer counts. */
export function rebootBlocker(rollout: RolloutContext, each: RolloutNode): BlockerOfPolicy | undefined {
  const [members, { heartbeats }] = [[...(rollout.controlPlane()?.keys() ?? [])], rollout.cluster];
  const isUnheard = (name: string): boolean =>
    name !== each.name && !(Date.parse(own(heartbeats, name)?.aliveAfter ?? '') >= Date.parse(rebootRequest(each) ?? ''));
  // A living kubelet creates its Lease again. Only where no member has one do the Nodes have to do.
  const unheard = members.some((name) => own(heartbeats, name) !== undefined) ? members.find(isUnheard) : undefined;
  // Its agent has asked, so its etcd may be voting even if its kubelet is down.
  const found = quorumBlocker(rollout, each, true) ?? (unheard === undefined ? undefined : waitingFor(unheard, silent));
  return found && because(found.code, `${each.name} waits to reboot: ${found.cause}`, found);
}

/** Pools that store a slot at the same moment could all withdraw it and meet again for ever. So the first node by name keeps its own. */
export const winsTie = (controlPlane: ControlPlane, name: string): boolean =>
  [...controlPlane].every(
    ([other, { trouble, isGranted }]) => other === name || trouble === undefined || (isGranted === true && other > name),
  );

export const goesFirst = (name: string): BlockerOfPolicy => waitingFor(name, { cause: 'goes first' });

/** The workers, and the first control plane node that `admit` lets through. The others must not use up room that workers could have. */
export function oneControlPlaneNode<T>(
  items: readonly T[],
  nodeOf: (item: T) => Node,
  admit: (items: readonly T[]) => Iterable<T> = (all) => all,
): readonly T[] {
  const found = items.filter((each) => isControlPlaneNode(nodeOf(each)));
  if (found.length <= 1) return items;
  const [first] = admit(found);
  return items.filter((each) => each === first || !found.includes(each));
}
