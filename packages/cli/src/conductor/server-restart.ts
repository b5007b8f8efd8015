// Lets the checks at the start of `roll` tolerate an API server that is restarting. Such a server
// denies requests at first, so an access review has to show whether a permission is really missing.
import {
  isKubeError,
  type KubeObject,
  listAll,
  MissingAccessError,
  type Resource,
  retryFor,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { missingAccess, sleep } from '@gardener-inplace/kube-runtime/internal';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { type Cluster, refuseGarden } from '../cluster/cluster.js';
import { isHidden } from '../cluster/visible.js';
import { isForbidden, requireRights } from './permissions.js';

/** How long the checks at the start wait for an API server. */
const startMilliseconds = 2 * 60_000;

const restartRetryMilliseconds = 1000;

/**
 * How often a list is tried although the access review allows it. A server that answers reviews
 * loads its roles within seconds, so a longer refusal has another cause.
 */
const maxListAttempts = 6;

/** How long an access review is retried. After that, the caller reports the failure and retries. */
const reviewMilliseconds = 5000;

interface Restart {
  /** Whether to wait for the server at all. */
  readonly mayWait: () => boolean;
  /** Reports a failure that is going to be retried. */
  readonly onFailure: (error: unknown) => void;
}

/**
 * Repeats a check while the API server restarts. If a permission is really missing, an access
 * review shows that within seconds, and its error is thrown.
 */
export async function outlastRestart<T>(
  check: () => Promise<T>,
  cluster: Cluster,
  pool: string,
  policy: PoolPolicy,
  { mayWait, onFailure }: Restart,
): Promise<T> {
  const deadline = systemClock.monotonic() + startMilliseconds;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      const timeLeft = deadline - systemClock.monotonic();
      if (!mayBeCausedByRestart(error) || !mayWait()) throw error;
      if (timeLeft <= 0 || cluster.options.signal?.aborted === true) throw error;

      const isMissingAccess = error instanceof MissingAccessError;
      if (isMissingAccess || isForbidden(error)) {
        await refuseGarden(cluster);
        await requireRights(cluster, pool, policy, { patienceMilliseconds: timeLeft, onFailure });
      }
      if (!isMissingAccess) onFailure(error);
      await sleep(systemClock, restartRetryMilliseconds, cluster.options.signal);
    }
  }
}

/** A restarting API server also denies access, until it has loaded its roles. */
function mayBeCausedByRestart(error: unknown): boolean {
  if (error instanceof MissingAccessError) return true;
  return isKubeError(error) && retryFor(error).kind !== 'never';
}

/**
 * Lists objects in the control cluster. The list is empty if the user may not list the kind, or the
 * cluster does not have it. A restarting server answers 403 too, so an access review decides.
 */
export async function listVisible<T extends KubeObject>(
  { control, options }: Cluster,
  resource: Resource,
  namespace: string | undefined,
): Promise<readonly T[]> {
  const rules = [{ apiGroups: [resource.group], resources: [resource.plural], verbs: ['list'] }];
  for (let attempt = 1; ; attempt += 1) {
    try {
      const list = await listAll<T>(control, resource, { ...options, namespace });
      return list.items;
    } catch (error) {
      if (!isHidden(error)) throw error;
      if (isKubeError(error, 'NotFound') || attempt === maxListAttempts) return [];

      const question = { ...options, namespace, patienceMilliseconds: reviewMilliseconds };
      const missingRules = await missingAccess(control, rules, question);
      if (missingRules.length > 0) return [];

      await sleep(systemClock, restartRetryMilliseconds, options.signal);
    }
  }
}
