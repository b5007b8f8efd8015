import { afterEach, describe, expect, it } from '@jest/globals';
import { type VirtualPool, startVirtualPool } from './virtual-pool.js';

let pool: VirtualPool;
afterEach(() => pool.stop());

const cordoned = (): number =>
  pool.nodes().filter(({ spec }) => spec?.unschedulable === true).length;

describe('hours of a rollout', () => {
  it('pass in seconds: 12 nodes, 2 at a time, 20 minutes of reboot each and 500 s until one counts', async () => {
    pool = await startVirtualPool({
      replicas: 12,
      maxUnavailable: 2,
      rebootMilliseconds: [20 * 60_000],
    });
    const { time, cluster } = pool;
    pool.startController();
    await time.runUntil(() => pool.isRolled('metal-v1'));
    const began = time.clock.now();
    let most = 0;
    cluster.onWrite(() => {
      most = Math.max(most, cordoned());
    });
    await pool.useClass('metal-v2');
    await time.runUntil(() => pool.isRolled('metal-v2'));
    const hours = (time.clock.now() - began) / 3_600_000;
    expect([hours >= 2, hours < 2.5]).toEqual([true, true]);
    expect(most).toBe(2);
    expect(new Set(pool.nodes().map(({ status }) => status?.nodeInfo?.kubeletVersion))).toEqual(
      new Set(['v1.36.2']),
    );
  });
});
