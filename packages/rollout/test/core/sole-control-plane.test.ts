import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { kinds } from '../stories/kinds.js';
import { InPlace } from '../stories/plain-pools.js';
import { first, podOf, type Rollout, second } from '../stories/world.js';
import { controlPlane } from '../support/builders.js';

const withSole = <Pool extends Rollout>(pool: Pool): Pool =>
  pool.change(first, { metadata: { labels: controlPlane } });

describe('the only control plane node of an InPlacePool', () => {
  const workers: readonly (readonly [string, (pool: Rollout) => Set<string>])[] = [
    ['has not answered', (pool) => pool.silent],
    ['is up to date', (pool) => pool.updated],
  ];

  it.each(workers)('lets a worker go first that %s, and asks a minute later', (_, namesOf) => {
    const pool = withSole(new InPlace({}, 2));
    namesOf(pool).add(second);
    pool.after(0);
    pool.after(1);
    namesOf(pool).clear();
    pool.after(0);
    expect(pool.started).toEqual([second]);
  });

  it.each(workers)('waits no more than two minutes for a worker that %s', (_, namesOf) => {
    const pool = withSole(new InPlace({}, 2));
    namesOf(pool).add(second);
    expect([pool.after(0), pool.after(2), pool.started]).toEqual([0, 1, [first]]);
  });

  it('keeps its place if the pool states a Kubernetes version', () => {
    const pool = withSole(new InPlace({}, 2).patchPool({ spec: { kubernetesVersion: '1.34.1' } }));
    pool.after(0);
    expect(pool.started).toEqual([first]);
  });
});

it("a caller's comparator may put the only control plane node first", () => {
  const pool = withSole(
    kinds.planNodes({ order: (a, b) => nameOf(a.node).localeCompare(nameOf(b.node)) }, 2),
  );
  pool.after(0);
  expect(pool.started).toEqual([first]);
});

it.each(['Machines', 'conductor', 'planNodes', 'InPlacePool'] as const)(
  '%s: it starts once a stuck worker is given back',
  (kind) => {
    const pool = withSole(kinds[kind]({ drainTimeout: '10m', onDrainTimeout: 'give-back' }, 2));
    Object.assign(pool, {
      evictions: {},
      pods: [podOf('ReplicaSet', 'web', second)],
      refusal: () => 'no',
    });
    expect(pool.stateAfter(0)).toBe('away 2');
    for (let minute = 0; minute < 12; minute += 2) pool.after(2);
    expect(pool.state()).toBe('away 1');
  },
);
