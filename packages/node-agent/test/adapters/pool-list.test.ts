import { type InPlacePool, resources } from '@gardener-inplace/api';
import {
  type ClosableKubeClient,
  createKubeClient,
  type KubeClient,
} from '@gardener-inplace/kube-runtime';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { createPoolList } from '../../src/adapters/pool-list.js';

let cluster: TestCluster;
let client: ClosableKubeClient;

const poolOf = (name: string, target: string): InPlacePool => ({
  metadata: { name },
  spec: { nodeSelector: {}, target, upToDate: ['true'], reboot: 'Always' },
});
const create = (name: string, target: string) =>
  client.create(resources.inPlacePools, poolOf(name, target));
const remove = () => client.delete(resources.inPlacePools, { name: 'a' });
const patch = (body: object, subresource?: 'status') =>
  client.patch(resources.inPlacePools, { name: 'a' }, { type: 'merge', body }, { subresource });

beforeEach(async () => {
  cluster = await startTestCluster();
  client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  await create('a', 'v1');
});
afterEach(() => client.close().then(() => cluster.stop()));

/** Each call resolves to the targets of the pools, and to whether the server has sent a spec. */
function start(hasMetadataLists = true) {
  let hasSentSpec = false;
  const list: KubeClient['list'] = async (resource, options) => {
    const page = await client.list<never>(
      resource,
      hasMetadataLists ? options : { ...options, metadataOnly: false },
    );
    hasSentSpec ||= page.items.some((item) => 'spec' in item);
    return page;
  };
  const listPools = createPoolList({ list }, new AbortController().signal);
  return async (from: 'cache' | 'consistent' = 'cache') => {
    hasSentSpec = false;
    const { pools } = await listPools(from);
    return { targets: pools.map(({ spec }) => spec.target), hasSentSpec };
  };
}

/**
 * Gives the pool another spec under the same UID and generation, as a restore of etcd and an edit
 * do.
 */
function restore(): void {
  const stored = cluster.store.get(resources.inPlacePools, { name: 'a' })!;
  cluster.store.put(resources.inPlacePools, { ...stored, spec: poolOf('a', 'restored').spec });
}

it.each<[string, () => Promise<unknown>]>([
  ['nothing', async () => undefined],
  ['the status', () => patch({ status: { record: 'x'.repeat(100_000) } }, 'status')],
  ['an annotation', () => patch({ metadata: { annotations: { note: 'new' } } })],
])('reads only metadata if %s has changed', async (_, change) => {
  const list = start();
  await list();
  await change();
  expect(await list()).toEqual({ targets: ['v1'], hasSentSpec: false });
});

const changes: readonly [string, () => Promise<unknown>, readonly string[]][] = [
  ['an edit', () => patch({ spec: { target: 'v2' } }), ['v2']],
  ['a new pool', () => create('b', 'v2'), ['v1', 'v2']],
  ['a deletion', remove, []],
  [
    'a pool that was deleted and created again',
    () => remove().then(() => create('a', 'v2')),
    ['v2'],
  ],
];

it.each(changes)('notices %s, and then reads only metadata again', async (_, change, targets) => {
  const list = start();
  await list();
  await change();
  expect([(await list()).targets, await list()]).toEqual([
    targets,
    { targets, hasSentSpec: false },
  ]);
});

it.each(changes)(
  'notices %s on a server that always sends whole objects',
  async (_, change, targets) => {
    const list = start(false);
    await list();
    await change();
    expect((await list()).targets).toEqual(targets);
  },
);

it('reads the specs before a command', async () => {
  const list = start();
  await list();
  restore();
  expect((await list('consistent')).targets).toEqual(['restored']);
});

it('passes a failure on, and reads the specs afterwards', async () => {
  const list = start();
  await list();
  cluster.faults.add({ match: { verb: 'list' }, times: 1, effect: { type: 'error', code: 403 } });
  await expect(list()).rejects.toMatchObject({ code: 403 });
  restore();
  expect((await list()).targets).toEqual(['restored']);
});

it('reads the specs if an overlapping call has failed', async () => {
  let duringNextList: (() => Promise<unknown>) | undefined;
  const list: KubeClient['list'] = async (resource, options) => {
    const action = duringNextList;
    duringNextList = undefined;
    await action?.();
    return client.list<never>(resource, options);
  };
  const listPools = createPoolList({ list }, new AbortController().signal);
  await listPools('cache');
  cluster.faults.add({ match: { verb: 'list' }, times: 1, effect: { type: 'error', code: 403 } });
  restore();
  duringNextList = () => listPools('cache').catch(() => undefined);
  expect((await listPools('cache')).pools[0]?.spec.target).toBe('restored');
});

it('always reads a pool that has no generation', async () => {
  const list = start();
  cluster.store.put(resources.inPlacePools, poolOf('a', 'v1'));
  await list();
  restore();
  expect((await list()).targets).toEqual(['restored']);
});
