import { describe, expect, it } from '@jest/globals';
import { marks, type Pod, type Taint } from '@gardener-inplace/api';
import { explain, type PoolPolicy } from '../../../../src/index.js';
import { planRollout } from '../../../../src/drivers/machines/forecast.js';
import { pod, poolBeforeUpdate } from '../../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../../support/pool-driver.js';

const reportOf = (pool: PoolDriver, policy: PoolPolicy = {}) =>
  explain(pool.world.snapshot(), policy, pool.now());

const uncompared = { compareWithBaseline: false };

/**
 * A pool of three whose first node reported success after ten minutes, with taints that it had
 * before and has now.
 */
const afterFirst = (
  before: readonly Taint[],
  now: readonly Taint[],
  policy: PoolPolicy = uncompared,
): PoolDriver => {
  const pool = drive(poolBeforeUpdate({ nodes: 3 }), policy);
  pool.patchNode('node-01', { spec: { taints: before } });
  pool.settle();
  pool.pass(10);
  pool.patchNode('node-01', { spec: { taints: now } });
  pool.report('node-01', 'successful');
  pool.settle();
  return pool;
};
const taint = (key: string, effect = 'NoSchedule'): Taint => ({ key, effect });

describe('a node without a baseline that is updated and takes no pods yet', () => {
  it.each<[string, readonly Taint[], readonly Taint[], string]>([
    [
      'keeps its slot: its network agent tainted it',
      [],
      [taint('node.cilium.io/agent-not-ready')],
      'node-01',
    ],
    [
      'keeps its slot: something else that came with the update did',
      [],
      [taint('example.com/driver-missing', 'NoExecute')],
      'node-01',
    ],
    [
      'gives it back: the taint stood before',
      [taint('dedicated')],
      [taint('dedicated')],
      'node-02',
    ],
    [
      'gives it back: the taint is only a wish',
      [],
      [taint('example.com/old', 'PreferNoSchedule')],
      'node-02',
    ],
  ])('%s', (_, before, now, selected) => {
    expect(afterFirst(before, now).selected()).toEqual([selected]);
  });

  it('says which taint it waits for, and waits for one that nobody takes away for an hour', () => {
    const pool = afterFirst([], [taint('example.com/driver-missing')]);
    expect(reportOf(pool).nodes[0]).toMatchObject({
      waitsFor: 'NODE_TAINTED',
      detail:
        'updated, but its new taint example.com/driver-missing keeps pods off, so it counts as unavailable; no action needed',
    });
    pool.pass(60);
    pool.settle();
    expect(pool.selected()).toEqual(['node-02']);
  });

  it('has the next one wait for the taint that comes with the release, and a foreseen rollout does not', () => {
    const policy = { taintAfterUpdate: true };
    const pool = afterFirst([], [], policy);
    expect([pool.phases()['node-01'], pool.selected()]).toEqual(['Idle', []]);
    expect(reportOf(pool, policy).nodes[1]?.detail).toContain(
      'node-01 (tainted node.gardener.cloud/critical-components-not-ready)',
    );
    pool.patchNode('node-01', { spec: { taints: [] } });
    pool.settle();
    expect(pool.selected()).toEqual(['node-02']);
    expect(
      planRollout(poolBeforeUpdate({ nodes: 3 }), policy, { now: pool.now() }).waves,
    ).toHaveLength(3);
  });
});

describe('a node that is updated and on which nothing starts', () => {
  const owner = (uid: string) => [
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: uid, uid, controller: true },
  ];
  const daemon = [
    { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'agent', uid: 'agent', controller: true },
  ];
  const on = (node: string, name: string, isReady: boolean, ownerReferences = owner(name)): Pod =>
    pod(name, node, {
      metadata: {
        name,
        namespace: 'default',
        uid: `uid-${name}-${node}`,
        creationTimestamp: '2026-11-30T12:10:00Z',
        ownerReferences,
      },
      status: {
        phase: 'Running',
        conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
      },
    });
  /** The first node is updated and given back at 12:10; then these pods are there. */
  const with_ = (...pods: readonly Pod[]): PoolDriver => {
    const pool = drive(poolBeforeUpdate({ nodes: 3 }));
    pool.settle();
    pool.pass(10);
    pool.report('node-01', 'successful');
    pool.patchDeployment({ spec: { paused: true } });
    pool.settle();
    pool.patchDeployment({ spec: { paused: false } });
    const later = drive({ ...pool.world.snapshot(), pods });
    later.pass(16);
    return later;
  };

  it.each<[string, readonly Pod[], string | undefined]>([
    [
      'DaemonSets run, but nothing else',
      [on('node-01', 'a', true, daemon), on('node-01', 'b', false), on('node-01', 'c', false)],
      'PODS_NOT_STARTING',
    ],
    [
      'one application is broken everywhere',
      [
        on('node-01', 'a', true, daemon),
        on('node-01', 'web', false),
        on('node-02', 'web-2', false, owner('web')),
      ],
      undefined,
    ],
    ['something runs', [on('node-01', 'b', false), on('node-01', 'c', true)], undefined],
    ['nothing was sent there yet', [], undefined],
  ])('holds the next one up or not: %s', (_, pods, selection) => {
    const report = reportOf(with_(...pods));
    expect(report.selection).toBe(selection);
    expect(report.warnings.map(({ code }) => code)).toEqual(
      selection === undefined ? [] : ['NOTHING_STARTS'],
    );
  });
});

describe("after a long update by Gardener's agent, which records no end", () => {
  /** The first node is claimed at 12:00 and reports at 13:30. */
  const afterLongUpdate = (taints: readonly Taint[], pods: readonly Pod[]): PoolDriver => {
    const begun = drive(poolBeforeUpdate({ nodes: 3 }), uncompared);
    begun.settle();
    const pool = drive(
      { ...begun.world.snapshot(), pods, expected: { checksum: 'new' } },
      uncompared,
    );
    pool.pass(90);
    const metadata = {
      labels: { [marks.updateResult]: 'successful' },
      annotations: { [marks.appliedChecksum]: 'new' },
    };
    pool.patchNode('node-01', { metadata, spec: { taints } });
    pool.settle();
    return pool;
  };

  it.each<[string, number, readonly Taint[], readonly Pod[]]>([
    ['a new taint', 60, [taint('example.com/driver-missing')], []],
  ])('the next node waits for %s, %i minutes from the report', (_, minutes, taints, pods) => {
    const pool = afterLongUpdate(taints, pods);
    pool.pass(minutes - 1);
    pool.settle();
    expect(pool.selected()).not.toContain('node-02');
    pool.pass(1);
    pool.settle();
    expect(pool.selected()).toEqual(['node-02']);
  });
});
