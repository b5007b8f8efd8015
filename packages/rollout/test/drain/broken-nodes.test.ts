import type { Condition, Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../src/index.js';
import { type Kind, kinds } from '../stories/kinds.js';
import { first, podOf, ready, type Rollout } from '../stories/world.js';

const withMachines: readonly Kind[] = ['Machines', 'manual Machines'];
const withoutMachines: readonly Kind[] = [
  'conductor',
  'planNodes',
  'InPlacePool',
  'manual InPlacePool',
];

const longAgo = '2020-01-01T00:00:00Z';
const readOnly = {
  type: 'ReadonlyFilesystem',
  status: 'True',
  lastTransitionTime: longAgo,
} as const;
const notReady = { type: 'Ready', status: 'False', lastTransitionTime: longAgo } as const;
const unreachable = { ...notReady, status: 'Unknown' } as const;
const having = (...conditions: Condition[]) => ({ status: { conditions } });
const outOfService = {
  spec: { taints: [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }] },
};
const forceAdvice =
  'to force its drain, power it off and add the taint node.kubernetes.io/out-of-service';

const database = podOf('StatefulSet', 'db', first);
const terminating: Pod = {
  ...database,
  metadata: { ...database.metadata, deletionTimestamp: longAgo },
};

/** A pool of one node, whose drain has begun and cannot evict its pod. */
function blockedDrain(kind: Kind, policy: PoolPolicy = {}): Rollout {
  const pool = Object.assign(kinds[kind](policy, 1), {
    pods: [database],
    evictions: {},
    refusal: () => 'no',
  });
  pool.after(0);
  return pool;
}

describe.each([...withMachines, ...withoutMachines])('%s', (kind) => {
  it('gives the node back at a timeout that the policy sets', () => {
    const pool = blockedDrain(kind, { drainTimeout: '10m' });
    expect([pool.run(9).state(), pool.run(3).state()]).toEqual(['away 1', '']);
    expect([pool.pods, pool.drained()]).toEqual([[database], []]);
  });

  it('evicts the pods of a ready node with a read-only file system', () => {
    const pool = blockedDrain(kind).change(first, having(ready, readOnly)).run(6);
    expect([pool.pods, pool.drained()]).toEqual([[database], []]);
    expect(pool.said()).not.toContain(forceAdvice);

    Object.assign(pool, { refusal: () => undefined }).run(2);
    expect(pool.drained()).toEqual([first]);
  });

  it('says how to force the drain if pods do not terminate on that node', () => {
    const pool = blockedDrain(kind).change(first, having(ready, readOnly));
    expect(Object.assign(pool, { pods: [terminating] }).said()).toContain(forceAdvice);
  });

  it('forces the drain of a node that is powered off and out of service', () => {
    const pool = blockedDrain(kind).change(first, having(unreachable));
    const silent = { renewTime: longAgo, seenAt: longAgo, readAt: pool.time(), isSilent: true };
    pool.facts = { heartbeats: { [first]: silent } };
    expect(pool.run(6).drained()).toEqual([]);
    expect(pool.change(first, outOfService).run(1).drained()).toEqual([first]);
  });
});

it.each(withMachines)('%s forces the drain of a node that is not ready', (kind) => {
  const pool = blockedDrain(kind).change(first, having(notReady)).run(1);
  expect([pool.pods, pool.drained()]).toEqual([[], [first]]);
});

describe.each(withoutMachines)('a node that breaks during its drain in %s', (kind) => {
  it('keeps its pods and its cordon, and says how a user can force the drain', () => {
    const pool = blockedDrain(kind, { drainTimeout: '30m' });
    pool.change(first, having(notReady, readOnly)).run(65);
    expect([pool.state(), pool.pods, pool.drained()]).toEqual(['away 1', [database], []]);
    expect(pool.report().poolStatus.needsPerson?.help).toContain(forceAdvice);

    expect(pool.change(first, outOfService).run(1).drained()).toEqual([first]);
  });

  it('is updated if its pods can be evicted', () => {
    const pool = blockedDrain(kind).change(first, having(notReady)).run(6);
    Object.assign(pool, { refusal: () => undefined }).run(2);
    expect(pool.drained()).toEqual([first]);
  });

  it('is given back once it has recovered, if its drain has timed out', () => {
    const pool = blockedDrain(kind, { drainTimeout: '10m' })
      .change(first, having(notReady))
      .run(15);
    expect(pool.change(first, having(ready)).run(2).state()).toBe('');
  });
});

describe('a conductor that leaves the drain of a read-only node to Gardener', () => {
  const budget = {
    metadata: { namespace: 'apps', name: 'db', generation: 1 },
    spec: { selector: {} },
    status: {
      observedGeneration: 1,
      expectedPods: 3,
      desiredHealthy: 2,
      currentHealthy: 3,
      disruptionsAllowed: 1,
    },
  };

  it.each<[string, (typeof budget)[], PoolPolicy, string]>([
    ['skips it if a budget covers a pod', [budget], {}, ''],
    ['selects it if none does', [], {}, 'away 1'],
    ['selects it if the policy asks for force', [budget], { onDrainTimeout: 'force' }, 'away 1'],
  ])('%s', (_, budgets, policy, state) => {
    const pool = Object.assign(kinds['selecting conductor'](policy, 1), {
      pods: [database],
      budgets,
    });
    expect(pool.change(first, having(ready, readOnly)).stateAfter(0)).toBe(state);
  });
});
