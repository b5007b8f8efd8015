import { resources } from '@gardener-inplace/api';
import { createManualClock, createMetrics, type Metrics } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy, PoolStatus } from '@gardener-inplace/rollout';
import { afterEach, describe, expect, it } from '@jest/globals';
import { PoolMetrics } from '../src/loop/pool-metrics.js';
import { type AnyPool, eventsOf, programs, startAnyPool } from './any-program.js';

describe('the series of a running program', () => {
  let pool: AnyPool;
  afterEach(() => pool.stop());

  const anyGauge = '(?:nodes|rollout_\\w+|pool_\\w+|node_reason)';
  const happened = (event: string) => (): boolean => eventsOf(pool).includes(event);
  const reasons = async () => ({
    blocker: await pool.series('pool_blocker'),
    problem: await pool.series('pool_problem'),
    nodes: await pool.series('node_reason'),
  });

  async function failFirstNode(program: (typeof programs)[number]): Promise<void> {
    pool = await startAnyPool(program);
    pool.outcomes = { a: 'fails' };
    await pool.start();
    await pool.until(happened('RolloutStopped'));
    await pool.wait(0.5);
  }

  describe.each(programs)('%s', (program) => {
    it('names a failed node and no node that waits, until the lead is lost', async () => {
      await failFirstNode(program);
      expect(await reasons()).toMatchObject({
        problem: ['node=a reason=FAILED 1'],
        nodes: ['node=a state=failed reason=FAILED 1'],
      });
      expect(await pool.series('pool_nodes')).toEqual([
        'state=waiting 2',
        'state=updating 0',
        'state=failed 1',
        'state=done 0',
      ]);
      await pool.end();
      expect(await pool.series(anyGauge)).toEqual([]);
    });

    it('names the node that is being updated, then the soak, and nothing once the pool is done', async () => {
      pool = await startAnyPool(program, { canary: 1, soak: '3m' });
      await pool.start();
      await pool.until(() => pool.updated.length === 1);
      expect(await pool.series('node_reason')).toEqual([
        expect.stringMatching(/^node=a state=updating reason=[A-Z_]+ 1$/),
      ]);
      await pool.wait(1);
      expect(await reasons()).toEqual({ blocker: ['reason=SOAKING 1'], problem: [], nodes: [] });
      expect(await pool.series('pool_nodes')).toEqual([
        'state=waiting 2',
        'state=updating 0',
        'state=failed 0',
        'state=done 1',
      ]);
      await pool.until(happened('RolloutCompleted'));
      expect(await reasons()).toEqual({ blocker: [], problem: [], nodes: [] });
    });

    it('names a closed window', async () => {
      pool = await startAnyPool(program, { window: '22:00-04:00' } satisfies PoolPolicy);
      await pool.start();
      await pool.wait(1);
      expect(await reasons()).toEqual({
        blocker: ['reason=WINDOW_CLOSED 1'],
        problem: [],
        nodes: [],
      });
    });

    it('names reads that keep failing, and then no longer what it last saw of a node', async () => {
      pool = await startAnyPool(program, { updateTimeout: '1h' });
      pool.outcomes = { a: 'hangs' };
      await pool.start();
      await pool.wait(1);
      pool.cluster.faults.add({
        match: { resource: 'leases', verb: 'list' },
        effect: { type: 'error', code: 500 },
      });
      await pool.wait(3);
      expect(await reasons()).toEqual({
        blocker: ['reason=READ_FAILED 1'],
        problem: [],
        nodes: [expect.stringContaining('node=a')],
      });
      await pool.wait(9);
      expect(await reasons()).toEqual({
        blocker: ['reason=READ_FAILED 1'],
        problem: ['node= reason=READ_FAILED 1'],
        nodes: [],
      });
    });
  });

  it('leaves nothing of a pool that is deleted', async () => {
    await failFirstNode('runInPlacePools');
    pool.cluster.store.remove(resources.inPlacePools, { name: 'pool' });
    await pool.wait(1);
    // Prometheus would otherwise hold the failure against it for ten more minutes.
    expect(await pool.gauges()).toEqual(['done']);
    await pool.wait(3);
    expect(await pool.series(anyGauge)).toEqual([]);
  });
});

describe('the series of a status', () => {
  const open = (): Metrics => createMetrics({ program: 'test', version: '1', withProcess: false });
  const linesOf = async (metrics: Metrics, name: string) =>
    (await metrics.text()).split('\n').filter((line) => line.startsWith(name));
  const waitingFor = (code: string, nodes: PoolStatus['nodes'] = []): PoolStatus => ({
    state: 'waiting',
    blocker: { code, cause: 'it waits', help: 'wait', detail: 'it waits' },
    needsPerson: undefined,
    counts: { nodes: nodes.length, updated: 0, updating: 0, failed: 0 },
    nodes,
  });

  it.each([
    ['CHECK_FAILED', 'CHECK_FAILED'],
    ['BACKUP_RUNNING', 'BACKUP_RUNNING'],
    ['the backup of 02:00 is running', 'BLOCKED'],
  ])('has the code %j as the reason %s', async (code, reason) => {
    const metrics = open();
    new PoolMetrics(metrics, createManualClock()).setStatus('gpu', waitingFor(code));
    expect(await linesOf(metrics, 'gardener_inplace_pool_blocker')).toEqual([
      `gardener_inplace_pool_blocker{pool="gpu",reason="${reason}"} 1`,
    ]);
  });

  it('distinguishes an unhealthy node from one that is only unavailable, and leaves other pools alone', async () => {
    const metrics = open();
    const pools = new PoolMetrics(metrics, createManualClock());
    const unhealthy = {
      name: 'a',
      phase: 'Idle',
      state: 'done',
      reason: 'PODS_NOT_STARTING',
      isIll: true,
    } as const;
    const down = { name: 'b', phase: 'Candidate', state: 'waiting', reason: 'NOT_READY' } as const;
    for (const pool of ['gpu', 'storage']) {
      pools.setStatus(pool, waitingFor('PODS_NOT_STARTING', [unhealthy, down]));
    }
    pools.remove('storage');
    expect(await linesOf(metrics, 'gardener_inplace_node_reason')).toEqual([
      'gardener_inplace_node_reason{pool="gpu",node="a",state="ill",reason="PODS_NOT_STARTING"} 1',
      'gardener_inplace_node_reason{pool="gpu",node="b",state="unavailable",reason="NOT_READY"} 1',
    ]);
  });

  it("sets an old series to 0 in a caller's registry that cannot remove it", async () => {
    const metrics = open();
    const pools = new PoolMetrics(
      { ...metrics, gauge: (...definition) => ({ set: metrics.gauge(...definition).set }) },
      createManualClock(),
    );
    for (const code of ['SOAKING', 'WINDOW_CLOSED']) pools.setStatus('gpu', waitingFor(code));
    expect(await linesOf(metrics, 'gardener_inplace_pool_blocker')).toEqual([
      'gardener_inplace_pool_blocker{pool="gpu",reason="SOAKING"} 0',
      'gardener_inplace_pool_blocker{pool="gpu",reason="WINDOW_CLOSED"} 1',
    ]);
  });
});
