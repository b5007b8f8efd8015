import {
  type InPlacePool,
  type Machine,
  type MachineDeployment,
  marks,
  orchestrationTypeOf,
  resources,
} from '@gardener-inplace/api';
import { callSecretAccess } from '@gardener-inplace/controller';
import {
  type AccessQuestion,
  isKubeError,
  type KubeObject,
  listAll,
  missingAccess,
  MissingAccessError,
  requireAccess,
  type Resource,
  retryFor,
  sleep,
  StartError,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import { poolNameOf } from '@gardener-inplace/rollout/machines';
import { type Cluster, refuseGarden } from '../cluster/cluster.js';
import { listPoolLeases } from '../cluster/pool-facts.js';
import { ifVisible, isHidden } from '../cluster/visible.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { Problem } from '../problem/problem.js';
import { clusterRules, systemRules } from './access.js';

/** Undefined if the pool has no Lease yet. */
export async function readLease(
  { target, options }: Cluster,
  pool: string,
): Promise<KubeObject | undefined> {
  try {
    return await target.get(resources.leases, conductorLease(pool), options);
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  }
}

/** @throws MissingAccessError with the rules that a conductor lacks. */
export async function requireRights(
  { target, options }: Cluster,
  pool: string,
  policy: PoolPolicy,
  retries: AccessQuestion = {},
): Promise<void> {
  const question = { ...options, ...retries };
  await requireAccess(target, clusterRules, question);
  await requireAccess(target, systemRules(pool, policy.window === 'shoot'), {
    ...question,
    namespace: conductorLease(pool).namespace,
  });
  for (const { namespace, rules } of callSecretAccess(policy)) {
    await requireAccess(target, rules, { ...question, namespace });
  }
}

/** How long the checks at the start wait for an API server. */
const startMilliseconds = 2 * 60_000;
const restartRetryMilliseconds = 1000;

interface Restart {
  /** Whether to wait for the server at all. */
  readonly mayWait: () => boolean;
  readonly onFailure: (error: unknown) => void;
}

/**
 * Repeats a check while the API server restarts. A right that is really missing ends it within
 * seconds.
 */
export async function outlastRestart<T>(
  check: () => Promise<T>,
  cluster: Cluster,
  pool: string,
  policy: PoolPolicy,
  { mayWait, onFailure }: Restart,
): Promise<T> {
  const end = systemClock.monotonic() + startMilliseconds;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      const isMissing = error instanceof MissingAccessError;
      const mayPass = isMissing || (isKubeError(error) && retryFor(error).kind !== 'never');
      const left = end - systemClock.monotonic();
      if (!mayPass || !mayWait() || left <= 0 || cluster.options.signal?.aborted === true) {
        throw error;
      }
      if (isMissing || (isKubeError(error) && error.code === 403)) {
        await refuseGarden(cluster);
        await requireRights(cluster, pool, policy, { patienceMilliseconds: left, onFailure });
      }
      if (!isMissing) onFailure(error);
      await sleep(systemClock, restartRetryMilliseconds, cluster.options.signal);
    }
  }
}

/**
 * Throws the error that ended a conductor, with advice that is true. A 403 alone does not prove
 * that a right is missing.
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
  if (!isKubeError(error) || error.code !== 403) throw error;
  const refused = (help: string): Problem =>
    new Problem(error.reason, { where: 'API server', detail: error.message, help });
  await requireRights(cluster, pool, policy).catch((cause: unknown) => {
    throw isKubeError(cause)
      ? refused(
          'the server answers no access review either; check that it is ready, and log in again',
        )
      : cause;
  });
  throw refused(
    'your roles allow this request; if it is refused again, check the admission policies and webhooks',
  );
}

/**
 * Says what to do instead, if the name is that of an InPlacePool or a pool under `runNodeRollout`,
 * and of no pool that a conductor could roll.
 *
 * @throws Problem `NOT_MANUAL`
 */
export async function refuseOtherKinds(
  call: Pick<Call, 'flags'>,
  cluster: Cluster,
  name: string,
): Promise<void> {
  const { target, options } = cluster;
  const pool = await target
    .get<InPlacePool>(resources.inPlacePools, { name }, options)
    .catch(() => undefined);
  const isLeased =
    pool === undefined &&
    (await listPoolLeases(cluster).catch(() => [])).some(({ metadata }) => metadata?.name === name);
  if (pool === undefined && !isLeased) return;
  const gardenerPoolNodes = await ifVisible(
    target.list(resources.nodes, { ...options, labelSelector: `${marks.pool}=${name}`, limit: 1 }),
  );
  if (gardenerPoolNodes?.items.length) return;
  throw rolledByOthers(
    call,
    name,
    isLeased ? 'lease' : 'inplacepool',
    pool?.spec.orchestrationType === 'Manual',
  );
}

export const rolledByOthers = (
  call: Pick<Call, 'flags'>,
  name: string,
  kind: 'inplacepool' | 'lease',
  isManual = false,
): Problem => {
  const namespace = kind === 'lease' ? undefined : '';
  return new Problem('NOT_MANUAL', {
    where: `pool ${name}`,
    detail:
      kind === 'lease'
        ? 'a program rolls this pool with runNodeRollout'
        : 'an InPlacePool is rolled by its controller, with the policy in its spec',
    help: isManual
      ? `set spec.orchestrationType to Auto, or select nodes as shown by ${commandsFor(call, '').status(name)}`
      : `follow the rollout with ${commandsFor(call, namespace).watch(name)}`,
  });
};

/**
 * Refuses a pool whose MachineDeployments say that it is automatic. The owner of a Shoot sees none,
 * and is not stopped. Resolves to whether the pool's strategy was visible.
 *
 * @throws Problem `NOT_MANUAL`
 */
export async function requireManual(
  call: Pick<Call, 'flags'>,
  cluster: Cluster,
  pool: string,
  nodeNames: readonly string[],
): Promise<boolean> {
  const visibleDeployments = await listVisible<MachineDeployment>(
    cluster,
    resources.machineDeployments,
    cluster.namespace,
  );
  const deployments = visibleDeployments.filter((deployment) => poolNameOf(deployment) === pool);
  let isVisible = false;
  for (const at of new Set(deployments.map(({ metadata }) => metadata?.namespace))) {
    // A seed holds the machines of many Shoots, whose pools may have the same name.
    const machines = await listVisible<Machine>(cluster, resources.machines, at);
    const named = machines.flatMap(({ metadata }) => metadata?.labels?.[marks.machineNode] ?? []);
    if (
      named.length > 0 &&
      nodeNames.length > 0 &&
      !named.some((name) => nodeNames.includes(name))
    ) {
      continue;
    }
    isVisible = true;
    if (
      !deployments.some(
        (deployment) => deployment.metadata?.namespace === at && isAutomatic(deployment),
      )
    ) {
      continue;
    }
    throw new Problem('NOT_MANUAL', {
      where: `pool ${pool}`,
      detail: 'the pool selects its nodes automatically',
      help: `follow the rollout with ${commandsFor(call, at).watch(pool)}`,
    });
  }
  return isVisible;
}

/**
 * A server that answers access reviews loads its roles within seconds. A refusal that lasts longer
 * has another cause.
 */
const attemptsDespiteRights = 6;
/** After this the loop reports the failure, and asks again. */
const reviewMilliseconds = 5000;

/**
 * Empty if the user may not list the kind, or the cluster lacks it. A restarting server answers 403
 * too, so an access review decides.
 */
async function listVisible<T extends KubeObject>(
  { control, options }: Cluster,
  resource: Resource,
  namespace: string | undefined,
): Promise<readonly T[]> {
  const rules = [{ apiGroups: [resource.group], resources: [resource.plural], verbs: ['list'] }];
  for (let attempt = 1; ; attempt += 1) {
    try {
      return (await listAll<T>(control, resource, { ...options, namespace })).items;
    } catch (error) {
      if (!isHidden(error)) throw error;
      if (isKubeError(error, 'NotFound') || attempt === attemptsDespiteRights) return [];
      if (
        (
          await missingAccess(control, rules, {
            ...options,
            namespace,
            patienceMilliseconds: reviewMilliseconds,
          })
        ).length > 0
      ) {
        return [];
      }
      await sleep(systemClock, restartRetryMilliseconds, options.signal);
    }
  }
}

const isAutomatic = (deployment: MachineDeployment): boolean =>
  deployment.spec?.strategy?.type === 'InPlaceUpdate' &&
  orchestrationTypeOf(deployment).value !== 'Manual';
