import { describe, expect, it } from '@jest/globals';
import { cloudProfileImpact, type CloudProfileChange } from '../../src/index.js';
import {
  imageOf,
  impactOf,
  kubernetesOf,
  march,
  now,
  overriding,
  ownProfileOf,
  past,
  poolOf,
  profileOf,
  shootOf,
  usingOwnProfile,
} from './landscape.js';

const one = imageOf('1.0.0');
const two = imageOf('2.0.0', '1.0.0');
const old = profileOf([one, two]);
const withoutOne = profileOf([two]);
const withoutMinor = profileOf([one, two], kubernetesOf('1.35.2', '1.36.1'));
const onOne = shootOf([poolOf('1.0.0')]);
const onTwo = shootOf([poolOf('2.0.0')]);
const deleted = { deletionTimestamp: now };
const limitedTo = (maxNodesTotal: number) => profileOf([one, two], { limits: { maxNodesTotal } });

const refusalsOf = (change: Partial<CloudProfileChange>): readonly string[] => {
  const { allowed, errors } = impactOf({ old, cloudProfile: old, shoots: [], ...change });
  expect(allowed).toBe(errors.length === 0);
  return errors.map(({ rule, params }) => [rule, params['problem']].filter(Boolean).join('/'));
};

describe('whether Gardener accepts a change of a CloudProfile', () => {
  const newer = { kubernetes: { version: '1.35.2' } };
  const withImage = profileOf([], {
    machineImages: [...old.spec.machineImages, { name: 'own', versions: [one] }],
  });
  const withStorage = (...values: readonly string[]) =>
    profileOf([one, two], {
      machineCapabilities: [
        { name: 'architecture', values: ['amd64'] },
        { name: 'storage', values },
      ],
    });
  const typeWith = (storage: string) =>
    ownProfileOf({
      machineTypes: [
        { name: 'own', cpu: '2', gpu: '0', memory: '8Gi', capabilities: { storage: [storage] } },
      ],
    });
  const lessStorage = { old: withStorage('nvme', 'scsi'), cloudProfile: withStorage('nvme') };

  it.each<[string, Partial<CloudProfileChange>, readonly string[]]>([
    ['an image version in use', { cloudProfile: withoutOne, shoots: [onOne] }, ['V-CP-12/image']],
    ['an unused one', { cloudProfile: withoutOne, shoots: [onTwo] }, []],
    [
      'one that a Shoot in deletion uses',
      { cloudProfile: withoutOne, shoots: [{ ...onOne, metadata: deleted }] },
      [],
    ],
    [
      "one that another profile's Shoot uses",
      {
        cloudProfile: withoutOne,
        shoots: [shootOf([poolOf('1.0.0')], { cloudProfile: { name: 'aws' } })],
      },
      [],
    ],
    [
      "one in use through a project's profile",
      {
        cloudProfile: withoutOne,
        namespacedProfiles: [ownProfileOf()],
        shoots: [shootOf([poolOf('1.0.0')], usingOwnProfile)],
      },
      ['V-CP-12/image'],
    ],
    [
      'the same with another parent',
      {
        cloudProfile: withoutOne,
        namespacedProfiles: [ownProfileOf({ parent: { kind: 'CloudProfile', name: 'aws' } })],
        shoots: [shootOf([poolOf('1.0.0')], usingOwnProfile)],
      },
      [],
    ],
    [
      'the Kubernetes version of a workerless Shoot',
      { cloudProfile: withoutMinor, shoots: [shootOf([])] },
      ['V-CP-12/kubernetes'],
    ],
    [
      "a pool's own Kubernetes version",
      {
        cloudProfile: withoutMinor,
        shoots: [shootOf([poolOf('1.0.0', { kubernetes: { version: '1.34.2' } })], newer)],
      },
      [],
    ],
    ['a limit below a Shoot', { cloudProfile: limitedTo(1), shoots: [onOne] }, ['V-CP-13']],
    ['a limit that just fits', { cloudProfile: limitedTo(2), shoots: [onOne] }, []],
    ['a limit that stays', { old: limitedTo(1), cloudProfile: limitedTo(1), shoots: [onOne] }, []],
    [
      'an image version that a project extends',
      { cloudProfile: withoutOne, namespacedProfiles: [ownProfileOf(overriding('1.0.0', march))] },
      ['V-CP-14/version'],
    ],
    [
      'the same in deletion',
      {
        cloudProfile: withoutOne,
        namespacedProfiles: [ownProfileOf(overriding('1.0.0', march), deleted)],
      },
      [],
    ],
    [
      'a Kubernetes version that a project extends',
      {
        cloudProfile: withoutMinor,
        namespacedProfiles: [ownProfileOf(kubernetesOf({ version: '1.34.2', ...march }))],
      },
      ['V-CP-14/kubernetes'],
    ],
    [
      'an image that a project adds to',
      { old: withImage, namespacedProfiles: [ownProfileOf(overriding('9.0.0', {}, 'own'))] },
      ['V-CP-14/image'],
    ],
    [
      'a new image that a project defines',
      {
        cloudProfile: withImage,
        namespacedProfiles: [ownProfileOf(overriding('9.0.0', {}, 'own'))],
      },
      ['V-CP-14/added'],
    ],
    [
      'a capability that a project uses',
      { ...lessStorage, namespacedProfiles: [typeWith('scsi')] },
      ['V-CP-14/capability'],
    ],
    ['another capability', { ...lessStorage, namespacedProfiles: [typeWith('nvme')] }, []],
    [
      'an invalid profile',
      { cloudProfile: profileOf([one, imageOf('2.0.0', 'soon')]) },
      ['V-CP-01'],
    ],
    [
      'a typo',
      { cloudProfile: profileOf([{ ...one, expiryDate: now }, two]) },
      ['STRUCTURE-01/unknown'],
    ],
    [
      'a field of a newer Gardener',
      {
        old: profileOf([{ ...one, novel: 1 }]),
        cloudProfile: profileOf([{ ...two, novel: 1 }, one]),
      },
      [],
    ],
  ])('is right for %s', (_title, change, expected) => {
    expect(refusalsOf(change)).toEqual(expected);
  });

  it('names the Shoot and the pool, and still gives their future', () => {
    const { errors, pools } = impactOf({ old, cloudProfile: withoutOne, shoots: [onOne] });
    expect(errors).toMatchObject([
      {
        field: 'spec.machineImages[0].versions',
        params: { namespace: 'garden-dev', shoot: 'shop', pool: 'a', version: '1.0.0' },
      },
    ]);
    expect(pools[0]?.forced).toMatchObject([{ reason: 'notOffered', to: '2.0.0' }]);
  });
});

describe('a change of a NamespacedCloudProfile', () => {
  const shoots = [shootOf([poolOf('1.0.0')], usingOwnProfile), onOne];
  const change = {
    old: ownProfileOf(overriding('1.0.0', march)),
    cloudProfile: ownProfileOf(),
    shoots,
  };

  it.each<[string, unknown, readonly string[]]>([
    [
      'drops a date that the parent has passed',
      profileOf([{ ...one, ...past }, two]),
      ['V-CP-12/image'],
    ],
    ['drops a date of a version that the parent offers', old, []],
    ['comes without its parent', undefined, ['PROFILE-02/missing']],
  ])('that %s', (_title, parent, expected) => {
    expect(refusalsOf({ ...change, parent })).toEqual(expected);
  });

  it('concerns only its own Shoots', () => {
    const elsewhere = { ...shoots[0], metadata: { name: 'shop', namespace: 'garden-other' } };
    const parent = profileOf([{ ...one, ...past }, two]);
    const { pools, unanswered } = impactOf({ ...change, parent, shoots: [...shoots, elsewhere] });
    expect(pools).toMatchObject([{ namespace: 'garden-dev', worse: ['sooner'] }]);
    expect(unanswered).toEqual([]);
  });
});

describe('a Shoot without an answer', () => {
  const withTypo = shootOf([poolOf('2.0.0', { updatestrategy: 'AutoInPlaceUpdate' })]);
  const onUnknownProfile = (version: string) => shootOf([poolOf(version)], usingOwnProfile);

  it.each<[string, unknown, string, readonly string[]]>([
    ['null', null, 'STRUCTURE-01', ['PROFILE-03']],
    ['another kind', old, 'STRUCTURE-01', ['PROFILE-03']],
    [
      'pools that are no list',
      shootOf([], { provider: { workers: 'a' } }),
      'STRUCTURE-01',
      ['PROFILE-03'],
    ],
    ['a wrong type elsewhere', shootOf([poolOf('2.0.0', { minimum: 'two' })]), 'STRUCTURE-01', []],
    [
      'a misspelt strategy',
      shootOf([poolOf('2.0.0', { updateStrategy: 'Inplace' })]),
      'V-SHOOT-01',
      [],
    ],
    ['a misspelt runtime', shootOf([poolOf('2.0.0', { cri: { name: 'cri' } })]), 'V-SHOOT-37', []],
    ['a typo in its manifest', { ...withTypo, metadata: { name: 'shop' } }, 'STRUCTURE-01', []],
    ['a version that is none', shootOf([poolOf('latest')]), 'PROFILE-04', ['PROFILE-03']],
    ['no profile', shootOf([poolOf('2.0.0')], { cloudProfile: undefined }), 'PROFILE-01', []],
    ['a missing profile', onUnknownProfile('2.0.0'), 'PROFILE-01', []],
    [
      'a missing profile and the removed version',
      onUnknownProfile('1.0.0'),
      'PROFILE-01',
      ['V-CP-12/image'],
    ],
  ])(
    'with %s gets its own error, and refuses only a removal that it may hinder',
    (_title, shoot, rule, refusals) => {
      const shoots = [onTwo, shoot, onTwo];
      const { allowed, pools, unanswered } = impactOf({ cloudProfile: old, shoots });
      expect({ allowed, pools: pools.length }).toEqual({ allowed: true, pools: 2 });
      expect(unanswered.map(({ index, errors }) => [index, errors[0]?.rule])).toEqual([[1, rule]]);
      expect(refusalsOf({ cloudProfile: withoutOne, shoots })).toEqual(refusals);
    },
  );

  it('is not a stored Shoot with a field that we do not know', () => {
    expect(impactOf({ cloudProfile: old, shoots: [withTypo] }).unanswered).toEqual([]);
  });

  it('is also one whose NamespacedCloudProfile is malformed', () => {
    const change = {
      namespacedProfiles: [ownProfileOf({ machineImages: 'os' })],
      shoots: [onUnknownProfile('2.0.0')],
    };
    const { unanswered } = impactOf({ cloudProfile: old, ...change });
    expect(unanswered[0]?.errors[0]?.detail).toContain('spec.machineImages');
    expect(refusalsOf({ cloudProfile: withoutOne, ...change })).toEqual(['PROFILE-03']);
  });
});

describe('the arguments', () => {
  const change = { old, cloudProfile: old, shoots: [onOne] };

  it.each<[string, object]>([
    ['a Shoot as the profile', { cloudProfile: onOne }],
    ['a malformed profile', { cloudProfile: profileOf([], { machineImages: 'os' }) }],
    ['an old profile that was not found', { old: undefined }],
    ['another profile as the old one', { old: { ...old, metadata: { name: 'aws' } } }],
    ['an empty old profile', { old: {} }],
    ['a malformed old profile', { old: profileOf([], { machineImages: 'os' }) }],
  ])('give a refusal and no forecast for %s', (_title, mistake) => {
    expect(impactOf({ ...change, ...mistake })).toMatchObject({ allowed: false, pools: [] });
  });

  it.each<[string, object, object, RegExp]>([
    ['no Shoots', { shoots: undefined }, { now }, /shoots/],
    ['a list object', { shoots: { items: [] } }, { now }, /Pass the items/],
    ['a Map', { shoots: new Map() }, { now }, /values\(\)/],
    ['a misspelt key', { namespacedProfile: [] }, { now }, /namespacedProfiles/],
    ['no time', {}, {}, /now/],
  ])('throw for %s', (_title, mistake, options, message) => {
    expect(() => cloudProfileImpact({ ...change, ...mistake }, options as { now: string })).toThrow(
      message,
    );
  });

  it('may be iterators, and are read anew by each call', () => {
    const cloudProfile = profileOf([one, two]);
    const reachOf = () => impactOf({ cloudProfile, shoots: [onOne].values() }).pools[0]?.reach;
    expect(reachOf()).toBe('direct');
    cloudProfile.spec.machineImages[0]!.versions = [one];
    expect(reachOf()).toBe('current');
  });
});
