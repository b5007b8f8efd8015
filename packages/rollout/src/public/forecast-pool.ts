import { marks, type Node, requireOptions, requireTimestamp } from '@gardener-inplace/api';
import { withEstimatedStatus } from '../drain/budget-status.js';
import { type NodeObjects, readNodeObjects } from '../drain/cluster.js';
import { isBudgetRaised } from '../drivers/machines/budget.js';
import { planRollout } from '../drivers/machines/forecast.js';
import { type PoolView, viewPool } from '../drivers/machines/view.js';
import type { ExplainNodePoolOptions } from '../drivers/conductor/explain.js';
import { forecastConductor } from '../drivers/conductor/forecast.js';
import type { NodePool } from '../drivers/conductor/node-pools.js';
import { readConductorRecord } from '../drivers/conductor/record.js';
import { runningPolicy } from '../drivers/conductor/running-policy.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import { createNodesRollout } from '../drivers/nodes/driver.js';
import { forecastInPlacePool } from '../drivers/nodes/forecast.js';
import type { InPlacePoolSnapshot, NodesOptions, NodesSnapshot } from '../drivers/nodes/types.js';
import { readableBudget } from '../objects/read.js';
import { parseTimeout } from '../objects/time.js';
import {
  type CanonicalPolicy,
  type PoolPolicy,
  resolvePolicy,
  withParsedWindow,
} from '../policy/policy.js';
import type { RolloutAssumptions } from '../core/forecast/assumptions.js';
import { forecastInput } from '../core/forecast/input.js';
import { simulate } from '../core/forecast/simulate.js';
import type { RolloutForecast } from '../core/forecast/types.js';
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

/** A forecast, and what it is based on. */
export interface PoolForecast {
  /** When each node is updated, and when the rollout ends. */
  readonly rollout: RolloutForecast;
  /** Whether it assumes that a conductor selects the nodes. */
  readonly isConducted: boolean;
  /** The policy that was simulated, with `changes` applied. */
  readonly policy: CanonicalPolicy;
  /** Undefined if neither machines nor the policy show it. */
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
 * Forecasts the rollout of any pool: with `forecastConductor` if a conductor selects its nodes,
 * otherwise with `planRollout`. Use it to tell when a rollout will end, or to try a policy. An
 * InPlacePool has its own policy by default, and its nodes that have not reported on its target are
 * taken to need the update (`NOT_REPORTED`).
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
  const now = requireTimestamp(options.now, 'forecastPool: now');
  if ('review' in pool) return buildInPlacePoolForecast(pool, now, options);
  if ('target' in pool) return buildNodesForecast(pool, now, options);
  if (!('snapshot' in pool)) {
    return conducted(pool.name, { ...pool.cluster, otherNodes: [] }, options);
  }
  const view = viewPool(pool.snapshot);
  const { pods } = readNodeObjects('forecastPool', {
    nodes: [],
    pods: options.pods ?? view.snapshot.pods ?? [],
  });
  const budgets = (view.snapshot.budgets ?? []).map((budget) => withEstimatedStatus(budget, pods));
  const drainTimeout = (policy: PoolPolicy): number =>
    parseTimeout(
      view.members[0]?.machine.spec.drainTimeout,
      resolvePolicy(policy).drainTimeoutMilliseconds,
    );

  if (
    (options.assumeConductor || options.lease !== undefined) &&
    !view.isAuto &&
    !view.isPaused &&
    !view.isUnclear
  ) {
    const forecast = conducted(
      pool.name,
      {
        nodes: labelledNodes(pool.name, view),
        otherNodes: view.snapshot.otherNodes,
        pods,
        budgets,
        volumes: view.snapshot.volumes ?? [],
      },
      options,
    );
    return { ...forecast, drainTimeoutMilliseconds: drainTimeout(forecast.policy) };
  }
  const policy = withParsedWindow({ ...options.policy, ...options.changes });
  const rollout = planRollout({ ...pool.snapshot, budgets }, policy, { ...options, now });
  return {
    rollout,
    isConducted: false,
    policy,
    drainTimeoutMilliseconds: drainTimeout(policy),
    caveats: listCaveats(view, policy, options),
  };
}

function buildInPlacePoolForecast(
  snapshot: InPlacePoolSnapshot,
  now: string,
  options: ForecastPoolOptions,
): PoolForecast {
  const { pods } = readNodeObjects('forecastPool', {
    nodes: [],
    pods: options.pods ?? snapshot.pods,
  });
  const budgets = snapshot.budgets.map((budget) =>
    withEstimatedStatus(readableBudget(budget), pods),
  );
  const afterEndsAt =
    options.afterEndsAt === undefined
      ? undefined
      : requireTimestamp(options.afterEndsAt, 'forecastPool: afterEndsAt');
  const { spec } = snapshot.pool;
  const pool = {
    ...snapshot.pool,
    spec: { ...spec, policy: { ...(options.policy ?? spec.policy), ...options.changes } },
  };
  const { isAssumed, ...forecast } = forecastInPlacePool(
    { ...snapshot, pool, pods, budgets },
    { ...options, now },
    afterEndsAt,
  );
  return { ...forecast, isConducted: false, caveats: isAssumed ? ['NOT_REPORTED'] : [] };
}

function buildNodesForecast(
  { policy: own, options: asked = {}, ...snapshot }: NodesPool,
  now: string,
  options: ForecastPoolOptions,
): PoolForecast {
  const { pods } = readNodeObjects('forecastPool', {
    nodes: [],
    pods: options.pods ?? snapshot.pods,
  });
  const budgets = snapshot.budgets.map((budget) =>
    withEstimatedStatus(readableBudget(budget), pods),
  );
  const policy = withParsedWindow({ ...(options.policy ?? own), ...options.changes });
  const context = createNodesRollout(
    { ...snapshot, pods, budgets },
    resolvePolicy(policy),
    now,
    asked,
  ).rollout;
  const rollout = simulate('forecastPool', forecastInput(context), { ...options, now });
  return {
    rollout,
    isConducted: false,
    policy,
    drainTimeoutMilliseconds: context.policy.drainTimeoutMilliseconds,
    caveats: [],
  };
}

function listCaveats(
  view: PoolView,
  policy: PoolPolicy,
  options: ForecastPoolOptions,
): PoolForecast['caveats'] {
  const raised =
    view.isAuto && isBudgetRaised(view, resolvePolicy(policy)) ? ['BUDGET_RAISED' as const] : [];
  if (view.isAuto && view.snapshot.leader === 'machine-controller-manager') {
    return ['POLICY_IGNORED', ...raised];
  }
  return view.record?.progress?.expected !== undefined && options.policy === undefined
    ? ['POLICY_UNKNOWN', ...raised]
    : raised;
}

/** The machines show which nodes are about to become candidates. */
const labelledNodes = (pool: string, { members }: PoolView): readonly Node[] =>
  members.flatMap(({ node, isUpdated }) => {
    const labels = {
      ...node?.metadata?.labels,
      [marks.pool]: pool,
      ...(!isUpdated && { [marks.candidate]: 'true' }),
    };
    return node === undefined ? [] : [{ ...node, metadata: { ...node.metadata, labels } }];
  });

function conducted(
  pool: string,
  objects: Omit<ConductorSnapshot, 'pool' | 'lease'>,
  options: ForecastPoolOptions,
): PoolForecast {
  const { lease, shootInfo, changes } = options;
  const stored = readConductorRecord(lease);
  const isReadable =
    stored.ok && (stored.value?.policyError === undefined || stored.value.endedAt !== undefined);
  const policy =
    options.policy === undefined && isReadable
      ? runningPolicy(lease, changes)
      : withParsedWindow({ ...options.policy, ...changes });
  const { isDrainTimeoutStated, drainTimeoutMilliseconds } = resolvePolicy(policy);
  return {
    rollout: forecastConductor({ ...objects, pool, lease, shootInfo }, policy, options),
    isConducted: true,
    policy,
    drainTimeoutMilliseconds: isDrainTimeoutStated ? drainTimeoutMilliseconds : undefined,
    caveats: isReadable ? [] : ['RECORD_UNREADABLE'],
  };
}
