import type { Undo } from '@gardener-inplace-tests/cluster';
import { type Node, type PodDisruptionBudget, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { listAll } from '@gardener-inplace/kube-runtime';
import type { NodeObjects } from '@gardener-inplace/rollout';
import { randomCluster } from './clusters.js';
import { hangingDrains, install, raiseStage } from './stage.js';

export interface RealDrain {
  readonly node: string;
  /** Its cluster just before the drain. */
  readonly objects: Required<NodeObjects>;
  readonly hangs: boolean;
}

/** One drain for each seed, all on one new control plane. */
export async function playDrains(
  seeds: readonly number[],
  undo: Undo,
): Promise<readonly RealDrain[]> {
  const clusters = seeds.map(randomCluster);
  const stage = await raiseStage(undo);
  await install(stage, clusters);
  const pods = stage.pods();
  const nodes = await listAll<Node>(stage.client, resources.nodes);
  const budgets = await listAll<PodDisruptionBudget>(stage.client, resources.podDisruptionBudgets);
  const volumes = await listAll(stage.client, resources.persistentVolumes);
  const hanging = await hangingDrains(
    stage,
    clusters.map(({ drained }) => drained),
  );
  return clusters.map(({ name, drained }) => ({
    node: drained,
    hangs: hanging.has(drained),
    objects: {
      nodes: nodes.items.filter((node) => nameOf(node).startsWith(`${name}-`)),
      volumes: volumes.items.filter((volume) => nameOf(volume).startsWith(`${name}-`)),
      pods: pods.filter(({ metadata }) => metadata?.namespace === name),
      budgets: budgets.items.filter(({ metadata }) => metadata?.namespace === name),
    },
  }));
}
