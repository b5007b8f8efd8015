// Forecasts the rollout of any kind of pool: it chooses the driver and the policy to simulate, and
// lists the caveats of the result.
import { marks, type Node } from '@gardener-inplace/api';
import {
  refuseMisspeltOptions,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api/internal';
import type { RolloutAssumptions } from '../core/forecast/assumptions.js';
import { forecastInput } from '../core/forecast/input.js';
import { simulate } from '../core/forecast/simulate.js';
import type { RolloutForecast } from '../core/forecast/types.js';
import { createStatusEstimator, type NodeObjects, readNodeObjects } from '../drain/cluster.js';
import { explainOptionNames } from '../drivers/conductor/explain.js';
import { isBudgetRaised } from '../drivers/machines/limit-use.js';
import { planRollout } from '../drivers/machines/forecast.js';
import { isLedByManager, type PoolView, viewPool } from '../drivers/machines/view.js';
import type { ExplainNodePoolOptions } from '../drivers/conductor/explain.js';
import { forecastConductor } from '../drivers/conductor/forecast.js';
import type { NodePool } from '../drivers/conductor/node-pools.js';
import { readConductorRecord } from '../drivers/conductor/record.js';
import { runningPolicy } from '../drivers/conductor/running-policy.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import { createNodesRollout } from '../drivers/nodes/driver.js';
import { forecastInPlacePool } from '../drivers/nodes/in-place-pool/forecast.js';
import type { InPlacePoolSnapshot, NodesOptions, NodesSnapshot } from '../drivers/nodes/types.js';
import { passReadingOn, readOnce } from '../objects/shared-reading.js';
import { parseTimeout } from '../objects/time.js';
import { requireKnownPolicyKeys } from '../policy/check.js';
import {
  type CanonicalPolicy,
  type PoolPolicy,
  resolvePolicy,
  withParsedWindow,
} from '../policy/policy.js';
import type { NamedPool } from './pool-snapshots.js';

/** Options of `forecastPool`. */
export interface ForecastPoolOptions
  extends ExplainNodePoolOptions, Omit<RolloutAssumptions, 'now'> {
  /** Keys that override those of the given or recorded policy. Default: none. */
  readonly changes?: PoolPolicy | undefined;
  /**
   * Whether to assume a conductor for a manual pool that has no Lease yet. Default: only if its
   * machines are not visible.
   */
  readonly assumeConductor?: boolean | undefined;
  /**
   * The pods of the whole cluster, since disruption budgets span pools. Default: those that the
   * pool came with.
   */
  readonly pods?: NodeObjects['pods'] | undefined;
  /**
   * For an InPlacePool: when the pools of its `after` are expected to be complete. Default: it
   * starts only if they are complete now.
   */
  readonly afterEndsAt?: string | Date | undefined;
}

const optionNames: readonly (keyof ForecastPoolOptions)[] = [
  ...explainOptionNames,
  'changes',
  'assumeConductor',
  'pods',
  'afterEndsAt',
  'minutesPerNode',
  'maximumRounds',
  'explainsDelay',
];

/** A forecast, and what it is based on. */
export interface PoolForecast {
  /** When each node is updated, and when the rollout ends. */
  readonly rollout: RolloutForecast;
  /** Whether it assumes that a conductor selects the nodes. */
  readonly isConducted: boolean;
  /** The policy that was simulated, with `changes` applied. */
  readonly policy: CanonicalPolicy;
  /** The drain timeout. Undefined if neither the machines nor the policy show it. */
  readonly drainTimeoutMilliseconds: number | undefined;
  /** Why the rollout may differ from the forecast, or from what was asked for. */
  readonly caveats: readonly (
    | 'POLICY_IGNORED'
    | 'POLICY_UNKNOWN'
    | 'BUDGET_RAISED'
    | 'RECORD_UNREADABLE'
    | 'NOT_REPORTED'
  )[];
}

/** The arguments of `planNodes`. */
interface NodesPool extends NodesSnapshot {
  /** The pool's own policy. */
  readonly policy: PoolPolicy;
  /** Its gates and `isUpdated`. Default: none. */
  readonly options?: NodesOptions;
}

/**
 * Forecasts the rollout of any kind of pool. Use it to tell when a rollout will end, or to try a
 * policy. An InPlacePool has its own policy by default. If some of its nodes have not reported on
 * its target, the forecast assumes that they need the update (`NOT_REPORTED`).
 *
 * @example
 * nodePools({ nodes, pods, budgets }).map(
 *   (pool) => forecastPool(pool, { now: new Date() }).rollout.endsAt,
 * );
 */
export function forecastPool(
  pool: NamedPool | NodePool | InPlacePoolSnapshot | NodesPool,
  options: ForecastPoolOptions,
): PoolForecast {
  requireOptions('forecastPool', options, ['now']);
  refuseMisspeltOptions('forecastPool', options, optionNames);
  const now = requireTimestamp(options.now, 'forecastPool: now');

  // Each kind of pool has a key that tells it from those below. A `NodePool` is what remains.
  if ('review' in pool) return buildInPlacePoolForecast(pool, now, options);
  if ('target' in pool) return buildNodesForecast(pool, now, options);
  if ('snapshot' in pool) return buildMachinesForecast(pool, now, options);
  return buildConductorForecast(pool.name, { ...pool.cluster, otherNodes: [] }, options);
}

function buildInPlacePoolForecast(
  snapshot: InPlacePoolSnapshot,
  now: string,
  options: ForecastPoolOptions,
): PoolForecast {
  const { pods, budgets } = readPodsAndBudgets(snapshot, options);
  const afterEndsAt =
    options.afterEndsAt === undefined
      ? undefined
      : requireTimestamp(options.afterEndsAt, 'forecastPool: afterEndsAt');
  const { spec } = snapshot.pool;
  const policy = { ...(options.policy ?? spec.policy), ...options.changes };
  const pool = { ...snapshot.pool, spec: { ...spec, policy } };

  const { isAssumed, ...forecast } = forecastInPlacePool(
    { ...snapshot, pool, pods, budgets },
    { ...options, now },
    afterEndsAt,
  );
  return { ...forecast, isConducted: false, caveats: isAssumed ? ['NOT_REPORTED'] : [] };
}

function buildNodesForecast(
  { policy: poolPolicy, options: poolOptions = {}, ...snapshot }: NodesPool,
  now: string,
  options: ForecastPoolOptions,
): PoolForecast {
  const objects = { ...snapshot, ...readPodsAndBudgets(snapshot, options) };
  const policy = withParsedWindow({ ...(options.policy ?? poolPolicy), ...options.changes });
  requireKnownPolicyKeys(policy);
  const { rollout } = createNodesRollout(objects, resolvePolicy(policy), now, poolOptions);

  return {
    rollout: simulate('forecastPool', forecastInput(rollout), { ...options, now }),
    isConducted: false,
    policy,
    drainTimeoutMilliseconds: rollout.policy.drainTimeoutMilliseconds,
    caveats: [],
  };
}

function readPodsAndBudgets(
  snapshot: Pick<NodesSnapshot, 'pods' | 'budgets'>,
  options: ForecastPoolOptions,
): Required<Pick<NodeObjects, 'pods' | 'budgets'>> {
  requireOptions('forecastPool', snapshot, ['budgets']);
  const { pods, budgets } = readNodeObjects('forecastPool', {
    ...passReadingOn(snapshot),
    nodes: [],
    pods: options.pods ?? snapshot.pods,
    budgets: snapshot.budgets,
  });
  return { pods, budgets };
}

function buildMachinesForecast(
  pool: NamedPool,
  now: string,
  options: ForecastPoolOptions,
): PoolForecast {
  const view = viewPool(pool.snapshot);
  const { pods } = readNodeObjects('forecastPool', {
    ...passReadingOn(view.snapshot),
    nodes: [],
    pods: options.pods ?? view.snapshot.pods ?? [],
  });
  const estimateStatuses = readOnce(view.snapshot, createStatusEstimator, pods);
  const budgets = estimateStatuses(view.snapshot.budgets ?? []);

  if (assumesConductor(view, options)) {
    const objects = {
      ...passReadingOn(view.snapshot),
      nodes: labelNodes(pool.name, view),
      otherNodes: view.snapshot.otherNodes,
      pods,
      budgets,
      volumes: view.snapshot.volumes ?? [],
    };
    const forecast = buildConductorForecast(pool.name, objects, options);
    return { ...forecast, drainTimeoutMilliseconds: findDrainTimeout(view, forecast.policy) };
  }

  const policy = withParsedWindow({ ...options.policy, ...options.changes });
  return {
    rollout: planRollout({ ...pool.snapshot, budgets }, policy, { ...options, now }),
    isConducted: false,
    policy,
    drainTimeoutMilliseconds: findDrainTimeout(view, policy),
    caveats: listCaveats(view, policy, options),
  };
}

/**
 * Only a manual pool can have a conductor. None is assumed while the pool is paused, or one of its
 * MachineDeployments is malformed (`isUnclear`).
 */
function assumesConductor(view: PoolView, options: ForecastPoolOptions): boolean {
  if (view.isAuto) return false;
  if (view.isPaused || view.isUnclear) return false;
  return options.assumeConductor || options.lease !== undefined;
}

/**
 * Returns the pool's nodes with the labels that a conductor goes by. The machines show which nodes
 * are about to become candidates.
 */
function labelNodes(poolName: string, { members }: PoolView): readonly Node[] {
  return members.flatMap(({ node, isUpdated }) => {
    if (node === undefined) return [];

    const labels = {
      ...node.metadata?.labels,
      [marks.pool]: poolName,
      ...(!isUpdated && { [marks.candidate]: 'true' }),
    };
    return [{ ...node, metadata: { ...node.metadata, labels } }];
  });
}

/** Returns the drain timeout of the pool's first machine, or else that of the policy. */
function findDrainTimeout({ members }: PoolView, policy: PoolPolicy): number {
  const fallback = resolvePolicy(policy).drainTimeoutMilliseconds;
  return parseTimeout(members[0]?.machine.spec.drainTimeout, fallback);
}

function listCaveats(
  view: PoolView,
  policy: PoolPolicy,
  options: ForecastPoolOptions,
): PoolForecast['caveats'] {
  const caveats: PoolForecast['caveats'][number][] = [];

  // The record does not hold our controller's policy. `expected`, the duration of a node's update,
  // shows only that our controller has planned this rollout, perhaps under the default policy.
  const hasRunUnderPolicy = view.record?.progress?.expected !== undefined;
  if (view.isAuto && isLedByManager(view)) {
    // machine-controller-manager selects the nodes, and it knows no policy.
    caveats.push('POLICY_IGNORED');
  } else if (hasRunUnderPolicy && options.policy === undefined) {
    caveats.push('POLICY_UNKNOWN');
  }

  if (view.isAuto && isBudgetRaised(view, resolvePolicy(policy))) caveats.push('BUDGET_RAISED');
  return caveats;
}

function buildConductorForecast(
  poolName: string,
  objects: Omit<ConductorSnapshot, 'pool' | 'lease'>,
  options: ForecastPoolOptions,
): PoolForecast {
  const { lease, shootInfo, changes } = options;
  const isReadable = isLeaseReadable(lease);
  const policy =
    options.policy === undefined && isReadable
      ? runningPolicy(lease, changes)
      : withParsedWindow({ ...options.policy, ...changes });
  const { isDrainTimeoutStated, drainTimeoutMilliseconds } = resolvePolicy(policy);

  return {
    rollout: forecastConductor({ ...objects, pool: poolName, lease, shootInfo }, policy, options),
    isConducted: true,
    policy,
    drainTimeoutMilliseconds: isDrainTimeoutStated ? drainTimeoutMilliseconds : undefined,
    caveats: isReadable ? [] : ['RECORD_UNREADABLE'],
  };
}

/** Returns whether the record can be read, and its policy too unless its rollout has ended. */
function isLeaseReadable(lease: ConductorSnapshot['lease']): boolean {
  const stored = readConductorRecord(lease);
  if (!stored.ok) return false;
  return stored.value?.policyError === undefined || stored.value.endedAt !== undefined;
}
