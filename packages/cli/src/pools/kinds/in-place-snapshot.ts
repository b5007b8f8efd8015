// Reconstructs what the controller knows of an InPlacePool, and checks whether a controller is
// working on the pool at all.
import { type InPlacePoolVerdict, judgeInPlacePool } from '@gardener-inplace/admission-handlers';
import type { InPlacePool, Node, Pod } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { checkPolicy, type PoolPolicy } from '@gardener-inplace/rollout';
import { passReadingOn } from '@gardener-inplace/rollout/internal';
import type { InPlacePoolSnapshot } from '@gardener-inplace/rollout/nodes';
import { policyUnlessEmpty } from '../../files/read-policy.js';
import type { ClusterObjects } from '../cluster-objects.js';
import type { Absence, Doubt } from '../pool.js';

type PoolError = { readonly field: string; readonly detail: string };

/** The planner's input, with the narrower types of objects that have been checked. */
export interface Snapshot extends InPlacePoolSnapshot {
  readonly pool: InPlacePool;
  readonly pools: readonly InPlacePool[];
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly review: Omit<InPlacePoolVerdict, 'errors'> & { readonly errors: readonly PoolError[] };
}

/** How long a leader may still write after the last renewal of its Lease. */
const lastWritesMilliseconds = 15_000;

/** Whether the controller selects the pool's nodes by itself, which is the default. */
export const isAutomatic = ({ spec }: InPlacePool): boolean => spec.orchestrationType !== 'Manual';

/** Builds what the controller would plan with. A policy from the user replaces that of the pool. */
export function buildSnapshot(
  stored: InPlacePool,
  objects: ClusterObjects,
  userPolicy: PoolPolicy = {},
): Snapshot {
  const { inPlacePools = [], nodes, pods = [], budgets = [], serverVersion } = objects;
  const hasUserPolicy = policyUnlessEmpty(userPolicy) !== undefined;
  const pool = hasUserPolicy
    ? { ...stored, spec: { ...stored.spec, policy: { ...userPolicy } } }
    : stored;
  const pools = inPlacePools.map((each) => (each === stored ? pool : each));

  // The status is about the stored policy, so its errors do not apply to that of the user.
  const review = judgeInPlacePool(pool, { pools, nodes, serverVersion });
  const errors = review.errors.length > 0 || hasUserPolicy ? review.errors : errorsInStatus(pool);
  return {
    ...passReadingOn(objects),
    pool,
    pools,
    nodes,
    pods,
    budgets,
    volumes: objects.volumes,
    replicas: objects.replicas,
    resourceSlices: objects.resourceSlices,
    review: { ...review, errors },
  };
}

/**
 * Returns an error that only the controller can find. Only the controller knows its namespace, and
 * therefore which Secrets the checks and hooks may name.
 */
function errorsInStatus(pool: InPlacePool): readonly PoolError[] {
  const blocked = findCondition(pool, 'Blocked');
  if (blocked?.reason !== 'PoolInvalid') return [];
  const isStatusCurrent = findGenerationDoubt(pool) === undefined;
  if (!isStatusCurrent || !hasChecksOrHooks(pool)) return [];
  return [{ field: 'status', detail: `the controller reports "${blocked.message}"` }];
}

function hasChecksOrHooks({ spec }: InPlacePool): boolean {
  const policy = checkPolicy(spec.policy ?? {});
  if (!policy.ok) return false;
  return policy.value.checks !== undefined || policy.value.hooks !== undefined;
}

/** Returns a doubt if no controller has seen the current generation of the pool. */
export function findGenerationDoubt({ metadata, status }: InPlacePool): Doubt | undefined {
  // Only a manifest that has not been applied has no generation.
  if (metadata?.generation === undefined) return undefined;
  const observed = status?.observedGeneration;
  if (observed !== undefined && observed >= metadata.generation) return undefined;

  const unseen = observed === undefined ? 'this pool' : 'the last change of this pool';
  return {
    detail: `no controller has seen ${unseen}`,
    help: 'check that gardener-inplace-controller is running with inPlacePools: true',
    isStale: true,
  };
}

/**
 * Reports that no controller is active, if its Lease has lapsed and the status has not changed
 * since.
 */
export function findControllerAbsence(
  { status }: InPlacePool,
  { lapsedController: lease }: ClusterObjects,
): (Absence & Doubt) | undefined {
  if (lease === undefined) return undefined;

  // A controller without leader election may have followed the one that left the Lease behind.
  const lastLeaderWrite = Date.parse(lease.since) + lastWritesMilliseconds;
  const hasLaterWrite = status?.conditions?.some(
    ({ lastTransitionTime }) => Date.parse(lastTransitionTime) > lastLeaderWrite,
  );
  if (hasLaterWrite) return undefined;

  const summary = 'no controller is active';
  const detail = `${summary}: the Lease ${lease.namespace}/${lease.name} was last renewed at ${lease.since}`;
  return { summary, detail, help: 'find out why', namespace: lease.namespace };
}
