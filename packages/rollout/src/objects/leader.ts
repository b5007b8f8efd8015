// Finds out from their Leases which of a Shoot's machine controllers are running.
import type { Input } from '@gardener-inplace/api';
import { requireTimestamp } from '@gardener-inplace/api/internal';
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

type LeaseName = (typeof leaderLeases)[number];

/** The controllers that can manage a pool. Each has a Lease of the same name. */
const poolControllers = ['machine-controller-manager', 'gardener-inplace-controller'] as const;

const defaultLeaseDurationSeconds = 15;

/** Allows for clock skew between a user's computer and the cluster. */
const toleranceMilliseconds = 60_000;

/**
 * Finds out from their Leases which controllers are running in a namespace. Spread the result into
 * a snapshot. It is empty unless machine-controller-manager or our controller has a Lease, even if
 * the provider's machine controller is running. A malformed Lease or field counts as absent, and is
 * not reported.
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
  const now = Date.parse(requireTimestamp(time, 'leadersOf: now'));

  // `readAs` leaves out the fields of a wrong type, and has no value for what is not an object.
  const leases = leaseInputs.flatMap(
    (lease) => readAs<LeaseFacts>(lease, shapes.Lease).value ?? [],
  );
  const hasPoolControllerLease = poolControllers.some(
    (name) => findLease(leases, name) !== undefined,
  );
  if (!hasPoolControllerLease) return {};

  const leader = findLeader(leases, now);
  return {
    ...(leader !== undefined && { leader }),
    isMachineControllerRunning: isRunning(leases, 'machine-controller', now),
  };
}

/** Returns which controller manages the pool, or undefined if the Leases do not show that. */
function findLeader(leases: readonly LeaseFacts[], now: number): Leader | undefined {
  // A killed controller does not release its Lease. If both seem to run, the one that has renewed
  // its Lease last wins.
  const [running] = poolControllers
    .filter((name) => isRunning(leases, name, now))
    .sort((a, b) => renewedAt(findLease(leases, b)) - renewedAt(findLease(leases, a)));
  if (running !== undefined) return running;

  // Without leader election, our controller has no Lease. So only an expired Lease shows that it is
  // down, and a missing one does not.
  const hasOurLease = findLease(leases, 'gardener-inplace-controller') !== undefined;
  return hasOurLease ? 'nobody' : undefined;
}

function findLease(leases: readonly LeaseFacts[], name: LeaseName): LeaseFacts | undefined {
  return leases.find(({ metadata }) => metadata?.name === name);
}

function isRunning(leases: readonly LeaseFacts[], name: LeaseName, now: number): boolean {
  return leases.some((lease) => lease.metadata?.name === name && isHeld(lease, now));
}

/** Whether the Lease has a holder and a valid `renewTime`, and has not expired. */
function isHeld(lease: LeaseFacts, now: number): boolean {
  const { holderIdentity, leaseDurationSeconds = defaultLeaseDurationSeconds } = lease.spec ?? {};
  if (!holderIdentity) return false;
  return now - renewedAt(lease) <= leaseDurationSeconds * 1000 + toleranceMilliseconds;
}

/** Returns when a Lease was last renewed, or `NaN` if that is not known. */
function renewedAt(lease: LeaseFacts | undefined): number {
  return Date.parse(lease?.spec?.renewTime ?? '');
}
