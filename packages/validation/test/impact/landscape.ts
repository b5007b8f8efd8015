// Builders for a profile named `metal`, its Shoots, and the profiles of projects.
import { cloudProfileImpact, type CloudProfileChange, type ForcedUpdate } from '../../src/index.js';

export const now = '2027-01-05T12:00:00Z';
export const past = { expirationDate: '2026-12-01T00:00:00Z' };
export const february = { expirationDate: '2027-02-01T00:00:00Z' };
export const march = { expirationDate: '2027-03-01T00:00:00Z' };

export const imageOf = (version: string, minVersionForUpdate?: string, more: object = {}) => ({
  version,
  inPlaceUpdates: { supported: true, ...(minVersionForUpdate && { minVersionForUpdate }) },
  ...more,
});

export const kubernetesOf = (...versions: readonly (string | object)[]) => ({
  kubernetes: {
    versions: versions.map((each) => (typeof each === 'string' ? { version: each } : each)),
  },
});

export const profileOf = (versions: readonly object[], spec: object = {}) => ({
  kind: 'CloudProfile',
  metadata: { name: 'metal' },
  spec: {
    ...kubernetesOf('1.34.2', '1.35.2', '1.36.1'),
    machineImages: [{ name: 'os', updateStrategy: 'minor', versions }],
    ...spec,
  },
});

/** The NamespacedCloudProfile `ours`. */
export const ownProfileOf = (spec: object = {}, metadata: object = {}) => ({
  kind: 'NamespacedCloudProfile',
  metadata: { name: 'ours', namespace: 'garden-dev', ...metadata },
  spec: { parent: { kind: 'CloudProfile', name: 'metal' }, ...spec },
});

export const overriding = (version: string, more: object, name = 'os') => ({
  machineImages: [{ name, versions: [{ version, ...more }] }],
});

export const usingOwnProfile = { cloudProfile: { kind: 'NamespacedCloudProfile', name: 'ours' } };
export const rolled = { updateStrategy: 'AutoRollingUpdate' };

export const poolOf = (version: string, more: object = {}) => ({
  name: 'a',
  minimum: 2,
  maximum: 2,
  updateStrategy: 'AutoInPlaceUpdate',
  machine: { type: 'large', image: { name: 'os', version } },
  ...more,
});

export const shootOf = (workers: readonly object[], spec: object = {}, more: object = {}) => ({
  kind: 'Shoot',
  metadata: { name: 'shop', namespace: 'garden-dev', uid: '1' },
  spec: {
    cloudProfile: { name: 'metal' },
    region: 'one',
    kubernetes: { version: '1.34.2' },
    maintenance: {
      timeWindow: { begin: '220000+0000', end: '230000+0000' },
      autoUpdate: { kubernetesVersion: false, machineImageVersion: false },
    },
    provider: { type: 'metal', workers },
    ...spec,
  },
  ...more,
});

export const updating = (pool: string) => ({
  status: { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: [pool] } } },
});

export const impactOf = (change: Omit<CloudProfileChange, 'old'> & { readonly old?: unknown }) =>
  cloudProfileImpact({ old: change.cloudProfile, ...change }, { now });

export const summarize = ({ changes, from, to, window, drains, fails }: ForcedUpdate): string =>
  [window.begin.slice(5, 13), changes, from, to ?? 'none', drains && 'drains', fails && 'fails']
    .filter(Boolean)
    .join(' ');
