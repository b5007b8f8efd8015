import type { Random } from '../harness/random.js';
import { listAt, objectAt, type Json } from '../validation/json.js';

export const kubernetesVersions = ['1.32.4', '1.33.2', '1.33.10', '1.34.0', '1.34.7', '1.35.1'];
export const imageVersions = [
  '1.0.0',
  '1.1',
  '1.1.3',
  '1.10.0-rc.2',
  '1.10.0-rc.10',
  '1.10.0',
  '2.0.0',
];
export const imageNames = ['gardenlinux', 'flatcar'];

/** Gardener reads the real clock, so every time is far from it. */
const [longAgo, past, future, farAway] = [2019, 2020, 2098, 2099].map(
  (year) => `${year}-01-01T00:00:00Z`,
);

const stages = (random: Random): readonly Json[] =>
  Object.entries(
    random.pick<Json>([
      { preview: future, supported: farAway },
      { unavailable: undefined, supported: future },
      { preview: undefined, supported: future },
      { preview: longAgo, supported: past, expired: future },
      { supported: undefined, deprecated: past, expired: farAway },
      { supported: longAgo, expired: past },
    ]),
  ).map(([classification, startTime]) => ({ classification, startTime }));

const lifeCycle = (random: Random): Json =>
  random.chance(0.1)
    ? { lifecycle: stages(random) }
    : {
        ...random.maybe(0.25, 'classification', () =>
          random.pick(['preview', 'supported', 'deprecated']),
        ),
        ...random.maybe(0.1, 'expirationDate', () => random.pick([past, future])),
      };

/** Whether a profile has `machineCapabilities`, and with how many architectures. */
export type Format = 'plain' | 'one architecture' | 'two architectures';

const boot = (random: Random): Json =>
  random.maybe(0.3, 'boot', () => random.pick([['bios'], ['uefi'], ['uefi', 'bios']]));

function platforms(format: Format, random: Random): Json {
  if (format === 'one architecture') {
    return random.maybe(0.5, 'capabilityFlavors', () => [boot(random)]);
  }
  const architectures = random.chance(0.92)
    ? ['amd64', 'arm64']
    : [random.pick(['amd64', 'arm64'])];
  if (format === 'plain' || random.chance(0.1)) {
    return random.maybe(0.9, 'architectures', () => architectures);
  }
  return {
    capabilityFlavors: architectures.map((name) => ({ architecture: [name], ...boot(random) })),
  };
}

const imageVersion = (version: string, format: Format, random: Random): Json => ({
  version,
  ...lifeCycle(random),
  ...platforms(format, random),
  ...random.maybe(0.8, 'cri', () => [
    {
      name: random.chance(0.01) ? 'other' : 'containerd',
      containerRuntimes: random.some([{ type: 'gvisor' }, { type: 'kata' }], 0.8),
    },
  ]),
  ...random.maybe(0.08, 'kubeletVersionConstraint', () =>
    random.pick(['>= 1.33', '< 1.35', '>= 1.32, <= 1.34', '~1.33 || ^1.34.2', '!= 1.34.x']),
  ),
  ...random.maybe(0.97, 'inPlaceUpdates', () => ({
    supported: random.chance(0.97),
    ...random.maybe(0.95, 'minVersionForUpdate', () =>
      random.pick(['1.0.0', '1.0.0', '1.0', '1.1.3']),
    ),
  })),
});

function machineType(name: string, format: Format, random: Random): Json {
  const architecture = name === 'arm' && format !== 'one architecture' ? 'arm64' : 'amd64';
  const capabilities = {
    ...(format === 'two architectures' && { architecture: [architecture] }),
    ...boot(random),
  };
  const architectureChance = name === 'arm' ? 1 : 0.5;
  return {
    name,
    cpu: random.pick(name === 'small' ? ['1', '1500m', '2', '4'] : ['3', '7', '96']),
    memory: random.pick(
      name === 'small' ? ['900Mi', '2Gi', '3Gi', '4Gi', '7680Mi'] : ['15G', '64Gi', '384Gi'],
    ),
    ...(format === 'plain' || random.chance(0.1)
      ? random.maybe(architectureChance, 'architecture', () => architecture)
      : { capabilities }),
    ...random.maybe(0.03, 'usable', () => random.chance(0.5)),
    ...random.maybe(0.05, 'storage', () => ({ class: 'standard', type: 'fast', minSize: '55Gi' })),
  };
}

const zone = (name: string, random: Random): Json => ({
  name,
  unavailableMachineTypes: random.some(['small', 'large'], 0.02),
  unavailableVolumeTypes: random.some(['standard', 'fast'], 0.03),
});

/**
 * A profile that offers most of what the Shoots ask for. It is never an excerpt: no required list
 * is empty.
 */
export const cloudProfile = (format: Format, random: Random): Json => ({
  metadata: { name: 'metal' },
  spec: {
    type: random.chance(0.003) ? 'other' : 'local',
    kubernetes: {
      versions: ['1.32.0', ...random.some(kubernetesVersions, 0.97)].map((version) => ({
        version,
        ...lifeCycle(random),
      })),
    },
    machineImages: imageNames.map((name) => ({
      name,
      versions: (random.chance(0.02) ? ['1.0.0'] : random.some(imageVersions, 0.97)).map(
        (version) => imageVersion(version, format, random),
      ),
    })),
    machineTypes: ['large', ...random.some(['small', 'arm'], 0.98)].map((name) =>
      machineType(name, format, random),
    ),
    volumeTypes: random.some(['standard', 'fast'], 0.96).map((name) => ({
      name,
      ...random.maybe(0.05, 'usable', () => random.chance(0.5)),
      ...random.maybe(0.1, 'minSize', () => random.pick(['50Gi', '55Gi'])),
    })),
    regions: [
      {
        name: random.chance(0.01) ? 'elsewhere' : 'somewhere',
        zones: random.some(['z1', 'z2'], 0.97).map((name) => zone(name, random)),
      },
    ],
    ...random.maybe(0.05, 'limits', () => ({ maxNodesTotal: 1 + random.below(3) })),
    ...(format !== 'plain' && {
      machineCapabilities: [
        {
          name: 'architecture',
          values: format === 'one architecture' ? ['amd64'] : ['amd64', 'arm64'],
        },
        { name: 'boot', values: ['uefi', 'bios'] },
      ],
    }),
  },
});

/** Overrides some versions of the parent and adds some of its own. */
export function namespacedProfile(
  parent: Json,
  namespace: unknown,
  format: Format,
  random: Random,
): Json {
  const override = (version: string): Json => ({
    version,
    ...(random.chance(0.3)
      ? { lifecycle: stages(random) }
      : { expirationDate: random.pick([past, future, future]) }),
  });
  // A project's own version gets no defaults, so it must name its CRI and, where there is a choice,
  // its architecture.
  const own = (version: string): Json => {
    const entry = imageVersion(version, format, random);
    return {
      cri: [{ name: 'containerd' }],
      ...(!entry['capabilityFlavors'] && { architectures: ['amd64'] }),
      ...entry,
    };
  };
  return {
    metadata: { name: 'project', namespace },
    spec: {
      parent: { kind: 'CloudProfile', name: 'metal' },
      kubernetes: { versions: random.some(kubernetesVersions, 0.3).map(override) },
      machineImages: random
        .some(listAt(objectAt(parent, 'spec'), 'machineImages'), 0.7)
        .map((image) => {
          const inherited = listAt(image, 'versions').map(({ version }) => version);
          const entry = (version: string): Json =>
            inherited.includes(version) && random.chance(0.8) ? override(version) : own(version);
          return { name: image['name'], versions: random.some(imageVersions, 0.3).map(entry) };
        }),
      machineTypes: random
        .some(['small', 'arm'], 0.2)
        .map((name) => machineType(name, format, random)),
      volumeTypes: random.some([{ name: 'fast' }], 0.2),
      ...random.maybe(0.2, 'limits', () => ({ maxNodesTotal: random.below(4) })),
    },
  };
}
