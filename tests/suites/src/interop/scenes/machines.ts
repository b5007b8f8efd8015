import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  resources,
} from '@gardener-inplace/api';
import type { Clusters } from '../landscape/clusters.js';
import { automatic, manual } from '../landscape/example.js';
import { look } from '../landscape/look.js';
import { image, machineSettings, withoutPool } from './changes.js';
import { actAt, ready } from './moments.js';
import { restCheck } from './rest.js';
import { changeCheck, changeShoot } from './rollout.js';
import type { Stage } from './stage.js';

const limitSeconds = 240;

/** The machines, sets and deployments of a pool. They all have its name in theirs. */
async function objectsOf({ control: { client } }: Clusters, pool: string) {
  const list = async <T extends Machine | MachineSet | MachineDeployment>(
    resource: Parameters<typeof client.list>[0],
  ) =>
    (await client.list<T>(resource)).items.filter(({ metadata }) =>
      metadata?.name?.includes(`-${pool}-`),
    );
  // In this order: once the deployment is seen gone, any machine that is listed later has outlived
  // it.
  const deployments = await list<MachineDeployment>(resources.machineDeployments);
  return {
    deployments,
    sets: await list<MachineSet>(resources.machineSets),
    machines: await list<Machine>(resources.machines),
  };
}

/**
 * Three machines fail under Gardener's machine controller: one annotated, one within
 * `autoPreserveFailedMachineMax`, one beyond it.
 */
export async function* preserveMachines(stage: Stage): AsyncIterable<Check> {
  const { clusters, leaders } = stage.landscape;
  const { client } = clusters.target;
  await leaders.handOver('ours');
  await changeShoot(
    stage,
    machineSettings({
      disableHealthTimeout: false,
      machineHealthTimeout: '1s',
      autoPreserveFailedMachineMax: 1,
    }),
  );
  yield await eventually('the settings reach the machines', async () => {
    const { machines } = await objectsOf(clusters, automatic);
    return {
      problems: machines.flatMap(({ metadata, spec }) =>
        unless(spec.healthTimeout === '1s', `${metadata?.name} lacks them`),
      ),
    };
  });
  // A node has the name of its machine here.
  const [asked = '', within = '', beyond = ''] = (
    await objectsOf(clusters, automatic)
  ).machines.map(({ metadata }) => metadata?.name);
  const annotate = (name: string, value: string): Promise<unknown> =>
    client.patch(
      resources.nodes,
      { name },
      { type: 'merge', body: { metadata: { annotations: { [marks.preserve]: value } } } },
    );
  const damage = (name: string): Promise<unknown> => {
    const body = {
      status: {
        conditions: [
          { type: 'KernelDeadlock', status: 'True', lastTransitionTime: new Date().toISOString() },
        ],
      },
    };
    return client.patch(
      resources.nodes,
      { name },
      { type: 'strategic', body },
      { subresource: 'status' },
    );
  };

  await annotate(asked, 'when-failed');
  await damage(asked);
  yield await preservedCheck(
    'a failed machine is preserved by the annotation on its node',
    clusters,
    [asked],
  );
  await damage(within);
  yield await preservedCheck('the next is preserved by autoPreserveFailedMachineMax', clusters, [
    asked,
    within,
  ]);
  await damage(beyond);
  yield await preservedCheck('the third is replaced', clusters, [asked, within], beyond);
  await annotate(asked, 'false');
  yield await preservedCheck(
    'the first is replaced once its node says preserve=false',
    clusters,
    [within],
    asked,
  );
  await leaders.handOver('original');
  await annotate(within, 'false');
  yield await preservedCheck(
    'machine-controller-manager takes over, and replaces the last one on request',
    clusters,
    [],
    within,
  );
}

/**
 * Exactly these machines are preserved, all others run, and the deployment's status lets Gardener's
 * reconciliation succeed.
 */
const preservedCheck = (
  title: string,
  clusters: Clusters,
  preserved: readonly string[],
  gone = '',
): Promise<Check> =>
  eventually(
    title,
    async () => {
      const { deployments, machines } = await objectsOf(clusters, automatic);
      const {
        preservedFailedReplicas = 0,
        unavailableReplicas = 0,
        failedMachines = [],
      } = deployments[0]?.status ?? {};
      const stateOf = ({ status }: Machine): string =>
        `${status?.currentStatus?.phase}${status?.currentStatus?.preserveExpiryTime ? ' and preserved' : ''}`;
      const wanted = (name = ''): string => {
        if (name === gone) return 'gone';
        return preserved.includes(name) ? 'Failed and preserved' : 'Running';
      };
      const numbers = [preservedFailedReplicas, unavailableReplicas, failedMachines.length].join(
        ', ',
      );
      return {
        problems: [
          ...unless(machines.length === 3, `the pool has ${machines.length} machines`),
          ...machines.flatMap((machine) =>
            unless(
              stateOf(machine) === wanted(machine.metadata?.name),
              `${machine.metadata?.name} is ${stateOf(machine)}`,
            ),
          ),
          ...unless(
            numbers === `${preserved.length}, ${preserved.length}, 0`,
            `preserved, unavailable and listed as failed: ${numbers}`,
          ),
        ],
      };
    },
    limitSeconds,
  );

/**
 * machine-controller-manager has put its finalizers on everything, and is killed in the middle of a
 * rollout.
 */
export async function* deletePoolAfterTakeOver(stage: Stage): AsyncIterable<Check> {
  const { clusters, leaders } = stage.landscape;
  const takeOver = actAt(ready, clusters, automatic, limitSeconds, () =>
    leaders.handOver('ours', 'SIGKILL'),
  );
  const [changed, isReached] = await Promise.all([changeCheck(stage, image('1592.4.0')), takeOver]);
  yield changed;
  yield {
    title: 'our controller takes over while a node is being updated',
    problems: unless(isReached, 'no node became ready'),
  };
  yield await restCheck('it finishes the rollout', clusters, [automatic], limitSeconds);
  // An empty set stays for ten minutes after the change, for Gardener's wait.
  yield await eventually(
    'the old set, which had the finalizer, is gone',
    async () => {
      const { sets } = await objectsOf(clusters, automatic);
      return { problems: unless(sets.length === 1, `the pool has ${sets.length} sets`) };
    },
    630,
  );

  const others = (await objectsOf(clusters, automatic)).machines
    .map(({ metadata }) => metadata?.uid)
    .join();
  await changeShoot(stage, withoutPool(manual));
  let survivors = 0;
  const gone = await eventually(
    'a pool that is removed from the Shoot goes away whole, its deployment last',
    async () => {
      const left = {
        ...(await objectsOf(clusters, manual)),
        nodes: (await look(clusters)).nodes(manual),
      };
      if (left.deployments.length === 0) survivors = Math.max(survivors, left.machines.length);
      return {
        problems: Object.entries(left).flatMap(([kind, { length }]) =>
          unless(length === 0, `${length} ${kind} are left`),
        ),
      };
    },
    limitSeconds,
  );
  yield {
    ...gone,
    problems: [
      ...gone.problems,
      ...unless(survivors === 0, `${survivors} machines outlived their deployment`),
    ],
  };
  const after = (await objectsOf(clusters, automatic)).machines
    .map(({ metadata }) => metadata?.uid)
    .join();
  yield {
    title: 'the other pool keeps its machines',
    problems: unless(after === others, 'its machines have changed'),
  };
}
