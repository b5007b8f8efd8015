import { describe, expect, it } from '@jest/globals';
import { marks, resources } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state';
import { explain } from '../../../src/index.js';
import { pod, poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const retry = { metadata: { labels: { [marks.updateResult]: null, [marks.updateFailed]: null } } };

describe('what users do meanwhile', () => {
  it.each(['Draining', 'Ready'])(
    'a node uncordoned while it is %s is cordoned again, and drained again of what came back',
    (phase) => {
      const pool = drive(poolBeforeUpdate({ nodes: 1 }));
      while (pool.phases()['node-01'] !== phase) pool.writeOnly(50);
      pool.patchNode('node-01', { spec: { unschedulable: false } });
      const back = {
        store: 'target',
        resource: resources.pods,
        object: { namespace: 'default', name: 'web' },
        verb: 'create',
      } as const;
      pool.world.perform({ ...back, body: pod('web', 'node-01') }, pool.now());
      const before = pool.writes.length;
      pool.settle();
      const [first, ...rest] = pool.writes.slice(before).filter(({ store }) => store === 'target');
      expect(first).toMatchObject({ verb: 'patch', object: { name: 'node-01' } });
      expect(rest.map(({ verb }) => verb).lastIndexOf('patch')).toBeGreaterThan(
        rest.map(({ verb }) => verb).indexOf('evict'),
      );
      expect([pool.cordoned(), pool.phases(), pool.world.snapshot().pods]).toEqual([
        ['node-01'],
        { 'node-01': 'Ready' },
        [],
      ]);
    },
  );

  it('a candidate label removed on the way comes back; the update goes on', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    pool.settle();
    pool.patchNode('node-01', {
      metadata: {
        labels: {
          'node.machine.sapcloud.io/candidate-for-update': null,
          'node.machine.sapcloud.io/selected-for-update': null,
        },
      },
    });
    pool.settle();
    expect(pool.world.snapshot().nodes[0]?.metadata?.labels).toHaveProperty(
      ['node.machine.sapcloud.io/candidate-for-update'],
      'true',
    );
    pool.report('node-01', 'successful');
    pool.settle();
    expect(pool.phases()).toEqual({ 'node-01': 'Idle' });
    expect(pool.classes()).toEqual(['metal-v2']);
  });

  it('7: a pause stops selections; what has begun is finished', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 2 }));
    pool.settle();
    pool.patchDeployment({ spec: { paused: true } });
    pool.report('node-01', 'successful');
    pool.settle();
    expect(pool.phases()).toEqual({ 'node-01': 'Idle', 'node-02': 'Candidate' });
    expect(pool.selected()).toEqual([]);
    pool.patchDeployment({ spec: { paused: false } });
    pool.settle();
    expect(pool.selected()).toEqual(['node-02']);
  });

  it.each([
    [3, ['metal-v1', 'metal-v1', 'metal-v1']],
    [1, ['metal-v1']],
  ])(
    'a paused pool in which no rollout is under way follows its number: %i',
    (replicas, expected) => {
      const pool = drive(poolBeforeUpdate({ nodes: 2, orchestrationType: 'Manual' }));
      pool.settle();
      // What an earlier rollout left behind: an old set without machines.
      pool.useClass('metal-v1');
      pool.settle();
      pool.patchDeployment({ spec: { paused: true, replicas } });
      pool.settle();
      expect(pool.classes()).toEqual(expected);
    },
  );

  it.each([
    ['follows it', 3, ['metal-v1', 'metal-v1', 'metal-v1']],
    ['and gives up what is too much', 1, ['metal-v1']],
    ['and makes no surge machine', 2, ['metal-v1', 'metal-v1']],
  ])(
    'a number that changes between a pause and the rollout that waits for its end: the former set %s',
    (_, replicas, expected) => {
      const pool = drive(poolBeforeUpdate({ nodes: 2, maxSurge: 1 }));
      pool.patchDeployment({ spec: { paused: true, replicas } });
      pool.settle();
      expect(pool.classes()).toEqual(expected);
      expect(pool.world.snapshot().machineSets.map(({ spec }) => spec.replicas)).toEqual([
        replicas,
      ]);
    },
  );

  it('while a rollout is paused in its midst, its sets stay as they are', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 2 }));
    pool.settle();
    pool.report('node-01', 'successful');
    pool.settle();
    pool.patchDeployment({ spec: { paused: true, replicas: 3 } });
    pool.settle();
    expect(pool.classes()).toEqual(['metal-v2', 'metal-v1']);
  });

  it('a template that is taken back lets nodes go that were not told', () => {
    const evictions = {
      'uid-web': {
        outcome: 'blocked' as const,
        retryAt: '2099-01-01T00:00:00Z',
        detail: 'disruption budget default/web',
      },
    };
    const pool = drive({
      ...poolBeforeUpdate({ nodes: 2 }),
      pods: [pod('web', 'node-01')],
      evictions,
    });
    pool.settle();
    expect(pool.phases()).toEqual({ 'node-01': 'Draining', 'node-02': 'Candidate' });
    pool.useClass('metal-v1');
    pool.settle();
    expect(pool.phases()).toEqual({ 'node-01': 'Idle', 'node-02': 'Idle' });
    expect(pool.cordoned()).toEqual([]);
  });

  it.each([
    ['is drained', []],
    ['still has a pod', [pod('web', 'node-01')]],
  ])(
    'a node that %s when its template is taken back loses no pod and is not marked ready',
    (_, pods) => {
      const pool = drive({ ...poolBeforeUpdate({ nodes: 1 }), pods });
      while (pool.phases()['node-01'] !== 'Draining') pool.writeOnly(50);
      pool.useClass('metal-v1');
      pool.settle();
      expect(pool.phases()).toEqual({ 'node-01': 'Idle' });
      expect(pool.cordoned()).toEqual([]);
      expect(pool.world.snapshot().pods).toMatchObject(pods);
    },
  );

  it.each([
    ['shipped', 'records no attempt', { [marks.attempt]: null }],
    ['gep', 'records its attempt', {}],
  ] as const)(
    'a retry after a revert updates the failed node back (%s, an agent that %s)',
    (vocabulary, _, annotations) => {
      const pool = drive(poolBeforeUpdate({ nodes: 1, orchestrationType: 'Manual' }), {
        vocabulary,
      });
      pool.settle();
      pool.patchNode('node-01', { metadata: { labels: { [marks.selected]: 'true' } } });
      pool.settle();
      pool.pass(1);
      pool.report('node-01', 'failed');
      pool.patchNode('node-01', { metadata: { annotations } });
      pool.useClass('metal-v1');
      pool.settle();
      pool.pass(1);
      pool.patchNode('node-01', retry);
      pool.settle();
      expect([pool.phases(), pool.cordoned()]).toEqual([{ 'node-01': 'Ready' }, ['node-01']]);
      pool.pass(1);
      pool.report('node-01', 'successful');
      pool.settle();
      expect([pool.classes(), pool.cordoned()]).toEqual([['metal-v1'], []]);
      expect(pool.world.snapshot().machines[0]?.status?.currentStatus?.phase ?? 'Running').toBe(
        'Running',
      );
    },
  );

  it('an attempt from before the last update does not keep a drain from being canceled', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    const attempt = JSON.stringify({
      target: 'v0',
      bootID: 'b',
      started: '2026-01-01T00:00:00Z',
      ended: '2026-01-01T00:10:00Z',
    });
    pool.patchNode('node-01', {
      metadata: {
        annotations: { [marks.attempt]: attempt, [marks.lastUpdate]: 'v1@2026-02-01T00:00:00Z' },
      },
    });
    while (pool.phases()['node-01'] !== 'Draining') pool.writeOnly(50);
    pool.useClass('metal-v1');
    pool.settle();
    expect([pool.phases(), pool.cordoned()]).toEqual([{ 'node-01': 'Idle' }, []]);
  });

  it('a node that is drained when its paused pool gets a third template is updated only once', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    while (pool.phases()['node-01'] !== 'Draining') pool.writeOnly(50);
    pool.patchDeployment({ spec: { paused: true } });
    pool.useClass('metal-v3');
    pool.settle();
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes).toMatchObject([
      { phase: 'Draining', waitsFor: 'PAUSED' },
    ]);
    pool.patchDeployment({ spec: { paused: false } });
    pool.settle();
    pool.report('node-01', 'successful');
    pool.settle();
    expect([pool.classes(), pool.cordoned()]).toEqual([['metal-v3'], []]);
  });

  describe.each([
    ['shipped', 'gep'],
    ['gep', 'shipped'],
  ] as const)('a change of the vocabulary from %s to %s', (first, second) => {
    it.each(['successful', 'failed'] as const)(
      'finishes after any plan, if the first result is %s',
      (firstResult) => {
        for (let plans = 0, isOver = false; !isOver; plans += 1) {
          const before = drive(poolBeforeUpdate({ nodes: 2 }), { vocabulary: first });
          const results = [firstResult];
          const step = (pool: PoolDriver): void => {
            pool.writeOnly(50);
            pool.pass(1);
            for (const [name, phase] of Object.entries(pool.phases())) {
              if (phase === 'Ready' && pool.isAtRest()) {
                pool.report(name, results.pop() ?? 'successful');
              }
              if (phase === 'Failed' && pool.isAtRest()) pool.patchNode(name, retry);
            }
          };
          for (let count = 0; count < plans; count += 1) step(before);
          isOver = before.isAtRest() && before.classes().every((name) => name === 'metal-v2');
          const after = drive(before.world.snapshot(), { vocabulary: second });
          after.pass(plans);
          for (let count = 0; count < 40; count += 1) step(after);
          const { nodes, machines } = after.world.snapshot();
          expect({
            plans,
            classes: after.classes(),
            cordoned: after.cordoned(),
            phases: nodes.map((node) => [decodeNode(node).phase, decodeNode(node).marks.ready]),
            machines: machines.map(({ status }) => status?.currentStatus?.phase),
          }).toEqual({
            plans,
            classes: ['metal-v2', 'metal-v2'],
            cordoned: [],
            phases: [
              ['Idle', false],
              ['Idle', false],
            ],
            machines: ['Running', 'Running'],
          });
        }
      },
    );
  });

  it('the condition says that an update has failed, also if the failure is written in the vocabulary gep', () => {
    const before = drive(poolBeforeUpdate({ nodes: 1 }));
    before.settle();
    before.report('node-01', 'successful', 'another');
    const pool = drive(before.world.snapshot(), { vocabulary: 'gep', maximumRejectedResults: 0 });
    pool.settle();
    expect(decodeNode(pool.world.snapshot().nodes[0]!)).toMatchObject({
      phase: 'Failed',
      marks: { reason: 'UpdateFailed' },
    });
  });

  it('a retry in the vocabulary gep does not count as overdue because its Machine failed in the other', () => {
    const before = drive(poolBeforeUpdate({ nodes: 1 }));
    before.settle();
    before.pass(1);
    before.report('node-01', 'failed');
    before.settle();
    const pool = drive(before.world.snapshot(), { vocabulary: 'gep' });
    pool.pass(2);
    pool.patchNode('node-01', retry);
    pool.settle();
    expect(explain(pool.world.snapshot(), { vocabulary: 'gep' }, pool.now()).nodes).toMatchObject([
      { phase: 'Ready' },
    ]);
  });

  it('a set whose template is wanted again may grow again', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    pool.settle();
    const growthOff = (): readonly (string | undefined)[] =>
      pool.world
        .snapshot()
        .machineSets.map(
          ({ metadata }) => metadata?.labels?.['node.machine.sapcloud.io/scale-up-disabled'],
        );
    expect(growthOff()).toEqual(['true', undefined]);
    pool.useClass('metal-v1');
    pool.settle();
    expect(growthOff()).toEqual([undefined, 'true']);
  });
});

describe('manual pools', () => {
  const choose = {
    metadata: { labels: { 'node.machine.sapcloud.io/selected-for-update': 'true' } },
  };

  it('the user decides how many nodes are updated at once', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 3, orchestrationType: 'Manual' }));
    pool.settle();
    ['node-01', 'node-02', 'node-03'].forEach((name) => pool.patchNode(name, choose));
    pool.settle();
    expect(pool.selected()).toEqual(['node-01', 'node-02', 'node-03']);
  });

  it('unless a bound is set', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 3, orchestrationType: 'Manual' }), {
      manualMaximumParallel: 2,
    });
    pool.settle();
    ['node-01', 'node-02', 'node-03'].forEach((name) => pool.patchNode(name, choose));
    pool.settle();
    expect(pool.selected()).toEqual(['node-01', 'node-02']);
  });

  it('a foreign cordon is kept, and survives the update', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1, orchestrationType: 'Manual' }));
    pool.patchNode('node-01', { spec: { unschedulable: true } });
    pool.settle();
    pool.patchNode('node-01', choose);
    pool.settle();
    pool.report('node-01', 'successful');
    pool.settle();
    expect(pool.classes()).toEqual(['metal-v2']);
    expect(pool.cordoned()).toEqual(['node-01']);
  });

  it('a choice made before there is an update waits for one', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1, orchestrationType: 'Manual' }));
    pool.useClass('metal-v1');
    pool.patchNode('node-01', choose);
    pool.settle();
    expect(pool.selected()).toEqual([]);
  });

  it('turned automatic mid-run, the pool goes on by itself', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 2, orchestrationType: 'Manual' }));
    pool.settle();
    pool.patchDeployment({ spec: { strategy: { inPlaceUpdate: { orchestrationType: 'Auto' } } } });
    pool.settle();
    expect(pool.selected()).toEqual(['node-01']);
  });
});
