import type { InPlacePool } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  type DrainRisk,
  forecastPool,
  type ForecastPoolOptions,
  type PoolForecast,
  type PoolPolicy,
  type RolloutAssumptions,
} from '@gardener-inplace/state-machine';
import type { Call } from '../command-line/command.js';
import { warnOfIgnoredKeys } from '../files/read-policy.js';
import { advisedForecast } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import { drainRisks } from './drain-risks.js';
import { allPools, type ClusterObjects, conductorFacts, type LoadedPools } from './find-pool.js';
import { snapshotOf, tellOfPool } from './plain-pools.js';

/** A pool with its forecast, as JSON shows it. */
export interface SimulatedPool extends Pick<PoolForecast, 'isConducted' | 'policy' | 'rollout'> {
  /** Empty for an InPlacePool, and for a pool that was read from its nodes alone. */
  readonly namespace: string;
  readonly pool: string;
  /** For the nodes that still need the update. */
  readonly risks: readonly DrainRisk[];
}

const notes: Readonly<Record<PoolForecast['caveats'][number], (pool: string) => string>> = {
  POLICY_IGNORED: (pool) =>
    `note: machine-controller-manager runs pool ${pool}; unlike this forecast, it ignores policies, holds and pod marks`,
  POLICY_UNKNOWN: (pool) => `note: the forecast for pool ${pool} ignores the controller's policy; pass its configuration with --policy`,
  BUDGET_RAISED: (pool) => `note: the limit of pool ${pool} resolves to 0, which automatic pools treat as 1; to stop it, use pause`,
  NOT_REPORTED: (pool) => `note: the forecast for pool ${pool} assumes that nodes whose agent has not reported need the update`,
  RECORD_UNREADABLE: (pool) => `warning: pool ${pool}: ignoring the conductor's Lease, which cannot be read`,
};

/** A forecast is passed around, so it says no more about checks and hooks than a rollout's record does. */
function withNamesOnly(policy: PoolPolicy): PoolPolicy {
  const [checks, hooks] = [policy.checks, policy.hooks].map((actions) =>
    actions?.map(({ name, when }) => ({ name, ...(when && { when }) })),
  );
  return { ...policy, ...(checks && { checks }), ...(hooks && { hooks }) };
}

/** Forecasts each InPlacePool once, after the pools that go before it. */
function plainForecaster(objects: ClusterObjects, optionsFor: (name: string) => ForecastPoolOptions) {
  const forecasts = new Map<string, PoolForecast | undefined>();
  const endOf = (name: string): number => {
    const pool = objects.inPlacePools?.find((each) => nameOf(each) === name);
    // A pool that is still being forecast waits for itself.
    const { rollout } = (forecasts.has(name) ? forecasts.get(name) : pool && forecast(pool)) ?? {};
    return rollout?.isComplete ? Date.parse(rollout.endsAt ?? rollout.now) : Infinity;
  };
  function forecast(pool: InPlacePool): PoolForecast {
    const [name, known] = [nameOf(pool), forecasts.get(nameOf(pool))];
    if (known !== undefined) return known;
    forecasts.set(name, undefined);
    const options = optionsFor(name);
    const end = Math.max(...(pool.spec.after ?? []).map(endOf));
    const afterEndsAt = Number.isFinite(end) && end > new Date(options.now).getTime() ? new Date(end) : undefined;
    const result = forecastPool(snapshotOf({ name, pool }, objects, options.policy), { ...options, afterEndsAt });
    forecasts.set(name, result);
    return result;
  }
  return forecast;
}

/** As with `roll`, flags change the policy of a running rollout, and `--policy` replaces it. */
export function forecastPools(
  call: Call,
  loaded: LoadedPools,
  given: PoolPolicy,
  assumptions: RolloutAssumptions,
): readonly SimulatedPool[] {
  const { objects } = loaded;
  const optionsFor = (name: string): ForecastPoolOptions => ({
    ...assumptions,
    ...conductorFacts(objects, name),
    ...(call.flags.policy === undefined ? { changes: given } : { policy: given }),
    assumeConductor: call.positionals.length > 0,
    pods: objects.pods,
  });
  const shown = new Set(loaded.plainPools.map(({ name }) => name));
  const forecastPlain = plainForecaster(objects, (name) => (shown.has(name) ? optionsFor(name) : assumptions));
  return allPools(loaded).map((pool) => {
    const isPlain = 'pool' in pool;
    if (isPlain) tellOfPool(call, snapshotOf(pool, objects, call.flags.policy === undefined ? undefined : given));
    const { isConducted, policy, rollout, drainTimeoutMilliseconds, caveats } = isPlain
      ? forecastPlain(pool.pool)
      : forecastPool(pool, optionsFor(pool.name));
    for (const caveat of caveats) writeLine(call.stderr, notes[caveat](pool.name));
    for (const { detail, help } of rollout.warnings ?? []) writeLine(call.stderr, `warning: pool ${pool.name}: ${detail}; ${help}`);
    if (isConducted) warnOfIgnoredKeys(call, policy, `pool ${pool.name}: `);
    const pending = rollout.nodes.filter(({ outcome }) => outcome !== 'done').map(({ name }) => name);
    const risks = pending.length === 0 ? [] : drainRisks(call, objects, pending, drainTimeoutMilliseconds);
    return {
      namespace: 'namespace' in pool ? pool.namespace : '',
      pool: pool.name,
      isConducted,
      policy: withNamesOnly(policy),
      rollout: advisedForecast(rollout, isPlain),
      risks,
    };
  });
}
