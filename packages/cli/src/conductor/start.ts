import { type Machine, type MachineDeployment, marks, orchestrationTypeOf, resources } from '@gardener-inplace/api';
import { isKubeError, type KubeObject, listAll, requireAccess, StartError } from '@gardener-inplace/kube-runtime';
import { conductorLease, poolNameOf, type PoolPolicy } from '@gardener-inplace/state-machine';
import type { Cluster } from '../cluster/cluster.js';
import { ifVisible } from '../cluster/pool-facts.js';
import { Problem } from '../problem/problem.js';
import { clusterRules, systemRules } from './access.js';

/** Undefined if the pool has no Lease yet. */
export async function readLease({ target, options }: Cluster, pool: string): Promise<KubeObject | undefined> {
  try {
    return await target.get(resources.leases, conductorLease(pool), options);
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  }
}

/** @throws MissingAccessError with the rules that a conductor lacks. */
export async function requireRights({ target, options }: Cluster, pool: string, { window }: PoolPolicy): Promise<void> {
  await requireAccess(target, clusterRules, options);
  await requireAccess(target, systemRules(pool, window === 'shoot'), { ...options, namespace: conductorLease(pool).namespace });
}

/** The error that ended a conductor, with advice that is true. A 403 alone does not prove that a right is missing. */
export async function withAdvice(error: unknown, checkRights: () => Promise<void>): Promise<unknown> {
  if (error instanceof StartError) return new Problem(error.code, error.facts);
  if (!isKubeError(error) || error.code !== 403) return error;
  const refused = (help: string): Problem => new Problem(error.reason, { where: 'API server', detail: error.message, help });
  return checkRights().then(
    () => refused('your roles allow this request; check the admission policies and webhooks, then run this command again'),
    (cause: unknown) =>
      isKubeError(cause) ? refused('the server does not even tell your rights; check that it is ready, and log in again') : cause,
  );
}

/**
 * Refuses a pool whose MachineDeployments say that it is automatic. The owner of a Shoot sees none, and is not stopped.
 *
 * @throws Problem `NOT_MANUAL`
 */
export async function requireManual({ control, namespace, options }: Cluster, pool: string, nodeNames: readonly string[]): Promise<void> {
  const found = await ifVisible(listAll<MachineDeployment>(control, resources.machineDeployments, { ...options, namespace }));
  const automatic = (found?.items ?? []).filter((deployment) => poolNameOf(deployment) === pool && isAutomatic(deployment));
  for (const at of new Set(automatic.map(({ metadata }) => metadata?.namespace))) {
    // A seed holds the machines of many Shoots, whose pools may have the same name.
    const machines = await ifVisible(listAll<Machine>(control, resources.machines, { ...options, namespace: at }));
    const named = (machines?.items ?? []).flatMap(({ metadata }) => metadata?.labels?.[marks.machineNode] ?? []);
    if (named.length > 0 && nodeNames.length > 0 && !named.some((name) => nodeNames.includes(name))) continue;
    throw new Problem('NOT_MANUAL', {
      where: `pool ${pool}`,
      detail: 'the pool selects its nodes automatically',
      help: 'follow the rollout with kubectl inplace status',
    });
  }
}

const isAutomatic = (deployment: MachineDeployment): boolean =>
  deployment.spec?.strategy?.type === 'InPlaceUpdate' && orchestrationTypeOf(deployment).value !== 'Manual';
