// The hosts of an InPlacePool ask at different times, and the one whose drain a budget blocks may
// ask first.
import { expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import { InPlace } from '../../stories/plain-pools.js';
import { first, podOf, second, third } from '../../stories/world.js';
import { budget } from '../../support/builders.js';

/** Only these hosts ask for an update. The budget of the pod on the first allows no disruption. */
function withOutdatedHosts(
  names: readonly string[],
  policy: PoolPolicy = { canary: 1 },
  interval?: string,
): InPlace {
  const pool = new InPlace(policy, 3).patchPool({ spec: { interval } });
  for (const name of [first, second, third]) if (!names.includes(name)) pool.updated.add(name);
  const pod = podOf('StatefulSet', 'web', first);
  pool.pods = [
    { ...pod, metadata: { ...pod.metadata, namespace: 'shop', labels: { app: 'web' } } },
  ];
  pool.budgets = [budget(2, 0)];
  pool.evictions = {};
  return pool;
}

it('a free node that asks within the interval becomes the canary', () => {
  const pool = withOutdatedHosts([first]);
  expect([pool.stateAfter(0), pool.stateAfter(5)]).toEqual(['', '']);
  expect(pool.said()).toContain('the other hosts have until');
  expect(pool.report().poolStatus.needsPerson).toBeUndefined();
  pool.updated.delete(third);
  expect(pool.stateAfter(0)).toBe('away 3');
});

it.each([
  [undefined, 5],
  ['1m', 1],
  ['3h', 180],
])(
  'with the interval %s, the blocked node is tried after %d minutes if no other asks',
  (interval, minutes) => {
    const pool = withOutdatedHosts([first], undefined, interval);
    expect([pool.stateAfter(0), pool.stateAfter(minutes)]).toEqual(['', '']);
    expect(pool.report().poolStatus.needsPerson).toBeUndefined();
    expect(pool.stateAfter(1)).toBe('away 1');
  },
);

it.each<[string, () => InPlace, string]>([
  ['a free node', () => withOutdatedHosts([second]), 'away 2'],
  ['a pool without a canary', () => withOutdatedHosts([first], {}), 'away 1'],
  [
    'the only node of a pool',
    () => withOutdatedHosts([first]).removeNode(second).removeNode(third),
    'away 1',
  ],
])('%s does not wait', (_, start, state) => {
  const pool = start();
  pool.otherNodes = [
    { metadata: { name: 'spare' }, status: { conditions: [{ type: 'Ready', status: 'True' }] } },
  ];
  expect(pool.stateAfter(0)).toBe(state);
});
