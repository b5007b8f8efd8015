import { describe, expect, it } from '@jest/globals';
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { forbidden, judgeShoot, type ShootRule } from '@gardener-inplace/validation';
import { type AdmissionRequest, shootHandler, type Verdict } from '../src/index.js';
import { hasServerDefaults } from '../src/server-defaults.js';
import { cloudProfile, request, shoot } from './objects.js';

const profile: CloudProfile = {
  spec: {
    machineImages: [
      {
        name: 'os',
        versions: [
          { version: '1.0.0', expirationDate: '2020-01-01T00:00:00Z' },
          { version: '2.0.0', inPlaceUpdates: { supported: true, minVersionForUpdate: '2.0.0' } },
        ],
      },
    ],
  },
};

const creation = (version: string, more: object = {}): AdmissionRequest => ({
  uid: '1',
  operation: 'CREATE',
  resource: { group: 'core.gardener.cloud', version: 'v1beta1', resource: 'shoots' },
  object: {
    spec: {
      region: 'lab',
      kubernetes: { version: '1.33.4' },
      provider: {
        type: 'metal',
        workers: [
          {
            name: 'a',
            minimum: 1,
            maximum: 2,
            maxSurge: 1,
            machine: { type: 'large', image: { name: 'os', version } },
            ...more,
          },
        ],
      },
    },
  },
});

describe('shootHandler', () => {
  const handler = shootHandler({ cloudProfileOf: () => profile });

  it.each([
    ['an image that has expired by the clock', creation('1.0.0'), false],
    ['a field of a newer Gardener', creation('2.0.0', { newFeature: true }), true],
    ['a version that the defaults complete', creation('2'), true],
    ['a version that they complete to an expired one', creation('1'), false],
  ])('judges %s, with a synchronous and an asynchronous lookup', async (_, sent, allowed) => {
    expect(handler(sent)).toMatchObject({ allowed });
    expect(await shootHandler({ cloudProfileOf: async () => profile })(sent)).toEqual(
      handler(sent),
    );
  });

  it.each([
    ['keeps its image version open', undefined, undefined, true],
    ['keeps its image version', '2.0.0', '2.0.0', true],
    ['drops its image version', '2.0.0', undefined, false],
    ['sets an image version that was open', undefined, '2.0.0', false],
  ])('on a plain CRD, judges a pool that %s', (_, from, to, allowed) => {
    const inPlace = { updateStrategy: 'AutoInPlaceUpdate', maxSurge: 0 };
    const oldObject = creation(from as string, inPlace).object;
    const update = {
      ...creation(to as string, { ...inPlace, maximum: 3 }),
      operation: 'UPDATE',
    } as const;
    expect(handler({ ...update, oldObject })).toMatchObject({ allowed });
  });

  it('admits nothing when the lookup fails', async () => {
    await expect(
      shootHandler({ cloudProfileOf: () => Promise.reject(new Error('down')) })(creation('2.0.0')),
    ).rejects.toThrow('down');
  });

  it('reports a malformed Shoot on which the lookup throws', () => {
    const trusting = shootHandler({
      cloudProfileOf: ({ spec }) => (spec.cloudProfileName ? profile : undefined),
    });
    expect(trusting({ ...creation('2.0.0'), object: {} })).toMatchObject({
      allowed: false,
      status: { code: 422 },
    });
  });

  it('lists at most 100 errors, and counts the rest', () => {
    const taints = Array.from({ length: 150 }, (_, index) => ({
      key: `no good ${index}`,
      effect: 'NoSchedule',
    }));
    const verdict = handler(creation('2.0.0', { taints }));
    expect(verdict).toHaveProperty('status.details.causes.length', 100);
    expect(verdict).toHaveProperty(
      'status.message',
      expect.stringMatching(/, and 50 more errors$/),
    );
  });

  it('needs the lookup', () => {
    expect(() => shootHandler({ cloudProfile: profile } as never)).toThrow(
      /"cloudProfileOf" is required/,
    );
  });
});

describe('shootHandler with a lookup that returns a NamespacedCloudProfile', () => {
  const unmerged = {
    kind: 'NamespacedCloudProfile',
    spec: { parent: { kind: 'CloudProfile', name: 'metal' } },
  } as const;

  it('judges by its status', () => {
    const handler = shootHandler({
      cloudProfileOf: () => ({ ...unmerged, status: { cloudProfileSpec: profile.spec } }),
    });
    expect(handler(creation('2.0.0'))).toEqual({ allowed: true });
    expect(handler(creation('1.0.0'))).toMatchObject({ allowed: false });
  });

  it('refuses a new Shoot until Gardener has merged it, but lets the finalizer of a stored one go', () => {
    const handler = shootHandler({ cloudProfileOf: () => unmerged });
    const created = creation('2.0.0');
    expect(handler(created)).toMatchObject({
      allowed: false,
      status: { message: expect.stringContaining('merged with its parent') },
    });
    expect(handler({ ...created, operation: 'UPDATE', oldObject: created.object })).toEqual({
      allowed: true,
    });
  });
});

const stored = shoot('1.35.4', '1443.8.0');
const featureGates = { InPlaceNodeUpdates: true };

const withPool = (patch: object, base = stored): Shoot =>
  mergePatch(base, {
    spec: { provider: { workers: [mergePatch(base.spec.provider.workers?.[0], patch)] } },
  }) as Shoot;

const rulesOf = (verdict: Verdict | Promise<Verdict>): readonly string[] =>
  JSON.stringify(verdict).match(/(?<=\(rule )[A-Z\d-]+/g) ?? [];

describe.each([
  ['no profile', undefined],
  ['an empty profile', { metadata: { name: 'metal' }, spec: {} }],
  ['a profile of another name', { ...cloudProfile, metadata: { name: 'staging' } }],
  [
    'a namespaced profile of that name',
    {
      kind: 'NamespacedCloudProfile',
      metadata: { name: 'metal', namespace: 'garden-dev' },
      status: { cloudProfileSpec: cloudProfile.spec },
    } as never,
  ],
])('shootHandler with %s', (_, found) => {
  const handler = shootHandler({ cloudProfileOf: () => found, featureGates });
  const deleted = mergePatch(stored, { metadata: { deletionTimestamp: '2026-11-30T12:00:00Z' } });

  it.each([
    ['a creation', { operation: 'CREATE', object: stored }, ['PROFILE-01']],
    ['another image', { object: shoot('1.35.4', '1592.4.0') }, ['PROFILE-01']],
    ['scaling', { object: withPool({ maximum: 5 }) }, ['PROFILE-01']],
    ['a label', { object: mergePatch(stored, { metadata: { labels: { a: 'b' } } }) }, []],
    ['a Shoot in deletion', { object: deleted, oldObject: deleted }, []],
  ] as const)('judges %s', (__, facts, expected) => {
    expect(rulesOf(handler(request({ oldObject: stored, ...facts })))).toEqual(expected);
  });
});

describe("shootHandler and the server's defaults", () => {
  const handler = shootHandler({ cloudProfileOf: () => cloudProfile, featureGates });
  const bare = withPool({
    maxSurge: null,
    maxUnavailable: null,
    cri: null,
    machine: { architecture: null },
  });
  const defaulted = judgeShoot(
    { shoot: stored, cloudProfile },
    { now: '2026-11-30T12:00:00Z' },
  ).shoot;
  const deleted = mergePatch(bare, { metadata: { deletionTimestamp: '2026-11-30T12:00:00Z' } });
  const image = (version: string) => ({ machine: { image: { version } } });

  it.each([
    ['a new Shoot without them', undefined, bare, true],
    ['an update without them', bare, withPool(image('1592.4.0'), bare), true],
    ['an update that leaves them out', defaulted, bare, true],
    ['an update that spells them out', bare, defaulted, true],
    [
      'a limit that is left out of a copy',
      defaulted,
      withPool({ maxUnavailable: null }, defaulted),
      true,
    ],
    ['a Shoot in deletion without them', deleted, deleted, true],
    ['limits of zero', bare, withPool({ maxUnavailable: 0 }, bare), false],
    ['a strategy that is left out', bare, withPool({ updateStrategy: null }, bare), false],
    [
      'an unlisted version that they would replace',
      bare,
      withPool(image('1592.9.0-rc.1'), bare),
      false,
    ],
    ['a downgrade', bare, withPool(image('1443.7.0'), bare), false],
    [
      'a version that a server has not completed',
      defaulted,
      withPool(image('1592'), defaulted),
      false,
    ],
  ])('judges %s', (_, oldObject, object, allowed) => {
    const operation = oldObject === undefined ? 'CREATE' : 'UPDATE';
    expect(handler(request({ operation, oldObject, object }))).toMatchObject({ allowed });
  });

  it.each([
    [true, defaulted],
    [
      true,
      withPool(
        { updateStrategy: 'ManualInPlaceUpdate', maxSurge: null, maxUnavailable: null },
        defaulted,
      ),
    ],
    [false, stored],
    [false, null],
    [false, { spec: { ...defaulted.spec, provider: { workers: [null] } } }],
    [false, withPool({ maximum: null }, defaulted)],
  ])('recognizes whether a server has filled them in: %s (%#)', (expected, object) => {
    expect(hasServerDefaults(object)).toBe(expected);
  });
});

describe("shootHandler and Gardener's maintenance", () => {
  const maintenance = 'system:serviceaccount:kube-system:gardener-controller-manager';
  const frozen: ShootRule = {
    id: 'OURS-01',
    sentence: 'is frozen',
    check: ({ pairs }) => pairs.map(({ pool }) => forbidden(pool.path)),
  };
  const risky = withPool({
    updateStrategy: 'ManualInPlaceUpdate',
    maxSurge: null,
    maxUnavailable: null,
    volume: { size: '50Gi' },
  });

  it.each([
    ['owner', { rules: [frozen] }, ['OURS-01']],
    [maintenance, { rules: [frozen] }, []],
    [maintenance, { rules: [{ ...frozen, appliesToMaintenance: true }] }, ['OURS-01']],
    ['owner', { strict: true }, ['STRICT-01']],
    [maintenance, { strict: true }, []],
  ])('judges a write of %s: %#', (username, options, expected) => {
    const handler = shootHandler({ cloudProfileOf: () => cloudProfile, ...options });
    const verdict = handler(request({ oldObject: stored, object: risky, userInfo: { username } }));
    expect(rulesOf(verdict)).toEqual(expected);
  });
});
