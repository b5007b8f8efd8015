// The RBAC rules that the controller needs, grouped by place and by purpose.
// The manifests grant them, and the program checks the required ones when it starts.
import type { AccessRule } from '@gardener-inplace/kube-runtime';
import { machineControllerLease, rivalLeases } from './machines/competing-controller.js';

const machineGroup = 'machine.sapcloud.io';
const leases = { apiGroups: ['coordination.k8s.io'], resources: ['leases'] };

/** Name of the Lease for leader election. */
export const leaseName = 'gardener-inplace-controller';

/** Permissions that the controller needs in the namespace of the machines. */
export const controlAccess: readonly AccessRule[] = [
  {
    apiGroups: [machineGroup],
    resources: ['machinedeployments'],
    verbs: ['get', 'list', 'watch', 'patch'],
  },
  {
    apiGroups: [machineGroup],
    resources: ['machinesets'],
    verbs: ['get', 'list', 'watch', 'create', 'patch', 'delete'],
  },
  {
    apiGroups: [machineGroup],
    resources: ['machines'],
    verbs: ['list', 'watch', 'create', 'patch', 'delete'],
  },
  {
    apiGroups: [machineGroup],
    resources: ['machinedeployments/status', 'machinesets/status', 'machines/status'],
    verbs: ['patch'],
  },
  // The controller reads its own Lease, and those that show whether machine-controller-manager and
  // the provider's machine controller are running.
  { ...leases, resourceNames: [...rivalLeases, machineControllerLease, leaseName], verbs: ['get'] },
  { ...leases, resourceNames: [leaseName], verbs: ['update'] },
  // RBAC cannot restrict `create` by name.
  { ...leases, verbs: ['create'] },
];

/**
 * Cluster-wide permissions for InPlacePools. The controller cannot write a spec, which would make
 * it root on the nodes.
 */
export const inPlacePoolAccess: readonly AccessRule[] = [
  {
    apiGroups: ['inplace.gardener.cloud'],
    resources: ['inplacepools'],
    verbs: ['get', 'list', 'watch'],
  },
  { apiGroups: ['inplace.gardener.cloud'], resources: ['inplacepools/status'], verbs: ['patch'] },
];

/**
 * With InPlacePools, the permissions in the controller's own namespace: its Lease, and the Secrets
 * that checks and hooks may name.
 */
export const ownNamespaceAccess: readonly AccessRule[] = [
  { ...leases, resourceNames: [leaseName], verbs: ['get', 'update'] },
  { ...leases, verbs: ['create'] },
  { apiGroups: [''], resources: ['secrets'], verbs: ['get'] },
];

/** Cluster-wide permissions that the controller needs in the cluster with the nodes. */
export const targetAccess: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch', 'patch'] },
  { apiGroups: [''], resources: ['nodes/status'], verbs: ['patch'] },
  { apiGroups: [''], resources: ['pods'], verbs: ['list', 'watch', 'delete'] },
  { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] },
  { apiGroups: ['policy'], resources: ['poddisruptionbudgets'], verbs: ['list', 'watch'] },
];

/**
 * Permissions in `kube-system` of the cluster with the nodes, for pools that run Gardener's own
 * node agent. That agent does not report which configuration it applied, so the controller reads
 * the agent's Secret.
 *
 * @example agentSecretAccess(['workers']); // may get Secret gardener-node-agent-workers
 */
export const agentSecretAccess = (pools: readonly string[]): readonly AccessRule[] => {
  // A rule with an empty `resourceNames` would allow every Secret.
  if (pools.length === 0) return [];

  const resourceNames = pools.map((pool) => `gardener-node-agent-${pool}`);
  return [{ apiGroups: [''], resources: ['secrets'], resourceNames, verbs: ['get'] }];
};

/**
 * Optional permissions to record Events, in the namespace of the machines and in `default` of the
 * cluster with the nodes.
 */
export const eventAccess: readonly AccessRule[] = [
  { apiGroups: ['events.k8s.io'], resources: ['events'], verbs: ['create', 'patch'] },
];

/**
 * Optional permissions: to set the condition `DisruptionTarget` on a pod before deleting it, to see
 * which pods are tied to their node by a volume, and to notice DRA devices that an update loses.
 */
export const disruptionAccess: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['pods/status'], verbs: ['patch'] },
  { apiGroups: [''], resources: ['persistentvolumes'], verbs: ['list', 'watch'] },
  { apiGroups: ['resource.k8s.io'], resources: ['resourceslices'], verbs: ['list', 'watch'] },
];

/** Optional permission to see which kubelets are alive. */
export const nodeLeaseAccess = {
  namespace: 'kube-node-lease',
  rules: [{ ...leases, verbs: ['list'] }],
};

/**
 * Optional permissions for the policy `waitForPods`, to tell a scale-down from pods that are not
 * created.
 */
export const workloadAccess: readonly AccessRule[] = [
  { apiGroups: ['apps'], resources: ['replicasets', 'statefulsets'], verbs: ['get'] },
];

/** Permissions for the policy `window: shoot`, in `kube-system` of the cluster with the nodes. */
export const shootInfoAccess: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['configmaps'], resourceNames: ['shoot-info'], verbs: ['get'] },
];
