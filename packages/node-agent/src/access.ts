// Lists the RBAC rules that an agent on a Gardener node needs.
import type { AccessRule } from '@gardener-inplace/kube-runtime';

/**
 * The agent's cluster-wide RBAC rules. RBAC cannot limit an agent to its own Node; use an admission
 * policy for that.
 */
export const agentAccess: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch', 'patch'] },
  { apiGroups: [''], resources: ['nodes/status'], verbs: ['patch'] },
  { apiGroups: [''], resources: ['pods'], verbs: ['list', 'delete'] },
  {
    apiGroups: ['certificates.k8s.io'],
    resources: ['certificatesigningrequests'],
    verbs: ['get', 'create'],
  },
];

/**
 * RBAC rules in `kube-system` for the heartbeat. They cover every Lease there, so `agentManifests`
 * adds an admission policy. Gardener's node-agent authorizer allows each agent its own Lease and
 * makes them unnecessary.
 */
export const agentLeaseAccess: readonly AccessRule[] = [
  { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['create', 'patch'] },
];

/**
 * The agent's RBAC rules in `kube-system`. They let every node read all Secrets there, so prefer
 * `agentSecretAccessTo` if you know the names.
 */
export const agentSecretAccess: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['secrets'], verbs: ['get', 'list', 'watch'] },
];

/**
 * RBAC rules for the named Secrets only; empty if none is named. If a pool moves to another Secret,
 * list both until all its nodes have switched.
 *
 * @example agentSecretAccessTo(['gardener-node-agent-pool-a', 'gardener-valitail']);
 */
export const agentSecretAccessTo = (names: readonly string[]): readonly AccessRule[] =>
  // RBAC treats a rule with empty `resourceNames` as a rule about every Secret.
  names.length === 0 ? [] : agentSecretAccess.map((rule) => ({ ...rule, resourceNames: names }));
