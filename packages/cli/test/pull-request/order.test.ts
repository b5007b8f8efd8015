import { describe, expect, it } from '@jest/globals';
import { offering, own, shootOn, usesOwn, version } from '../profile-impact/objects.js';
import { withFiles } from '../shoots.js';
import { compare, type Files, jsonOf } from './branches.js';

const ten = version('10.1.0');
const eleven = version('11.0.0');
const twelve = version('12.0.0');
const shop = (image: string, spec?: object) => shootOn(image, 'garden-dev/shop', spec);
const batch = (image: string) => shootOn(image, 'garden-dev/batch');
const extending = (name: string) => ({
  ...own(),
  spec: {
    ...own().spec,
    machineImages: [
      { name: 'os', versions: [{ version: name, expirationDate: '2099-01-01T00:00:00Z' }] },
    ],
  },
});

type Step = readonly { action: string; object: string }[];

const describeStep = (step: Step): string =>
  step.map(({ action, object }) => `${action} ${object.split(/[ /]/).at(-1)}`).join(', ');

describe('a pull request that works', () => {
  it.each<[string, Files, Files, readonly string[]]>([
    [
      'in any order',
      { metal: offering(ten, eleven), shop: shop('10.1.0') },
      { metal: offering(ten, eleven, twelve), shop: shop('11.0.0') },
      [],
    ],
    [
      'with the profile first',
      { metal: offering(ten), shop: shop('10.1.0') },
      { metal: offering(ten, eleven), shop: shop('11.0.0') },
      ['apply metal', 'apply shop'],
    ],
    [
      'with the Shoot first',
      { metal: offering(ten, eleven), shop: shop('10.1.0') },
      { metal: offering(eleven), shop: shop('11.0.0') },
      ['apply shop', 'apply metal'],
    ],
    [
      'with Shoots on both sides of the profile',
      { metal: offering(ten, eleven), shop: shop('10.1.0'), batch: batch('11.0.0') },
      { metal: offering(eleven, twelve), shop: shop('11.0.0'), batch: batch('12.0.0') },
      ['apply shop', 'apply metal', 'apply batch'],
    ],
    [
      'once a Shoot is deleted',
      { metal: offering(ten, eleven), shop: shop('10.1.0'), batch: batch('11.0.0') },
      { metal: offering(eleven), batch: batch('11.0.0') },
      ['delete shop', 'apply metal'],
    ],
    [
      'with the profile before a new Shoot',
      { metal: offering(ten), batch: batch('10.1.0') },
      { metal: offering(ten, eleven), batch: batch('10.1.0'), shop: shop('11.0.0') },
      ['apply metal', 'apply shop'],
    ],
    [
      "with a project's profile before its parent",
      { metal: offering(ten, eleven), own: extending('10.1.0'), shop: shop('11.0.0', usesOwn) },
      { metal: offering(eleven), own: own(), shop: shop('11.0.0', usesOwn) },
      ['apply own', 'apply metal'],
    ],
    [
      'with the parent before the profile that gives it a version',
      { metal: offering(ten), own: own(eleven), shop: shop('11.0.0', usesOwn) },
      { metal: offering(ten, eleven), own: own(), shop: shop('11.0.0', usesOwn) },
      ['apply metal', 'apply own'],
    ],
    [
      'with the parent before the profile that takes a version over',
      { metal: offering(ten, eleven), own: own(), shop: shop('11.0.0', usesOwn) },
      { metal: offering(eleven), own: own(ten), shop: shop('11.0.0', usesOwn) },
      ['apply metal', 'apply own'],
    ],
    [
      'with the Shoot before the profile that extends its version',
      { metal: offering(ten, eleven), own: extending('10.1.0'), shop: shop('10.1.0', usesOwn) },
      {
        metal: offering(version('10.1.0', { expires: '2020-01-01T00:00:00Z' }), eleven),
        own: own(),
        shop: shop('11.0.0', usesOwn),
      },
      ['apply shop', 'apply own', 'apply metal'],
    ],
    [
      "once a project's profile is deleted",
      { metal: offering(ten, eleven), own: extending('10.1.0'), shop: shop('11.0.0', usesOwn) },
      { metal: offering(eleven), shop: shop('11.0.0') },
      ['apply shop', 'delete own', 'apply metal'],
    ],
    [
      'through a new profile of the project',
      { metal: offering(ten), shop: shop('10.1.0') },
      { metal: offering(twelve), own: own(version('13.0.0')), shop: shop('13.0.0', usesOwn) },
      ['apply own', 'apply shop', 'apply metal'],
    ],
  ])('%s', async (_, base, head, steps) => {
    const { code, order } = await jsonOf(base, head);
    expect([code, order.map(describeStep)]).toEqual([0, steps]);
  });

  it.each(['table', 'markdown'])('has its order in -o %s', async (format) => {
    const base = { metal: offering(ten), shop: shop('10.1.0') };
    const head = { metal: offering(ten, eleven), shop: shop('11.0.0') };
    expect((await compare(base, head, '-o', format)).stdout).toMatch(
      /Step 1: apply CloudProfile metal\n.*Step 2: apply Shoot garden-dev\/shop/,
    );
  });
});

describe('a pull request that works in no order', () => {
  const base = { metal: offering(ten), shop: shop('10.1.0') };
  const head = { metal: offering(eleven), shop: shop('11.0.0') };

  it('fails, and says how to split it', async () => {
    expect(await jsonOf(base, head)).toMatchObject({
      code: 1,
      order: [],
      split: [{ profile: 'CloudProfile metal', users: ['Shoot garden-dev/shop'] }],
      profiles: [{ allowed: false, errors: [{ rule: 'V-CP-12', file: 'head/metal.yaml' }] }],
    });
    expect((await compare(base, head, '-o', 'markdown')).stdout).toContain('Split the change');
  });

  it('passes once it is split', async () => {
    const between = { ...head, metal: offering(ten, eleven) };
    expect([(await compare(base, between)).code, (await compare(between, head)).code]).toEqual([
      0, 0,
    ]);
  });

  it('gets no such advice if the Shoot stays on the version', async () => {
    expect(await jsonOf(base, { ...base, metal: head.metal })).toMatchObject({
      code: 1,
      split: [],
    });
  });

  it('may be one between a profile and its parent', async () => {
    const user = shop('12.0.0', usesOwn);
    const before = { metal: offering(ten, twelve), own: extending('10.1.0'), user };
    const after = { metal: offering(eleven, twelve), own: extending('11.0.0'), user };
    expect(await jsonOf(before, after)).toMatchObject({
      code: 1,
      split: [{ users: ['NamespacedCloudProfile garden-dev/own'] }],
    });
  });
});

it("takes the state before from the base's Shoots and the base's profile", async () => {
  const far = version('12.0.0', { from: '11.5.0' });
  const base = { metal: offering(ten), shop: shop('10.1.0') };
  const head = { metal: offering(ten, eleven, far), shop: shop('11.0.0') };
  expect(await jsonOf(base, head)).toMatchObject({
    code: 1,
    profiles: [{ pools: [{ before: { reach: 'current' }, worse: ['stranded'] }] }],
  });
});

describe('a profile of a project', () => {
  const far = version('12.0.0', { from: '11.5.0' });
  const metal = offering(ten);

  it.each<[string, Files, Files, object]>([
    [
      'is not deleted while it is in use',
      { metal, own: own(), shop: shop('10.1.0', usesOwn) },
      { metal, shop: shop('10.1.0', usesOwn) },
      { change: 'removed', allowed: false, errors: [{ rule: 'PROFILE_IN_USE' }] },
    ],
    [
      'strands a pool when it is new',
      { metal, shop: shop('10.1.0') },
      { metal, own: own(far), shop: shop('10.1.0', usesOwn) },
      { change: 'added', allowed: true, pools: [{ worse: ['stranded'] }] },
    ],
  ])('%s', async (_, base, head, answer) => {
    expect(await jsonOf(base, head)).toMatchObject({ code: 1, profiles: [answer] });
  });

  it('is not taken for new if Shoots use it already', async () => {
    const base = { metal, shop: shop('10.1.0', usesOwn) };
    const { code, unchecked } = await jsonOf(base, { ...base, own: own(far) });
    expect([code, unchecked[0].code]).toEqual([0, 'oldProfile']);
  });

  it('is checked if a single file adds it', async () => {
    const files = [
      '--old',
      [metal, shop('10.1.0')],
      '--new',
      [metal, own(far), shop('10.1.0', usesOwn)],
    ];
    expect((await withFiles('impact', ...files)).code).toBe(1);
  });
});

it('does not count on the Shoots that -n leaves out being applied', async () => {
  const base = { metal: offering(ten), shop: shop('10.1.0') };
  const head = { metal: offering(eleven), shop: shop('11.0.0') };
  expect((await compare(base, head, '-n', 'garden-other')).code).toBe(1);
});

it('counts a pool that is stranded from its creation on', async () => {
  const base = { metal: offering(ten), batch: batch('10.1.0') };
  const metal = offering(version('9.5.0'), ten, version('11.0.0', { from: '10.1.0' }));
  const lone = offering(version('9.5.0'), version('10.1.0', { from: '10.0.0' }));
  const added = { ...base, shop: shop('9.5.0') };
  expect((await compare(base, { ...added, metal })).code).toBe(0);
  expect((await compare(base, { ...added, metal: lone })).code).toBe(1);
});
