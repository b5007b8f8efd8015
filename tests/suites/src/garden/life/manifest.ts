import type { CloudProfile, Shoot, ShootWorker } from '@gardener-inplace/api';
import {
  bindingName,
  distantWindow,
  imageName,
  projectNamespace,
  providerType,
} from '../cluster/project.js';

export const shootName = 'demo';

/**
 * The image versions in the order of the life. Maintenance leaves those after its own alone, since
 * they are previews.
 */
export const images = {
  first: '1443.8.0',
  second: '1592.4.0',
  maintained: '1592.5.0',
  broken: '1592.6.0',
  fixed: '1592.7.0',
  interrupted: '1592.8.0',
  unused: '1592.9.0',
} as const;

export const kubernetes = { first: '1.35.4', second: '1.36.2' } as const;

const previews: readonly string[] = [
  images.broken,
  images.fixed,
  images.interrupted,
  images.unused,
];

export const cloudProfile: CloudProfile = {
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'CloudProfile',
  metadata: { name: 'metal' },
  spec: {
    type: providerType,
    kubernetes: { versions: Object.values(kubernetes).map((version) => ({ version })) },
    machineImages: [
      {
        name: imageName,
        versions: Object.values(images).map((version) => ({
          version,
          classification: previews.includes(version) ? 'preview' : 'supported',
          cri: [{ name: 'containerd' }],
          inPlaceUpdates: { supported: true, minVersionForUpdate: images.first },
        })),
      },
    ],
    machineTypes: [{ name: 'large', cpu: '64', gpu: '0', memory: '512Gi' }],
    regions: [{ name: 'dc-west', zones: [{ name: 'rack-a' }, { name: 'rack-b' }] }],
  },
};

export interface Pool {
  readonly isManual?: boolean;
  readonly size: number;
  readonly zones: readonly string[];
  readonly image: string;
  readonly kubernetes: string;
}

/** What the owner keeps in Git. */
export interface Wishes {
  readonly kubernetes: string;
  readonly pools: Readonly<Record<string, Pool>>;
  readonly updatesImages?: boolean;
  readonly isHibernated?: boolean;
  /** The annotation `gardener.cloud/operation`. */
  readonly operation?: string;
}

/** A pool leaves its limits to Gardener, whose default gives a second zone 0 and 0. */
const workerOf = (name: string, pool: Pool): ShootWorker => ({
  name,
  minimum: pool.size,
  maximum: pool.size,
  updateStrategy: pool.isManual === true ? 'ManualInPlaceUpdate' : 'AutoInPlaceUpdate',
  machine: { type: 'large', image: { name: imageName, version: pool.image } },
  kubernetes: { version: pool.kubernetes },
  zones: pool.zones,
});

export const manifestOf = (wishes: Wishes): Shoot => ({
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'Shoot',
  metadata: {
    name: shootName,
    namespace: projectNamespace,
    ...(wishes.operation !== undefined && {
      annotations: { 'gardener.cloud/operation': wishes.operation },
    }),
  },
  spec: {
    cloudProfile: { name: 'metal' },
    credentialsBindingName: bindingName,
    region: 'dc-west',
    networking: { type: 'calico' },
    kubernetes: { version: wishes.kubernetes },
    maintenance: {
      timeWindow: distantWindow,
      autoUpdate: { kubernetesVersion: false, machineImageVersion: wishes.updatesImages === true },
    },
    ...(wishes.isHibernated !== undefined && { hibernation: { enabled: wishes.isHibernated } }),
    provider: {
      type: providerType,
      workers: Object.entries(wishes.pools).map(([name, pool]) => workerOf(name, pool)),
    },
  },
});
