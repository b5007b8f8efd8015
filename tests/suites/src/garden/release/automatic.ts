// A release that only offers new versions, so that every update is automatic.
import type { Shoot, ShootWorker } from '@gardener-inplace/api';
import type { CloudProfileImpact } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import type { Garden } from '../cluster/garden.js';
import { imageName } from '../cluster/project.js';
import { createShoot, inPlaceImage, profileOf, shootOf } from '../predictions/objects.js';
import {
  apply,
  auto,
  createNamespacedProfile,
  manual,
  namespaced,
  namespacedProfileOf,
  rolled,
  settle,
  untilMerged,
  withAutoUpdate,
  workerless,
} from './objects.js';
import { assessRelease, compareUpdates } from './updates.js';

/** Automatic updates stay within a major, so each major is a case of its own. */
const keptImages = [
  inPlaceImage('10.0.0', undefined),
  inPlaceImage('11.0.0', undefined),
  inPlaceImage('12.0.0', undefined),
  inPlaceImage('12.1.0', undefined),
  inPlaceImage('13.0.0', undefined),
  // Every pool reaches the newest image directly, so the release strands none and adds no steps.
  inPlaceImage('14.0.0', '10.0.0'),
];
const promoted = inPlaceImage('11.1.0', '11.0.0');

const beforeRelease = profileOf('growing', {
  kubernetes: { versions: [{ version: '1.34.3' }, { version: '1.35.0' }] },
  machineImages: [
    {
      name: imageName,
      updateStrategy: 'minor',
      versions: [...keptImages, { ...promoted, classification: 'preview' }],
    },
  ],
});

const release = profileOf('growing', {
  kubernetes: {
    versions: ['1.34.3', '1.34.8', '1.35.0', '1.35.4'].map((version) => ({ version })),
  },
  machineImages: [
    {
      name: imageName,
      updateStrategy: 'minor',
      versions: [
        ...keptImages,
        inPlaceImage('10.0.1', '10.0.0'),
        { ...promoted, classification: 'supported' },
        // An in-place pool on 12.0.0 cannot reach it.
        inPlaceImage('12.2.0', '12.1.0'),
        // An in-place pool needs a day for each.
        inPlaceImage('13.1.0', '13.0.0'),
        inPlaceImage('13.2.0', '13.1.0'),
      ],
    },
  ],
});

/** Its `updateStrategy` keeps automatic updates within a minor. */
const cautious = namespacedProfileOf('cautious', 'growing', {
  machineImages: [{ name: imageName, updateStrategy: 'patch', versions: [] }],
});

interface Case {
  readonly name: string;
  readonly pools: readonly ShootWorker[];
  /** Default: both. */
  readonly autoUpdate?: readonly ('kubernetes' | 'image')[];
  /** Whether it uses the NamespacedCloudProfile. */
  readonly isCautious?: boolean;
  /** The versions after each maintenance. The control plane starts at 1.35.0. */
  readonly maintenances: readonly string[];
}

const pinned = (pool: ShootWorker): ShootWorker => ({ ...pool, kubernetes: { version: '1.34.3' } });
const allKinds = (image: string) => [auto(image), manual(image), rolled(image)];

const cases: readonly Case[] = [
  {
    name: 'patched',
    pools: allKinds('10.0.0'),
    maintenances: ['1.35.4 10.0.1, 1.35.4 10.0.1, 1.35.4 10.0.1'],
  },
  {
    name: 'promoted',
    pools: allKinds('11.0.0'),
    maintenances: ['1.35.4 11.1.0, 1.35.4 11.1.0, 1.35.4 11.1.0'],
  },
  {
    name: 'selective',
    pools: [auto('12.0.0'), manual('12.1.0'), rolled('12.0.0')],
    maintenances: ['1.35.4 12.0.0, 1.35.4 12.2.0, 1.35.4 12.2.0'],
  },
  {
    name: 'chained',
    pools: allKinds('13.0.0'),
    maintenances: [
      '1.35.4 13.1.0, 1.35.4 13.1.0, 1.35.4 13.2.0',
      '1.35.4 13.2.0, 1.35.4 13.2.0, 1.35.4 13.2.0',
    ],
  },
  {
    name: 'opted-out',
    pools: allKinds('10.0.0'),
    autoUpdate: [],
    maintenances: ['1.35.0 10.0.0, 1.35.0 10.0.0, 1.35.0 10.0.0'],
  },
  {
    name: 'only-image',
    pools: [auto('10.0.0'), pinned(manual('11.0.0'))],
    autoUpdate: ['image'],
    maintenances: ['1.35.0 10.0.1, 1.34.3 11.1.0'],
  },
  {
    name: 'only-kube',
    pools: [auto('10.0.0'), pinned(manual('11.0.0'))],
    autoUpdate: ['kubernetes'],
    maintenances: ['1.35.4 10.0.0, 1.34.8 11.0.0'],
  },
  {
    name: 'all-pinned',
    pools: [pinned(auto('10.0.0'))],
    maintenances: ['control plane 1.35.4, 1.34.8 10.0.1'],
  },
  {
    name: 'cautious',
    pools: [auto('10.0.0'), manual('11.0.0'), rolled('13.0.0')],
    isCautious: true,
    maintenances: ['1.35.4 10.0.1, 1.35.4 11.0.0, 1.35.4 13.0.0'],
  },
  { name: 'workerless', pools: [], maintenances: ['control plane 1.35.4'] },
];

function manifestOf({
  name,
  pools,
  autoUpdate = ['kubernetes', 'image'],
  isCautious,
}: Case): Shoot {
  const shoot = shootOf(name, isCautious ? 'cautious' : 'growing', '1.35.0', pools);
  // Gardener refuses a setting for images here, and turns on the one for Kubernetes.
  if (pools.length === 0) return workerless(shoot);
  return withAutoUpdate(isCautious ? namespaced(shoot) : shoot, autoUpdate);
}

const findHarm = ({ pools, controlPlanes }: CloudProfileImpact): readonly string[] =>
  [...pools, ...controlPlanes].flatMap(({ shoot, worse, updates }) => [
    ...unless(worse.length === 0, `${shoot} is worse off: ${worse.join()}`),
    ...unless(
      updates.every(({ reason, fails }) => reason === 'autoUpdate' && !fails),
      `${shoot} has an update that is forced or fails`,
    ),
  ]);

export async function* automaticChecks(garden: Garden): AsyncIterable<Check> {
  await apply(garden, beforeRelease);
  await createNamespacedProfile(garden, cautious);
  await settle(garden, 'settle-5');
  for (const each of cases) await createShoot(garden, manifestOf(each), {});

  const { impact, problems } = await assessRelease(garden, release, 0);
  await apply(garden, release);
  await untilMerged(garden, 'cautious', release);
  await settle(garden, 'settle-6');
  yield {
    title: 'offer new versions',
    figures: `allowed, none of ${impact.pools.length} pools is worse off`,
    problems: [...problems, ...findHarm(impact)],
  };
  for (const { name, maintenances } of cases) {
    const finding = await compareUpdates(garden, impact, name, maintenances);
    yield { title: `the automatic updates of ${name}`, ...finding };
  }
}
