import { type CloudProfile, resources, type Shoot, type ShootWorker } from '@gardener-inplace/api';
import type { PoolOutlook } from '@gardener-inplace/validation';
import type { Garden } from '../cluster/garden.js';
import { imageName, projectNamespace } from '../cluster/project.js';
import { createShoot, inPlaceImage, pending, profileOf, shootOf } from '../predictions/objects.js';
import {
  apply,
  auto,
  createNamespacedProfile,
  expired,
  extended,
  manual,
  namespaced,
  namespacedProfileOf,
  rolled,
  settle,
  untilMerged,
  withAutoUpdate,
} from './objects.js';

/** A release that lets versions expire, and raises their `minVersionForUpdate`. */
const images = [
  { ...inPlaceImage('9.0.0', undefined), ...expired },
  { ...inPlaceImage('10.0.0', '9.5.0'), ...expired },
  { ...inPlaceImage('11.0.0', '10.0.0'), ...expired },
  { ...inPlaceImage('12.0.0', '11.0.0'), ...expired },
  inPlaceImage('12.1.0', '11.0.0'),
  inPlaceImage('13.0.0', '12.1.0'),
  { ...inPlaceImage('14.0.0', '13.0.0'), classification: 'preview' as const },
];
const kubernetes = [
  { version: '1.33.1', ...expired },
  { version: '1.33.5', ...expired },
  { version: '1.34.8' },
  { version: '1.35.4' },
];

export const offeredImages = images.map(({ version }) => version);
export const newestImage = '13.0.0';

export const release: CloudProfile = profileOf('aging', {
  kubernetes: { versions: kubernetes },
  machineImages: [{ name: imageName, updateStrategy: 'minor', versions: images }],
});

/** Nothing has expired, and every pool can reach every newer version. */
const beforeRelease: CloudProfile = profileOf('aging', {
  kubernetes: { versions: kubernetes.map(({ version }) => ({ version })) },
  machineImages: [
    {
      name: imageName,
      updateStrategy: 'minor',
      versions: offeredImages.slice(0, -1).map((version) => inPlaceImage(version, '9.0.0')),
    },
  ],
});

const patient = namespacedProfileOf('patient', 'aging', {
  machineImages: [{ name: imageName, versions: [{ version: '10.0.0', ...extended }] }],
});

/** A Shoot, and what the release does to it. */
export interface Fate {
  readonly name: string;
  readonly pools: readonly ShootWorker[];
  /** Default: a version that stays valid. */
  readonly kubernetes?: string;
  /** Whether it uses the NamespacedCloudProfile, which extends the image 10.0.0. */
  readonly isPatient?: boolean;
  /** Whether its manual pool has a pending update. The forecast assumes that it ends in a day. */
  readonly isBusy?: boolean;
  /** For each pool. */
  readonly reach: readonly PoolOutlook['reach'][];
  /** The pools' versions after each maintenance. The last entry holds for all later ones. */
  readonly maintenances: readonly string[];
}

export const fates: readonly Fate[] = [
  { name: 'current', pools: [auto('13.0.0')], reach: ['current'], maintenances: ['1.35.4 13.0.0'] },
  { name: 'direct', pools: [auto('12.1.0')], reach: ['direct'], maintenances: ['1.35.4 12.1.0'] },
  { name: 'once', pools: [manual('12.0.0')], reach: ['steps'], maintenances: ['1.35.4 12.1.0'] },
  {
    name: 'twice',
    pools: [auto('10.0.0')],
    reach: ['steps'],
    maintenances: ['1.35.4 11.0.0', '1.35.4 12.1.0'],
  },
  {
    name: 'stranded',
    pools: [auto('9.0.0')],
    reach: ['stranded'],
    maintenances: ['1.35.4 9.0.0, failed'],
  },
  {
    name: 'partly',
    pools: [auto('12.0.0'), manual('9.0.0')],
    reach: ['steps', 'stranded'],
    maintenances: ['1.35.4 12.1.0, 1.35.4 9.0.0, failed'],
  },
  {
    name: 'busy',
    pools: [auto('12.0.0'), manual('12.0.0')],
    isBusy: true,
    reach: ['steps', 'busy'],
    maintenances: ['1.35.4 12.0.0, 1.35.4 12.0.0, failed', '1.35.4 12.1.0, 1.35.4 12.1.0'],
  },
  {
    name: 'rolled',
    pools: [rolled('9.0.0')],
    reach: [undefined],
    maintenances: ['1.35.4 10.0.0', '1.35.4 11.0.0', '1.35.4 12.1.0'],
  },
  {
    name: 'extended',
    pools: [auto('10.0.0')],
    isPatient: true,
    reach: ['steps'],
    maintenances: ['1.35.4 10.0.0'],
  },
  {
    name: 'inherited',
    pools: [auto('11.0.0')],
    isPatient: true,
    reach: ['steps'],
    maintenances: ['1.35.4 12.1.0'],
  },
  {
    name: 'kubelets',
    kubernetes: '1.33.5',
    pools: [auto('10.0.0'), { ...manual('13.0.0'), kubernetes: { version: '1.33.1' } }],
    reach: ['steps', 'current'],
    maintenances: ['1.34.8 11.0.0, 1.34.8 13.0.0', '1.34.8 12.1.0, 1.34.8 13.0.0'],
  },
];

/** The Shoot whose owner updates it. Its twin, with the fate's name, is left to maintenance. */
export const twinOf = ({ name }: Fate): string => `${name}-twin`;

function manifestOf(name: string, fate: Fate): Shoot {
  const profile = fate.isPatient ? 'patient' : 'aging';
  const shoot = shootOf(name, profile, fate.kubernetes ?? '1.35.4', fate.pools);
  const manifest = withAutoUpdate(shoot, []);
  return fate.isPatient ? namespaced(manifest) : manifest;
}

export async function prepareRelease(garden: Garden): Promise<void> {
  await apply(garden, beforeRelease);
  await createNamespacedProfile(garden, patient);
  await settle(garden, 'settle-3');
  for (const fate of fates) {
    const status = fate.isBusy ? pending([], ['manual']) : {};
    await createShoot(garden, manifestOf(fate.name, fate), status);
    await createShoot(garden, manifestOf(twinOf(fate), fate), status);
  }
}

export async function applyRelease(garden: Garden): Promise<void> {
  await apply(garden, release);
  await untilMerged(garden, 'patient', release);
  await settle(garden, 'settle-4');
}

/** Unlocks the pools, as gardenlet does when their nodes are updated. */
export async function finishUpdates({ client }: Garden, name: string): Promise<void> {
  await client.patch(
    resources.shoots,
    { namespace: projectNamespace, name },
    { type: 'merge', body: { status: { inPlaceUpdates: null } } },
    { subresource: 'status' },
  );
}
