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
  pool.cluster.faults.add({
    match: { subresource: 'eviction' },
    times,
    effect: { type: 'error', code, message },
  });
const isCordoned = (): boolean =>
  (pool.cluster.store.get(resources.nodes, { name: 'a' }) as Node).spec?.unschedulable === true;
const hasPod = (): boolean =>
  pool.cluster.store.get(resources.pods, { namespace: 'lab', name: 'vm' }) !== undefined;

it('selects a node once it is empty, even for a caller that ends with every plan', async () => {
  await pool.start({ isFinal: () => true });
  await pool.until(() => pool.end !== undefined);
  expect([pool.selections, hasPod(), isCordoned()]).toEqual([['a'], false, true]);
});

it.each([400, 403, 404, 429, 500])(
  'gives the node back if a webhook refuses with %d, and quotes it',
  async (code) => {
    refuseEvictions(code);
    await pool.start({ policy: { drainTimeout: '2m', onDrainTimeout: 'give-back' } });
    const canceledEvent = () => pool.events.find(({ reason }) => reason === 'DrainGivenUp');
    await pool.until(() => canceledEvent() !== undefined);
    expect([canceledEvent()?.note, pool.selections, hasPod(), isCordoned()]).toEqual([
      `pod lab/vm: ${message}`,
      [],
      true,
      false,
    ]);
  },
);

it('gives the node back when it is interrupted', async () => {
  const stopping = new AbortController();
  const purposes: string[] = [];
  const onWrite = ({ purpose }: { readonly purpose: string }) =>
    purposes.push(purpose) && purpose === 'cordon' && stopping.abort();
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
  expect([pool.end, hasPod(), pool.applied[0]?.plan.warnings?.[0]?.code]).toEqual([
    'done',
    true,
    'SELECTS_ONLY',
  ]);
});

it.each([
  [404, '404 page not found'],
  [404, 'pods "vm" not found'],
  [403, 'blocked by the gateway'],
  [502, 'bad gateway'],
])(
  'keeps attempting evictions while they are answered with %d %j, and selects the node once it is empty',
  async (code, answer) => {
    let isFailing = true;
    const evict: KubeClient['evict'] = (...request) => {
      if (isFailing) {
        pool.cluster.faults.add({
          match: { subresource: 'eviction' },
          times: 1,
          effect: { type: 'error', code, message: answer },
        });
      }
      return pool.target.evict(...request);
    };
    await pool.start({ target: { ...pool.target, evict } });
    await pool.wait(120_000);
    expect([pool.selections, hasPod(), isCordoned()]).toEqual([[], true, true]);
    isFailing = false;
    await pool.until(() => pool.selections.length > 0);
    expect(hasPod()).toBe(false);
  },
);

it('does not hand a pod over by force if a proxy has answered its evictions', async () => {
  pool.cluster.faults.add({
    match: { subresource: 'eviction' },
    effect: { type: 'error', code: 404, message: '404 page not found' },
  });
  await pool.start({ policy: { drainTimeout: '1m', onDrainTimeout: 'force' } });
  await pool.wait(120_000);
  expect([pool.selections, hasPod(), isCordoned()]).toEqual([[], true, true]);
});

it('hands a pod over by force if a webhook has refused its evictions', async () => {
  refuseEvictions(429);
  await pool.start({ policy: { drainTimeout: '3m', onDrainTimeout: 'force' } });
  await pool.wait(150_000);
  expect(pool.selections).toEqual([]);
  await pool.wait(60_000);
  expect([pool.selections, hasPod()]).toEqual([['a'], true]);
});

it('gives the node back when it stops at a damaged record', async () => {
  refuseEvictions(429);
  await pool.start({ isFinal: ({ state }) => state === 'stopped' });
  await pool.until(isCordoned);
  const { metadata } = pool.cluster.store.get(resources.leases, lease)!;
  const annotations = Object.fromEntries(
    Object.keys(metadata!.annotations!).map((key) => [key, '{']),
  );
  pool.cluster.store.put(resources.leases, { metadata: { ...metadata, annotations } });
  await pool.until(() => pool.end !== undefined);
  expect([pool.end, isCordoned()]).toEqual(['stopped', false]);
});
