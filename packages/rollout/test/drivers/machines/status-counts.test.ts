import { describe, expect, it } from '@jest/globals';
import type { MachineDeploymentStatus } from '@gardener-inplace/api';
import { planPool, type PoolPolicy } from '../../../src/index.js';
import { poolBeforeUpdate, type PoolOptions } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const deleted = {
  deletionTimestamp: '2026-11-30T12:00:00Z',
  finalizers: ['machine.sapcloud.io/machine-controller-manager'],
};

/** A pool whose machines all have the desired template. */
function settledPool(options: PoolOptions, policy?: PoolPolicy): PoolDriver {
  const pool = drive(poolBeforeUpdate(options), policy);
  pool.useClass('metal-v1');
  pool.settle();
  return pool;
}

/** One machine of three is updated, and the second is being updated. */
function poolInRollout(): PoolDriver {
  const pool = drive(poolBeforeUpdate({ nodes: 3 }));
  pool.settle();
  pool.report('node-01', 'successful');
  pool.settle();
  return pool;
}

/** Settles as if the provider had a finalizer on every machine, and were slow to remove it. */
function settleWithSlowProvider(pool: PoolDriver): void {
  for (let round = 0; round < 20; round += 1) {
    for (const { writes } of planPool(pool.world.snapshot(), {}, pool.now())) {
      writes.every((write) => {
        if (write.verb !== 'delete' || write.resource.kind !== 'Machine') {
          return pool.world.perform(write, pool.now());
        }
        pool.world.change('machines', write.object.name, { metadata: deleted });
        return true;
      });
    }
  }
}

const statusOf = ({ world }: PoolDriver): MachineDeploymentStatus =>
  world.snapshot().deployments[0]?.status ?? {};
const conditionOf = (pool: PoolDriver, type: string) =>
  statusOf(pool).conditions?.find((condition) => condition.type === type);
const replicasOfSets = ({ world }: PoolDriver) =>
  world.snapshot().machineSets.map(({ status }) => status?.replicas);
const setPhase = ({ world }: PoolDriver, machine: string, phase: string): void =>
  world.change('machines', machine, { status: { currentStatus: { phase } } });

it('a pool that wakes up does not reuse the names of its deleted machines', () => {
  const pool = settledPool({ nodes: 1 });
  const namesAt = (replicas: number, step: number) => {
    pool.patchDeployment({ metadata: { generation: 3 + step }, spec: { replicas } });
    pool.settle();
    return pool.world.snapshot().machines.map(({ metadata }) => metadata?.name);
  };
  const names = [0, 2, 0, 2].flatMap(namesAt);
  expect(new Set(names).size).toBe(4);
});

describe('a machine counts until it is gone', () => {
  it.each([
    [
      'a scale-down',
      'machinedeployments',
      'pool-z1',
      { spec: { replicas: 2 } },
      { updatedReplicas: 3, availableReplicas: 2 },
    ],
    [
      'hibernation',
      'machinedeployments',
      'pool-z1',
      { spec: { replicas: 0 } },
      { updatedReplicas: 3, availableReplicas: 0 },
    ],
    [
      'the deletion of its deployment',
      'machinedeployments',
      'pool-z1',
      { metadata: deleted },
      { updatedReplicas: 3, availableReplicas: 0 },
    ],
  ])('in %s', (_, resource, name, patch, expected) => {
    const pool = settledPool({ nodes: 3 });
    pool.world.change(resource, name, patch);
    settleWithSlowProvider(pool);
    expect(statusOf(pool)).toMatchObject({ replicas: 3, unavailableReplicas: 0, ...expected });
    expect(replicasOfSets(pool)).toEqual([3]);
  });

  it('in old and new sets, when a rollout is scaled to 0', () => {
    const pool = poolInRollout();
    pool.patchDeployment({ spec: { replicas: 0 } });
    settleWithSlowProvider(pool);
    expect(statusOf(pool)).toMatchObject({ replicas: 3, updatedReplicas: 1, availableReplicas: 0 });
    expect(replicasOfSets(pool)).toEqual([2, 1]);
  });

  it.each([
    ['machines', 'machine-01'],
    ['machinesets', undefined],
  ])('also if one of the %s cannot be read', (resource, name) => {
    const pool = settledPool({ nodes: 1 });
    pool.world.change(
      resource,
      name ?? pool.world.snapshot().machineSets[0]?.metadata?.name ?? '',
      { spec: null },
    );
    pool.patchDeployment({ spec: { replicas: 0 } });
    pool.settle();
    expect(statusOf(pool).replicas).toBe(1);
  });

  it('beside its replacement', () => {
    const pool = settledPool({ nodes: 3 });
    setPhase(pool, 'machine-01', 'Failed');
    settleWithSlowProvider(pool);
    expect(statusOf(pool)).toMatchObject({
      replicas: 4,
      updatedReplicas: 4,
      availableReplicas: 2,
      unavailableReplicas: 1,
    });
  });

  it.each([
    ['deployment', 'machinedeployments', 'pool-z1'],
    ['set', 'machinesets', 'pool-z1-old'],
  ])('and is listed as failed if it cannot be deleted with its %s', (_, resource, name) => {
    const pool = settledPool({ nodes: 2 });
    pool.patchDeployment({ spec: { replicas: 0 } });
    pool.world.change(resource, name, { metadata: deleted });
    pool.world.change('machines', 'machine-02', {
      status: { lastOperation: { type: 'Delete', state: 'Failed', description: 'locked' } },
    });
    settleWithSlowProvider(pool);
    expect(statusOf(pool)).toMatchObject({
      replicas: 2,
      failedMachines: [{ name: 'machine-02', ownerRef: 'pool-z1-old' }],
    });
  });
});

describe('a machine is unavailable', () => {
  it.each([
    ['a scale-up', 3, 4],
    ['waking up', 0, 1],
  ])('before it is created, in the first status of %s', (_, from, to) => {
    const pool = settledPool({ nodes: from });
    pool.patchDeployment({ metadata: { generation: 3 }, spec: { replicas: to } });
    pool.writeOnly(Infinity);
    expect(statusOf(pool)).toMatchObject({
      observedGeneration: 3,
      replicas: from,
      unavailableReplicas: 1,
    });
  });

  it.each(['Pending', 'CrashLoopBackOff', 'Unknown'])(
    'in the phase %s, although its node is ready',
    (phase) => {
      const pool = settledPool({ nodes: 3 });
      setPhase(pool, 'machine-01', phase);
      pool.settle();
      expect(statusOf(pool)).toMatchObject({
        readyReplicas: 2,
        availableReplicas: 2,
        unavailableReplicas: 1,
      });
    },
  );
});

describe('the condition Available follows the limit that applies to the deployment', () => {
  it.each([
    ['its own', {}, 2, 'True'],
    ['its own', {}, 3, 'False'],
    ["the pool's", { maxUnavailable: 3 }, 3, 'True'],
    ["the pool's", { maxUnavailable: 3 }, 4, 'False'],
  ])('%s, with the policy %j and %i machines down: %s', (_, policy, down, expected) => {
    const pool = settledPool({ nodes: 8, zones: 2, maxUnavailable: 0 }, policy);
    pool.patchDeployment({ spec: { strategy: { inPlaceUpdate: { maxUnavailable: 2 } } } });
    for (const machine of ['machine-01', 'machine-03', 'machine-05', 'machine-07'].slice(0, down)) {
      setPhase(pool, machine, 'Pending');
    }
    pool.settle();
    expect(conditionOf(pool, 'Available')?.status).toBe(expected);
  });
});

describe('the condition Progressing', () => {
  it.each([
    ['a scale-up', 'machinedeployments', 'pool-z1', { spec: { replicas: 4 } }],
    ['a scale-down', 'machinedeployments', 'pool-z1', { spec: { replicas: 2 } }],
    [
      'a machine that is down',
      'machines',
      'machine-01',
      { status: { currentStatus: { phase: 'Unknown' } } },
    ],
  ])('does not show %s as a rollout', (_, resource, name, patch) => {
    const pool = settledPool({ nodes: 3 });
    pool.world.change(resource, name, patch);
    settleWithSlowProvider(pool);
    expect(conditionOf(pool, 'Progressing')?.reason).toBe('NewMachineSetAvailable');
  });

  it('shows a rollout until the last old machine is gone', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1, maxSurge: 1, maxUnavailable: 0 }));
    pool.settle();
    pool.provideNodes();
    settleWithSlowProvider(pool);
    expect(statusOf(pool)).toMatchObject({ replicas: 2, updatedReplicas: 1, availableReplicas: 1 });
    expect(conditionOf(pool, 'Progressing')?.reason).toBe('MachineSetUpdated');
  });
});
