import { readableMetadata } from '@gardener-inplace/node-state/internal';
import { withoutDefinitions } from '../../policy/actions.js';
import { type CanonicalPolicy, type PoolPolicy, withParsedWindow } from '../../policy/policy.js';
import { resolveRules } from '../../policy/rules.js';
import { canonicalPolicy } from '../../policy/spellings.js';
import { type ConductorRecord, readConductorRecord, trimRecord } from './record.js';
import type { ConductorPlan, ConductorSnapshot, ConductorWrite } from './types.js';
import { recordWrite } from './writes.js';

/**
 * The policy of the rollout that a conductor's Lease records as running, with some keys changed.
 * Continuing without it would skip the rollout's soak and windows. If no rollout is running, the
 * result is `changes`. Of checks and hooks only the names are recorded, so a plan waits until
 * `changes` defines them.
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
  const stored = readConductorRecord(lease);
  const running = stored.ok && stored.value?.endedAt === undefined ? stored.value : undefined;
  if (running?.policyError !== undefined) {
    throw new TypeError(
      `runningPolicy: the stored policy cannot be read: ${running.policyError}. Upgrade, or pass a whole policy.`,
    );
  }
  const { canary, ...recorded } = running?.policy ?? {};
  // A new soak implies a canary even if there was none so far, and turning canaries off ends the
  // soak.
  return {
    ...(canary ? { canary } : {}),
    ...recorded,
    ...(changes.canary === 0 && { soak: '0s' }),
    ...withParsedWindow(changes),
  };
}

/**
 * The write that stores a changed policy in the Lease, if the plan does not. `planConductor` stores
 * it only along with other changes, so a soak that is raised while the rollout waits would be
 * unknown to the next caller. Send this once, at the start: conductors with different policies
 * would otherwise overwrite each other forever.
 *
 * @param plan what `planConductor` returned for this snapshot and policy
 */
export function runningPolicyWrites(
  snapshot: ConductorSnapshot,
  plan: Pick<ConductorPlan, 'record' | 'maxUnavailable'> &
    Partial<Record<keyof ConductorPlan, unknown>>,
  policy: PoolPolicy,
): readonly ConductorWrite[] {
  const { record, maxUnavailable } = plan;
  if (!snapshot.lease || record === undefined || record.endedAt !== undefined) return [];
  if (hasPolicy(record, policy)) return [];
  return [
    recordWrite(
      snapshot.pool,
      readableMetadata(snapshot.lease),
      withSettings(record, policy, maxUnavailable),
    ),
  ];
}

export const hasPolicy = (record: ConductorRecord, policy: PoolPolicy): boolean =>
  record.policyError === undefined &&
  isSame(record.policy ?? {}, withoutDefinitions(canonicalPolicy(policy)));

const isSame = (a: PoolPolicy, b: PoolPolicy): boolean =>
  (Object.keys({ ...a, ...b }) as (keyof PoolPolicy)[]).every(
    (key) => JSON.stringify(a[key]) === JSON.stringify(b[key]),
  );

/** The record with the settings that `status` and later calls read from it. */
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
