import { type Pod, resources } from '@gardener-inplace/api';
import {
  createMetrics,
  type KubeClient,
  type KubeObject,
  type Resource,
  type WatchOptions,
} from '@gardener-inplace/kube-runtime';
import type { Decision, PoolPolicy } from '@gardener-inplace/rollout';
import { afterEach, describe, expect, it } from '@jest/globals';
import { controllerManifests } from '../src/index.js';
import { namespace, startVirtualPool, type VirtualPool } from './virtual-pool.js';

const minute = 60_000;
const crashing = { state: { waiting: { reason: 'CrashLoopBackOff' } } };

describe('a controller with a policy', () => {
  let pool: VirtualPool;
  afterEach(() => pool.stop());

  const updated = (): number =>
    pool.machines().filter(({ spec }) => spec.class.name === 'metal-v2').length;
  const isAnyCordoned = (): boolean =>
    pool.nodes().some(({ spec }) => spec?.unschedulable === true);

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
    await pool.time.runUntil(isAnyCordoned);
    expect(new Date(pool.time.clock.now()).toISOString()).toContain('T08:15');
    await pool.time.runUntil(() => !isAnyCordoned());
    const back = pool.time.clock.now();
    await pool.wait(5 * minute);
    await first.stop();
    pool.startController(undefined, { policy });
    await pool.time.runUntil(isAnyCordoned);
    expect(Math.round((pool.time.clock.now() - back) / minute)).toBe(10);
  });

  it('waits for a replacement pod outside the pool', async () => {
    await start({ waitForPods: true });
    const ownerReferences = [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'web', controller: true },
    ];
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
    expect([updated(), isAnyCordoned()]).toEqual([1, false]);
    put('web-2', 'elsewhere', 'True');
    await pool.time.runUntil(() => updated() === 2);
  });

  function putPod(kind: string, status: 'True' | 'False'): void {
    const ownerReferences = [
      { apiVersion: 'apps/v1', kind, name: 'app', uid: 'app', controller: true },
    ];
    const pod: Pod = {
      metadata: { name: 'app-0', namespace: 'default', ownerReferences },
      spec: { nodeName: 'node-0' },
      status: {
        phase: 'Running',
        conditions: [{ type: 'Ready', status }],
        containerStatuses: status === 'True' ? [] : [crashing],
      },
    };
    pool.cluster.store.put(resources.pods, pod);
  }

  it('waits for a pod that is not created again, until its workload is scaled down', async () => {
    await start({ waitForPods: true });
    const scale = (replicas: number): unknown =>
      pool.cluster.store.put(resources.replicaSets, {
        metadata: { namespace: 'default', name: 'app', uid: 'app' },
        spec: { replicas },
      });
    scale(1);
    putPod('ReplicaSet', 'True');
    await pool.wait(minute);
    await pool.useClass('metal-v2');
    await pool.wait(70 * minute);
    expect(updated()).toBe(1);
    scale(0);
    await pool.wait(5 * minute);
    expect(updated()).toBe(2);
  });

  it('does not pass a soak on a silent watch, and reports the failure of the canary', async () => {
    const first = await start({});
    await first.stop();
    putPod('DaemonSet', 'True');
    const withoutPodEvents = (client: KubeClient): KubeClient => ({
      ...client,
      async *watch<T extends KubeObject>(resource: Resource, options?: WatchOptions) {
        for await (const event of client.watch<T>(resource, options)) {
          if (resource.plural !== 'pods') yield event;
        }
      },
    });
    const metrics = createMetrics({ program: 'controller', version: '1' });
    const failures: string[] = [];
    const onDecision = (_: string, { kind, why }: Decision): unknown =>
      kind === 'judge' && failures.push(why);
    pool.startController(withoutPodEvents, {
      policy: { soak: '10m', recoveryTimeout: '5m' },
      metrics,
      onDecision,
    });
    await pool.useClass('metal-v2');
    await pool.time.runUntil(() => updated() === 1 && !isAnyCordoned());
    await pool.wait(minute);
    // The simulated kubelet would make the pod ready again.
    pool.cluster.faults.add({
      match: { verb: 'patch', resource: 'pods', subresource: 'status' },
      effect: { type: 'error', code: 404 },
    });
    putPod('DaemonSet', 'False');
    await pool.wait(20 * minute);
    expect([updated(), failures]).toEqual([
      1,
      [expect.stringContaining('pod default/app-0 of DaemonSet default/app is not ready')],
    ]);
    expect(await metrics.text()).toMatch(/phase="Failed"} 1/);
  });
});

it.each<[{ window?: 'shoot' }, boolean]>([
  [{}, false],
  [{ window: 'shoot' }, true],
])('the manifests for %j grant access to shoot-info: %s', (policy, isGranted) => {
  const { control } = controllerManifests({
    image: 'example.com/inplace:1',
    config: { namespace, policy },
  });
  expect(JSON.stringify(control).includes('"resourceNames":["shoot-info"]')).toBe(isGranted);
});

it.each([false, true])(
  'the manifests grant access to workloads if waitForPods is set: %s',
  (waitForPods) => {
    const { control } = controllerManifests({
      image: 'example.com/inplace:1',
      config: { namespace, policy: { waitForPods } },
    });
    expect(JSON.stringify(control).includes('statefulsets')).toBe(waitForPods);
  },
);
