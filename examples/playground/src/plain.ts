// A cluster without Gardener: four hosts, a workload with a budget, and the real controller with
// one InPlacePool.
import { until } from '@gardener-inplace-tests/cluster/until';
import {
  type InPlacePool,
  type Pod,
  type PodDisruptionBudget,
  resources,
} from '@gardener-inplace/api';
import { findCondition, isReady } from '@gardener-inplace/api/helpers';
import { runInPlacePools } from '@gardener-inplace/controller';
import type { KubeClient, Logger } from '@gardener-inplace/kube-runtime';
import {
  startKubelets,
  startScheduler,
  startWorkloads,
  type Workload,
} from '@gardener-inplace/simulation';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { runHost } from './hosts.js';
import type { Scene } from './scene.js';
import { skipTimeOnRequest } from './skip-time.js';

const names = ['metal-1', 'metal-2', 'metal-3', 'metal-4'];
const labels = { app: 'web' };
const replicas = 4;

const pool: InPlacePool = {
  metadata: { name: 'reboot' },
  spec: {
    nodeSelector: {},
    upToDate: ['runs-newest-kernel'],
    reboot: 'Always',
    policy: { canary: 1, soak: '5s', maxUnavailable: 2 },
  },
};

export const plainScene = (cluster: TestCluster, client: KubeClient, log: Logger): Scene => ({
  namespace: 'default',
  control: (recorder, signal) =>
    runInPlacePools({ client, namespace: 'default', log, recorder }, signal),

  surround(signal) {
    const kubelets = startKubelets({ client, log }, signal);
    return Promise.all([
      kubelets.stopped,
      startScheduler({ client, log, features: { version: '1.36.2' } }, signal).stopped,
      startWorkloads({ client, log }, signal).stopped,
      skipTimeOnRequest(cluster, signal),
      ...names.map((name) => runHost(name, client, kubelets, signal)),
    ]);
  },

  async begin(signal) {
    const waitOptions = { seconds: 120, pauseMilliseconds: 100, signal };
    const metadata = { name: 'web', namespace: 'default' };
    const selector = { matchLabels: labels };
    const template = {
      metadata: { labels },
      spec: { containers: [{ name: 'web', image: 'web' }] },
    };
    await until(
      'the nodes',
      async () => (await client.list(resources.nodes)).items.length === names.length,
      waitOptions,
    );
    await client.create<Workload>(resources.deployments, {
      metadata,
      spec: { replicas, selector, template },
    });
    await client.create<PodDisruptionBudget>(resources.podDisruptionBudgets, {
      metadata,
      spec: { minAvailable: 2, selector },
    });
    await until(
      'the pods',
      async () =>
        (await client.list<Pod>(resources.pods)).items.filter(isReady).length === replicas,
      waitOptions,
    );
    await client.create(resources.inPlacePools, pool);
    const stored = () => client.get<InPlacePool>(resources.inPlacePools, { name: 'reboot' });
    await until(
      'the pool',
      async () => findCondition(await stored(), 'Complete')?.status === 'True',
      waitOptions,
    );
  },
});
