// A seeded garden whose CloudProfile is about to change.
import { createRandom, type Random } from '@gardener-inplace-tests/oracle/random';
import type { CloudProfile, NamespacedCloudProfile, Shoot } from '@gardener-inplace/api';
import { mergeCloudProfile } from '@gardener-inplace/validation';
import { imageVersions, inDays, now, profileOf, range } from './profile.js';
import { shootOf } from './shoots.js';

export interface Landscape {
  /** The first argument of `cloudProfileImpact`. */
  readonly change: {
    readonly old: CloudProfile;
    readonly cloudProfile: CloudProfile;
    readonly namespacedProfiles: readonly NamespacedCloudProfile[];
    readonly shoots: readonly Shoot[];
  };
  readonly now: string;
}

const shootsPerProject = 10;
/** Every twentieth project has a NamespacedCloudProfile. */
const projectsPerProfile = 20;
const poolCounts = [0, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 3, 3, 3, 4, 5, 8];

/** As if it came from a server: it shares no object with any other. */
const parsed = <T>(object: T): T => JSON.parse(JSON.stringify(object)) as T;

/** The project has put off the end of one old OS version, and has a machine type of its own. */
function namespacedProfileOf(
  namespace: string,
  parent: CloudProfile,
  random: Random,
): NamespacedCloudProfile {
  const version = random.pick(imageVersions.gardenlinux.slice(0, 20));
  const expirationDate = inDays(200 + random.below(200));
  const profile: NamespacedCloudProfile = {
    apiVersion: 'core.gardener.cloud/v1beta1',
    kind: 'NamespacedCloudProfile',
    metadata: { name: 'extended', namespace },
    spec: {
      parent: { kind: 'CloudProfile', name: 'metal' },
      machineImages: [{ name: 'gardenlinux', versions: [{ version, expirationDate }] }],
      machineTypes: [{ name: `${namespace}.large`, cpu: '128', gpu: '8', memory: '2Ti' }],
    },
  };
  return { ...profile, status: { cloudProfileSpec: mergeCloudProfile(parent, profile).spec! } };
}

/** Every Shoot uses the profile, directly or through a NamespacedCloudProfile. */
export function landscapeOf(shootCount: number, seed = 1): Landscape {
  const random = createRandom(seed);
  const old = profileOf('before');
  const projects = range(Math.ceil(shootCount / shootsPerProject), (index) => ({
    namespace: `garden-p${index}`,
    hasProfile: index % projectsPerProfile === 0,
  }));
  const namespacedProfiles = projects
    .filter(({ hasProfile }) => hasProfile)
    .map(({ namespace }) => parsed(namespacedProfileOf(namespace, old, random)));

  const shoots = range(shootCount, (index) => {
    const { namespace, hasProfile } = projects[Math.floor(index / shootsPerProject)]!;
    const cloudProfile = hasProfile
      ? { kind: 'NamespacedCloudProfile', name: 'extended' }
      : { kind: 'CloudProfile', name: 'metal' };
    const place = { name: `s${index}`, namespace, cloudProfile, pools: random.pick(poolCounts) };
    return parsed(shootOf(place, random));
  });

  const cloudProfile = parsed(profileOf('after'));
  return { change: { old: parsed(old), cloudProfile, namespacedProfiles, shoots }, now };
}
