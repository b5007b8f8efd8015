import { isDeepStrictEqual } from 'node:util';
import { resources } from '@gardener-inplace/api';
import {
  conductorLease,
  type ConductorPlan,
  type ConductorSnapshot,
  type ConductorWrite,
  planConductor,
  type PoolPolicy,
} from '@gardener-inplace/state-machine';

const recordAnnotation = 'inplace.gardener.cloud/conductor-record';

/**
 * `planConductor` stores the policy only together with other changes. A soak or window that is tightened while the rollout waits would
 * be unknown to `status` and to the next call. Send this only once, or conductors with different policies overwrite each other forever.
 */
export function policyWrites(
  snapshot: ConductorSnapshot,
  { record }: ConductorPlan,
  policy: PoolPolicy,
  now: string,
): readonly ConductorWrite[] {
  // A plan that writes the record has already put this policy into it.
  if (record === undefined || record.endedAt !== undefined || isDeepStrictEqual(record.policy, policy)) return [];
  const resourceVersion = snapshot.lease?.metadata?.resourceVersion;
  const fresh = planConductor({ ...snapshot, lease: undefined }, policy, now).record;
  if (resourceVersion === undefined || fresh === undefined) return [];
  const annotations = {
    [recordAnnotation]: JSON.stringify({ ...record, policy, maxUnavailable: fresh.maxUnavailable, canary: fresh.canary }),
  };
  const address = { store: 'target', resource: resources.leases, object: conductorLease(snapshot.pool) } as const;
  return [{ ...address, purpose: 'record', verb: 'patch', type: 'merge', body: { metadata: { resourceVersion, annotations } } }];
}
