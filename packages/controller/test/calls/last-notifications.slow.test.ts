import { resources } from '@gardener-inplace/api';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { expect, it } from '@jest/globals';
import { runNodeRollout } from '../../src/index.js';
import { never } from './call.js';
import { startEndpoint } from './endpoint.js';

it('a rollout that ends by itself waits longer than a shutdown would for a chat that has asked it to', async () => {
  const chat = await startEndpoint((response) =>
    response.writeHead(chat.received.length === 1 ? 429 : 200, { 'retry-after': '20' }).end(),
  );
  const cluster = await startTestCluster();
  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  const labels = { pool: 'pool' };
  cluster.store.put(resources.nodes, {
    metadata: { name: 'a', labels },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  const answers: string[] = [];
  try {
    await runNodeRollout(
      {
        client,
        labels,
        lease: { namespace: 'kube-system', name: 'pool' },
        target: 'v2',
        policy: { hooks: [{ name: 'chat', url: chat.url, notification: true }] },
        update: async () => undefined,
        isFinal: ({ isComplete }) => isComplete,
        onWarning: () => undefined,
        onAnswer: ({ when }, { detail }) => {
          answers.push(`${when}: ${detail}`);
        },
      },
      never,
    );
  } finally {
    await client.close();
    await Promise.all([cluster.stop(), chat.stop()]);
  }
  expect(answers).toEqual(['before: answered 200', 'after: answered 200']);
});
