import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { explain, type PoolSnapshot } from '../../../../src/index.js';
import { planNodeDrain } from '../../../../src/drivers/machines/plan.js';
import { pod, poolBeforeUpdate, withMachineTimeout } from '../../../support/pool-builder.js';
import { askedUntil, drive } from '../../../support/pool-driver.js';

const minute = 60;
const at = (minutes: number): string =>
  new Date(Date.parse('2026-11-30T12:00:00Z') + minutes * 60_000).toISOString();
const named = (name: string, graceMinutes: number, metadata: object = {}): Pod =>
  pod(name, 'node-01', {
    metadata: { name, namespace: 'default', uid: `uid-${name}`, ...metadata },
    spec: { terminationGracePeriodSeconds: graceMinutes * minute },
  });
const refused = { outcome: 'blocked' as const, retryAt: at(10_000), detail: 'no' };

/**
 * What happens to the pods of a node that has been draining since 12:00, with a configured timeout
 * of two hours.
 */
function planAt(
  minutes: number,
  pods: readonly Pod[],
  evictions: PoolSnapshot['evictions'] | 'forgotten' = {},
) {
  const stuck = pod('stuck', 'node-01', {
    metadata: { name: 'stuck', namespace: 'default', uid: 'uid-stuck', deletionTimestamp: at(0) },
  });
  const pool = drive({
    ...poolBeforeUpdate({ nodes: 1 }),
    pods: [stuck],
    ...(evictions === 'forgotten' ? {} : { evictions }),
  });
  pool.settle();
  const plan = planNodeDrain(
    askedUntil({ ...withMachineTimeout(pool.world.snapshot()), pods }, at(minutes)),
    {},
    at(minutes),
    'node-01',
  );
  const namesOf = (list: readonly Pod[] = []) => list.map(({ metadata }) => metadata?.name);
  return {
    evict: namesOf(plan?.evict),
    end: namesOf(plan?.end),
    remove: namesOf(plan?.remove),
    waiting: plan?.waiting.map(({ why }) => why),
  };
}

const nothing = { evict: [], end: [], remove: [], waiting: [] };

describe('the grace period of a pod', () => {
  it('begins early enough before the deadline, for a pod that would not leave', () => {
    const evictions = { 'uid-db': refused };
    expect(planAt(108, [named('db', 10)], evictions)).toMatchObject({ end: [], remove: [] });
    expect(planAt(110, [named('db', 10)], evictions)).toEqual({ ...nothing, end: ['db'] });
  });

  it('is given to a pod whose turn has not come before the deadline', () => {
    expect(planAt(121, [named('db', 10)])).toEqual({ ...nothing, end: ['db'] });
    const asked = named('db', 10, { deletionTimestamp: at(131), deletionGracePeriodSeconds: 600 });
    expect(planAt(125, [asked])).toEqual({ ...nothing, waiting: ['terminating'] });
    expect(planAt(132, [asked])).toEqual({ ...nothing, remove: ['db'] });
  });

  it('ends also where a program heeds only `evict` and `remove`, whether it remembers evictions or not', () => {
    expect(planAt(129, [named('db', 10)], 'forgotten')).toEqual({ ...nothing, end: ['db'] });
    expect(planAt(130, [named('db', 10)], 'forgotten')).toEqual({ ...nothing, remove: ['db'] });
    expect(planAt(130, [named('db', 10)])).toEqual({ ...nothing, evict: ['db'] });
    expect(planAt(131, [named('db', 10)], { 'uid-db': refused })).toEqual({
      ...nothing,
      remove: ['db'],
    });
  });

  it('counts no longer than the drain, and that is told before', () => {
    const runner = named('runner', 180, {
      deletionTimestamp: at(180),
      deletionGracePeriodSeconds: 10_800,
    });
    expect(planAt(119, [runner])).toEqual({ ...nothing, waiting: ['terminating'] });
    expect(planAt(121, [runner])).toEqual({ ...nothing, remove: ['runner'] });
    const owned = {
      ownerReferences: [
        { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'runner', uid: 'u', controller: true },
      ],
    };
    const [node] = explain(
      {
        ...withMachineTimeout(poolBeforeUpdate({ nodes: 1 })),
        pods: [named('runner', 180, owned)],
      },
      {},
      at(0),
    ).nodes;
    expect(node?.notes).toEqual([
      'pod default/runner has a grace period of 3h, but is killed when the drain times out after 2h; raise the drain timeout or lower terminationGracePeriodSeconds',
    ]);
  });

  it('costs the others nothing: however many terminate, the rest is asked', () => {
    const terminating = Array.from({ length: 10 }, (_, index) =>
      named(`runner-${index}`, 180, { deletionTimestamp: at(180) }),
    );
    expect(planAt(1, [...terminating, named('db', 10)]).evict).toEqual(['db']);
  });

  it('is over once the pod was deleted without one: its finalizer is named, and it is not deleted again', () => {
    const kept = named('train', 1, {
      deletionTimestamp: at(121),
      deletionGracePeriodSeconds: 0,
      finalizers: ['example.com/backup'],
    });
    expect(planAt(125, [kept])).toEqual({
      ...nothing,
      waiting: [
        'deleted, and kept by its finalizer example.com/backup, which has to be removed by its owner',
      ],
    });
  });
});

describe('a node that does not answer', () => {
  const unknown = { conditions: [{ type: 'Ready', status: 'Unknown', lastTransitionTime: at(1) }] };
  const lost = (taints: readonly object[]) => {
    const evictions = { 'uid-db': refused };
    const pool = drive({ ...poolBeforeUpdate({ nodes: 1 }), pods: [named('db', 1)], evictions });
    pool.settle();
    pool.patchNode('node-01', { status: unknown, spec: { taints } });
    pool.pass(300);
    pool.settle();
    return pool;
  };

  it('is left with its pods, and not told to update, whatever deadline passes', () => {
    const pool = lost([]);
    expect([pool.phases(), pool.writes.filter(({ resource }) => resource.kind === 'Pod')]).toEqual([
      { 'node-01': 'Draining' },
      [],
    ]);
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[0]?.waitsFor).toBe(
      'NODE_UNREACHABLE',
    );
  });

  it.each([
    ['metal-v1', [], 'Ready'],
    ['metal-v3', [], 'Ready'],
    ['metal-v3', [named('db', 1)], 'Draining'],
  ])(
    'after an update that broke its kubelet is updated to %s only if it is empty (%#)',
    (className, pods, phase) => {
      const first = drive(poolBeforeUpdate({ nodes: 1 }));
      first.settle();
      first.pass(1);
      first.report('node-01', 'failed');
      first.patchNode('node-01', { status: unknown });
      first.settle();
      const pool = drive({ ...first.world.snapshot(), pods });
      pool.pass(10);
      pool.useClass(className);
      pool.settle();
      expect(pool.phases()).toEqual({ 'node-01': phase });
    },
  );

  it('is not updated because of an attempt in an earlier rollout, even if it is empty', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    pool.settle();
    pool.report('node-01', 'successful');
    pool.settle();
    pool.pass(60);
    pool.useClass('metal-v3');
    while (pool.selected().length === 0) pool.writeOnly(1);
    pool.patchNode('node-01', {
      status: { conditions: [{ type: 'Ready', status: 'Unknown', lastTransitionTime: at(60) }] },
    });
    pool.settle();
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[0]?.waitsFor).toBe(
      'NODE_UNREACHABLE',
    );
  });

  it('is emptied once somebody says that it is out of service', () => {
    const pool = lost([
      { key: 'node.kubernetes.io/out-of-service', value: 'nodeshutdown', effect: 'NoExecute' },
    ]);
    expect(
      pool.writes.filter(({ resource }) => resource.kind === 'Pod').map(({ verb }) => verb),
    ).toEqual(['delete']);
  });
});

describe('what an update does to pods is noted before', () => {
  const owned = {
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'set', uid: 'u', controller: true },
    ],
  };
  it.each<[string, Pod, readonly string[]]>([
    [
      'nothing makes it anew',
      named('notebook', 0, { ownerReferences: [] }),
      [
        'pod default/notebook has no controller, so it is not recreated after eviction; save its work, or run it from a Deployment, StatefulSet or Job',
      ],
    ],
    [
      'it asks to be left alone',
      named('train', 0, {
        ...owned,
        annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' },
      }),
      [
        'pod default/train asks not to be evicted (cluster-autoscaler.kubernetes.io/safe-to-evict=false), but this drain does not wait for it; to let it finish, hold the node',
      ],
    ],
    [
      'it loses data',
      pod('redis', 'node-01', {
        metadata: { name: 'redis', namespace: 'default', ...owned },
        spec: { volumes: [{ name: 'data', emptyDir: {} }] },
      }),
      [
        'pod default/redis loses the data in its emptyDir volumes (data); copy what you need, or use a persistent volume',
      ],
    ],
    ['it just moves', named('web', 0, owned), []],
  ])('%s', (_, givenPod, notes) => {
    expect(
      explain({ ...poolBeforeUpdate({ nodes: 1 }), pods: [givenPod] }, {}, at(0)).nodes[0]?.notes,
    ).toEqual(notes);
  });
});
