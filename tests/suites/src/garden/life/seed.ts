import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { machinePrograms, type Program, technicalID } from '@gardener-inplace-tests/cluster';
import { until } from '@gardener-inplace-tests/cluster/until';
import { resources } from '@gardener-inplace/api';
import { isKubeError, type KubeObject } from '@gardener-inplace/kube-runtime';
import type { Landscape } from '../../interop/landscape/landscape.js';
import type { Leader } from '../../interop/programs/leaders.js';
import type { SceneContext } from '../../interop/scenes/stage.js';
import type { Garden } from '../cluster/garden.js';
import { imageName, providerType, seedName } from '../cluster/project.js';

/**
 * The user of gardenlet's tasks and of the extensions' controllers, in the garden and in the seed.
 */
export const seedUser = 'gardenlet';

interface Deployment extends KubeObject {
  readonly spec?: { readonly replicas?: number };
}

/** Starts the Go program `seed`, and resolves once it has installed Gardener's CRDs. */
export async function startSeed(
  landscape: Landscape,
  garden: Garden,
  { originals }: SceneContext,
): Promise<void> {
  const identity = { user: seedUser, groups: ['system:masters'] };
  const flags = {
    garden: await garden.write(
      'gardenlet.kubeconfig',
      await garden.controlPlane.kubeconfigFor(identity),
    ),
    seed: await landscape.access(seedUser, 'control'),
    shoot: await landscape.access(seedUser, 'target'),
    'seed-name': seedName,
    provider: providerType,
    image: imageName,
    'update-command': join(machinePrograms, 'update-os'),
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  landscape.programs.start(originals('seed'), args, join(landscape.directory, 'seed.log'));
  const kinds = [
    resources.workers,
    resources.machineDeployments,
    resources.machineSets,
    resources.machines,
    resources.machineClasses,
  ];
  const areServed = (): Promise<boolean> =>
    Promise.all(kinds.map((kind) => landscape.clusters.control.client.list(kind))).then(
      () => true,
      (error: unknown) => (isKubeError(error) ? false : Promise.reject(error)),
    );
  await until("the seed's CRDs", areServed, { seconds: 120, pauseMilliseconds: 500 });
}

/** The programs of the Shoot's control plane that Gardener starts and stops. */
export interface ControlPlanePods {
  runsMachineController(): boolean;
  runsAPIServer(): boolean;
  /** Why they are not followed any more. */
  readonly failures: readonly string[];
}

/**
 * Stands in for the seed's kubelets: a program runs while Gardener wants a replica of its
 * Deployment. machine-controller-manager shares the machine controller's pod. Our controller has a
 * Deployment of its own, so it also runs while the Shoot hibernates.
 */
export async function followDeployments(
  landscape: Landscape,
  leader: Leader,
  { undo }: SceneContext,
): Promise<ControlPlanePods> {
  const { clusters, leaders } = landscape;
  const failures: string[] = [];
  let isOver = false;
  let machineController: Program | undefined;
  let runsAPIServer = true;

  const replicasOf = async (name: string): Promise<number | undefined> => {
    const { items } = await clusters.control.client.list<Deployment>(resources.deployments, {
      namespace: technicalID,
    });
    return items.find(({ metadata }) => metadata?.name === name)?.spec?.replicas;
  };
  const followMachineController = async (): Promise<void> => {
    const isWanted = (await replicasOf('machine-controller-manager')) === 1;
    if (isWanted && machineController === undefined) {
      machineController = await landscape.startMachineController();
      if (leader === 'original') await leaders.handOver(leader);
    } else if (!isWanted && machineController !== undefined) {
      machineController.kill('SIGTERM');
      await Promise.all([machineController.ended, leader === 'original' && leaders.stop()]);
      machineController = undefined;
    }
  };
  const followAPIServer = async (): Promise<void> => {
    if ((await replicasOf('kube-apiserver')) !== 0) return;
    await clusters.target.controlPlane.restartApiServer('SIGTERM', async () => {
      runsAPIServer = false;
      while (!isOver && (await replicasOf('kube-apiserver')) === 0) await sleep(500);
    });
    runsAPIServer = true;
  };
  const follow = async (step: () => Promise<void>): Promise<void> => {
    while (!isOver) {
      await step();
      await sleep(500);
    }
  };

  if (leader === 'ours') await leaders.handOver(leader);
  const following = [followMachineController, followAPIServer].map((step) =>
    follow(step).catch((error: unknown) => failures.push(String(error))),
  );
  await undo.add(async () => {
    isOver = true;
    await Promise.all(following);
  });
  return {
    runsMachineController: () => machineController !== undefined,
    runsAPIServer: () => runsAPIServer,
    failures,
  };
}
