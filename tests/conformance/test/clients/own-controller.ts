// Written as a user of client-node would write it. The suite newer-node also compiles and runs this
// file with client-node 2.
import { type Machine, marks, resources, type Shoot, toPlain } from '@gardener-inplace/api';
import {
  sendWrites,
  type V1alpha1Machine,
  type V1alpha1MachineDeployment,
  type V1alpha1MachineSet,
  type V1beta1Shoot,
} from '@gardener-inplace/controller';
import { planConductor, planPool } from '@gardener-inplace/rollout';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import {
  CoordinationV1Api,
  CoreV1Api,
  CustomObjectsApi,
  KubeConfig,
  type KubernetesObject,
  makeInformer,
  PolicyV1Api,
} from '@kubernetes/client-node';

/** Runs one of the controllers below against a new cluster. */
export async function inNewCluster<T>(
  run: (config: KubeConfig, cluster: TestCluster) => Promise<T>,
): Promise<T> {
  const cluster = await startTestCluster();
  try {
    const config = new KubeConfig();
    config.loadFromString(cluster.kubeconfig());
    return await run(config, cluster);
  } finally {
    await cluster.stop();
  }
}

/** The typed lists of the built-in kinds, whose times are Dates. */
async function readCluster(config: KubeConfig) {
  const core = config.makeApiClient(CoreV1Api);
  return {
    nodes: (await core.listNode()).items,
    pods: (await core.listPodForAllNamespaces()).items,
    volumes: (await core.listPersistentVolume()).items,
    budgets: (await config.makeApiClient(PolicyV1Api).listPodDisruptionBudgetForAllNamespaces())
      .items,
  };
}

/** Conducts a manual pool for two passes. Returns the selected nodes. */
export async function conduct(
  config: KubeConfig,
  { store }: TestCluster,
): Promise<readonly unknown[]> {
  const labels = { [marks.pool]: 'gpu', [marks.candidate]: 'true' };
  const conditions = [
    { type: 'Ready', status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z' },
  ];
  for (const name of ['gpu-1', 'gpu-2']) {
    store.put(resources.nodes, { metadata: { name, labels }, status: { conditions } });
  }
  store.put(resources.pods, {
    metadata: { name: 'web', namespace: 'default' },
    spec: { nodeName: 'gpu-2', containers: [{ name: 'web' }] },
  });
  store.put(resources.podDisruptionBudgets, {
    metadata: { name: 'web', namespace: 'default' },
    spec: { maxUnavailable: '50%' },
  });
  store.put(resources.persistentVolumes, { metadata: { name: 'disk' }, spec: {} });
  for (let pass = 0; pass < 2; pass += 1) {
    const [lease] = (
      await config
        .makeApiClient(CoordinationV1Api)
        .listNamespacedLease({ namespace: 'kube-system' })
    ).items;
    const plan = planConductor(
      { pool: 'gpu', lease, ...(await readCluster(config)) },
      {},
      new Date(),
    );
    const result = await sendWrites(plan.writes, config);
    if (!result.applied || plan.state !== 'rolling') {
      throw new Error(JSON.stringify([result, plan.blocker]));
    }
  }
  const { nodes } = await readCluster(config);
  return nodes
    .filter(({ metadata }) => metadata?.labels?.[marks.selected] !== undefined)
    .map(({ metadata }) => metadata?.name);
}

/**
 * Plans a new deployment from informers until it has a Machine. Returns the Machine's class and
 * whether its time is a string.
 */
export async function createMachine(
  config: KubeConfig,
  { store }: TestCluster,
): Promise<readonly unknown[]> {
  const template = {
    metadata: { labels: { name: 'gpu' } },
    spec: { class: { kind: 'MachineClass', name: 'metal' } },
  };
  const strategy = {
    type: 'InPlaceUpdate',
    inPlaceUpdate: { maxSurge: 0, maxUnavailable: 1, orchestrationType: 'Auto' },
  };
  store.put(resources.machineDeployments, {
    metadata: { name: 'gpu', namespace: 'default' },
    spec: { replicas: 1, selector: { matchLabels: { name: 'gpu' } }, strategy, template },
  });
  const custom = config.makeApiClient(CustomObjectsApi);
  const watch = <T extends KubernetesObject>({
    group,
    version,
    plural,
  }: {
    group: string;
    version: string;
    plural: string;
  }) =>
    makeInformer<T>(config, `/apis/${group}/${version}/${plural}`, () =>
      custom.listClusterCustomObject({ group, version, plural }),
    );
  const deployments = watch<V1alpha1MachineDeployment>(resources.machineDeployments);
  const machineSets = watch<V1alpha1MachineSet>(resources.machineSets);
  const machines = watch<V1alpha1Machine>(resources.machines);
  const shoots = watch<V1beta1Shoot>(resources.shoots);
  const informers = [deployments, machineSets, machines, shoots];
  await Promise.all(informers.map((informer) => informer.start()));
  try {
    for (;;) {
      const [machine] = machines.list();
      if (machine !== undefined) {
        return [
          machine.spec.class.name,
          typeof toPlain<Machine>(machine).metadata?.creationTimestamp,
        ];
      }
      const snapshot = {
        deployments: deployments.list(),
        machineSets: machineSets.list(),
        machines: [],
        ...(await readCluster(config)),
      };
      for (const { writes } of planPool(snapshot, {}, new Date())) await sendWrites(writes, config);
    }
  } finally {
    await Promise.all(informers.map((informer) => informer.stop()));
  }
}

/** Compiles only if a Shoot from an informer is accepted wherever a Shoot is. */
export const plainShoot = (shoot: V1beta1Shoot): Shoot => toPlain<Shoot>(shoot);
