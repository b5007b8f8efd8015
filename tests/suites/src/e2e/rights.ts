import { controllerManifests } from '@gardener-inplace/controller';
import type { AccessRule, KubeClient, KubeObject, Resource } from '@gardener-inplace/kube-runtime';
import { agentManifests } from '@gardener-inplace/node-agent';

const group = 'rbac.authorization.k8s.io';
const resourceOf = (kind: string): Resource => ({
  group: kind.includes('Role') ? group : 'admissionregistration.k8s.io',
  version: 'v1',
  plural: `${kind.toLowerCase().replace(/y$/, 'ie')}s`,
  kind,
  namespaced: kind.startsWith('Role'),
});

/**
 * A Role in the namespace, or a ClusterRole, of exactly these rules, bound to the user or group of
 * that name.
 */
export async function grant(
  client: KubeClient,
  subject: { readonly kind: 'User' | 'Group'; readonly name: string },
  rules: readonly AccessRule[],
  namespace?: string,
): Promise<void> {
  const kind = namespace === undefined ? 'ClusterRole' : 'Role';
  const metadata = { name: subject.name, ...(namespace !== undefined && { namespace }) };
  await client.create(resourceOf(kind), { metadata, rules } as KubeObject);
  await bind(client, subject, { kind, name: subject.name }, namespace);
}

/** Binds a role that there is. */
export async function bind(
  client: KubeClient,
  subject: { readonly kind: 'User' | 'Group'; readonly name: string },
  role: { readonly kind: 'ClusterRole' | 'Role'; readonly name: string },
  namespace?: string,
): Promise<void> {
  const metadata = { name: subject.name, ...(namespace !== undefined && { namespace }) };
  const binding = {
    metadata,
    subjects: [{ ...subject, apiGroup: group }],
    roleRef: { ...role, apiGroup: group },
  };
  await client.create(resourceOf(`${role.kind}Binding`), binding as KubeObject);
}

/** The agent's unchanged manifests, for these pools. */
export async function grantAgents(
  client: KubeClient,
  pools: readonly string[],
  secrets: readonly string[] = [],
): Promise<void> {
  for (const role of agentManifests({ pools, secrets })) {
    await client.create(resourceOf(role.kind ?? ''), role, { fieldValidation: 'Strict' });
  }
}

/**
 * The Roles of the controller's manifests as they are, for these pools. Answers with the user that
 * they are bound to.
 */
export async function grantController(
  client: KubeClient,
  namespace: string,
  pools: readonly string[],
): Promise<string> {
  const { control } = controllerManifests({
    image: 'registry.example/controller:1',
    config: { namespace },
    pools,
  });
  const roles = control.filter(({ apiVersion }) => apiVersion === `${group}/v1`);
  for (const role of roles) {
    await client.create(resourceOf(role.kind ?? ''), role, { fieldValidation: 'Strict' });
  }
  return `system:serviceaccount:${namespace}:gardener-inplace-controller`;
}
