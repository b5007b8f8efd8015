import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { type Pod, resources } from '@gardener-inplace/api';
import { planPool, type Write } from '@gardener-inplace/rollout';
import { createEvictionMemory, sendWrites } from '../src/index.js';
import { pod, type PoolWorld, startPoolWorld } from './pool-world.js';

let world: PoolWorld;
beforeEach(async () => {
  world = await startPoolWorld({ replicas: 2 });
});
afterEach(() => world.stop());

const pods = () => world.cluster.store.list(resources.pods) as unknown as readonly Pod[];

async function evictionOf(name: string): Promise<Write> {
  const { metadata } = await world.client.create(resources.pods, pod(name, ''));
  return {
    store: 'target',
    resource: resources.pods,
    object: { namespace: 'default', name },
    verb: 'evict',
    uid: metadata!.uid!,
  };
}

it('rolls a pool together with planPool', async () => {
  for (const className of ['metal-v1', 'metal-v2']) {
    await world.useClass(className);
    while (
      world.deployment().status?.availableReplicas !== 2 ||
      world.machines().some(({ spec }) => spec.class.name !== className)
    ) {
      const snapshot = {
        deployments: [world.deployment()],
        machineSets: world.sets(),
        machines: world.machines(),
        nodes: world.nodes(),
      };
      for (const decision of planPool(snapshot, {}, new Date())) {
        await sendWrites(decision.writes, world.client);
      }
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }
  expect(world.nodes().map(({ spec }) => spec?.unschedulable === true)).toEqual([false, false]);
});

it('drops the remaining writes after a conflict', async () => {
  const eviction = await evictionOf('web');
  const stale: Write = { ...eviction, verb: 'check-unchanged', resourceVersion: '0' };
  expect(await sendWrites([stale, eviction], world.client)).toMatchObject({
    applied: false,
    isConflict: true,
  });
  expect(pods()).toHaveLength(1);
});

it('reports and remembers a refused eviction, and evicts the other pods', async () => {
  const writes = [await evictionOf('db'), await evictionOf('web')];
  world.cluster.faults.add({
    match: { name: 'db' },
    effect: { type: 'error', code: 403, reason: 'Forbidden' },
  });
  const evictions = createEvictionMemory();
  expect(await sendWrites(writes, world.client, { evictions })).toMatchObject({
    applied: false,
    isConflict: false,
    reason: expect.stringContaining('pods/eviction'),
  });
  expect(Object.values(evictions.answers()).map(({ outcome }) => outcome)).toEqual([
    'forbidden',
    'accepted',
  ]);
  expect(pods().map(({ metadata }) => metadata?.name)).toEqual(['db']);
});
