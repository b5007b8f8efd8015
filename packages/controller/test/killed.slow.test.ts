import { afterEach, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import { ahead, type VirtualPool, startVirtualPool } from './virtual-pool.js';

let pool: VirtualPool;
afterEach(() => pool.stop());

/** A client whose process is killed when the server has answered so many of its writes. */
function killedAfter(writes: number, client: KubeClient, killed: () => void): KubeClient {
  let left = writes;
  const counted =
    <A extends readonly unknown[], T>(write: (...given: A) => Promise<T>) =>
    async (...given: A): Promise<T> => {
      if (left === 0) throw new Error('killed');
      left -= 1;
      try {
        return await write(...given);
      } finally {
        if (left === 0) killed();
      }
    };
  const [create, patch, remove] = [client.create, client.patch, client.delete].map((write) =>
    counted(write as () => Promise<unknown>),
  );
  return { ...client, create, patch, delete: remove } as KubeClient;
}

it('a controller that is killed after any of its writes is followed by one that loses, doubles and claims nothing twice, whose clock may differ', async () => {
  pool = await startVirtualPool({ replicas: 2, maxUnavailable: 1, rebootMilliseconds: [2000] });
  const { time, cluster } = pool;
  const first = pool.startController();
  await time.runUntil(() => pool.isRolled('metal-v1'));
  await first.stop();
  const identities = () =>
    [pool.machines(), pool.nodes()].map((objects) =>
      objects.map(({ metadata }) => metadata?.uid).toSorted(),
    );
  const before = identities();
  const claims = new Set<string>();
  let mostUnavailable = 0;
  cluster.onWrite(() => {
    mostUnavailable = Math.max(
      mostUnavailable,
      pool.nodes().filter(({ spec }) => spec?.unschedulable === true).length,
    );
    for (const { metadata } of pool.nodes()) {
      const { [marks.target]: target, [marks.selectedSince]: since } = metadata?.annotations ?? {};
      if (target !== undefined) claims.add(`${metadata?.name} ${target}@${since}`);
    }
  });
  let isKilled = true;
  let writes = 0;
  // Until a rollout ends before so many writes are made.
  while (isKilled) {
    writes += 1;
    isKilled = false;
    claims.clear();
    const className = writes % 2 === 0 ? 'metal-v1' : 'metal-v2';
    await pool.useClass(className);
    const killed = pool.startController((client) =>
      killedAfter(writes, client, () => {
        isKilled = true;
      }),
    );
    await time.runUntil(() => isKilled || pool.isRolled(className));
    await killed.stop();
    await pool.wait(1000);
    const next = pool.startController(undefined, {
      clock: ahead(time.clock, [0, 300_000, -300_000][writes % 3]!),
    });
    await time.runUntil(() => pool.isRolled(className));
    await next.stop();
    expect({ writes, identities: identities(), mostUnavailable, claims: claims.size }).toEqual({
      writes,
      identities: before,
      mostUnavailable: 1,
      claims: 2,
    });
  }
  expect(writes).toBeGreaterThan(25);
  expect(pool.inVain).toEqual([]);
});
