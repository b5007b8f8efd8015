// Every function besides `judgeShoot` that takes a profile uses only the one that the Shoot names.
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  mergeCloudProfile,
  nextMaintenance,
  planUpdatePath,
  versionChoices,
} from '../src/index.js';
import { defaultMachineImages } from '../src/internal.js';
import { cloudProfile, inPlacePool, shoot } from './builders.js';

const now = '2026-03-01T00:00:00Z';
const kubernetes = { versions: [{ version: '1.33.2' }, { version: '1.33.3' }] };
const metal = {
  ...cloudProfile([{ version: '1.0.0' }], { kubernetes }),
  metadata: { name: 'metal' },
};

const namespaced = (metadata: object) => ({
  metadata,
  spec: { parent: { kind: 'CloudProfile', name: 'metal' } },
});
const merged = (metadata: object) => mergeCloudProfile(metal, namespaced(metadata));

const shootUsing = (kind: string, name: string): Shoot => ({
  ...shoot({
    spec: { cloudProfile: { kind, name } },
    pools: [inPlacePool({ minimum: 1, maximum: 1 })],
  }),
  metadata: { name: 'demo', namespace: 'garden-dev', uid: '1' },
});
const ofMetal = shootUsing('CloudProfile', 'metal');
const ofOurs = shootUsing('NamespacedCloudProfile', 'ours');

interface Objects {
  readonly shoot: Shoot;
  readonly cloudProfile: CloudProfile;
}

/** Each returns why it gives no answer, or undefined if it gives one. */
const refusals = Object.entries<(objects: Objects) => string | undefined>({
  versionChoices: (objects) => versionChoices({ ...objects, pool: 'a' }, { now }).problem?.detail,
  planUpdatePath: (objects) =>
    planUpdatePath({ ...objects, target: { kubernetes: '1.33.3' }, now }).reasons[0]?.detail,
  defaultMachineImages: (objects) => defaultMachineImages(objects, { now }).errors[0]?.detail,
  nextMaintenance: (objects) => {
    try {
      nextMaintenance({ ...objects, now });
      return undefined;
    } catch (error) {
      if (error instanceof TypeError) return error.message;
      throw error;
    }
  },
});

describe.each(refusals)('%s', (_, findRefusal) => {
  it.each([
    ['the CloudProfile that the Shoot names', ofMetal, metal],
    ['a profile without a name', ofMetal, { ...metal, metadata: {} }],
    ['the merged profile that it names', ofOurs, merged({ name: 'ours', namespace: 'garden-dev' })],
    ['that profile from a manifest without a namespace', ofOurs, merged({ name: 'ours' })],
  ])('answers by %s', (_title, given, profile) => {
    expect(findRefusal({ shoot: given, cloudProfile: profile })).toBeUndefined();
  });

  it.each([
    [
      'a profile of another name',
      ofMetal,
      { ...metal, metadata: { name: 'aws' } },
      'CloudProfile aws',
    ],
    ['the parent alone', ofOurs, metal, 'uses NamespacedCloudProfile garden-dev/ours'],
    [
      'a parent of the same name',
      shootUsing('NamespacedCloudProfile', 'metal'),
      metal,
      'uses Namespaced',
    ],
    [
      'the profile of another project',
      ofOurs,
      merged({ name: 'ours', namespace: 'garden-x' }),
      'garden-x/ours',
    ],
    [
      'a profile that is not merged',
      ofOurs,
      namespaced({ name: 'ours' }),
      'merged with its parent',
    ],
    ['an empty spec', ofMetal, { ...metal, spec: {} }, 'lists no versions'],
    ['a promise', ofMetal, Promise.resolve(metal), 'await it first'],
  ])('gives no answer by %s', (_title, given, profile, detail) => {
    expect(findRefusal({ shoot: given, cloudProfile: profile as CloudProfile })).toContain(detail);
  });
});

it.each<[string, unknown, unknown]>([
  [
    'the parent is CloudProfile metal, not CloudProfile aws',
    { ...metal, metadata: { name: 'aws' } },
    namespaced({}),
  ],
  ['CloudProfile metal was not found', {}, namespaced({})],
  ['expected a CloudProfile, not undefined', undefined, namespaced({})],
  ['expected a NamespacedCloudProfile, not a promise', metal, Promise.resolve(namespaced({}))],
])('mergeCloudProfile throws: %s', (message, parent, own) => {
  expect(() => mergeCloudProfile(parent as never, own as never)).toThrow(TypeError);
  expect(() => mergeCloudProfile(parent as never, own as never)).toThrow(message);
});

it.each<[string, object]>([
  ['expected a Shoot, not a promise', { shoot: Promise.resolve(ofMetal) }],
  ['the Shoot has no spec', { shoot: { metadata: {} } }],
  ['the Shoot cannot be checked without it', { cloudProfile: null }],
  ['unknown option "pool"', { pool: 'a' }],
])('nextMaintenance throws: %s', (message, mistake) => {
  const request = { shoot: ofMetal, cloudProfile: metal, now, ...mistake };
  expect(() => nextMaintenance(request)).toThrow(TypeError);
  expect(() => nextMaintenance(request)).toThrow(message);
});
