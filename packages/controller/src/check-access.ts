// Checks the controller's RBAC permissions at startup, so that a missing right is reported at once
// and not in the middle of a rollout.
import {
  type AccessRule,
  type Clock,
  type KubeClient,
  type Logger,
  MissingAccessError,
  requireAccess,
} from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { controlAccess, inPlacePoolAccess, ownNamespaceAccess, targetAccess } from './access.js';
import { callSecretAccess } from './calls/policy.js';

/** The clients and settings that decide which permissions the controller needs. */
export interface AccessCheck {
  /** The cluster that holds the Machines and the controller's Lease. */
  readonly control: Pick<KubeClient, 'create'>;
  /** The cluster that holds the Nodes and Pods. It may be the same as `control`. */
  readonly target: Pick<KubeClient, 'create'>;
  /** The namespace of the Machines, or with `inPlacePools` the controller's own namespace. */
  readonly namespace: string;
  /** Whether the controller rolls out InPlacePools instead of MachineDeployments. */
  readonly inPlacePools?: boolean | undefined;
  /** The controller must be able to read the Secrets that its checks and hooks name. */
  readonly policy?: PoolPolicy | undefined;
  readonly log: Pick<Logger, 'warn'>;
  /** Aborts at shutdown. Checks that it interrupts log no warning. */
  readonly signal?: AbortSignal | undefined;
  readonly clock?: Clock | undefined;
}

/** Rules that the controller needs in one namespace, or in a whole cluster. */
interface Requirement {
  /** Names the cluster in the log, by what it holds. */
  readonly clusterOf: 'machines' | 'nodes';
  readonly client: Pick<KubeClient, 'create'>;
  readonly rules: readonly AccessRule[];
  /** Default: the rules are needed in the whole cluster. */
  readonly namespace?: string;
}

/** How long to wait for a server that is restarting. */
const serverRestartMilliseconds = 120_000;

/**
 * Checks the controller's permissions in both clusters. An unreachable server is not an error here.
 *
 * @throws AggregateError with a MissingAccessError for each namespace or cluster that lacks rights.
 */
export async function checkAccess(check: AccessCheck): Promise<void> {
  const { log, signal, clock } = check;
  const onFailure = (err: unknown): void => log.warn({ err }, 'Waiting for the API server');
  const options = { signal, clock, patienceMilliseconds: serverRestartMilliseconds, onFailure };

  const requirements = listRequirements(check);
  const results = await Promise.allSettled(
    requirements.map(({ client, rules, namespace }) =>
      requireAccess(client, rules, { ...options, ...(namespace !== undefined && { namespace }) }),
    ),
  );

  const missing: MissingAccessError[] = [];
  for (const [index, { clusterOf }] of requirements.entries()) {
    const result = results[index];
    if (result?.status !== 'rejected') continue;

    if (result.reason instanceof MissingAccessError) {
      missing.push(result.reason);
    } else if (signal?.aborted !== true) {
      log.warn({ err: result.reason, clusterOf }, 'RBAC permissions could not be checked');
    }
  }
  if (missing.length > 0) throw new AggregateError(missing);
}

function listRequirements(check: AccessCheck): readonly Requirement[] {
  const { control, target, namespace, inPlacePools, policy } = check;
  const namespaceRules = inPlacePools ? ownNamespaceAccess : controlAccess;
  const clusterRules = inPlacePools ? [...targetAccess, ...inPlacePoolAccess] : targetAccess;

  return [
    { clusterOf: 'machines', client: control, rules: namespaceRules, namespace },
    { clusterOf: 'nodes', client: target, rules: clusterRules },
    ...callSecretAccess(policy).map((secrets): Requirement => ({
      clusterOf: 'nodes',
      client: target,
      ...secrets,
    })),
  ];
}
