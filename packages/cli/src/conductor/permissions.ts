// Asks the API server whether `roll` has the permissions that it needs.
import { callSecretAccess } from '@gardener-inplace/controller/internal';
import {
  type AccessQuestion,
  isKubeError,
  type KubeError,
  requireAccess,
} from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import type { Cluster } from '../cluster/cluster.js';
import { clusterRules, systemRules } from './access.js';

/**
 * Checks the permissions that a conductor needs for this pool and policy.
 *
 * @throws MissingAccessError with the rules that it lacks
 */
export async function requireRights(
  { target, options }: Cluster,
  pool: string,
  policy: PoolPolicy,
  retries: AccessQuestion = {},
): Promise<void> {
  const question = { ...options, ...retries };
  await requireAccess(target, clusterRules, question);

  const needsShootInfo = policy.window === 'shoot';
  await requireAccess(target, systemRules(pool, needsShootInfo), {
    ...question,
    namespace: conductorLease(pool).namespace,
  });

  for (const { namespace, rules } of callSecretAccess(policy)) {
    await requireAccess(target, rules, { ...question, namespace });
  }
}

export const isForbidden = (error: unknown): error is KubeError =>
  isKubeError(error) && error.code === 403;
