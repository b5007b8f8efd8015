import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { explain, holdPatch, type PoolPolicy, type PoolSnapshot } from '../../../src/index.js';
import { poolRecordOf } from '../../../src/public/machines.js';
import { trimPod } from '../../../src/drain/trim-pod.js';
import { pod, poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive } from '../../support/pool-driver.js';

const ready = { conditions: [{ type: 'Ready', status: 'True' }], containerStatuses: [] } as const;
const unready = { conditions: [{ type: 'Ready', status: 'False' }] } as const;
const crashing = {
  ...unready,
  containerStatuses: [{ state: { waiting: { reason: 'CrashLoopBackOff' } } }],
};
const owned = (name: string, node: string, kind: string, status: Pod['status'] = ready): Pod =>
  pod(name, node, {
    metadata: {
      ownerReferences: [{ apiVersion: 'apps/v1', kind, name: kind, uid: kind, controller: true }],
    },
    status,
  });

/** Four nodes, two at a time, from 12:00 on. */
function rolling(policy: PoolPolicy, more: Partial<PoolSnapshot> = {}) {
  const pool = drive({ ...poolBeforeUpdate({ nodes: 4, maxUnavailable: 2 }), ...more }, policy);
  return {
    ...pool,
    /** Lets minutes pass and nodes succeed; returns the nodes that are then unavailable. */
    after(minutes: number, ...succeeding: readonly string[]): readonly string[] {
      pool.pass(minutes);
      for (const node of succeeding) pool.report(node, 'successful');
      pool.settle();
      return pool.cordoned();
    },
    why: (name = 'node-04') =>
      explain(pool.world.snapshot(), policy, pool.now()).nodes.find(({ node }) => node === name)
        ?.waitsFor,
  };
}

describe('a canary', () => {
  it('goes alone, takes pods while it soaks, and leaves nothing stored at the end', () => {
    const pool = rolling({ soak: '1h' });
    expect([pool.after(0), pool.why()]).toEqual([['node-01'], 'CANARY_UPDATING']);
    expect([pool.after(10, 'node-01'), pool.after(59), pool.why()]).toEqual([[], [], 'SOAKING']);
    expect(pool.after(1)).toEqual(['node-02', 'node-03']);
    expect([pool.after(10, 'node-02', 'node-03'), pool.after(10, 'node-04')]).toEqual([
      ['node-04'],
      [],
    ]);
    expect(poolRecordOf(pool.world.snapshot().deployments)).not.toHaveProperty('progress');
  });

  it.each([
    [
      'pods',
      'proxy',
      {
        ...crashing,
        conditions: [
          { type: 'Ready', status: 'False', lastTransitionTime: '2026-11-30T12:30:00Z' },
        ],
      },
    ],
    [
      'pods',
      'proxy',
      {
        conditions: [
          { type: 'Ready', status: 'False', lastTransitionTime: '2026-11-30T12:30:00Z' },
        ],
      },
    ],
    ['nodes', 'node-01', unready],
  ])('soaks again after a problem with %s/%s', (resource, name, status) => {
    const pool = rolling({ soak: '1h' }, { pods: [owned('proxy', 'node-01', 'DaemonSet')] });
    pool.after(0);
    pool.after(10, 'node-01');
    pool.world.change(resource, name, { status });
    expect([pool.after(60), pool.why()]).toEqual([[], 'CANARY_UNHEALTHY']);
    pool.world.change(resource, name, { status: ready });
    expect([pool.after(0), pool.after(59), pool.after(1)]).toEqual([[], [], ['node-02']]);
  });

  const crashed = (restartCount: number) => [
    { restartCount, lastState: { terminated: { finishedAt: '2026-11-30T12:40:00Z' } } },
  ];

  it.each([
    [
      'an outage',
      'nodes',
      'node-01',
      { conditions: [{ ...ready.conditions[0], lastTransitionTime: '2026-11-30T12:40:00Z' }] },
      100,
    ],
    ['a crash loop', 'pods', 'proxy', { containerStatuses: crashed(5) }, 100],
    ['a crash loop of a sidecar', 'pods', 'proxy', { initContainerStatuses: crashed(2) }, 100],
    ['a single restart', 'pods', 'proxy', { containerStatuses: crashed(1) }, 70],
  ])(
    'is judged by the traces of %s that no controller saw',
    (_, resource, name, status, endsAfter) => {
      const first = rolling({ soak: '1h' }, { pods: [owned('proxy', 'node-01', 'DaemonSet')] });
      first.after(0);
      first.after(10, 'node-01');
      first.world.change(resource, name, { status });
      const left = first.world.snapshot();
      const next = rolling({ soak: '1h' }, { ...left, pods: (left.pods ?? []).map(trimPod) });
      expect([next.after(endsAfter - 1), next.after(1)]).toEqual([[], ['node-02', 'node-03']]);
    },
  );

  it('is needed again for a newer template', () => {
    const pool = rolling({ canary: 1 });
    pool.after(0);
    pool.after(10, 'node-01');
    pool.useClass('metal-v3');
    pool.after(0);
    expect(pool.after(10, 'node-02', 'node-03')).toEqual(['node-01']);
  });

  it('stays the only one if the controller dies after every write', () => {
    const pool = rolling({ canary: 1 });
    for (let restart = 0; restart < 40; restart += 1) pool.writeOnly(1);
    expect(pool.cordoned()).toEqual(['node-01']);
  });
});

it.each([
  [{ canary: 2 }, 'CANARY_FAILED', ['node-01']],
  [{ stopAfterFailures: 1 }, 'TOO_MANY_FAILURES', ['node-01']],
  [{ stopAfterFailures: 2 }, 'NO_FREE_SLOT', ['node-01', 'node-03']],
])('after one failure under %j, nodes wait for %s', (policy, code, unavailable) => {
  const pool = rolling(policy);
  pool.after(0);
  pool.report('node-01', 'failed');
  expect([pool.after(10, 'node-02'), pool.why()]).toEqual([unavailable, code]);
});

describe('a window', () => {
  const policy = { window: { start: '12:00', end: '12:30' } };

  it.each([
    [14, ['node-03', 'node-04']],
    [16, []],
  ])('of 30 minutes, after nodes that took %d, starts %j', (minutes, unavailable) => {
    const pool = rolling(policy);
    pool.after(0);
    expect(pool.after(minutes, 'node-01', 'node-02')).toEqual(unavailable);
  });

  it('opens again after a single node that took longer than it lasts', () => {
    const pool = rolling({ ...policy, canary: 2, soak: '0s' });
    pool.after(0);
    pool.after(10, 'node-02');
    expect([pool.after(30, 'node-01'), pool.why()]).toEqual([[], 'WINDOW_CLOSED']);
    expect(pool.after(24 * 60 - 40)).toEqual(['node-03', 'node-04']);
  });

  it('stays shut if the only node so far took longer than it lasts', () => {
    const pool = rolling({ ...policy, canary: 1, soak: '0s' });
    pool.after(0);
    expect([pool.after(40, 'node-01'), pool.why()]).toEqual([[], 'WINDOW_TOO_SHORT']);
  });

  it('lets running updates finish, and stays shut while nodes take longer than it lasts', () => {
    const pool = rolling(policy);
    pool.after(0);
    expect([pool.after(40, 'node-01', 'node-02'), pool.why()]).toEqual([[], 'WINDOW_TOO_SHORT']);
    expect(
      rolling({ ...policy, expectedNodeDuration: '15m' }, pool.world.snapshot()).after(24 * 60),
    ).toEqual(['node-03', 'node-04']);
  });

  it.each([{}, { shootInfo: { maintenanceBegin: '990000+0000', maintenanceEnd: '130000+0000' } }])(
    'is closed if unknown: %j',
    (more) => {
      const pool = rolling({ window: 'shoot' }, more);
      expect([pool.after(0), pool.why()]).toEqual([[], 'WINDOW_UNKNOWN']);
    },
  );
});

describe('a slot that was stored just before the controller died', () => {
  function interrupted(policy: PoolPolicy) {
    const pool = rolling(policy);
    while (
      Object.keys(poolRecordOf(pool.world.snapshot().deployments)?.selected ?? {}).length === 0
    ) {
      pool.writeOnly(1);
    }
    expect(pool.cordoned()).toEqual([]);
    return pool;
  }
  const window = { start: '12:00', end: '12:30' };

  it('is used while the update still fits into the window', () => {
    expect(interrupted({ window }).after(5)).toEqual(['node-01', 'node-02']);
  });

  it.each([25, 60])('waits for the next window %d minutes later', (minutes) => {
    const pool = interrupted({ window });
    expect([pool.after(minutes), pool.why('node-01')]).toEqual([[], 'WINDOW_CLOSED']);
    expect(pool.after(24 * 60 - minutes)).toEqual(['node-01', 'node-02']);
    expect(pool.after(10, 'node-01', 'node-02')).toEqual(['node-03', 'node-04']);
  });

  it.each([
    [{}, ['node-02', 'node-03']],
    [{ canary: 1 }, ['node-02']],
  ])('goes to another node if its own has been held since, under %j', (policy, unavailable) => {
    const pool = interrupted(policy);
    pool.patchNode('node-01', holdPatch({}));
    expect([pool.after(1), pool.why('node-01')]).toEqual([unavailable, 'HELD']);
  });
});

describe('waitForPods', () => {
  it.each([
    ['a pending replacement', [owned('new', '', 'ReplicaSet', unready)], false],
    [
      'a crash-looping replica',
      [owned('new', 'other', 'ReplicaSet'), owned('more', 'other', 'ReplicaSet', crashing)],
      false,
    ],
    [
      'a ready replacement beside a pending extra',
      [owned('new', 'other', 'ReplicaSet'), owned('more', '', 'ReplicaSet', unready)],
      true,
    ],
    [
      'a scale-down, and trouble in another workload',
      [owned('db', 'other', 'StatefulSet', crashing)],
      true,
    ],
  ])('with %s', (title, otherPods, goesOn) => {
    const first = rolling({ waitForPods: true }, { pods: [owned('web', 'node-01', 'ReplicaSet')] });
    first.after(0);
    const pool = rolling(
      { waitForPods: true },
      {
        ...first.world.snapshot(),
        otherPods,
        replicas: { ReplicaSet: title.startsWith('a scale-down') ? 0 : 1 },
      },
    );
    expect([pool.after(10, 'node-01'), pool.why()]).toEqual([['node-02'], 'WAVE_UPDATING']);
    expect([pool.after(1, 'node-02'), pool.why()]).toEqual(
      goesOn ? [['node-03', 'node-04'], 'AGENT'] : [[], 'PODS_NOT_READY'],
    );
  });
});

describe('a held node', () => {
  it('costs no slot, and starts when the hold ends', () => {
    const pool = rolling({});
    pool.patchNode('node-01', holdPatch({ until: '2026-11-30T12:15:00Z' }));
    expect([pool.after(0), pool.why('node-01')]).toEqual([['node-02', 'node-03'], 'HELD']);
    expect([pool.after(10, 'node-02', 'node-03'), pool.after(5)]).toEqual([
      ['node-04'],
      ['node-01', 'node-04'],
    ]);
  });

  it('is not deleted as the surplus of a surge', () => {
    const pool = rolling({}, poolBeforeUpdate({ nodes: 2, maxSurge: 1, maxUnavailable: 0 }));
    pool.patchNode('node-01', holdPatch({}));
    pool.after(0);
    pool.provideNodes();
    pool.after(0);
    pool.after(10, 'node-02');
    expect(pool.classes()).toEqual(['metal-v1', 'metal-v2', 'metal-v2']);
    pool.patchNode('node-01', holdPatch(undefined));
    pool.after(0);
    expect(pool.classes()).toEqual(['metal-v2', 'metal-v2']);
  });
});

it('a marked pod holds its node back until it has finished', () => {
  const metadata = { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } };
  const pool = rolling(
    {},
    { ...poolBeforeUpdate({ nodes: 1 }), pods: [pod('training', 'node-01', { metadata })] },
  );
  expect([pool.after(0), pool.after(30), pool.why('node-01')]).toEqual([[], [], 'HELD_BY_POD']);
  pool.world.change('pods', 'training', { status: { phase: 'Succeeded' } });
  expect(pool.after(0)).toEqual(['node-01']);
});

it("Karpenter's mark with a duration holds its node back until that long after the pod's start", () => {
  const fields = {
    metadata: { annotations: { 'karpenter.sh/do-not-disrupt': '2h' } },
    status: { startTime: '2026-11-30T11:00:00Z' },
  };
  const pool = rolling(
    { podHoldTimeout: '24h' },
    { ...poolBeforeUpdate({ nodes: 1 }), pods: [trimPod(pod('training', 'node-01', fields))] },
  );
  expect([pool.now(), pool.after(0), pool.after(59)]).toEqual(['2026-11-30T12:00:00.000Z', [], []]);
  expect(
    explain(pool.world.snapshot(), { podHoldTimeout: '24h' }, pool.now()).nodes[0]?.blocker.until,
  ).toBe('2026-11-30T13:00:00Z');
  expect(pool.after(1)).toEqual(['node-01']);
});

it('explain warns if it is not given the policy that the controller follows', () => {
  const pool = rolling({ canary: 1 });
  pool.after(0);
  const warnings = (policy: PoolPolicy) =>
    explain(pool.world.snapshot(), policy, pool.now()).warnings.map(({ code }) => code);
  expect([warnings({}), warnings({ canary: 1 })]).toEqual([['POLICY_UNKNOWN'], []]);
});
