import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';

export const since = '2026-12-01T12:00:00Z';
export const candidate = { [marks.candidate]: 'true' };
export const selected = { ...candidate, [marks.selected]: 'true' };

export interface NodeTraits {
  readonly labels?: Record<string, string>;
  readonly annotations?: Record<string, string>;
  readonly reason?: string;
  readonly cordoned?: boolean;
  readonly ready?: boolean;
  readonly taint?: string;
  readonly features?: readonly string[];
}

export const node = (
  name: string,
  {
    labels,
    annotations = {},
    reason,
    cordoned = false,
    ready = true,
    taint,
    features = [],
  }: NodeTraits = {},
): Node => ({
  metadata: {
    name,
    uid: name,
    resourceVersion: '1',
    labels: { [marks.pool]: 'gpu', ...labels },
    annotations,
  },
  spec: {
    unschedulable: cordoned,
    taints: taint === undefined ? [] : [{ key: taint, effect: 'NoSchedule' }],
  },
  status: {
    declaredFeatures: features,
    conditions: [
      { type: 'Ready', status: ready ? 'True' : 'Unknown' },
      ...(reason === undefined
        ? []
        : [{ type: 'InPlaceUpdate', status: 'True' as const, reason, lastTransitionTime: since }]),
    ],
  },
});

export const ownedBy = (kind: string, name: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: name, controller: true }],
});

/** A ready replica of `web`. */
export const pod = (nodeName: string, { metadata, spec, status }: Pod = {}): Pod => ({
  metadata: {
    namespace: 'shop',
    name: `web-${nodeName}`,
    creationTimestamp: since,
    ...ownedBy('ReplicaSet', 'web'),
    ...metadata,
  },
  spec: { nodeName, ...spec },
  status: { phase: 'Running', ...status },
});

export const budget = (
  currentHealthy: number,
  disruptionsAllowed: number,
  name = 'web',
): PodDisruptionBudget => ({
  metadata: { namespace: 'shop', name, generation: 1 },
  spec: { selector: {} },
  status: {
    observedGeneration: 1,
    expectedPods: 2,
    desiredHealthy: currentHealthy - disruptionsAllowed,
    currentHealthy,
    disruptionsAllowed,
  },
});

export const controlPlane = { [marks.controlPlane]: '' };

export const mirrorPod = (
  component: string,
  nodeName: string,
  status: 'True' | 'False' = 'True',
): Pod => ({
  metadata: {
    namespace: 'kube-system',
    name: `${component}-${nodeName}`,
    annotations: { 'kubernetes.io/config.mirror': 'hash' },
  },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status }] },
});
