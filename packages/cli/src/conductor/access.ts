import type { AccessRule } from '@gardener-inplace/kube-runtime';
import { conductorLease } from '@gardener-inplace/rollout/conductor';

const shootInfoReference = { namespace: 'kube-system', name: 'shoot-info' } as const;

/**
 * What a conductor needs in the whole cluster. `roll` checks these rules, and the manifests grant
 * them.
 */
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
  { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] },
];

/** Optional, in kube-node-lease: to see which kubelets are alive. */
export const nodeLeaseRules: readonly AccessRule[] = [
  { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['list'] },
];

/** Optional, for `waitForPods`: to tell a scale-down from pods that are not created. */
export const workloadRules: readonly AccessRule[] = [
  { apiGroups: ['apps'], resources: ['replicasets', 'statefulsets'], verbs: ['get'] },
];

/**
 * What it needs in kube-system. RBAC cannot limit `create` to one name, so the manifests contain
 * the Lease instead of that right.
 */
export const systemRules = (pool: string, needsShootInfo: boolean): readonly AccessRule[] => [
  {
    apiGroups: ['coordination.k8s.io'],
    resources: ['leases'],
    resourceNames: [conductorLease(pool).name],
    verbs: ['get', 'patch'],
  },
  ...(needsShootInfo
    ? [
        {
          apiGroups: [''],
          resources: ['configmaps'],
          resourceNames: [shootInfoReference.name],
          verbs: ['get'],
        },
      ]
    : []),
];

/** The pool's name becomes part of a label selector and of the Lease's name. */
export const isPoolName = (name: string): boolean => /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/.test(name);
