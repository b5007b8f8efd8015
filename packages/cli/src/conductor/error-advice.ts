// Turns the error that ended a conductor into a problem that says what to do.
import { isKubeError, MissingAccessError, StartError } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { isForbidden, requireRights } from './permissions.js';
import { refuseOtherKinds } from './refuse-pools.js';

/**
 * Rethrows the error that ended a conductor, with advice that fits its cause. A 403 alone does not
 * prove that a permission is missing, so an access review decides.
 */
export async function throwWithAdvice(
  call: Pick<Call, 'flags'>,
  error: unknown,
  cluster: Cluster,
  pool: string,
  policy: PoolPolicy,
): Promise<never> {
  if (error instanceof MissingAccessError) await refuseOtherKinds(call, cluster, pool);
  if (error instanceof StartError) throw new Problem(error.code, error.facts);
  if (!isForbidden(error)) throw error;

  const refused = (help: string): Problem =>
    new Problem(error.reason, { where: 'API server', detail: error.message, help });
  try {
    await requireRights(cluster, pool, policy);
  } catch (reviewError) {
    if (!isKubeError(reviewError)) throw reviewError;
    throw refused(
      'the server answers no access review either; check that it is ready, and log in again',
    );
  }
  throw refused(
    'your roles allow this request; if it is refused again, check the admission policies and webhooks',
  );
}
