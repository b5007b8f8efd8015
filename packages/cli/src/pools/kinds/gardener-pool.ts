// Implements the part of `Pool` that is the same for every pool of Gardener, whether or not its
// machines are visible.
import {
  forecastPool,
  type NamedPool,
  type NodePool,
  type PoolPolicy,
  rolloutHistory,
  setAsideWrite,
} from '@gardener-inplace/rollout';
import { type WaveLimit, waveLimitOfPolicy } from '@gardener-inplace/rollout/internal';
import { policyUnlessEmpty, requireGardenerPolicy } from '../../files/read-policy.js';
import type { ClusterObjects } from '../cluster-objects.js';
import { conductorFacts, findUnfinishedRollout } from '../conductor-state.js';
import type { Doubt, Pool } from '../pool.js';

const hiddenLeaseDoubt: Doubt = {
  detail:
    'you may not read the Lease of roll, so soaks and nodes that are degraded, lost or set aside are not shown',
  help: 'ask for the RBAC permission to get Leases in kube-system',
};

/**
 * Builds the shared methods. They take the rollout of a conductor into account, if there is one.
 */
export function gardenerPoolMethods(
  source: NamedPool | NodePool,
  objects: ClusterObjects,
): Pick<Pool, 'policy' | 'history' | 'forecast' | 'setAside'> {
  const facts = conductorFacts(objects, source.name);
  return {
    policy: (userPolicy) =>
      policyUnlessEmpty(userPolicy) ?? findUnfinishedRollout(objects, source.name)?.policy ?? {},
    history: (policy, now) =>
      rolloutHistory(source, {
        ...facts,
        policy: policyUnlessEmpty(requireGardenerPolicy(policy)),
        now,
      }),
    forecast: (_call, options) =>
      forecastPool(source, {
        ...options,
        ...facts,
        policy: options.policy && requireGardenerPolicy(options.policy),
      }),
    setAside: (name, decision, options) => setAsideWrite(source, name, decision, options),
  };
}

/** Gardener has no limit for a manual pool, so only a conductor or a policy can give it one. */
export function manualWaveLimit(
  policy: PoolPolicy,
  size: number,
  isConducted: boolean,
): WaveLimit | undefined {
  if (isConducted || policy.maxUnavailable !== undefined) {
    return waveLimitOfPolicy(policy, size, 'conductor');
  }
  const hasLimit = policy.manualMaximumParallel !== undefined;
  return hasLimit ? waveLimitOfPolicy(policy, size, 'user') : undefined;
}

/** Returns a doubt if the user may not read the Leases of conductors. */
export const findLeaseDoubt = ({ areLeasesHidden }: ClusterObjects): Doubt | undefined =>
  areLeasesHidden === true ? hiddenLeaseDoubt : undefined;
