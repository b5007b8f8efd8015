import { describe, expect, it } from '@jest/globals';
import { explain, planPool } from '../../../src/index.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive } from '../../support/pool-driver.js';

describe('failures', () => {
  it('a failed node keeps its slot, and blocks the pool when the limit is reached', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 4, maxUnavailable: 2 }));
    pool.settle();
    pool.report('node-01', 'failed');
    pool.report('node-02', 'successful');
    pool.settle();
    expect(pool.selected()).toEqual(['node-01', 'node-03']);
    pool.report('node-03', 'failed');
    pool.settle();
    expect(pool.selected()).toEqual(['node-01', 'node-03']);
    expect(pool.phases()['node-04']).toBe('Candidate');
  });

  it('a failure budget stops the pool earlier', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 4, maxUnavailable: 2 }), { failureBudget: 0 });
    pool.settle();
    pool.report('node-01', 'failed');
    pool.report('node-02', 'successful');
    pool.settle();
    expect(pool.selected()).toEqual(['node-01']);
    expect(explain(pool.world.snapshot(), { failureBudget: 0 }, pool.now()).selection).toBe(
      'FAILURE_BUDGET_SPENT',
    );
  });

  it('a late success still counts', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    pool.settle();
    pool.report('node-01', 'failed');
    pool.settle();
    pool.report('node-01', 'successful', undefined);
    pool.settle();
    expect(pool.phases()).toEqual({ 'node-01': 'Idle' });
    expect(pool.classes()).toEqual(['metal-v2']);
  });

  it('a machine is written before its node is told, says so afterwards, and the deadline counts from then', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    pool.settle();
    const order = pool.writes
      .filter(({ resource }) => resource.kind === 'Machine' || resource.kind === 'Node')
      .map(({ resource }) => resource.kind);
    expect(order).toEqual(['Node', 'Node', 'Machine', 'Node', 'Machine']);
    pool.pass(21);
    pool.settle();
    expect(pool.world.snapshot().machines[0]?.status?.currentStatus?.phase).toBe(
      'InPlaceUpdateFailed',
    );
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[0]?.phase).toBe('Failed');
  });

  it.each([
    ['failed', 'InPlaceUpdateFailed'],
    ['successful', 'Running'],
  ] as const)(
    'an agent that %s before its machine was told so leaves the machine %s',
    (result, phase) => {
      const pool = drive(poolBeforeUpdate({ nodes: 1 }));
      for (let round = 0; pool.phases()['node-01'] !== 'Ready'; round += 1) pool.writeOnly(100);
      expect(pool.world.snapshot().machines[0]?.status?.currentStatus?.phase).toBe('Running');
      pool.report('node-01', result);
      pool.settle();
      const { currentStatus, lastOperation } = pool.world.snapshot().machines[0]!.status!;
      expect([currentStatus?.phase, lastOperation?.state]).toEqual([
        phase,
        result === 'failed' ? 'Failed' : 'Successful',
      ]);
    },
  );

  it('a node whose machine could not be told is not told either', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    for (let round = 0; round < 10; round += 1) {
      for (const { writes } of planPool(pool.world.snapshot(), {}, pool.now())) {
        writes.every(
          (write) => !(write.resource.kind === 'Machine') && pool.world.perform(write, pool.now()),
        );
      }
    }
    expect(pool.phases()).toEqual({ 'node-01': 'Draining' });
    pool.settle();
    expect(pool.phases()).toEqual({ 'node-01': 'Ready' });
  });

  it('removing the failed mark drains the node again and gives it another run', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    pool.settle();
    pool.report('node-01', 'failed');
    pool.settle();
    pool.patchNode('node-01', {
      metadata: { labels: { 'node.machine.sapcloud.io/update-result': null } },
    });
    pool.settle();
    expect(pool.phases()).toEqual({ 'node-01': 'Ready' });
  });
});

describe('success is tied to its target', () => {
  it('a node that reached an older template is moved to that set, and updated again', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 2 }));
    pool.settle();
    pool.useClass('metal-v3');
    pool.settle();
    pool.report('node-01', 'successful');
    pool.settle();
    expect(pool.classes()).toEqual(['metal-v2', 'metal-v1']);
    expect(pool.selected()).toHaveLength(1);
  });

  it('a success for another target than the claimed one is none', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    pool.settle();
    pool.report('node-01', 'successful', 'another');
    pool.settle();
    expect(pool.classes()).toEqual(['metal-v1']);
    expect(pool.phases()).toEqual({ 'node-01': 'Ready' });
  });

  it.each(['update-result', 'update-successful'])(
    'the result %s of an earlier update is none of the next',
    (label) => {
      const start = poolBeforeUpdate({ nodes: 1 });
      const mark = { [`node.machine.sapcloud.io/${label}`]: 'successful' };
      const nodes = start.nodes.map((node) => ({
        ...node,
        metadata: { ...node.metadata, labels: { ...node.metadata?.labels, ...mark } },
      }));
      const pool = drive({ ...start, nodes, expected: { kubeletVersion: '1.36.2' } });
      pool.patchNode('node-01', { status: { nodeInfo: { kubeletVersion: 'v1.36.2' } } });
      pool.settle();
      expect([pool.phases(), pool.classes()]).toEqual([{ 'node-01': 'Ready' }, ['metal-v1']]);
      expect(pool.world.snapshot().nodes[0]?.metadata?.labels).not.toHaveProperty([
        Object.keys(mark)[0]!,
      ]);
    },
  );

  it('an agent that records no attempt is believed only if the node looks updated', () => {
    const told = {
      metadata: { labels: { 'node.machine.sapcloud.io/update-result': 'successful' } },
    };
    const snapshot = { ...poolBeforeUpdate({ nodes: 1 }), expected: { kubeletVersion: '1.36.2' } };
    const pool = drive(snapshot);
    pool.settle();
    pool.patchNode('node-01', told);
    pool.settle();
    expect(pool.classes()).toEqual(['metal-v1']);
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[0]?.waitsFor).toBe('UNCONFIRMED');
    pool.patchNode('node-01', { status: { nodeInfo: { kubeletVersion: 'v1.36.2' } } });
    pool.settle();
    expect(pool.classes()).toEqual(['metal-v2']);
  });
});
