// The CloudProfile of a made-up landscape, before and after the release of an OS version.
import type { CloudProfile, MachineImageVersion } from '@gardener-inplace/api';

export const now = '2027-01-11T09:00:00Z';

export const range = <T>(length: number, make: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => make(index));

export const inDays = (days: number): string =>
  new Date(Date.parse(now) + days * 86_400_000).toISOString().replace('.000', '');

/** Six minors with six patches each, in ascending order. The two oldest minors are running out. */
export const kubernetesVersions = range(36, (index) => {
  const minor = 31 + Math.floor(index / 6);
  const patch = index % 6;
  const isSupported = patch === 5 && minor >= 33;
  return {
    version: `1.${minor}.${patch}`,
    classification: isSupported ? ('supported' as const) : ('deprecated' as const),
    ...(!isSupported && { expirationDate: inDays(10 + index * 7) }),
  };
});

/** Six majors with eight minors each, in ascending order. */
const gardenLinuxVersions = [1312, 1443, 1592, 1877, 2013, 2150].flatMap((major) =>
  range(8, (minor) => `${major}.${minor}.0`),
);

/** The versions that pools run, in ascending order. Only Garden Linux is updated in place. */
export const imageVersions = {
  // No pool runs the first version, which the release removes.
  gardenlinux: gardenLinuxVersions.slice(1),
  ubuntu: range(12, (index) => `22.4.${index}`),
  'suse-chost': range(12, (index) => `15.${4 + Math.floor(index / 4)}.${20260100 + index}`),
};

export const machineTypes = ['c', 'm', 'r', 'x', 'g'].flatMap((family, familyIndex) =>
  [5, 6, 7, 8].flatMap((generation) =>
    [2, 4, 8, 16, 32, 48, 64, 96].map((cores) => ({
      name: `${family}${generation}.${cores}`,
      cpu: String(cores),
      gpu: '0',
      memory: `${cores * 2 * (familyIndex + 1)}Gi`,
      usable: true,
      architecture: family === 'g' ? 'arm64' : 'amd64',
    })),
  ),
);

export const volumeTypes = ['standard', 'fast', 'fastest'];

export const regions = range(12, (index) => ({
  name: `region-${index}`,
  zones: ['a', 'b', 'c', 'd'].map((zone) => ({ name: `region-${index}${zone}` })),
}));

const everyMachine = { architectures: ['amd64', 'arm64'], cri: [{ name: 'containerd' }] };

/**
 * A version is reached from the middle of the major before it. The release adds a major, lets
 * another expire, brings the other dates forward, and strands most of the oldest major.
 */
function listGardenLinux(isReleased: boolean): MachineImageVersion[] {
  const versions = isReleased ? [...gardenLinuxVersions, '2290.0.0'] : gardenLinuxVersions;
  const oldestMinimum = isReleased ? 7 : 1;
  const firstWithoutExpiry = isReleased ? 32 : 24;
  const offers = versions.map((version, index): MachineImageVersion => {
    const minimum = versions[Math.max(Math.floor(index / 8) * 8 - 4, oldestMinimum)]!;
    const expires = index < firstWithoutExpiry;
    const isLastOfMajor = index % 8 === 7 || index === versions.length - 1;
    return {
      version,
      classification: !expires && isLastOfMajor ? 'supported' : 'deprecated',
      ...(expires && { expirationDate: inDays((isReleased ? 14 : 30) + index * 5) }),
      ...everyMachine,
      kubeletVersionConstraint: '>= 1.30',
      inPlaceUpdates: {
        supported: true,
        ...(index >= oldestMinimum && { minVersionForUpdate: minimum }),
      },
    };
  });
  return isReleased ? offers.slice(1) : offers;
}

const listRolledImage = (versions: readonly string[]): MachineImageVersion[] =>
  versions.map((version, index) => ({
    version,
    classification: index === versions.length - 1 ? 'supported' : 'deprecated',
    ...(index < 6 && { expirationDate: inDays(20 + index * 15) }),
    ...everyMachine,
  }));

export const profileOf = (release: 'before' | 'after'): CloudProfile => ({
  apiVersion: 'core.gardener.cloud/v1beta1',
  kind: 'CloudProfile',
  metadata: { name: 'metal' },
  spec: {
    type: 'metal',
    kubernetes: { versions: kubernetesVersions.toReversed() },
    machineImages: [
      {
        name: 'gardenlinux',
        updateStrategy: 'minor',
        versions: listGardenLinux(release === 'after').toReversed(),
      },
      ...(['ubuntu', 'suse-chost'] as const).map((name) => ({
        name,
        updateStrategy: 'patch' as const,
        versions: listRolledImage(imageVersions[name]).toReversed(),
      })),
    ],
    machineTypes,
    volumeTypes: volumeTypes.map((name) => ({ name, class: 'standard', usable: true })),
    regions,
  },
});
