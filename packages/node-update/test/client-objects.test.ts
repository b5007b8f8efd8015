import { marks, type Node } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { createMemoryNode, type NodeApi } from '../src/index.js';
import { podsToRestart } from '../src/steps/restart-pods.js';
import { withPlainObjects } from '../src/plain-api.js';
import { config, labelsOf, makeReady, runUntilIdle, secretOf, settledNode } from './fixture.js';

const time = '2026-01-01T00:00:00Z';
const plain = { metadata: { name: 'a', creationTimestamp: time } };
const dated = { metadata: { name: 'a', creationTimestamp: new Date(time) } };

it('every object that the API returns reaches the agent with strings as times', async () => {
  const api = withPlainObjects({
    ...createMemoryNode().ports.api,
    getNode: async () => dated,
    patchNode: async () => dated,
    watchedNode: () => dated,
    getSecret: async () => dated,
    watchedSecret: () => dated,
    listPods: async () => [dated],
  });
  const nodes = [await api.getNode(), await api.patchNode({}), api.watchedNode?.()];
  const others = [await api.getSecret('a'), api.watchedSecret?.('a'), ...(await api.listPods())];
  expect([...nodes, ...others]).toEqual([plain, plain, plain, plain, plain, plain]);
});

it('an API gains no optional method', () => {
  const { api } = createMemoryNode().ports;
  expect(Object.keys(withPlainObjects(api)).sort()).toEqual(Object.keys(api).sort());
});

it('an update succeeds on a node with Dates', async () => {
  const memory = await settledNode();
  const { api } = memory.ports;
  const withDates = (node: Node | undefined): unknown =>
    JSON.parse(JSON.stringify(node), (key, value: string) =>
      key.endsWith('Time') ? new Date(value) : value,
    );
  const getNode = (async () => withDates(await api.getNode())) as NodeApi['getNode'];
  memory.setSecret(secretOf(config({ reserved: '2Gi' })));
  makeReady(memory);
  memory.setNode((node) => ({
    ...node,
    status: {
      conditions: [
        {
          type: 'InPlaceUpdate',
          status: 'True',
          reason: 'ReadyForUpdate',
          lastTransitionTime: time,
        },
      ],
    },
  }));
  await runUntilIdle({ ...memory, ports: { ...memory.ports, api: { ...api, getNode } } });
  expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
});

it('a node in memory keeps times as strings', () => {
  const memory = createMemoryNode({ node: dated, pods: [dated] });
  expect([memory.node(), memory.pods.get('a')]).toMatchObject([plain, plain]);
  memory.setNode(() => dated);
  expect(memory.node()).toMatchObject(plain);
});

it('a pod that terminates since a Date is not restarted', () => {
  expect(podsToRestart([{ metadata: { name: 'a', deletionTimestamp: new Date(time) } }])).toEqual(
    [],
  );
});
