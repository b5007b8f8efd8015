import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import {
  backedOff,
  Conducted,
  Controlled,
  first,
  fourth,
  gpus,
  planners,
  podOf,
  second,
  third,
} from './rollouts.js';

const soak = { canary: 1, soak: '1h' };
const web = (node: string, status?: object) => podOf('ReplicaSet', 'web', node, status);

const starting = {
  spec: {
    taints: [{ key: 'node.gardener.cloud/critical-components-not-ready', effect: 'NoSchedule' }],
  },
};
const inZone = (zone: string) => ({
  metadata: { labels: { 'topology.kubernetes.io/zone': zone } },
});

describe.each(planners)('after a bad version, under %s', (_, Rollout) => {
  it('the pods that it broke are no reason to ignore failures on the next version', () => {
    const pool = new Rollout(soak);
    pool.pods = [web(first)];
    pool.update(first);
    pool.pods = [web(first, backedOff(1))];
    pool.after(120);
    pool.newVersion().update(first);
    pool.pods = [web(first, backedOff(1))];
    expect([pool.after(0), pool.after(120), pool.said()]).toEqual([
      2,
      2,
      expect.stringContaining('CANARY_UNHEALTHY'),
    ]);
  });

  it.each([
    ['its critical components do not start', starting],
    ['its disk is full', { status: { conditions: [{ type: 'DiskPressure', status: 'True' }] } }],
  ])('the next one reaches the node although %s', (__, damage) => {
    const pool = new Rollout(soak);
    pool.update(first, damage);
    expect([pool.after(600), pool.said()]).toEqual([
      1,
      expect.stringContaining('node-01 NODE_WORSE'),
    ]);
    pool.newVersion().after(0);
    expect(pool.started).toEqual([first, first]);
  });

  it('the next one reaches the node although another zone comes first', () => {
    const pool = new Rollout({ order: 'zone-by-zone' }, 2)
      .change(first, inZone('a'))
      .change(second, inZone('b'));
    pool.update(first);
    pool.update(second, starting);
    pool.newVersion().after(0);
    expect(pool.started).toEqual([first, second, second]);
  });

  it('a marked pod delays the next one only until its timeout', () => {
    const pool = new Rollout({ podHoldTimeout: '1h' });
    pool.update(first, starting);
    const { metadata, ...rest } = web(first);
    pool.pods = [
      {
        ...rest,
        metadata: {
          ...metadata,
          annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' },
        },
      },
    ];
    expect([pool.newVersion().after(0), pool.after(59), pool.after(1), pool.started]).toEqual([
      1,
      1,
      2,
      [first, first],
    ]);
  });

  it('only the nodes that had it start while its pods are missing', () => {
    const pool = new Rollout({ waitForPods: true });
    pool.pods = [first, second, third, fourth].map((node) => web(node));
    pool.replicas = { web: 4 };
    pool.update(first);
    const database = podOf('StatefulSet', 'db', first);
    pool.pods = [...pool.pods, database];
    pool.newVersion().update(first);
    expect([pool.after(600), pool.started]).toEqual([2, [first, first]]);
    pool.pods = [...pool.pods, web(first)];
    expect(pool.after(0)).toBe(2);
    pool.pods = [...pool.pods, database];
    expect(pool.after(0)).toBe(3);
  });
});

it.each<[PoolPolicy, number, number]>([
  [soak, 0, 1],
  [soak, 1, 1],
  [{ maxUnavailable: 1 }, 0, 2],
])(
  'under %j, if only deployment %i gets the new template, %i updates start, none at once',
  (policy, changed, started) => {
    const pool = new Controlled(policy, 4, 2);
    pool.after(0);
    pool.remove(first).after(600);
    pool.patchDeployments(
      { spec: { template: { spec: { class: { name: 'metal-v9' } } } } },
      changed,
    );
    expect([pool.after(0), pool.after(1), pool.said(), pool.after(600)]).toEqual([
      1,
      1,
      expect.stringContaining('POOL_CHANGING'),
      started,
    ]);
    expect(pool.newVersion().after(0)).toBe(2);
  },
);

it('a budget that closed before the pool was changed again still counts as closed during the rollout', () => {
  const pool = new Conducted({ drainDespiteImpossibleBudgets: true }, 2);
  pool.update(first, gpus('0'));
  pool.newVersion().after(1);
  expect(pool.plan().record).toMatchObject({
    startedAt: pool.time(11),
    firstStartedAt: pool.time(0),
  });
});

it('no healthy node starts while one that is unhealthy has to wait for its fix', () => {
  const pool = new Controlled({}, 8, 2).patchDeployments({
    spec: { strategy: { inPlaceUpdate: { maxUnavailable: 3 } } },
  });
  const hold = (value: string | null) => ({
    metadata: { annotations: { 'inplace.gardener.cloud/hold': value } },
  });
  for (const number of [3, 4, 5, 6, 7, 8]) pool.change(`node-0${number}`, hold('{}'));
  for (const node of [first, second]) pool.update(node, starting);
  for (const number of [4, 6, 8]) pool.change(`node-0${number}`, hold(null));
  pool.pods = [first, second].map((node) => web(node));
  const status = {
    observedGeneration: 1,
    disruptionsAllowed: 1,
    currentHealthy: 2,
    desiredHealthy: 1,
    expectedPods: 2,
  };
  pool.budgets = [
    {
      metadata: { name: 'web', namespace: 'apps', generation: 1 },
      spec: { maxUnavailable: 1, selector: {} },
      status,
    },
  ];
  pool.newVersion().after(0);
  expect(pool.started.slice(2)).toEqual([first]);
});
