// Shoots as a garden stores them. No two are alike, and they choose from the profile beside them.
import type { Random } from '@gardener-inplace-tests/oracle/random';
import type { Shoot, ShootStatus, ShootWorker } from '@gardener-inplace/api';
import {
  imageVersions,
  inDays,
  kubernetesVersions,
  machineTypes,
  range,
  regions,
  volumeTypes,
} from './profile.js';

export interface ShootPlace {
  readonly name: string;
  readonly namespace: string;
  readonly cloudProfile: { readonly kind: string; readonly name: string };
  /** The number of pools. 0 gives a workerless Shoot. */
  readonly pools: number;
}

const strategies = [
  { updateStrategy: 'AutoRollingUpdate', maxSurge: 1, maxUnavailable: 0 },
  { updateStrategy: 'AutoInPlaceUpdate', maxSurge: 0, maxUnavailable: 1 },
  { updateStrategy: 'AutoInPlaceUpdate', maxSurge: 0, maxUnavailable: 2 },
  { updateStrategy: 'ManualInPlaceUpdate' },
] as const;
const poolRoles = ['web', 'db', 'batch', 'system', 'cache', 'edge', 'build', 'search'];

/** Most clusters are nearly up to date, and a few are far behind. */
const recentIndex = (length: number, random: Random): number =>
  Math.max(random.below(length), random.below(length));

const kubeletOf = (random: Random) => ({
  failSwapOn: true,
  maxPods: 30 + random.below(81),
  kubeReserved: { cpu: `${80 + 10 * random.below(20)}m`, memory: '1Gi', pid: '20k' },
  ...random.maybe(0.3, 'evictionHard', () => ({ memoryAvailable: `${100 + random.below(400)}Mi` })),
});

function poolOf(
  index: number,
  shoot: { readonly kubernetesIndex: number; readonly zones: readonly string[] },
  random: Random,
): ShootWorker {
  const strategy = random.pick(strategies);
  const isRolled = strategy.updateStrategy === 'AutoRollingUpdate';
  const image = isRolled
    ? random.pick(['gardenlinux', 'gardenlinux', 'ubuntu', 'suse-chost'] as const)
    : 'gardenlinux';
  const versions = imageVersions[image];
  const { name: type, architecture } = random.pick(machineTypes);
  const firstZone = random.below(shoot.zones.length);
  const zones = shoot.zones.slice(firstZone, firstZone + 1 + random.below(3));
  const minimum = zones.length * (1 + random.below(5));
  const pinned = kubernetesVersions[Math.max(0, shoot.kubernetesIndex - random.below(7))]!;
  const kubernetes = {
    ...random.maybe(0.15, 'version', () => pinned.version),
    ...random.maybe(0.3, 'kubelet', () => kubeletOf(random)),
  };
  return {
    name: `${random.pick(poolRoles)}-${index}-${random.below(46_656).toString(36)}`,
    ...strategy,
    minimum,
    maximum: minimum + random.below(20),
    zones,
    machine: {
      type,
      architecture,
      image: { name: image, version: versions[recentIndex(versions.length, random)]! },
    },
    cri: { name: 'containerd' },
    volume: { type: random.pick(volumeTypes), size: `${50 + 10 * random.below(30)}Gi` },
    labels: { 'example.org/cost-center': String(random.below(100_000)) },
    ...random.maybe(0.2, 'taints', () => [
      { key: 'example.org/dedicated', value: random.pick(poolRoles), effect: 'NoSchedule' },
    ]),
    ...(Object.keys(kubernetes).length > 0 && { kubernetes }),
    systemComponents: { allow: true },
    ...(!isRolled && { machineControllerManager: { disableHealthTimeout: true } }),
  };
}

function windowOf(random: Random) {
  const hour = random.below(24);
  const minute = random.pick(['00', '00', '15', '30', '45']);
  const offset = random.pick(['+0000', '+0100', '+0200', '+0530', '-0500', '-0800']);
  const at = (hours: number) => `${String(hours % 24).padStart(2, '0')}${minute}00${offset}`;
  return { begin: at(hour), end: at(hour + 1 + random.below(3)) };
}

function statusOf(
  workers: readonly ShootWorker[],
  isHibernated: boolean,
  random: Random,
): ShootStatus {
  const pending = workers
    .filter(({ updateStrategy }) => updateStrategy === 'ManualInPlaceUpdate')
    .filter(() => !isHibernated && random.chance(0.15))
    .map(({ name }) => name);
  const time = inDays(-random.below(30));
  const conditions = ['APIServerAvailable', 'ControlPlaneHealthy', 'SystemComponentsHealthy'];
  return {
    hibernated: isHibernated,
    conditions: conditions.map((type) => ({
      type,
      status: 'True',
      reason: 'Healthy',
      message: 'All checks have passed.',
      lastTransitionTime: time,
      lastUpdateTime: time,
    })),
    lastOperation: {
      type: 'Reconcile',
      state: 'Succeeded',
      progress: 100,
      description: 'The cluster is reconciled.',
      lastUpdateTime: time,
    },
    ...(pending.length > 0 && {
      inPlaceUpdates: { pendingWorkerUpdates: { manualInPlaceUpdate: pending } },
    }),
  };
}

export function shootOf(
  { name, namespace, cloudProfile, pools }: ShootPlace,
  random: Random,
): Shoot {
  const region = random.pick(regions);
  const zones = region.zones.map((zone) => zone.name);
  const kubernetesIndex = recentIndex(kubernetesVersions.length, random);
  const workers = range(pools, (index) => poolOf(index, { kubernetesIndex, zones }, random));
  const hasWorkers = pools > 0;
  const isHibernated = random.chance(0.1);
  return {
    apiVersion: 'core.gardener.cloud/v1beta1',
    kind: 'Shoot',
    metadata: {
      name,
      namespace,
      uid: `${namespace}-${name}`,
      resourceVersion: String(1 + random.below(1e9)),
      generation: 1 + random.below(500),
      creationTimestamp: inDays(-30 - random.below(1_000)),
      labels: { 'example.org/owner': `team-${random.below(1_000)}` },
    },
    spec: {
      cloudProfile,
      region: region.name,
      seedName: `seed-${region.name}`,
      purpose: random.pick(['evaluation', 'development', 'production']),
      dns: { domain: `${name}.${namespace}.example.org` },
      ...(hasWorkers && { credentialsBindingName: 'metal' }),
      networking: {
        services: '100.104.0.0/13',
        ipFamilies: ['IPv4'],
        ...(hasWorkers && {
          type: random.pick(['calico', 'cilium']),
          nodes: `10.${random.below(256)}.0.0/16`,
          pods: '100.64.0.0/12',
        }),
      },
      kubernetes: {
        version: kubernetesVersions[kubernetesIndex]!.version,
        ...(hasWorkers && { kubelet: kubeletOf(random) }),
      },
      maintenance: {
        timeWindow: windowOf(random),
        autoUpdate: {
          kubernetesVersion: random.chance(0.5),
          ...(hasWorkers && { machineImageVersion: random.chance(0.3) }),
        },
        ...random.maybe(0.1, 'confineSpecUpdateRollout', () => true),
      },
      ...(isHibernated && { hibernation: { enabled: true } }),
      provider: { type: 'metal', ...(hasWorkers && { workers }) },
    },
    status: statusOf(workers, isHibernated, random),
  };
}
