import { describe, expect, it } from '@jest/globals';
import { formatConductorRecord } from '../../src/drivers/conductor/record.js';
import type { PoolPolicy } from '../../src/index.js';
import { describeNodesLease } from '../../src/public/nodes-lease.js';
import { policyWarnings, resolvePolicy } from '../../src/policy.js';
import { kinds } from '../stories/kinds.js';

describe.each<[PoolPolicy, readonly string[]]>([
  [{}, []],
  [{ drainTimeout: '2h' }, []],
  [{ drainDespiteImpossibleBudgets: ['apps/web'] }, ['drainDespiteImpossibleBudgets']],
  [{ drainDespiteImpossibleBudgets: [] }, []],
  [{ drainDespiteImpossibleBudgets: true, onDrainTimeout: 'give-back' }, []],
])('%j deletes protected pods through %j', (policy, keys) => {
  it.each(Object.entries(kinds))('says the report of %s', (_, create) => {
    const pool = create(policy, 2);
    pool.after(0);
    const warnings = pool.report().warnings.filter(({ code }) => code === 'DELETES_PROTECTED_PODS');
    expect(warnings.map(({ detail }) => detail.split(' ')[0])).toEqual(keys);
  });

  it('also once it is resolved, in words that an API server does not cut off', () => {
    const warnings = policyWarnings(resolvePolicy(policy), 'nodes');
    expect(
      warnings.filter(({ detail, help }) => `spec.policy: ${detail}; ${help}`.length <= 120),
    ).toHaveLength(keys.length);
  });
});

it('a pool that drains no pod deletes none', () => {
  expect(
    policyWarnings({ drainDespiteImpossibleBudgets: true, drainPodSelector: 'none' }, 'nodes'),
  ).toEqual([]);
});

it('a Lease does not turn a resolved default into a configured timeout', () => {
  const pool = {
    labels: {},
    target: 'v2',
    nodes: [],
    policy: resolvePolicy({}),
    options: {},
    refusals: new Map(),
  };
  const record = formatConductorRecord({
    version: 1,
    startedAt: '2026-11-30T12:00:00Z',
    maxUnavailable: 1,
    slots: [],
    finished: [],
    finishedCount: 0,
    policy: pool.policy,
  });
  const stored = JSON.stringify([describeNodesLease(undefined, pool), record]);
  expect([stored.includes('updateTimeout'), stored.includes('drainTimeout')]).toEqual([
    true,
    false,
  ]);
});
