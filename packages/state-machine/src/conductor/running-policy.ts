import type { PoolPolicy } from '../pool/policy.js';
import { readConductorRecord } from './record.js';
import type { ConductorSnapshot } from './types.js';

/**
 * The policy of the rollout that a conductor's Lease records as running, with some keys changed. Continuing without it would skip the
 * rollout's soak and windows. If no rollout is running, the result is `changes`.
 *
 * @example planConductor(snapshot, runningPolicy(snapshot.lease, { maxUnavailable: 3 }), new Date())
 */
export function runningPolicy(lease: ConductorSnapshot['lease'], changes: PoolPolicy = {}): PoolPolicy {
  const stored = readConductorRecord(lease);
  const { canary, ...recorded } = (stored.ok && stored.value?.endedAt === undefined && stored.value?.policy) || {};
  // A new soak implies a canary even if there was none so far, and turning canaries off ends the soak.
  return { ...(canary ? { canary } : {}), ...recorded, ...(changes.canary === 0 && { soak: '0s' }), ...changes };
}
