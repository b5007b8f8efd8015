import { marks } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { holdPatch } from '../../../src/index.js';
import { Cluster, complete, kubelet, label, outdated } from './in-place-pools.js';
import { gpus } from './pool.js';

const ready = (status: string) => ({ status: { conditions: [{ type: 'Ready', status }] } });
const fail = (cluster: Cluster, name: string): Cluster =>
  cluster.event(name, 'attempt-started').event(name, 'update-failed').settle();
const contest = (cluster: Cluster): Cluster =>
  cluster
    .patch('a', label('gpu', 'yes'))
    .apply({ nodeSelector: { matchLabels: { gpu: 'yes' } } }, 'gpus')
    .settle();

function untilDraining(cluster: Cluster): Cluster {
  while (cluster.inPhase('Draining') === '') cluster.carryOut('metal', cluster.plan());
  return cluster;
}

it('a drain is canceled for new commands that have to wait, although earlier updates have run on the node', () => {
  const cluster = outdated('a').update('a');
  for (const target of ['2', '3']) {
    untilDraining(cluster.settle(1).apply({ target, paused: false }).report('a', 'outdated'));
    cluster.apply({ target: `${target}.1`, paused: true }).report('a', 'outdated');
    expect([cluster.finish(), cluster.away()]).toEqual([[], '']);
  }
});

describe('a drained control plane node', () => {
  const draining = (): Cluster =>
    untilDraining(new Cluster('ABC', { nodeSelector: {} }).report('ABC', 'outdated'));

  it('is given back if its new commands wait for another pool', () => {
    const cluster = draining()
      .apply({ target: '2', after: ['first'] })
      .report('ABC', 'outdated');
    expect([cluster.finish(), cluster.away()]).toEqual([[], '']);
  });

  it('waits while another has gone down since its start', () => {
    const cluster = draining().patch('C', ready('False')).settle();
    expect([cluster.inPhase('Draining'), cluster.waitsFor('A')]).toEqual(['A', 'CONTROL_PLANE']);
    expect(cluster.patch('C', ready('True')).finish()).toEqual(['A', 'B', 'C']);
  });

  it('gets its ready mark only after a live look at the others', () => {
    expect(draining().plan()).toMatchObject({
      decisions: [{ kind: 'mark-ready' }],
      reliesOn: ['A', 'B', 'C'],
    });
  });

  it('goes on if it is down itself', () => {
    expect(
      draining().patch('A', ready('False')).patch('C', ready('False')).settle().inPhase('Ready'),
    ).toBe('A');
  });

  it('goes first by name if another is drained too', () => {
    const cluster = draining();
    const { metadata, spec } = cluster.node('A');
    cluster.patch('B', {
      metadata: { labels: metadata?.labels, annotations: metadata?.annotations },
      spec,
    });
    expect(cluster.finish()).toEqual(['A', 'B', 'C']);
  });
});

describe('a second pool that selects the canary', () => {
  it.each<[string, (cluster: Cluster) => Cluster, string]>([
    ['has failed', (cluster) => fail(cluster, 'a'), 'a'],
    ['is worse', (cluster) => cluster.update('a', gpus(7)).settle(30), ''],
    ['is being updated', (cluster) => cluster.event('a', 'attempt-started').settle(), 'a'],
  ])('lets no node follow one that %s', (_, prepare, unavailable) => {
    const cluster = contest(
      prepare(outdated('abc', { policy: { canary: 1, soak: '1h', maxUnavailable: 2 } })),
    );
    expect(cluster.away()).toBe(unavailable);
    cluster.pools.delete('gpus');
    expect(cluster.settle().away()).toBe(unavailable);
  });

  it('cancels an update that has not begun', () => {
    const cluster = contest(outdated('ab'));
    expect([cluster.away(), cluster.waitsFor('a')]).toEqual(['b', 'POOL_OVERLAP']);
  });
});

describe('a node whose agent is at work', () => {
  const atWork = (): Cluster => outdated('ab').event('a', 'attempt-started').settle();

  it('keeps its slot after it has left the pool, and needs manual action at the deadline', () => {
    const cluster = atWork().patch('a', label('pool', 'other')).settle();
    expect([cluster.away(), cluster.conditions()]).toEqual([
      'a',
      'Complete=False/Agent Blocked=False',
    ]);
    expect([cluster.settle(21).away(), cluster.conditions()]).toEqual([
      'a',
      'Complete=False/Agent Blocked=True',
    ]);
    expect(cluster.event('a', 'update-succeeded').settle().away()).toBe('b');
  });

  it.each<[string, (cluster: Cluster) => unknown]>([
    ['it leaves the pool', (cluster) => cluster.patch('a', label('pool', 'other'))],
    ['the pool is deleted', (cluster) => cluster.pools.clear()],
  ])('stays cordoned beyond its deadline if %s', (_, change) => {
    const cluster = atWork().settle(21);
    expect(cluster.inPhase('Failed')).toBe('a');
    change(cluster);
    expect(cluster.settle().away()).toBe('a');
  });
});

describe('a failed node', () => {
  it('gets new commands only after the pools that go first', () => {
    const cluster = new Cluster('Aa', { after: ['control'] })
      .apply({}, 'control')
      .report('A', 'up-to-date')
      .report('a', 'outdated');
    fail(cluster.settle(), 'a').apply({ target: '2' }, 'control').apply({ target: '2' });
    expect(cluster.report('Aa', 'outdated').finish()).toEqual(['A', 'a']);
  });

  it('of the control plane gets them at once, because the pools that go first wait for it', () => {
    const cluster = new Cluster('AB', { after: ['control'] })
      .apply({}, 'control')
      .patch('B', label('pool', 'metal'));
    fail(cluster.report('A', 'up-to-date').report('B', 'outdated').settle(), 'B')
      .apply({ target: '2' }, 'control')
      .apply({ target: '2' });
    expect(cluster.report('AB', 'outdated').finish()).toEqual(['B', 'A']);
  });

  it('stays cordoned if it is retried while its new commands have to wait', () => {
    const cluster = fail(outdated('a'), 'a')
      .apply({ target: '2', paused: true })
      .report('a', 'outdated')
      .settle();
    cluster.settle(1).event('a', 'retry-requested');
    expect([cluster.finish(), cluster.away(), cluster.apply({ paused: false }).finish()]).toEqual([
      [],
      'a',
      ['a'],
    ]);
  });

  const behind = {
    errors: [],
    refusals: { a: { code: 'API_SERVER_BEHIND', cause: 'too new', help: 'wait' } },
  } as const;
  const changed = (cluster: Cluster, spec: object = {}) =>
    cluster.apply({ target: '2', ...spec }).report('ab', 'outdated');
  it.each<[string, string, (cluster: Cluster) => unknown]>([
    [
      'its version is refused',
      'API_SERVER_BEHIND',
      (cluster) => {
        cluster.review = behind;
      },
    ],
    [
      'its new version is refused',
      'API_SERVER_BEHIND',
      (cluster) => {
        changed(cluster);
        cluster.review = behind;
      },
    ],
    [
      'its new upToDate is broken',
      'HOST_ERROR',
      (cluster) => changed(cluster).report('a', 'error', 'not found'),
    ],
    [
      'its new commands wait for a pool',
      'OTHER_POOL_FIRST',
      (cluster) => changed(cluster, { after: ['control'] }),
    ],
    ['the pool is changed and paused', 'PAUSED', (cluster) => changed(cluster, { paused: true })],
    ['another pool selects it', 'POOL_OVERLAP', contest],
  ])('keeps its cordon and its slot in a retry if %s, and says so', (_, code, change) => {
    const cluster = fail(outdated('ab'), 'a');
    change(cluster);
    cluster.settle(1).event('a', 'retry-requested');
    expect([cluster.finish(), cluster.away(), cluster.waitsFor('a')]).toEqual([[], 'a', code]);
  });

  it('stays cordoned if its new commands are replaced and paused before they run', () => {
    const cluster = untilDraining(
      fail(outdated('a'), 'a').apply({ target: '2' }).report('a', 'outdated'),
    );
    cluster.apply({ target: '3', paused: true }).report('a', 'outdated');
    expect([cluster.finish(), cluster.away(), cluster.apply({ paused: false }).finish()]).toEqual([
      [],
      'a',
      ['a'],
    ]);
  });

  it('gets new commands only once the pool is resumed', () => {
    const cluster = fail(outdated('a'), 'a')
      .apply({ target: '2', paused: true })
      .report('a', 'outdated');
    expect([cluster.finish(), cluster.apply({ paused: false }).finish()]).toEqual([[], ['a']]);
  });
});

it('a pool waits while a node of one that goes first is not ready', () => {
  const cluster = new Cluster('ABa', { after: ['control'] })
    .apply({}, 'control')
    .report('AB', 'up-to-date')
    .report('a', 'outdated');
  expect([cluster.patch('A', ready('False')).finish(), cluster.waitsFor('a')]).toEqual([
    [],
    'OTHER_POOL_FIRST',
  ]);
  expect(cluster.patch('A', ready('True')).finish()).toEqual(['a']);
});

it("no node follows one whose kubelet does not report the pool's version", () => {
  const cluster = outdated('ab', { kubernetesVersion: '1.34.3' }).update('a', kubelet('v1.33.4'));
  expect([cluster.away(), cluster.conditions()]).toEqual([
    '',
    'Complete=False/NoReport Blocked=False',
  ]);
  expect([cluster.settle(5).away(), cluster.conditions()]).toEqual([
    '',
    'Complete=False/HostError Blocked=True',
  ]);
  cluster.patch('a', kubelet('v1.34.3+k3s1')).settle().update('b', kubelet('v1.34.3'));
  expect([cluster.conditions(), cluster.node('b').metadata?.labels?.[marks.candidate]]).toEqual([
    complete,
    undefined,
  ]);
});

describe('the condition Blocked', () => {
  it('holds while a retried node waits for a version that is refused', () => {
    const cluster = fail(outdated('ab'), 'a');
    cluster.review = {
      errors: [],
      refusals: { a: { code: 'VERSION_REFUSED', cause: 'too old', help: 'raise it' } },
    };
    expect(cluster.settle(1).event('a', 'retry-requested').settle().conditions()).toBe(
      'Complete=False/VersionRefused Blocked=True',
    );
  });

  it('names the control plane node that has to be repaired', () => {
    const cluster = new Cluster('AB', { nodeSelector: {} })
      .report('A', 'outdated')
      .report('B', 'up-to-date')
      .patch('B', ready('False'));
    expect(findCondition(cluster.settle().settle(60).pools.get('metal'), 'Blocked')).toMatchObject({
      status: 'True',
      message: expect.stringContaining('B (not ready)'),
    });
  });

  it.each([{}, { until: '2030-01-01T00:00:00Z' }])(
    'stays false for a node with the hold %j',
    (hold) => {
      const cluster = new Cluster('a').patch('a', holdPatch(hold));
      expect(cluster.report('a', 'outdated').settle().settle(120).conditions()).toBe(
        'Complete=False/Held Blocked=False',
      );
      expect(findCondition(cluster.pools.get('metal'), 'Complete')?.message).toMatch(
        /^on a, held until/,
      );
    },
  );
});
