import { marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { explain, planConductor, planNodes, planPool } from '../../src/index.js';
import { forecastConductor } from '../../src/drivers/conductor/forecast.js';
import { planRollout } from '../../src/drivers/machines/forecast.js';
import { poolRecordOf } from '../../src/public/machines.js';
import { trimPod } from '../../src/drain/trim-pod.js';
import { nodeNamed, notReady, Pool } from '../drivers/nodes/pool.js';
import {
  candidate,
  controlPlane,
  mirrorPod,
  pod,
  selected,
  since as now,
} from '../support/builders.js';
import { labelledPool, objectsOf } from '../support/explainers.js';
import { drive } from '../support/pool-driver.js';

const master = (name: string, pool?: string): Node =>
  mergePatch(nodeNamed(name, pool), { metadata: { labels: controlPlane } }) as Node;
/** The control plane nodes a, b and c, and the workers x and y. */
const mixed = () =>
  new Pool([master('a'), master('b'), master('c'), nodeNamed('x'), nodeNamed('y')], {
    maxUnavailable: '100%',
  });
const ready = { status: { conditions: [{ type: 'Ready', status: 'True' }] } };

describe('control plane nodes without Machines', () => {
  it('do not wait for one that is held', () => {
    const hold = { metadata: { annotations: { 'inplace.gardener.cloud/hold': '{}' } } };
    expect(mixed().patch('a', hold).finish()).toEqual(['bxy', 'c']);
  });

  it('are read live before one starts', () => {
    const pool = mixed();
    pool.step();
    expect(pool.plan().reliesOn).toEqual(['a', 'b', 'c']);
  });

  it('wait for one that has failed, even if it is set aside, and that one can be retried', () => {
    const pool = mixed()
      .settle()
      .event('a', 'attempt-started')
      .event('a', 'update-failed')
      .settle();
    pool.facts = { setAside: { a: { as: 'repair' } } };
    expect([pool.finish(), pool.blockerOf('b')?.cause]).toEqual([
      ['xy'],
      'control plane node a has failed its update',
    ]);
    pool.facts = {};
    pool.target = 'v3';
    expect(pool.finish()).toEqual(['axy', 'b', 'c']);
  });

  it('wait for one that was lost, across a new target, until it is set aside as gone', () => {
    const pool = mixed().settle().remove('a');
    expect(pool.finish()).toEqual(['xy']);
    pool.target = 'v3';
    expect([pool.finish(), pool.blockerOf('b')?.cause]).toEqual([
      ['xy'],
      'control plane node a was lost in an update',
    ]);
    pool.facts = { setAside: { a: { as: 'repair' } } };
    expect(pool.finish()).toEqual([]);
    pool.facts = { setAside: { a: { as: 'gone' } } };
    expect(pool.finish()).toEqual(['b', 'c']);
  });

  it('lose a slot that is not on the node yet when another goes down', () => {
    const pool = new Pool([master('a'), master('b', 'other')]);
    pool.step();
    pool.step(0);
    expect(JSON.parse(pool.record!).selected).toHaveProperty('a');
    expect([pool.patch('b', notReady).settle().away(), JSON.parse(pool.record!).selected]).toEqual([
      '',
      {},
    ]);
    expect(pool.patch('b', ready).finish()).toEqual(['a']);
  });

  it('are closed for their jobs one at a time', () => {
    const job = {
      metadata: { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } },
      spec: { restartPolicy: 'Never' },
    };
    const pool = new Pool([master('a'), master('b')], { maxUnavailable: 2 }, {}, [
      pod('a', job),
      pod('b', job),
    ]).settle();
    expect(
      pool.all().map(({ spec }) => spec?.taints?.some(({ key }) => key === marks.closed) === true),
    ).toEqual([true, false]);
  });

  it('a cluster of one node is updated, although that node is down meanwhile', () => {
    const pool = new Pool([master('a')], {}, {}, [
      mirrorPod('etcd', 'a'),
      mirrorPod('kube-apiserver', 'a'),
      pod('a', { metadata: { uid: 'web' } }),
    ]).settle();
    const conditions = pool.event('a', 'attempt-started').node('a').status!.conditions!;
    const down = conditions.map((each) =>
      each.type === 'Ready' ? { ...each, status: 'Unknown' } : each,
    );
    pool.patch('a', { status: { conditions: down } }).settle(5);
    pool.patch('a', { status: { conditions } }).event('a', 'update-succeeded').settle();
    expect([pool.state(), pool.away(), pool.evicted]).toEqual(['complete', '', ['evict web-a']]);
  });

  it('are judged alike by trimmed pods', () => {
    const nodes = [master('a'), master('b')].map(
      (node) => mergePatch(node, { metadata: { labels: candidate } }) as Node,
    );
    const pods = [mirrorPod('etcd', 'a'), mirrorPod('etcd', 'b', 'False')].map(trimPod);
    const plan = planNodes({ nodes, pods, budgets: [], target: 'v2', record: undefined }, {}, now);
    expect(plan.nodes[0]?.blocker.cause).toBe(
      'control plane node b has the pod kube-system/etcd-b, which is not ready',
    );
  });
});

/** Three control plane nodes and a worker, with room for all. */
function machines(labels: object, orchestrationType: 'Auto' | 'Manual' = 'Auto') {
  const pool = labelledPool({ nodes: 4, maxUnavailable: 4, orchestrationType });
  const label = (node: Node, index: number) =>
    mergePatch(node, {
      metadata: { labels: { ...labels, ...(index < 3 && controlPlane) } },
    }) as Node;
  return { ...pool, nodes: pool.nodes.map(label) };
}

describe('control plane nodes with Machines', () => {
  it('go one at a time even if a user selects them all', () => {
    const driver = drive(machines(selected, 'Manual'));
    driver.settle();
    expect([
      driver.cordoned(),
      explain(driver.world.snapshot(), {}, driver.now()).nodes[1]?.blocker.cause,
    ]).toEqual([['node-01', 'node-04'], 'control plane node node-01 is being updated']);
    driver.report('node-01', 'successful');
    driver.settle();
    expect(driver.cordoned()).toEqual(['node-02', 'node-04']);
  });

  const track = { name: 'gone', uid: 'u', startedAt: now, state: 'lost' };
  const progress = (tracked: object) => ({
    running: [],
    lastWave: [],
    durations: [],
    canaries: [],
    workloads: [],
    tracked: [tracked],
  });
  it.each<[string, object, readonly string[]]>([
    ['nothing', {}, ['node-01', 'node-04']],
    [
      'a slot for one',
      { selected: { other: { uid: 'u', target: 'v2', since: now } } },
      ['node-04'],
    ],
    [
      'one that is degraded',
      { progress: progress({ ...track, name: 'other', state: 'worse' }) },
      ['node-04'],
    ],
    ['one that was lost', { progress: progress({ ...track, isControlPlane: true }) }, ['node-04']],
    ['a worker that was lost', { progress: progress(track) }, ['node-01', 'node-04']],
  ])("count it if another pool's record has %s", (_, record, expected) => {
    const otherRecords = [JSON.stringify({ templateHash: 'v2', selected: {}, ...record })];
    const driver = drive({ ...machines({}), otherNodes: [master('other')], otherRecords });
    driver.settle();
    expect([driver.cordoned(), planPool(driver.world.snapshot(), {}, driver.now())]).toEqual([
      expected,
      [],
    ]);
  });
});

it.each([
  ['node-00', 0, []],
  ['other', 0, ['node-01']],
  ['other', 1, []],
])(
  'if %s got a slot at the same time, after %d minutes the first control plane node keeps the slots %j',
  (name, minutes, kept) => {
    const driver = drive({ ...machines({}), otherNodes: [master(name)] });
    const slots = () =>
      Object.keys(poolRecordOf(driver.world.snapshot().deployments)?.selected ?? {}).filter(
        (each) => each !== 'node-04',
      );
    while (slots().length === 0) driver.writeOnly(1);
    const record = {
      templateHash: 'v2',
      selected: { [name]: { uid: 'u', target: 'v2', since: driver.now() } },
    };
    const tied = drive({ ...driver.world.snapshot(), otherRecords: [JSON.stringify(record)] });
    tied.pass(minutes);
    tied.settle();
    const { selected: left = {} } = poolRecordOf(tied.world.snapshot().deployments) ?? {};
    expect([Object.keys(left), tied.cordoned()]).toEqual([[...kept, 'node-04'], ['node-04']]);
  },
);

describe('a forecast', () => {
  const assumptions = { now, minutesPerNode: 10 };
  const conducted = { ...objectsOf(machines(candidate)), pool: 'gpu', lease: undefined };

  it('takes control plane nodes one after the other', () => {
    const ends = [
      planRollout(machines({}), {}, assumptions),
      planRollout(machines(selected, 'Manual'), {}, assumptions),
      forecastConductor(conducted, { maxUnavailable: 4 }, assumptions),
    ].map(({ endsAt }) => endsAt);
    expect(ends).toEqual(['2026-12-01T12:30:00Z', '2026-12-01T12:30:00Z', '2026-12-01T12:30:00Z']);
  });

  it('does not expect one of another pool to come back by itself', () => {
    const snapshot = {
      ...conducted,
      nodes: [...conducted.nodes, mergePatch(master('other'), notReady) as Node],
    };
    expect(
      JSON.stringify(forecastConductor(snapshot, { maxUnavailable: 4 }, assumptions)),
    ).toContain('control plane node other is not ready');
    expect(planConductor(snapshot, { maxUnavailable: 4 }, now).nodes[0]?.blocker?.code).toBe(
      'CONTROL_PLANE',
    );
  });
});
