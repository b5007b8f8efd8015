import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { nodes, runLabeller } from './labeller.mjs';

await test('labels a cordoned node, and records an Event', async (t) => {
  const cluster = await startTestCluster();
  cluster.store.put(nodes, { metadata: { name: 'worker-1' }, spec: { unschedulable: true } });
  const client = await createKubeClient({
    kubeconfig: cluster.kubeconfig(),
    userAgent: 'labeller/1.0.0',
  });
  const stopping = new AbortController();
  const running = runLabeller(client, stopping.signal);
  t.after(async () => {
    stopping.abort();
    await running;
    await client.close();
    await cluster.stop();
  });

  const event = await new Promise((resolve) => {
    cluster.onWrite(({ after }) => after?.kind === 'Event' && resolve(after));
  });
  const node = await client.get(nodes, { name: 'worker-1' });
  assert.equal(node.metadata.labels['example.org/cordoned'], 'true');
  assert.equal(event.regarding.name, 'worker-1');
  assert.equal(event.note, 'Set example.org/cordoned to true');
});
