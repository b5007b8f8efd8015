import { describe, expect, it } from '@jest/globals';
import { schemas } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { type PoolImpact, reviewShoot } from '../../src/index.js';
import { poolWith, shootWith } from '../shoots.js';

/** Merge patches. */
interface Edit {
  readonly pool?: unknown;
  readonly spec?: object;
  readonly annotations?: object;
}

const shootOf = ({ pool = {}, spec = {}, annotations = {} }: Edit): unknown =>
  mergePatch(mergePatch(shootWith(), { spec }), {
    metadata: { annotations },
    spec: { provider: { workers: [mergePatch(poolWith(), pool)] } },
  });

const impactOf = (before: Edit, after: Edit, cloudProfile?: object): PoolImpact =>
  reviewShoot(
    { old: shootOf(before), shoot: shootOf(after), cloudProfile },
    { now: '2027-01-10T12:00:00Z' },
  ).impact().pools[0]!;

const short = (path: string): string => path.replace('spec.provider.workers[0].', '');
const notesOf = ({ notes = [] }: PoolImpact) =>
  notes.map(({ code, path }) => `${code} ${short(path)}`);
const detailOf = ({ notes }: PoolImpact, wanted: string) =>
  notes?.find(({ code }) => code === wanted)?.detail;

const kubelet = (settings: object): Edit => ({ pool: { kubernetes: { kubelet: settings } } });
const image = (version: string) => ({ machine: { image: { version } } });
const now = 'gardener.cloud/operation';
const later = 'maintenance.gardener.cloud/operation';
const kubeReserved = { cpu: '80m', memory: '1Gi', pid: '20k' };

const valueAt = (schema: unknown, ...path: readonly string[]): unknown =>
  path.reduce((value, name) => (isRecord(value) ? value[name] : undefined), schema);

/**
 * Each leaf of a schema, with two patches that give it different values. A free-form object differs
 * in its member `a`.
 */
function leavesOf(schema: unknown, path: string): readonly (readonly [string, unknown, unknown])[] {
  const reference = valueAt(schema, '$ref');
  if (typeof reference === 'string') {
    return leavesOf(valueAt(schemas.Shoot, ...reference.split('/').slice(1)), path);
  }
  const properties = valueAt(schema, 'properties');
  if (isRecord(properties)) {
    return Object.entries({ ...properties, future: {} }).flatMap(([name, member]) =>
      leavesOf(member, `${path}${name}.`).map(
        ([leaf, one, other]) => [leaf, { [name]: one }, { [name]: other }] as const,
      ),
    );
  }
  const type = String(valueAt(schema, 'type'));
  if (path.endsWith('.version.')) return [[path, '1.32.1', '1.32.2']];
  if (type.includes('boolean')) return [[path, true, false]];
  if (type.includes('integer')) return [[path, 6, 7]];
  if (type.includes('array')) return [[path, ['a'], ['a', 'b']]];
  return type.includes('string') ? [[path, '1', '2']] : [[path, { a: '1' }, { a: '2' }]];
}

describe('every field of a pool is named when it changes', () => {
  const leaves = leavesOf({ $ref: '#/definitions/ShootWorker' }, '').filter(
    ([path]) => path !== 'name.',
  );
  const edits: readonly Edit[] = [
    {},
    { annotations: { [now]: 'rotate-ca-start' } },
    { spec: { kubernetes: { version: '?' } } },
  ];

  it('of the whole schema', () => expect(leaves.length).toBeGreaterThan(90));

  it.each(leaves)('%s', (leaf, one, other) => {
    for (const updateStrategy of [
      'AutoInPlaceUpdate',
      'ManualInPlaceUpdate',
      'AutoRollingUpdate',
    ]) {
      for (const edit of edits) {
        const impact = impactOf(
          { pool: mergePatch({ updateStrategy }, one) },
          { ...edit, pool: mergePatch({ updateStrategy }, other) },
        );
        const {
          triggers,
          atOnce,
          unreached,
          notes = [],
          shrinks = [],
          providerDecides = [],
        } = impact;
        const paths = [
          ...[...triggers, ...atOnce, ...unreached, ...notes].map(({ path }) => path),
          ...shrinks,
          ...providerDecides,
        ];
        expect(paths.filter((path) => `${leaf}a.`.startsWith(`${short(path)}.`))).not.toEqual([]);
        expect(JSON.stringify(notes)).not.toContain('already');
      }
    }
  });
});

describe('a change without an update', () => {
  const taint = { key: 'a', effect: 'NoExecute' };

  it.each<[Edit, Edit, readonly string[]]>([
    [{}, { pool: { taints: [taint] } }, ['evictsPods taints']],
    [
      { pool: { taints: [taint] } },
      { pool: { taints: [{ ...taint, value: 'b' }] } },
      ['evictsPods taints'],
    ],
    [
      { pool: { taints: [taint] } },
      { pool: { taints: [taint, { key: 'b', effect: 'NoSchedule' }] } },
      ['other taints'],
    ],
    [{ pool: { taints: [taint] } }, {}, ['other taints']],
    [{}, { pool: { future: 1, maxSurge: 1 } }, ['other maxSurge', 'unknown future']],
    [{}, { pool: { kubernetes: { version: '1.32.3' } } }, ['other kubernetes.version']],
    [{}, { pool: { labels: {}, maxSurge: null, systemComponents: { allow: true } } }, []],
    [
      {},
      { spec: { provider: { workersSettings: { sshAccess: { enabled: false } } } } },
      ['unknown spec.provider.workersSettings'],
    ],
    [{}, { spec: { extensions: [{ type: 'registry-cache' }] } }, ['unknown spec.extensions']],
    [{}, { spec: { purpose: 'testing' } }, ['unknown spec.purpose']],
    [{ spec: { hibernation: { enabled: true } } }, {}, []],
    [
      {},
      {
        spec: {
          purpose: 'production',
          hibernation: { enabled: false },
          kubernetes: { kubeAPIServer: { eventTTL: '2h' } },
        },
      },
      [],
    ],
    [{ spec: { seedName: 'north', networking: { pods: '100.96.0.0/11' } } }, {}, []],
  ])('from %j to %j has the notes %j', (before, after, notes) =>
    expect(notesOf(impactOf(before, after))).toEqual(notes),
  );

  it('does not count the kubelet defaults that a pool stops inheriting', () => {
    const { atOnce } = impactOf({}, kubelet({ kubeReserved, maxPods: 120 }));
    expect(atOnce.map(({ path }) => short(path))).toEqual(['kubernetes.kubelet.maxPods']);
  });
});

describe('every new operation is named', () => {
  it.each([
    [{ [now]: 'maintain' }, false, ['maintain: effect not known']],
    [
      { [now]: 'rotate-ssh-keypair; future' },
      false,
      ['rotate-ssh-keypair: starts no update', 'future: effect not known'],
    ],
    [
      { [now]: 'rollout-workers=b', [later]: 'rotate-ca-start' },
      true,
      [
        'rollout-workers=b: starts no update',
        'rotate-ca-start in the next maintenance window: starts an update',
      ],
    ],
  ])('%j', (annotations, drains, details) => {
    expect(impactOf({}, { annotations })).toMatchObject({
      drains,
      notes: details.map((detail) => ({ detail })),
    });
    expect(notesOf(impactOf({ annotations }, { annotations }))).toEqual([]);
  });

  it('also if the server consumes it', () => {
    const old = shootWith({ status: { lastOperation: { type: 'Reconcile', state: 'Succeeded' } } });
    const { impact } = reviewShoot(
      { old, shoot: shootWith({ operation: 'reconcile' }) },
      { now: '2027-01-10T12:00:00Z' },
    );
    expect(impact().pools[0]?.notes).toMatchObject([{ detail: 'reconcile: effect not known' }]);
  });
});

it.each([
  [{ maxSurge: 1 }, '1'],
  [{ maxSurge: 9 }, '5'],
  [{ maxSurge: '10%' }, '2'],
  [{ maxSurge: '10%', zones: null }, '1'],
  [{ maxSurge: '0%' }, undefined],
  [{ maxSurge: null }, undefined],
  [{ maxSurge: 1, minimum: 0, maximum: 0 }, undefined],
  [{ maxSurge: 1, updateStrategy: 'ManualInPlaceUpdate' }, undefined],
  [{ maxSurge: 1, updateStrategy: 'AutoRollingUpdate' }, undefined],
])('of five machines in two zones, an in-place update with %j deletes %s', (pool, count) => {
  const impact = impactOf({ pool }, { pool: { ...pool, ...image('1592.2.0') } });
  expect(detailOf(impact, 'deletesMachines')?.match(/\d+/)?.[0]).toBe(count);
  expect(impact.shrinks?.map(short)).toEqual(count && ['maxSurge']);
});

describe('an update never finishes if the hash changes and the values on the nodes do not', () => {
  const first = kubelet({ maxPods: 120 });
  const withPool = (pool: object): [Edit, Edit] => [
    { pool },
    { pool: mergePatch(first.pool, pool) },
  ];
  const rotation = { [later]: 'rotate-ca-start' };

  it.each<[string, Edit, Edit]>([
    ['the first setting', {}, first],
    ['the last setting', first, {}],
    ['a manual pool', ...withPool({ updateStrategy: 'ManualInPlaceUpdate' })],
    ['a default amount', kubelet({}), kubelet({ kubeReserved: { memory: '1024Mi' } })],
    ['the default policy', {}, { spec: { kubernetes: { kubelet: { cpuManagerPolicy: 'none' } } } }],
    [
      'default thresholds',
      kubelet({}),
      kubelet({ evictionHard: { memoryAvailable: '100Mi', nodeFSAvailable: '5%' } }),
    ],
    ['the suffix of an image', {}, { pool: image('1592.1.0-inplace') }],
    ['with a patch', {}, { ...first, spec: { kubernetes: { version: '1.32.9' } } }],
    ['with a later rotation', {}, { ...first, annotations: rotation }],
  ])('%s', (_, before, after) =>
    expect(detailOf(impactOf(before, after), 'neverFinishes')).toMatch(/^the pool's hash/),
  );

  it.each<[string, Edit, Edit]>([
    ['the same hash', {}, kubelet({ kubeReserved })],
    [
      'other inherited amounts',
      { spec: { kubernetes: { kubelet: { kubeReserved: { memory: '2Gi' } } } } },
      first,
    ],
    ['another policy', {}, kubelet({ cpuManagerPolicy: 'static' })],
    [
      "a section that brings the machine's memory threshold",
      kubelet({}),
      kubelet({ evictionHard: { nodeFSAvailable: '5%' } }),
    ],
    ['a new image', {}, { pool: mergePatch(first.pool, image('1592.2.0')) }],
    ['a new minor', {}, { ...first, spec: { kubernetes: { version: '1.33.0' } } }],
    ['a rotation', {}, { ...first, annotations: { [now]: 'rotate-ca-start' } }],
    [
      'a rotation in the same window',
      {},
      {
        ...first,
        annotations: rotation,
        spec: { maintenance: { confineSpecUpdateRollout: true } },
      },
    ],
    ['a rolling pool', ...withPool({ updateStrategy: 'AutoRollingUpdate' })],
    ['unmanaged machines', ...withPool({ controlPlane: {} })],
    ['no machines', ...withPool({ minimum: 0, maximum: 0 })],
    ['hibernation', { spec: { hibernation: { enabled: true } } }, first],
  ])('but not with %s', (_, before, after) =>
    expect(detailOf(impactOf(before, after), 'neverFinishes')).toBeUndefined(),
  );

  it.each([
    ['8Gi', 'the'],
    ['16Gi', undefined],
    [undefined, 'if'],
  ])('the default memory threshold depends on the machine: %s', (memory, firstWord) => {
    const profile =
      memory === undefined ? undefined : { spec: { machineTypes: [{ name: 'm5.large', memory }] } };
    const impact = impactOf(
      kubelet({ evictionHard: {} }),
      kubelet({ evictionHard: { memoryAvailable: '5%' } }),
      profile,
    );
    expect(detailOf(impact, 'neverFinishes')?.split(' ')[0]).toBe(firstWord);
  });

  it('the memory of the machine is not taken from a profile that the Shoot does not name', () => {
    const ofMetal = (evictionHard: object) => {
      const shoot = kubelet({ evictionHard });
      return { ...shoot, spec: { ...shoot.spec, cloudProfile: { name: 'metal' } } };
    };
    const impact = impactOf(ofMetal({}), ofMetal({ memoryAvailable: '5%' }), {
      metadata: { name: 'aws' },
      spec: { machineTypes: [{ name: 'm5.large', memory: '16Gi' }] },
    });
    expect(detailOf(impact, 'neverFinishes')).toMatch(/^if /);
  });
});
