import { until } from '@gardener-inplace-tests/cluster/until';
import {
  type CloudProfile,
  type CloudProfileSpec,
  type MachineImageVersion,
  resources,
  type Shoot,
  type ShootWorker,
} from '@gardener-inplace/api';
import { type Garden, outputOf } from '../cluster/garden.js';
import {
  bindingName,
  distantWindow,
  imageName,
  projectNamespace,
  providerType,
} from '../cluster/project.js';

export const kubernetesVersions = [
  '1.33.1',
  '1.33.5',
  '1.34.0',
  '1.34.3',
  '1.34.8',
  '1.35.0',
  '1.35.4',
  '1.36.2',
];
export const imageVersions = [
  '10.0.0',
  '10.0.3',
  '10.1.0',
  '10.1.2',
  '10.4.0',
  '11.0.0',
  '11.2.1',
  '12.0.0',
];

export const inPlaceImage = (
  version: string,
  minVersionForUpdate: string | undefined,
): MachineImageVersion => ({
  version,
  cri: [{ name: 'containerd' }],
  inPlaceUpdates: {
    supported: true,
    ...(minVersionForUpdate !== undefined && { minVersionForUpdate }),
  },
});

export const profileOf = (
  name: string,
  offers: Pick<CloudProfileSpec, 'kubernetes' | 'machineImages'>,
): CloudProfile => ({
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'CloudProfile',
  metadata: { name },
  spec: {
    type: providerType,
    ...offers,
    machineTypes: ['large', 'small'].map((type) => ({
      name: type,
      cpu: '64',
      gpu: '0',
      memory: '512Gi',
    })),
    regions: [{ name: 'dc-west', zones: [{ name: 'rack-a' }, { name: 'rack-b' }] }],
  },
});

export const poolOf = (
  name: string,
  updateStrategy: ShootWorker['updateStrategy'],
  image: string,
): ShootWorker => ({
  name,
  minimum: 2,
  maximum: 2,
  ...(updateStrategy !== undefined && { updateStrategy }),
  machine: { type: 'large', image: { name: imageName, version: image } },
  zones: ['rack-a'],
});

export const shootOf = (
  name: string,
  profile: string,
  version: string,
  workers: readonly ShootWorker[],
): Shoot => ({
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'Shoot',
  metadata: { name, namespace: projectNamespace },
  spec: {
    cloudProfile: { name: profile },
    credentialsBindingName: bindingName,
    region: 'dc-west',
    networking: { type: 'calico' },
    kubernetes: { version },
    maintenance: { timeWindow: distantWindow },
    provider: { type: providerType, workers },
  },
});

/**
 * Creates a profile, and resolves when gardener-controller-manager has seen it, and so all earlier
 * changes of profiles.
 */
export async function createProfile({ client }: Garden, profile: CloudProfile): Promise<void> {
  const { name = '' } = (await client.create(resources.cloudProfiles, profile)).metadata ?? {};
  await until(
    `the finalizer of ${name}`,
    async () =>
      (await client.get(resources.cloudProfiles, { name })).metadata?.finalizers !== undefined,
  );
}

/** Applies the manifest as a member, and writes the status that gardenlet would. */
export async function createShoot(
  garden: Garden,
  manifest: Shoot,
  status: Shoot['status'],
): Promise<void> {
  outputOf(await garden.asMember(['apply', '-f', '-'], manifest));
  const at = { namespace: projectNamespace, name: manifest.metadata?.name ?? '' };
  const lastOperation = {
    type: 'Reconcile',
    state: 'Succeeded',
    progress: 100,
    description: 'Done.',
    lastUpdateTime: '2026-01-01T00:00:00Z',
  };
  await garden.client.patch(
    resources.shoots,
    at,
    { type: 'merge', body: { status: { lastOperation, ...status } } },
    { subresource: 'status' },
  );
}

export const pending = (
  autoInPlaceUpdate: readonly string[],
  manualInPlaceUpdate: readonly string[],
): Shoot['status'] => ({
  inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate, manualInPlaceUpdate } },
});
