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
  (selector.matchExpressions ?? []).every(({ key, operator, values = [] }) => {
    const value = own(labels, key);
    if (operator === 'Exists') return value !== undefined;
    if (operator === 'DoesNotExist') return value === undefined;
    if (operator === 'In') return value !== undefined && values.includes(value);
    return operator === 'NotIn' ? value === undefined || !values.includes(value) : false;
  });

type Labelled = { readonly metadata?: Pick<ObjectMeta, 'labels'> };

/**
 * Whether an InPlacePool selects a node. None selects a node of a Gardener pool, because Gardener
 * would update it a second time.
 */
export const selectsNode = (
  { spec }: { readonly spec: { readonly nodeSelector: LabelSelector } },
  { metadata }: Labelled,
): boolean =>
  metadata?.labels?.[marks.pool] === undefined &&
  matches(spec.nodeSelector, metadata?.labels ?? {});

/**
 * The labels of nodes that vote or serve the API: as kubeadm, older kubeadm, k3s and RKE2, and
 * MicroK8s show them.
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
