import { startControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { createKubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { startScheduler, startWorkloads } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import type { Comparison } from '../row.js';
import { evictionsPerPod, size, type Variant } from './rollout.js';

export const evictionRows = {
  simulated: 'evictions per pod, simulated scheduler',
  real: 'evictions per pod, kube-scheduler',
};

const scene = `${size.nodes} nodes, one at a time, with ${size.deployments * size.replicas} pods that fill two thirds`;

/** The two scheduling profiles of a Shoot. */
const profiles = [
  { schedulerName: 'balanced' },
  {
    schedulerName: 'bin-packing',
    plugins: { score: { disabled: [{ name: 'NodeResourcesBalancedAllocation' }] } },
    pluginConfig: [
      { name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } },
    ],
  },
];

/** The floor is the same rollout with a taint that was put on beforehand. */
async function rowOf(
  name: string,
  input: string,
  runs: number,
  rollOut: (variant: Variant) => Promise<number>,
): Promise<Comparison> {
  const mean = async (variant: Variant): Promise<number> => {
    // The runs have pools of their own and mostly wait, so they go on at the same time.
    const results = await Promise.all(Array.from({ length: runs }, () => rollOut(variant)));
    return results.reduce((sum, each) => sum + each) / runs;
  };
  return {
    name,
    input,
    unit: 'evictions',
    ours: await mean('ours'),
    baseline: { name: 'nodes that were tainted in advance', value: await mean('anchor') },
    limit: 1.05,
  };
}

/**
 * How often a rollout evicts each pod in the simulation, whose scheduler leaves nothing to chance.
 */
export const simulatedEvictions = (): Promise<Comparison> =>
  rowOf(evictionRows.simulated, scene, 1, async (variant) => {
    const cluster = await startTestCluster();
    const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'bench' });
    const stopping = new AbortController();
    const options = { client, log: silentLogger, features: { version: '1.36.2' } };
    const actors = [
      startScheduler(options, stopping.signal),
      startWorkloads(options, stopping.signal),
    ];
    try {
      return await evictionsPerPod(client, 'pool', variant, 'default-scheduler');
    } finally {
      stopping.abort();
      await Promise.all(actors.map(({ stopped }) => stopped));
      await client.close();
      await cluster.stop();
    }
  });

/**
 * The same with kube-scheduler, which chooses between equal nodes at random. The profiles need a
 * control plane of our own.
 */
export async function* realEvictions(): AsyncGenerator<Comparison> {
  const cluster = await startControlPlane({
    controllers: ['deployment-controller', 'replicaset-controller'],
    controllerManagerFlags: ['--kube-api-qps=200', '--kube-api-burst=400'],
    scheduler: { profiles },
  });
  const client = await createKubeClient({ kubeconfig: cluster.kubeconfig(), userAgent: 'bench' });
  const runs = 5;
  let pools = 0;
  try {
    for (const { schedulerName } of profiles) {
      const input = `${schedulerName}; ${scene}; mean of ${runs} runs`;
      yield await rowOf(evictionRows.real, input, runs, (variant) => {
        pools += 1;
        return evictionsPerPod(client, `pool-${pools}`, variant, schedulerName);
      });
    }
  } finally {
    await client.close();
    await cluster.stop();
  }
}
