import type { Random } from '../harness/random.js';
import { listAt, objectAt, put, type Json } from '../validation/json.js';
import { kubelet, strategies, volume } from '../validation/pools.js';
import { status } from '../validation/shoots.js';
import { imageNames, imageVersions, kubernetesVersions } from './profiles.js';

export const poolsOf = (shoot: Json): Json[] =>
  listAt(objectAt(shoot, 'spec', 'provider'), 'workers');

export const cri = (random: Random): Json => ({
  name: 'containerd',
  containerRuntimes: random.some([{ type: 'gvisor' }, { type: 'kata' }], 0.3),
});

/** Adds settings that have a default, or decide one. */
export const kubeletSettings = (random: Random): Json => ({
  ...kubelet(random),
  ...random.maybe(0.1, 'maxParallelImagePulls', () => random.pick([1, 2])),
  ...random.maybe(0.1, 'imageGCLowThresholdPercent', () => random.pick([30, 45, 45, 60])),
  ...(random.chance(0.05) && { failSwapOn: false, featureGates: { NodeSwap: true } }),
});

export function validPool(name: string, controlPlaneVersion: unknown, random: Random): Json {
  const type = random.pick(['small', 'large', 'large', 'large', 'arm']);
  const notNewer = kubernetesVersions.slice(
    0,
    Math.max(0, kubernetesVersions.indexOf(String(controlPlaneVersion))) + 1,
  );
  return {
    name,
    minimum: 1,
    maximum: 3,
    machine: {
      type,
      architecture: type === 'arm' ? 'arm64' : 'amd64',
      image: {
        name: random.pick(imageNames),
        version: random.pick(imageVersions),
        ...random.maybe(0.1, 'providerConfig', () => ({ kind: 'A' })),
      },
    },
    ...random.maybe(0.8, 'updateStrategy', () => random.pick(strategies)),
    ...random.maybe(0.3, 'cri', () => cri(random)),
    ...random.maybe(0.3, 'volume', () => volume(random)),
    ...random.maybe(0.5, 'zones', () => random.pick([['z1'], ['z1', 'z2']])),
    ...random.maybe(0.4, 'kubernetes', () => ({
      ...random.maybe(0.6, 'version', () => random.pick(notNewer.slice(-3))),
      ...random.maybe(0.5, 'kubelet', () => kubeletSettings(random)),
    })),
  };
}

function makeSelfHosted(shoot: Json, random: Random): void {
  const isUnmanaged = random.chance(0.6);
  Object.assign(objectAt(shoot, 'metadata'), {
    namespace: 'garden',
    labels: { 'shoot.gardener.cloud/self-hosted': 'true' },
  });
  if (isUnmanaged) put(objectAt(shoot, 'spec'), 'credentialsBindingName', undefined);
  poolsOf(shoot).forEach((pool, index) => {
    Object.assign(pool, { zones: ['z1'] }, index === 0 && { controlPlane: {}, maximum: 1 });
    if (isUnmanaged) put(pool, 'updateStrategy', undefined);
    if (isUnmanaged && random.chance(0.5)) {
      put(objectAt(pool, 'machine', 'image'), 'version', undefined);
    }
  });
}

/** A manifest with complete versions that the static rules nearly always accept. */
export function validManifest(random: Random): Json {
  const version = random.pick(kubernetesVersions);
  const names = random.chance(0.01) ? [] : random.pick([['a'], ['a'], ['a', 'b'], ['c', 'a', 'b']]);
  const shoot = {
    apiVersion: 'core.gardener.cloud/v1beta1',
    kind: 'Shoot',
    metadata: { name: 'crazy-botany', namespace: 'garden-dev' },
    spec: {
      cloudProfile: { name: 'metal', kind: 'CloudProfile' },
      region: 'somewhere',
      ...(names.length > 0 && {
        credentialsBindingName: 'credentials',
        networking: { type: 'calico' },
      }),
      // The server would draw a new window at random for each Shoot that it decodes.
      maintenance: {
        timeWindow: { begin: '220000+0100', end: '230000+0100' },
        ...random.maybe(0.3, 'autoUpdate', () => ({ kubernetesVersion: random.chance(0.5) })),
        ...random.maybe(0.1, 'confineSpecUpdateRollout', () => true),
      },
      kubernetes: {
        version,
        ...random.maybe(names.length > 0 ? 0.4 : 0, 'kubelet', () => kubeletSettings(random)),
      },
      provider: { type: 'local', workers: names.map((name) => validPool(name, version, random)) },
    },
  };
  if (random.chance(0.1)) makeSelfHosted(shoot, random);
  return shoot;
}

/**
 * What a garden holds for a valid manifest. Both sides add the API's defaults themselves, as when
 * an object is read from storage.
 */
export function stored(manifest: Json, gkeFormula: boolean, random: Random): Json {
  const shoot = structuredClone(manifest);
  const pools = poolsOf(shoot);
  for (const holder of gkeFormula || pools.length === 0 ? pools : [objectAt(shoot, 'spec')]) {
    const settings = objectAt(holder, 'kubernetes', 'kubelet');
    settings['kubeReserved'] = {
      cpu: '80m',
      memory: '1Gi',
      pid: '20k',
      ...objectAt(settings, 'kubeReserved'),
    };
  }
  Object.assign(
    objectAt(shoot, 'metadata'),
    { uid: '1', resourceVersion: '1' },
    random.maybe(0.02, 'deletionTimestamp', () => '2026-01-01T00:00:00Z'),
  );
  const names = pools.map(({ name }) => String(name));
  const healthy = {
    lastOperation: { type: 'Reconcile', state: random.chance(0.05) ? 'Failed' : 'Succeeded' },
  };
  return { ...shoot, status: { ...status(names, random), ...(random.chance(0.85) && healthy) } };
}
