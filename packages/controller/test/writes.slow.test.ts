import { afterEach, describe, expect, it } from '@jest/globals';
import { marks, resources } from '@gardener-inplace/api';
import { type VirtualPool, namespace, noticing, startVirtualPool } from './virtual-pool.js';

let pool: VirtualPool;
afterEach(() => pool.stop());

/** What machine-controller-manager v0.63.1 writes for a node in the same rollout. */
const upstreamWritesPerNode = 42;
const isWrite = (verb: string): boolean => !['get', 'list', 'watch'].includes(verb);

describe('what the controller writes', () => {
  it('is at most 0.38 of what machine-controller-manager writes for a node, and a status at most once a second', async () => {
    pool = await startVirtualPool({
      replicas: 12,
      maxUnavailable: 2,
      rebootMilliseconds: [2000, 2750, 2250, 3000, 2500],
    });
    const { time, cluster } = pool;
    pool.startController();
    await time.runUntil(() => pool.isRolled('metal-v1'));
    let writes = 0;
    const statusWrites = new Map<string, number[]>();
    cluster.onRequest(({ verb, resource, subresource, name, userAgent }) => {
      if (!userAgent.startsWith('controller') || !isWrite(verb)) return;
      writes += 1;
      if (
        subresource !== 'status' ||
        (resource !== 'machinesets' && resource !== 'machinedeployments')
      ) {
        return;
      }
      statusWrites.set(`${resource}/${name}`, [
        ...(statusWrites.get(`${resource}/${name}`) ?? []),
        time.clock.monotonic(),
      ]);
    });
    await pool.useClass('metal-v2');
    await time.runUntil(() => pool.isRolled('metal-v2'));
    expect(writes / 12 / upstreamWritesPerNode).toBeLessThanOrEqual(0.38);
    const pauses = [...statusWrites.values()].flatMap((times) =>
      times.slice(1).map((moment, at) => moment - times[at]!),
    );
    expect(pauses.length).toBeGreaterThan(5);
    expect(Math.min(...pauses)).toBeGreaterThanOrEqual(1000);
  });

  it('always changes something, whatever happens to the pool', async () => {
    pool = await startVirtualPool({ replicas: 3, maxUnavailable: 1, rebootMilliseconds: [2000] });
    const { time, cluster } = pool;
    let writes = 0;
    cluster.onRequest(({ verb, userAgent }) => {
      if (userAgent.startsWith('controller') && isWrite(verb)) writes += 1;
    });
    pool.startController();
    const settle = async (isDone: () => boolean): Promise<void> => {
      await time.runUntil(isDone);
      for (let before = -1; before !== writes;) {
        before = writes;
        await pool.wait(20_000);
      }
    };
    const template = (spec: object) => ({ spec: { template: { spec } } });
    await settle(() => pool.isRolled('metal-v1'));
    await pool.patchDeployment(
      template({ drainTimeout: '1h', nodeTemplate: { metadata: { labels: { a: '1', b: '2' } } } }),
    );
    await settle(() => pool.machines().every(({ spec }) => spec.drainTimeout === '1h'));
    await pool.patchDeployment(
      template({ drainTimeout: '60m', nodeTemplate: { metadata: { labels: { b: null } } } }),
    );
    await settle(() =>
      pool.machines().every(({ spec }) => spec.nodeTemplate?.metadata?.labels?.['b'] === undefined),
    );
    await pool.useClass('metal-v2');
    await settle(() => pool.isRolled('metal-v2'));
    await pool.patchDeployment({ spec: { paused: true } });
    await pool.useClass('metal-v3');
    await settle(
      () =>
        pool
          .deployment()
          .status?.conditions?.some(({ reason }) => reason === 'DeploymentPaused') === true,
    );
    await pool.patchDeployment({ spec: { paused: null } });
    await time.runUntil(() => pool.machines().some(({ spec }) => spec.class.name === 'metal-v3'));
    const chosen =
      pool.machines().find(({ spec }) => spec.class.name === 'metal-v3')?.metadata?.name ?? '';
    await pool.patchDeployment({
      metadata: { annotations: { [marks.triggerDeletion]: `${chosen}~2026-12-01T08:00:00Z` } },
      spec: { replicas: 2 },
    });
    await settle(() => pool.isRolled('metal-v3'));
    await pool.patchDeployment({ spec: { replicas: 3 } });
    await settle(() => pool.isRolled('metal-v3'));
    expect(pool.machines().map(({ metadata }) => metadata?.name)).not.toContain(chosen);
    expect(pool.inVain).toEqual([]);
    // One in vain shows that they are noticed.
    const noticed: string[] = [];
    const same = { type: 'merge', body: { spec: { replicas: 3 } } } as const;
    await noticing(pool.client, cluster, noticed).patch(
      resources.machineDeployments,
      { namespace, name: 'pool-z1' },
      same,
    );
    expect(noticed).toEqual(['machinedeployments/pool-z1: {"spec":{"replicas":3}}']);
  });
});
