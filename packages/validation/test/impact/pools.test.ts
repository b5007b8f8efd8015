import { describe, expect, it } from '@jest/globals';
import {
  february,
  imageOf,
  impactOf,
  kubernetesOf,
  march,
  overriding,
  ownProfileOf,
  past,
  poolOf,
  profileOf,
  rolled,
  shootOf,
  summarize,
  updating,
  usingOwnProfile,
} from './landscape.js';

const one = imageOf('1.0.0');
const two = imageOf('2.0.0', '1.0.0');
const three = imageOf('3.0.0', '2.0.0');
const onOne = shootOf([poolOf('1.0.0')]);
const needsNewKubelet = imageOf('2.0.0', '1.0.0', { kubeletVersionConstraint: '>= 1.35' });

describe('how an in-place pool reaches the newest image', () => {
  it.each<[string, readonly object[], object, string, readonly string[], string?]>([
    ['it runs it', [one], onOne, 'current', []],
    ['the next is a preview', [one, { ...two, classification: 'preview' }], onOne, 'current', []],
    ['the next has expired', [one, { ...two, ...past }], onOne, 'current', []],
    [
      'it runs a preview',
      [one, { ...two, classification: 'preview' }],
      shootOf([poolOf('2.0.0')]),
      'current',
      [],
    ],
    ['one update leads there', [one, two], onOne, 'direct', ['2.0.0']],
    ['it needs a version between', [one, two, three], onOne, 'steps', ['2.0.0', '3.0.0']],
    [
      'that version has expired',
      [one, { ...two, ...past }, three],
      onOne,
      'steps',
      ['2.0.0', '3.0.0'],
    ],
    ['Kubernetes must move too', [one, needsNewKubelet], onOne, 'direct', ['2.0.0']],
    [
      'only a twin is made for it',
      [one, { version: '2.0.0' }, imageOf('2.0.0-inplace', '1.0.0')],
      onOne,
      'direct',
      ['2.0.0-inplace'],
    ],
    [
      'it runs that twin',
      [{ version: '2.0.0' }, imageOf('2.0.0-inplace')],
      shootOf([poolOf('2.0.0-inplace')]),
      'current',
      [],
    ],
    [
      'its update is running',
      [one, two],
      shootOf([poolOf('1.0.0')], {}, updating('a')),
      'busy',
      ['2.0.0'],
      'pool a is being updated',
    ],
    [
      'another pool is being updated',
      [one, two],
      shootOf([poolOf('1.0.0'), poolOf('1.0.0', { name: 'b' })], {}, updating('b')),
      'direct',
      ['2.0.0'],
    ],
    [
      'that pool locks the Kubernetes version that it needs',
      [one, needsNewKubelet],
      shootOf([poolOf('1.0.0'), poolOf('1.0.0', { name: 'b' })], {}, updating('b')),
      'busy',
      ['2.0.0'],
      'pool b is being updated',
    ],
    [
      'its control plane is moving',
      [one, two],
      shootOf(
        [poolOf('1.0.0')],
        {},
        { status: { lastOperation: { type: 'Migrate', state: 'Processing' } } },
      ),
      'busy',
      ['2.0.0'],
      'another seed',
    ],
    ['a version between is missing', [one, three], onOne, 'stranded', [], 'it needs 2.0.0'],
    [
      'that pool is also busy',
      [one, three],
      shootOf([poolOf('1.0.0')], {}, updating('a')),
      'stranded',
      [],
      'it needs 2.0.0',
    ],
    [
      'the gap is further on',
      [one, two, imageOf('3.0.0', '2.5.0'), imageOf('4.0.0', '3.0.0')],
      onOne,
      'stranded',
      [],
      '3.0.0 cannot be reached in place from 2.0.0',
    ],
    [
      'the newest has no minimum',
      [one, two, imageOf('3.0.0')],
      onOne,
      'stranded',
      [],
      'no minVersionForUpdate',
    ],
    [
      'the newest is for other machines',
      [one, { ...two, architectures: ['arm64'] }],
      onOne,
      'stranded',
      [],
      'not offered for amd64',
    ],
    [
      'all versions have expired',
      [{ ...one, ...past }],
      onOne,
      'stranded',
      [],
      'neither expired nor a preview',
    ],
    [
      'its own is the highest, and has expired',
      [one, { ...two, ...past }],
      shootOf([poolOf('2.0.0')]),
      'stranded',
      [],
      '1.0.0',
    ],
  ])('if %s', (_title, versions, shoot, reach, steps, ...rest) => {
    const [reason] = rest;
    const [pool] = impactOf({ cloudProfile: profileOf(versions), shoots: [shoot] }).pools;
    expect(pool?.reach).toBe(reach);
    expect(pool?.steps?.map(({ image }) => image.version)).toEqual(steps);
    expect(pool?.reasons?.[0]?.detail).toEqual(reason && expect.stringContaining(reason));
  });

  it('says nothing about the reach of a rolled pool', () => {
    const shoots = [shootOf([poolOf('1.0.0', rolled)])];
    expect(impactOf({ cloudProfile: profileOf([one, three]), shoots }).pools).toEqual([
      {
        namespace: 'garden-dev',
        shoot: 'shop',
        pool: 'a',
        kubernetes: '1.34.2',
        image: { name: 'os', version: '1.0.0' },
        updateStrategy: 'AutoRollingUpdate',
        size: { minimum: 2, maximum: 2 },
        forced: [],
        before: { forced: [] },
        updates: [],
        worse: [],
      },
    ]);
  });

  it('gives a busy pool its own answer after an equal one that is not', () => {
    const status = { lastOperation: { type: 'Migrate', state: 'Processing' } };
    const newer = shootOf([poolOf('1.0.0')], { kubernetes: { version: '1.35.2' } });
    const shoots = [onOne, { ...onOne, ...updating('a') }, { ...onOne, status }, newer];
    const { pools } = impactOf({ cloudProfile: profileOf([one, two]), shoots });
    expect(pools.map(({ reach, steps }) => `${reach} ${steps?.[0]?.kubernetes}`)).toEqual([
      'direct 1.34.2',
      'busy 1.34.2',
      'busy 1.34.2',
      'direct 1.35.2',
    ]);
  });

  it('keeps what holds back one Shoot out of the answer for an equal pool', () => {
    const oldKubelet = imageOf('0.9.0', undefined, { kubeletVersionConstraint: '< 1.35' });
    const heldBack = shootOf([poolOf('1.0.0'), poolOf('0.9.0', { name: 'b', ...rolled })]);
    const cloudProfile = profileOf([
      oldKubelet,
      one,
      { ...needsNewKubelet, kubeletVersionConstraint: '>= 1.36' },
    ]);
    const { pools } = impactOf({ cloudProfile, shoots: [heldBack, onOne, heldBack] });
    expect(pools.flatMap(({ reach }) => reach ?? [])).toEqual(['stranded', 'steps', 'stranded']);
  });
});

describe('the updates that maintenance forces', () => {
  const expiring = { ...one, ...february };
  const automatic = {
    maintenance: {
      ...onOne.spec.maintenance,
      autoUpdate: { kubernetesVersion: false, machineImageVersion: true },
    },
  };
  const expiringKubernetes = kubernetesOf(
    { version: '1.34.2', ...february },
    { version: '1.34.3', ...march },
    '1.35.2',
  );

  it.each<[string, object, object, readonly string[]]>([
    ['none while nothing expires', profileOf([one, two]), onOne, []],
    ['one at the expiry', profileOf([expiring, two]), onOne, ['02-01T22 image 1.0.0 2.0.0 drains']],
    [
      'a second on the next day',
      profileOf([expiring, { ...two, ...february }, three]),
      onOne,
      ['02-01T22 image 1.0.0 2.0.0 drains', '02-02T22 image 2.0.0 3.0.0 drains'],
    ],
    [
      'a second at its own expiry',
      profileOf([expiring, { ...two, ...march }, three]),
      onOne,
      ['02-01T22 image 1.0.0 2.0.0 drains', '03-01T22 image 2.0.0 3.0.0 drains'],
    ],
    [
      'a failure of a stranded pool',
      profileOf([expiring, three]),
      onOne,
      ['02-01T22 image 1.0.0 none fails'],
    ],
    [
      'the update of a rolled pool in its place',
      profileOf([expiring, three]),
      shootOf([poolOf('1.0.0', rolled)]),
      ['02-01T22 image 1.0.0 3.0.0 drains'],
    ],
    [
      'no drain in a hibernated Shoot',
      profileOf([expiring, two]),
      shootOf([poolOf('1.0.0')], { hibernation: { enabled: true } }),
      ['02-01T22 image 1.0.0 2.0.0'],
    ],
    [
      'a patch, and then a minor',
      profileOf([one], expiringKubernetes),
      onOne,
      ['02-01T22 kubernetes 1.34.2 1.34.3', '03-01T22 kubernetes 1.34.3 1.35.2 drains'],
    ],
    [
      'a second try for a busy pool',
      profileOf([{ ...one, ...past }, two]),
      shootOf([poolOf('1.0.0')], {}, updating('a')),
      ['01-05T22 image 1.0.0 2.0.0 fails', '01-06T22 image 1.0.0 2.0.0 drains'],
    ],
    [
      'no automatic update by itself',
      profileOf([one, imageOf('1.1.0', '1.0.0')]),
      shootOf([poolOf('1.0.0')], automatic),
      [],
    ],
    [
      'an automatic update before a forced one',
      profileOf([one, imageOf('1.1.0', '1.0.0', march), two]),
      shootOf([poolOf('1.0.0')], automatic),
      ['01-05T22 image 1.0.0 1.1.0 drains', '03-01T22 image 1.1.0 2.0.0 drains'],
    ],
  ])('are %s', (_title, cloudProfile, shoot, expected) => {
    const [pool] = impactOf({ cloudProfile, shoots: [shoot] }).pools;
    expect(pool?.forced.map(summarize)).toEqual(expected);
  });

  it('include one that becomes possible after a failure', () => {
    const preview = { ...two, classification: 'preview', ...february };
    const cloudProfile = profileOf([{ ...one, ...past }, preview]);
    expect(impactOf({ cloudProfile, shoots: [onOne] }).pools[0]?.forced.map(summarize)).toEqual([
      '01-05T22 image 1.0.0 none fails',
      '02-01T22 image 1.0.0 2.0.0 drains',
      '02-02T22 image 2.0.0 none fails',
    ]);
  });

  it("follow the project's own expiry date, and the new parent's versions", () => {
    const old = profileOf([one]);
    const own = {
      ...ownProfileOf(overriding('1.0.0', march)),
      status: { cloudProfileSpec: old.spec },
    };
    const { pools } = impactOf({
      old,
      cloudProfile: profileOf([expiring, two]),
      namespacedProfiles: [ownProfileOf({}, { namespace: 'garden-other' }), own],
      shoots: [shootOf([poolOf('1.0.0')], usingOwnProfile), onOne],
    });
    expect(pools.map(({ forced }) => forced.map(summarize))).toEqual([
      ['03-01T22 image 1.0.0 2.0.0 drains'],
      ['02-01T22 image 1.0.0 2.0.0 drains'],
    ]);
  });
});

describe('what a change makes worse', () => {
  const expiring = { ...one, ...february };
  const lasting = { ...one, ...march };

  it.each<[string, readonly object[], readonly object[], readonly string[]]>([
    ['a release that the pool reaches', [one], [one, two], []],
    ['a release that it cannot reach', [one], [one, three], ['stranded']],
    [
      'a release for a pool that was stranded',
      [one, three],
      [one, three, imageOf('4.0.0', '3.0.0')],
      [],
    ],
    ['a bridge for such a pool', [expiring, three], [expiring, two, three], []],
    ['a release that needs a further step', [one, two], [one, two, three], ['moreSteps']],
    ['a new expiry date', [one, two], [expiring, two], ['forced']],
    ['an earlier date', [lasting, two], [expiring, two], ['sooner']],
    ['a later date', [expiring, two], [lasting, two], []],
    [
      'another target at the same date',
      [expiring, two],
      [expiring, two, imageOf('2.1.0', '1.0.0')],
      [],
    ],
    [
      'a raised minimum',
      [expiring, two],
      [expiring, imageOf('2.0.0', '1.5.0')],
      ['stranded', 'fails'],
    ],
  ])('is right for %s', (_title, before, after, worse) => {
    const change = { old: profileOf(before), cloudProfile: profileOf(after), shoots: [onOne] };
    expect(impactOf(change).pools[0]?.worse).toEqual(worse);
  });

  it('is not hidden by an error that the Shoot already has', () => {
    const shoots = [shootOf([poolOf('1.0.0'), poolOf('1.0.0', { name: 'b', minimum: 5 })])];
    const change = { old: profileOf([one, two]), cloudProfile: profileOf([one, three]), shoots };
    expect(impactOf(change).pools[0]?.worse).toEqual(['stranded']);
  });

  it('is no failure for a pool that is only busy', () => {
    const shoots = [shootOf([poolOf('1.0.0')], {}, updating('a'))];
    const change = {
      old: profileOf([one, two]),
      cloudProfile: profileOf([{ ...one, ...past }, two]),
      shoots,
    };
    expect(impactOf(change).pools[0]).toMatchObject({ reach: 'busy', worse: ['forced'] });
  });
});
