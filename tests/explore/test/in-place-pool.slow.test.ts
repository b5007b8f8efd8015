import { expect, it } from '@jest/globals';
import type { InPlacePoolSnapshot } from '@gardener-inplace/rollout/nodes';
import { exploreInPlacePool, inPlacePool } from '../src/in-place-pool/in-place-pool.js';
import * as planners from '../src/planners.js';
import type { Subject } from '../src/subject.js';

type Edit = (snapshot: InPlacePoolSnapshot) => InPlacePoolSnapshot;

const misled = (edit: Edit): Subject => ({
  ...planners,
  planInPlacePool: (snapshot, now) => planners.planInPlacePool(edit(snapshot), now),
});

const withPolicy =
  (change: object): Edit =>
  ({ pool, ...rest }) => ({
    ...rest,
    pool: { ...pool, spec: { ...pool.spec, policy: { ...pool.spec.policy, ...change } } },
  });

const ignoresCrashes = withPolicy({ mayChange: ['apps/shop'] });

/** Ignores the application's crashes as soon as it has recovered. */
const forgetsFaults: Edit = (snapshot) =>
  JSON.stringify(snapshot.pods).includes('CrashLoopBackOff') ? snapshot : ignoresCrashes(snapshot);

it('finishes both rounds after a bad kernel and a downgrade, and breaks nothing', () => {
  expect(exploreInPlacePool(planners, inPlacePool({ badKernel: 1 }, 'downgrade'))).toMatchObject({
    end: 'exhausted',
    findings: [],
  });
});

it.each([
  [
    'limit: n1, n2, n3 are away where 2 may be',
    withPolicy({ maxUnavailable: 3 }),
    { hasCanary: false, nodes: 4 },
  ],
  ['new round: n2 starts before n1 has soaked', withPolicy({ soak: '1m' }), {}],
  ['new round: n2 starts before n1 has passed its trial', ignoresCrashes, { badKernel: 2 }],
  [
    'stop: n2 starts while n1 is unhealthy',
    ignoresCrashes,
    { badKernel: 1, replicas: 'DaemonSet' },
  ],
  ['past fault: n3 starts before n2 is back', forgetsFaults, { badKernel: 1 }],
  [
    'complete: the round ends while n1 is unhealthy',
    ignoresCrashes,
    { hasCanary: false, badKernel: 1 },
  ],
  ['progress: round 1 never ends', withPolicy({ soak: '48h' }), {}],
] as const)('reports "%s" of a planner that is given another policy', (problem, edit, size) => {
  expect(exploreInPlacePool(misled(edit), inPlacePool(size)).findings[0]?.problem).toBe(problem);
});
