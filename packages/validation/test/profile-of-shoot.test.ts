// Which profile a Shoot is held against.
import type { CloudProfile } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  judgeShoot,
  nextMaintenance,
  planUpdatePath,
  validateShootUpdate,
  versionChoices,
} from '../src/index.js';
import { cloudProfile, inPlacePool, shoot } from './builders.js';

const now = '2026-03-01T00:00:00Z';
const offered = {
  kubernetes: {
    versions: [
      { version: '1.33.2', expirationDate: '2026-06-01T00:00:00Z' },
      { version: '1.33.3' },
    ],
  },
};
const merged: CloudProfile = {
  ...cloudProfile([{ version: '1.0.0' }], offered),
  metadata: { name: 'ours', namespace: 'garden-dev' },
};
const overrides = {
  metadata: merged.metadata,
  spec: { parent: { kind: 'CloudProfile', name: 'metal' } },
};
const listed = { ...overrides, status: { cloudProfileSpec: merged.spec } };
const stored = { kind: 'NamespacedCloudProfile', ...listed };

const spec = { cloudProfile: { kind: 'NamespacedCloudProfile', name: 'ours' } };
const at = (version: string) =>
  shoot({ version, spec, pools: [inPlacePool({ minimum: 1, maximum: 1 })] });
const old = at('1.33.2');
const judge = (version: string, profile: unknown) =>
  judgeShoot({ old, shoot: at(version), cloudProfile: profile }, { now });
const pathTo = (kubernetes: string, profile: unknown) =>
  planUpdatePath({
    shoot: old,
    target: { kubernetes },
    cloudProfile: profile as CloudProfile,
    now,
  });

const questions = Object.entries<(version: string, profile: CloudProfile) => unknown>({
  judgeShoot: judge,
  planUpdatePath: pathTo,
  validateShootUpdate: (version, profile) =>
    validateShootUpdate(old, at(version), { now, cloudProfile: profile }),
  versionChoices: (_, profile) =>
    versionChoices({ old, shoot: old, pool: 'a', cloudProfile: profile }, { now }),
  nextMaintenance: (_, profile) => nextMaintenance({ shoot: old, cloudProfile: profile, now }),
});

describe.each([
  ['as the server returns it', stored],
  ['as an item of a list, without its kind', listed],
])('a NamespacedCloudProfile %s', (_, profile) => {
  it('offers what its status lists', () => {
    expect([judge('1.33.3', profile).allowed, judge('1.33.99', profile).allowed]).toEqual([
      true,
      false,
    ]);
    expect(judge('1.33.3', profile).warnings).toBeUndefined();
  });

  it.each(questions)('is the merged profile for %s', (_name, ask) => {
    for (const version of ['1.33.3', '1.33.99']) {
      expect(ask(version, profile as CloudProfile)).toEqual(ask(version, merged));
    }
  });
});

it.each([
  ['a manifest', { kind: 'NamespacedCloudProfile', ...overrides }],
  ['a manifest without its kind', overrides],
  [
    'stored, but not merged yet',
    { ...stored, status: { cloudProfileSpec: { kubernetes: {}, machineImages: null, type: '' } } },
  ],
])(
  'a NamespacedCloudProfile that is %s allows nothing, and the error names both cures',
  (_, profile) => {
    expect(judge('1.33.3', profile)).toMatchObject({
      allowed: false,
      errors: [
        {
          field: 'cloudProfile',
          detail: expect.stringMatching(/status\.cloudProfileSpec.*mergeCloudProfile/),
        },
      ],
    });
  },
);

it.each([
  [
    { ...old, metadata: { name: 'other' } },
    'the same Shoot, but its name is other, not crazy-botany',
  ],
  [{ metadata: {} }, 'the stored Shoot, with its spec'],
])('`old` must be the same Shoot: %#', (other, expected) => {
  expect(
    judgeShoot({ old: other, shoot: old, cloudProfile: merged }, { now }).errors,
  ).toMatchObject([{ field: 'old', detail: `must be ${expected}` }]);
});

it.each([
  [
    'cloudProfile',
    Promise.resolve(merged),
    'must be a CloudProfile, not a promise: await it first',
  ],
  [
    'cloudProfile',
    { kind: 'CloudProfileList', items: [merged] },
    'must be a CloudProfile, not a list: pass one of its items',
  ],
  ['old', 'kind: Shoot', 'must be a Shoot, not text: parse it first'],
  ['old', { ...merged, kind: 'CloudProfile' }, 'must be a Shoot, not the kind "CloudProfile"'],
])('the error about a wrong %s names the member and the mistake', (field, value, detail) => {
  const { errors, refusedBy } = judgeShoot(
    { old, shoot: old, cloudProfile: merged, [field]: value },
    { now },
  );
  expect([refusedBy, errors]).toEqual(['structure', [expect.objectContaining({ field, detail })]]);
});
