import { type InPlacePoolSpec, marks } from '@gardener-inplace/api';
import { assignmentOf, hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import { describe, expect, it } from '@jest/globals';
import {
  readInPlacePoolRecord,
  readSetAsideNodes,
} from '../../../src/drivers/nodes/in-place-pool/record.js';
import { forecastPool } from '../../../src/index.js';
import { planInPlacePool } from '../../../src/nodes.js';
import { backedOff, podOf } from '../../core/health/rollouts.js';
import { InPlace } from '../../stories/plain-pools.js';
import { first, second, third } from '../../stories/world.js';
import { Cluster, complete, kubelet, label } from './in-place-pools.js';
import { gpus } from './pool.js';

const annotation = (value: string | null) => ({
  metadata: { annotations: { [marks.updateRequest]: value } },
});

class Requests extends Cluster {
  /** Sets the annotation, which the agent answers. */
  request(names: string): this {
    for (const name of names) {
      const report = JSON.stringify({
        ...hostReportOf(this.node(name)),
        state: 'outdated',
        onRequest: true,
        agentLevel: 5,
      });
      this.patch(name, annotation('true')).patch(name, {
        metadata: { annotations: { [marks.hostReport]: report } },
      });
    }
    return this;
  }

  override update(name: string, patch: object = {}): this {
    return super.update(name, { ...annotation(null), ...patch });
  }

  /** Plans until a node is claimed, and no further. */
  untilDrain(): this {
    for (let plans = 0; plans < 10 && this.inPhase('Draining') === ''; plans += 1) {
      this.carryOut('metal', this.plan());
    }
    expect(this.inPhase('Draining')).not.toBe('');
    return this;
  }

  canaries = () => readInPlacePoolRecord(this.pools.get('metal')!)?.progress?.canaries.join('');

  warning = () =>
    this.plan()
      .warnings.map(({ detail, help }) => `${detail}; ${help}`)
      .join();
}

const policy = { canary: 1, soak: '1h', maxUnavailable: 3 };
const settledCluster = (spec: Partial<InPlacePoolSpec> = { policy }) =>
  new Requests('abcd', spec).report('abcd', 'up-to-date').settle();

function afterRound(): Requests {
  const cluster = settledCluster().report('abcd', 'outdated').settle().update('a').settle(60);
  expect([cluster.finish(), cluster.conditions()]).toEqual([['bcd'], complete]);
  return cluster;
}

describe.each([
  ['before any round', settledCluster],
  ['after a round', afterRound],
  ['after another request', () => afterRound().request('b').settle().update('b')],
])('%s', (_, begin) => {
  it('requests run within the limit, and without a soak', () => {
    const cluster = begin().request('abcd');
    expect([
      cluster.finish().map(({ length }) => length),
      cluster.conditions(),
      cluster.warning(),
    ]).toEqual([[3, 1], complete, '']);
  });

  it('a request that is withdrawn during the drain runs nothing, and can be made again', () => {
    const cluster = begin().request('b').untilDrain().patch('b', annotation(null));
    expect([cluster.finish(), cluster.away(), cluster.conditions()]).toEqual([[], '', complete]);
    expect(cluster.request('b').finish()).toEqual(['b']);
  });

  it('a version that comes during the update has its own canary, also if the node asks for it later', () => {
    const cluster = begin()
      .request('b')
      .settle()
      .report('acd', 'outdated')
      .settle()
      .update('b')
      .update('a');
    expect([cluster.report('b', 'outdated').settle(58).away(), cluster.canaries()]).toEqual([
      '',
      'a',
    ]);
    expect([cluster.settle(2).finish(), cluster.conditions()]).toEqual([['bcd'], complete]);
  });

  it('a version that reaches the drained node goes to one node only', () => {
    const cluster = begin().request('b').settle().report('abcd', 'outdated');
    expect([cluster.finish(), cluster.away(), cluster.settle(60).finish()]).toEqual([
      ['a'],
      '',
      ['bcd'],
    ]);
  });

  it('a failed request waits for its retry, even if a round begins', () => {
    const cluster = begin()
      .request('b')
      .settle()
      .event('b', 'attempt-started')
      .settle(1)
      .event('b', 'update-failed')
      .settle(1);
    expect(cluster.report('a', 'outdated').settle().inPhase('Failed')).toBe('b');
    expect(cluster.event('b', 'retry-requested').finish().join()).toContain('b');
  });
});

it('it is too late to withdraw after the drain', () => {
  expect(settledCluster().request('b').settle().patch('b', annotation(null)).finish()).toEqual([
    'b',
  ]);
});

it.each<[Partial<InPlacePoolSpec>, string]>([
  [{ paused: true }, 'PAUSED'],
  [{ orchestrationType: 'Manual' }, 'MANUAL'],
  [{ policy: { window: '18:00-23:00' } }, 'WINDOW_CLOSED'],
  [{ after: ['other'] }, 'OTHER_POOL_FIRST'],
])('with %j a request waits for %s', (spec, code) => {
  const cluster = settledCluster(spec).request('b').settle(1);
  expect([cluster.away(), cluster.waitsFor('b'), cluster.warning()]).toEqual([
    '',
    code,
    expect.stringContaining('b is requested'),
  ]);
});

it('a manual pool runs a request once the node is selected', () => {
  const cluster = settledCluster({ orchestrationType: 'Manual' })
    .request('b')
    .settle()
    .patch('b', label(marks.selected, 'true'));
  expect([cluster.finish(), cluster.conditions()]).toEqual([['b'], complete]);
});

it.each<[string, (cluster: Requests) => Requests]>([
  ['updated', (cluster) => cluster.settle().update('b')],
  ['cancelled', (cluster) => cluster.untilDrain().patch('b', annotation(null)).settle()],
])('the hooks hear that the node was %s', (outcome, end) => {
  const hooks = [{ name: 'tell', when: 'after', url: 'https://hooks.example/tell' }];
  const cluster = afterRound().apply({ policy: { hooks } }).request('b');
  expect(end(cluster).plan().calls).toMatchObject([{ node: 'b', outcome }]);
});

it('only the named one of several pools claims the node', () => {
  const cluster = new Requests('a')
    .apply({ nodeSelector: {} }, 'boot')
    .patch('a', annotation('pool=boot'));
  for (const [name, pool] of cluster.pools) {
    const answer =
      name === 'boot' ? { state: 'outdated', onRequest: true } : { state: 'up-to-date' };
    const report = JSON.stringify({
      revision: assignmentOf(cluster.node('a'), [pool]).revision,
      at: cluster.now(),
      agentLevel: 5,
      ...answer,
    });
    cluster.patch('a', {
      metadata: {
        annotations: { [poolView(cluster.node('a'), name, true).keyOf(marks.hostReport)]: report },
      },
    });
  }
  expect(cluster.settle().node('a').metadata?.annotations?.[marks.target]).toMatch(/^pool:boot:/);
  expect([cluster.finish(), cluster.conditions('boot'), cluster.conditions()]).toEqual([
    ['a'],
    complete,
    complete,
  ]);
});

it('control plane nodes go one at a time', () => {
  const cluster = new Requests('ABC')
    .apply({ policy }, 'control')
    .report('ABC', 'up-to-date')
    .settle();
  expect(cluster.request('AB').finish()).toEqual(['A', 'B']);
});

it('no request takes a kubelet back to the version of the pool', () => {
  const cluster = new Requests('ab', { kubernetesVersion: '1.35.1' })
    .patch('a', kubelet('v1.35.1'))
    .patch('b', kubelet('v1.35.2'));
  expect([cluster.report('ab', 'up-to-date').request('ab').finish(), cluster.warning()]).toEqual([
    ['a'],
    expect.stringContaining('newer'),
  ]);
});

it('the forecast has no soak for requests', () => {
  const cluster = settledCluster({ policy: { soak: '10h' } }).request('ab');
  const { endsAt = '' } = forecastPool(cluster.snapshot(), { now: cluster.now() }).rollout;
  expect(Date.parse(endsAt) - Date.parse(cluster.now())).toBeLessThan(2 * 3_600_000);
});

describe('during a round', () => {
  const soaking = () =>
    settledCluster({ policy: { ...policy, maxUnavailable: 1 } })
      .report('abc', 'outdated')
      .settle()
      .update('a');

  it('a request that goes first is not the canary', () => {
    const cluster = settledCluster({ policy: { soak: '1h' } })
      .request('a')
      .report('bcd', 'outdated');
    expect([cluster.finish(), cluster.canaries()]).toEqual([['a', 'b'], 'b']);
  });

  it('the canary keeps its soak, and has its turn afterwards', () => {
    const cluster = soaking().settle(30).request('a').settle(29);
    expect([cluster.away(), cluster.warning()]).toEqual([
      '',
      expect.stringContaining('as its canary'),
    ]);
    expect([cluster.settle(1).finish(), cluster.conditions()]).toEqual([['b', 'c', 'a'], complete]);
  });

  it.each(['b', 'd'])('a request for %s does not restart a soak that has passed', (name) => {
    const cluster = soaking()
      .settle(60)
      .apply({ paused: true })
      .update('b')
      .request(name)
      .settle()
      .apply({ paused: false });
    expect([cluster.finish(), cluster.conditions()]).toEqual([['c', name], complete]);
  });

  it('a request that outlasts the round does not pass its soak on to the next version', () => {
    const cluster = settledCluster()
      .report('a', 'outdated')
      .settle()
      .update('a')
      .request('b')
      .settle(60);
    expect([cluster.away(), cluster.report('cd', 'outdated').settle().away()]).toEqual(['b', 'bc']);
  });

  it('a degraded node still stops the pool', () => {
    const cluster = settledCluster({})
      .patch('a', gpus(8))
      .report('ab', 'outdated')
      .settle()
      .update('a', gpus(0))
      .request('ad')
      .settle(60);
    expect([cluster.away(), cluster.waitsFor('a')]).toEqual(['', 'NODE_WORSE']);
    expect(cluster.patch('a', gpus(8)).finish().toSorted()).toEqual(['a', 'b', 'd']);
  });

  it('a failed node is not retried', () => {
    const cluster = settledCluster()
      .report('ab', 'outdated')
      .settle()
      .event('a', 'attempt-started')
      .settle(1)
      .event('a', 'update-failed');
    expect([cluster.settle(1).request('ad').settle(5).inPhase('Failed'), cluster.away()]).toEqual([
      'a',
      'a',
    ]);
  });
});

it.each(['up-to-date', 'outdated'] as const)(
  'pods on a requested node that is %s prove nothing for the canary',
  (state) => {
    const cluster = settledCluster({ policy: { ...policy, soak: '10h' } });
    cluster
      .request('b')
      .settle()
      .report('ac', 'outdated')
      .settle()
      .update('a')
      .update('b')
      .report('b', state)
      .settle(300);
    const web = podOf('ReplicaSet', 'web', 'b');
    const pods = [{ ...web, metadata: { ...web.metadata, creationTimestamp: cluster.now() } }];
    cluster.minute += 700;
    expect(
      planInPlacePool({ ...cluster.snapshot(), pods }, cluster.now()).status.record,
    ).not.toContain('proven');
  },
);

describe('after a workload has failed', () => {
  function stopped(): InPlace {
    const pool = new InPlace({}, 3);
    for (const name of [second, third]) pool.updated.add(name);
    pool.pods = [podOf('ReplicaSet', 'web', first)];
    pool.update(first);
    pool.pods = [podOf('ReplicaSet', 'web', first, backedOff(1))];
    pool.after(0);
    pool.after(20);
    pool.pods = [];
    pool.after(1);
    return pool;
  }

  function request(pool: InPlace, name: string): void {
    const report = JSON.stringify({
      ...hostReportOf(pool.node(name)),
      state: 'outdated',
      onRequest: true,
      agentLevel: 5,
    });
    pool.silent.add(name);
    pool.change(name, {
      metadata: { annotations: { [marks.updateRequest]: 'true', [marks.hostReport]: report } },
    });
    pool.after(1);
  }

  const storedIn = (pool: InPlace) => {
    const record = readInPlacePoolRecord(pool.snapshot().pool);
    return { ...record?.memory, ...record?.progress };
  };

  it.each([first, second])('a request for %s leaves the stop as it is', (name) => {
    const pool = stopped();
    const before = storedIn(pool);
    request(pool, name);
    expect([
      before.failedWorkloads?.[0]?.stands,
      storedIn(pool),
      pool.node(name).spec?.unschedulable === true,
    ]).toEqual([true, before, false]);
  });

  it('a requested drain of the unhealthy node is not a fix, and is canceled when the acceptance is taken back', () => {
    const pool = stopped();
    pool.setAside('apps/web', { as: 'accepted' });
    pool.pods = [podOf('ReplicaSet', 'slow', first)];
    pool.admits = ({ verb }) => verb !== 'evict';
    pool.after(0);
    request(pool, first);
    expect(pool.state()).toBe('away 1');
    pool.setAside('apps/web', undefined);
    expect(pool.stateAfter(1)).toBe('');
  });

  it('a request runs once the workload is accepted, which lasts', () => {
    const pool = stopped();
    pool.setAside(storedIn(pool).failedWorkloads![0]!.name, { as: 'accepted' });
    request(pool, second);
    expect([pool.node(second).spec?.unschedulable, storedIn(pool).failedWorkloads?.length]).toEqual(
      [true, 1],
    );
  });

  it('a requested update does not count as the next canary after a past fault', () => {
    const pool = stopped();
    pool.pods = [podOf('ReplicaSet', 'web', first)];
    pool.after(1);
    pool.after(10);
    request(pool, second);
    const { harms = [], successor } = storedIn(pool);
    expect([
      pool.node(second).spec?.unschedulable,
      harms.some(({ isAnswered }) => !isAnswered),
      successor,
    ]).toEqual([true, true, undefined]);
  });

  it('a request does not end the acceptance of its node', () => {
    const pool = stopped();
    expect(pool.setAside(first, { as: 'accepted' })).toBeUndefined();
    request(pool, first);
    expect([
      readSetAsideNodes(pool.snapshot().pool, pool.nodes).has(first),
      pool.plan().isComplete,
    ]).toEqual([true, true]);
  });
});

it('a node that disappears during a requested update is lost, and no canary', () => {
  const cluster = settledCluster().request('b').settle();
  const snapshot = cluster.snapshot.bind(cluster);
  cluster.snapshot = () => ({ ...snapshot(), nodes: ['a', 'c', 'd'].map(cluster.node) });
  cluster.settle(1);
  expect([cluster.waitsFor('b'), cluster.canaries()]).toEqual(['NODE_LOST', '']);
});
