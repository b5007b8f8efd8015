// The checks with which `roll` starts: whether it has its permissions, and whether the pool is one
// that it may update. The checks tolerate an API server that is restarting.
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
  type KubeError,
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

/** Reads the conductor's Lease. Returns undefined if the pool has none yet. */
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

/** How long the checks at the start wait for an API server. */
const startMilliseconds = 2 * 60_000;
const restartRetryMilliseconds = 1000;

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

const isForbidden = (error: unknown): error is KubeError =>
  isKubeError(error) && error.code === 403;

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

/**
 * Refuses the name of an InPlacePool or of a pool under `runNodeRollout`, and says what to do
 * instead. The name is accepted if a worker pool, which a conductor could roll, has it too.
 *
 * @throws Problem `NOT_MANUAL`
 */
export async function refuseOtherKinds(
  call: Pick<Call, 'flags'>,
  cluster: Cluster,
  name: string,
): Promise<void> {
  const { target, options } = cluster;
  const inPlacePool = await target
    .get<InPlacePool>(resources.inPlacePools, { name }, options)
    .catch(() => undefined);
  if (inPlacePool === undefined && !(await hasPoolLease(cluster, name))) return;

  const workerPoolNodes = await ifVisible(
    target.list(resources.nodes, { ...options, labelSelector: `${marks.pool}=${name}`, limit: 1 }),
  );
  if (workerPoolNodes?.items.length) return;

  if (inPlacePool === undefined) throw rolledByOthers(call, name, 'lease');
  const isManual = inPlacePool.spec.orchestrationType === 'Manual';
  throw rolledByOthers(call, name, 'inplacepool', isManual);
}

async function hasPoolLease(cluster: Cluster, name: string): Promise<boolean> {
  const leases = await listPoolLeases(cluster).catch(() => []);
  return leases.some(({ metadata }) => metadata?.name === name);
}

/** Builds the error for a pool that another program updates. */
export function rolledByOthers(
  call: Pick<Call, 'flags'>,
  name: string,
  kind: 'inplacepool' | 'lease',
  isManual = false,
): Problem {
  // An InPlacePool has no namespace, so the commands for it need no namespace flag.
  const noNamespace = '';
  const namespace = kind === 'lease' ? undefined : noNamespace;
  return new Problem('NOT_MANUAL', {
    where: `pool ${name}`,
    detail:
      kind === 'lease'
        ? 'a program rolls this pool with runNodeRollout'
        : 'an InPlacePool is rolled by its controller, with the policy in its spec',
    help: isManual
      ? `set spec.orchestrationType to Auto, or select nodes as shown by ${commandsFor(call, noNamespace).status(name)}`
      : `follow the rollout with ${commandsFor(call, namespace).watch(name)}`,
  });
}

/**
 * Refuses a pool whose MachineDeployments say that it is automatic. The owner of a Shoot cannot
 * see them, and is not refused.
 *
 * @returns whether the pool's strategy was visible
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
  const namespaces = new Set(deployments.map(({ metadata }) => metadata?.namespace));

  let isStrategyVisible = false;
  for (const namespace of namespaces) {
    // A seed holds the machines of many Shoots, whose pools may have the same name.
    const machines = await listVisible<Machine>(cluster, resources.machines, namespace);
    if (belongToAnotherShoot(machines, nodeNames)) continue;

    isStrategyVisible = true;
    const inNamespace = deployments.filter(({ metadata }) => metadata?.namespace === namespace);
    if (inNamespace.some(isAutomatic)) {
      throw new Problem('NOT_MANUAL', {
        where: `pool ${pool}`,
        detail: 'the pool selects its nodes automatically',
        help: `follow the rollout with ${commandsFor(call, namespace).watch(pool)}`,
      });
    }
  }
  return isStrategyVisible;
}

/** Whether the machines have nodes, but none of the pool's. Without names, that is unknown. */
function belongToAnotherShoot(machines: readonly Machine[], nodeNames: readonly string[]): boolean {
  const machineNodes = machines
    .map(({ metadata }) => metadata?.labels?.[marks.machineNode])
    .filter((name) => typeof name === 'string');
  if (machineNodes.length === 0 || nodeNames.length === 0) return false;
  return !machineNodes.some((name) => nodeNames.includes(name));
}

const isAutomatic = (deployment: MachineDeployment): boolean =>
  deployment.spec?.strategy?.type === 'InPlaceUpdate' &&
  orchestrationTypeOf(deployment).value !== 'Manual';

/**
 * How often a list is tried although the access review allows it. A server that answers reviews
 * loads its roles within seconds, so a longer refusal has another cause.
 */
const maxListAttempts = 6;

/** How long an access review is retried. After that, the caller reports the failure and retries. */
const reviewMilliseconds = 5000;

/**
 * Lists objects in the control cluster. The list is empty if the user may not list the kind, or the
 * cluster does not have it. A restarting server answers 403 too, so an access review decides.
 */
async function listVisible<T extends KubeObject>(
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
