import { technicalID } from '@gardener-inplace-tests/cluster';
import {
  type Machine,
  type MachineDeployment,
  marks,
  resources,
  type Worker,
} from '@gardener-inplace/api';
import { deletionOrder } from '@gardener-inplace/rollout/internal';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import type { Clusters } from '../landscape/clusters.js';
import { automatic } from '../landscape/example.js';
import { look } from '../landscape/look.js';
import { drainersCheck, readWrites } from './audit.js';
import { type Change, minimum } from './changes.js';
import { actAt, ready } from './moments.js';
import { restCheck } from './rest.js';
import { changeCheck, changeShoot } from './rollout.js';
import type { Stage } from './stage.js';

const limitSeconds = 240;

/**
 * The cluster autoscaler removes one machine: from a pool at rest, or in the middle of the rollout
 * of `change`.
 */
export async function* scaleDown(stage: Stage, change?: Change): AsyncIterable<Check> {
  const { clusters } = stage.landscape;
  yield await allowShrinking(stage);
  const before = (await look(clusters)).machines();
  let chosen = '';
  const choose = async (): Promise<void> => {
    chosen = await chooseMachine(clusters);
  };
  if (change === undefined) {
    await choose();
  } else {
    const [changed, isReached] = await Promise.all([
      changeCheck(stage, change),
      actAt(ready, clusters, automatic, limitSeconds, choose),
    ]);
    yield changed;
    yield {
      title: 'the autoscaler chooses while a node is being updated',
      problems: unless(isReached, 'no node became ready'),
    };
  }
  yield await goneCheck(clusters, chosen);
  yield await restCheck(
    'the pool comes to rest, every node clean',
    clusters,
    [automatic],
    limitSeconds,
  );
  const left = (await look(clusters)).machines().map(({ metadata }) => metadata?.uid);
  yield {
    title: 'no other machine was deleted',
    figures: `${left.length} machines`,
    problems: before.flatMap(({ metadata }) =>
      unless(
        metadata?.name === chosen || left.includes(metadata?.uid),
        `${metadata?.name} is gone`,
      ),
    ),
  };
  yield drainersCheck(await readWrites(clusters));
}

/** gardenlet raises `replicas` to the pool's minimum. */
async function allowShrinking(stage: Stage): Promise<Check> {
  await changeShoot(stage, minimum(1));
  return eventually('the pool may shrink', async () => {
    const [worker] = (await stage.landscape.clusters.control.client.list<Worker>(resources.workers))
      .items;
    const minimum = worker?.spec.pools.find(({ name }) => name === automatic)?.minimum;
    return { problems: unless(minimum === 1, `its minimum is ${minimum}`) };
  });
}

/**
 * Names the uncordoned machine that would otherwise go last, and lowers `replicas` in the same
 * write, as the autoscaler does.
 */
async function chooseMachine(clusters: Clusters): Promise<string> {
  const [world, { metadata, spec }] = await Promise.all([look(clusters), deploymentOf(clusters)]);
  const open = world
    .nodes(automatic)
    .flatMap((node) => (node.spec?.unschedulable === true ? [] : [node.metadata?.name]));
  const isOpen = (machine: Machine): boolean =>
    open.includes(machine.metadata?.labels?.[marks.machineNode]);
  const now = new Date().toISOString();
  const chosen = deletionOrder(world.machines().filter(isOpen), now).at(-1)?.metadata?.name;
  if (chosen === undefined) throw new Error(`every node of ${automatic} is cordoned`);
  const body = {
    metadata: { annotations: { [marks.triggerDeletion]: `${chosen}~${now}` } },
    spec: { replicas: (spec.replicas ?? 0) - 1 },
  };
  const deployment = { namespace: technicalID, name: metadata?.name ?? '' };
  await clusters.control.client.patch(resources.machineDeployments, deployment, {
    type: 'merge',
    body,
  });
  return chosen;
}

/** A node has the name of its machine here. */
const goneCheck = (clusters: Clusters, chosen: string): Promise<Check> =>
  eventually(
    'the chosen machine and its node are deleted, and the choice is cleared',
    async () => {
      const [world, deployment] = await Promise.all([look(clusters), deploymentOf(clusters)]);
      const choice = deployment.metadata?.annotations?.[marks.triggerDeletion];
      const isThere = [...world.machines(), ...world.nodes()].some(
        ({ metadata }) => metadata?.name === chosen,
      );
      return {
        figures: chosen,
        problems: [
          ...unless(!isThere, `${chosen} still exists`),
          ...unless(choice === undefined, `the deployment still names ${choice}`),
        ],
      };
    },
    limitSeconds,
  );

async function deploymentOf({ control }: Clusters): Promise<MachineDeployment> {
  const { items } = await control.client.list<MachineDeployment>(resources.machineDeployments);
  const deployment = items.find(({ metadata }) => metadata?.name?.includes(`-${automatic}-`));
  if (deployment === undefined) throw new Error(`pool ${automatic} has no MachineDeployment`);
  return deployment;
}
