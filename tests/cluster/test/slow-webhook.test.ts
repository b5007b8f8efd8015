import { resources } from '@gardener-inplace/api';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { expect, it } from '@jest/globals';
import { repeatingUnansweredWrites } from '../src/landscape/slow-webhook.js';

it.each([
  [
    'is sent again if the webhook did not answer',
    500,
    'failed calling webhook "shoots": context deadline exceeded',
    'created',
  ],
  ['fails with any other error of the server', 500, 'etcd is down', 500],
  ['fails if it is refused', 422, 'admission webhook "shoots" denied the request', 422],
])('a write %s', async (_, code, message, expected) => {
  const cluster = await startTestCluster();
  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'quickstart' });
  cluster.faults.add({
    match: { verb: 'create' },
    times: 1,
    effect: { type: 'error', code, message },
  });
  const end = await repeatingUnansweredWrites(client)
    .create(resources.nodes, { metadata: { name: 'a' } })
    .then(
      () => 'created',
      (error: { code: number }) => error.code,
    );
  await client.close();
  await cluster.stop();
  expect(end).toBe(expected);
});
