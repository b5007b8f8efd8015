import { createWorkloads } from '@gardener-inplace-tests/cluster';
import { resources } from '@gardener-inplace/api';
import { readExample } from '../../interop/landscape/example.js';
import { type Landscape, startLandscape } from '../../interop/landscape/landscape.js';
import type { Leader } from '../../interop/programs/leaders.js';
import type { SceneContext } from '../../interop/scenes/stage.js';
import { type Garden, startGarden } from '../cluster/garden.js';
import { type Review, startStrictWebhook } from '../cluster/webhook.js';
import { cloudProfile, kubernetes } from './manifest.js';
import { type ControlPlanePods, followDeployments, startSeed } from './seed.js';

/** A garden, a seed and a Shoot's cluster, before the Shoot exists. */
export interface Stage {
  readonly leader: Leader;
  readonly garden: Garden;
  /** The seed is its `control`, and the Shoot's cluster its `target`. */
  readonly landscape: Landscape;
  readonly pods: ControlPlanePods;
  /** What our webhook has answered. */
  readonly reviews: Readonly<Record<'garden' | 'seed', () => readonly Review[]>>;
}

/** The leader's own agents run on the nodes. */
export async function raiseStage(leader: Leader, context: SceneContext): Promise<Stage> {
  const { undo } = context;
  const garden = await startGarden(context);
  const example = { ...(await readExample()), kubernetesVersion: kubernetes.first };
  const landscape = await startLandscape({ ...context, example, agents: leader });
  if (context.keep) context.report(`the seed's files and logs are in ${landscape.directory}`);
  await startSeed(landscape, garden, context);
  const shared = { place: garden, undo };
  const reviews = {
    garden: await startStrictWebhook({
      ...shared,
      side: garden,
      questions: ['shoots', 'cloudprofiles', 'namespacedcloudprofiles'],
    }),
    seed: await startStrictWebhook({
      ...shared,
      side: landscape.clusters.control,
      questions: ['machinedeployments'],
    }),
  };
  await garden.client.create(resources.cloudProfiles, cloudProfile);
  await createWorkloads(example, landscape.clusters.target.client);
  return {
    leader,
    garden,
    landscape,
    reviews,
    pods: await followDeployments(landscape, leader, context),
  };
}
