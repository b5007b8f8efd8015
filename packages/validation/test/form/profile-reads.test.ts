import { describe, expect, it } from '@jest/globals';
import { versionChoices } from '../../src/index.js';
import { cloudProfile, imageVersion, inPlacePool, shoot, type ShootPart } from '../builders.js';

const options = { now: '2026-06-01T00:00:00Z', featureGates: { InPlaceNodeUpdates: true } };

/** Counts how often a form reads the first entry of each list, in a profile of some size. */
function countReads(operation: 'CREATE' | 'UPDATE', part: ShootPart, size: number) {
  const reads = { kubernetes: 0, images: 0, machineTypes: 0 };
  const listOf = <Entry extends object>(list: keyof typeof reads, make: (n: number) => Entry) => {
    const get = (entry: Entry, name: string | symbol): unknown => {
      reads[list] += 1;
      return Reflect.get(entry, name);
    };
    const entries = Array.from({ length: size }, (_, index) => make(index));
    return entries.with(0, new Proxy(make(0), { get }));
  };
  const inPlaceUpdates = { supported: true, minVersionForUpdate: '1.0.0' };
  const profile = cloudProfile([], {
    kubernetes: { versions: listOf('kubernetes', (patch) => ({ version: `1.33.${patch}` })) },
    machineImages: [
      {
        name: 'gardenlinux',
        versions: listOf('images', (minor) => ({ version: `1.${minor}.0`, inPlaceUpdates })),
      },
    ],
    machineTypes: listOf('machineTypes', (index) => ({ name: `type-${index}` })),
  });

  const request = { operation, shoot: shoot(part), pool: 'a', cloudProfile: profile };
  expect(versionChoices(request, options).images).toHaveLength(size);
  return reads;
}

describe.each(['CREATE', 'UPDATE'] as const)('a form for %s', (operation) => {
  const pool = inPlacePool(imageVersion('1.1.0'));
  const poolWithoutImage = inPlacePool({ name: 'b', machine: { type: 'type-1' } });

  it.each<[string, ShootPart]>([
    ['has all versions', { version: '1.33.1', pools: [pool] }],
    ['leaves an image to the server', { version: '1.33.1', pools: [pool, poolWithoutImage] }],
  ])('reads a large profile no more often than a small one, if the Shoot %s', (_, part) => {
    expect(countReads(operation, part, 30)).toEqual(countReads(operation, part, 3));
  });
});
