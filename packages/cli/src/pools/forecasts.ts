import type {
  DrainRisk,
  ForecastPoolOptions,
  PoolForecast,
  PoolPolicy,
  RolloutAssumptions,
} from '@gardener-inplace/rollout';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import type { Call } from '../command-line/command.js';
import { advisedForecast } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import { drainRisks } from './drain-risks.js';
import type { LoadedPools } from './find-pool.js';
import { adviceFor } from './pool-advice.js';

/** A pool with its forecast, as JSON shows it. */
export interface SimulatedPool extends Pick<PoolForecast, 'isConducted' | 'policy' | 'rollout'> {
  /** Empty for an InPlacePool, and for a pool that was read from its nodes alone. */
  readonly namespace: string;
  readonly pool: string;
  /** For the nodes that still need the update. */
  readonly risks: readonly DrainRisk[];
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
 * A forecast is passed around, so it says no more about checks and hooks than a rollout's record
 * does.
 */
function withNamesOnly(policy: SimulatedPool['policy']): SimulatedPool['policy'] {
  const [checks, hooks] = [policy.checks, policy.hooks].map((actions) =>
    actions?.map(({ name, when }) => ({ name, ...(when && { when }) })),
  );
  return { ...policy, ...(checks && { checks }), ...(hooks && { hooks }) };
}

/** As with `roll`, flags change the policy of a running rollout, and `--policy` replaces it. */
export function forecastPools(
  call: Call,
  loaded: LoadedPools,
  given: PoolPolicy,
  assumptions: RolloutAssumptions,
): readonly SimulatedPool[] {
  const { objects, pools } = loaded;
  const options: ForecastPoolOptions = {
    ...assumptions,
    ...(call.flags.policy === undefined ? { changes: given } : { policy: given }),
    assumeConductor: call.positionals.length > 0,
    pods: objects.pods,
  };
  return pools.map((pool) => {
    const { isConducted, policy, rollout, caveats } = pool.forecast(call, options);
    for (const caveat of caveats) writeLine(call.stderr, caveatNotes[caveat](pool.name));
    const warnings = [
      ...(rollout.warnings ?? []),
      ...(isConducted ? policyWarnings(policy, 'manual') : []),
    ];
    for (const { detail, help } of warnings) {
      writeLine(call.stderr, `warning: pool ${pool.name}: ${detail}; ${help}`);
    }
    const pending = rollout.nodes
      .filter(({ outcome }) => outcome !== 'done')
      .map(({ name }) => name);
    const risks =
      pending.length === 0
        ? []
        : drainRisks(call, objects, pending, pool.members()[0]?.drainPolicy(policy));
    const { namespace, name } = pool;
    const advice = adviceFor(call, loaded, pool, () => pool.report({}, rollout.now).report);
    return {
      namespace,
      pool: name,
      isConducted,
      policy: withNamesOnly(policy),
      rollout: advisedForecast(rollout, advice),
      risks,
    };
  });
}
