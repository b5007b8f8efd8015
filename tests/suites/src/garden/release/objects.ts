import { until } from '@gardener-inplace-tests/cluster/until';
import {
  type CloudProfile,
  type CloudProfileSpec,
  type NamespacedCloudProfile,
  resources,
  type Shoot,
  type ShootWorker,
} from '@gardener-inplace/api';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { type CloudProfileImpact, cloudProfileImpact } from '@gardener-inplace/validation';
import type { Garden } from '../cluster/garden.js';
import { imageName, projectNamespace } from '../cluster/project.js';
import { plugin } from '../predictions/apply.js';
import { createProfile, inPlaceImage, poolOf, profileOf, shootOf } from '../predictions/objects.js';

export type Profile = CloudProfile | NamespacedCloudProfile;

export const expired = { expirationDate: '2020-01-01T00:00:00Z' };
export const extended = { expirationDate: '2099-01-01T00:00:00Z' };

export const namespacedProfileOf = (
  name: string,
  parent: string,
  additions: CloudProfileSpec,
): NamespacedCloudProfile => ({
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'NamespacedCloudProfile',
  metadata: { name, namespace: projectNamespace },
  spec: { parent: { kind: 'CloudProfile', name: parent }, ...additions },
});

/** Makes the Shoot's profile name mean a NamespacedCloudProfile. */
export const namespaced = (shoot: Shoot): Shoot => ({
  ...shoot,
  spec: {
    ...shoot.spec,
    cloudProfile: { kind: 'NamespacedCloudProfile', name: shoot.spec.cloudProfile?.name ?? '' },
  },
});

/** Drops the fields that a Shoot without pools must not have. */
export function workerless(shoot: Shoot): Shoot {
  const { credentialsBindingName: _, networking: __, ...spec } = shoot.spec;
  return { ...shoot, spec };
}

/** Turns on automatic updates for the listed kinds of versions, and turns off the others. */
export function withAutoUpdate(shoot: Shoot, kinds: readonly ('kubernetes' | 'image')[]): Shoot {
  const autoUpdate = {
    kubernetesVersion: kinds.includes('kubernetes'),
    machineImageVersion: kinds.includes('image'),
  };
  const maintenance = { ...shoot.spec.maintenance, autoUpdate };
  return { ...shoot, spec: { ...shoot.spec, maintenance } };
}

export const auto = (image: string): ShootWorker => poolOf('auto', 'AutoInPlaceUpdate', image);
export const manual = (image: string): ShootWorker =>
  poolOf('manual', 'ManualInPlaceUpdate', image);
export const rolled = (image: string): ShootWorker => poolOf('rolled', 'AutoRollingUpdate', image);

/** The server's message if it refuses a write, and undefined if it accepts the write. */
export const refusalOf = (write: Promise<unknown>): Promise<string | undefined> =>
  write.then(
    () => undefined,
    (error: unknown) => {
      if (isKubeError(error) && [400, 403, 422].includes(error.code)) return error.message;
      throw error;
    },
  );

/** Applies a manifest. A new attempt follows until the admission plugins know what it refers to. */
export async function apply(garden: Garden, manifest: Profile | Shoot): Promise<void> {
  const title = `${manifest.kind} ${manifest.metadata?.name}`;
  let refusal = '';
  const isAccepted = async (): Promise<boolean> => {
    const { code, stderr } = await garden.asAdministrator(['apply', '-f', '-'], manifest);
    refusal = stderr;
    return code === 0;
  };
  await until(title, isAccepted, { seconds: 60 }).catch((cause: unknown) => {
    throw new Error(`${title} is refused: ${refusal}`, { cause });
  });
}

const resourceOf = ({ kind }: Profile) =>
  kind === 'CloudProfile' ? resources.cloudProfiles : resources.namespacedCloudProfiles;

const referenceTo = ({ kind, metadata }: Profile) => ({
  name: metadata?.name ?? '',
  ...(kind === 'NamespacedCloudProfile' && { namespace: projectNamespace }),
});

const stored = ({ client }: Garden, profile: Profile): Promise<Profile> =>
  client.get<Profile>(resourceOf(profile), referenceTo(profile));

/** The server's message if it refuses to replace the spec of the stored profile, in a dry run. */
export const refusalOfChange = (
  { client }: Garden,
  profile: Profile,
): Promise<string | undefined> =>
  refusalOf(
    client.patch(
      resourceOf(profile),
      referenceTo(profile),
      { type: 'json', body: [{ op: 'replace', path: '/spec', value: profile.spec }] },
      { dryRun: true },
    ),
  );

/** Resolves when Gardener has merged the profile with its parent. */
export async function createNamespacedProfile(
  garden: Garden,
  profile: NamespacedCloudProfile,
): Promise<void> {
  await apply(garden, profile);
  await until(`the status of ${profile.metadata?.name}`, async () => {
    const { status } = (await stored(garden, profile)) as NamespacedCloudProfile;
    return status?.observedGeneration !== undefined;
  });
}

/** Resolves when a NamespacedCloudProfile has as many image versions as its changed parent. */
export async function untilMerged(
  { client }: Garden,
  name: string,
  parent: CloudProfile,
): Promise<void> {
  const countIn = (spec: CloudProfileSpec | undefined) =>
    spec?.machineImages?.[0]?.versions?.length;
  await until(`the merge of the release into ${name}`, async () => {
    const { status } = await client.get<NamespacedCloudProfile>(resources.namespacedCloudProfiles, {
      namespace: projectNamespace,
      name,
    });
    return countIn(status?.cloudProfileSpec) === countIn(parent.spec);
  });
}

/**
 * Resolves when the admission plugins and gardener-controller-manager have seen all earlier writes
 * of profiles and Shoots. Their caches follow each kind in order, so it creates one object of each
 * kind, and waits for these to take effect. It fails if the plugin ResourceReferenceManager is off.
 */
export async function settle(garden: Garden, name: string): Promise<void> {
  const offering = (...versions: readonly string[]): CloudProfile =>
    profileOf(name, {
      kubernetes: { versions: versions.map((version) => ({ version })) },
      machineImages: [{ name: imageName, versions: [inPlaceImage('1.0.0', undefined)] }],
    });
  await createProfile(garden, offering('1.35.0', '1.35.4'));
  await createNamespacedProfile(garden, namespacedProfileOf(name, name, {}));
  const shoot = shootOf(name, name, '1.35.0', [auto('1.0.0')]);
  await apply(garden, namespaced(shoot));
  await until(`the refusal to remove the version of ${name}`, async () => {
    const refusal = await refusalOfChange(garden, offering('1.35.4'));
    return refusal?.includes(`${projectNamespace}/${name}`) === true;
  });
}

/** What `cloudProfileImpact` says of a manifest, given all that the garden stores. */
export async function impactOf(garden: Garden, cloudProfile: Profile): Promise<CloudProfileImpact> {
  const { client } = garden;
  const parentName = (cloudProfile as NamespacedCloudProfile).spec?.parent?.name;
  const change = {
    old: await stored(garden, cloudProfile),
    cloudProfile,
    ...(parentName !== undefined && {
      parent: await client.get(resources.cloudProfiles, { name: parentName }),
    }),
    namespacedProfiles: (await client.list(resources.namespacedCloudProfiles)).items,
    shoots: (await client.list(resources.shoots)).items,
  };
  return cloudProfileImpact(change, { now: new Date() });
}

/** What `kubectl inplace impact -f` says of a manifest, with an operator's kubeconfig. */
export async function askPlugin(
  garden: Garden,
  profile: Profile,
): Promise<{ readonly code: number; readonly answer: CloudProfileImpact }> {
  const file = await garden.write('profile.json', profile);
  const kubeconfig = await garden.write('operator.kubeconfig', garden.controlPlane.kubeconfig());
  const words = ['impact', '-f', file, '-o', 'json', '--kubeconfig', kubeconfig];
  const { code, stdout, stderr } = await plugin(...words);
  if (!stdout.startsWith('{')) throw new Error(`impact gave no answer: ${stdout}${stderr}`);
  return { code, answer: JSON.parse(stdout) as CloudProfileImpact };
}
