import { type Input, requireTimestamp } from '@gardener-inplace/api';
import type { Leader } from '@gardener-inplace/node-state';
import { readAs } from '@gardener-inplace/node-state/internal';
import { shapes } from './shapes.js';

/** The fields of a Lease that `leadersOf` reads. */
export interface LeaseFacts {
  readonly metadata?: { readonly name?: string };
  readonly spec?: {
    readonly holderIdentity?: string;
    readonly renewTime?: string;
    readonly leaseDurationSeconds?: number;
  };
}

/** The Leases that `leadersOf` reads, in the namespace of the machines. */
export const leaderLeases = [
  'gardener-inplace-controller',
  'machine-controller-manager',
  'machine-controller',
] as const;

/** Allows for clock skew between a user's computer and the cluster. */
const toleranceMilliseconds = 60_000;

/**
 * Finds out from their Leases which controllers are running in a namespace. Spread the result into
 * a snapshot. It is empty if there are no Leases.
 *
 * @example
 * explain({ ...snapshot, ...leadersOf(leases, now) }, {}, now).leader;
 * // 'machine-controller-manager'
 */
export function leadersOf(
  leaseInputs: readonly Input<LeaseFacts>[],
  time: string | Date,
): {
  /** Which controller manages the pool. */
  readonly leader?: Leader;
  /** Whether the provider's machine controller is running. */
  readonly isMachineControllerRunning?: boolean;
} {
  const now = requireTimestamp(time, 'leadersOf: now');
  const leases = leaseInputs.flatMap(
    (lease) => readAs<LeaseFacts>(lease, shapes.Lease).value ?? [],
  );
  const isHeld = (name: (typeof leaderLeases)[number]): boolean =>
    leases.some(({ metadata, spec }) => {
      const { holderIdentity, renewTime = '', leaseDurationSeconds = 15 } = spec ?? {};
      const age = Date.parse(now) - Date.parse(renewTime);
      return (
        metadata?.name === name &&
        !!holderIdentity &&
        age <= leaseDurationSeconds * 1000 + toleranceMilliseconds
      );
    });
  const leaders = ['machine-controller-manager', 'gardener-inplace-controller'] as const;
  if (!leases.some(({ metadata }) => leaders.some((name) => name === metadata?.name))) return {};
  // A killed controller does not release its Lease. If both seem held, the one that was renewed
  // last wins.
  const renewedAt = (name: string): number =>
    Date.parse(leases.find(({ metadata }) => metadata?.name === name)?.spec?.renewTime ?? '');
  const [held] = leaders.filter(isHeld).sort((one, other) => renewedAt(other) - renewedAt(one));
  // Without leader election our controller has no Lease. So only an expired Lease shows that it is
  // down, not a missing one.
  const isOursKnown = leases.some(
    ({ metadata }) => metadata?.name === 'gardener-inplace-controller',
  );
  const leader = held ?? (isOursKnown ? 'nobody' : undefined);
  return {
    ...(leader === undefined ? {} : { leader }),
    isMachineControllerRunning: isHeld('machine-controller'),
  };
}
