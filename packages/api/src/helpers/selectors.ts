// Decides by labels whether a node belongs to a pool or to the control plane.
import type { LabelSelector, ObjectMeta } from '../kinds/meta.js';
import { marks } from '../marks.js';
import { own } from './json.js';

/**
 * Whether labels satisfy a selector. An empty selector matches all, and an unknown operator
 * nothing.
 */
export const matches = (
  selector: LabelSelector,
  labels: Readonly<Record<string, string>>,
): boolean =>
  Object.entries(selector.matchLabels ?? {}).every(([key, value]) => own(labels, key) === value) &&
  (selector.matchExpressions ?? []).every((requirement) => meetsRequirement(requirement, labels));

type Requirement = NonNullable<LabelSelector['matchExpressions']>[number];

function meetsRequirement(
  { key, operator, values = [] }: Requirement,
  labels: Readonly<Record<string, string>>,
): boolean {
  const value = own(labels, key);
  switch (operator) {
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    default:
      return false;
  }
}

type Labelled = { readonly metadata?: Pick<ObjectMeta, 'labels'> };

/**
 * Whether an InPlacePool selects a node. It never selects a node of a Gardener pool, because
 * Gardener would update that node a second time.
 */
export const selectsNode = (
  { spec }: { readonly spec: { readonly nodeSelector: LabelSelector } },
  { metadata }: Labelled,
): boolean =>
  metadata?.labels?.[marks.pool] === undefined &&
  matches(spec.nodeSelector, metadata?.labels ?? {});

/**
 * The labels of nodes that run etcd or an API server. They are, in this order, those of kubeadm,
 * older kubeadm, k3s and RKE2, and MicroK8s.
 */
export const controlPlaneLabels: readonly string[] = [
  marks.controlPlane,
  'node-role.kubernetes.io/master',
  'node-role.kubernetes.io/etcd',
  'node.kubernetes.io/microk8s-controlplane',
];

/** Whether a node has one of the `controlPlaneLabels`. */
export const isControlPlaneNode = ({ metadata }: Labelled): boolean =>
  controlPlaneLabels.some((key) => metadata?.labels?.[key] !== undefined);
