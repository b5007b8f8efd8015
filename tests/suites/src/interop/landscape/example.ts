import {
  automatic,
  manual,
  poolsOf,
  readManifests,
  sampleManifests,
  technicalID,
} from '@gardener-inplace-tests/cluster';
import type { CloudProfile, Shoot, ShootWorker } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';

/** The quickstart's Shoot on few machines, and what Gardener's own components ask for besides. */
export interface Example {
  readonly shoot: Shoot;
  readonly cloudProfile: CloudProfile;
  readonly workloads: readonly KubeObject[];
  /** Namespaces of the workloads. */
  readonly namespaces: readonly string[];
  /** Of the infrastructure and of each pool's first boot; the machine controller reads them. */
  readonly secrets: readonly KubeObject[];
  /** Of the kubelets at first. */
  readonly kubernetesVersion: string;
}

export { automatic, manual };

const sizes: Readonly<Record<string, number>> = { [automatic]: 3, [manual]: 1 };

const small = (pool: ShootWorker): ShootWorker => {
  const size = sizes[pool.name] ?? 1;
  const isAutomatic = pool.name === automatic;
  // One zone, so that the budget counts for the whole pool.
  return {
    ...pool,
    minimum: size,
    maximum: size,
    zones: ['rack-a'],
    ...(isAutomatic && { maxUnavailable: 2 }),
  };
};

const workloadOf = (replicas: number, maxUnavailable: number): readonly KubeObject[] => {
  const metadata = { name: 'web', namespace: 'shop' };
  const matchLabels = { app: 'web' };
  const containers = [{ name: 'web', image: 'registry.example.com/shop/web:4.2.0' }];
  const template = { metadata: { labels: matchLabels }, spec: { containers } };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas, selector: { matchLabels }, template },
    } as KubeObject,
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata,
      spec: { maxUnavailable, selector: { matchLabels } },
    } as KubeObject,
  ];
};

const secretOf = (name: string, data: Readonly<Record<string, string>>): KubeObject =>
  ({ metadata: { name, namespace: technicalID }, stringData: data }) as KubeObject;

/** Makes a scene's pools out of the quickstart's. */
export type PoolLayout = (pools: readonly ShootWorker[]) => readonly ShootWorker[];

export async function readExample(
  layout: PoolLayout = (pools) => pools.map(small),
): Promise<Example> {
  const manifests = await readManifests(sampleManifests);
  const { shoot, cloudProfile } = manifests;
  const pools = layout(poolsOf(manifests));
  return {
    shoot: {
      ...shoot,
      spec: { ...shoot.spec, provider: { ...shoot.spec.provider, workers: pools } },
    },
    cloudProfile,
    // With two nodes, all pods end up on one. A smaller budget would only make its drain wait.
    workloads:
      pools.reduce((sum, { minimum = 0 }) => sum + minimum, 0) > 2
        ? workloadOf(8, 4)
        : workloadOf(2, 2),
    namespaces: ['shop'],
    secrets: [
      secretOf('cloudprovider', { account: 'none' }),
      ...pools.map(({ name }) =>
        secretOf(`gardener-node-agent-${name}-init`, { userData: 'nothing to do' }),
      ),
    ],
    kubernetesVersion: shoot.spec.kubernetes.version,
  };
}
