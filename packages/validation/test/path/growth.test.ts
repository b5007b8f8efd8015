import * as api from '@gardener-inplace/api';
import { describe, expect, it, jest } from '@jest/globals';

let operations = 0;

jest.unstable_mockModule('@gardener-inplace/api', () => ({
  ...api,
  comparisonResult: (...args: Parameters<typeof api.comparisonResult>) => {
    operations += 1;
    return api.comparisonResult(...args);
  },
}));
const { planUpdatePath } = await import('../../src/index.js');
const { Heap } = await import('../../src/model/heap.js');
const { imageOf, now, poolOf, profileOf, shootOf } = await import('./gardens.js');

/** Builds version `major` of an image that has `count` versions. */
type Release = (major: number, count: number) => object;

const release = (major: number, oldestSource: number, more?: object): object =>
  imageOf(`${major}.0.0`, `${oldestSource}.0.0`, more);

const profiles: [string, Release, string, boolean][] = [
  ['reachable directly', (major) => release(major, 1), '1.33.4', true],
  ['chained', (major) => release(major, major - 1), '1.33.4', true],
  [
    'split by a gap',
    (major, count) => release(major, major < count / 2 ? 1 : count / 2),
    '1.33.4',
    false,
  ],
  [
    'limited to some kubelets',
    (major, count) =>
      release(major, major - 1, {
        kubeletVersionConstraint: major < count / 2 ? '< 1.36' : '>= 1.35',
      }),
    '1.36.1',
    true,
  ],
];

describe.each([
  [
    'without a Shoot',
    { current: { kubernetes: '1.33.4', image: { name: 'os', version: '1.0.0' } } },
  ],
  ['with a Shoot', { shoot: shootOf('1.33.4', [poolOf('a', '1.0.0')]) }],
])('the work for a path %s', (_, start) => {
  it.each(profiles)('is about linear in versions that are %s', (_, build, kubernetes, possible) => {
    /** Counts the comparisons of versions, and the moves that the search queues. */
    function countOperations(count: number): number {
      const versions = Array.from({ length: count }, (_, index) => build(index + 1, count));
      const target = { kubernetes, image: { name: 'os', version: `${count}.0.0` } };
      const push = jest.spyOn(Heap.prototype, 'push');
      operations = 0;
      const path = planUpdatePath({ ...start, target, cloudProfile: profileOf(...versions), now });
      operations += push.mock.calls.length;
      push.mockRestore();
      expect(path.possible).toBe(possible);
      return operations;
    }

    // Linear growth is 8, and quadratic growth is 64.
    expect(countOperations(160) / countOperations(20)).toBeLessThan(14);
  });
});
