// Reads the policy of a running rollout from the conductor's Lease, and stores a changed one.
import { readableMetadata } from '@gardener-inplace/node-state/internal';
import { withoutDefinitions } from '../../policy/actions.js';
import {
  type CanonicalPolicy,
  overridePolicy,
  type PoolPolicy,
  withParsedWindow,
} from '../../policy/policy.js';
import { resolveRules } from '../../policy/rules.js';
import { canonicalPolicy } from '../../policy/spellings.js';
import {
  type ConductorRecord,
  findRunningRecord,
  isRunning,
  readConductorRecord,
  trimRecord,
} from './record.js';
import type { ConductorPlan, ConductorSnapshot, ConductorWrite } from './types.js';
import { recordWrite } from './writes.js';

/**
 * Returns the policy of the rollout that a conductor's Lease records as running, with some keys
 * changed. Continuing without it would skip the rollout's soak and windows. If no rollout is
 * running, the result is `changes`. Only the names of checks and hooks are recorded, so a plan
 * waits until `changes` defines them.
 *
 * @throws TypeError if the policy of a running rollout cannot be read. `readConductorRecord`
 *   reports that as `policyError`.
 * @example
 * planConductor(snapshot, runningPolicy(snapshot.lease, { maxUnavailable: 3 }), new Date());
 */
export function runningPolicy(
  lease: ConductorSnapshot['lease'],
  changes: PoolPolicy = {},
): CanonicalPolicy {
  const running = findRunningRecord(readConductorRecord(lease));
  if (running?.policyError !== undefined) {
    throw new TypeError(
      `runningPolicy: the stored policy cannot be read: ${running.policyError}. Upgrade, or pass a whole policy.`,
    );
  }

  return overridePolicy(withoutZeroCanary(running?.policy ?? {}), withParsedWindow(changes));
}

/** Drops a recorded `canary: 0`. The default then applies, so `{ soak: '1h' }` gets a canary. */
function withoutZeroCanary({ canary, ...otherKeys }: CanonicalPolicy): CanonicalPolicy {
  const hasCanaries = canary !== undefined && canary > 0;
  return hasCanaries ? { canary, ...otherKeys } : otherKeys;
}

/**
 * Returns the write that stores a changed policy in the Lease, if the plan does not.
 * `planConductor` stores it only along with other changes, so a soak that is raised while the
 * rollout waits would be unknown to the next caller. Send this once, at the start: conductors with
 * different policies would otherwise overwrite each other forever.
 *
 * @param plan what `planConductor` returned for this snapshot and policy
 */
export function runningPolicyWrites(
  snapshot: ConductorSnapshot,
  // Only two fields are read. The `Partial` lets an object literal have the other fields of a plan
  // too, with any type, where TypeScript would refuse them as excess properties.
  plan: Pick<ConductorPlan, 'record' | 'maxUnavailable'> &
    Partial<Record<keyof ConductorPlan, unknown>>,
  policy: PoolPolicy,
): readonly ConductorWrite[] {
  const { record, maxUnavailable } = plan;
  if (!snapshot.lease || !isRunning(record)) return [];
  if (hasPolicy(record, policy)) return [];

  const leaseMetadata = readableMetadata(snapshot.lease);
  return [recordWrite(snapshot.pool, leaseMetadata, withSettings(record, policy, maxUnavailable))];
}

/** Whether the record has this policy. The definitions of checks and hooks are not compared. */
export function hasPolicy(record: ConductorRecord, policy: PoolPolicy): boolean {
  if (record.policyError !== undefined) return false;
  return isSamePolicy(record.policy ?? {}, withoutDefinitions(canonicalPolicy(policy)));
}

function isSamePolicy(a: PoolPolicy, b: PoolPolicy): boolean {
  const keys = Object.keys({ ...a, ...b }) as (keyof PoolPolicy)[];
  return keys.every((key) => JSON.stringify(a[key]) === JSON.stringify(b[key]));
}

/**
 * Returns the record with this conductor's settings: its limit, policy and canaries.
 * `kubectl inplace status` and later calls read them.
 */
export function withSettings(
  record: Omit<ConductorRecord, 'maxUnavailable'>,
  policy: PoolPolicy,
  maxUnavailable: number,
): ConductorRecord {
  const { canary, soak, policy: canonical } = resolveRules(policy);
  return trimRecord({
    ...record,
    maxUnavailable,
    policy: withoutDefinitions(canonical),
    policyError: undefined,
    canary: canary > 0 ? { nodes: canary, soakMilliseconds: soak } : undefined,
  });
}
