import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { planUpdatePath, type PoolVersions, type UpdatePath } from '../../src/index.js';
import { imageOf, now, poolOf, profileOf, shootOf, updating } from './gardens.js';

const chain = profileOf(
  imageOf('1.0.0', '1.0.0', { kubeletVersionConstraint: '< 1.35' }),
  imageOf('2.0.0', '1.0.0'),
  imageOf('2.1.0', '1.0.0', { architectures: ['amd64'] }),
  imageOf('3.0.0', '2.0.0', { kubeletVersionConstraint: '>= 1.34' }),
);
const os = (version: string) => ({ image: { name: 'os', version } });
const plan = (shoot: Shoot, target: Partial<PoolVersions>, cloudProfile: CloudProfile = chain) =>
  planUpdatePath({ shoot, target, cloudProfile, now });
const told = ({ steps }: UpdatePath) =>
  steps.map(({ kubernetes, image }) => `${kubernetes} ${image.version}`);
const old = poolOf('a', '1.0.0');
const newer = poolOf('a', '2.0.0');

describe('a path for a Shoot', () => {
  it.each([
    [
      'keeps the image if it can',
      shootOf('1.34.2', [newer]),
      { kubernetes: '1.35' },
      ['1.35.2 2.0.0'],
    ],
    [
      'changes the image once if it must',
      shootOf('1.34.2', [old]),
      { kubernetes: '1.36' },
      ['1.35.2 2.1.0', '1.36.1 2.1.0'],
    ],
    ['changes Kubernetes if it must', shootOf('1.33.4', [newer]), os('3'), ['1.34.2 3.0.0']],
    [
      'suits all in-place pools',
      shootOf('1.34.2', [old, poolOf('b', '1.0.0', {}, 'arm64')]),
      os('3'),
      ['1.34.2 2.0.0', '1.34.2 3.0.0'],
    ],
    [
      'passes over the fields of a newer Gardener',
      shootOf('1.34.2', [{ ...newer, invented: 1 }]),
      os('3'),
      ['1.34.2 3.0.0'],
    ],
  ])('%s', (_, shoot, target, expected) => {
    const path = plan(shoot, target);
    expect([told(path), path.reasons, path.warnings]).toEqual([expected, [], undefined]);
  });

  it.each([
    [
      'spec.addons',
      shootOf('1.34.2', [newer], { addons: { kubernetesDashboard: { enabled: false } } }),
    ],
    [
      'spec.provider.workers[1].machine.image',
      shootOf('1.34.2', [newer, poolOf('b', '1.0.0', { updateStrategy: 'AutoRollingUpdate' })]),
    ],
    ['spec.provider.workers[0]', shootOf('1.34.2', [newer], {}, updating('a'))],
  ])(
    'names %s if that must change first, beside the steps that are allowed then',
    (field, shoot) => {
      const path = plan(shoot, { kubernetes: '1.36' });
      expect([path.possible, told(path), path.reasons[0]?.field]).toEqual([
        false,
        ['1.35.2 2.0.0', '1.36.1 2.0.0'],
        field,
      ]);
    },
  );

  it('names the control plane where a pool with a version of its own would pass it', () => {
    const { possible, steps } = plan(
      shootOf('1.34.2', [{ ...newer, kubernetes: { version: '1.33.4' } }]),
      { kubernetes: '1.35' },
    );
    expect([possible, steps.map(({ controlPlane }) => controlPlane)]).toEqual([
      true,
      [undefined, '1.35.2'],
    ]);
  });

  it('reports a missing image as a whole, and invents no empty one', () => {
    // The server fills in no image for the unmanaged machines of a self-hosted Shoot.
    const unmanaged = { ...old, controlPlane: {}, machine: { type: 'amd64' } };
    const { reasons } = plan(shootOf('1.34.2', [unmanaged]), { kubernetes: '1.35' });
    expect(reasons.find(({ rule }) => rule === 'V-SHOOT-35')?.field).toBe(
      'spec.provider.workers[0].machine.image',
    );
  });

  it('says which version it assumes for a manifest', () => {
    expect(plan(shootOf('1.34', [newer]), os('3')).warnings).toEqual([
      expect.stringContaining('assumed to run 1.34.2'),
    ]);
  });

  it.each([
    [{ pool: 'c', now }, 'has no pool "c"'],
    [{ now }, 'run different versions'],
    [{ pool: 'a', now: undefined as never }, 'now'],
  ])('is a TypeError with %j', (rest, message) => {
    const shoot = shootOf('1.34.2', [old, poolOf('b', '2.0.0')]);
    expect(() => planUpdatePath({ shoot, target: os('3'), cloudProfile: chain, ...rest })).toThrow(
      message,
    );
  });
});

describe('a short image version', () => {
  const twins = (more: object) =>
    profileOf(
      imageOf('2.1.0', undefined, { classification: 'supported' }),
      imageOf('2.1.0-inplace', '1.0.0', more),
    );

  it.each([{}, { classification: 'preview' }])(
    'means the twin that can be updated in place, with or without a Shoot: %j',
    (more) => {
      const bare = planUpdatePath({
        current: { kubernetes: '1.34.2', ...os('1.0.0') },
        target: os('2.1'),
        cloudProfile: twins(more),
        now,
      });
      expect([told(bare), bare.warnings]).toEqual([
        ['1.34.2 2.1.0-inplace'],
        [expect.stringContaining('not checked: architecture')],
      ]);
      expect(told(plan(shootOf('1.34.2', [old]), os('2.1'), twins(more)))).toEqual([
        '1.34.2 2.1.0-inplace',
      ]);
    },
  );
});

describe('the beginning of the version that a pool runs', () => {
  const expired = imageOf('2.0.0', '1.0.0', { expirationDate: '2026-01-01T00:00:00Z' });

  it.each([
    [
      'leads forward where the server would go back',
      [expired, imageOf('2.2.0', '1.0.0', { classification: 'deprecated' })],
      ['1.34.2 2.2.0'],
    ],
    ['does not lead to its twin', [imageOf('2.1.0', '1.0.0')], []],
    ['does not lead to a preview', [imageOf('2.2.0', '1.0.0', { classification: 'preview' })], []],
  ])('%s', (_, images, expected) => {
    expect(
      told(plan(shootOf('1.34.2', [poolOf('a', '2.1.0-inplace')]), os('2'), profileOf(...images))),
    ).toEqual(expected);
  });
});
