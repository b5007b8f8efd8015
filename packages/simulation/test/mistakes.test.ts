import { resources } from '@gardener-inplace/api';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { expect, it } from '@jest/globals';
import { createObserver, createVirtualTime, memoryHost } from '../src/index.js';

const now = '2026-11-30T12:00:00Z';
const host = { osImage: 'Debian 13', kubeletVersion: '1.36.2' };

function conclude(name: string): unknown {
  const observer = createObserver([{ name, isManual: false, budget: 1 }]);
  const after = { metadata: { name: 'a', labels: { 'worker.gardener.cloud/pool': 'gpu' } } };
  observer.see({
    at: now,
    verb: 'create',
    resource: resources.nodes,
    name: 'a',
    userAgent: 'kubelet',
    after,
  });
  return observer.conclude(now);
}

async function addFault(key: string): Promise<void> {
  const cluster = await startTestCluster();
  try {
    cluster.faults.add({ match: { [key]: 'nodes' }, effect: { type: 'conflict' } });
  } finally {
    await cluster.stop();
  }
}

it.each<[wrong: string, right: string, (word: string) => unknown]>([
  ['gpus', 'gpu', conclude],
  ['agent', 'nodeAgent', (key) => createObserver([], { [key]: 'mine' })],
  ['stepMillisecond', 'stepMilliseconds', (key) => createVirtualTime({ [key]: 1 })],
  ['bootId', 'bootID', (key) => memoryHost({ ...host, [key]: 'b' })],
  ['plural', 'resource', addFault],
])('a test that writes %s for %s gets a TypeError', async (wrong, right, call) => {
  const attempt = async (word: string) => call(word);
  await expect(attempt(wrong)).rejects.toThrow(TypeError);
  await attempt(right);
});
