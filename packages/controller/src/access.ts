import type { AccessRule } from '@gardener-inplace/kube-runtime';
import { machineControllerLease, rivalLeases } from './rival-guard.js';

const machines = 'machine.sapcloud.io';
const leases = { apiGroups: ['coordination.k8s.io'], resources: ['leases'] };

/** Of the replica that works; the others wait for it. */
export const leaseName = 'gardener-inplace-controller';

/** What the controller does in the namespace of the machines. */
export const controlAccess: readonly AccessRule[] = [
  { apiGroups: [machines], resources: ['machinedeployments'], verbs: ['get', 'list', 'watch', 'patch'] },
  { apiGroups: [machines], resources: ['machinesets'], verbs: ['get', 'list', 'watch', 'create', 'patch', 'delete'] },
  { apiGroups: [machines], resources: ['machines'], verbs: ['list', 'watch', 'create', 'patch', 'delete'] },
  { apiGroups: [machines], resources: ['machinedeployments/status', 'machinesets/status', 'machines/status'], verbs: ['patch'] },
  // Of machine-controller-manager and the provider's machine controller, to see whether they run, and its own.
  { ...leases, resourceNames: [...rivalLeases, machineControllerLease, leaseName], verbs: ['get'] },
  { ...leases, resourceNames: [leaseName], verbs: ['update'] },
  // RBAC can't say under which name.
  { ...leases, verbs: ['create'] },
];

/** What it does in the cluster with the nodes, in all namespaces. */
export const targetAccess: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch', 'patch'] },
  { apiGroups: [''], resources: ['nodes/status'], verbs: ['patch'] },
  { apiGroups: [''], resources: ['pods'], verbs: ['list', 'watch', 'delete'] },
  { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] },
  { apiGroups: ['policy'], resources: ['poddisruptionbudgets'], verbs: ['list', 'watch'] },
];

/**
 * Where pools have Gardener's own node agents: what it does in the namespace `kube-system` of the cluster with the nodes. Such an agent doesn't
 * tell for which configuration it succeeded, the Secret that it follows does.
 *
 * @example agentSecretAccess(['workers']); // may get Secret gardener-node-agent-workers
 */
export const agentSecretAccess = (pools: readonly string[]): readonly AccessRule[] =>
  pools.length === 0
    ? []
    : [{ apiGroups: [''], resources: ['secrets'], resourceNames: pools.map((pool) => `gardener-node-agent-${pool}`), verbs: ['get'] }];

/** Events for people, in the namespace of the machines and, of nodes, in `default` of their cluster. It works without. */
export const eventAccess: readonly AccessRule[] = [{ apiGroups: ['events.k8s.io'], resources: ['events'], verbs: ['create', 'patch'] }];

/** Tells the owners of a pod that is deleted by force why it goes (condition `DisruptionTarget`). It works without. */
export const disruptionAccess: readonly AccessRule[] = [{ apiGroups: [''], resources: ['pods/status'], verbs: ['patch'] }];

/** For the policy `window: shoot`, in the namespace `kube-system` of the cluster with the nodes. */
export const shootInfoAccess: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['configmaps'], resourceNames: ['shoot-info'], verbs: ['get'] },
];
