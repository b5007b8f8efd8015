import { onImage, profile, shoot } from '../shoots.js';

interface VersionOptions {
  readonly from?: string;
  readonly expires?: string;
}

export const version = (name: string, { from = '1.0.0', expires }: VersionOptions = {}) => ({
  version: name,
  inPlaceUpdates: { supported: true, minVersionForUpdate: from },
  ...(expires !== undefined && { expirationDate: expires }),
});

/** The CloudProfile `metal` with these versions of the image `os`. */
export const offering = (...versions: readonly object[]) => ({
  ...profile(),
  spec: { ...profile().spec, machineImages: [{ name: 'os', versions }] },
});

export const stored = offering(version('10.1.0'), version('11.0.0'));
export const extended = offering(version('10.1.0'), version('11.0.0'), version('12.0.0'));
export const stranding = offering(version('10.1.0'), version('11.0.0', { from: '10.2.0' }));
export const removing = offering(version('11.0.0'));

/** A Shoot with the pool `a`, which is not updated automatically. */
export function shootOn(image: string, id = 'garden-dev/shop', spec: object = {}) {
  const [namespace, name] = id.split('/') as [string, string];
  const maintenance = {
    timeWindow: { begin: '220000+0000', end: '230000+0000' },
    autoUpdate: { kubernetesVersion: false, machineImageVersion: false },
  };
  return { ...shoot({ maintenance, ...spec }, onImage(image)), metadata: { name, namespace } };
}

/** The NamespacedCloudProfile `garden-dev/own`, which adds these versions to `metal`. */
export const own = (...versions: readonly object[]) => ({
  apiVersion: stored.apiVersion,
  kind: 'NamespacedCloudProfile',
  metadata: { name: 'own', namespace: 'garden-dev' },
  spec: {
    parent: { kind: 'CloudProfile', name: 'metal' },
    ...(versions.length > 0 && {
      machineImages: [
        {
          name: 'os',
          versions: versions.map((each) => ({
            ...each,
            cri: [{ name: 'containerd' }],
            architectures: ['amd64'],
          })),
        },
      ],
    }),
  },
});

export const usesOwn = { cloudProfile: { kind: 'NamespacedCloudProfile', name: 'own' } };

/** The object as the server stores it after `kubectl apply` of the manifest. */
export const appliedFrom = <T extends { readonly metadata: object }>(
  manifest: object,
  object: T,
) => ({
  ...object,
  metadata: {
    ...object.metadata,
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(manifest) },
  },
});
