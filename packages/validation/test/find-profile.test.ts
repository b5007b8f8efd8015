import { describe, expect, it } from '@jest/globals';
import type { CloudProfile, NamespacedCloudProfile, Shoot } from '@gardener-inplace/api';
import { findCloudProfile, mergeCloudProfile } from '../src/index.js';

const versions = { kubernetes: { versions: [{ version: '1.35.4' }] } };
const parent: CloudProfile = { kind: 'CloudProfile', metadata: { name: 'metal' }, spec: versions };
const manifestIn = (namespace?: string): NamespacedCloudProfile => ({
  kind: 'NamespacedCloudProfile',
  metadata: { name: 'metal', ...(namespace && { namespace }) },
  spec: { parent: { kind: 'CloudProfile', name: 'metal' } },
});
const storedIn = (namespace?: string): NamespacedCloudProfile => ({
  ...manifestIn(namespace),
  status: { cloudProfileSpec: versions },
});
const shootWith = (spec: object, namespace = 'garden-a') =>
  ({ metadata: { name: 'demo', namespace }, spec }) as Shoot;

const named = { cloudProfile: { name: 'metal' } };
const namesOwn = { cloudProfile: { kind: 'NamespacedCloudProfile', name: 'metal' } };
const inA = storedIn('garden-a');
const inB = storedIn('garden-b');
const anywhere = storedIn();
const { kind: _kind, ...listItem } = inA;

describe('findCloudProfile', () => {
  it.each([
    ['a CloudProfile', shootWith(named), [inA, parent], parent],
    ['one by the older field', shootWith({ cloudProfileName: 'metal' }), [parent], parent],
    ["the project's own profile", shootWith(namesOwn), [parent, anywhere, inB, inA], inA],
    ['an item of a list, which has no kind', shootWith(namesOwn), [parent, listItem], listItem],
    ['a profile without a namespace', shootWith(namesOwn), [inB, anywhere], anywhere],
    ['the only profile for a Shoot without a namespace', shootWith(namesOwn, ''), [inB], inB],
    ['none of two that fit', shootWith(namesOwn, ''), [inA, inB], undefined],
    ['no profile of another project', shootWith(namesOwn), [parent, inB], undefined],
    ['no profile of the other kind', shootWith(named), [inA], undefined],
    ['no profile for a Shoot that names none', shootWith({}), [{ spec: versions }], undefined],
  ])('finds %s', (_title, shoot, profiles, expected) => {
    expect(findCloudProfile(shoot, profiles)).toBe(expected);
  });

  it('merges a manifest with its parent, or else leaves it for the judge to refuse', () => {
    const manifest = manifestIn('garden-a');
    const merged = mergeCloudProfile(parent, manifest);
    expect(findCloudProfile(shootWith(namesOwn), [manifest, parent])).toEqual(merged);
    expect(findCloudProfile(shootWith(namesOwn), [manifest])).toBe(manifest);
  });

  it('asks a function only for what it needs', () => {
    const asked: unknown[] = [];
    const found = findCloudProfile(shootWith(namesOwn), (reference) => {
      asked.push(reference);
      return inA;
    });
    expect(found).toBe(inA);
    expect(asked).toEqual([
      { kind: 'NamespacedCloudProfile', name: 'metal', namespace: 'garden-a' },
    ]);
  });

  it.each([
    ['a Map', shootWith(named), new Map([['metal', parent]]), /must be an array/],
    ['a list object', shootWith(named), { items: [parent] }, /must be an array/],
    ['a profile in place of the Shoot', parent, [parent], /Shoot/],
  ])('throws for %s', (_title, shoot, profiles, message) => {
    expect(() => findCloudProfile(shoot as Shoot, profiles as [])).toThrow(message);
  });
});
