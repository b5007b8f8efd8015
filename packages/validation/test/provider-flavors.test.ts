import type { CloudProfile, NamespacedCloudProfile } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  judgeShoot,
  mergeCloudProfile,
  validateCloudProfile,
  validateNamespacedCloudProfile,
} from '../src/index.js';
import { readImageCatalog } from '../src/model/cloud-profile.js';

const now = '2026-11-30T12:00:00Z';
const amd = { architecture: ['amd64'] };
const arm = { architecture: ['arm64'] };
const bios = { ...amd, boot: ['bios'] };
const uefi = { ...amd, boot: ['uefi'] };
const machineCapabilities = [
  { name: 'architecture', values: ['amd64', 'arm64'] },
  { name: 'boot', values: ['uefi', 'bios'] },
];

const os = (...versions: readonly { readonly version: string }[]) => [{ name: 'os', versions }];
const offer = (version: string, more: object = {}) => ({
  version,
  cri: [{ name: 'containerd' }],
  inPlaceUpdates: { supported: true, minVersionForUpdate: '1.0.0' },
  ...more,
});
const provided = (version: string, ...flavors: readonly object[]) => ({
  version,
  capabilityFlavors: flavors.map((capabilities) => ({ capabilities })),
});

const profile = (spec: object): CloudProfile => ({
  spec: {
    type: 'aws',
    machineCapabilities,
    kubernetes: { versions: [{ version: '1.35.4' }] },
    machineTypes: [{ name: 'old', cpu: '8', gpu: '0', memory: '32Gi', capabilities: bios }],
    machineImages: os(offer('1.0.0')),
    providerConfig: { machineImages: os(provided('1.0.0', bios, arm)) },
    ...spec,
  },
});

function shoot(version: string) {
  const machine = { type: 'old', image: { name: 'os', version } };
  const workers = [
    { name: 'a', minimum: 1, maximum: 1, updateStrategy: 'AutoInPlaceUpdate', machine },
  ];
  return { spec: { kubernetes: { version: '1.35.4' }, provider: { type: 'aws', workers } } };
}

describe.each([
  { flavor: bios, allowed: true },
  { flavor: uefi, allowed: false },
])(
  'a version whose only flavor, in providerConfig, boots with $flavor.boot',
  ({ flavor, allowed }) => {
    const update = (cloudProfile: CloudProfile, version: string) =>
      judgeShoot({ old: shoot('1.0.0'), shoot: shoot(version), cloudProfile }, { now });

    it.each(['2.0.0', '2'])(
      'decides the update of BIOS machines to %s in a CloudProfile',
      (version) => {
        const written = profile({
          machineImages: os(offer('1.0.0'), offer('2.0.0')),
          providerConfig: { machineImages: os(provided('1.0.0', bios), provided('2.0.0', flavor)) },
        });
        const before = structuredClone(written);
        expect(validateCloudProfile(written)).toEqual([]);
        expect(update(written, version).allowed).toBe(allowed);
        expect(written).toEqual(before);
      },
    );

    it('decides it in a NamespacedCloudProfile', () => {
      const spec = {
        machineImages: os(offer('2.0.0')),
        providerConfig: { machineImages: os(provided('2.0.0', flavor)) },
      };
      const namespaced = {
        spec: { parent: { kind: 'CloudProfile', name: 'aws' }, ...spec },
      } as NamespacedCloudProfile;
      expect(validateNamespacedCloudProfile({ profile: namespaced, parent: profile({}) })).toEqual(
        [],
      );
      expect(update(mergeCloudProfile(profile({}), namespaced), '2.0.0').allowed).toBe(allowed);
    });
  },
);

const listing = (...entries: readonly object[]) => ({
  providerConfig: {
    machineImages: os(...entries.map((entry) => ({ version: '1.0.0', ...entry }))),
  },
});
const regions = [{}, { architecture: 'arm64' }, { architecture: 'amd64' }];
const withUefi = { machineImages: os(offer('1.0.0', { capabilityFlavors: [uefi] })) };

it.each<[string, object, unknown]>([
  ["the provider's flavors replace those of the version", withUefi, [bios, arm]],
  ['a profile without capabilities gets none', { machineCapabilities: [] }, undefined],
  ['AWS names architectures by region', listing({ regions }), [amd, arm]],
  ['so does OpenStack', { type: 'openstack', ...listing({ regions }) }, [amd, arm]],
  [
    'GCP repeats the version',
    { type: 'gcp', ...listing({ image: 'a' }, { image: 'b', architecture: 'arm64' }) },
    [amd, arm],
  ],
  [
    'Azure adds whether networking is accelerated',
    {
      type: 'azure',
      ...listing({ urn: 'a' }, { urn: 'b', architecture: 'arm64', acceleratedNetworking: true }),
    },
    [{ ...amd, 'azure-networking': ['basic'] }, arm],
  ],
  ['architectures alone do not replace flavors', { ...withUefi, ...listing({ regions }) }, [uefi]],
  [
    'the architectures of other providers are not guessed',
    { type: 'metal', ...listing({ image: 'a' }) },
    undefined,
  ],
  [
    'a providerConfig of another shape is ignored',
    { providerConfig: { machineImages: [null, { name: 'os', versions: 1 }] } },
    undefined,
  ],
])('%s', (_title, spec, flavors) => {
  const [version] = readImageCatalog(profile(spec), { vocabulary: 'shipped' }).versions;
  expect(version?.entry['capabilityFlavors']).toEqual(flavors);
});

it.each([
  ['keeps its own flavors', withUefi, [uefi]],
  ["takes the provider's for a version that was added without any", {}, [bios, arm]],
])('a stored profile %s', (_title, spec, flavors) => {
  const [version] = readImageCatalog(
    { ...profile(spec), metadata: { uid: '1' } },
    { vocabulary: 'shipped' },
  ).versions;
  expect(version?.entry['capabilityFlavors']).toEqual(flavors);
});
