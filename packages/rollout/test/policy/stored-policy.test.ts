import { expect, it } from '@jest/globals';
import { resolvePolicy } from '../../src/policy.js';
import type { PoolPolicy } from '../../src/index.js';
import { readConductorRecord } from '../../src/drivers/conductor/record.js';
import { runningPolicy } from '../../src/drivers/conductor/running-policy.js';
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

const more = { mayChange: ['nvidia.com/gpu'], drainDespiteImpossibleBudgets: ['db/primary'] };

it('the policy and the progress are each stored in one piece', () => {
  const { lease, record } = stored({ ...known, ...more });
  expect(record['policy']).toEqual({ ...known, ...more });
  expect(record['progress']).toContain('"tracked"');
  expect(Object.keys(record).filter((key) => key.startsWith('more'))).toEqual([]);
  expect(runningPolicy(lease)).toEqual({ ...known, ...more });
});

it('morePolicy is read as a part of the policy', () => {
  const lease = leaseWith({ ...stored(known).record, morePolicy: more });
  expect(runningPolicy(lease)).toEqual({ ...known, ...more });
});

it.each([{ tracked: 1 }, 'tracked'])('a record with the moreProgress %j is damaged', (damage) => {
  const lease = leaseWith({ ...stored(known).record, moreProgress: damage });
  expect(readConductorRecord(lease)).toMatchObject({ error: { code: 'RECORD_UNREADABLE' } });
});

it('a moreProgress without a progress is ignored', () => {
  const record = { ...stored(known).record, progress: undefined, moreProgress: { tracked: [] } };
  const read = readConductorRecord(leaseWith(record));
  expect(read.ok).toBe(true);
  expect(read).not.toHaveProperty('value.progress');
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
