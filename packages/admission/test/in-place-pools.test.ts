import { marks, resources } from '@gardener-inplace/api';
import { createKubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { poolRoutes } from '../src/in-place-pools.js';
import { withoutReadLimits } from './time-limits.js';

let cluster: TestCluster;
let client: Awaited<ReturnType<typeof createKubeClient>>;

beforeEach(async () => {
  cluster = await startTestCluster();
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  const status = { nodeInfo: { kubeletVersion: 'v1.33.4' } };
  cluster.store.put(resources.nodes, {
    metadata: { name: 'a', labels: { [marks.controlPlane]: '' } },
    status,
  });
});
afterEach(async () => {
  await client.close();
  await cluster.stop();
});

const pool = (spec: object) => ({
  metadata: { name: 'all' },
  spec: { nodeSelector: {}, upToDate: ['ask'], reboot: 'Always', ...spec },
});

async function review(spec: object, old?: object) {
  const request = {
    uid: '1',
    resource: { group: 'inplace.gardener.cloud', version: 'v1alpha1', resource: 'inplacepools' },
    operation: old ? 'UPDATE' : 'CREATE',
    object: pool(spec),
    oldObject: old && pool(old),
  };
  const route = poolRoutes(withoutReadLimits(client), silentLogger, 'ops')[
    '/validate/inplacepools'
  ]!;
  const { body } = await route({
    apiVersion: 'admission.k8s.io/v1',
    kind: 'AdmissionReview',
    request,
  });
  return (
    body as {
      readonly response: { readonly allowed: boolean; readonly warnings?: readonly string[] };
    }
  ).response;
}

const skipping = { kubernetesVersion: '1.35.0' };

it.each<[string, object, object | undefined, boolean]>([
  ['the next minor', { kubernetesVersion: '1.34.3' }, undefined, true],
  ['a skipped minor', skipping, undefined, false],
  [
    'a change to a downgrade',
    { kubernetesVersion: '1.33.1' },
    { kubernetesVersion: '1.33.4' },
    false,
  ],
  ['another change beside a stored version', { ...skipping, target: 'v2' }, skipping, true],
  [
    "a Secret in the controller's namespace",
    { policy: { hooks: [{ name: 'a', secret: 'ops/chat' }] } },
    undefined,
    true,
  ],
  [
    'a Secret in another',
    { policy: { hooks: [{ name: 'a', secret: 'apps/chat' }] } },
    undefined,
    false,
  ],
  ['a pool that does nothing', { reboot: 'Never' }, undefined, false],
  ['a pause of such a pool', { reboot: 'Never', paused: true }, { reboot: 'Never' }, true],
])('judges %s', async (_, spec, old, isAllowed) => {
  expect((await review(spec, old)).allowed).toBe(isAllowed);
});

it('says so if it cannot see the nodes', async () => {
  cluster.faults.add({
    match: { resource: 'nodes' },
    effect: { type: 'error', code: 403, reason: 'Forbidden', message: 'no' },
  });
  expect(await review(skipping)).toMatchObject({
    allowed: true,
    warnings: [expect.stringContaining('could not be read')],
  });
});
