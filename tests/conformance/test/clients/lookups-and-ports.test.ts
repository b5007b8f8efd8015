// The functions that get nodes and pods from a lookup, a callback or a port, and those for agents,
// answer for Dates as for strings.
import { extenderRoute } from '@gardener-inplace/admission-handlers';
import { type InPlacePool, marks, resources } from '@gardener-inplace/api';
import { assignmentOf, hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import { createPodReader } from '@gardener-inplace/rollout/reading';
import { readNeededPods } from '@gardener-inplace/rollout/internal';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { expect, it } from '@jest/globals';
import { fromClient, now, type Objects, plain, snapshotOf } from './objects.js';

const annotations = {
  [marks.hostReport]: JSON.stringify({ revision: 'pool:a:1', state: 'outdated', at: now }),
};
const reported: Objects = { ...plain, node: structuredClone(plain.node) };
reported.node.metadata!.annotations = annotations;
const pool: InPlacePool = {
  metadata: { name: 'a' },
  spec: { nodeSelector: {}, target: 'v2', upToDate: ['true'] },
};

function neededPods(objects: Objects, about: 'drains' | 'reports') {
  const source = {
    list: async () => [objects.pod],
    selectorOf: async () => undefined,
    volumes: async () => [],
  };
  const nodes = ['node-1', 'node-2'].map((name) => ({
    status: objects.node.status,
    metadata: { name, labels: { [marks.pool]: 'a' } },
  }));
  return readNeededPods({ ...snapshotOf(objects), nodes }, { about, now }, source);
}

async function storedTaints({ node }: Objects): Promise<unknown> {
  const cluster = await startTestCluster();
  try {
    return cluster.store.put(resources.nodes, node)['spec'];
  } finally {
    await cluster.stop();
  }
}

it.each<[string, (objects: Objects) => unknown]>([
  [
    'extenderRoute',
    ({ node, pod }) =>
      extenderRoute(
        { version: '1.36.1' },
        // client-node 1 drops declaredFeatures, so a status of its class would be refused.
        new Map([['node-1', Object.assign({}, node, { status: Object.assign({}, node.status) })]]),
      )({ Pod: pod, NodeNames: ['node-1'] }),
  ],
  ['assignmentOf', ({ node }) => assignmentOf(node, [pool])],
  ['hostReportOf', ({ node }) => hostReportOf(node)],
  ['poolView', ({ node }) => poolView(node, 'a', true).node],
  [
    'createPodReader',
    ({ pod }) =>
      createPodReader({ needsFeatures: ({ status }) => typeof status?.startTime === 'string' })(pod)
        .value,
  ],
  ['readNeededPods for drains', (objects) => neededPods(objects, 'drains')],
  ['readNeededPods for reports', (objects) => neededPods(objects, 'reports')],
  ['store.put', storedTaints],
])('%s answers for the objects of client-node as for raw JSON', async (_, call) => {
  const expected = await call(reported);
  expect([undefined, []]).not.toContainEqual(expected);
  expect(await call(fromClient(reported))).toEqual(expected);
});
