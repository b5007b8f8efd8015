// The compiler checks half of this: each input takes a string, and each result has the narrower
// type that programs rely on.
import { expect, it } from '@jest/globals';
import { runningPolicy } from '../../src/drivers/conductor/running-policy.js';
import { checkPolicy, forecastPool, type PoolPolicy, type TimeWindow } from '../../src/index.js';
import type { LeasedPool } from '../../src/nodes.js';
import { describeNodesLease, readNodesLease } from '../../src/public/nodes-lease.js';
import { Controlled } from '../stories/gardener-pools.js';
import { InPlace, Plain } from '../stories/plain-pools.js';

interface Result {
  readonly window?: 'shoot' | TimeWindow | readonly TimeWindow[];
}

const now = '2026-11-30T12:00:00Z';
const machines = { namespace: 'shoot', name: 'gpu', snapshot: new Controlled().snapshot() };
const manual = {
  name: 'gpu',
  members: [],
  isRolling: false,
  cluster: { nodes: [], pods: [], budgets: [] },
};

function throughLease(policy: PoolPolicy): Result {
  const pool: LeasedPool = {
    labels: { pool: 'gpu' },
    target: 'v2',
    record: undefined,
    nodes: [],
    policy,
    options: {},
  };
  const read = readNodesLease(
    { metadata: describeNodesLease(undefined, { ...pool, refusals: new Map() }) },
    [],
  );
  return read.ok ? read.value.policy : {};
}

it.each<[string, (policy: PoolPolicy) => Result]>([
  ['runningPolicy', (changes) => runningPolicy(undefined, changes)],
  ['readNodesLease', throughLease],
  ['forecastPool for Machines', (policy) => forecastPool(machines, { now, policy }).policy],
  ['forecastPool for a conductor', (policy) => forecastPool(manual, { now, policy }).policy],
  [
    'forecastPool for a conductor with changes',
    (changes) => forecastPool(manual, { now, changes }).policy,
  ],
  [
    'forecastPool for plain nodes',
    (policy) => forecastPool({ ...new Plain().snapshot(), policy }, { now }).policy,
  ],
  [
    'forecastPool for an InPlacePool',
    (changes) => forecastPool(new InPlace().snapshot(), { now, changes }).policy,
  ],
])('%s takes a window as a string, and returns it as an object', (_, resultOf) => {
  const night = { days: ['Sat'], start: '22:00', end: '04:00' };
  expect(resultOf({ window: 'Sat 22:00-04:00' }).window).toEqual(night);
  expect(resultOf({ window: ['Sat 22:00-04:00'] }).window).toEqual([night]);
});

it.each(['Weekends 22:00-04:00', 'Sat,Snu 22:00-04:00'])(
  'the misspelt window %s is refused, and never read as another day',
  (window) => {
    const policy = { window };
    expect(checkPolicy(runningPolicy(undefined, policy)).ok).toBe(false);
    for (const pool of [machines, manual, { ...new Plain().snapshot(), policy }]) {
      expect(() => forecastPool(pool, { now, policy })).toThrow('which is not a day');
    }
  },
);
