// Which changes can be judged without the Shoot's own profile.
import { describe, expect, it } from '@jest/globals';
import {
  asUpdateOf,
  judgeShoot,
  mergeCloudProfile,
  validateCloudProfile,
  validateNamespacedCloudProfile,
  validateShootCreate,
  validateShootUpdate,
} from '../src/index.js';
import {
  cloudProfile,
  imageVersion,
  machine,
  pinned,
  pool,
  type PoolPart,
  shoot,
  type ShootPart,
} from './builders.js';

const now = '2026-03-01T00:00:00Z';
const metal = {
  ...cloudProfile([{ version: '1.0.0' }, { version: '1.1.0' }]),
  metadata: { name: 'metal' },
};

const sized = (part: PoolPart = {}) => pool({ minimum: 1, maximum: 2, ...part });
function shootOf({ pools = [sized()], spec, ...part }: ShootPart = {}) {
  const provider = { type: 'metal', workers: pools };
  const place = { cloudProfile: { name: 'metal' }, region: 'west', provider };
  return shoot({ ...part, spec: { ...place, ...spec } });
}
const withPool = (part: PoolPart) => shootOf({ pools: [sized(part)] });
const old = shootOf();
const step = withPool(imageVersion('1.1.0'));
const first = 'spec.provider.workers[0]';
const rulesOf = (errors: readonly { rule: string }[]) => errors.map(({ rule }) => rule);

describe('without a profile', () => {
  describe.each([
    ['spec.kubernetes.version', shootOf({ version: '1.33.3' })],
    ['spec.kubernetes.version', shootOf({ version: '1.33' })],
    ['spec.region', shootOf({ spec: { region: 'east' } })],
    [
      'spec.cloudProfile',
      shootOf({ spec: { cloudProfile: { kind: 'NamespacedCloudProfile', name: 'metal' } } }),
    ],
    ['spec.provider.workers[1]', shootOf({ pools: [sized(), sized({ name: 'b' })] })],
    [`${first}.machine.image.version`, step],
    [`${first}.machine.type`, withPool(machine({ type: 'm5.xlarge' }))],
    [`${first}.machine.architecture`, withPool(machine({ architecture: 'arm64' }))],
    [`${first}.zones`, withPool({ zones: ['a'] })],
    [`${first}.volume.type`, withPool({ volume: { type: 'fast', size: '50Gi' } })],
    [`${first}.cri`, withPool({ cri: { name: 'containerd', containerRuntimes: [{ type: 'a' }] } })],
    [
      `${first}.kubernetes.kubelet.kubeReserved`,
      withPool({ kubernetes: { kubelet: { kubeReserved: { cpu: '64' } } } }),
    ],
  ])('a change of %s', (field, changed) => {
    it('is refused', () => {
      expect(judgeShoot({ old, shoot: changed }, { now })).toMatchObject({
        refusedBy: 'cloudProfile',
        errors: [{ rule: 'PROFILE-01', field: 'spec.cloudProfile' }],
      });
    });

    it('gets the other checks on request, and is named as unchecked', () => {
      expect(judgeShoot({ old, shoot: changed }, { now, allowMissingProfile: true })).toMatchObject(
        {
          allowed: true,
          unresolved: expect.arrayContaining([field]),
          warnings: [expect.stringContaining(field)],
        },
      );
    });
  });

  it("a pool's own Kubernetes version cannot change", () => {
    const request = { old: withPool(pinned('1.33.1')), shoot: withPool(pinned('1.33.2')) };
    expect(rulesOf(judgeShoot(request, { now }).errors)).toEqual(['PROFILE-01']);
  });

  it('no Shoot is created', () => {
    expect(rulesOf(validateShootCreate(old, { now }))).toEqual(['PROFILE-01']);
    expect(validateShootCreate(old, { now, cloudProfile: metal })).toEqual([]);
  });

  const deleted = shootOf({ deletionTimestamp: now });
  const onMinor = (maximum: number) => shootOf({ version: '1.33', pools: [sized({ maximum })] });
  it.each([
    ['scaling', old, withPool({ minimum: 2, maximum: 9 })],
    ['scaling a manifest that names only the minor', onMinor(2), onMinor(9)],
    ['an annotation', old, shootOf({ annotations: { team: 'a' } })],
    ['a label of the nodes', old, withPool({ labels: { team: 'a' } })],
    ['a manifest that leaves the image to the server', old, withPool(machine({ image: null }))],
    ['removing a pool', shootOf({ pools: [sized({ name: 'b' }), sized()] }), old],
    [
      'a Shoot in deletion',
      deleted,
      { ...deleted, metadata: { deletionTimestamp: now, finalizers: [] } },
    ],
  ])('%s is allowed', (_, stored, changed) => {
    expect(judgeShoot({ old: stored, shoot: changed }, { now }).errors).toEqual([]);
  });

  it('scaling is still refused during a migration', () => {
    const migrating = shootOf({
      status: { lastOperation: { type: 'Migrate', state: 'Processing' } } as never,
    });
    const { errors } = judgeShoot({ old: migrating, shoot: withPool({ maximum: 9 }) }, { now });
    expect(rulesOf(errors)).toEqual(['V-ADM-16']);
  });
});

describe('the profile of a Shoot', () => {
  const namespaced = (metadata: object) => ({
    kind: 'NamespacedCloudProfile',
    metadata: { name: 'metal', ...metadata },
    spec: { parent: { kind: 'CloudProfile', name: 'metal' } },
    status: { cloudProfileSpec: metal.spec },
  });
  const merged = mergeCloudProfile(metal, namespaced({}) as never);
  function problemOf(kind: string, profile: unknown, options = {}) {
    const naming = (each: typeof old) => ({
      metadata: { namespace: 'garden-dev' },
      spec: { ...each.spec, cloudProfile: { kind, name: 'metal' } },
    });
    const request = { old: naming(old), shoot: naming(step), cloudProfile: profile };
    return judgeShoot(request, { now, ...options }).errors[0]?.params['problem'];
  }

  it.each([
    ['CloudProfile', 'itself', metal],
    [
      'CloudProfile',
      'given a namespace',
      { ...metal, metadata: { name: 'metal', namespace: 'a' } },
    ],
    ['CloudProfile', 'an excerpt without a name', { spec: metal.spec }],
    ['NamespacedCloudProfile', 'itself', namespaced({ namespace: 'garden-dev' })],
    ['NamespacedCloudProfile', 'a manifest without a namespace', namespaced({})],
    ['NamespacedCloudProfile', 'that manifest merged with its parent', merged],
  ])('a %s may be %s', (kind, _, profile) => {
    expect(problemOf(kind, profile)).toBeUndefined();
  });

  it.each([
    ['CloudProfile', 'another one', { ...metal, metadata: { name: 'staging' } }, 'other'],
    ['CloudProfile', 'a namespaced one', merged, 'other'],
    ['CloudProfile', 'an empty one', { ...metal, spec: {} }, 'empty'],
    ['NamespacedCloudProfile', 'its parent', metal, 'other'],
    ['NamespacedCloudProfile', "another project's", namespaced({ namespace: 'garden-b' }), 'other'],
  ])('a %s may not be %s, even if it may be missing', (kind, _, profile, problem) => {
    expect(problemOf(kind, profile)).toBe(problem);
    expect(problemOf(kind, profile, { allowMissingProfile: true })).toBe(problem);
  });

  it('does not judge the scaling of a Shoot that names another', () => {
    const other = { metadata: { name: 'small' }, spec: { ...metal.spec, type: 'aws' } };
    const request = { old, shoot: withPool({ maximum: 9 }), cloudProfile: other };
    expect(judgeShoot(request, { now }).errors).toEqual([]);
  });

  it.each([
    ['its parent', metal, []],
    ['another profile', { ...metal, metadata: { name: 'staging' } }, ['PROFILE-02']],
    ['nothing', undefined, ['PROFILE-02']],
  ])('if namespaced, is checked against %s', (_, parent, rules) => {
    const request = { profile: namespaced({}), parent } as never;
    expect(rulesOf(validateNamespacedCloudProfile(request, { now }))).toEqual(rules);
  });
});

it('validateShootUpdate does not take a missing `old` for a creation', () => {
  const errors = validateShootUpdate(undefined as never, step, { now, cloudProfile: metal });
  expect(errors).toMatchObject([{ field: 'old' }]);
});

it('validateShootUpdate cannot leave the profile out, because it could not say so', () => {
  const options = { now, allowMissingProfile: true } as never;
  expect(() => validateShootUpdate(old, step, options)).toThrow('to judgeShoot');
});

it.each([
  ['is undefined', { old: undefined }, ['old']],
  ['is null, as in an AdmissionReview', { old: null }, []],
  ['is left out', {}, []],
])('a copy of a stored Shoot, if `old` %s', (_, lookup, fields) => {
  const copy = { ...old, metadata: { resourceVersion: '7' } };
  const { errors } = judgeShoot({ ...lookup, shoot: copy, cloudProfile: metal }, { now });
  expect(errors.map(({ field }) => field)).toEqual(fields);
});

it.each([
  [undefined, [expect.stringContaining('assumes that pool a runs 1.1.0')]],
  ['1.1.0', undefined],
])('a step from the image version %s of a manifest warns of %j', (version, warnings) => {
  const inPlaceUpdates = { supported: true, minVersionForUpdate: '1.1.0' };
  const profile = cloudProfile([
    { version: '1.1.0', inPlaceUpdates },
    { version: '1.2.0', inPlaceUpdates, classification: 'preview' },
  ]);
  const shootOn = (each: string | undefined) =>
    withPool({
      updateStrategy: 'AutoInPlaceUpdate',
      ...machine({ image: { name: 'gardenlinux', version: each } }),
    });
  const request = { old: shootOn(version), shoot: shootOn('1.2.0'), cloudProfile: profile };
  const verdict = judgeShoot(request, { now });
  expect([verdict.errors, verdict.warnings]).toEqual([[], warnings]);
});

it('asUpdateOf refuses the manifest of another Shoot', () => {
  expect(() => asUpdateOf(old, { ...step, metadata: { name: 'other' } })).toThrow('Shoot other');
  expect(asUpdateOf(old, { spec: step.spec }).metadata?.name).toBe(old.metadata?.name);
});

it('a new Shoot needs a region and a provider type', () => {
  const placeless = shoot({ pools: [sized()] });
  expect(validateShootCreate(placeless, { now, cloudProfile: metal })).toMatchObject([
    { type: 'Required', field: 'spec.region' },
    { type: 'Required', field: 'spec.provider.type' },
  ]);
  expect(validateShootUpdate(placeless, placeless, { now, cloudProfile: metal })).toEqual([]);
});

describe('validateCloudProfile without the time', () => {
  const supported = {
    classification: 'supported',
    expirationDate: '2026-01-01T00:00:00Z',
  } as const;

  it('answers if no date makes a difference', () => {
    expect(validateCloudProfile(cloudProfile([{ version: '1.0.0', ...supported }]))).toEqual([]);
  });

  it.each([
    ['a conflict that ends', ['1.0.0', '1.0.1'], {}],
    ['an update', ['1.0.0'], { old: metal }],
  ])('throws for %s', (_, versions, options) => {
    const profile = cloudProfile(versions.map((version) => ({ version, ...supported })));
    expect(() => validateCloudProfile(profile, options)).toThrow('"now" is required');
  });
});
