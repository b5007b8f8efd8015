import { marks, type Node } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import {
  type ConductorPlan,
  type ConductorSnapshot,
  planConductor,
  type PoolPolicy,
} from '../../../src/index.js';
import { evictedWorkloads } from '../../../src/public/snapshot-needs.js';

const now = '2026-12-01T12:00:00Z';
const unwritable = { a: 'a webhook denies it' };

const candidate = (name: string): Node => ({
  metadata: {
    name,
    uid: name,
    resourceVersion: '7',
    labels: { [marks.pool]: 'gpu', [marks.candidate]: 'true' },
  },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
});

const podOn = (nodeName: string) => ({
  metadata: {
    namespace: 'lab',
    name: `web-${nodeName}`,
    labels: { app: 'web' },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'web', controller: true },
    ],
  },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

const budget = {
  metadata: { namespace: 'lab', name: 'web', generation: 1 },
  spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'web' } } },
  status: {
    disruptionsAllowed: 1,
    observedGeneration: 1,
    expectedPods: 3,
    desiredHealthy: 2,
    currentHealthy: 3,
  },
};

const pool: ConductorSnapshot = {
  pool: 'gpu',
  lease: undefined,
  nodes: ['a', 'b', 'c'].map(candidate),
  pods: [],
  budgets: [],
};
const withBudget = { ...pool, pods: ['a', 'b', 'c'].map(podOn), budgets: [budget] };

const selected = ({ writes }: ConductorPlan): string =>
  writes.flatMap(({ purpose, object }) => (purpose === 'select' ? object.name : [])).join('');

/** The Lease with a slot for `a`, whose selection has not arrived. */
function leaseAfterDenial(
  snapshot: ConductorSnapshot,
  policy: PoolPolicy,
): ConductorSnapshot['lease'] {
  return planConductor(snapshot, { ...policy, maxUnavailable: 1 }, now).writes[0]
    ?.body as ConductorSnapshot['lease'];
}

it('a node that cannot be written to is passed over, and the rollout does not end without it', () => {
  expect(selected(planConductor({ ...pool, unwritable }, {}, now))).toBe('b');
  expect(planConductor({ ...pool, nodes: [candidate('a')], unwritable }, {}, now)).toMatchObject({
    state: 'waiting',
    blocker: {
      code: 'NODES_SKIPPED',
      cause: expect.stringContaining('cannot write to a (a webhook denies it)'),
    },
  });
});

it.each<[string, ConductorSnapshot, PoolPolicy, string]>([
  ['leaves the other slots to other nodes', pool, { maxUnavailable: 2 }, 'b'],
  ['keeps the only slot', pool, { maxUnavailable: 1 }, ''],
  ['keeps its place as the canary', pool, { maxUnavailable: 3, canary: 1 }, ''],
  ['keeps its share of a disruption budget', withBudget, { maxUnavailable: 3 }, ''],
])(
  'since a late patch may still select it, one that has a slot %s',
  (_, snapshot, policy, expected) => {
    const plan = planConductor(
      { ...snapshot, lease: leaseAfterDenial(snapshot, policy), unwritable },
      policy,
      now,
    );
    expect([selected(plan), plan.record?.slots[0]?.node, plan.nodes[0]]).toEqual([
      expected,
      'a',
      expect.objectContaining({
        isAway: true,
        blocker: expect.objectContaining({ cause: unwritable.a }),
      }),
    ]);
  },
);

it('says that it cannot select the canary, not that it waits for its update', () => {
  const policy = { maxUnavailable: 3, canary: 1 };
  expect(
    planConductor({ ...pool, lease: leaseAfterDenial(pool, policy), unwritable }, policy, now),
  ).toMatchObject({
    state: 'waiting',
    blocker: { code: 'NODES_SKIPPED', cause: 'cannot write to a (a webhook denies it)' },
  });
});

it('evictedWorkloads names the workloads that the record waits for', () => {
  const lease = leaseAfterDenial(withBudget, { waitForPods: true });
  expect([
    evictedWorkloads({ lease }),
    evictedWorkloads({ lease: undefined }),
    evictedWorkloads({ record: '{' }),
  ]).toEqual([['web'], [], []]);
});
