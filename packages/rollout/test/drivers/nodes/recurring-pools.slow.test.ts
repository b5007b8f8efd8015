import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { planOrphanedNodes } from '../../../src/nodes.js';
import { backedOff, podOf } from '../../core/health/rollouts.js';
import { InPlace } from '../../stories/plain-pools.js';
import { first, second, third } from '../../stories/world.js';
import { Cluster, complete, label, outdated } from './in-place-pools.js';
import { gpus } from './pool.js';

const typo = { nodeSelector: { matchLabels: { pool: 'metla' } } };
const right = { nodeSelector: { matchLabels: { pool: 'metal' } } };
const policy = { canary: 1, soak: '0s', maxUnavailable: 3 };

const failed = (): Cluster =>
  outdated('abc', { policy })
    .event('a', 'attempt-started')
    .settle(1)
    .event('a', 'update-failed')
    .settle(1);
const halfUpdated = (): Cluster => failed().event('a', 'retry-requested');

function createAgain(cluster: Cluster): Cluster {
  cluster.pools.clear();
  return cluster.settle(1).apply({ policy });
}

describe.each<[string, (cluster: Cluster) => Cluster]>([
  ['a typo in the selector', (cluster) => cluster.apply(typo).settle(2).apply(right)],
  [
    'a relabelling',
    (cluster) =>
      cluster.patch('a', label('pool', null)).settle(2).patch('a', label('pool', 'metal')),
  ],
  ['a pool that is created again', createAgain],
  [
    'a pool that has lost its status',
    (cluster) => {
      cluster.pools.set('metal', { ...cluster.pools.get('metal')!, status: {} as never });
      return cluster;
    },
  ],
])('after %s', (_, disturb) => {
  it('a failed canary is still failed, and a retry finishes the rollout', () => {
    const cluster = disturb(failed()).report('a', 'up-to-date').report('bc', 'outdated').settle(30);
    expect([cluster.away(), cluster.inPhase('Failed')]).toEqual(['a', 'a']);
    expect([cluster.event('a', 'retry-requested').finish(), cluster.conditions()]).toEqual([
      ['a', 'bc'],
      complete,
    ]);
  });

  it('a half-updated node is still cordoned, and no other has started', () => {
    expect(disturb(halfUpdated()).report('bc', 'outdated').settle(1).away()).toBe('a');
  });
});

it('a degraded node stays degraded through a typo in the selector', () => {
  const cluster = new Cluster('abc')
    .patch('a', gpus(8))
    .report('abc', 'outdated')
    .settle()
    .update('a', gpus(0));
  cluster.apply(typo).settle(2).apply(right).settle(1);
  expect([cluster.away(), cluster.waitsFor('a'), cluster.patch('a', gpus(8)).finish()]).toEqual([
    '',
    'NODE_WORSE',
    ['b', 'c'],
  ]);
});

it('a canary keeps its baseline through a typo in the selector', () => {
  const cluster = new Cluster('abc', { policy: { ...policy, soak: '10m' } })
    .patch('a', gpus(8))
    .report('abc', 'outdated')
    .settle();
  cluster.update('a').settle(1).apply(typo).settle(2).patch('a', gpus(0)).apply(right).settle(30);
  expect([cluster.away(), cluster.waitsFor('a')]).toEqual(['', 'NODE_WORSE']);
});

it('a canary that registers again during a typo in the selector still holds the others back', () => {
  const cluster = new Cluster('abc', { policy })
    .patch('a', gpus(8))
    .report('abc', 'outdated')
    .settle()
    .update('a', gpus(0));
  const registered = {
    metadata: { uid: 'new', annotations: { [marks.attempt]: null, [marks.lastUpdate]: null } },
  };
  cluster.apply(typo).settle(2).patch('a', registered).settle(2).apply(right).settle(1);
  expect(cluster.away()).toBe('');
});

it('a failed node that moves to another pool stays failed, and a retry hands it over', () => {
  const cluster = failed()
    .apply({}, 'other')
    .patch('a', label('pool', 'other'))
    .report('a', 'outdated')
    .settle(5);
  expect(cluster.inPhase('Failed')).toBe('a');
  cluster.event('a', 'retry-requested').finish();
  expect([cluster.conditions('other'), cluster.conditions(), cluster.away()]).toEqual([
    complete,
    complete,
    '',
  ]);
});

it.each([
  ['failed', failed, 'update failed'],
  ['half updated', halfUpdated, 'the pool was deleted'],
])(
  'deleting the pool leaves a node that is %s cordoned, until a user releases it',
  (_, prepare, reason) => {
    const cluster = prepare();
    cluster.pools.clear();
    expect([cluster.settle(1).away(), readMarks(cluster.node('a')).failureMessage]).toEqual([
      'a',
      expect.stringContaining(reason),
    ]);
    const [release] = planOrphanedNodes([cluster.node('a')], [], cluster.now(), true);
    expect(release?.writes).toMatchObject([
      { body: { metadata: { annotations: { [marks.target]: null, [marks.cordonOwner]: null } } } },
    ]);
  },
);

it('pauseBetweenWaves holds across rounds, also beyond a day', () => {
  const cluster = new Cluster('ab', { policy: { pauseBetweenWaves: '30h' } })
    .report('b', 'up-to-date')
    .report('a', 'outdated');
  cluster.finish();
  expect(cluster.conditions()).toBe(complete);
  const askAfter = (hours: number) =>
    cluster
      .settle(hours * 60)
      .report('a', 'up-to-date')
      .report('b', 'outdated')
      .settle()
      .away();
  expect([askAfter(29), askAfter(1)]).toEqual(['', 'b']);
});

it('the longest waiter goes first, and hosts that ask together go in order', () => {
  const cluster = new Cluster('abcd', { paused: false, policy: { window: '18:00-23:00' } }).report(
    'abcd',
    'up-to-date',
  );
  for (const names of ['d', 'cb', 'a']) cluster.report(names, 'outdated').settle(5);
  expect(cluster.settle(7 * 60).finish()).toEqual(['d', 'b', 'c', 'a']);
});

describe('when the next host asks after the round has ended', () => {
  const web = (node: string, status?: object) => podOf('ReplicaSet', 'web', node, status);

  /** Only the first host has asked, and has been updated. */
  function afterRound(): InPlace {
    const pool = new InPlace({}, 3);
    for (const name of [second, third]) pool.updated.add(name);
    pool.pods = [web(first)];
    pool.update(first);
    expect(pool.report().isComplete).toBe(true);
    return pool;
  }

  it.each([
    ['waits for a node that became unhealthy within a day, however late it asks', 23, 1],
    ['goes if the problem began later', 25, 2],
  ])('it %s', (_, hours, started) => {
    const pool = afterRound();
    pool.after(hours * 60);
    pool.pods = [web(first, backedOff(1))];
    pool.after(0);
    pool.after(7 * 24 * 60);
    pool.updated.delete(second);
    expect(pool.after(0)).toBe(started);
  });

  it('the memory is gone after a day', () => {
    const pool = afterRound();
    expect([
      pool.record().includes('memory'),
      pool.after(25 * 60) && pool.record().includes('memory'),
    ]).toEqual([true, false]);
  });
});

describe('an edit during the soak', () => {
  const edited = (): Cluster =>
    outdated('abc', { policy: { soak: '1h' } })
      .update('a')
      .settle(10)
      .apply({ apply: ['update', '--verbose'] });

  it('does not cut it short, and the new commands get a canary of their own afterwards', () => {
    const cluster = edited().report('bc', 'outdated').settle(1);
    expect([
      cluster.away(),
      cluster.report('a', 'up-to-date').settle(48).away(),
      cluster.settle(1).away(),
    ]).toEqual(['', '', 'b']);
    expect([cluster.finish(), cluster.settle(60).finish()]).toEqual([['b'], ['c']]);
  });

  it('still sees a canary that becomes degraded', () => {
    const cluster = edited().report('bc', 'outdated').report('a', 'up-to-date').settle(1);
    expect(cluster.patch('a', gpus(0)).settle(120).away()).toBe('');
  });

  it('goes to the canary at once if that needs it', () => {
    expect(edited().report('abc', 'outdated').settle().away()).toBe('a');
  });
});

it('an edit between two canaries does not stop the rollout', () => {
  const cluster = outdated('abc', { policy: { canary: 2, soak: '0s' } })
    .apply({ paused: true })
    .update('a');
  cluster
    .apply({ paused: false, apply: ['update', '--verbose'] })
    .report('a', 'up-to-date')
    .report('bc', 'outdated');
  expect([cluster.finish(), cluster.conditions()]).toEqual([['b', 'c'], complete]);
});

it('a soaking canary that the selector drops still has to end its soak', () => {
  const cluster = outdated('abc', { policy: { soak: '1h' } })
    .update('a')
    .patch('a', label('pool', null));
  expect([cluster.settle(59).away(), cluster.settle(1).away()]).toEqual(['', 'b']);
});

it('a pool that is created again knows an unhealthy node, until it is healthy', () => {
  const ready = (status: string) => ({ status: { conditions: [{ type: 'Ready', status }] } });
  const cluster = outdated('abc', { policy: { soak: '1h' } })
    .update('a')
    .patch('a', ready('False'))
    .settle()
    .settle(10);
  cluster.pools.clear();
  cluster
    .settle(1)
    .apply({ policy: { maxUnavailable: 2 } })
    .report('a', 'up-to-date')
    .report('bc', 'outdated');
  expect([cluster.settle(1).away(), cluster.patch('a', ready('True')).settle().away()]).toEqual([
    '',
    'b',
  ]);
  expect(cluster.node('a').metadata?.annotations?.[marks.ill]).toBeUndefined();
});

describe('a control plane node that asks to reboot', () => {
  const answer = (cluster: Cluster) =>
    cluster.node('a').metadata?.annotations?.[marks.reboot]?.split(' ')[0];
  const down = { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } };

  function withRebootRequest(disturb: (cluster: Cluster) => unknown): Cluster {
    const cluster = new Cluster('abc');
    for (const name of 'abc') cluster.patch(name, label(marks.controlPlane, ''));
    disturb(cluster.report('abc', 'outdated').settle().event('a', 'attempt-started'));
    return cluster
      .settle(1)
      .patch('a', { metadata: { annotations: { [marks.reboot]: 'asked' } } })
      .settle(1);
  }

  it('gets its answer although it has left the pool', () => {
    expect(answer(withRebootRequest((cluster) => cluster.patch('a', label('pool', null))))).toBe(
      'agreed',
    );
  });

  it('waits for a member that is down, although its own kubelet is down too', () => {
    expect(answer(withRebootRequest((cluster) => cluster.patch('a', down).patch('b', down)))).toBe(
      'seen',
    );
  });

  it('fails with the reason if its pool is gone', () => {
    const cluster = withRebootRequest((each) => each.pools.clear());
    expect([cluster.away(), readMarks(cluster.node('a')).failureMessage]).toEqual([
      'a',
      expect.stringContaining('waited to reboot'),
    ]);
  });
});
