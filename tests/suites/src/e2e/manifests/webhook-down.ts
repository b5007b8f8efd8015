import {
  startAdmissionServer,
  startWebhook,
  webhookConfiguration,
} from '@gardener-inplace/admission';
import { admissionAccess } from '@gardener-inplace/admission/internal';
import { operations, resources } from '@gardener-inplace/api';
import { createAuthority } from '@gardener-inplace-tests/cluster/control-plane';
import {
  createKubeClient,
  type KubeClient,
  type KubeObject,
  type Resource,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import type { Check } from '../../checks/check.js';
import { version } from '../declared-features/features.js';
import { checksInCluster, type Cluster } from '../in-cluster.js';
import { eventually, unless } from '../../checks/eventually.js';

const resourceOf = (group: string, kind: string, apiVersion = 'v1'): Resource => ({
  group,
  version: apiVersion,
  kind,
  plural: `${kind.toLowerCase()}s`,
  namespaced: false,
});
const gardenerKinds = [
  resources.shoots,
  resources.cloudProfiles,
  resources.namespacedCloudProfiles,
  resources.machineDeployments,
];
const server = { version, featureGates: { DRANodeAllocatableResources: true } };
const dryRun = { dryRun: true };

/** Without a schema, so that any field may be absent. */
const definitionOf = ({ group, version: name, plural, kind, namespaced }: Resource) => ({
  metadata: { name: `${plural}.${group}` },
  spec: {
    group,
    names: { plural, kind },
    scope: namespaced ? 'Namespaced' : 'Cluster',
    versions: [
      {
        name,
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
        },
      },
    ],
  },
});

const at = ({ namespaced }: Resource, name: string) => ({
  name,
  ...(namespaced && { namespace: 'default' }),
});
const objectOf = (resource: Resource, name: string, spec?: object, metadata?: object): KubeObject =>
  ({ metadata: { ...at(resource, name), ...metadata }, spec }) as KubeObject;
const container = {
  name: 'main',
  image: 'registry.example/app:1',
  resources: { requests: { cpu: '1' } },
};
const finalizers = ['example.com/keep'];
const annotated = (annotations: object) => ({ metadata: { annotations } });

async function prepare(client: KubeClient): Promise<void> {
  for (const kind of gardenerKinds) {
    await client.create(
      resourceOf('apiextensions.k8s.io', 'CustomResourceDefinition'),
      definitionOf(kind),
    );
    await eventually(kind.plural, () =>
      client
        .create(kind, objectOf(kind, 'plain', { a: [{ b: 1 }] }))
        .then(() => ({ problems: [] })),
    );
    await client.create(kind, objectOf(kind, 'leaving', { a: 1 }, { finalizers }));
    await client.delete(kind, at(kind, 'leaving'));
    await client.create(kind, objectOf(kind, 'empty'));
  }
  const { shoots, pods } = resources;
  await client.create(
    shoots,
    objectOf(shoots, 'operated', { a: 1 }, { annotations: { [operations.annotation]: 'retry' } }),
  );
  await client.create(
    shoots,
    objectOf(
      shoots,
      'several',
      { a: 1 },
      { annotations: { [operations.annotation]: 'retry; maintain' } },
    ),
  );
  await client.create(pods, objectOf(pods, 'pending', { containers: [container] }));
  for (const name of ['bound', 'leaving']) {
    await client.create(
      pods,
      objectOf(pods, name, { nodeName: 'n1', containers: [container] }, { finalizers }),
    );
  }
  await client.delete(pods, at(pods, 'leaving'));
}

type Write = readonly [
  title: string,
  expected: 'passes' | 'is sent',
  write: () => Promise<unknown>,
];

function writesOf(client: KubeClient): readonly Write[] {
  const patch = (resource: Resource, name: string, body: object, subresource?: 'resize') => () =>
    client.patch(resource, at(resource, name), { type: 'merge', body }, { ...dryRun, subresource });
  const slice = (apiVersion: string, devices?: readonly object[]) => () => {
    const slices = resourceOf('resource.k8s.io', 'ResourceSlice', apiVersion);
    const spec = {
      driver: 'example.com',
      nodeName: 'n1',
      pool: { name: 'n1', generation: 1, resourceSliceCount: 1 },
      devices,
    };
    return client.create(slices, objectOf(slices, 'slice', spec), dryRun);
  };
  const ofNode = { nodeAllocatableResources: { cpu: { mapping: { deviceMultiplier: '1' } } } };
  const label = { metadata: { labels: { a: 'b' } } };
  const release = { metadata: { finalizers: null } };
  const { shoots, pods } = resources;
  const change = (fields: object) => ({ spec: { containers: [{ ...container, ...fields }] } });
  return [
    ...gardenerKinds.flatMap((kind): readonly Write[] => [
      [`a label of a ${kind.kind}`, 'passes', patch(kind, 'plain', label)],
      [`an annotation of a ${kind.kind}`, 'passes', patch(kind, 'plain', annotated({ a: 'b' }))],
      [`the finalizer of a deleted ${kind.kind}`, 'passes', patch(kind, 'leaving', release)],
      [`the spec of a deleted ${kind.kind}`, 'is sent', patch(kind, 'leaving', { spec: { a: 2 } })],
      [`the spec of a ${kind.kind}`, 'is sent', patch(kind, 'plain', { spec: { a: [{ b: 2 }] } })],
      [`removing the spec of a ${kind.kind}`, 'is sent', patch(kind, 'plain', { spec: null })],
      [`the first spec of a ${kind.kind}`, 'is sent', patch(kind, 'empty', { spec: { a: 1 } })],
      [`a new ${kind.kind}`, 'is sent', () => client.create(kind, objectOf(kind, 'new'), dryRun)],
    ]),
    [
      'an operation',
      'is sent',
      patch(shoots, 'plain', annotated({ [operations.annotation]: 'retry' })),
    ],
    [
      'another operation',
      'is sent',
      patch(shoots, 'operated', annotated({ [operations.annotation]: 'maintain' })),
    ],
    [
      'an operation for maintenance',
      'is sent',
      patch(shoots, 'operated', annotated({ [operations.maintenanceAnnotation]: 'retry' })),
    ],
    [
      'the same operations in another order',
      'passes',
      patch(shoots, 'several', annotated({ [operations.annotation]: 'maintain;retry' })),
    ],
    [
      'one more operation',
      'is sent',
      patch(shoots, 'operated', annotated({ [operations.annotation]: 'retry;maintain' })),
    ],
    ['a label beside an operation', 'passes', patch(shoots, 'operated', label)],
    [
      'removing an operation',
      'passes',
      patch(shoots, 'operated', annotated({ [operations.annotation]: null })),
    ],
    ['a label of a pod', 'passes', patch(pods, 'bound', label)],
    ['the finalizer of a deleted pod', 'passes', patch(pods, 'leaving', release)],
    [
      'the image of a pod without a node',
      'passes',
      patch(pods, 'pending', change({ image: 'registry.example/app:2' })),
    ],
    [
      'the image of a bound pod',
      'is sent',
      patch(pods, 'bound', change({ image: 'registry.example/app:2' })),
    ],
    [
      'a resize',
      'is sent',
      patch(pods, 'bound', change({ resources: { requests: { cpu: '2' } } }), 'resize'),
    ],
    ['a resize to the same size', 'passes', patch(pods, 'bound', change({}), 'resize')],
    ['a slice without devices', 'passes', slice('v1')],
    ['a slice with a plain device', 'passes', slice('v1', [{ name: 'a' }])],
    [
      "a slice with a node's resources",
      'is sent',
      slice('v1', [{ name: 'a' }, { name: 'b', ...ofNode }]),
    ],
    ['the same in v1beta1', 'is sent', slice('v1beta1', [{ name: 'b', basic: ofNode }])],
  ];
}

async function outageCheck(client: KubeClient): Promise<Check> {
  const stopped = await startAdmissionServer({ routes: {}, port: 0, log: silentLogger });
  await stopped.stop();
  const { certificate: authority } = await createAuthority();
  const configuration = webhookConfiguration({
    at: { url: `https://127.0.0.1:${stopped.port}` },
    authority,
    server,
  });
  await client.create<KubeObject>(resources.validatingWebhookConfigurations, configuration, {
    fieldValidation: 'Strict',
  });
  const writes = writesOf(client);
  return eventually('while the webhook is down, only the writes that it checks fail', async () => {
    const problems: string[] = [];
    for (const [title, expected, write] of writes) {
      const outcome = await write().then(
        () => 'passes',
        (error: unknown) =>
          String(error).includes('failed calling webhook') ? 'is sent' : String(error),
      );
      problems.push(...unless(outcome === expected, `${title}: ${outcome}`));
    }
    return { figures: `${writes.length} writes`, problems };
  });
}

/** With only the right to list, no watch ever works, so the cache is always behind. */
async function liveReadCheck({ client, controlPlane }: Cluster): Promise<Check> {
  const rbac = 'rbac.authorization.k8s.io';
  const metadata = { name: 'webhook' };
  const rules = admissionAccess().map((rule) => ({
    ...rule,
    verbs: rule.verbs.filter((verb) => verb !== 'watch'),
  }));
  const binding = {
    metadata,
    roleRef: { apiGroup: rbac, kind: 'ClusterRole', ...metadata },
    subjects: [{ kind: 'User', ...metadata }],
  };
  await client.create(resourceOf(rbac, 'ClusterRole'), { metadata, rules });
  await client.create(resourceOf(rbac, 'ClusterRoleBinding'), binding);
  const own = await createKubeClient({
    kubeconfig: await controlPlane.kubeconfigFor({ user: 'webhook' }),
    userAgent: 'end-to-end/1',
  });
  const ending = new AbortController();
  const webhook = startWebhook(
    { client: own, log: silentLogger, server, questions: ['declared-features'] },
    ending.signal,
  );
  try {
    await webhook.synced;
    await client.create(resources.nodes, {
      metadata: { name: 'n2' },
      status: { declaredFeatures: ['RestartAllContainersOnContainerExits'] },
    });
    const Pod = {
      spec: {
        containers: [{ name: 'main', restartPolicyRules: [{ action: 'RestartAllContainers' }] }],
      },
    };
    const answer = JSON.stringify(
      await webhook.routes['/extender/filter']?.({ Pod, NodeNames: ['n2', 'n3'] }),
    );
    return {
      title: "the webhook's rights suffice to read what its cache lacks",
      problems: unless(answer.includes('"NodeNames":["n2"]'), answer),
    };
  } finally {
    ending.abort();
    await webhook.stopped;
    await own.close();
  }
}

/**
 * The match conditions and live reads of the webhook, on a real API server without upstream's own
 * check of declared features.
 */
export const webhookDown = (): AsyncIterable<Check> =>
  checksInCluster(
    {
      featureGates: server.featureGates,
      apiServerFlags: [
        '--disable-admission-plugins=ServiceAccount,NodeDeclaredFeatureValidator,PodResizeValidator',
        '--runtime-config=resource.k8s.io/v1beta1=true',
      ],
    },
    async function* (cluster) {
      await prepare(cluster.client);
      yield await outageCheck(cluster.client);
      yield await liveReadCheck(cluster);
    },
  );
