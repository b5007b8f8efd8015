import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { explain, hasRelevantChange, planPool, requeueAfter } from '../../../src/index.js';
import { poolBeforeUpdate, type PoolOptions } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const tomorrow = '2026-12-01T12:00:00Z';
const yesterday = '2026-11-29T12:00:00Z';
const asks = (value: string | null) => ({ metadata: { annotations: { [marks.preserve]: value } } });

function settledPool(options: PoolOptions = { nodes: 3 }): PoolDriver {
  const pool = drive(poolBeforeUpdate(options));
  pool.useClass('metal-v1');
  pool.settle();
  return pool;
}

const patchMachine = (pool: PoolDriver, number: number, patch: object): void =>
  pool.world.change('machines', `machine-0${number}`, patch);

function fail(pool: PoolDriver, number: number, preserveExpiryTime?: string): void {
  const lastOperation = { type: 'HealthCheck', state: 'Failed' };
  patchMachine(pool, number, {
    status: {
      currentStatus: { phase: 'Failed', ...(preserveExpiryTime && { preserveExpiryTime }) },
      lastOperation,
    },
  });
}

/** The numbers of the first machines that are left once the pool has settled. */
function left(pool: PoolDriver): readonly number[] {
  pool.settle();
  return pool.world
    .snapshot()
    .machines.flatMap(({ metadata }) => /^machine-0(\d)$/.exec(metadata?.name ?? '')?.[1] ?? [])
    .map(Number);
}

const annotated = (pool: PoolDriver): readonly (string | undefined)[] =>
  pool.world
    .snapshot()
    .machines.flatMap(({ metadata }) =>
      metadata?.annotations?.[marks.preserve] === 'auto-preserved' ? [metadata.name] : [],
    );

describe('a failed machine', () => {
  it.each<
    [
      string,
      { machine?: string; node?: string; nodeBefore?: string; expiry?: string; maximum?: number },
      boolean,
    ]
  >([
    ['with no request', {}, false],
    ['with when-failed', { machine: 'when-failed' }, true],
    ['with now', { machine: 'now' }, true],
    ['with false', { machine: 'false' }, false],
    ['with an unknown value', { machine: 'yes' }, false],
    ['whose node says when-failed', { node: 'when-failed' }, true],
    ['whose node overrules its false', { machine: 'false', node: 'now' }, true],
    ['whose node overrules its request', { machine: 'now', node: 'false' }, false],
    ['whose node has lost its annotation', { machine: 'now', nodeBefore: 'now' }, false],
    ['before its expiry', { expiry: tomorrow }, true],
    ['with an unreadable expiry', { expiry: 'soon' }, true],
    ['after its expiry', { machine: 'when-failed', expiry: yesterday }, false],
    ['within autoPreserveFailedMachineMax', { maximum: 1 }, true],
    ['within that limit, with false', { maximum: 1, machine: 'false' }, false],
    ['within that limit, whose node says false', { maximum: 1, node: 'false' }, false],
    ['within that limit, after its expiry', { maximum: 1, expiry: yesterday }, false],
  ])('%s', (_, { machine, node, nodeBefore, expiry, maximum }, isKept) => {
    const pool = settledPool();
    const annotations = {
      [marks.preserve]: machine ?? null,
      'node.machine.sapcloud.io/last-applied-node-preserve-value': nodeBefore ?? null,
    };
    patchMachine(pool, 3, { metadata: { annotations } });
    pool.patchNode('node-03', asks(node ?? null));
    pool.patchDeployment({ spec: { autoPreserveFailedMachineMax: maximum ?? null } });
    fail(pool, 3, expiry);
    expect(left(pool)).toEqual(isKept ? [1, 2, 3] : [1, 2]);
    expect(pool.world.snapshot().machines).toHaveLength(3);
  });

  it('is kept by its own annotation if its node never joined', () => {
    const pool = settledPool();
    patchMachine(pool, 3, {
      metadata: { ...asks('when-failed').metadata, labels: { node: 'absent' } },
    });
    fail(pool, 3);
    expect(left(pool)).toEqual([1, 2, 3]);
  });

  it('is deleted at its expiry, without any other change', () => {
    const pool = settledPool();
    fail(pool, 3, tomorrow);
    pool.settle();
    expect(requeueAfter(pool.world.snapshot(), pool.now())).toBeDefined();
    pool.pass(24 * 60);
    expect(left(pool)).toEqual([1, 2]);
  });

  it('is deleted only after a live read of its node, whose annotation also triggers a reconcile', () => {
    const pool = settledPool();
    fail(pool, 3);
    expect(
      planPool(pool.world.snapshot(), {}, pool.now()).find(({ kind }) => kind === 'replace')
        ?.reliesOn,
    ).toEqual(['node-03']);
    expect(
      hasRelevantChange(
        { metadata: {} },
        { metadata: { annotations: { [marks.preserve]: 'now' } } },
      ),
    ).toBe(true);
  });
});

describe('autoPreserveFailedMachineMax', () => {
  it('keeps the newest failed machines, and is copied to the set for machine-controller-manager', () => {
    const pool = settledPool();
    pool.patchDeployment({ spec: { autoPreserveFailedMachineMax: 1 } });
    patchMachine(pool, 1, { metadata: { creationTimestamp: '2026-06-01T00:00:00Z' } });
    patchMachine(pool, 2, { metadata: { creationTimestamp: '2026-01-01T00:00:00Z' } });
    for (const number of [1, 2]) fail(pool, number);
    expect([left(pool), annotated(pool)]).toEqual([[1, 3], ['machine-01']]);
    expect(pool.world.snapshot().machineSets[0]).toMatchObject({
      spec: { autoPreserveFailedMachineMax: 1 },
      status: { autoPreserveFailedMachineCount: 1, preservedFailedReplicas: 1 },
    });
    fail(pool, 3);
    expect(left(pool)).toEqual([1]);
  });

  it('does not count machines that were preserved by hand', () => {
    const pool = settledPool();
    pool.patchDeployment({ spec: { autoPreserveFailedMachineMax: 1 } });
    pool.patchNode('node-03', asks('when-failed'));
    for (const number of [2, 3]) fail(pool, number);
    expect([left(pool), annotated(pool)]).toEqual([[1, 2, 3], ['machine-02']]);
  });

  it('when lowered, stops preserving the machine that expires first; the provider then ends its preservation', () => {
    const pool = settledPool();
    pool.patchDeployment({ spec: { autoPreserveFailedMachineMax: 2 } });
    for (const number of [1, 2]) fail(pool, number);
    pool.settle();
    fail(pool, 1, '2026-12-03T00:00:00Z');
    fail(pool, 2, tomorrow);
    pool.patchDeployment({ spec: { autoPreserveFailedMachineMax: 1 } });
    expect([left(pool), annotated(pool)]).toEqual([[1, 2, 3], ['machine-01']]);
    patchMachine(pool, 2, { status: { currentStatus: { preserveExpiryTime: null } } });
    expect(left(pool)).toEqual([1, 3]);
  });
});

describe('hibernation takes every machine, and waking brings them back', () => {
  const update = (pool: PoolDriver, result?: 'successful' | 'failed'): void => {
    pool.useClass('metal-v2');
    pool.settle();
    if (result !== undefined) pool.report('node-01', result);
  };
  const pauseAndChange = (pool: PoolDriver): void => {
    pool.patchDeployment({ spec: { paused: true } });
    pool.useClass('metal-v3');
  };

  it.each<[string, (pool: PoolDriver) => void]>([
    [
      'a preserved one whose update failed',
      (pool) => {
        update(pool, 'failed');
        pool.patchNode('node-01', asks('now'));
      },
    ],
    [
      'one that stays down after its update',
      (pool) => {
        update(pool, 'successful');
        pool.patchNode('node-01', {
          status: { conditions: [{ type: 'Ready', status: 'Unknown' }] },
        });
      },
    ],
    [
      'a preserved one that the autoscaler chose',
      (pool) => {
        fail(pool, 1, tomorrow);
        pool.patchDeployment({
          metadata: { annotations: { [marks.triggerDeletion]: 'machine-01' } },
        });
      },
    ],
    ['those of a paused pool with a new template', pauseAndChange],
    [
      'those of a pool that was paused in a rollout',
      (pool) => {
        update(pool, 'successful');
        pool.patchDeployment({ spec: { paused: true } });
        pool.settle();
        pauseAndChange(pool);
      },
    ],
  ])('%s', (_, prepare) => {
    const pool = settledPool();
    prepare(pool);
    const scaledTo = (replicas: number): number => {
      pool.patchDeployment({ spec: { replicas } });
      pool.settle();
      return pool.classes().length;
    };
    expect([scaledTo(0), scaledTo(2)]).toEqual([0, 2]);
  });
});

describe('a preserved machine', () => {
  it("does not fail Gardener's reconciliation, and explain says how to end its preservation", () => {
    const pool = settledPool();
    fail(pool, 3, tomorrow);
    pool.settle();
    const { status } = pool.world.snapshot().deployments[0]!;
    expect(status).toMatchObject({
      availableReplicas: 2,
      unavailableReplicas: 1,
      preservedFailedReplicas: 1,
    });
    expect(status?.failedMachines).toBeUndefined();
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[2]).toMatchObject({
      waitsFor: 'PRESERVED',
      detail: expect.stringMatching(/until 2026-12-01T12:00:00Z; .*preserve=false/),
    });
    patchMachine(pool, 3, {
      status: {
        currentStatus: { phase: 'Running', preserveExpiryTime: null },
        lastOperation: null,
      },
    });
    pool.settle();
    expect(pool.world.snapshot().deployments[0]?.status?.preservedFailedReplicas).toBe(0);
  });

  it('that has failed counts as down, and is not rebooted by an update', () => {
    const pool = settledPool({ nodes: 3, maxUnavailable: 2 });
    fail(pool, 1, tomorrow);
    pool.useClass('metal-v2');
    pool.settle();
    expect(pool.selected()).toEqual(['node-02']);
  });

  it.each([0, 1])(
    'goes last in a scale-down with maxSurge %i, and one preserved by hand very last',
    (maxSurge) => {
      const pool = settledPool({ nodes: 3, maxSurge, maxUnavailable: 1 - maxSurge });
      pool.patchDeployment({ spec: { autoPreserveFailedMachineMax: 1 } });
      patchMachine(pool, 2, asks('auto-preserved'));
      fail(pool, 1, tomorrow);
      fail(pool, 2, '2026-12-03T00:00:00Z');
      const scaledTo = (replicas: number): readonly number[] => {
        pool.patchDeployment({ spec: { replicas } });
        return left(pool);
      };
      expect([scaledTo(2), scaledTo(1), scaledTo(0)]).toEqual([[1, 2], [1], []]);
    },
  );

  it.each<[string, (pool: PoolDriver) => void]>([
    ['cordoned', (pool) => pool.patchNode('node-01', { spec: { unschedulable: true } })],
    [
      'not ready',
      (pool) =>
        pool.patchNode('node-01', {
          status: { conditions: [{ type: 'Ready', status: 'Unknown' }] },
        }),
    ],
  ])('that is %s stays in a scale-down, although no machine may be unavailable', (_, damage) => {
    const pool = settledPool({ nodes: 3, maxSurge: 1, maxUnavailable: 0 });
    pool.patchNode('node-01', asks('now'));
    damage(pool);
    pool.patchDeployment({ spec: { replicas: 2 } });
    expect(left(pool)).toEqual([1, 3]);
  });

  it('of an old set outlasts updated machines, and one that is being updated', () => {
    const pool = settledPool({ nodes: 3, maxUnavailable: 3 });
    fail(pool, 1, tomorrow);
    pool.useClass('metal-v2');
    pool.settle();
    pool.patchDeployment({ spec: { replicas: 2 } });
    expect(left(pool)).toEqual([1, 2, 3]);
    for (const node of ['node-02', 'node-03']) pool.report(node, 'successful');
    expect(left(pool)).toEqual([1, 3]);
    expect(pool.world.snapshot().machines).toHaveLength(2);
  });

  it('of an old set goes at the end of a rollout with surge', () => {
    const pool = settledPool({ nodes: 1, maxSurge: 1, maxUnavailable: 0 });
    fail(pool, 1, tomorrow);
    pool.useClass('metal-v2');
    pool.settle();
    pool.provideNodes();
    expect([left(pool), pool.classes()]).toEqual([[], ['metal-v2']]);
  });

  it('goes last from the moment its node is annotated', () => {
    const pool = settledPool();
    pool.patchNode('node-01', asks('now'));
    pool.patchDeployment({ spec: { replicas: 1 } });
    expect(left(pool)).toEqual([1]);
  });
});
