import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { mergeCloudProfile, versionChoices, type VersionChoice } from '../../src/index.js';
import {
  cloudProfile,
  imageVersion,
  inPlacePool,
  pinned,
  pool,
  shoot,
  type ShootPart,
} from '../builders.js';

const options = { now: '2026-06-01T00:00:00Z' };
const expired = { expirationDate: '2026-01-01T00:00:00Z' };
const from = (minimum: string) => ({
  inPlaceUpdates: { supported: true, minVersionForUpdate: minimum },
});
const kubernetes = {
  versions: ['1.32.0', '1.33.2', '1.34.0', '1.34.3', '1.35.1', '1.37.0'].map((version) => ({
    version,
  })),
};

const choices = (part: ShootPart, versions: readonly object[], spec: object = {}) =>
  versionChoices(
    {
      operation: 'UPDATE',
      shoot: shoot({ pools: [inPlacePool()], ...part }),
      pool: 'a',
      cloudProfile: cloudProfile(versions, { kubernetes, ...spec }),
    },
    options,
  );

const codesOf = ({ reasons }: VersionChoice): string =>
  [...new Set(reasons.map(({ code }) => code))].join();
const summary = (list: readonly VersionChoice[]) =>
  list.map((choice) =>
    [choice.version, choice.current && 'current', codesOf(choice), choice.path.join('>')]
      .filter(Boolean)
      .join(' '),
  );

describe('the reason against an image version', () => {
  const pending = { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['a'] } } };
  const gvisor = { cri: { name: 'containerd', containerRuntimes: [{ type: 'gvisor' }] } };

  it.each<[string, string, ShootPart, object]>([
    ['nothing is wrong', '', {}, {}],
    [
      'the Shoot and the profile have unknown fields',
      '',
      { spec: { newer: 1 }, pools: [inPlacePool({ newer: 1 })] },
      { newer: 1 },
    ],
    [
      'the stored spec breaks another rule',
      '',
      { pools: [inPlacePool({ maxUnavailable: 0 })] },
      {},
    ],
    ['it is lower', 'DOWNGRADE', { pools: [inPlacePool(imageVersion('3.0.0'))] }, {}],
    ['it is lower, for a rolled pool', '', { pools: [pool(imageVersion('3.0.0'))] }, {}],
    [
      'it is lower and expired, for a rolled pool',
      'EXPIRED',
      { pools: [pool(imageVersion('3.0.0'))] },
      expired,
    ],
    ['it is higher and expired', '', {}, expired],
    ['it needs a later start', 'NOT_REACHABLE', {}, from('1.5.0')],
    [
      'it is announced',
      'NOT_YET_AVAILABLE',
      {},
      { lifecycle: [{ classification: 'supported', startTime: '2027-01-01T00:00:00Z' }] },
    ],
    ['it is for arm64', 'MACHINE_UNSUPPORTED', {}, { architectures: ['arm64'] }],
    ['it lacks a runtime', 'RUNTIME_MISSING', { pools: [inPlacePool(gvisor)] }, {}],
    [
      'it needs a newer kubelet',
      'KUBELET_UNSUPPORTED',
      {},
      { kubeletVersionConstraint: '>= 1.34' },
    ],
    [
      'the pool has another image',
      'OTHER_IMAGE',
      { pools: [inPlacePool({ machine: { image: { name: 'suse', version: '1.0.0' } } })] },
      {},
    ],
    ['the pool is being updated', 'UPDATE_IN_PROGRESS', { status: pending }, {}],
    ['the update is forced', '', { status: pending, operation: 'force-in-place-update' }, {}],
    ['the Shoot is being deleted', 'SHOOT_DELETING', { deletionTimestamp: options.now }, {}],
    [
      'the Shoot is moving',
      'SHOOT_MIGRATING',
      { status: { lastOperation: { type: 'Migrate', state: 'Processing' } } },
      {},
    ],
    ['the Shoot asks for an impossible operation', 'OTHER', { operation: 'rollout-workers=a' }, {}],
  ])('when %s is "%s"', (_, code, part, entry) => {
    const [choice] = choices(part, [{ version: '2.0.0', ...from('1.0.0'), ...entry }]).images;
    expect([choice?.name, choice?.allowed, choice && codesOf(choice)]).toEqual([
      'gardenlinux',
      code === '',
      code,
    ]);
  });
});

describe('the path to an image version', () => {
  it.each<[string, string, object, object]>([
    ['takes the highest of equal steps', '3.0.0>4.0.0', {}, {}],
    ['passes no preview', '2.0.0>4.0.0', {}, { classification: 'preview' }],
    ['passes no version that is refused', '2.0.0>4.0.0', {}, { architectures: ['arm64'] }],
    ['avoids an expired version', '2.0.0>4.0.0', {}, expired],
    ['takes an expired version if it must', '3.0.0>4.0.0', { classification: 'preview' }, expired],
    ['has the fewest steps', '2.0.0>4.0.0', {}, from('2.0.0')],
    ['is empty if there is none', '', { classification: 'preview' }, from('2.0.0')],
  ])('%s', (_, path, second, third) => {
    const versions = [
      { version: '4.0.0', ...from('2.0.0') },
      { version: '2.0.0', ...from('1.0.0'), ...second },
      { version: '3.0.0', ...from('1.0.0'), ...third },
    ];
    expect(choices({}, versions).images[0]?.path.join('>')).toBe(path);
  });
});

describe('Kubernetes versions', () => {
  it('of the control plane go one minor at a time', () => {
    expect(summary(choices({}, []).controlPlane)).toEqual([
      '1.32.0 DOWNGRADE',
      '1.33.2 current',
      '1.34.0',
      '1.34.3',
      '1.35.1 SKIPS_MINOR 1.34.3>1.35.1',
      '1.37.0 SKIPS_MINOR',
    ]);
  });

  it.each([
    ['an in-place pool', inPlacePool, '1.34.0 SKIPS_MINOR 1.33.2>1.34.0'],
    ['a rolled pool', pool, '1.34.0'],
  ])('of %s end at the control plane', (_, build, far) => {
    const list = choices({ version: '1.34.0', pools: [build(pinned('1.32.0'))] }, []).kubernetes;
    expect(summary(list).slice(0, 3)).toEqual(['1.32.0 current', '1.33.2', far]);
    expect(list.slice(3).map(codesOf)).toEqual(
      Array(3).fill(expect.stringContaining('VERSION_SKEW')),
    );
  });

  it('name the setting that a minor drops', () => {
    expect(
      choices({ spec: { secretBindingName: 'x' } }, []).controlPlane[2]?.reasons,
    ).toMatchObject([
      { code: 'SETTING_UNSUPPORTED', rule: 'V-SHOOT-53', field: 'spec.secretBindingName' },
    ]);
  });
});

describe('what is missing or wrong', () => {
  const named = (name: string, kind = 'CloudProfile') => ({
    ...cloudProfile([{ version: '2.0.0' }]),
    kind,
    metadata: { name },
  });
  const good = {
    operation: 'UPDATE' as const,
    shoot: shoot({ spec: { cloudProfile: { name: 'ours' } } }),
    pool: 'a',
    cloudProfile: named('ours'),
  };

  it.each<[string, string, object]>([
    ['no Shoot', 'SHOOT_UNREADABLE', { shoot: undefined }],
    [
      'a mistyped pool',
      'SHOOT_UNREADABLE',
      { shoot: shoot({ pools: [pool({ updateStrategy: 7 })] }) },
    ],
    ['an unknown pool', 'NO_POOL', { pool: 'b' }],
    ['no profile', 'NO_PROFILE', { cloudProfile: undefined }],
    ['a profile with an empty spec', 'NO_PROFILE', { cloudProfile: { spec: {} } }],
    ['a stored Shoot that is still loading', 'SHOOT_UNREADABLE', { old: undefined }],
    [
      'another stored Shoot',
      'SHOOT_UNREADABLE',
      { old: { ...shoot(), metadata: { name: 'other' } } },
    ],
    ['another profile', 'WRONG_PROFILE', { cloudProfile: named('theirs') }],
    [
      'a NamespacedCloudProfile without its parent',
      'WRONG_PROFILE',
      { cloudProfile: named('ours', 'NamespacedCloudProfile') },
    ],
  ])('%s offers nothing', (_, code, change) => {
    expect(versionChoices({ ...good, ...change }, options)).toMatchObject({
      images: [],
      kubernetes: [],
      controlPlane: [],
      problem: { code },
    });
  });

  const open = { machine: { image: { name: 'gardenlinux' } } };

  it.each<[string, ShootPart, object, string | undefined, string, number[]]>([
    [
      'an open image version',
      { pools: [inPlacePool(open)] },
      {},
      'VERSION_OPEN',
      'workers[0].machine.image.version',
      [0, 6, 6],
    ],
    [
      'an open image version of a rolled pool',
      { pools: [pool(open)] },
      {},
      undefined,
      '',
      [1, 6, 6],
    ],
    [
      'an open Kubernetes version',
      { version: '' },
      {},
      'VERSION_OPEN',
      'spec.kubernetes.version',
      [1, 0, 0],
    ],
    [
      'an open version of the pool',
      { pools: [pool(pinned(''))] },
      {},
      'VERSION_OPEN',
      'workers[0].kubernetes.version',
      [1, 0, 6],
    ],
    [
      'mistyped images',
      {},
      { machineImages: {} },
      'PROFILE_UNREADABLE',
      'spec.machineImages of',
      [0, 6, 6],
    ],
    [
      'mistyped image versions',
      {},
      { machineImages: [{ name: 'x', versions: 1 }] },
      'PROFILE_UNREADABLE',
      '[0].versions of',
      [0, 6, 6],
    ],
    [
      'mistyped Kubernetes versions',
      {},
      { kubernetes: { versions: '1.34.0' } },
      'PROFILE_UNREADABLE',
      'must be a list',
      [1, 0, 0],
    ],
    ['no images', {}, { machineImages: [] }, 'PROFILE_UNREADABLE', 'no image versions', [0, 6, 6]],
    [
      'no Kubernetes versions',
      {},
      { kubernetes: {} },
      'PROFILE_UNREADABLE',
      'no Kubernetes versions',
      [1, 0, 0],
    ],
    [
      'one mistyped version',
      {},
      { kubernetes: { versions: [7, { version: '1.34.0' }] } },
      undefined,
      '',
      [1, 1, 1],
    ],
  ])('%s leaves the other choices', (_, part, spec, code, place, lengths) => {
    const {
      problem,
      images,
      kubernetes: ofPool,
      controlPlane,
    } = choices(part, [{ version: '2.0.0', ...from('1.0.0') }], spec);
    expect([problem?.code, problem?.detail ?? '']).toEqual([code, expect.stringContaining(place)]);
    expect([images.length, ofPool.length, controlPlane.length]).toEqual(lengths);
  });

  it('is not a NamespacedCloudProfile that is merged', () => {
    const merged = mergeCloudProfile(
      named('parent') as never,
      { metadata: { name: 'ours' }, spec: {} } as never,
    );
    const ours = shoot({
      spec: { cloudProfile: { kind: 'NamespacedCloudProfile', name: 'ours' } },
    });
    expect(
      summary(versionChoices({ ...good, shoot: ours, cloudProfile: merged }, options).images),
    ).toEqual(['2.0.0']);
  });

  it('in the profile is left out: entries without a version, and repeated ones', () => {
    const versions = [{}, { version: '2.0.0' }, { version: '2.0.0' }];
    const { images, controlPlane } = choices({}, versions, { kubernetes: { versions } });
    expect([images.length, controlPlane.length]).toEqual([1, 1]);
  });

  it.each<[string, unknown, unknown]>([
    ['"cloudProfile"', { shoot: good.shoot, pool: 'a', profile: good.cloudProfile }, options],
    ['"pool"', { ...good, pool: pool() }, options],
    ['"poolName"', { shoot: good.shoot, poolName: 'a', cloudProfile: good.cloudProfile }, options],
    ['"CREATE"', { ...good, operation: 'create' }, options],
    ['"UPDATE"', { ...good, operation: 'DELETE' }, options],
    ['"operation"', { ...good, operaton: 'CREATE' }, options],
    ['"InPlaceNodeUpdates"', good, { ...options, featureGates: { InPlaceNodeUpdate: true } }],
    ['"operation"', good, { ...options, operation: 'CREATE' }],
    ['"old"', { ...good, operation: 'CREATE', old: good.shoot }, options],
    ['options.now', good, undefined],
    ['"strict"', good, { ...options, stict: true }],
  ])('in the call is a TypeError that names %s', (name, request, given) => {
    expect(() => versionChoices(request as never, given as never)).toThrow(TypeError);
    expect(() => versionChoices(request as never, given as never)).toThrow(name);
  });

  it('in the objects never throws', () => {
    const property = fc.property(fc.anything(), (value) => {
      const entry = {
        version: '2.0.0',
        inPlaceUpdates: value,
        cri: value,
        lifecycle: value,
        architectures: value,
      };
      choices({ pools: [pool({ cri: value }), value], status: value as never }, [
        entry,
        value as never,
      ]);
      choices({}, [entry, value as never], {
        kubernetes: { versions: [value] },
        machineTypes: value,
        regions: value,
      });
    });
    fc.assert(property, { numRuns: 200 });
  });
});
