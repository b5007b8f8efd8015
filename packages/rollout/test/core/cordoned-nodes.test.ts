import { describe, expect, it } from '@jest/globals';
import { Controlled } from '../stories/gardener-pools.js';
import { kinds } from '../stories/kinds.js';
import { first, podOf, type Rollout, second, third } from '../stories/world.js';

function withCordons(pool: Rollout, names: readonly string[]): Rollout {
  for (const name of names) pool.change(name, { spec: { unschedulable: true } });
  pool.pods = names.map((name) => podOf('ReplicaSet', 'web', name));
  return pool;
}

describe.each(['Machines', 'planNodes', 'InPlacePool'] as const)('%s', (kind) => {
  it.each([
    [[first], 1, [first]],
    [[second], 1, [second]],
    [[second, third], 2, [second, third]],
    [[second, third], 1, []],
    [[first, second, third], 1, []],
    [[second], 0, []],
  ])(
    'with %j cordoned and a limit of %i, %j start, as the forecast says',
    (cordoned, maxUnavailable, started) => {
      const pool = withCordons(
        kinds[kind]({ skipForeignCordons: false, maxUnavailable }, 4),
        cordoned,
      );
      // Gardener raises such a limit to 1.
      const expected = kind === 'Machines' && maxUnavailable === 0 ? cordoned : started;
      expect(pool.forecast().waves.flatMap(({ nodes }) => nodes)).toEqual(expected);
      expect(pool.run(2).started).toEqual(expected);
      expect(pool.pods).toHaveLength(cordoned.length - expected.length);
    },
  );

  it('a node that can take pods is preferred as the canary', () => {
    const pool = withCordons(
      kinds[kind]({ skipForeignCordons: false, maxUnavailable: 3, canary: 1, soak: '10m' }, 4),
      [first],
    );
    expect(pool.forecast().waves[0]?.nodes).toEqual([second]);
    expect(pool.run(2).started).toEqual([second]);
    pool.update(second);
    expect(pool.run(12).started).toContain(first);
  });

  it('the node keeps its cordon, and the others follow once that is gone', () => {
    const pool = withCordons(kinds[kind]({ skipForeignCordons: false }, 4), [second]);
    expect([pool.update(second), pool.state()]).toEqual([1, 'away 2']);
    expect(pool.change(second, { spec: { unschedulable: null } }).after(0)).toBe(2);
  });

  it.each([
    ['by default', {}],
    ['outside the window', { skipForeignCordons: false, window: '02:00-06:00' }],
  ])('a cordoned node does not start %s', (_, policy) => {
    expect(withCordons(kinds[kind](policy, 4), [second]).after(0)).toBe(0);
  });
});

it('a cordoned node does not wait for itself under the limit of its zone', () => {
  expect(
    withCordons(new Controlled({ skipForeignCordons: false }, 6, 2), [second]).run(2).started,
  ).toContain(second);
});
