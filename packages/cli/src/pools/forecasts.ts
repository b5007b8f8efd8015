// Forecasts the rollout of each pool, and prints what the forecast had to assume.
import type {
  DrainRisk,
  ForecastPoolOptions,
  PoolForecast,
  PoolPolicy,
  RolloutAssumptions,
} from '@gardener-inplace/rollout';
import type { RoomForecast } from '@gardener-inplace/rollout/internal';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import type { Call } from '../command-line/command.js';
import { addAdviceToForecast } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import type { LoadedPools } from './cluster-objects.js';
import { drainRulesOf, findDrainRisks } from './drain-risks.js';
import { adviceFor } from './pool-advice.js';
import type { Pool } from './pool.js';
import { findRoom } from './room.js';

/** A pool with its forecast, as JSON shows it. */
export interface SimulatedPool extends Pick<PoolForecast, 'isConducted' | 'policy' | 'rollout'> {
  /** Empty for an InPlacePool, and for a pool that was read from its nodes alone. */
  readonly namespace: string;
  readonly pool: string;
  /** The drain risks of the nodes that still need the update. */
  readonly risks: readonly DrainRisk[];
  /** How many of those nodes the cluster can spare. Absent if there are none. */
  readonly room?: RoomForecast;
}

const caveatNotes: Readonly<Record<PoolForecast['caveats'][number], (pool: string) => string>> = {
  POLICY_IGNORED: (pool) =>
    `note: machine-controller-manager runs pool ${pool}; unlike this forecast, it ignores policies, holds and do-not-disturb annotations`,
  POLICY_UNKNOWN: (pool) =>
    `note: the forecast for pool ${pool} ignores the controller's policy; pass its configuration with --policy`,
  BUDGET_RAISED: (pool) =>
    `note: maxUnavailable of pool ${pool} resolves to 0, which automatic pools treat as 1; to stop it, use pause`,
  NOT_REPORTED: (pool) =>
    `note: the forecast for pool ${pool} assumes that nodes whose agent has not reported need the update`,
  RECORD_UNREADABLE: (pool) =>
    `warning: pool ${pool}: the stored state of the rollout or the policy in the Lease of roll cannot be read`,
};

/**
 * Forecasts all loaded pools. As with `roll`, flags change the policy of a running rollout, and
 * `--policy` replaces it.
 */
export function forecastPools(
  call: Call,
  loaded: LoadedPools,
  userPolicy: PoolPolicy,
  assumptions: RolloutAssumptions,
): readonly SimulatedPool[] {
  const options: ForecastPoolOptions = {
    ...assumptions,
    ...(call.flags.policy === undefined ? { changes: userPolicy } : { policy: userPolicy }),
    assumeConductor: call.positionals.length > 0,
    pods: loaded.objects.pods,
    explainsDelay: true,
  };
  return loaded.pools.map((pool) => simulatePool(call, loaded, pool, options));
}

function simulatePool(
  call: Call,
  loaded: LoadedPools,
  pool: Pool,
  options: ForecastPoolOptions,
): SimulatedPool {
  const forecast = pool.forecast(call, options);
  const { isConducted, policy, rollout } = forecast;
  printCaveats(call, pool.name, forecast);

  const drains = checkPendingDrains(call, loaded, pool, forecast);
  const advice = adviceFor(call, loaded, pool, () => pool.report({}, rollout.now).report);
  return {
    namespace: pool.namespace,
    pool: pool.name,
    isConducted,
    policy: redactActions(policy),
    rollout: addAdviceToForecast(rollout, advice),
    ...drains,
  };
}

function printCaveats({ stderr }: Call, pool: string, forecast: PoolForecast): void {
  const { isConducted, policy, rollout, caveats } = forecast;
  for (const caveat of caveats) writeLine(stderr, caveatNotes[caveat](pool));

  const conductorWarnings = isConducted ? policyWarnings(policy, 'manual') : [];
  for (const { detail, help } of [...(rollout.warnings ?? []), ...conductorWarnings]) {
    writeLine(stderr, `warning: pool ${pool}: ${detail}; ${help}`);
  }
}

function checkPendingDrains(
  call: Call,
  { objects }: LoadedPools,
  pool: Pool,
  { policy, rollout, isConducted }: PoolForecast,
): Pick<SimulatedPool, 'risks' | 'room'> {
  const pending = rollout.nodes.filter(({ outcome }) => outcome !== 'done').map(({ name }) => name);
  const members = pool.members();
  const [member] = members;
  if (pending.length === 0 || member === undefined) return { risks: [] };

  const rules = drainRulesOf(member, policy, isConducted);
  return {
    risks: findDrainRisks(call, objects, pending, rules),
    room: findRoom(call, objects, {
      members: members.map(({ name }) => name),
      pending,
      policy,
      podHolds: rules.podHolds,
      limit: pool.waveLimit(policy, isConducted),
    }),
  };
}

/**
 * Reduces checks and hooks to `name` and `when`, as a rollout's record does. Users share
 * forecasts, so a forecast should not reveal more than that.
 */
function redactActions(policy: PoolForecast['policy']): PoolForecast['policy'] {
  const { checks, hooks } = policy;
  return {
    ...policy,
    ...(checks && { checks: checks.map(redactAction) }),
    ...(hooks && { hooks: hooks.map(redactAction) }),
  };
}

function redactAction<When>({ name, when }: { readonly name: string; readonly when?: When }) {
  return when ? { name, when } : { name };
}
