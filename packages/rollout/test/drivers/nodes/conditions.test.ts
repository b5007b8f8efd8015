import { marks } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { planInPlacePool } from '../../../src/nodes.js';
import { Cluster, label, outdated } from './in-place-pools.js';

const closed = { window: { start: '03:00', end: '04:00', days: ['Sun'] } };
const cordon = (unschedulable: boolean) => ({ spec: { unschedulable } });

/** The conditions of kstatus that are true. */
const standard = (cluster: Cluster, name = 'metal'): string =>
  ['Ready', 'Reconciling', 'Stalled']
    .filter((type) => findCondition(cluster.pools.get(name), type)?.status === 'True')
    .join();

const stalledBy = (cluster: Cluster, name = 'metal'): string | undefined =>
  standard(cluster, name) === 'Stalled'
    ? findCondition(cluster.pools.get(name), 'Stalled')?.message
    : undefined;

describe('the conditions of kstatus', () => {
  it('are Reconciling until a generation has been complete, and then Ready', () => {
    const cluster = outdated('ab');
    const rolling = standard(cluster);
    cluster.finish();
    expect([
      rolling,
      standard(cluster),
      standard(cluster.apply({ apply: ['other'] }).settle()),
    ]).toEqual(['Reconciling', 'Ready', 'Reconciling']);
  });

  it('stay Ready while a later round of the same generation waits for its window', () => {
    const cluster = new Cluster('ab', { policy: closed }).report('ab', 'up-to-date').settle();
    cluster.report('a', 'outdated').settle().settle(180);
    expect([standard(cluster), cluster.conditions()]).toEqual([
      'Ready',
      'Complete=False/WindowClosed Blocked=False',
    ]);
  });

  it('stay Ready if only the condition Complete, and not the record, has the generation', () => {
    const cluster = new Cluster('ab', { policy: closed }).report('ab', 'up-to-date').settle();
    const pool = cluster.pools.get('metal')!;
    const stored = JSON.parse(pool.status!.record!) as object;
    const record = JSON.stringify({ ...stored, completed: undefined });
    cluster.pools.set('metal', { ...pool, status: { ...pool.status!, record } });
    expect(standard(cluster.report('a', 'outdated').settle())).toBe('Ready');
  });

  it('are Stalled at once by a failure, and Ready again during its retry', () => {
    const cluster = new Cluster('a')
      .report('a', 'up-to-date')
      .settle()
      .report('a', 'outdated')
      .settle();
    const failed = standard(
      cluster.event('a', 'attempt-started').event('a', 'update-failed').settle(),
    );
    expect([failed, standard(cluster.settle(1).event('a', 'retry-requested').settle())]).toEqual([
      'Stalled',
      'Ready',
    ]);
  });

  it('give an edited pool five minutes, so that the deployment with the fix does not fail', () => {
    const cluster = new Cluster('a')
      .patch('a', cordon(true))
      .report('a', 'outdated')
      .settle()
      .settle(90);
    const before = standard(cluster);
    cluster.apply({ policy: { maxUnavailable: 2 } });
    expect([before, ...[0, 4, 1].map((minutes) => standard(cluster.settle(minutes)))]).toEqual([
      'Stalled',
      'Reconciling',
      'Reconciling',
      'Stalled',
    ]);
  });
});

it('a manual pool asks for a selection, not for a conductor', () => {
  const pool = outdated('a', { orchestrationType: 'Manual' }).pools.get('metal');
  expect(findCondition(pool, 'Complete')?.message).toBe('waiting for you to select the next node');
});

describe('a host that does not answer', () => {
  it('needs manual action after an hour, until it does', () => {
    const cluster = new Cluster('ab').report('a', 'up-to-date').settle();
    expect([stalledBy(cluster.settle(59)), stalledBy(cluster.settle(1))]).toEqual([
      undefined,
      expect.stringMatching(/^the agent on b has not said/),
    ]);
    expect(standard(cluster.report('b', 'up-to-date').settle())).toBe('Ready');
  });
});

describe('a pool that waits for another', () => {
  function waiting(first: Parameters<Cluster['apply']>[0]): Cluster {
    const cluster = new Cluster('ab', { after: ['first'] }).patch('b', label('pool', 'first'));
    return cluster.apply(first, 'first').report('ab', 'outdated');
  }

  it.each([{ policy: closed }, { paused: true }, { orchestrationType: 'Manual' as const }])(
    'is not stuck while that one has %j',
    (first) => {
      const cluster = waiting(first).settle().settle(120).settle(120);
      expect([standard(cluster), cluster.conditions()]).toEqual([
        'Reconciling',
        'Complete=False/OtherPoolFirst Blocked=False',
      ]);
    },
  );

  it('is stuck an hour after that one, with its cause', () => {
    const cluster = waiting({}).patch('b', cordon(true)).settle().settle(60);
    expect([stalledBy(cluster, 'first'), stalledBy(cluster)]).toEqual([
      expect.stringContaining('cordoned'),
      undefined,
    ]);
    expect(stalledBy(cluster.settle(60))).toMatch(
      /pool first goes first, and needs manual action \(.*cordoned/,
    );
  });

  it('is stuck after an hour if that one does not exist', () => {
    expect(stalledBy(outdated('a', { after: ['typo'] }).settle(60))).toMatch(
      /pool typo goes first, but does not exist/,
    );
  });
});

it('a pause that keeps a drained node from its next target needs no manual action', () => {
  const cluster = outdated('a')
    .event('a', 'attempt-started')
    .event('a', 'update-failed')
    .settle()
    .settle(1);
  cluster
    .event('a', 'retry-requested')
    .apply({ paused: true, apply: ['other'] })
    .report('a', 'outdated')
    .settle();
  expect([cluster.settle(90).inPhase('Draining'), cluster.conditions()]).toEqual([
    'a',
    'Complete=False/Paused Blocked=False',
  ]);
});

it('a node that has left the pool and refuses to be given back needs manual action after an hour', () => {
  const cluster = new Cluster('ab', { paused: true })
    .report('a', 'outdated')
    .report('b', 'up-to-date')
    .apply({ paused: false });
  cluster.carryOut('metal', cluster.plan()).patch('a', label('pool', 'other'));
  const plan = () =>
    planInPlacePool({ ...cluster.snapshot(), unwritable: { a: 'denied' } }, cluster.now());
  cluster.carryOut('metal', plan()).minute += 60;
  expect(plan().poolStatus.needsPerson?.cause).toMatch(/^on a, denied/);
});

it('a manual pool keeps the nodes that it follows under progressByHand', () => {
  const cluster = outdated('ab', { orchestrationType: 'Manual' })
    .patch('a', label(marks.selected, 'true'))
    .settle();
  const record: unknown = JSON.parse(cluster.pools.get('metal')?.status?.record ?? '');
  expect(record).toMatchObject({ progressByHand: { tracked: [{ name: 'a' }] } });
  expect(record).not.toHaveProperty('progress');
});

it.each([
  ['outdated', 'NodesSetAside', 'only nodes that are set aside are left: b'],
  ['up-to-date', 'UpToDate', 'every node is up to date'],
] as const)('a complete pool whose node is set aside and %s says %s', (state, reason, message) => {
  const cluster = new Cluster('ab').report('a', 'up-to-date').report('b', state);
  const pool = cluster.pools.get('metal')!;
  const entries = { b: { as: 'repair', at: cluster.now() } };
  const annotations = { 'inplace.gardener.cloud/set-aside': JSON.stringify(entries) };
  cluster.pools.set('metal', { ...pool, metadata: { ...pool.metadata, annotations } });

  const complete = findCondition(cluster.settle().pools.get('metal'), 'Complete');
  expect(complete).toMatchObject({ status: 'True', reason, message });
  expect(standard(cluster)).toBe('Ready');
});
