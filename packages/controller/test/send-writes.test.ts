import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type Node, type Pod, resources } from '@gardener-inplace/api';
import {
  type ClosableKubeClient,
  createKubeClient,
  type KubeConfigShape,
} from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { type ClusterConnection, createEvictionMemory, sendWrites } from '../src/index.js';
import { pod } from './pool-world.js';

let cluster: TestCluster;
let client: ClosableKubeClient;
let node: Node;
let web: Pod;
beforeEach(async () => {
  cluster = await startTestCluster();
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'spec' });
  node = await client.create<Node>(resources.nodes, { metadata: { name: 'busy' } });
  web = await client.create(resources.pods, pod('web', 'busy'));
});
afterEach(async () => {
  await client.close();
  await cluster.stop();
});

const kubeConfigOf = (server: () => string): KubeConfigShape => ({
  getCurrentCluster: () => ({ server: server() }),
  getCurrentUser: () => null,
  setCurrentContext: () => undefined,
  applyToHTTPSOptions: async () => undefined,
});

const onNode = (name: string) =>
  ({ store: 'target', resource: resources.nodes, object: { name } }) as const;
const onPod = {
  store: 'target',
  resource: resources.pods,
  object: { namespace: 'default', name: 'web' },
} as const;
const create: Write = { ...onNode('new'), verb: 'create', body: { metadata: { name: 'new' } } };
const hasCreated = ({ store } = cluster): boolean =>
  store.list(resources.nodes).some(({ metadata }) => metadata.name === 'new');

describe.each<[string, () => ClusterConnection]>([
  ['a client', () => client],
  ['a KubeConfig', () => kubeConfigOf(() => cluster.url)],
  ['fetch', () => (path, request) => fetch(cluster.url + path, request)],
])('through %s', (_, connect) => {
  const cordon = (resourceVersion = ''): Write => ({
    ...onNode('busy'),
    verb: 'patch',
    type: 'merge',
    body: { metadata: { resourceVersion }, spec: { unschedulable: true } },
  });

  it.each<[string, boolean, () => Write]>([
    ['a patch of the current version', true, () => cordon(node.metadata?.resourceVersion)],
    ['a patch of another version', false, () => cordon(web.metadata?.resourceVersion)],
    ['a deletion of the pod', true, () => ({ ...onPod, verb: 'delete', uid: web.metadata!.uid! })],
    [
      'a deletion of another pod with the same name',
      false,
      () => ({ ...onPod, verb: 'delete', uid: 'other' }),
    ],
    ['an eviction', true, () => ({ ...onPod, verb: 'evict', uid: web.metadata!.uid! })],
    [
      'an unchanged node',
      true,
      () => ({
        ...onNode('busy'),
        verb: 'check-unchanged',
        resourceVersion: node.metadata!.resourceVersion!,
      }),
    ],
    [
      'a changed node',
      false,
      () => ({ ...onNode('busy'), verb: 'check-unchanged', resourceVersion: '0' }),
    ],
    ['a node that is gone', true, () => ({ ...onNode('gone'), verb: 'check-gone', uid: 'gone' })],
    [
      'a node that is still there',
      false,
      () => ({ ...onNode('busy'), verb: 'check-gone', uid: node.metadata!.uid! }),
    ],
    ['a drained node', true, () => ({ ...onNode('empty'), verb: 'check-drained' })],
    ['a node with a pod', false, () => ({ ...onNode('busy'), verb: 'check-drained' })],
  ])('after %s, the next write is sent: %s', async (__, isSent, write) => {
    expect(await sendWrites([write(), create], connect())).toMatchObject(
      isSent ? { applied: true } : { applied: false, isConflict: true },
    );
    expect(hasCreated()).toBe(isSent);
  });

  it('a check that the server fails stops the writes', async () => {
    cluster.faults.add({ match: { verb: 'get' }, effect: { type: 'error', code: 503 } });
    const result = await sendWrites(
      [{ ...onNode('gone'), verb: 'check-gone', uid: 'gone' }, create],
      connect(),
    );
    expect([result, hasCreated()]).toMatchObject([{ applied: false, isConflict: false }, false]);
  });

  it('a refused eviction is remembered', async () => {
    cluster.faults.add({
      match: { name: 'web' },
      effect: { type: 'error', code: 403, reason: 'Forbidden' },
    });
    const evictions = createEvictionMemory();
    expect(
      await sendWrites([{ ...onPod, verb: 'evict', uid: 'web' }], connect(), { evictions }),
    ).toMatchObject({ applied: false });
    expect(evictions.answers()).toMatchObject({ web: { outcome: 'forbidden' } });
  });
});

it('follows a KubeConfig to another context, and sends writes for the target there', async () => {
  const other = await startTestCluster();
  let { url } = cluster;
  const config = kubeConfigOf(() => url);
  await sendWrites([], config);
  url = other.url;
  await sendWrites([create], client, { target: config });
  const created = [hasCreated(), hasCreated(other)];
  await other.stop();
  expect(created).toEqual([false, true]);
});

it.each<[string, () => Promise<unknown>]>([
  ['a plan instead of its writes', () => sendWrites({ writes: [create] } as never, client)],
  ['decisions instead of their writes', () => sendWrites([{ writes: [create] }] as never, client)],
  ['a misspelt option', () => sendWrites([create], client, { eviction: {} } as never)],
  ['no cluster', () => sendWrites([create], undefined as never)],
  ['an unknown kind of client', () => sendWrites([create], client, { target: {} as never })],
])('%s is a TypeError', (_, call) => expect(call()).rejects.toThrow(TypeError));
