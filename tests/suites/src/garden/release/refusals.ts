import { isDeepStrictEqual } from 'node:util';
import {
  type CloudProfile,
  type CloudProfileSpec,
  type MachineImage,
  type NamespacedCloudProfile,
  resources,
  type Shoot,
} from '@gardener-inplace/api';
import type { CloudProfileImpact } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { type Garden, outputOf } from '../cluster/garden.js';
import { imageName, projectNamespace } from '../cluster/project.js';
import {
  createShoot,
  imageVersions,
  inPlaceImage,
  kubernetesVersions,
  poolOf,
  profileOf,
  shootOf,
} from '../predictions/objects.js';
import {
  apply,
  askPlugin,
  createNamespacedProfile,
  expired,
  extended,
  impactOf,
  namespaced,
  namespacedProfileOf,
  type Profile,
  refusalOfChange,
  settle,
  workerless,
} from './objects.js';

const imageOf = (name: string): MachineImage => ({
  name,
  versions: [{ ...inPlaceImage('1.0.0', undefined), architectures: ['amd64'] }],
});

/** The CloudProfile without one Kubernetes or image version. The oldest of each has expired. */
function metalWithout(
  removed?: string,
  images = [imageOf('flatcar')],
  oldest: object = expired,
): CloudProfile {
  const offer = <Version extends { readonly version: string }>(versions: readonly Version[]) =>
    versions
      .map((version, index) => ({ ...version, ...(index === 0 && oldest) }))
      .filter(({ version }) => version !== removed);
  const versions = imageVersions.map((version) => inPlaceImage(version, '10.0.0'));
  return profileOf('metal', {
    kubernetes: { versions: offer(kubernetesVersions.map((version) => ({ version }))) },
    machineImages: [{ name: imageName, versions: offer(versions) }, ...images],
  });
}

const metal = metalWithout();
const withLimit = <Kind extends Profile>(profile: Kind, maxNodesTotal: number): Kind => ({
  ...profile,
  spec: { ...profile.spec, limits: { maxNodesTotal } },
});

const extending = (kubernetes: readonly string[], images: readonly string[]): CloudProfileSpec => ({
  kubernetes: { versions: kubernetes.map((version) => ({ version, ...extended })) },
  machineImages: [
    { name: imageName, versions: images.map((version) => ({ version, ...extended })) },
  ],
});

/** The team's profile without one of its extensions. */
function teamWithout(removed?: string): NamespacedCloudProfile {
  const keep = (...versions: readonly string[]) => versions.filter((each) => each !== removed);
  const additions = extending(keep('1.33.1', '1.34.8'), keep('10.0.0', '10.1.2'));
  return withLimit(namespacedProfileOf('team', 'metal', additions), 20);
}

/** No Shoot uses this profile. */
const idle = namespacedProfileOf('idle', 'metal', {
  kubernetes: { versions: [{ version: '1.35.0', ...extended }] },
  machineImages: [
    { name: imageName, versions: [{ version: '11.2.1', ...extended }] },
    { ...imageOf('suse'), updateStrategy: 'major' },
  ],
});

const auto = (image: string, size = 2) => ({
  ...poolOf('auto', 'AutoInPlaceUpdate', image),
  minimum: size,
  maximum: size,
});

const shoots: readonly Shoot[] = [
  shootOf('shop', 'metal', '1.34.3', [auto('10.1.0')]),
  shootOf('batch', 'metal', '1.34.3', [
    auto('11.0.0'),
    poolOf('rolled', 'AutoRollingUpdate', '10.1.0'),
  ]),
  shootOf('pinned', 'metal', '1.36.2', [{ ...auto('11.0.0'), kubernetes: { version: '1.34.0' } }]),
  workerless(shootOf('bare', 'metal', '1.34.3', [])),
  shootOf('leaving', 'metal', '1.33.5', [auto('10.0.3', 10)]),
  namespaced(shootOf('heir', 'team', '1.34.3', [auto('10.1.0', 6)])),
  namespaced(shootOf('late', 'team', '1.33.1', [auto('10.0.0')])),
  namespaced(shootOf('early', 'team', '1.34.8', [auto('10.1.2')])),
  shootOf('stranger', 'other', '1.35.4', [auto('10.4.0', 10)]),
];

/** Each change, and the Shoots and NamespacedCloudProfiles for which Gardener refuses it. */
const cases: readonly (readonly [title: string, Profile, inTheWay: readonly string[]])[] = [
  ['remove an image version in use', metalWithout('10.1.0'), ['batch', 'heir', 'shop']],
  ['remove a Kubernetes version in use', metalWithout('1.34.3'), ['bare', 'batch', 'heir', 'shop']],
  ['remove an unused image version', metalWithout('12.0.0'), []],
  ["remove an image version of another profile's Shoot", metalWithout('10.4.0'), []],
  ["remove a Kubernetes version of another profile's Shoot", metalWithout('1.35.4'), []],
  ['remove the Kubernetes version of a pinned pool', metalWithout('1.34.0'), []],
  ['remove the image version of a Shoot in deletion', metalWithout('10.0.3'), []],
  ['remove the Kubernetes version of a Shoot in deletion', metalWithout('1.33.5'), []],
  ['remove an image version that is only extended', metalWithout('11.2.1'), ['idle']],
  ['remove a Kubernetes version that is only extended', metalWithout('1.35.0'), ['idle']],
  ['remove an extended image version in use', metalWithout('10.0.0'), ['late', 'team']],
  ['remove an unused image', metalWithout(undefined, []), []],
  ['add an image that a project defines', metalWithout(undefined, [imageOf('suse')]), ['idle']],
  ['add another image', metalWithout(undefined, [imageOf('ubuntu')]), []],
  ['lower the node limit below two Shoots', withLimit(metal, 3), ['batch', 'heir']],
  ['lower the node limit to the largest Shoot', withLimit(metal, 6), []],
  ['drop the extension of an expired image version', teamWithout('10.0.0'), ['late']],
  ['drop the extension of an expired Kubernetes version', teamWithout('1.33.1'), ['late']],
  ['drop the extension of a valid image version', teamWithout('10.1.2'), []],
  ['drop the extension of a valid Kubernetes version', teamWithout('1.34.8'), []],
  ["lower a project's node limit below a Shoot", withLimit(teamWithout(), 5), ['heir']],
  ["lower a project's node limit to its largest Shoot", withLimit(teamWithout(), 6), []],
];

/** gardenlet's finalizer keeps the Shoot in deletion. */
async function beginDeletion(garden: Garden, name: string): Promise<void> {
  const annotations = { 'confirmation.gardener.cloud/deletion': 'true' };
  await garden.client.patch(
    resources.shoots,
    { namespace: projectNamespace, name },
    { type: 'merge', body: { metadata: { annotations, finalizers: ['gardener'] } } },
  );
  outputOf(
    await garden.asMember(['delete', 'shoot', name, '-n', projectNamespace, '--wait=false']),
  );
  await garden.client.get(resources.shoots, { namespace: projectNamespace, name });
}

const sorted = (names: readonly string[]): readonly string[] => [...new Set(names)].toSorted();

/** Gardener names the objects only in its message. */
const namedIn = (refusal: string): readonly string[] =>
  [...refusal.matchAll(/(?:by|of) (?:shoot|NamespacedCloudProfile) ['"]([^'"]+)/g)].map(
    ([, name = '']) => name,
  );

function verdictOf({ allowed, errors }: CloudProfileImpact) {
  const names = errors
    .filter(({ params }) => params['namespace'] !== undefined)
    .map(({ params }) => [params['namespace'], params['shoot'] ?? params['profile']].join('/'));
  return { allowed, names: sorted(names) };
}

async function compare(
  garden: Garden,
  profile: Profile,
  inTheWay: readonly string[],
): Promise<readonly string[]> {
  const wanted = {
    allowed: inTheWay.length === 0,
    names: inTheWay.map((name) => `${projectNamespace}/${name}`),
  };
  const refusal = await refusalOfChange(garden, profile);
  const actual = { allowed: refusal === undefined, names: sorted(namedIn(refusal ?? '')) };
  const impact = await impactOf(garden, profile);
  const { code, answer } = await askPlugin(garden, profile);
  return [
    ...unless(isDeepStrictEqual(actual, wanted), `Gardener says: ${refusal ?? 'allowed'}`),
    ...unless(
      isDeepStrictEqual(verdictOf(impact), wanted),
      `cloudProfileImpact has the errors ${JSON.stringify(impact.errors)}`,
    ),
    ...unless(impact.unanswered.length === 0, `no answer for ${JSON.stringify(impact.unanswered)}`),
    ...unless(
      isDeepStrictEqual(verdictOf(answer), wanted) && code === (wanted.allowed ? 0 : 1),
      `impact -f ends with ${code}, and has the errors ${JSON.stringify(answer.errors)}`,
    ),
  ];
}

/** Holds the library and the plugin against a dry run of each change. */
export async function* refusalChecks(garden: Garden): AsyncIterable<Check> {
  // Gardener drops the expired versions of a new profile, so they expire in an update.
  await apply(garden, metalWithout(undefined, undefined, {}));
  await apply(garden, metal);
  await apply(garden, { ...metal, metadata: { name: 'other' } });
  await createNamespacedProfile(garden, teamWithout());
  await createNamespacedProfile(garden, idle);
  await settle(garden, 'settle-1');
  for (const shoot of shoots) await createShoot(garden, shoot, {});
  await beginDeletion(garden, 'leaving');
  await settle(garden, 'settle-2');

  for (const [title, profile, inTheWay] of cases) {
    yield {
      title,
      figures: inTheWay.length === 0 ? 'allowed' : `refused for ${inTheWay.join(', ')}`,
      problems: await compare(garden, profile, inTheWay),
    };
  }
}
