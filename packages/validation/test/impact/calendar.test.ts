import { describe, expect, it } from '@jest/globals';
import {
  february,
  imageOf,
  impactOf,
  kubernetesOf,
  march,
  overriding,
  ownProfileOf,
  poolOf,
  profileOf,
  shootOf,
  summarize,
  updating,
  usingOwnProfile,
} from './landscape.js';

const one = imageOf('1.0.0');
const patch = imageOf('1.0.1', '1.0.0');
const two = imageOf('2.0.0', '1.0.0');
const three = imageOf('3.0.0', '2.0.0');
const pinned = shootOf([poolOf('1.0.0')]);
const autoUpdate = { kubernetesVersion: true, machineImageVersion: true };
const updatesItself = { maintenance: { ...pinned.spec.maintenance, autoUpdate } };
const automatic = shootOf([poolOf('1.0.0')], updatesItself);
const withRefusedOperation = {
  ...automatic,
  metadata: {
    ...automatic.metadata,
    annotations: { 'maintenance.gardener.cloud/operation': 'rotate-ca-complete' },
  },
  status: { lastOperation: { type: 'Reconcile', state: 'Succeeded' } },
};
const tonight = '01-05T22 image 1.0.0 1.0.1 drains';

describe('the updates that a change causes', () => {
  it.each<[string, object, object, object, readonly string[], readonly string[]]>([
    ['a patch of the image', profileOf([one]), profileOf([one, patch]), automatic, [tonight], []],
    ['none without automatic updates', profileOf([one]), profileOf([one, patch]), pinned, [], []],
    [
      'a promoted preview',
      profileOf([one, { ...patch, classification: 'preview' }]),
      profileOf([one, patch]),
      automatic,
      [tonight],
      [],
    ],
    [
      'a patch of Kubernetes, and not the update that was due anyway',
      profileOf([one, patch], kubernetesOf('1.34.2')),
      profileOf([one, patch], kubernetesOf('1.34.2', '1.34.3')),
      automatic,
      ['01-05T22 kubernetes 1.34.2 1.34.3'],
      [],
    ],
    [
      'a postponed expiry',
      profileOf([{ ...one, ...february }, two]),
      profileOf([{ ...one, ...march }, two]),
      pinned,
      ['03-01T22 image 1.0.0 2.0.0 drains'],
      [],
    ],
    [
      'both tries of a busy pool',
      profileOf([one]),
      profileOf([one, patch]),
      { ...automatic, ...updating('a') },
      ['01-05T22 image 1.0.0 1.0.1 fails', '01-06T22 image 1.0.0 1.0.1 drains'],
      [],
    ],
    [
      "an update that fails by the Shoot's own fault",
      profileOf([one]),
      profileOf([one, patch]),
      withRefusedOperation,
      ['01-05T22 image 1.0.0 1.0.1 fails'],
      [],
    ],
    [
      'an automatic update that the profile itself blocks',
      profileOf([{ ...one, kubeletVersionConstraint: '<= 1.34.2' }], kubernetesOf('1.34.2')),
      profileOf(
        [{ ...one, kubeletVersionConstraint: '<= 1.34.2' }],
        kubernetesOf('1.34.2', '1.34.3'),
      ),
      automatic,
      ['01-05T22 kubernetes 1.34.2 1.34.3 fails'],
      ['fails'],
    ],
    [
      'a failure that comes earlier',
      profileOf([{ ...one, ...march }]),
      profileOf([{ ...one, ...february }]),
      pinned,
      ['02-01T22 image 1.0.0 none fails'],
      ['sooner', 'fails'],
    ],
    [
      'a failure that comes later',
      profileOf([{ ...one, ...february }]),
      profileOf([{ ...one, ...march }]),
      pinned,
      ['03-01T22 image 1.0.0 none fails'],
      [],
    ],
  ])('are %s', (_title, old, cloudProfile, shoot, updates, worse) => {
    const [pool] = impactOf({ old, cloudProfile, shoots: [shoot] }).pools;
    expect(pool?.updates.map(summarize)).toEqual(updates);
    expect(pool?.worse).toEqual(worse);
  });

  it('come with the size and the strategy of the pool', () => {
    const pool = poolOf('1.0.0', { maximum: 7, updateStrategy: 'ManualInPlaceUpdate' });
    const { pools } = impactOf({ cloudProfile: profileOf([one]), shoots: [shootOf([pool])] });
    expect(pools).toMatchObject([
      { size: { minimum: 2, maximum: 7 }, updateStrategy: 'ManualInPlaceUpdate' },
    ]);
  });

  it('include those of a control plane that no pool follows', () => {
    const change = {
      old: profileOf([one], kubernetesOf('1.34.2')),
      cloudProfile: profileOf([one], kubernetesOf({ version: '1.34.2', ...february })),
      shoots: [shootOf([]), pinned],
    };
    expect(impactOf(change).controlPlanes).toMatchObject([
      { kubernetes: '1.34.2', worse: ['forced', 'fails'], updates: [{ fails: true }] },
    ]);
  });
});

describe('objects that change together with the profile', () => {
  it('are compared with their earlier form', () => {
    const change = {
      old: profileOf([one]),
      cloudProfile: profileOf([one, two, imageOf('3.0.0', '2.5.0')]),
      shoots: [shootOf([poolOf('2.0.0')])],
      oldShoots: [pinned],
    };
    expect(impactOf(change).pools).toMatchObject([
      { before: { reach: 'current' }, reach: 'stranded', worse: ['stranded'] },
    ]);
  });

  it('include a NamespacedCloudProfile', () => {
    const { pools } = impactOf({
      cloudProfile: profileOf([{ ...one, ...february }, two]),
      oldNamespacedProfiles: [ownProfileOf(overriding('1.0.0', march))],
      namespacedProfiles: [ownProfileOf()],
      shoots: [shootOf([poolOf('1.0.0')], usingOwnProfile)],
    });
    expect(pools[0]?.worse).toEqual(['sooner']);
  });
});

it('keeps the order of the Shoots, and the overrides of each project', () => {
  const dates = [march, february, march];
  const namespacedProfiles = dates.map((date, index) =>
    ownProfileOf(overriding('1.0.0', date), { namespace: `p${index}` }),
  );
  const shoots = [0, 1, 2, 1].map((index) =>
    shootOf([poolOf('1.0.0')], usingOwnProfile, {
      metadata: { name: 'a', namespace: `p${index}` },
    }),
  );
  const cloudProfile = profileOf([one, two]);
  const { pools } = impactOf({ cloudProfile, namespacedProfiles, shoots: [...shoots, pinned] });
  const months = pools.map(({ forced }) => forced[0]?.window.begin.slice(5, 7));
  expect(months).toEqual(['03', '02', '03', '02', undefined]);
});

describe('what an answer does not know', () => {
  const cloudProfile = profileOf([one, two, three]);
  const withoutVersion = poolOf('', { machine: { type: 'large', image: { name: 'os' } } });
  const manifest = (workers: readonly object[], spec?: object) =>
    shootOf(workers, spec, { metadata: { name: 'shop', namespace: 'garden-dev' } });

  it.each<[string, object, object | undefined, true | undefined]>([
    ['nothing, if all versions are stated', manifest([poolOf('1.0.0')]), undefined, undefined],
    ['an open image version', manifest([withoutVersion]), undefined, true],
    [
      'an open Kubernetes patch',
      manifest([poolOf('1.0.0')], { kubernetes: { version: '1.34' } }),
      undefined,
      true,
    ],
    ['a version that was open before', pinned, manifest([withoutVersion]), true],
  ])('is %s', (_title, shoot, old, isAssumed) => {
    const { pools } = impactOf({ cloudProfile, shoots: [shoot], oldShoots: old ? [old] : [] });
    expect(pools.map((pool) => pool.isAssumed)).toEqual([isAssumed]);
  });

  it('includes providerConfig', () => {
    const codesOf = (profile: object) =>
      impactOf({ cloudProfile: profile, shoots: [] }).unchecked.map(({ code }) => code);
    expect(codesOf(profileOf([one], { providerConfig: {} }))).toEqual(['providerConfig']);
    expect(codesOf(cloudProfile)).toEqual([]);
  });

  it.each([
    ['includes the hour of an update without a window', undefined, true, ['timeWindow']],
    ['is not a window that no update needs', undefined, false, []],
    ['is not a stated window', { begin: '220000+0000', end: '230000+0000' }, true, []],
  ])('%s', (_title, timeWindow, machineImageVersion, codes) => {
    const maintenance = {
      timeWindow,
      autoUpdate: { kubernetesVersion: false, machineImageVersion },
    };
    const { unchecked } = impactOf({
      old: profileOf([one]),
      cloudProfile: profileOf([one, imageOf('1.0.1', '1.0.0')]),
      shoots: [manifest([poolOf('1.0.0')], { maintenance })],
    });
    expect(unchecked.map(({ code }) => code)).toEqual(codes);
  });

  it('is not the image of a self-hosted Shoot on unmanaged machines', () => {
    const shoots = [shootOf([{ ...withoutVersion, controlPlane: {}, minimum: 1, maximum: 1 }])];
    expect(impactOf({ old: cloudProfile, cloudProfile: profileOf([one]), shoots })).toMatchObject({
      allowed: true,
      unanswered: [],
      pools: [{ worse: [] }],
    });
  });
});
