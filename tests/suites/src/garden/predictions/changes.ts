import type { Random } from '@gardener-inplace-tests/oracle/random';
import type { Shoot, ShootWorker } from '@gardener-inplace/api';
import { imageName } from '../cluster/project.js';
import { imageVersions, kubernetesVersions, poolOf } from './objects.js';

/** The same edit can be made to a manifest and to the stored Shoot. */
export interface Edit {
  readonly title: string;
  readonly change: (shoot: Shoot) => Shoot;
}

const poolNames = ['auto', 'manual', 'rolling'] as const;

const withSpec = (shoot: Shoot, spec: Partial<Shoot['spec']>): Shoot => ({
  ...shoot,
  spec: { ...shoot.spec, ...spec },
});

const ofPools = (
  title: string,
  change: (pools: readonly ShootWorker[]) => readonly ShootWorker[],
): Edit => ({
  title,
  change: (shoot) =>
    withSpec(shoot, {
      provider: { ...shoot.spec.provider, workers: change(shoot.spec.provider.workers ?? []) },
    }),
});

function ofPool(random: Random, fields: Partial<ShootWorker>): Edit {
  const name = random.pick(poolNames);
  return ofPools(`${name}: ${JSON.stringify(fields)}`, (pools) =>
    pools.map((pool) => (pool.name === name ? { ...pool, ...fields } : pool)),
  );
}

const ofKubernetes = (fields: Partial<Shoot['spec']['kubernetes']>): Edit => ({
  title: `kubernetes: ${JSON.stringify(fields)}`,
  change: (shoot) => withSpec(shoot, { kubernetes: { ...shoot.spec.kubernetes, ...fields } }),
});

const operation = (value: string): Edit => ({
  title: `operation ${value}`,
  change: (shoot) => {
    const annotations = { ...shoot.metadata?.annotations, 'gardener.cloud/operation': value };
    return { ...shoot, metadata: { ...shoot.metadata, annotations } };
  },
});

/**
 * kubectl has no schema for a provider's configuration, and patches a change of it in another way.
 */
export const withNetwork = (workers: string): Edit => ({
  title: `network ${workers}`,
  change: (shoot) => {
    const infrastructureConfig = {
      apiVersion: 'metal.example.com/v1',
      kind: 'InfrastructureConfig',
      networks: { workers },
    };
    return withSpec(shoot, { provider: { ...shoot.spec.provider, infrastructureConfig } });
  },
});

const strategies = ['AutoInPlaceUpdate', 'ManualInPlaceUpdate', 'AutoRollingUpdate'] as const;
const kubelets = [
  { cpuManagerPolicy: 'static' },
  { maxPods: 64 },
  { kubeReserved: { cpu: '200m' } },
  { evictionHard: { memoryAvailable: '1Gi' } },
];
const operations = [
  'reconcile',
  'rotate-ca-start',
  'rotate-ca-complete',
  'rotate-credentials-start',
  'rotate-serviceaccount-key-start-without-workers-rollout',
  'rotate-ssh-keypair;reconcile',
  'force-in-place-update;reconcile',
  'rollout-workers=auto',
];

const machine = (type: string, version: string): Partial<ShootWorker> => ({
  machine: { type, image: { name: imageName, version } },
});

const kinds: readonly ((random: Random) => Edit)[] = [
  (random) => ofKubernetes({ version: random.pick([...kubernetesVersions, '1.35', '1.34.9']) }),
  (random) => ofKubernetes({ kubelet: random.pick(kubelets) }),
  (random) => ofPool(random, machine('large', random.pick(imageVersions))),
  (random) =>
    ofPool(random, machine('large', random.pick([...imageVersions, '11', '10.1', '13.0.0']))),
  (random) => ofPool(random, machine('small', '10.1.0')),
  (random) => ofPool(random, { kubernetes: { version: random.pick(kubernetesVersions) } }),
  (random) => ofPool(random, { kubernetes: { kubelet: random.pick(kubelets) } }),
  (random) => ofPool(random, { minimum: random.pick([0, 2, 4]), maximum: random.pick([2, 6]) }),
  (random) =>
    ofPool(random, {
      maxSurge: random.pick([0, 1, '50%']),
      maxUnavailable: random.pick([0, 2, '25%', '113%']),
    }),
  (random) =>
    ofPool(random, {
      zones: random.pick([['rack-a', 'rack-b'], ['rack-b'], ['rack-a', 'rack-x']]),
    }),
  (random) => ofPool(random, { updateStrategy: random.pick(strategies) }),
  (random) => ofPool(random, { volume: { size: '80Gi' } }),
  (random) => ofPool(random, { labels: { team: 'shop' } }),
  (random) => {
    const pool = poolOf('new', random.pick(strategies), random.pick(imageVersions));
    return ofPools(`add ${JSON.stringify(pool)}`, (pools) => [...pools, pool]);
  },
  (random) => {
    const name = random.pick(poolNames);
    return ofPools(`remove ${name}`, (pools) => pools.filter((pool) => pool.name !== name));
  },
  () => ofPools('reverse the pools', (pools) => pools.toReversed()),
  (random) => {
    const enabled = random.chance(0.5);
    return {
      title: `hibernation ${enabled}`,
      change: (shoot) => withSpec(shoot, { hibernation: { enabled } }),
    };
  },
  () => withNetwork('10.251.0.0/16'),
  () => operation('force-in-place-update'),
  (random) => operation(random.pick(operations)),
];

/** Up to three different changes at once. */
export function randomEdit(random: Random): Edit {
  const chosen = new Set([random.pick(kinds), ...random.list(2, () => random.pick(kinds))]);
  const edits = [...chosen].map((kind) => kind(random));
  return {
    title: edits.map(({ title }) => title).join('; '),
    change: (shoot) => edits.reduce((changed, { change }) => change(changed), shoot),
  };
}
