import { describe, expect, it } from '@jest/globals';
import { forecastConductor } from '../../../src/drivers/conductor/forecast.js';
import { readConductorRecord } from '../../../src/drivers/conductor/record.js';
import type { PoolPolicy } from '../../../src/index.js';
import { ownedBy } from '../../support/builders.js';
import {
  at,
  candidate,
  draining,
  failed,
  ManualPool,
  selections,
  updated,
} from '../../support/manual-pool.js';

/** Four candidates, of which the first have been selected. */
function begun(policy: PoolPolicy = {}): ManualPool {
  const pool = new ManualPool({ a: candidate, b: candidate, c: candidate, d: candidate }, policy);
  pool.run();
  return pool;
}

describe('a canary', () => {
  const policy = { maxUnavailable: 2, canary: 1, soak: '1h' };

  it('soaks from the moment it takes pods again', () => {
    const pool = begun(policy);
    expect(
      pool
        .after(5)
        .set('a', { ...updated, tainted: true })
        .run().nodes[0]?.state,
    ).toBe('returning');
    const { record } = pool
      .after(3)
      .set('a', { ...updated, since: at(5) })
      .run();
    expect(record?.finished).toEqual([
      { node: 'a', startedAt: at(0), updatedAt: at(5), endedAt: at(8), isCanary: true },
    ]);
    expect(selections(pool.after(59).run())).toEqual([]);
    expect(selections(pool.after(1).run())).toEqual(['b', 'c']);
  });

  it('is needed again after a forced change, and updates that began before do not count as one', () => {
    const pool = begun(policy);
    pool.set('a', updated).run();
    pool.after(60).run();
    pool.set('a', candidate).run();
    const plan = pool.after(5).set('b', updated).set('c', updated).run();
    expect(plan.record).toMatchObject({
      startedAt: at(60),
      finished: [],
      slots: [{ node: 'a', isCanary: true }],
    });
  });

  it('proves nothing if it lost its labels and only shows the success of an earlier rollout', () => {
    const old = { ...updated, since: at(-600) };
    const pool = new ManualPool(
      { a: { ...old, candidate: true }, b: candidate, c: candidate },
      policy,
    );
    pool.run();
    expect(pool.set('a', old).run().record).toMatchObject({
      finished: [],
      slots: [{ node: 'b', isCanary: true }],
    });
  });
});

describe('a failure', () => {
  it('stops a pool with one slot until the node succeeds after all', () => {
    const pool = begun();
    expect(pool.set('a', failed).run()).toMatchObject({
      state: 'stopped',
      blocker: { code: 'NODES_FAILED' },
    });
    expect(selections(pool.set('a', updated).run())).toEqual(['b']);
  });

  it('that was only a timeout ends with a retry, until the next deadline', () => {
    const pool = begun({ drainTimeout: '20m', updateTimeout: '10m' }).set('a', {
      ...draining,
      reason: 'ReadyForUpdate',
    });
    expect(pool.after(40).run().state).toBe('stopped');
    pool.set('a', draining);
    expect([0, 29, 1].map((minutes) => pool.after(minutes).run().state)).toEqual([
      'rolling',
      'rolling',
      'stopped',
    ]);
  });

  it('that was only a timeout ends when the timeout is raised', () => {
    const pool = begun().set('a', draining);
    expect(pool.after(180).run().state).toBe('stopped');
    pool.policy = { drainTimeout: '6h' };
    expect(pool.run()).toMatchObject({
      state: 'rolling',
      record: { policy: pool.policy, slots: [{ deadline: '2026-01-01T06:20:00Z' }] },
    });
    expect(pool.set('a', updated).run().record?.finished[0]?.failedAt).toBeUndefined();
  });

  it('is not set and cleared in turn by conductors with different timeouts', () => {
    const pool = begun().set('a', draining);
    pool.after(180).run();
    const plans = ['6h', '2h', '6h', '2h'].map((drainTimeout) => {
      pool.policy = { drainTimeout };
      return pool.run();
    });
    expect(plans.map(({ state }) => state)).toEqual(['rolling', 'rolling', 'rolling', 'rolling']);
    expect(plans.at(-1)?.record).toEqual(plans[0]?.record);
    expect(pool.after(200).run().state).toBe('stopped');
  });

  it('that is a timeout is not cleared by a conductor whose clock is behind', () => {
    const pool = begun({ drainTimeout: '20m', updateTimeout: '10m' }).set('a', draining);
    expect([31, -5].map((minutes) => pool.after(minutes).run().state)).toEqual([
      'stopped',
      'stopped',
    ]);
  });

  it('is assumed at the deadline, which a retry restarts', () => {
    const pool = begun({ drainTimeout: '20m', updateTimeout: '10m' });
    expect(pool.after(29).run()).toMatchObject({
      state: 'rolling',
      requeueAt: '2026-01-01T00:30:00Z',
    });
    expect(pool.after(1).run().state).toBe('stopped');
    pool.set('a', failed).run();
    pool.after(600).set('a', draining).run();
    expect([pool.after(29).run().state, pool.after(1).run().state]).toEqual(['rolling', 'stopped']);
  });

  it('before a retry stays on record when the timeout is raised', () => {
    const pool = begun();
    pool.set('a', failed).run();
    pool.set('a', draining).run();
    expect(pool.after(180).run().state).toBe('stopped');
    pool.policy = { drainTimeout: '6h' };
    expect(pool.run().state).toBe('rolling');
    expect(pool.set('a', updated).run().record?.finished).toMatchObject([
      { failedAt: expect.any(String), failure: 'failed before a retry' },
    ]);
  });
});

describe('selections by someone else', () => {
  it('are removed from a node that is not a candidate', () => {
    const pool = new ManualPool({ a: { selected: true } });
    expect(pool.run().writes.map(({ purpose }) => purpose)).toEqual(['remove-stray-selection']);
    expect(pool.nodes.get('a')?.selected).toBe(false);
  });

  it('stop the conductor in the third round, until ten minutes have passed without one', () => {
    const pool = new ManualPool({ a: draining, b: candidate, c: candidate, d: candidate });
    pool.run();
    expect(pool.set('a', updated).set('b', draining).run().state).toBe('rolling');
    expect(
      pool
        .set('b', { ...updated, tainted: true })
        .set('c', draining)
        .run().blocker?.code,
    ).toBe('POOL_SEEMS_AUTOMATIC');
    expect(selections(pool.set('b', updated).set('c', updated).run())).toEqual([]);
    expect(selections(pool.after(10).run())).toEqual(['d']);
  });

  it('do not stop it if they are one batch', () => {
    const pool = begun();
    expect(['b', 'c', 'd'].map((name) => pool.set(name, draining).run().state)).toEqual([
      'rolling',
      'rolling',
      'rolling',
    ]);
  });
});

describe('the record', () => {
  it.each(['{', 'null', '{"version":2}', '{"version":1,"slots":[null]}'])(
    '%s is not overwritten, and nothing starts',
    (text) => {
      const pool = new ManualPool({ a: candidate });
      pool.lease = {
        metadata: { annotations: { 'inplace.gardener.cloud/conductor-record': text } },
      };
      expect(pool.plan()).toMatchObject({
        state: 'stopped',
        writes: [],
        blocker: { code: 'RECORD_UNREADABLE' },
      });
    },
  );

  it('is rebuilt from the nodes if the Lease is deleted', () => {
    const pool = begun();
    pool.lease = undefined;
    expect(pool.run().record?.slots).toMatchObject([{ node: 'a' }]);
  });

  it('fits into an annotation with many nodes and the longest names', () => {
    const names = Array.from({ length: 800 }, (_, index) => String(index).padStart(253, 'n'));
    const pool = new ManualPool(Object.fromEntries(names.map((name) => [name, candidate])), {
      maxUnavailable: '100%',
    });
    for (let plan = pool.run(); plan.state !== 'done'; plan = pool.run()) {
      expect(Object.values(pool.lease?.metadata.annotations ?? {}).join().length).toBeLessThan(
        256 * 1024,
      );
      for (const name of selections(plan)) pool.set(name, updated);
    }
    expect(readConductorRecord(pool.lease)).toMatchObject({
      value: { finishedCount: 800, maxUnavailable: 200, endedAt: at(0) },
    });
  });

  it('gives the forecast the time that a node took, even if its end was seen a day late', () => {
    const pool = begun();
    pool.after(20).set('a', updated).after(1420).run();
    expect(forecastConductor(pool.snapshot(), {}, { now: at(pool.minute) }).endsAt).toBe(
      '2026-01-02T01:00:00Z',
    );
  });
});

it("respects the autoscaler's mark on a service for an hour by default", () => {
  const pool = new ManualPool({ a: candidate });
  const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' };
  pool.workloads = {
    pods: [
      {
        metadata: { name: 'web', annotations, ...ownedBy('ReplicaSet', 'web') },
        spec: { nodeName: 'a' },
      },
    ],
    budgets: [],
  };
  expect(forecastConductor(pool.snapshot(), {}, { now: at(0) }).waves).toEqual([
    { afterMinutes: 60, nodes: ['a'] },
  ]);
  expect([0, 59, 1].map((minutes) => selections(pool.after(minutes).run()))).toEqual([
    [],
    [],
    ['a'],
  ]);
});
