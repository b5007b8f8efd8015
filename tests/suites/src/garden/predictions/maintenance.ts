import { isDeepStrictEqual } from 'node:util';
import { until } from '@gardener-inplace-tests/cluster/until';
import type { Random } from '@gardener-inplace-tests/oracle/random';
import { type CloudProfile, resources, type Shoot } from '@gardener-inplace/api';
import type { MaintainedVersion } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { type Garden, outputOf } from '../cluster/garden.js';
import { imageName, projectNamespace } from '../cluster/project.js';
import { plugin, storedProfile, storedShoot } from './apply.js';
import {
  createProfile,
  createShoot,
  imageVersions,
  inPlaceImage,
  kubernetesVersions,
  pending,
  poolOf,
  profileOf,
  shootOf,
} from './objects.js';

const count = 60;
const operation = 'gardener.cloud/operation';

/** A Shoot is created while its versions are valid, and they expire afterwards. */
interface Case {
  readonly before: CloudProfile;
  readonly after: CloudProfile;
  readonly shoot: Shoot;
  readonly status: Shoot['status'];
}

function randomCase(name: string, random: Random): Case {
  const stage = () =>
    random.maybe(0.4, 'classification', () => random.pick(['deprecated', 'preview'] as const));
  const kubernetes = kubernetesVersions.map((version) => ({ version, ...stage() }));
  const images = imageVersions.map((version, index) => ({
    ...inPlaceImage(version, imageVersions[index - 1 - random.below(4)]),
    ...stage(),
  }));
  const updateStrategy = random.pick(['patch', 'minor', 'major'] as const);
  // The latest version must not expire.
  const expiring = <Version extends object>(versions: readonly Version[]): readonly Version[] =>
    versions.map((version, index) => ({
      ...version,
      ...(index < versions.length - 1 &&
        random.maybe(0.35, 'expirationDate', () => '2020-01-01T00:00:00Z')),
    }));
  const profileWith = (
    versions: readonly { readonly version: string }[],
    offers: readonly { readonly version: string }[],
  ): CloudProfile =>
    profileOf(name, {
      kubernetes: { versions },
      machineImages: [{ name: imageName, updateStrategy, versions: offers }],
    });

  const strategies = {
    auto: 'AutoInPlaceUpdate',
    manual: 'ManualInPlaceUpdate',
    rolling: 'AutoRollingUpdate',
  } as const;
  const newest = random.below(kubernetesVersions.length);
  const pools = Object.entries(strategies).map(([pool, strategy]) => ({
    ...poolOf(pool, strategy, random.pick(imageVersions)),
    ...random.maybe(0.3, 'kubernetes', () => ({
      version: kubernetesVersions[Math.max(0, newest - random.below(3))] ?? '',
    })),
  }));
  const shoot = shootOf(name, name, kubernetesVersions[newest] ?? '', pools);
  const autoUpdate = {
    kubernetesVersion: random.chance(0.5),
    machineImageVersion: random.chance(0.5),
  };
  return {
    before: profileWith(kubernetes, images),
    after: profileWith(expiring(kubernetes), expiring(images)),
    shoot: {
      ...shoot,
      spec: { ...shoot.spec, maintenance: { ...shoot.spec.maintenance, autoUpdate } },
    },
    status: random.chance(0.2) ? pending([], ['manual']) : {},
  };
}

/** In the order in which `next` lists them. */
const versionsOf = ({ spec }: Shoot): readonly (string | undefined)[] => [
  spec.kubernetes.version,
  ...(spec.provider.workers ?? []).flatMap((pool) => [
    pool.kubernetes?.version ?? spec.kubernetes.version,
    pool.machine.image?.version,
  ]),
];

/** The versions after the first window, according to `next`. */
async function forecast(garden: Garden, shoot: Shoot): Promise<readonly string[]> {
  const profile = await garden.write('profile.json', await storedProfile(garden, shoot));
  const { stdout, stderr } = await plugin(
    'next',
    '-f',
    await garden.write('shoot.json', shoot),
    '--cloudprofile',
    profile,
    '-o',
    'json',
  );
  if (!stdout.startsWith('{')) throw new Error(`next gave no forecast: ${stdout}${stderr}`);
  const { versions } = JSON.parse(stdout) as { readonly versions: readonly MaintainedVersion[] };
  const tomorrow = Date.now() + 24 * 3_600_000;
  return versions.map(({ version, next }) => {
    const happens =
      next !== undefined && next.blockedBy.length === 0 && Date.parse(next.window.begin) < tomorrow;
    return (happens ? next.to : undefined) ?? version;
  });
}

/** Starts a maintenance, and returns the Shoot after it. */
export async function maintain(garden: Garden, name: string): Promise<Shoot> {
  outputOf(
    await garden.asMember([
      'annotate',
      'shoot',
      name,
      '-n',
      projectNamespace,
      `${operation}=maintain`,
      '--overwrite',
    ]),
  );
  const find = async (): Promise<Shoot> =>
    (await storedShoot(garden, name)) ?? Promise.reject(new Error(`${name} is gone`));
  await until(
    `the maintenance of ${name}`,
    async () => (await find()).metadata?.annotations?.[operation] !== 'maintain',
  );
  return find();
}

export async function maintenanceCheck(garden: Garden, random: Random): Promise<Check> {
  const cases = Array.from({ length: count }, (_, index) => randomCase(`care-${index}`, random));
  for (const { before } of cases) await createProfile(garden, before);
  for (const { shoot, status, after } of cases) {
    await createShoot(garden, shoot, status);
    await garden.client.patch(
      resources.cloudProfiles,
      { name: after.metadata?.name ?? '' },
      { type: 'merge', body: { spec: after.spec } },
    );
  }
  await createProfile(garden, randomCase('last', random).before);

  const problems: string[] = [];
  let moved = 0;
  for (const { shoot: manifest } of cases) {
    const name = manifest.metadata?.name ?? '';
    const shoot = (await storedShoot(garden, name)) ?? manifest;
    const foreseen = await forecast(garden, shoot);
    const actual = versionsOf(await maintain(garden, name));
    if (!isDeepStrictEqual(actual, versionsOf(shoot))) moved += 1;
    problems.push(
      ...unless(
        isDeepStrictEqual(actual, foreseen),
        `${name} went from ${versionsOf(shoot).join()} to ${actual.join()}, not to ${foreseen.join()}`,
      ),
    );
  }
  return {
    title: "next agrees with Gardener's maintenance",
    figures: `${count} Shoots, ${moved} changed`,
    problems: [
      ...problems,
      ...unless(moved > count / 4, 'maintenance changed too few Shoots to tell'),
    ],
  };
}
