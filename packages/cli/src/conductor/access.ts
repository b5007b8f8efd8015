// The RBAC rules of a conductor. `roll` checks the required ones when it starts, and the manifests
// of its Deployment grant them.
import type { AccessRule } from '@gardener-inplace/kube-runtime';
import { conductorLease } from '@gardener-inplace/rollout/conductor';

/** The rules that a conductor requires in the whole cluster. */
export const clusterRules: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['nodes'], verbs: ['list', 'watch', 'patch'] },
  { apiGroups: [''], resources: ['pods'], verbs: ['list', 'watch'] },
  { apiGroups: ['policy'], resources: ['poddisruptionbudgets'], verbs: ['list', 'watch'] },
];

/**
 * The manifests grant these too. Without them, `roll` does not notice local volumes or lost DRA
 * devices, and only selects nodes.
 */
export const optionalRules: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['persistentvolumes'], verbs: ['list', 'watch'] },
  { apiGroups: ['resource.k8s.io'], resources: ['resourceslices'], verbs: ['list', 'watch'] },
  // An eviction names no node, so neither RBAC nor an admission policy can limit this to the pool.
  { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] },
];

/** These optional rules for kube-node-lease let a conductor see which kubelets are alive. */
export const nodeLeaseRules: readonly AccessRule[] = [
  { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['list'] },
];

/** These optional rules let `waitForPods` tell a scale-down from pods that are not created. */
export const workloadRules: readonly AccessRule[] = [
  { apiGroups: ['apps'], resources: ['replicasets', 'statefulsets'], verbs: ['get'] },
];

const shootInfoRule: AccessRule = {
  apiGroups: [''],
  resources: ['configmaps'],
  resourceNames: ['shoot-info'],
  verbs: ['get'],
};

/**
 * Returns the rules that a conductor requires in kube-system. RBAC cannot limit `create` to one
 * name, so the manifests contain the Lease instead of the permission to create it.
 */
export function systemRules(pool: string, needsShootInfo: boolean): readonly AccessRule[] {
  const leaseRule: AccessRule = {
    apiGroups: ['coordination.k8s.io'],
    resources: ['leases'],
    resourceNames: [conductorLease(pool).name],
    verbs: ['get', 'patch'],
  };
  return needsShootInfo ? [leaseRule, shootInfoRule] : [leaseRule];
}
