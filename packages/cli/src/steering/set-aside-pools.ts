// Finds the pool that stores a decision of `set-aside`, and explains why there is none.
import type { Result } from '@gardener-inplace/api';
import type { SetAside, Write } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import { readConductorLease } from '../cluster/pool-leases.js';
import { ifVisible } from '../cluster/visible.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { reportPools } from '../output/pool-report.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import { availablePoolsHelp, filterPoolsByName } from '../pools/find-pool.js';
import { buildPoolFromNodes, emptyPool } from '../pools/kinds/nodes-alone.js';
import { isPoolName } from '../pools/pool-name.js';
import type { Pool } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';

export interface SetAsideRequest {
  /** The name of a node, or NAMESPACE/NAME of a workload. */
  readonly subject: string;
  /** Undefined for `--undo`. */
  readonly decision: SetAside | undefined;
}

/** How one pool would store the decision. */
export interface SetAsidePlan {
  readonly pool: Pool;
  /** Whether a Lease of `roll` was found for the pool. */
  readonly hasLease: boolean;
  /** The next write or a refusal. The write is undefined if the pool already has the decision. */
  readonly result: Result<Write | undefined>;
}

export const isWorkload = (subject: string): boolean => subject.includes('/');

export const formatSubject = (subject: string): string =>
  isWorkload(subject) ? `workload ${subject}` : `node/${subject}`;

/** Plans the decision in each pool that knows the node or workload. */
export async function planInEachPool(
  call: Call,
  cluster: Cluster,
  loaded: LoadedPools,
  { subject, decision }: SetAsideRequest,
): Promise<readonly SetAsidePlan[]> {
  const planIn = async (pool: Pool): Promise<SetAsidePlan> => {
    const lease = pool.mayBeConducted
      ? await ifVisible(readConductorLease(cluster, pool.name))
      : undefined;
    const result = pool.setAside(subject, decision, { lease, now: cluster.now() });
    return { pool, hasLease: lease !== undefined, result };
  };

  const plans = await Promise.all(poolsToSearch(call, loaded).map(planIn));
  return plans.filter(({ result }) => result.ok || result.error.code !== 'NODE_UNKNOWN');
}

/** Returns the pool that `--pool` names, or all pools without that flag. */
function poolsToSearch(call: Call, { pools, objects }: LoadedPools): readonly Pool[] {
  if (call.pool === undefined) return pools;

  // A pool that has lost its last node is not among the pools. Only its Lease is left.
  const { name, kind = 'pool' } = call.pool;
  const mayBeWorkerPool = kind === 'pool' && isPoolName(name);
  if (mayBeWorkerPool && !pools.some((pool) => pool.name === name)) {
    return [buildPoolFromNodes(emptyPool(name), objects)];
  }
  return filterPoolsByName(pools, call.pool);
}

/**
 * Chooses the plan to carry out next. A node counts in each InPlacePool that selects it, so each of
 * those gets the decision in turn, unless one of them refuses it. Returns undefined if there is no
 * plan, or if the user has to choose between other pools.
 *
 * @param selectingPools the names of the InPlacePools that select the node
 */
export function choosePlan(
  plans: readonly SetAsidePlan[],
  selectingPools: readonly string[],
): SetAsidePlan | undefined {
  const isEveryPoolMeant = plans.every(({ pool }) => selectingPools.includes(pool.name));
  if (plans.length > 1 && !isEveryPoolMeant) return undefined;

  const refused = plans.find(({ result }) => !result.ok);
  if (refused !== undefined) return refused;

  const pending = plans.find(({ result }) => result.ok && result.value !== undefined);
  return pending ?? plans[0];
}

/** Builds the error for a node or workload that no pool knows. */
export function unknownSubjectProblem(
  call: Call,
  loaded: LoadedPools,
  subject: string,
  now: string,
): Problem {
  const problem = (detail: string, help: string): Problem =>
    new Problem('NODE_UNKNOWN', { where: formatSubject(subject), detail, help });

  const similar = findSimilarWorkload(call, loaded, subject, now);
  if (similar !== undefined && !call.flags.undo) {
    return problem(
      `nothing has this name, but the workload ${similar.workload} has failed in pool ${similar.pool}`,
      `to accept the version anyway, run ${similar.acceptCommand}`,
    );
  }

  if (isWorkload(subject)) {
    return problem(
      call.pool === undefined
        ? 'no pool knows a failed workload of this name'
        : `pool ${call.pool.name} knows no failed workload of this name`,
      `${availablePoolsHelp(loaded.pools)}; for the command that fits each verdict, run ${commandsFor(call).status()}`,
    );
  }

  const poolHint =
    call.pool === undefined
      ? '; if it was the last node of its pool, name the pool with --pool'
      : '';
  const help = `${availablePoolsHelp(loaded.pools)}${poolHint}; name a workload as NAMESPACE/NAME`;
  const nodeNames = loaded.objects.nodes.map(({ metadata }) => metadata?.name ?? '');
  return problem(
    'the node is in no pool, and no rollout has lost it',
    helpWithSuggestion(subject, nodeNames, help),
  );
}

interface FailedWorkload {
  /** NAMESPACE/NAME. */
  readonly workload: string;
  readonly pool: string;
  readonly acceptCommand: string;
}

/**
 * Finds a failed workload whose name ends like the subject. Users often leave out the namespace, or
 * put the kind in its place as they do for kubectl.
 */
function findSimilarWorkload(
  call: Call,
  loaded: LoadedPools,
  subject: string,
  now: string,
): FailedWorkload | undefined {
  const ending = `/${subject.split('/').at(-1)}`;
  for (const { pool, report, advice } of reportPools(call, loaded, {}, now)) {
    const blockers = [
      report.poolStatus.needsPerson,
      report.poolStatus.blocker,
      ...report.nodes.map(({ blocker }) => blocker),
    ];
    const workload = blockers
      .map((blocker) => blocker?.action?.workload)
      .find((name) => name !== subject && name?.endsWith(ending));
    if (workload === undefined) continue;

    return { workload, pool, acceptCommand: advice.commands.setAside(workload, 'accepted', pool) };
  }
  return undefined;
}
