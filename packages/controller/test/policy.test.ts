import { type Pod, resources } from '@gardener-inplace/api';
import type { PoolPolicy } from '@gardener-inplace/state-machine';
import { afterEach, describe, expect, it } from '@jest/globals';
import { controllerManifests } from '../src/index.js';
import { namespace, startVirtualPool, type VirtualPool } from './virtual-pool.js';

const minute = 60_000;

describe('a controller with a policy', () => {
  let pool: VirtualPool;
  afterEach(() => pool.stop());

  const updated = (): number => pool.machines().filter(({ spec }) => spec.class.name === 'metal-v2').length;
  const isAnyAway = (): boolean => pool.nodes().some(({ spec }) => spec?.unschedulable === true);

  /** The virtual clock starts at 08:00. */
  async function start(policy: PoolPolicy) {
    pool = await startVirtualPool({ replicas: 2, maxUnavailable: 1, rebootMilliseconds: [minute] });
    const controller = pool.startController(undefined, { policy });
    await pool.time.runUntil(() => pool.isRolled('metal-v1'));
    return controller;
  }

  it("waits for the Shoot's window, and continues a soak after a restart", async () => {
    const policy = { window: 'shoot', soak: '10m' } as const;
    const first = await start(policy);
    await pool.useClass('metal-v2');
    await pool.wait(minute);
    const shootInfo = {
      metadata: { namespace: 'kube-system', name: 'shoot-info' },
      data: { maintenanceBegin: '091500+0100', maintenanceEnd: '101500+0100' },
    };
    pool.cluster.store.put(resources.configMaps, shootInfo);
    await pool.time.runUntil(isAnyAway);
    expect(new Date(pool.time.clock.now()).toISOString()).toContain('T08:15');
    await pool.time.runUntil(() => !isAnyAway());
    const back = pool.time.clock.now();
    await pool.wait(5 * minute);
    await first.stop();
    pool.startController(undefined, { policy });
    await pool.time.runUntil(isAnyAway);
    expect(Math.round((pool.time.clock.now() - back) / minute)).toBe(10);
  });

  it('waits for a replacement pod outside the pool', async () => {
    await start({ waitForPods: true });
    const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'web', controller: true }];
    const put = (name: string, nodeName: string, status: 'True' | 'False'): void => {
      const pod: Pod = {
        metadata: { name, namespace: 'default', ownerReferences },
        spec: { nodeName, containers: [{ name: 'web', image: 'web' }] },
        status: { phase: 'Running', conditions: [{ type: 'Ready', status }] },
      };
      pool.cluster.store.put(resources.pods, pod);
    };
    put('web-0', 'node-0', 'True');
    put('web-1', 'node-1', 'True');
    put('web-2', 'elsewhere', 'False');
    await pool.wait(minute);
    await pool.useClass('metal-v2');
    await pool.wait(10 * minute);
    expect([updated(), isAnyAway()]).toEqual([1, false]);
    put('web-2', 'elsewhere', 'True');
    await pool.time.runUntil(() => updated() === 2);
  });
});

it.each<[{ window?: 'shoot' }, boolean]>([
  [{}, false],
  [{ window: 'shoot' }, true],
])('the manifests for %j grant access to shoot-info: %s', (policy, isGranted) => {
  const { control } = controllerManifests({ image: 'example.com/inplace:1', config: { namespace, policy } });
  expect(JSON.stringify(control).includes('"resourceNames":["shoot-info"]')).toBe(isGranted);
});
