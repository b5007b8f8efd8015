import { readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { splitPolicy } from '../../src/drivers/conductor/record-additions.js';
import { policySchema, resolvePolicy } from '../../src/policy.js';
import type { PoolPolicy } from '../../src/index.js';
import { readConductorRecord, runningPolicy } from '../../src/conductor.js';
import { Conducted } from '../core/health/rollouts.js';

const known = { soak: '1h', window: { start: '12:00', end: '18:00' } };

function stored(policy: PoolPolicy) {
  const pool = new Conducted(policy);
  pool.after(0);
  return { lease: pool.lease, record: JSON.parse(pool.record()) as Record<string, unknown> };
}

const leaseWith = (record: object) => ({
  metadata: { annotations: { 'inplace.gardener.cloud/conductor-record': JSON.stringify(record) } },
});

it.each<PoolPolicy>([
  { mayChange: ['nvidia.com/gpu'], recoveryTimeout: '1h', compareWithBaseline: true },
  { drainDespiteImpossibleBudgets: ['db/primary'] },
])('%j is stored beside the policy that the first conductors read', (later) => {
  const { lease, record } = stored({ ...known, ...later });
  expect([record['policy'], record['morePolicy']]).toEqual([known, later]);
  expect(runningPolicy(lease)).toEqual({ ...known, ...later });
});

it('the stored policy has every key that 1330c7a declares, and no other', () => {
  const declared = readFileSync(
    new URL(
      '../../../../tools/public-api/baselines/1330c7a/declarations.golden.txt',
      import.meta.url,
    ),
    'utf8',
  );
  const bodies = [
    ...declared.matchAll(/^export interface (?:RolloutSchedule|PoolPolicy) [^]*?^}/gm),
  ].join();
  const accepted = [...bodies.matchAll(/readonly (\w+)\?:/g)].map(([, key]) => key);
  const firstOf = (key: string) => Object.keys(splitPolicy({ [key]: true }).policy ?? {});
  expect(new Set(Object.keys(policySchema.properties).flatMap(firstOf))).toEqual(new Set(accepted));
});

it('what the first conductors would drop from the progress is stored beside it, and outlives their writes', () => {
  const { lease, record } = stored(known);
  expect([record['progress'], Object.keys(record['moreProgress'] ?? {})]).toEqual([
    expect.not.stringContaining('tracked'),
    ['tracked', 'baselines'],
  ]);
  expect(readConductorRecord(lease)).toMatchObject({
    value: { progress: expect.stringContaining('nvidia.com/gpu') },
  });
  expect(readConductorRecord(leaseWith({ ...record, moreProgress: { tracked: 1 } }))).toMatchObject(
    {
      error: { code: 'RECORD_UNREADABLE' },
    },
  );
});

it('a resolved policy can be read back', () => {
  expect(
    runningPolicy(stored(resolvePolicy({ ...known, drainTimeout: '1h' })).lease),
  ).toMatchObject({ ...known, drainTimeout: '1h' });
});

it.each([
  [{ policy: { ...known, approvals: [] } }, 'approvals is not a known key'],
  [{ morePolicy: { approvals: [] } }, 'approvals is not a known key'],
  [{ policy: { soak: 60 } }, 'soak must be a duration'],
  [{ morePolicy: 'soak' }, 'it must be an object'],
])('a running rollout with %j is not continued without its policy', (damage, error) => {
  const record = { ...stored(known).record, ...damage };
  expect(readConductorRecord(leaseWith(record))).toMatchObject({
    value: { policyError: expect.stringContaining(error) },
  });
  expect(() => runningPolicy(leaseWith(record))).toThrow(error);
  expect(runningPolicy(leaseWith({ ...record, endedAt: '2026-11-30T13:00:00Z' }))).toEqual({});
});
