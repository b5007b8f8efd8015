import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { runNodeRollout } from '@gardener-inplace/controller';
import { createKubeClient, silentLogger as log } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { memoryHost, startKubelets } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { rollFirmware } from './firmware.mjs';
import { nodes, retry } from './retry.mjs';

/**
 * Starts an API server with a simulated kubelet for each name. They stop when the test ends.
 *
 * @param {import('node:test').TestContext} t
 * @param {string[]} names
 */
async function startCluster(t, names) {
  const cluster = await startTestCluster();
  const kubeconfig = cluster.kubeconfig();
  const client = await createKubeClient({ kubeconfig, userAgent: 'test/1.0.0' });
  // A node returns to service after its kubelet's next renewal.
  const leases = { renewMilliseconds: 500, durationSeconds: 40 };
  const kubelets = startKubelets({ client, log, leases }, t.signal);
  t.after(() => {
    void kubelets.stopped.then(client.close).then(cluster.stop);
  });
  const host = { osImage: 'Debian 13', kubeletVersion: '1.36.2' };
  for (const name of names) {
    kubelets.join({ metadata: { name, labels: { pool: 'metal' } } }, memoryHost(host));
  }
  return { kubeconfig, client };
}

await test('flashes each node once', async (t) => {
  const { kubeconfig } = await startCluster(t, ['a', 'b']);
  /** @type {string[]} */
  const flashed = [];
  await rollFirmware(async (name, to) => flashed.push(`${name} ${to}`), t.signal, kubeconfig);
  assert.deepEqual(flashed.sort(), ['a 2.4.1', 'b 2.4.1']);
});

await test('leaves the third node in service if the second fails', async (t) => {
  const { client } = await startCluster(t, ['a', 'b', 'c']);
  await runNodeRollout({
    client,
    labels: { pool: 'metal' },
    lease: { namespace: 'kube-system', name: 'firmware' },
    target: '2.4.1',
    async update(node) {
      if (node.metadata.name === 'b') throw new Error('no answer from the BMC');
    },
    isFinal: (plan) => plan.isComplete || plan.poolStatus.state === 'stopped',
  });

  /** @param {string} name */
  const phaseOf = async (name) => decodeNode(await client.get(nodes, { name })).phase;
  assert.equal(await phaseOf('a'), 'Idle');
  assert.equal(await phaseOf('b'), 'Failed');
  assert.equal(await phaseOf('c'), 'Candidate'); // a drain would have begun with `Draining`
});

await test('flashes a failed node again after a retry', async (t) => {
  const { kubeconfig, client } = await startCluster(t, ['a']);
  let flashes = 0;
  async function flash() {
    flashes += 1;
    if (flashes === 1) throw new Error('no answer from the BMC');
  }
  const rollout = rollFirmware(flash, t.signal, kubeconfig);

  const hasFailed = async () =>
    flashes > 0 && decodeNode(await client.get(nodes, { name: 'a' })).phase === 'Failed';
  while (!(await hasFailed())) await setTimeout(100);
  await retry(client, 'a');
  await rollout;
  assert.equal(flashes, 2);
});
