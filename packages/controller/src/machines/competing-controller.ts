// Finds out from their leader Leases whether machine-controller-manager and the provider's machine
// controller are running.
import { resources } from '@gardener-inplace/api';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  type KubeObject,
  systemClock,
} from '@gardener-inplace/kube-runtime';

interface LeaderLease extends KubeObject {
  readonly spec?: {
    readonly renewTime?: string;
    readonly holderIdentity?: string;
    readonly leaseDurationSeconds?: number;
  };
}

/**
 * Leases of a competing controller: machine-controller-manager. Two controllers of the same
 * deployments would undo each other's work.
 */
export const rivalLeases = ['machine-controller-manager'] as const;

/**
 * The Lease of the provider's machine controller, which may run beside this controller. If it does,
 * it drains the nodes that users select.
 */
export const machineControllerLease = 'machine-controller';

/** Treats a Lease as live if it changes between two reads, so clock skew does not matter. */
export interface CompetingControllerGuard {
  /** Reads all Leases. Resolves with a competing one that was renewed since the last poll. */
  poll(signal: AbortSignal): Promise<string | undefined>;
  /** Whether a competing Lease had a holder at the last poll. If not, one poll is enough. */
  hasSeenHolder(): boolean;
  /**
   * Whether the provider's machine controller runs. A Lease with a holder counts until it has not
   * been renewed for its duration.
   */
  isMachineControllerRunning(): boolean;
}

interface LeaseObservation {
  readonly renewTime: string;
  /** When this `renewTime` was first read, by the monotonic clock. */
  readonly observedAt: number;
  readonly durationMilliseconds: number;
}

const defaultDurationSeconds = 15;

export function createCompetingControllerGuard(
  control: KubeClient,
  namespace: string,
  clock: Clock = systemClock,
): CompetingControllerGuard {
  /** The Leases that had a holder at the last read, by name. */
  const observations = new Map<string, LeaseObservation>();

  async function poll(signal: AbortSignal): Promise<string | undefined> {
    let renewedLease: string | undefined;
    for (const name of rivalLeases) {
      const { isRenewed } = await observeLease(name, signal);
      if (isRenewed) renewedLease = name;
    }
    await observeLease(machineControllerLease, signal);
    return renewedLease;
  }

  async function observeLease(
    name: string,
    signal: AbortSignal,
  ): Promise<{ readonly isRenewed: boolean }> {
    const lease = await readLease(name, signal);
    const {
      holderIdentity,
      renewTime,
      leaseDurationSeconds = defaultDurationSeconds,
    } = lease?.spec ?? {};
    if (!holderIdentity || renewTime === undefined) {
      observations.delete(name);
      return { isRenewed: false };
    }

    const previous = observations.get(name);
    if (previous?.renewTime === renewTime) return { isRenewed: false };

    observations.set(name, {
      renewTime,
      observedAt: clock.monotonic(),
      durationMilliseconds: leaseDurationSeconds * 1000,
    });
    // A first read proves nothing, because the holder may have died long ago.
    return { isRenewed: previous !== undefined };
  }

  async function readLease(name: string, signal: AbortSignal): Promise<LeaderLease | undefined> {
    try {
      return await control.get<LeaderLease>(resources.leases, { namespace, name }, { signal });
    } catch (error) {
      if (isKubeError(error) && error.code === 404) return undefined;
      throw error;
    }
  }

  function isMachineControllerRunning(): boolean {
    const lease = observations.get(machineControllerLease);
    if (lease === undefined) return false;
    return clock.monotonic() - lease.observedAt <= lease.durationMilliseconds;
  }

  return {
    poll,
    hasSeenHolder: () => rivalLeases.some((name) => observations.has(name)),
    isMachineControllerRunning,
  };
}
