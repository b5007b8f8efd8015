// Seeded CloudProfiles with several architectures and `-inplace` twins, and Shoots that a server
// would have stored.
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import fc from 'fast-check';
import { mapPools, withValueAt } from '../../src/defaulting/edits.js';
import { judgeShoot, type PoolVersions } from '../../src/index.js';

export const now = '2027-01-04T12:00:00Z';
export const kubernetesVersions = ['1.33.4', '1.34.2', '1.35.2', '1.36.1'];
const gvisor = { name: 'containerd', containerRuntimes: [{ type: 'gvisor' }] };

export const imageOf = (version: string, minVersionForUpdate?: string, more: object = {}) => ({
  version,
  architectures: ['amd64', 'arm64'],
  cri: [gvisor],
  ...(minVersionForUpdate && { inPlaceUpdates: { supported: true, minVersionForUpdate } }),
  ...more,
});

export const profileOf = (...versions: readonly object[]): CloudProfile =>
  ({
    spec: {
      type: 'metal',
      kubernetes: { versions: kubernetesVersions.map((version) => ({ version })) },
      machineImages: [{ name: 'os', versions }],
      machineTypes: ['amd64', 'arm64'].map((name) => ({
        name,
        architecture: name,
        cpu: '32',
        gpu: '0',
        memory: '256Gi',
      })),
    },
  }) as CloudProfile;

export const poolOf = (name: string, version: string, more: object = {}, type = 'amd64') => ({
  name,
  minimum: 1,
  maximum: 1,
  updateStrategy: 'AutoInPlaceUpdate',
  machine: { type, architecture: type, image: { name: 'os', version } },
  ...more,
});

export const shootOf = (
  version: string,
  workers: readonly object[],
  spec: object = {},
  status: object = {},
): Shoot =>
  ({
    metadata: { name: 'shop', uid: '1' },
    spec: { region: 'one', kubernetes: { version }, provider: { type: 'metal', workers }, ...spec },
    status,
  }) as Shoot;

export const updating = (pool: string) => ({
  inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: [pool] } },
});

/** The Shoot with pool `a` at these versions. The control plane follows as far as it must. */
export function withVersions(shoot: Shoot, { kubernetes, image }: PoolVersions): unknown {
  const isPinned = shoot.spec.provider.workers?.[0]?.kubernetes?.version !== undefined;
  const edited = mapPools(shoot, (pool, index) =>
    index > 0
      ? pool
      : withValueAt(
          { ...pool, ...(isPinned && { kubernetes: { version: kubernetes } }) },
          ['machine', 'image'],
          image,
        ),
  );
  return isPinned && kubernetes < shoot.spec.kubernetes.version!
    ? edited
    : withValueAt(edited, ['spec', 'kubernetes', 'version'], kubernetes);
}

const rarely = (weight: number, ...parts: readonly object[]): fc.Arbitrary<object> =>
  fc.oneof({ weight, arbitrary: fc.constant({}) }, fc.constantFrom(...parts));

const release = (major: number) =>
  fc
    .tuple(
      fc.integer({ min: 1, max: 2 }),
      rarely(
        3,
        { architectures: ['amd64'] },
        { architectures: ['arm64'] },
        { cri: [{ name: 'containerd' }] },
      ),
      rarely(
        2,
        { kubeletVersionConstraint: major < 3 ? '< 1.35' : '>= 1.34' },
        { expirationDate: '2026-12-01T00:00:00Z' },
      ),
    )
    .map(([reach, hardware, more]) => [
      imageOf(`${major}.0.0`),
      imageOf(`${major}.0.0-inplace`, `${Math.max(0, major - reach)}.0.0-inplace`, {
        ...hardware,
        ...more,
      }),
    ]);

const pool = (name: string) =>
  fc
    .tuple(
      fc.constantFrom('1.0.0-inplace', '2.0.0-inplace'),
      rarely(3, { cri: gvisor }, { updateStrategy: 'AutoRollingUpdate' }),
      rarely(3, { kubernetes: { version: '1.33.4' } }),
      fc.constantFrom('amd64', 'arm64'),
    )
    .map(([version, some, more, type]) => poolOf(name, version, { ...some, ...more }, type));

export const gardens = fc
  .record({
    cloudProfile: fc
      .tuple(...[1, 2, 3, 4].map(release))
      .map((releases) => profileOf(...releases.flat())),
    shoot: fc
      .tuple(
        fc.constantFrom('1.33.4', '1.34.2'),
        fc.oneof(fc.tuple(pool('a')), fc.tuple(pool('a'), pool('b'))),
        rarely(6, { addons: { kubernetesDashboard: { enabled: false } } }),
        rarely(6, updating('a'), updating('b')),
      )
      .map((parts) => shootOf(...parts)),
  })
  .filter(
    (garden) =>
      judgeShoot(garden, {
        now: '2026-01-01T00:00:00Z',
        featureGates: { InPlaceNodeUpdates: true },
      }).allowed,
  );
