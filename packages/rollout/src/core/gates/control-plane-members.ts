// What control plane nodes show of etcd and the API server: mirror pods, roles and a condition.
import type { Node, Pod } from '@gardener-inplace/api';
import { controlPlaneLabels, findCondition } from '@gardener-inplace/api/helpers';
import { mirrorAnnotation } from '../../drain/pods.js';
import { isReady, isTerminating, nameOf, podName } from '../../objects/helpers.js';
import type { ControlPlaneNode } from '../types.js';

type PodsOn = (name: string) => readonly Pod[];
type Signs = readonly (string | undefined)[];

const components = ['etcd', 'kube-apiserver'] as const;
/**
 * k3s and RKE2 report the health of a node's etcd member in this condition (k3s, pkg/etcd/etcd.go).
 */
const voter = 'EtcdIsVoter';
const etcdRole = 'node-role.kubernetes.io/etcd';

const formatRoleLabels = ({ metadata }: Node): string =>
  controlPlaneLabels.filter((key) => metadata?.labels?.[key] !== undefined).join(' and ');

/** A member that etcd still lists counts towards its majority, whatever the labels say. */
export const removalAdvice = (node: Node): string =>
  `replace it: remove its etcd member if it has one, then its label ${formatRoleLabels(node)}, and join another node`;

/**
 * A mirror pod is named after its manifest and its node: `etcd-NODE` with kubeadm, `etcd-main-NODE`
 * with gardenadm.
 */
export const identifyComponent = (pod: Pod): string | undefined =>
  pod.metadata?.annotations?.[mirrorAnnotation] === undefined
    ? undefined
    : components.find((each) => nameOf(pod).startsWith(`${each}-`));

const listComponentSigns = (node: Node, podsOn: PodsOn): Signs => [
  ...podsOn(nameOf(node)).map(identifyComponent),
  findCondition(node, voter)?.type,
];

/**
 * What one member shows is expected of all, so a missing pod does not pass for a cluster without
 * such pods, as with k3s. Only the role `etcd` makes a difference: k3s and RKE2 can run etcd and
 * the API server on separate nodes.
 */
export function expectations(members: readonly Node[], podsOn: PodsOn): (node: Node) => Signs {
  const shown = members.flatMap((node) => listComponentSigns(node, podsOn));
  const runsEtcd = (node: Node): boolean =>
    formatRoleLabels(node).includes(etcdRole) ||
    !members.some((each) => formatRoleLabels(each).includes(etcdRole));
  return (node) =>
    shown.filter((each) =>
      each === 'kube-apiserver' ? formatRoleLabels(node) !== etcdRole : runsEtcd(node),
    );
}

const isEtcd = (sign: string | undefined): boolean => sign === 'etcd' || sign === voter;

/**
 * The names of the nodes that show etcd, if they are exactly two. A third that should counts too:
 * its pod may be missing for a moment.
 */
export function etcdPair(
  members: readonly Node[],
  podsOn: PodsOn,
  expectedSigns: (node: Node) => Signs,
): readonly string[] {
  const hasLeft = (node: Node): boolean =>
    findCondition(node, voter)?.status === 'False' && !expectedSigns(node).some(isEtcd);
  const showing = members.filter(
    (node) =>
      formatRoleLabels(node).includes(etcdRole) ||
      (listComponentSigns(node, podsOn).some(isEtcd) && !hasLeft(node)),
  );
  const hasThird = members.some(
    (node) => !showing.includes(node) && expectedSigns(node).some(isEtcd),
  );
  return showing.length === 2 && !hasThird ? showing.map(nameOf) : [];
}

export function findMemberProblem(
  node: Node,
  pods: readonly Pod[],
  expected: Signs,
): ControlPlaneNode['problem'] {
  if (expected.includes(voter) && findCondition(node, voter)?.status !== 'True') {
    return {
      cause: `does not have the condition ${voter}=True`,
      help: 'if this lasts, check its etcd member',
    };
  }
  const [unready] = pods
    .flatMap((pod) => (isReady(pod) && !isTerminating(pod) ? [] : podName(pod)))
    .sort();
  if (unready !== undefined) {
    return {
      cause: `has the pod ${unready}, which is not ready`,
      help: 'if this lasts, check that pod',
    };
  }
  const missing = components.find(
    (each) => expected.includes(each) && !pods.some((pod) => identifyComponent(pod) === each),
  );
  if (missing === undefined) return undefined;
  const help = `if this lasts, check its kubelet, or ${removalAdvice(node)}`;
  return { cause: `has no ${missing} pod, unlike other control plane nodes`, help };
}
