import { expect, it } from '@jest/globals';
import { resources } from '@gardener-inplace/api';
import { type AccessRule, createKubeClient } from '@gardener-inplace/kube-runtime';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import {
  agentManifests,
  createCertificateRequester,
  createMemoryNode,
  createNodeApi,
  systemClock,
} from '../../src/index.js';
import {
  agentAccess,
  agentLeaseAccess,
  agentSecretAccess,
  agentSecretAccessTo,
} from '../../src/access.js';
import { conditionWriter, heartbeat } from '../../src/adapters/health-reports.js';

it('the rules say exactly what an agent can ask the server for', async () => {
  const cluster = await startTestCluster();
  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'agent/1' });
  const asked = new Set<string>();
  cluster.onRequest(({ verb, resource, subresource, namespace }) => {
    asked.add(
      `${verb} ${resource}${subresource ? `/${subresource}` : ''}${namespace === 'kube-system' ? ' in kube-system' : ''}`,
    );
  });
  const signed = { certificate: Buffer.from('signed').toString('base64') };
  cluster.onWrite(({ verb, resource, after }) => {
    if (verb === 'create' && resource.plural === 'certificatesigningrequests') {
      cluster.store.put(resources.certificateSigningRequests, {
        ...after,
        status: signed,
      } as never);
    }
  });
  cluster.store.put(resources.nodes, { metadata: { name: 'node-1' } });
  cluster.store.put(resources.secrets, { metadata: { namespace: 'kube-system', name: 'config' } });

  const stop = new AbortController();
  // The agent lists a Secret only if its watch fails.
  cluster.faults.add({
    match: { verb: 'watch', resource: 'secrets' },
    times: 1,
    effect: { type: 'error', code: 500 },
  });
  const api = createNodeApi(client, { nodeName: 'node-1', clock: systemClock });
  const hasSeen = [
    new Promise<void>((resolve) => api.watchNode(resolve, stop.signal)),
    new Promise<void>((resolve) => api.watchSecret('config', resolve, stop.signal)),
  ];
  await Promise.all([...hasSeen, api.getNode(), api.getSecret('config'), api.listPods()]);
  await api.patchNode({ metadata: { labels: { a: '1' } } });
  await api.deletePod({ namespace: 'default', name: 'gone', uid: '' });
  const subject = { commonName: 'agent', organization: 'agents' };
  await createCertificateRequester(client, systemClock).request(subject, stop.signal);
  await createNodeApi(client, {
    nodeName: 'host',
    findByHostName: true,
    clock: systemClock,
  }).getNode();
  const { ports } = createMemoryNode();
  const context = { ports: { ...ports, api }, signal: stop.signal };
  await heartbeat(client, context)();
  await conditionWriter(client, stop.signal)('node-1', {
    type: 'SystemdUnitsReady',
    status: 'True',
  });
  stop.abort();

  const rightsOf = (rules: readonly AccessRule[], where = ''): readonly string[] =>
    rules.flatMap(({ verbs, resources: plurals }) =>
      plurals.flatMap((plural) => verbs.map((verb) => `${verb} ${plural}${where}`)),
    );
  expect([...asked].toSorted()).toEqual(
    [
      ...rightsOf(agentAccess),
      ...rightsOf([...agentSecretAccess, ...agentLeaseAccess], ' in kube-system'),
    ].toSorted(),
  );
  await client.close();
  await cluster.stop();
});

it.each([
  ['node-1', undefined, '2026-01-01T00:00:00.000000Z'],
  ['node-2', undefined, undefined],
  ['node-1', 403, undefined],
  ['node-1', 422, 'an error'],
])('the Lease of %s, with the fault %s, reads as %s', async (nodeName, code, expected) => {
  const cluster = await startTestCluster();
  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'agent/1' });
  const spec = { renewTime: '2026-01-01T00:00:00.000000Z' };
  cluster.store.put(resources.leases, {
    metadata: { namespace: 'kube-node-lease', name: 'node-1' },
    spec,
  } as never);
  if (code !== undefined) cluster.faults.add({ effect: { type: 'error', code } });
  const renewal = await createNodeApi(client, { nodeName, clock: systemClock })
    .getLeaseRenewal!().catch(() => 'an error');
  await client.close();
  await cluster.stop();
  expect(renewal).toBe(expected);
});

it('the rules can be about named Secrets alone, and without a name about none', () => {
  expect(agentSecretAccessTo(['config', 'token'])).toEqual([
    {
      apiGroups: [''],
      resources: ['secrets'],
      resourceNames: ['config', 'token'],
      verbs: ['get', 'list', 'watch'],
    },
  ]);
  expect(agentSecretAccessTo([])).toEqual([]);
});

it.each([
  [true, ['Role', 'ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding']],
  [false, []],
])(
  'the right to write Leases comes only with the policy that limits it (heartbeat: %s)',
  (isOn, kinds) => {
    const aboutLeases = agentManifests({ pools: ['a'], heartbeat: isOn }).filter((manifest) =>
      JSON.stringify(manifest).includes('leases'),
    );
    expect(aboutLeases.map(({ kind }) => kind)).toEqual(kinds);
  },
);
