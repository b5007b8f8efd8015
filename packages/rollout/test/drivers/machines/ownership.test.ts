import { describe, expect, it } from '@jest/globals';
import { resources } from '@gardener-inplace/api';
import { explain, planPool, type PoolSnapshot, poolSnapshots } from '../../../src/index.js';
import { readRecord } from '../../../src/public/machines.js';
import { poolBeforeUpdate, type PoolOptions } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const finalizer = 'machine.sapcloud.io/machine-controller-manager';
const deleted = (...others: readonly string[]) => ({
  metadata: { deletionTimestamp: '2026-11-30T12:00:00Z', finalizers: [...others, finalizer] },
});

function settledPool(options: PoolOptions = { nodes: 2 }): PoolDriver {
  const pool = drive(poolBeforeUpdate(options));
  pool.useClass('metal-v1');
  pool.settle();
  return pool;
}

function counts(pool: PoolDriver): readonly number[] {
  pool.settle();
  const { deployments, machineSets, machines } = pool.world.snapshot();
  return [deployments.length, machineSets.length, machines.length];
}

const remove = (
  pool: PoolDriver,
  resource: typeof resources.machines | typeof resources.nodes,
  name: string,
  uid: string,
): boolean =>
  pool.world.perform(
    { store: 'control', resource, object: { name }, verb: 'delete', uid },
    pool.now(),
  );

describe('a deleted deployment', () => {
  it.each<[string, (pool: PoolDriver) => void]>([
    ['at rest', () => undefined],
    ['that is paused', (pool) => pool.patchDeployment({ spec: { paused: true } })],
    ['in a rollout', (pool) => pool.useClass('metal-v2')],
    [
      'with another strategy',
      (pool) => pool.patchDeployment({ spec: { strategy: { type: 'RollingUpdate' } } }),
    ],
    [
      'with a preserved machine',
      (pool) =>
        pool.patchNode('node-01', {
          metadata: { annotations: { 'node.machine.sapcloud.io/preserve': 'now' } },
        }),
    ],
    [
      'whose set the garbage collector deleted first',
      (pool) => pool.world.change('machinesets', 'pool-z1-old', deleted()),
    ],
  ])('%s goes away whole, even if the controller is killed after every write', (_, prepare) => {
    const pool = settledPool();
    prepare(pool);
    pool.writeOnly(30);
    pool.patchDeployment(deleted());
    for (let round = 0; round < 20; round += 1) {
      pool.writeOnly(2);
      const { deployments, machines } = pool.world.snapshot();
      expect(deployments.length > 0 || machines.length === 0).toBe(true);
    }
    expect(counts(pool)).toEqual([0, 0, 0]);
  });

  it('keeps its finalizer and its set until the last Machine is gone, and shows why that takes long', () => {
    const pool = settledPool();
    const status = {
      lastOperation: { type: 'Delete', state: 'Failed', description: 'not authorized' },
    };
    pool.world.change('machines', 'machine-01', {
      metadata: { deletionTimestamp: pool.now() },
      status,
    });
    pool.patchDeployment(deleted());
    expect(counts(pool)).toEqual([1, 1, 1]);
    expect(pool.world.snapshot().deployments[0]?.status?.failedMachines).toMatchObject([
      { name: 'machine-01' },
    ]);
    remove(pool, resources.machines, 'machine-01', 'uid-machine-1');
    expect(counts(pool)).toEqual([0, 0, 0]);
  });

  it('keeps them while a Machine cannot be read', () => {
    const pool = settledPool({ nodes: 1 });
    pool.patchDeployment(deleted());
    const snapshot = pool.world.snapshot();
    const machines = snapshot.machines.map((machine) => ({
      ...machine,
      spec: 'unreadable' as never,
    }));
    expect(
      planPool({ ...snapshot, machines }, {}, pool.now()).filter(
        ({ kind }) => kind === 'delete-set',
      ),
    ).toEqual([]);
  });

  it('keeps the finalizers of others', () => {
    const pool = settledPool();
    pool.patchDeployment(deleted('example.com/backup'));
    expect(counts(pool)).toEqual([1, 0, 0]);
    expect(pool.world.snapshot().deployments[0]?.metadata?.finalizers).toEqual([
      'example.com/backup',
    ]);
  });

  it('keeps its machines under --cascade=orphan, also if the cache of sets is behind', () => {
    const pool = settledPool();
    pool.patchDeployment(deleted('orphan'));
    expect(counts(pool)).toEqual([1, 1, 2]);
    const { machineSets } = pool.world.snapshot();
    pool.world.change('machinesets', 'pool-z1-old', { metadata: { ownerReferences: null } });
    pool.patchDeployment(deleted());
    for (const { writes } of planPool({ ...pool.world.snapshot(), machineSets }, {}, pool.now())) {
      writes.every((write) => pool.world.perform(write, pool.now()));
    }
    expect(counts(pool)).toEqual([0, 1, 2]);
  });

  it('hands the record over first, so that a node which it took away during an update is not forgotten', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 4, zones: 2 }));
    pool.settle();
    pool.patchDeployment(deleted());
    expect(counts(pool)).toEqual([1, 2, 2]);
    expect(readRecord(pool.world.snapshot().deployments[0]!)?.selected).toHaveProperty('node-02');
    remove(pool, resources.nodes, 'node-01', 'uid-node-01');
    pool.settle();
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[0]).toMatchObject({
      node: 'node-01',
      waitsFor: 'NODE_LOST',
    });
  });

  it('does not hold up the rollout of another zone while its machines terminate', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 4, zones: 2 }), { maxUnavailable: 1 });
    pool.settle();
    pool.world.change('machines', 'machine-02', { metadata: { deletionTimestamp: pool.now() } });
    pool.patchDeployment(deleted(), 'pool-z2');
    pool.report('node-01', 'successful');
    pool.settle();
    expect(pool.selected()).toEqual(['node-03']);
  });
});

describe('a deleted set', () => {
  it('loses its machines and then its finalizer, and the deployment gets others', () => {
    const pool = settledPool();
    pool.world.change('machinesets', 'pool-z1-old', deleted());
    expect(counts(pool)).toEqual([1, 1, 2]);
    expect(
      pool.world
        .snapshot()
        .machines.filter(({ metadata }) => metadata?.name?.startsWith('machine-')),
    ).toEqual([]);
  });

  it('does so without a deployment too', () => {
    const pool = drive({ ...poolBeforeUpdate({ nodes: 2 }), deployments: [] });
    expect(counts(pool)).toEqual([0, 1, 2]);
    pool.world.change('machinesets', 'pool-z1-old', deleted());
    expect(counts(pool)).toEqual([0, 0, 0]);
  });
});

it('only our controller adds a finalizer, and only to deployments', () => {
  const pool = settledPool();
  const bodies = (more: Partial<PoolSnapshot>): readonly unknown[] =>
    planPool({ ...pool.world.snapshot(), ...more }, {}, pool.now()).flatMap(({ writes }) => writes);
  expect(bodies({})).toEqual([]);
  expect(bodies({ leader: 'gardener-inplace-controller' })).toMatchObject([
    { object: { name: 'pool-z1' }, body: { metadata: { finalizers: [finalizer] } } },
  ]);
});

describe('sets and machines without an owner', () => {
  function restored(labels: object = {}): PoolSnapshot {
    const snapshot = settledPool().world.snapshot();
    const machineSets = snapshot.machineSets.map((set) => ({
      ...set,
      metadata: { ...set.metadata, ownerReferences: [] },
    }));
    const machines = snapshot.machines.map(({ metadata, ...machine }) => ({
      ...machine,
      metadata: {
        ...metadata,
        ownerReferences: [],
        labels: { ...metadata?.labels, ...machineSets[0]?.metadata.labels, ...labels },
      },
    }));
    return { ...snapshot, machineSets, machines };
  }

  it('are adopted, and no machine is created in their place', () => {
    const objects = restored();
    expect(poolSnapshots(objects)[0]?.snapshot.machineSets).toEqual(objects.machineSets);
    const pool = drive(objects);
    expect(counts(pool)).toEqual([1, 1, 2]);
    expect(pool.writes.filter(({ verb }) => verb !== 'patch')).toEqual([]);
    expect(explain(pool.world.snapshot(), {}, pool.now()).isComplete).toBe(true);
  });

  it('are left alone if their labels do not match', () => {
    const pool = drive(restored({ name: 'other' }));
    expect(counts(pool)).toEqual([1, 1, 4]);
    expect(pool.writes.filter(({ object }) => object.name.startsWith('machine-'))).toEqual([]);
  });
});

describe('what machine-controller-manager left behind', () => {
  const frozen = { type: 'Frozen', status: 'True' };
  const label = { labels: { freeze: 'True' } };

  it('a freeze ends, so that machines are created again', () => {
    const pool = settledPool();
    pool.world.change('machinesets', 'pool-z1-old', {
      metadata: label,
      status: { machineSetCondition: [frozen] },
    });
    pool.patchDeployment({
      metadata: label,
      spec: { replicas: 3 },
      status: { conditions: [frozen] },
    });
    expect(counts(pool)).toEqual([1, 1, 3]);
    expect(JSON.stringify(pool.world.snapshot())).not.toMatch(/freeze|Frozen/);
  });

  it('a label freeze that a user set stays', () => {
    const pool = settledPool();
    pool.world.change('machinesets', 'pool-z1-old', { metadata: label });
    pool.patchDeployment({ spec: { replicas: 3 } });
    expect(counts(pool)).toEqual([1, 1, 2]);
  });

  it('the condition ReplicaFailure goes once the machines are there', () => {
    const pool = settledPool();
    const { conditions = [] } = pool.world.snapshot().deployments[0]?.status ?? {};
    pool.patchDeployment({
      status: { conditions: [...conditions, { type: 'ReplicaFailure', status: 'True' }] },
    });
    pool.settle();
    expect(pool.world.snapshot().deployments[0]?.status?.conditions).toEqual(conditions);
  });
});

it("a new machine gets its template's annotations and finalizers, and its deployment's creation timeout", () => {
  const pool = settledPool({ nodes: 1 });
  const timeout = { 'node.machine.sapcloud.io/effective-creation-timeout': '2h' };
  const metadata = {
    annotations: { 'node.machine.sapcloud.io/preserve': 'when-failed' },
    finalizers: ['example.com/inventory'],
  };
  pool.patchDeployment({
    metadata: { annotations: timeout },
    spec: { replicas: 2, template: { metadata } },
  });
  pool.settle();
  expect(pool.world.snapshot().machines[1]?.metadata).toMatchObject({
    ...metadata,
    annotations: { ...metadata.annotations, ...timeout },
  });
});
