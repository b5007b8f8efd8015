import type {
  CloudProfile,
  MachineImageVersion,
  Shoot,
  ShootWorker,
  UpdateStrategy,
} from '@gardener-inplace/api';

const imageVersion = (
  version: string,
  minVersionForUpdate: string,
  more: Partial<MachineImageVersion> = {},
): MachineImageVersion => ({
  version,
  architectures: ['amd64'],
  inPlaceUpdates: { supported: true, minVersionForUpdate },
  ...more,
});

export const cloudProfile: CloudProfile = {
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'CloudProfile',
  metadata: { name: 'metal' },
  spec: {
    type: 'metal',
    kubernetes: {
      versions: [
        { version: '1.37.0', classification: 'preview' },
        { version: '1.36.2' },
        { version: '1.35.4' },
        { version: '1.34.8', classification: 'deprecated' },
      ],
    },
    machineImages: [
      {
        name: 'gardenlinux',
        versions: [
          imageVersion('1877.2.0', '1592.4.0'),
          imageVersion('1592.6.0', '1443.8.0', { architectures: ['arm64'] }),
          imageVersion('1592.4.0', '1443.8.0'),
          imageVersion('1443.8.0', '1312.3.0', { classification: 'deprecated' }),
          imageVersion('1312.3.0', '1312.1.0', { expirationDate: '2025-06-30T23:59:59Z' }),
        ],
      },
      { name: 'ubuntu', versions: [{ version: '24.4.2', architectures: ['amd64'] }] },
    ],
    machineTypes: [
      { name: 'metal.large', cpu: '64', gpu: '0', memory: '512Gi', architecture: 'amd64' },
    ],
    regions: [{ name: 'dc-west' }],
  },
};

const createPool = (name: string, nodes: number, updateStrategy: UpdateStrategy): ShootWorker => ({
  name,
  minimum: nodes,
  maximum: nodes,
  updateStrategy,
  machine: {
    type: 'metal.large',
    architecture: 'amd64',
    image: { name: 'gardenlinux', version: '1443.8.0' },
  },
});

export const storedShoot: Shoot = {
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'Shoot',
  metadata: { name: 'demo', namespace: 'garden-dev', generation: 1 },
  spec: {
    cloudProfile: { name: 'metal' },
    credentialsBindingName: 'metal',
    region: 'dc-west',
    kubernetes: { version: '1.35.4' },
    networking: { type: 'calico' },
    provider: {
      type: 'metal',
      workers: [
        createPool('workers', 12, 'AutoInPlaceUpdate'),
        { ...createPool('gpu', 3, 'ManualInPlaceUpdate'), kubernetes: { version: '1.34.8' } },
        createPool('batch', 4, 'AutoRollingUpdate'),
      ],
    },
    fieldOfANewerGardener: true,
  },
  status: {
    observedGeneration: 1,
    lastOperation: { type: 'Reconcile', state: 'Succeeded', progress: 100 },
  },
};
