import { describe, expect, it } from '@jest/globals';
import { runAdmissionRules } from '../../../src/internal.js';
import {
  cloudProfile,
  imageVersion,
  machine,
  pinned,
  pool,
  shoot,
  type PoolPart,
  type ShootPart,
} from '../../builders.js';

const later = { lifecycle: [{ classification: 'supported', startTime: '2099-01-01T00:00:00Z' }] };
const gvisor = { name: 'containerd', containerRuntimes: [{ type: 'gvisor' }] };
const images = [
  { version: '1.0.0', cri: [gvisor], kubeletVersionConstraint: '< 1.36' },
  { version: '2.0.0', capabilityFlavors: [{ architecture: ['amd64'], boot: ['uefi'] }] },
  { version: '3.0.0', ...later },
];
const profile = cloudProfile(images, {
  type: 'metal',
  kubernetes: {
    versions: [
      { version: '1.32.0', expirationDate: 'soon' },
      { version: '1.33.2' },
      { version: '1.34.0', expirationDate: new Date('2020-01-01') },
      { version: '1.35.0', ...later },
      { version: '1.36.0' },
    ],
  },
  machineCapabilities: [
    { name: 'architecture', values: ['amd64', 'arm64'] },
    { name: 'boot', values: ['bios', 'uefi'] },
  ],
  machineTypes: [
    { name: 'm5.large', cpu: '2', memory: '8Gi', storage: { type: 'fast', minSize: '40Gi' } },
    { name: 'legacy', capabilities: { architecture: ['amd64'], boot: ['bios'] } },
    { name: 'retired', usable: false },
  ],
  volumeTypes: [
    { name: 'standard', minSize: '20Gi' },
    { name: 'fast' },
    { name: 'tape', usable: false },
  ],
  regions: [
    {
      name: 'north',
      zones: [
        { name: 'a' },
        { name: 'b', unavailableMachineTypes: ['legacy'], unavailableVolumeTypes: ['fast'] },
      ],
    },
    { name: 'south' },
  ],
  limits: { maxNodesTotal: 10 },
});

const build = (part: ShootPart) => shoot({ ...part, spec: { region: 'north', ...part.spec } });
const pools = (...parts: readonly PoolPart[]): ShootPart => ({
  pools: parts.map((part, index) => pool({ name: `p${index}`, ...part })),
});
const volume = (type: string, size = '50Gi') => ({ volume: { type, size } });
const reserving = (kubeReserved: object) => ({ kubernetes: { kubelet: { kubeReserved } } });
const using = (kind: string, name: string, part: ShootPart = {}): ShootPart => ({
  ...part,
  spec: { cloudProfile: { kind, name } },
});

function errorsOf(current: ShootPart, old?: ShootPart, given = profile): string {
  const request = {
    shoot: build({ ...current, annotations: { touched: 'yes' } }),
    cloudProfile: given,
  };
  return runAdmissionRules(
    old
      ? { ...request, operation: 'update', old: build(old) }
      : { ...request, operation: 'create' },
    {
      now: '2026-01-01T00:00:00Z',
    },
  )
    .map(({ rule, field, params }) =>
      [rule, field.replace('spec.provider.workers', 'pools'), params['problem']].join(' ').trim(),
    )
    .join(', ');
}

describe('a new Shoot', () => {
  it.each<[string, ShootPart, string]>([
    [
      'only what is offered',
      pools({ cri: gvisor, zones: ['a', 'b'], minimum: 10, ...volume('standard', '20Gi') }),
      '',
    ],
    ['an unlisted Kubernetes', { version: '1.33.9' }, 'V-ADM-06 spec.kubernetes.version unknown'],
    ['an expired Kubernetes', { version: '1.34.0' }, 'V-ADM-06 spec.kubernetes.version expired'],
    ['a future Kubernetes', { version: '1.35.0' }, 'V-ADM-06 spec.kubernetes.version unavailable'],
    [
      'a Kubernetes whose expiry is unreadable',
      pools(pinned('1.32.0')),
      'V-ADM-06 pools[0].kubernetes.version unreadable-expiry',
    ],
    ['a future image', pools(imageVersion('3.0.0')), 'V-ADM-05 pools[0].machine.image unavailable'],
    [
      'an unknown image on unmanaged machines',
      pools({ ...imageVersion('9.0.0'), controlPlane: {} }),
      '',
    ],
    [
      'a CRI that the image lacks',
      pools({ cri: { name: 'docker' } }),
      'V-ADM-08 pools[0].cri.name',
    ],
    [
      'an unknown machine type',
      pools(machine({ type: 'huge' })),
      'V-ADM-09 pools[0].machine.type unknown',
    ],
    [
      'an unusable machine type',
      pools(machine({ type: 'retired' })),
      'V-ADM-09 pools[0].machine.type unusable',
    ],
    [
      'the wrong architecture',
      pools(machine({ architecture: 'arm64' })),
      'V-ADM-09 pools[0].machine.type architecture',
    ],
    [
      'a machine type that a zone lacks',
      pools({ ...machine({ type: 'legacy' }), zones: ['b'] }),
      'V-ADM-09 pools[0].machine.type zone',
    ],
    [
      'an image without a flavor for the machine',
      pools(machine({ type: 'legacy', image: { name: 'gardenlinux', version: '2.0.0' } })),
      'V-ADM-10 pools[0].machine.image.version',
    ],
    ['an unknown volume type', pools(volume('floppy')), 'V-ADM-11 pools[0].volume.type unknown'],
    ['an unusable volume type', pools(volume('tape')), 'V-ADM-11 pools[0].volume.type unusable'],
    [
      'a volume type that a zone lacks',
      pools({ ...volume('fast'), zones: ['b'] }),
      'V-ADM-11 pools[0].volume.type zone',
    ],
    [
      'a volume too small for its type',
      pools(volume('standard', '19Gi')),
      'V-ADM-11 pools[0].volume.size size',
    ],
    [
      'a volume too small for the machine',
      pools(volume('fast', '39Gi')),
      'V-ADM-11 pools[0].volume.size size',
    ],
    [
      'all CPU reserved',
      pools(reserving({ cpu: '2000m', memory: '7Gi' })),
      'V-ADM-12 pools[0].kubernetes.kubelet',
    ],
    [
      'all memory reserved by the Shoot',
      { ...pools(pinned('1.33.2')), ...reserving({ memory: '8Gi' }) },
      'V-ADM-12 pools[0].kubernetes.kubelet',
    ],
    ['an unknown region', { spec: { region: 'west' } }, 'V-ADM-13 spec.region'],
    [
      'bad zones',
      pools({ zones: ['a', 'c', 'a'] }),
      'V-ADM-14 pools[0].zones[1] unknown, V-ADM-14 pools[0].zones[2] repeated',
    ],
    [
      'zones in a region without any',
      { ...pools({ zones: ['a'] }), spec: { region: 'south' } },
      'V-ADM-14 pools[0].zones[0] no-zones',
    ],
    ['too many nodes', pools({ minimum: 6 }, { minimum: 5 }), 'V-ADM-15 pools'],
    ['another provider', { spec: { provider: { type: 'aws' } } }, 'V-ADM-17 spec.provider.type'],
  ])('with %s', (_, current, expected) => {
    expect(errorsOf(current)).toBe(expected);
  });

  it('is not checked against lists that an excerpt of a profile leaves out', () => {
    const current = {
      version: '1.33.9',
      ...pools({ ...machine({ type: 'huge' }), ...volume('floppy'), zones: ['c'] }),
    };
    expect(errorsOf(current, undefined, cloudProfile(images))).toBe('');
  });
});

describe('an update', () => {
  const withdrawn = {
    version: '1.30.0',
    ...pools({
      ...machine({ type: 'huge' }),
      ...volume('floppy'),
      zones: ['c'],
      cri: { name: 'docker' },
    }),
  };
  const migrating = {
    status: { lastOperation: { type: 'Migrate', state: 'Processing' } },
  } as ShootPart;

  it.each<[string, ShootPart, ShootPart, string]>([
    ['keeps what has been withdrawn', withdrawn, withdrawn, ''],
    [
      'goes to an unlisted Kubernetes',
      {},
      { version: '1.33.9' },
      'V-ADM-06 spec.kubernetes.version unknown',
    ],
    [
      'goes to an expired Kubernetes',
      pools({}),
      { version: '1.34.0', ...pools(pinned('1.34.0')) },
      '',
    ],
    [
      'adds a pool on an expired Kubernetes',
      pools({}),
      pools({}, pinned('1.34.0')),
      'V-ADM-06 pools[1].kubernetes.version expired',
    ],
    [
      "adds a pool on the Shoot's expired Kubernetes",
      { version: '1.34.0' },
      { version: '1.34.0', ...pools(pinned('1.34.0')) },
      '',
    ],
    [
      'goes to a future image',
      pools({}),
      pools(imageVersion('3.0.0')),
      'V-ADM-05 pools[0].machine.image unavailable',
    ],
    ['outgrows the image', {}, { version: '1.36.0' }, 'V-ADM-07 pools[0].machine.image'],
    [
      'keeps a pre-release under a constraint',
      { version: '1.33.0-rc.1' },
      { version: '1.33.0-rc.1' },
      'V-ADM-07 pools[0].machine.image',
    ],
    [
      'takes the image along',
      pools({}),
      { version: '1.36.0', ...pools(imageVersion('2.0.0')) },
      '',
    ],
    ['leaves the pool behind', pools({}), { version: '1.36.0', ...pools(pinned('1.33.2')) }, ''],
    [
      'loses a runtime',
      pools({ cri: gvisor }),
      pools({ cri: gvisor, ...imageVersion('2.0.0') }),
      'V-ADM-08 pools[0].cri.containerRuntimes[0].type',
    ],
    [
      'changes the spec in a migration',
      migrating,
      { ...migrating, version: '1.34.0' },
      'V-ADM-16 spec',
    ],
    ['only annotates in a migration', migrating, migrating, ''],
    [
      'switches to a NamespacedCloudProfile',
      using('CloudProfile', 'a'),
      using('NamespacedCloudProfile', 'b'),
      '',
    ],
    [
      'switches to another CloudProfile',
      using('CloudProfile', 'a'),
      using('CloudProfile', 'b'),
      'V-ADM-18 spec.cloudProfile unrelated',
    ],
    [
      'switches away from types in use',
      using('NamespacedCloudProfile', 'b', withdrawn),
      using('CloudProfile', 'a', withdrawn),
      'V-ADM-18 spec.cloudProfile in-use',
    ],
  ])('that %s', (_, old, current, expected) => {
    expect(errorsOf(current, old)).toBe(expected);
  });
});
