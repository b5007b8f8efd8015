import { describe, expect, it } from '@jest/globals';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { lostFeaturesOf } from '../../src/features.js';
import { generationChange } from '../../src/gardenlet/generation.js';
import { reviewShoot } from '../../src/index.js';
import { poolWith, shootWith } from '../shoots.js';

/** Applies merge patches to a Shoot with one pool. */
const shootOf = (...patches: readonly object[]): never =>
  patches.reduce<unknown>((shoot, patch) => mergePatch(shoot, patch), shootWith()) as never;

const reviewOf = (before: readonly object[], after: readonly object[], options = {}) =>
  reviewShoot(
    { old: shootOf(...before), shoot: shootOf(...after) },
    { now: '2027-01-10T12:00:00Z', allowMissingProfile: true, ...options },
  );

const withPool = (patch: object, name?: string) => ({
  spec: { provider: { workers: [mergePatch(poolWith(), { ...patch, ...(name && { name }) })] } },
});
const asleep = { spec: { hibernation: { enabled: true } } };
const confined = { spec: { maintenance: { confineSpecUpdateRollout: true } } };
const minor = { spec: { kubernetes: { version: '1.33.0' } } };
const maxPods = { spec: { kubernetes: { kubelet: { maxPods: 150 } } } };
const reported = (hibernated: boolean) => ({ status: { hibernated } });
const lastOperation = (state: string) => ({
  status: { lastOperation: { type: 'Reconcile', state } },
});
const operation = (name: string, key = 'gardener.cloud/operation') => ({
  metadata: { annotations: { [key]: name } },
});

describe.each(['AutoInPlaceUpdate', 'ManualInPlaceUpdate', 'AutoRollingUpdate'])(
  'a new minor for a pool with %s',
  (updateStrategy) => {
    const pool = withPool({ updateStrategy });

    it.each([
      ['is awake', [], [], undefined, true],
      ['stays hibernated', [asleep, reported(true)], [asleep], 'stays', false],
      ['stays hibernated, without a status', [asleep], [asleep], 'stays', false],
      ['is still falling asleep', [asleep, reported(false)], [asleep], 'stays', false],
      ['goes to sleep', [], [asleep], 'begins', false],
      ['wakes up', [asleep, reported(true)], [], 'ends', false],
      ['wakes up, without a status', [asleep], [], 'ends', false],
      ['is woken before its machines are gone', [asleep, reported(false)], [], undefined, true],
      ['is waking up already', [reported(true)], [], undefined, true],
    ])('of a Shoot that %s', (_, before, after, state, drains) => {
      const { hibernation, pools } = reviewOf([pool, ...before], [pool, minor, ...after]).impact();
      const { fate, unreached, shrinks } = pools[0]!;
      expect([hibernation, pools[0]!.drains, fate === 'untouched']).toEqual([
        state,
        drains,
        !drains,
      ]);
      expect(unreached.map(({ path }) => path)).toEqual(drains ? [] : ['spec.kubernetes.version']);
      expect(shrinks?.includes('spec.hibernation.enabled') ?? false).toBe(state === 'begins');
    });
  },
);

describe('a hibernated Shoot', () => {
  it.each([
    ['a kubelet setting', maxPods],
    ['a rotation', operation('rotate-ca-start')],
    ['a NoExecute taint', withPool({ taints: [{ key: 'a', effect: 'NoExecute' }] })],
    ['a lower maximum', withPool({ minimum: 0, maximum: 0 })],
    ['another pool in place of its own', withPool({}, 'other')],
  ])('has no nodes that %s could disturb', (_, change) => {
    const isDisturbed = (state: readonly object[]): boolean =>
      reviewOf(state, [...state, change])
        .impact()
        .pools.some(
          ({ drains, atOnce, shrinks, notes = [] }) =>
            drains ||
            atOnce.length > 0 ||
            shrinks !== undefined ||
            notes.some(({ code }) => code === 'evictsPods'),
        );
    expect([isDisturbed([]), isDisturbed([asleep])]).toEqual([true, false]);
  });

  it('is drained by an operation in the window after it has woken up', () => {
    const rotation = operation('rotate-ca-start', 'maintenance.gardener.cloud/operation');
    expect(reviewOf([asleep], [rotation]).impact().pools[0]).toMatchObject({ drains: true });
  });

  it('loses a feature, but no running pod', () => {
    const gate = (RestartAllContainersOnContainerExits: boolean) => ({
      spec: {
        kubernetes: {
          version: '1.36.2',
          kubelet: { featureGates: { RestartAllContainersOnContainerExits } },
        },
      },
    });
    const endsPods = (state: readonly object[]) => {
      const review = reviewOf([...state, gate(true)], [...state, gate(false)]);
      return lostFeaturesOf(review, review.impact().pools[0]!).map((each) => each.endsRunningPods);
    };
    expect([endsPods([]), endsPods([asleep])]).toEqual([[true], [false]]);
  });
});

describe('confineSpecUpdateRollout', () => {
  const succeeded = lastOperation('Succeeded');
  const failed = lastOperation('Failed');

  it.each([
    ['a changed spec', [confined], [confined, maxPods], true],
    ['a change that sets it', [], [confined, minor], true],
    ['a change that removes it', [confined], [minor], undefined],
    ['no change', [confined], [confined], undefined],
    ['reconcile', [confined], [confined, minor, operation('reconcile')], undefined],
    [
      'the same, stored',
      [confined, succeeded],
      [confined, minor, operation('reconcile')],
      undefined,
    ],
    ['a rotation', [confined], [confined, minor, operation('rotate-ca-start')], undefined],
    ['a forced update', [confined], [confined, minor, operation('force-in-place-update')], true],
    ['waking up', [confined, asleep], [confined, minor], undefined],
    ['a failed Shoot', [confined, failed], [confined, minor], true],
    ['its retry', [confined, failed], [confined, minor, operation('retry')], undefined],
    [
      'an operation that is repeated',
      [confined, lastOperation('Error')],
      [confined, minor],
      undefined,
    ],
  ])('and %s', (_, before, after, waits) => {
    expect(reviewOf(before, after).impact().waitsForWindow).toBe(waits);
  });

  it.each([
    [7, true],
    [8, undefined],
  ])("and a server's answer with the generation %i", (generation, waits) => {
    const before = [confined, { metadata: { generation: 7 } }];
    const after = [confined, minor, { metadata: { generation } }];
    expect(reviewOf(before, after, { defaults: false }).impact().waitsForWindow).toBe(waits);
  });

  it.each([
    [minor, false],
    [asleep, true],
  ])('lets only hibernation increase the generation: %j', (change, increased) => {
    expect(generationChange(shootOf(confined), shootOf(confined, change)).increased).toBe(
      increased,
    );
  });
});
