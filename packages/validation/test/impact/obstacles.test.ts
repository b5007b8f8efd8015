// Each remedy is followed: the mended profile must let the update succeed.
import { describe, expect, it } from '@jest/globals';
import {
  february,
  imageOf,
  impactOf,
  kubernetesOf,
  poolOf,
  profileOf,
  shootOf,
} from './landscape.js';

const expiring = imageOf('1.0.0', undefined, february);
const two = imageOf('2.0.0', '1.0.0');
const mended = profileOf([expiring, two]);
const byPatch = (...versions: readonly object[]) =>
  profileOf([], { machineImages: [{ name: 'os', updateStrategy: 'patch', versions }] });
const typesOf = (...names: readonly string[]) => ({
  machineTypes: names.map((name) => ({ name, usable: name !== 'old' })),
});

function firstUpdate(cloudProfile: object) {
  return impactOf({ cloudProfile, shoots: [shootOf([poolOf('1.0.0')])] }).pools[0]?.forced[0];
}

describe('a maintenance that finds no version', () => {
  it.each<[readonly string[], string, object, object]>([
    [['noSuccessor'], 'offer a newer version', profileOf([expiring]), mended],
    [
      ['minVersionForUpdate'],
      'lower minVersionForUpdate of os 2.0.0 to 1.0.0',
      profileOf([expiring, imageOf('2.0.0', '1.5.0')]),
      mended,
    ],
    [
      ['inPlaceUpdates', 'minVersionForUpdate'],
      'set its inPlaceUpdates.supported',
      profileOf([expiring, { version: '2.0.0' }]),
      mended,
    ],
    [
      ['preview'],
      'classify it as supported',
      profileOf([expiring, { ...two, classification: 'preview' }]),
      mended,
    ],
    [
      ['preview'],
      'classify it as supported, and 1.0.0 as deprecated',
      profileOf([
        { ...expiring, classification: 'supported' },
        imageOf('1.0.1', '1.0.0', { classification: 'preview' }),
      ]),
      profileOf([
        { ...expiring, classification: 'deprecated' },
        imageOf('1.0.1', '1.0.0', { classification: 'supported' }),
      ]),
    ],
    [
      ['architecture'],
      'offer it for amd64',
      profileOf([expiring, { ...two, architectures: ['arm64'] }]),
      mended,
    ],
    [
      ['cri'],
      'add containerd to its cri',
      profileOf([expiring, { ...two, cri: [{ name: 'other' }] }]),
      mended,
    ],
    [
      ['kubeletVersionConstraint'],
      'widen its kubeletVersionConstraint',
      profileOf([expiring, { ...two, kubeletVersionConstraint: '>= 1.35' }]),
      mended,
    ],
    [['updateStrategy'], 'set the updateStrategy of os to minor', byPatch(expiring, two), mended],
    [
      ['noSuccessor'],
      'offer a newer patch or a 1.35',
      profileOf([imageOf('1.0.0')], kubernetesOf({ version: '1.34.2', ...february }, '1.36.1')),
      profileOf([imageOf('1.0.0')], kubernetesOf({ version: '1.34.2', ...february }, '1.35.2')),
    ],
    [
      ['machineType'],
      'keep large in the profile',
      profileOf([expiring, two], typesOf('small')),
      profileOf([expiring, two], { machineTypes: [{ name: 'large', usable: false }] }),
    ],
  ])('names %j, and says: %s', (codes, help, broken, repaired) => {
    const obstacles = firstUpdate(broken)?.obstacles ?? [];
    expect(obstacles.map(({ code }) => code)).toEqual(codes);
    expect(obstacles[0]?.help).toContain(help);
    expect(firstUpdate(repaired)).toMatchObject({ fails: false });
  });

  it('blames the running version if that alone no longer fits', () => {
    expect(firstUpdate(profileOf([{ version: '1.0.0' }]))?.obstacles).toMatchObject([
      { code: 'inPlaceUpdates', subject: 'os 1.0.0' },
    ]);
  });
});

describe('a retired machine type', () => {
  const onType = (name: string, type: string) =>
    poolOf('1.0.0', { name, machine: { type, image: { name: 'os', version: '1.0.0' } } });
  const shoots = [shootOf([onType('a', 'large'), onType('b', 'old'), onType('c', 'large')])];
  const retired = profileOf([expiring, two], typesOf('large'));

  it('stops the images of its pool and of the later ones', () => {
    const old = profileOf([expiring, two], typesOf('large', 'old'));
    const { pools } = impactOf({ old, cloudProfile: retired, shoots });
    expect(pools.map(({ forced: [first] }) => first?.to ?? first?.obstacles?.[0]?.subject)).toEqual(
      ['2.0.0', 'old', 'old'],
    );
    expect(pools.map(({ worse }) => worse)).toEqual([[], ['fails'], ['fails']]);
  });

  it('does not count against a later release', () => {
    const cloudProfile = profileOf([expiring, two, imageOf('2.0.1', '1.0.0')], typesOf('large'));
    const { pools } = impactOf({ old: retired, cloudProfile, shoots });
    expect(pools.flatMap(({ worse }) => worse)).toEqual([]);
  });
});

it('tells a stranded pool all that keeps it from the newest version', () => {
  const newest = imageOf('3.0.0', '2.5.0', { architectures: ['arm64'] });
  const cloudProfile = profileOf([imageOf('1.0.0'), imageOf('2.0.0', '1.5.0'), newest]);
  const [pool] = impactOf({ cloudProfile, shoots: [shootOf([poolOf('1.0.0')])] }).pools;
  expect(pool?.obstacles?.map(({ help }) => help)).toEqual([
    'offer it for amd64',
    'lower minVersionForUpdate of os 3.0.0 to 1.0.0',
  ]);
});
