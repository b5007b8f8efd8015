import { type Node, resources } from '@gardener-inplace/api';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { runConductor } from '../src/index.js';
import { lease, type ManualPool, readyPod, startManualPool } from './manual-pool.js';

let pool: ManualPool;
beforeEach(async () => {
  pool = await startManualPool(['a']);
  pool.cluster.store.put(resources.pods, readyPod('vm', 'a', 'vm'));
});
afterEach(() => pool.stop());

const message = 'admission webhook "vms" denied the request: it cannot migrate';
const refuseEvictions = (code: number, times = 100_000) =>
  pool.cluster.faults.add({ match: { subresource: 'eviction' }, times, effect: { type: 'error', code, message } });
const isCordoned = (): boolean => (pool.cluster.store.get(resources.nodes, { name: 'a' }) as Node).spec?.unschedulable === true;
const hasPod = (): boolean => pool.cluster.store.get(resources.pods, { namespace: 'lab', name: 'vm' }) !== undefined;

it('selects a node once it is empty, even for a caller that ends with every plan', async () => {
  await pool.start({ isFinal: () => true });
  await pool.until(() => pool.end !== undefined);
  expect([pool.selections, hasPod(), isCordoned()]).toEqual([['a'], false, true]);
});

it.each([400, 403, 404, 429, 500])('gives the node back if a webhook refuses with %d, and quotes it', async (code) => {
  refuseEvictions(code);
  await pool.start({ policy: { drainTimeout: '2m', onDrainTimeout: 'give-back' } });
  const givenUp = () => pool.events.find(({ reason }) => reason === 'DrainGivenUp');
  await pool.until(() => givenUp() !== undefined);
  expect([givenUp()?.note, pool.selections, hasPod(), isCordoned()]).toEqual([`pod lab/vm: ${message}`, [], true, false]);
});

it('gives the node back when it is interrupted', async () => {
  const [stopping, purposes] = [new AbortController(), [] as string[]];
  const onWrite = ({ purpose }: { readonly purpose: string }) => purposes.push(purpose) && purpose === 'cordon' && stopping.abort();
  await runConductor({ target: pool.client, pool: 'gpu', onWrite }, stopping.signal);
  expect([purposes, isCordoned()]).toEqual([['record', 'cordon', 'give-back'], false]);
});

it('only selects without the right to evict, and says so', async () => {
  const create: KubeClient['create'] = (resource, ...more) =>
    resource.kind === 'SelfSubjectAccessReview'
      ? Promise.resolve({ status: { allowed: false } } as never)
      : pool.target.create(resource, ...more);
  await pool.start({ target: { ...pool.target, create } });
  await pool.until(() => pool.end !== undefined);
  expect([pool.end, hasPod(), pool.applied[0]?.plan.warnings?.[0]?.code]).toEqual(['done', true, 'SELECTS_ONLY']);
});

it.each([
  ['only selects behind a proxy that does not know evictions', '404 page not found', ['a']],
  ['keeps draining if the server misses a pod that the cache still shows', 'pods "vm" not found', []],
])('%s', async (_, answer, selections) => {
  pool.cluster.faults.add({ match: { subresource: 'eviction' }, effect: { type: 'error', code: 404, message: answer } });
  await pool.start();
  await pool.wait(50_000);
  expect([pool.selections, pool.warnings.includes('the server does not offer evictions')]).toEqual([selections, selections.length > 0]);
});

it.each([
  ['a proxy answers 404 for a moment', 0, 1],
  ['the server has answered before', 1, 1000],
])('keeps draining if %s', async (_, refusals, times) => {
  if (refusals > 0) refuseEvictions(429, refusals);
  pool.cluster.faults.add({ match: { subresource: 'eviction' }, times, effect: { type: 'error', code: 404, message: 'page not found' } });
  refuseEvictions(429);
  await pool.start();
  await pool.wait(120_000);
  expect([pool.selections, hasPod(), isCordoned()]).toEqual([[], true, true]);
});

it('gives the node back when it stops at a damaged record', async () => {
  refuseEvictions(429);
  await pool.start({ isFinal: ({ state }) => state === 'stopped' });
  await pool.until(isCordoned);
  const { metadata } = pool.cluster.store.get(resources.leases, lease)!;
  const annotations = Object.fromEntries(Object.keys(metadata!.annotations!).map((key) => [key, '{']));
  pool.cluster.store.put(resources.leases, { metadata: { ...metadata, annotations } });
  await pool.until(() => pool.end !== undefined);
  expect([pool.end, isCordoned()]).toEqual(['stopped', false]);
});
