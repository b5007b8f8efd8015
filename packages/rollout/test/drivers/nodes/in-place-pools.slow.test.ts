import { marks, type Node } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { Cluster, complete, kubelet, label, outdated } from './in-place-pools.js';
import { gpus } from './pool.js';

const marksOn = ({ metadata, spec, status }: Node): readonly unknown[] => [
  ...Object.keys({ ...metadata?.labels, ...metadata?.annotations }).filter((key) => key !== 'pool'),
  ...(spec?.taints ?? []),
  ...(spec?.unschedulable ? ['cordon'] : []),
  ...(status?.conditions ?? []).filter(({ type }) => type !== 'Ready'),
];

describe('a rollout', () => {
  it.each([
    [{}, ['a', 'b', 'c', 'd']],
    [{ maxUnavailable: 2 }, ['ab', 'cd']],
    [{ maxUnavailable: '100%', canary: 1, soak: '0s' }, ['a', 'bcd']],
  ])('under the policy %j has the waves %j', (policy, waves) => {
    const cluster = outdated('abcd', { policy });
    expect(cluster.pools.get('metal')?.status).toMatchObject({
      nodes: 4,
      updatedNodes: 0,
      updatingNodes: waves[0]!.length,
      failedNodes: 0,
    });
    expect([cluster.finish(), cluster.conditions(), cluster.away()]).toEqual([waves, complete, '']);
    expect(cluster.pools.get('metal')?.status).toMatchObject({
      observedGeneration: 1,
      updatedNodes: 4,
      updatingNodes: 0,
    });
  });

  it('touches only nodes that say that they need it', () => {
    const cluster = new Cluster('abc').report('ac', 'up-to-date').report('b', 'outdated');
    expect([cluster.finish(), cluster.conditions(), marksOn(cluster.node('a'))]).toEqual([
      ['b'],
      complete,
      [marks.hostReport],
    ]);
  });

  it('gets there if the controller is killed after every write', () => {
    const cluster = new Cluster('ab').report('ab', 'outdated');
    for (const name of ['a', 'b']) {
      expect(cluster.settle(1, 2).inPhase('Ready')).toBe(name);
      cluster
        .event(name, 'attempt-started')
        .report(name, 'up-to-date')
        .event(name, 'update-succeeded');
    }
    expect(cluster.settle(1, 1).conditions()).toBe(complete);
  });

  it('starts nothing while it is paused, and lets a running update finish', () => {
    const cluster = outdated('ab').apply({ paused: true });
    expect([cluster.finish(), cluster.conditions()]).toEqual([
      ['a'],
      'Complete=False/Paused Blocked=False',
    ]);
    expect(cluster.apply({ paused: false }).finish()).toEqual(['b']);
  });

  it('of a manual pool updates the nodes that a user selects', () => {
    const cluster = outdated('abc', {
      orchestrationType: 'Manual',
      policy: { manualMaximumParallel: 1 },
    });
    expect([cluster.away(), cluster.conditions(), cluster.plan().warnings]).toEqual([
      '',
      'Complete=False/Manual Blocked=False',
      [],
    ]);
    for (const name of ['b', 'c']) cluster.patch(name, label(marks.selected, 'true'));
    expect([cluster.finish(), cluster.waitsFor('a')]).toEqual([['b', 'c'], 'MANUAL']);
  });

  it('never sets the label of a Gardener pool, and leaves nodes that have it alone', () => {
    const cluster = new Cluster('ab')
      .report('ab', 'outdated')
      .patch('a', label(marks.pool, 'workers'));
    expect([cluster.finish(), marksOn(cluster.node('b')).includes(marks.pool)]).toEqual([
      ['b'],
      false,
    ]);
  });
});

describe('a node without an answer', () => {
  const annotated = (text: string) => (cluster: Cluster) =>
    cluster.patch('a', { metadata: { annotations: { [marks.hostReport]: text } } });
  it.each<[string, (cluster: Cluster) => unknown, string]>([
    ['has no report', () => undefined, 'Asking Blocked=False'],
    ['has a malformed report', annotated('{"state":"up-to-date"}'), 'Asking Blocked=False'],
    [
      'answered for other commands',
      (cluster) => cluster.report('a', 'outdated').apply({ target: 'v2' }),
      'Asking Blocked=False',
    ],
    [
      'answered two days ago',
      (cluster) => {
        cluster.report('a', 'up-to-date');
        cluster.minute += 48 * 60;
      },
      'NoReport Blocked=False',
    ],
    [
      'reports an error',
      (cluster) => cluster.report('a', 'error', 'exit code 127'),
      'HostError Blocked=True',
    ],
  ])('is not touched, and keeps the pool from being complete: it %s', (_, prepare, conditions) => {
    const cluster = new Cluster('ab');
    prepare(cluster);
    expect([cluster.report('b', 'outdated').finish(), cluster.inPhase('Idle')]).toEqual([
      ['b'],
      'ab',
    ]);
    expect(cluster.conditions()).toBe(`Complete=False/${conditions}`);
  });

  it('stops the rollout if it has just been updated', () => {
    const cluster = outdated('abc', { policy: { soak: '1h' } }).update('a');
    cluster.report('a', 'error', 'exit code 127').settle(120);
    expect([cluster.away(), cluster.conditions()]).toEqual([
      '',
      'Complete=False/HostError Blocked=True',
    ]);
    expect(cluster.report('a', 'up-to-date').finish()).toEqual(['b', 'c']);
  });
});

describe('a bad update', () => {
  it('stops at a canary that fails, and is not repeated', () => {
    const cluster = outdated('abc', { policy: { maxUnavailable: 3, canary: 1, soak: '0s' } });
    cluster
      .event('a', 'attempt-started')
      .event('a', 'update-failed')
      .settle(60)
      .report('abc', 'outdated')
      .settle(60);
    expect([cluster.away(), cluster.inPhase('Failed')]).toEqual(['a', 'a']);
    expect([cluster.conditions(), cluster.pools.get('metal')?.status?.failedNodes]).toEqual([
      'Complete=False/CanaryFailed Blocked=True',
      1,
    ]);
    expect(
      cluster
        .apply({ apply: ['fixed'] })
        .settle()
        .report('abc', 'outdated')
        .finish(),
    ).toEqual(['a', 'bc']);
  });

  it('stops at a degraded canary', () => {
    const cluster = outdated('abc', { policy: { maxUnavailable: 3, canary: 1 } }).update(
      'a',
      gpus(7),
    );
    expect([
      cluster.settle(60).away(),
      cluster.waitsFor('a'),
      cluster.pools.get('metal')?.status?.failedNodes,
    ]).toEqual(['', 'NODE_WORSE', 1]);
    expect(cluster.conditions()).toMatch(/Blocked=True/);
  });

  it('is not repeated when the record is lost', () => {
    const cluster = outdated('a');
    cluster.finish();
    cluster
      .report('a', 'outdated')
      .settle(60)
      .event('a', 'attempt-started')
      .event('a', 'update-failed')
      .settle();
    cluster.pools.set('metal', { ...cluster.pools.get('metal')!, status: {} });
    expect(cluster.settle().inPhase('Failed')).toBe('a');
    expect(findCondition(cluster.pools.get('metal'), 'Blocked')?.message).toMatch(/^on a, /);
  });
});

describe('next week', () => {
  const policy = { maxUnavailable: 3, canary: 1, soak: '0s' };
  const week = 7 * 24 * 60;

  it('the same pool has a new canary', () => {
    const cluster = outdated('abc', { policy });
    cluster.finish();
    cluster.minute += week;
    expect([
      cluster.report('a', 'up-to-date').report('bc', 'outdated').finish(),
      cluster.conditions(),
    ]).toEqual([['b', 'c'], complete]);
  });

  it.each<[string, (cluster: Cluster) => unknown]>([
    [
      'held',
      (cluster) =>
        cluster
          .report('e', 'outdated')
          .patch('e', { metadata: { annotations: { 'inplace.gardener.cloud/hold': 'x' } } }),
    ],
    ['silent', () => undefined],
  ])('there is a new canary although a node was %s all the time', (_, prepare) => {
    const cluster = new Cluster('abcde', { policy });
    prepare(cluster);
    expect(cluster.report('abcd', 'outdated').finish()).toEqual(['a', 'bcd']);
    cluster.minute += week;
    prepare(cluster);
    expect(cluster.report('ad', 'up-to-date').report('bc', 'outdated').finish()).toEqual([
      'b',
      'c',
    ]);
  });
});

describe('a change of the pool', () => {
  it('claims a drained node again, since its agent has only the new commands', () => {
    const cluster = outdated('ab').apply({ target: 'v2' }).settle();
    expect([cluster.inPhase('Ready'), cluster.waitsFor('a')]).toEqual(['', 'NO_REPORT']);
    cluster.report('ab', 'outdated').settle();
    expect([
      cluster.inPhase('Ready'),
      assignmentOf(cluster.node('a'), [...cluster.pools.values()]).isClaimed,
    ]).toEqual(['a', true]);
  });

  it('lets a running update finish, and then updates the node again', () => {
    const cluster = outdated('a').event('a', 'attempt-started').apply({ target: 'v2' }).settle(1);
    expect(cluster.event('a', 'update-succeeded').settle().away()).toBe('');
    expect([cluster.report('a', 'outdated').finish(), cluster.conditions()]).toEqual([
      ['a'],
      complete,
    ]);
  });

  it('of the policy alone needs no new reports', () => {
    const cluster = new Cluster('a')
      .report('a', 'up-to-date')
      .apply({ policy: { canary: 1 }, interval: '1h' });
    expect([
      cluster.settle().conditions(),
      findCondition(cluster.pools.get('metal'), 'Complete')?.observedGeneration,
    ]).toEqual([complete, 2]);
  });
});

describe('the rules', () => {
  const refusal = { code: 'VERSION_REFUSED', cause: 'it would skip 1.34' };

  it.each([
    ['v1.34.4', false, 'DONE'],
    ['v1.34.4', true, 'VERSION_REFUSED'],
    ['v1.35.0', false, 'VERSION_REFUSED'],
  ])(
    'judge a node with kubelet %s that a pool has updated: %s, as %s',
    (version, wasUpdated, code) => {
      const cluster = wasUpdated ? outdated('ab', { paused: false }) : new Cluster('ab');
      cluster.finish();
      cluster.review = {
        errors: [],
        refusals: {
          b: { code: 'VERSION_REFUSED', cause: 'it would be downgraded', help: 'raise it' },
        },
      };
      cluster
        .apply({ kubernetesVersion: '1.34.3' })
        .patch('a', kubelet('v1.34.3'))
        .patch('b', kubelet(version));
      expect(cluster.report('a', 'up-to-date').report('b', 'outdated').settle().waitsFor('b')).toBe(
        code,
      );
    },
  );

  it('keep a refused node in service', () => {
    const cluster = new Cluster('ab').report('ab', 'outdated');
    cluster.review = { errors: [], refusals: { a: refusal } };
    expect([cluster.finish(), cluster.conditions()]).toEqual([
      ['b'],
      'Complete=False/VersionRefused Blocked=True',
    ]);
  });

  it('give a drained node back if the pool changes to a version that it must not get', () => {
    const cluster = outdated('a', { kubernetesVersion: '1.34.3' })
      .apply({ kubernetesVersion: '1.35.0' })
      .report('a', 'outdated');
    cluster.review = {
      errors: [{ field: 'spec.kubernetesVersion', detail: 'is pending' }],
      refusals: {},
    };
    expect([cluster.settle().away(), cluster.conditions()]).toEqual([
      '',
      'Complete=False/PoolInvalid Blocked=True',
    ]);
    expect(cluster.pools.get('metal')?.status?.pendingKubernetesVersion).toBe('1.34.3');
  });

  it('know a version as pending from the first slot until the pool is complete', () => {
    const cluster = new Cluster('ab', { kubernetesVersion: '1.34.3' })
      .patch('a', kubelet('v1.34.3'))
      .patch('b', kubelet('v1.34.3'));
    const pending = () => cluster.pools.get('metal')?.status?.pendingKubernetesVersion;
    const steps = [
      () => cluster.settle(),
      () => cluster.report('a', 'outdated').finish(),
      () => cluster.report('b', 'outdated').finish(),
    ];
    expect(
      steps.map((step) => {
        step();
        return pending();
      }),
    ).toEqual([undefined, '1.34.3', undefined]);
  });

  it.each([
    ['is misspelt', { canry: 1 }, []],
    [
      'names a foreign Secret',
      { hooks: [{ name: 'chat', secret: 'kube-system/token' }] },
      [{ field: 'spec.policy.hooks[0].secret', detail: 'no' }],
    ],
  ])('write and call nothing while the policy %s', (_, policy, errors) => {
    const cluster = new Cluster('a', { policy }).report('a', 'outdated');
    cluster.review = { errors, refusals: {} };
    const { decisions, calls, status } = cluster.plan();
    expect([decisions, calls, status.record, cluster.settle().conditions()]).toEqual([
      [],
      undefined,
      undefined,
      'Complete=False/PoolInvalid Blocked=True',
    ]);
  });

  it('keep a damaged record, and start nothing', () => {
    const cluster = new Cluster('a').report('a', 'outdated');
    cluster.pools.set('metal', {
      ...cluster.pools.get('metal')!,
      status: { record: '{"version":2}' },
    });
    expect([cluster.settle().inPhase('Idle'), cluster.pools.get('metal')?.status?.record]).toEqual([
      'a',
      '{"version":2}',
    ]);
    expect(cluster.conditions()).toBe('Complete=False/RecordUnreadable Blocked=True');
  });

  it('go on within the limit when a user removes the record during an update', () => {
    const cluster = new Cluster('ab').report('ab', 'outdated').settle();
    const { record: _, ...status } = cluster.pools.get('metal')!.status!;
    cluster.pools.set('metal', { ...cluster.pools.get('metal')!, status });
    expect([cluster.finish(), cluster.away(), cluster.plan().isComplete]).toEqual([
      ['a', 'b'],
      '',
      true,
    ]);
  });
});

describe('several pools', () => {
  it('go in the order of after, every time', () => {
    const cluster = new Cluster('ABab', { after: ['control'] }).apply({}, 'control');
    expect(cluster.report('ABab', 'outdated').finish()).toEqual(['A', 'B', 'a', 'b']);
    expect(cluster.settle(60).report('Bb', 'outdated').finish()).toEqual(['B', 'b']);
  });

  it('wait for a pool that does not exist', () => {
    expect(outdated('a', { after: ['typo'] }).conditions()).toBe(
      'Complete=False/OtherPoolFirst Blocked=False',
    );
  });

  it('leave a node alone whose agent obeys only one, and name it', () => {
    const cluster = new Cluster('ab').report('ab', 'outdated').patch('a', label('gpu', 'yes'));
    cluster.apply({ nodeSelector: { matchLabels: { gpu: 'yes' } } }, 'gpus');
    expect(cluster.finish()).toEqual(['b']);
    for (const pool of cluster.pools.values()) {
      expect(findCondition(pool, 'Blocked')?.message).toMatch(
        /^the pools gpus, metal all select a, and its agent obeys only one/,
      );
    }
  });

  it('hand a node over clean', () => {
    const cluster = outdated('ab')
      .apply({ orchestrationType: 'Manual' }, 'gpus')
      .patch('a', label('pool', 'gpus'))
      .settle();
    expect([cluster.away(), cluster.waitsFor('a', 'gpus')]).toEqual(['b', 'NO_REPORT']);
  });

  const twoPools = (): Cluster => {
    const cluster = new Cluster('ABC', { policy: { maxUnavailable: 3 } }).apply(
      { policy: { maxUnavailable: 3 } },
      'control',
    );
    return cluster.patch('A', label('pool', 'metal')).report('ABC', 'outdated');
  };

  it('take one control plane node at a time', () => {
    expect(twoPools().finish().toSorted()).toEqual(['A', 'B', 'C']);
  });

  it('take one control plane node although two leaders plan them at the same time', () => {
    const cluster = twoPools();
    for (let round = 0; round < 6; round += 1) {
      const metal = cluster.plan('metal');
      const control = cluster.plan('control');
      expect(
        cluster.carryOut('metal', metal).carryOut('control', control).away().length,
      ).toBeLessThan(2);
    }
    expect(cluster.finish().toSorted()).toEqual(['A', 'B', 'C']);
  });

  it('update a cluster of one node', () => {
    const cluster = new Cluster('A', { nodeSelector: {} }).report('A', 'outdated');
    expect([cluster.finish(), cluster.conditions()]).toEqual([['A'], complete]);
  });
});

describe('a deleted pool', () => {
  it.each<[string, (cluster: Cluster) => unknown]>([
    ['is drained', () => undefined],
    ['is updated', (cluster) => cluster.update('a')],
    [
      'is closed',
      (cluster) =>
        cluster.patch('c', {
          spec: {
            taints: [{ key: marks.closed, value: 'gardener-inplace', effect: 'NoSchedule' }],
          },
        }),
    ],
  ])('gives its nodes back clean when one %s', (_, prepare) => {
    const cluster = outdated('abc', { policy: { soak: '1h' } });
    prepare(cluster);
    cluster.pools.clear();
    expect(cluster.settle().all().flatMap(marksOn)).toEqual([]);
  });

  it('keeps a node cordoned until its agent has reported', () => {
    const cluster = outdated('a').event('a', 'attempt-started');
    cluster.pools.clear();
    expect(cluster.settle(120).away()).toBe('a');
    expect(cluster.event('a', 'update-succeeded').settle().all().flatMap(marksOn)).toEqual([]);
  });

  it("leaves a user's cordon", () => {
    const cluster = new Cluster('a', {
      policy: { skipForeignCordons: false, maxUnavailable: 2 },
    }).patch('a', {
      spec: { unschedulable: true },
    });
    expect(cluster.report('a', 'outdated').settle().inPhase('Ready')).toBe('a');
    cluster.pools.clear();
    expect(cluster.settle().all().flatMap(marksOn)).toEqual(['cordon']);
  });
});
