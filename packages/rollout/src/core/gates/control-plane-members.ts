// Judges etcd and the API server on control plane nodes. The planner does not talk to either, so it
// goes by what the cluster shows: mirror pods, role labels and a node condition.
import type { Node, Pod } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { controlPlaneLabels } from '@gardener-inplace/api/internal';
import { indexPods, mirrorAnnotation } from '../../drain/pods.js';
import { isReady, isTerminating, nameOf, podName } from '../../objects/helpers.js';
import type { ControlPlaneNode } from '../types.js';

/** Why a control plane node keeps the others from going down. */
export type ControlPlaneProblem = NonNullable<ControlPlaneNode['problem']>;

const components = ['etcd', 'kube-apiserver'] as const;
type Component = (typeof components)[number];

/** k3s and RKE2 report the health of a node's etcd member in this condition (pkg/etcd/etcd.go). */
const voterCondition = 'EtcdIsVoter';
const etcdRole = 'node-role.kubernetes.io/etcd';

/** What shows that a node runs etcd or the API server: a mirror pod, or the condition. */
type Sign = Component | typeof voterCondition;

/** What a control plane node shows of etcd and the API server. */
export interface ControlPlaneMember {
  readonly node: Node;
  /** The mirror pods of etcd and the API server. */
  readonly pods: readonly Pod[];
  readonly signs: readonly Sign[];
  /** What the node should show, judging by all control plane nodes. */
  readonly expectedSigns: readonly Sign[];
}

/**
 * Observes the control plane nodes of a cluster. What one of them shows is expected of all. That
 * distinguishes a missing pod from a cluster that has no such pods, such as one that runs k3s.
 */
export function observeMembers(
  nodes: readonly Node[],
  pods: readonly Pod[],
): readonly ControlPlaneMember[] {
  const names = new Set(nodes.map(nameOf));
  const componentPodsOn = indexPods(
    pods.filter(
      (pod) => names.has(pod.spec?.nodeName ?? '') && identifyComponent(pod) !== undefined,
    ),
  );
  const members = nodes.map((node) => {
    const componentPods = componentPodsOn(nameOf(node));
    return { node, pods: componentPods, signs: listSigns(node, componentPods) };
  });

  const allSigns = [...new Set(members.flatMap(({ signs }) => signs))];
  const isEtcdRoleInUse = nodes.some(hasEtcdRole);
  return members.map((member) => ({
    ...member,
    expectedSigns: allSigns.filter((sign) => fitsRoles(sign, member.node, isEtcdRoleInUse)),
  }));
}

/**
 * A mirror pod is named after its manifest and its node: `etcd-NODE` with kubeadm, `etcd-main-NODE`
 * with gardenadm.
 */
function identifyComponent(pod: Pod): Component | undefined {
  if (pod.metadata?.annotations?.[mirrorAnnotation] === undefined) return undefined;
  return components.find((component) => nameOf(pod).startsWith(`${component}-`));
}

function listSigns(node: Node, pods: readonly Pod[]): readonly Sign[] {
  const signs: Sign[] = pods.map(identifyComponent).filter((sign) => sign !== undefined);
  if (findCondition(node, voterCondition) !== undefined) signs.push(voterCondition);
  return signs;
}

/**
 * Whether a node with these roles should show the sign. Only the role `etcd` makes a difference,
 * because k3s and RKE2 can run etcd and the API server on separate nodes.
 */
function fitsRoles(sign: Sign, node: Node, isEtcdRoleInUse: boolean): boolean {
  if (isSignOfEtcd(sign)) return hasEtcdRole(node) || !isEtcdRoleInUse;

  const runsOnlyEtcd = hasEtcdRole(node) && roleLabelsOf(node).length === 1;
  return !runsOnlyEtcd;
}

const isSignOfEtcd = (sign: Sign): boolean => sign === 'etcd' || sign === voterCondition;

const hasEtcdRole = (node: Node): boolean => roleLabelsOf(node).includes(etcdRole);

const roleLabelsOf = ({ metadata }: Node): readonly string[] =>
  controlPlaneLabels.filter((key) => metadata?.labels?.[key] !== undefined);

/** Returns the names of the etcd members if there are exactly two, and otherwise no names. */
export function findEtcdPair(members: readonly ControlPlaneMember[]): readonly string[] {
  const etcdMembers = members.filter(runsEtcd);
  if (etcdMembers.length !== 2) return [];

  // A third node that should run etcd counts too, because its pod may be missing for a moment.
  const hasThird = members.some((member) => !runsEtcd(member) && shouldRunEtcd(member));
  return hasThird ? [] : etcdMembers.map(({ node }) => nameOf(node));
}

function runsEtcd(member: ControlPlaneMember): boolean {
  if (hasEtcdRole(member.node)) return true;

  const isNoVoter = findCondition(member.node, voterCondition)?.status === 'False';
  const hasLeftEtcd = isNoVoter && !shouldRunEtcd(member);
  return member.signs.some(isSignOfEtcd) && !hasLeftEtcd;
}

function shouldRunEtcd({ expectedSigns }: ControlPlaneMember): boolean {
  return expectedSigns.some(isSignOfEtcd);
}

/** Returns what is wrong with the node's etcd member or API server, if anything. */
export function findMemberProblem(member: ControlPlaneMember): ControlPlaneProblem | undefined {
  const { node, pods, signs, expectedSigns } = member;

  const isVoter = findCondition(node, voterCondition)?.status === 'True';
  if (expectedSigns.includes(voterCondition) && !isVoter) {
    return {
      cause: `does not have the condition ${voterCondition}=True`,
      help: 'if this lasts, check its etcd member',
    };
  }

  const [unreadyPod] = pods
    .filter((pod) => !isReady(pod) || isTerminating(pod))
    .map(podName)
    .sort();
  if (unreadyPod !== undefined) {
    return {
      cause: `has the pod ${unreadyPod}, which is not ready`,
      help: 'if this lasts, check that pod',
    };
  }

  const missingComponent = components.find(
    (component) => expectedSigns.includes(component) && !signs.includes(component),
  );
  if (missingComponent === undefined) return undefined;
  return {
    cause: `has no ${missingComponent} pod, unlike other control plane nodes`,
    help: `if this lasts, check its kubelet, or ${removalAdvice(node)}`,
  };
}

/**
 * Says how to replace a control plane node. Removing its labels is not enough, because a member
 * that etcd still lists counts towards the majority.
 */
export function removalAdvice(node: Node): string {
  const labels = roleLabelsOf(node).join(' and ');
  return `replace it: remove its etcd member if it has one, then its label ${labels}, and join another node`;
}
