import { afterEach, describe, expect, it } from '@jest/globals';
import { type MachineDeployment, resources } from '@gardener-inplace/api';
import {
  createEventRecorder,
  createMetrics,
  type KubeObject,
  type Logger,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { namespace, type PoolWorld, startPoolWorld } from './pool-world.js';

const finalizers = ['machine.sapcloud.io/machine-controller-manager'];
const pool = { namespace, name: 'pool-z1' };
let world: PoolWorld;
afterEach(() => world.stop());

const counts = (): readonly number[] => [
  world.cluster.store.list(resources.machineDeployments).length,
  world.sets().length,
  world.machines().length,
];
const patch = (
  resource: (typeof resources)[keyof typeof resources],
  { metadata }: KubeObject,
  body: object,
): Promise<unknown> =>
  world.client.patch(resource, { namespace, name: metadata?.name ?? '' }, { type: 'merge', body });

/** Two machines under a controller that has been stopped again. */
async function startAndStop(): Promise<void> {
  world = await startPoolWorld({ replicas: 2 });
  const stop = world.startController();
  await world.until(
    () =>
      world.deployment().status?.availableReplicas === 2 &&
      world.deployment().metadata?.finalizers !== undefined,
  );
  await stop();
  // As machine-controller-manager leaves a set.
  await patch(resources.machineSets, world.sets()[0]!, { metadata: { finalizers } });
}

describe('a deleted pool', () => {
  it.each(['InPlaceUpdate', 'RollingUpdate'])(
    'with the strategy %s stays until the provider has released its last Machine',
    async (type) => {
      await startAndStop();
      expect(world.deployment().metadata?.finalizers).toEqual(finalizers);
      const [held] = world.machines();
      await patch(resources.machines, held!, {
        metadata: { finalizers: ['machine.sapcloud.io/machine-controller'] },
      });
      await patch(resources.machineDeployments, world.deployment(), {
        spec: { strategy: { type } },
      });
      await world.client.delete(resources.machineDeployments, pool);
      world.startController();
      await world.until(
        () => world.machines().length === 1 && world.deployment().status?.replicas === 1,
      );
      expect(counts()).toEqual([1, 1, 1]);
      await patch(resources.machines, held!, { metadata: { finalizers: null } });
      await world.until(() => counts().every((count) => count === 0));
    },
  );

  it('goes away whole if its own finalizer was removed by hand', async () => {
    await startAndStop();
    world.startController();
    await patch(resources.machineDeployments, world.deployment(), {
      spec: { strategy: { type: 'Recreate' } },
    });
    await patch(resources.machineDeployments, world.deployment(), {
      metadata: { finalizers: null },
    });
    await world.client.delete(resources.machineDeployments, pool);
    await world.until(() => world.sets().length === 0);
    expect(counts()).toEqual([0, 0, 0]);
  });
});

it('adopts sets and machines that were restored without owners', async () => {
  await startAndStop();
  const uids = (): readonly unknown[] => world.machines().map(({ metadata }) => metadata?.uid);
  const before = uids();
  const unowned = { metadata: { ownerReferences: null } };
  await patch(resources.machineSets, world.sets()[0]!, unowned);
  for (const machine of world.machines()) await patch(resources.machines, machine, unowned);
  world.startController();
  await world.until(() =>
    [...world.sets(), ...world.machines()].every(
      ({ metadata }) => metadata?.ownerReferences?.length === 1,
    ),
  );
  expect([counts(), uids()]).toEqual([[1, 1, 2], before]);
});

it('names a RollingUpdate pool once in its log, in an Event and in a metric, and writes nothing to it', async () => {
  world = await startPoolWorld({ replicas: 2 });
  await patch(resources.machineDeployments, world.deployment(), {
    spec: { strategy: { type: 'RollingUpdate' } },
  });
  const before: MachineDeployment = world.deployment();
  const warnings: unknown[] = [];
  const log: Logger = {
    ...silentLogger,
    warn: (fields: unknown) => {
      warnings.push(fields);
    },
  };
  const metrics = createMetrics({ program: 'controller', version: '1', withProcess: false });
  const recorder = createEventRecorder({
    client: world.client,
    reportingController: 'example.com/test',
  });
  let reconciles = 0;
  world.startController(
    {},
    {
      log,
      metrics,
      recorder,
      onReconciled: () => {
        reconciles += 1;
      },
    },
  );
  const reconciledAfter = async (change: () => Promise<unknown>): Promise<string> => {
    const reconcilesBefore = reconciles;
    await change();
    await world.until(() => reconciles > reconcilesBefore);
    return metrics.text();
  };
  await world.until(() => world.cluster.store.list(resources.events).length > 0);
  expect(world.deployment()).toEqual(before);
  expect(world.cluster.store.list(resources.events)).toMatchObject([
    {
      type: 'Warning',
      reason: 'StrategyNotSupported',
      regarding: pool,
      note: expect.stringContaining('pool pool has the strategy RollingUpdate'),
    },
  ]);
  const series = `gardener_inplace_unmanaged_deployments{pool="${namespace}/pool"}`;
  expect(
    await reconciledAfter(() =>
      patch(resources.machineDeployments, before, { spec: { replicas: 3 } }),
    ),
  ).toContain(`${series} 1`);
  expect(warnings).toMatchObject([{ pool: `${namespace}/pool`, strategy: 'RollingUpdate' }]);
  expect(
    await reconciledAfter(() => world.client.delete(resources.machineDeployments, pool)),
  ).toContain(`${series} 0`);
  await recorder.stop(new AbortController().signal);
});
