export const projectNamespace = 'garden-dev';
export const member = 'owner';
export const seedName = 'local';
export const providerType = 'metal';
export const imageName = 'gardenlinux';
export const bindingName = 'metal';

const hourOf = (hours: number): string => `${String(hours % 24).padStart(2, '0')}0000+0000`;

/** A maintenance window half a day away, so that only the annotation starts a maintenance. */
export const distantWindow = {
  begin: hourOf(new Date().getUTCHours() + 12),
  end: hourOf(new Date().getUTCHours() + 13),
};

const core = 'core.gardener.cloud/v1beta1';
const rbac = 'rbac.authorization.k8s.io';

const secret = (namespace: string, name: string) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { namespace, name },
});
const referenceTo = (namespace: string, name: string) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  namespace,
  name,
});
const role = (name: string, rules: readonly object[]) => ({
  apiVersion: `${rbac}/v1`,
  kind: 'ClusterRole',
  metadata: { name },
  rules,
});

const reading = ['get', 'list', 'watch'];

/**
 * gardener-operator would create these. Members get only the rights that the manual asks for, and
 * those to create and delete.
 */
const roles: readonly object[] = [
  role('gardener.cloud:system:project-member', [
    {
      apiGroups: ['core.gardener.cloud'],
      resources: ['shoots'],
      verbs: [...reading, 'create', 'update', 'patch', 'delete'],
    },
    { apiGroups: ['core.gardener.cloud'], resources: ['namespacedcloudprofiles'], verbs: reading },
    { apiGroups: ['security.gardener.cloud'], resources: ['credentialsbindings'], verbs: reading },
    { apiGroups: [''], resources: ['secrets'], verbs: reading },
  ]),
  role('read-cloudprofiles', [
    { apiGroups: ['core.gardener.cloud'], resources: ['cloudprofiles'], verbs: reading },
  ]),
  {
    apiVersion: `${rbac}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name: 'read-cloudprofiles' },
    roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'read-cloudprofiles' },
    subjects: [{ apiGroup: rbac, kind: 'Group', name: 'system:authenticated' }],
  },
];

const extensions = [
  ...['ControlPlane', 'Infrastructure', 'Worker', 'DNSRecord'].map((kind) => ({
    kind,
    type: providerType,
  })),
  { kind: 'OperatingSystemConfig', type: imageName },
  { kind: 'Network', type: 'calico' },
];

const dns = { type: providerType, credentialsRef: referenceTo('garden', 'dns') };

/** What a garden needs before it accepts a Shoot, in the order in which to create it. */
export const project: readonly object[] = [
  ...roles,
  {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: {
      name: projectNamespace,
      labels: { 'gardener.cloud/role': 'project', 'project.gardener.cloud/name': 'dev' },
    },
  },
  secret('garden', 'dns'),
  secret(projectNamespace, bindingName),
  {
    apiVersion: core,
    kind: 'ControllerRegistration',
    metadata: { name: 'extensions' },
    spec: { resources: extensions },
  },
  {
    apiVersion: core,
    kind: 'Project',
    metadata: { name: 'dev' },
    spec: {
      namespace: projectNamespace,
      members: [{ apiGroup: rbac, kind: 'User', name: member, role: 'admin' }],
    },
  },
  {
    apiVersion: 'security.gardener.cloud/v1alpha1',
    kind: 'CredentialsBinding',
    metadata: { namespace: projectNamespace, name: bindingName },
    provider: { type: providerType },
    credentialsRef: referenceTo(projectNamespace, bindingName),
  },
  {
    apiVersion: core,
    kind: 'Seed',
    metadata: { name: seedName },
    spec: {
      provider: { type: providerType, region: 'dc-west' },
      dns: {
        provider: dns,
        internal: { ...dns, domain: 'internal.example.com' },
        defaults: [{ ...dns, domain: 'example.com' }],
      },
      ingress: { domain: 'ingress.example.com', controller: { kind: 'nginx' } },
      networks: {
        pods: '10.1.0.0/16',
        services: '10.2.0.0/16',
        shootDefaults: { pods: '100.96.0.0/11', services: '100.64.0.0/13' },
      },
    },
  },
];
