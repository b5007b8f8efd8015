// A release that drops a machine type which pools still have. Gardener's `maintainMachineImages`
// gives up at the first such pool. It only logs the error, and reports a successful maintenance.
import { isDeepStrictEqual } from 'node:util';
import type { CloudProfile, ShootWorker } from '@gardener-inplace/api';
import type { CloudProfileImpact } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import type { Garden } from '../cluster/garden.js';
import { imageName } from '../cluster/project.js';
import { createShoot, inPlaceImage, profileOf, shootOf } from '../predictions/objects.js';
import { apply, auto, expired, manual, rolled, settle, withAutoUpdate } from './objects.js';
import { assessRelease, compareUpdates } from './updates.js';

const retiredType = 'small';

const beforeRelease = profileOf('retiring', {
  kubernetes: { versions: [{ version: '1.34.3' }, { version: '1.35.0' }] },
  machineImages: [
    {
      name: imageName,
      updateStrategy: 'patch',
      versions: [inPlaceImage('10.0.0', undefined), inPlaceImage('10.1.0', '10.0.0')],
    },
  ],
});

/** The oldest Kubernetes and image versions expire, and the newest get a patch. */
const newVersions = profileOf('retiring', {
  kubernetes: {
    versions: [{ version: '1.34.3', ...expired }, { version: '1.35.0' }, { version: '1.35.4' }],
  },
  machineImages: [
    {
      name: imageName,
      updateStrategy: 'patch',
      versions: [
        { ...inPlaceImage('10.0.0', undefined), ...expired },
        inPlaceImage('10.1.0', '10.0.0'),
        inPlaceImage('10.1.1', '10.0.0'),
      ],
    },
  ],
});
const machineTypes = newVersions.spec?.machineTypes ?? [];

const release: CloudProfile = {
  ...newVersions,
  spec: {
    ...newVersions.spec,
    machineTypes: machineTypes.filter(({ name }) => name !== retiredType),
  },
};

/** What the obstacle `machineType` advises. */
const remedy: CloudProfile = {
  ...newVersions,
  spec: {
    ...newVersions.spec,
    machineTypes: machineTypes.map((type) => ({ ...type, usable: type.name !== retiredType })),
  },
};

interface Case {
  readonly name: string;
  readonly pools: readonly ShootWorker[];
  /** Whether it runs the Kubernetes version that expires, and has no automatic updates. */
  readonly isForced?: boolean;
  /** The pools whose image maintenance no longer updates. */
  readonly skipped: readonly string[];
  /** The versions after the first maintenance with the release. */
  readonly maintenance: string;
}

const retired = (pool: ShootWorker): ShootWorker => ({
  ...pool,
  machine: { ...pool.machine, type: retiredType },
});

const cases: readonly Case[] = [
  {
    name: 'first',
    pools: [retired(auto('10.1.0')), manual('10.0.0'), rolled('10.1.0')],
    skipped: ['auto', 'manual', 'rolled'],
    maintenance: '1.35.4 10.1.0, 1.35.4 10.0.0, 1.35.4 10.1.0',
  },
  {
    name: 'middle',
    pools: [auto('10.1.0'), retired(manual('10.0.0')), rolled('10.1.0')],
    skipped: ['manual', 'rolled'],
    maintenance: '1.35.4 10.1.1, 1.35.4 10.0.0, 1.35.4 10.1.0',
  },
  {
    name: 'last',
    pools: [auto('10.1.0'), manual('10.0.0'), retired(rolled('10.1.0'))],
    skipped: ['rolled'],
    maintenance: '1.35.4 10.1.1, 1.35.4 10.1.1, 1.35.4 10.1.0',
  },
  {
    name: 'overdue',
    pools: [rolled('10.0.0'), retired(auto('10.0.0')), manual('10.0.0')],
    isForced: true,
    skipped: ['auto', 'manual'],
    maintenance: '1.35.4 10.1.1, 1.35.4 10.0.0, 1.35.4 10.0.0',
  },
];

const afterRemedy = '1.35.4 10.1.1, 1.35.4 10.1.1, 1.35.4 10.1.1';

/** Exactly the skipped pools must fail, and name the machine type as their only obstacle. */
function compareFailures(
  { pools }: CloudProfileImpact,
  name: string,
  skipped: readonly string[],
): readonly string[] {
  return pools
    .filter(({ shoot }) => shoot === name)
    .flatMap(({ pool, worse, updates }) => {
      const isSkipped = skipped.includes(pool);
      const failures = updates
        .filter(({ fails }) => fails)
        .map(({ obstacles = [] }) => obstacles.map(({ code, subject }) => `${code} ${subject}`));
      const wanted = isSkipped ? [[`machineType ${retiredType}`]] : [];
      return [
        ...unless(worse.includes('fails') === isSkipped, `${pool}: worse is [${worse.join()}]`),
        ...unless(
          isDeepStrictEqual(failures, wanted),
          `${pool}: the failures have the obstacles ${JSON.stringify(failures)}`,
        ),
      ];
    });
}

async function prepare(garden: Garden): Promise<void> {
  await apply(garden, beforeRelease);
  await settle(garden, 'settle-7');
  for (const { name, pools, isForced } of cases) {
    const shoot = shootOf(name, 'retiring', isForced ? '1.34.3' : '1.35.0', pools);
    await createShoot(garden, withAutoUpdate(shoot, isForced ? [] : ['kubernetes', 'image']), {});
  }
}

async function* dropType(garden: Garden): AsyncIterable<Check> {
  const { impact, problems } = await assessRelease(garden, release, 1);
  await apply(garden, release);
  await settle(garden, 'settle-8');
  yield { title: 'drop a machine type in use', figures: 'allowed', problems };
  for (const { name, skipped, maintenance } of cases) {
    const finding = await compareUpdates(garden, impact, name, [maintenance]);
    yield {
      title: `the maintenance of ${name} without its machine type`,
      ...finding,
      problems: [...finding.problems, ...compareFailures(impact, name, skipped)],
    };
  }
}

async function* restoreType(garden: Garden): AsyncIterable<Check> {
  const { impact, problems } = await assessRelease(garden, remedy, 0);
  await apply(garden, remedy);
  await settle(garden, 'settle-9');
  yield { title: 'restore the machine type with usable: false', figures: 'allowed', problems };
  for (const { name } of cases) {
    const finding = await compareUpdates(garden, impact, name, [afterRemedy]);
    yield {
      title: `the maintenance of ${name} with an unusable machine type`,
      ...finding,
      problems: [...finding.problems, ...compareFailures(impact, name, [])],
    };
  }
}

export async function* retirementChecks(garden: Garden): AsyncIterable<Check> {
  await prepare(garden);
  yield* dropType(garden);
  yield* restoreType(garden);
}
