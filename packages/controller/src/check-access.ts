import {
  type Clock,
  type KubeClient,
  type Logger,
  MissingAccessError,
  requireAccess,
} from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { controlAccess, inPlacePoolAccess, ownNamespaceAccess, targetAccess } from './access.js';
import { callSecretAccess } from './calls/policy.js';

export interface AccessCheck {
  readonly control: Pick<KubeClient, 'create'>;
  readonly target: Pick<KubeClient, 'create'>;
  readonly namespace: string;
  readonly inPlacePools?: boolean | undefined;
  /** Its checks and hooks may name Secrets. */
  readonly policy?: PoolPolicy | undefined;
  readonly log: Pick<Logger, 'warn'>;
  /** Aborts at shutdown. Checks that it interrupts log no warning. */
  readonly signal?: AbortSignal | undefined;
  readonly clock?: Clock | undefined;
}

/** How long to wait for a server that is restarting. */
const serverRestartMilliseconds = 120_000;

/**
 * Checks the controller's permissions in both clusters. An unreachable server is not an error here.
 *
 * @throws AggregateError of a MissingAccessError for each place where rights are missing.
 */
export async function checkAccess({
  control,
  target,
  namespace,
  inPlacePools,
  policy,
  log,
  signal,
  clock,
}: AccessCheck): Promise<void> {
  const onFailure = (err: unknown): void => log.warn({ err }, 'Waiting for the API server');
  const question = { signal, clock, patienceMilliseconds: serverRestartMilliseconds, onFailure };
  const results = await Promise.allSettled([
    requireAccess(control, inPlacePools ? ownNamespaceAccess : controlAccess, {
      ...question,
      namespace,
    }),
    requireAccess(
      target,
      inPlacePools ? [...targetAccess, ...inPlacePoolAccess] : targetAccess,
      question,
    ),
    ...callSecretAccess(policy).map((secrets) =>
      requireAccess(target, secrets.rules, { ...question, namespace: secrets.namespace }),
    ),
  ]);
  const missing: MissingAccessError[] = [];
  for (const [at, result] of results.entries()) {
    const clusterOf = at === 0 ? 'machines' : 'nodes';
    if (result.status === 'fulfilled') continue;
    if (result.reason instanceof MissingAccessError) {
      missing.push(result.reason);
    } else if (signal?.aborted !== true) {
      log.warn({ err: result.reason, clusterOf }, 'RBAC permissions could not be checked');
    }
  }
  if (missing.length > 0) throw new AggregateError(missing);
}
