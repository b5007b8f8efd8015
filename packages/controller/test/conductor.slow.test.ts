import { marks, resources } from '@gardener-inplace/api';
import { type KubeObject, type Occurrence, systemClock } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { runConductor } from '../src/index.js';
import { candidate, type ManualPool, readyPod, startManualPool } from './manual-pool.js';

let pool: ManualPool;
beforeEach(async () => {
  pool = await startManualPool(['a', 'b']);
});
afterEach(() => pool.stop());

const events = (): readonly string[] =>
  pool.events.map(
    ({ reason, regarding }) => `${reason} ${(regarding as KubeObject).metadata?.name}`,
  );

it.each([{}, { pool: '' }, { pool: 'gpu,cpu' }, { pool: 'gpu', dryRun: true }])(
  'refuses the options %j',
  (options) =>
    expect(runConductor({ target: {}, ...options } as never, AbortSignal.abort())).rejects.toThrow(
      TypeError,
    ),
);

describe.each(['client', 'server'] as const)('a dry run on the %s', (dryRun) => {
  it.each([
    ['serves no ResourceSlices', 'resourceslices', 404],
    ['does not let it read ResourceSlices', 'resourceslices', 403],
    ['does not let it read PersistentVolumes', 'persistentvolumes', 403],
  ])('ends with a plan and stores nothing if the cluster %s', async (_, resource, code) => {
    pool.cluster.faults.add({ match: { resource }, effect: { type: 'error', code } });
    let writes = 0;
    pool.cluster.onWrite(() => {
      writes += 1;
    });
    const plan = await runConductor(
      { target: pool.client, pool: 'gpu', dryRun },
      new AbortController().signal,
    );
    expect(plan?.writes).not.toHaveLength(0);
    expect(writes).toBe(0);
  });
});

describe('Events', () => {
  describe('across restarts', () => {
    const recorder = {
      record: (event: Occurrence) => {
        pool.events.push(event);
      },
    } as never;
    const ends = (): readonly string[] =>
      events().filter((line) => /Released|Completed/.test(line));
    const completed = 'RolloutCompleted inplace-conductor-gpu';
    let hoursLater: number;
    beforeEach(() => {
      hoursLater = 0;
    });
    const clock = { ...systemClock, now: () => systemClock.now() + hoursLater * 3_600_000 };
    /** Each process ends after its first write, or after its first plan if that has none. */
    async function runOften(policy: PoolPolicy): Promise<void> {
      for (let run = 0; run < 5; run++) {
        const stopping = new AbortController();
        const stop = (): void => stopping.abort();
        await runConductor(
          {
            target: pool.client,
            pool: 'gpu',
            policy,
            clock,
            recorder,
            onWrite: stop,
            onApplied: stop,
          },
          stopping.signal,
        );
      }
    }
    async function updateA(policy: PoolPolicy): Promise<void> {
      pool.onSelected = () => undefined;
      await runConductor(
        { target: pool.client, pool: 'gpu', policy, isFinal: () => true },
        new AbortController().signal,
      );
      pool.put('a', {}, 'UpdateSuccessful');
    }

    it('show once that a node is back, even if the process ends before it selects the next', async () => {
      await updateA({});
      await runOften({});
      expect(ends()).toEqual(['NodeReleased a']);
    });

    it('show once that the wait for the pods of the last node is over', async () => {
      const policy = { waitForPods: true };
      pool.put('b', {});
      pool.cluster.store.put(resources.pods, readyPod('web-1', 'a', 'web'));
      pool.cluster.store.put(resources.replicaSets, {
        metadata: { namespace: 'lab', name: 'web', uid: 'web' },
        spec: { replicas: 1 },
      });
      await updateA(policy);
      pool.cluster.store.remove(resources.pods, { namespace: 'lab', name: 'web-1' });
      await runOften(policy);
      expect(ends()).toEqual(['NodeReleased a']);
      pool.cluster.store.put(resources.pods, readyPod('web-2', 'b', 'web'));
      await runOften(policy);
      expect(ends()).toEqual(['NodeReleased a', completed]);
    });

    it.each([
      ['no node is left', false],
      ['a held node is left', true],
    ])('show once that the last soak is over, if %s', async (_, isHeld) => {
      const policy = { canary: 1, soak: '1h' };
      const b = pool.cluster.store.get(resources.nodes, { name: 'b' });
      const held = {
        ...b,
        metadata: { ...b?.metadata, annotations: { 'inplace.gardener.cloud/hold': '' } },
      };
      if (isHeld) pool.cluster.store.put(resources.nodes, held);
      else pool.put('b', {});
      await updateA(policy);
      await runOften(policy);
      hoursLater = 2;
      await runOften(policy);
      expect(ends()).toEqual(['NodeReleased a', completed]);
    });
  });
});

describe('the cost follows the pool', () => {
  const putPod = (...facts: Parameters<typeof readyPod>): unknown =>
    pool.cluster.store.put(resources.pods, readyPod(...facts));
  const putBudget = (namespace: string, status?: object): unknown =>
    pool.cluster.store.put(resources.podDisruptionBudgets, {
      metadata: { namespace, name: 'web' },
      spec: { selector: { matchLabels: { app: 'web' } }, maxUnavailable: 1 },
      ...(status && { status }),
    });
  const selectElsewhere = (): void =>
    pool.put('cpu', { ...candidate, [marks.pool]: 'cpu', [marks.selected]: 'true' });

  beforeEach(() => {
    pool.onSelected = () => undefined;
    pool.put('cpu', { [marks.pool]: 'cpu' });
    putPod('web-1', 'b', 'web');
    putPod('web-2', 'cpu', 'web');
    putPod('shop-1', 'cpu', 'shop', 'shop');
  });

  it.each<[string, PoolPolicy, () => unknown, boolean]>([
    ['a pod of another pool', {}, () => putPod('web-3', 'cpu', 'web'), false],
    ['a budget in another namespace', {}, () => putBudget('shop'), false],
    [
      'a node of another pool',
      {},
      () => pool.put('cpu', { ...candidate, [marks.pool]: 'cpu' }),
      false,
    ],
    ['a heartbeat', {}, () => pool.touch('b'), false],
    [
      'a pod of another workload, with waitForPods',
      { waitForPods: true },
      () => putPod('shop-2', 'cpu', 'shop', 'shop'),
      false,
    ],
    [
      'a replica in another pool, with waitForPods',
      { waitForPods: true },
      () => putPod('web-3', 'cpu', 'web'),
      true,
    ],
    ['a pod of the pool', {}, () => putPod('web-3', 'b', 'web'), true],
    ['a budget in a namespace of its pods', {}, () => putBudget('lab'), true],
    ['a selection in another pool', {}, selectElsewhere, true],
    ['a node that leaves the pool', {}, () => pool.put('b', { [marks.pool]: 'cpu' }), true],
  ])('%s with %j', async (_, policy, change, isPlanned) => {
    await pool.start({ policy });
    await pool.wait(12_000);
    const before = pool.applied.length;
    change();
    // Past the next read of the Lease, but not up to the next plan that is due anyway.
    await pool.wait(12_000);
    expect(pool.applied.length > before).toBe(isPlanned);
  });

  it.each<[string, PoolPolicy, () => unknown, readonly string[]]>([
    ['only its own pods and their replicas', {}, () => undefined, ['web-1', 'web-2']],
    [
      'the pods that a budget without a status may cover',
      {},
      () => putBudget('lab'),
      ['web-1', 'web-2'],
    ],
    [
      'the pods of a node that another pool is draining',
      {},
      selectElsewhere,
      ['shop-1', 'web-1', 'web-2'],
    ],
  ])('a plan reads %s', async (_, policy, prepare, names) => {
    prepare();
    await pool.start({ policy });
    await pool.until(() => pool.applied.length > 0);
    expect(pool.applied[0]?.snapshot.pods.map(({ metadata }) => metadata?.name).sort()).toEqual(
      names,
    );
  });

  it('waitForPods sees the replacement of a workload that has left the pool', async () => {
    pool.onSelected = (name) => {
      pool.put(name, {}, 'UpdateSuccessful');
      if (name !== 'b') return;
      pool.cluster.store.remove(resources.pods, { namespace: 'lab', name: 'web-1' });
      putPod('web-3', 'cpu', 'web');
    };
    pool.cluster.store.put(resources.replicaSets, {
      metadata: { namespace: 'lab', name: 'web', uid: 'web' },
      spec: { replicas: 2 },
    });
    await pool.start({ policy: { waitForPods: true } });
    await pool.wait(60_000);
    expect(pool.end).toBe('done');
  });

  it('the next node takes two writes and at most four lists of the pool', async () => {
    await pool.start();
    await pool.wait(5000);
    const requests: string[] = [];
    pool.cluster.onRequest(({ verb, resource }) => {
      if (resource === 'nodes') requests.push(verb);
    });
    pool.put('a', {}, 'UpdateSuccessful');
    await pool.wait(50_000);
    expect(requests.sort().join(' ')).toMatch(/^(list ){2,4}patch patch$/);
  });
});
