// A stored Shoot may hold what a newer Gardener knows and this package does not.
import { expect, it } from '@jest/globals';
import { judgeShoot } from '../src/index.js';
import { inPlacePool, type PoolPart, shoot, type ShootPart } from './builders.js';

const now = '2026-03-01T00:00:00Z';
const named = (name: string, part: PoolPart = {}) =>
  inPlacePool({ name, minimum: 1, maximum: 2, ...part });
const shootOf = (part: ShootPart = {}) => shoot({ pools: [named('a'), named('b')], ...part });
const errorsOf = (old: unknown, changed: unknown, options = {}) =>
  judgeShoot({ old, shoot: changed }, { now, ...options }).errors.map(({ field }) => field);

const novel = { warmPool: { size: 1 } };
const novelties: readonly (readonly [string, ShootPart])[] = [
  ['spec.telemetry', { spec: { telemetry: { enabled: true } } }],
  ['spec.provider.workers[1].warmPool', { pools: [named('a'), named('b', novel)] }],
  [
    'spec.provider.workers[0].cri.name',
    { pools: [named('a', { cri: { name: 'novel' } }), named('b')] },
  ],
  [
    'spec.kubernetes.kubelet.featureGates.Novel',
    { kubernetes: { kubelet: { featureGates: { Novel: true } } } },
  ],
];

it.each(novelties)('%s refuses nothing while it stays as it is', (_, part) => {
  expect(errorsOf(shootOf(part), shootOf({ ...part, annotations: { a: 'b' } }))).toEqual([]);
});

it.each(novelties)('%s is refused if the change adds it', (field, part) => {
  expect(errorsOf(shootOf(), shootOf(part))).toContain(field);
});

it.each([
  ['its pool moves', [named('b', novel), named('a')], []],
  ['the pool before it goes', [named('b', novel)], []],
  ['another pool gets it', [named('a', novel), named('b', novel)], ['[0].warmPool']],
  ['its value changes', [named('a'), named('b', { warmPool: { size: 2 } })], ['[1].warmPool']],
  ['a typo joins it', [named('a'), named('b', { ...novel, maxSurg: 0 })], ['[1].maxSurg']],
])('an unknown field of a pool, when %s', (_, pools, fields) => {
  const old = shootOf({ pools: [named('a'), named('b', novel)] });
  expect(errorsOf(old, shootOf({ pools }))).toEqual(
    fields.map((field) => `spec.provider.workers${field}`),
  );
});

it('a value of the wrong type is refused even if it stays', () => {
  const broken = shootOf({ pools: [named('a', { maximum: 'two' })] });
  expect(errorsOf(broken, broken)).toEqual(['spec.provider.workers[0].maximum']);
});

it.each([true, false])('the lock of the stored status holds with `defaults: %s`', (defaults) => {
  const status = { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['a'] } } };
  const changed = shootOf({ version: '1.34.0', pools: [named('a')] });
  const options = { defaults, allowMissingProfile: true };
  expect(errorsOf(shootOf({ pools: [named('a')], status }), changed, options)).not.toEqual([]);
  expect(errorsOf(shootOf({ pools: [named('a')] }), changed, options)).toEqual([]);
});
