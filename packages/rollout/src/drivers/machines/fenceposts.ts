// Resolves `maxSurge` and `maxUnavailable` of a MachineDeployment to numbers of machines.
// machine-controller-manager calls these two limits "fenceposts", as Kubernetes does.
import {
  type IntOrString,
  type MachineDeployment,
  orchestrationTypeOf,
  resolveIntOrPercent,
  type Result,
} from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';

/** The two limits of a rollout, in machines. */
export interface Fenceposts {
  /** Number of extra machines. Percentages are rounded up. */
  readonly surge: number;
  /** Machines that may be unavailable; percentages are rounded down. */
  readonly unavailable: number;
}

/**
 * The limits of a rollout as configured in a MachineDeployment: numbers, or percentages of
 * `replicas`.
 */
export interface StatedLimits {
  readonly replicas: number;
  readonly maxSurge?: IntOrString | undefined;
  readonly maxUnavailable?: IntOrString | undefined;
}

/**
 * Resolves both limits to numbers. A missing or negative limit counts as 0. If both are 0, one
 * machine may be unavailable. For a whole pool, use `budgetOf`.
 *
 * @returns the error of the limit that is neither an integer nor a percentage
 * @source machine-controller-manager, deployment_util.go
 * @example
 * resolveFenceposts({ replicas: 10, maxSurge: '25%', maxUnavailable: '25%' });
 * // { ok: true, value: { surge: 3, unavailable: 2 } }
 */
export function resolveFenceposts(limits: StatedLimits): Result<Fenceposts> {
  requireOptions('resolveFenceposts', limits, [], ['replicas']);

  const resolved = resolveLimits(limits);
  if (!resolved.ok) return resolved;
  return {
    ok: true,
    value: { ...resolved.value, unavailable: effectiveMaxUnavailable(resolved.value) },
  };
}

/**
 * Returns a deployment's limits as numbers, before `effectiveMaxUnavailable` is applied. A manual
 * pool has no surge. The result is undefined for the strategy `Recreate`.
 */
export function resolveDeploymentLimits(deployment: MachineDeployment): Fenceposts | undefined {
  const configured = readConfiguredLimits(deployment);
  if (configured === undefined) return undefined;

  // If either limit is malformed, both count as 0. The warning `LIMIT_UNREADABLE` reports that.
  const resolved = resolveLimits(configured);
  const { surge, unavailable } = resolved.ok ? resolved.value : { surge: 0, unavailable: 0 };
  const isManual = orchestrationTypeOf(deployment).value === 'Manual';
  return { surge: isManual ? 0 : Math.min(surge, configured.replicas), unavailable };
}

/** Returns a deployment's limits as written. The strategy `Recreate` has none. */
export function readConfiguredLimits({ spec }: MachineDeployment): StatedLimits | undefined {
  const { strategy, replicas = 0 } = spec;
  if (strategy?.type === 'Recreate') return undefined;

  const configured =
    strategy?.type === 'RollingUpdate' ? strategy.rollingUpdate : strategy?.inPlaceUpdate;
  return {
    replicas: Math.max(0, replicas),
    maxSurge: configured?.maxSurge,
    maxUnavailable: configured?.maxUnavailable,
  };
}

/** Returns `maxUnavailable`, or 1 if both limits are 0. The rollout could not start otherwise. */
export function effectiveMaxUnavailable({ surge, unavailable }: Fenceposts): number {
  return surge === 0 && unavailable === 0 ? 1 : unavailable;
}

function resolveLimits(limits: StatedLimits): Result<Fenceposts> {
  const { replicas, maxSurge = 0, maxUnavailable = 0 } = limits;

  const surge = resolveIntOrPercent(maxSurge, replicas, 'up');
  if (!surge.ok) return surge;

  const unavailable = resolveIntOrPercent(maxUnavailable, replicas, 'down');
  if (!unavailable.ok) return unavailable;

  return {
    ok: true,
    value: { surge: Math.max(0, surge.value), unavailable: Math.max(0, unavailable.value) },
  };
}
