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
 * The provider's machine controller may run beside us. If it does, it drains the nodes that users
 * select.
 */
export const machineControllerLease = 'machine-controller';

/** Treats a Lease as live if it changes between two reads, so clock skew does not matter. */
export interface CompetingControllerGuard {
  /** The Lease of a competing controller that changed since the last read, if any. */
  look(signal: AbortSignal): Promise<string | undefined>;
  /**
   * Whether the last read found a competing controller's Lease with a holder. Otherwise no second
   * read is needed.
   */
  hasSeenAny(): boolean;
  /**
   * Whether the provider's machine controller runs. A lease with a holder counts until it has not
   * been renewed for its duration.
   */
  isMachineControllerRunning(): boolean;
}

interface LeaseObservation {
  readonly renewal: string;
  /** Monotonic time of the last change. */
  readonly changed: number;
  readonly durationMilliseconds: number;
}

const defaultDurationSeconds = 15;

export function createCompetingControllerGuard(
  control: KubeClient,
  namespace: string,
  clock: Clock = systemClock,
): CompetingControllerGuard {
  const observations = new Map<string, LeaseObservation>();
  const readLeaseSpec = async (name: string, signal: AbortSignal): Promise<LeaderLease['spec']> => {
    try {
      return (await control.get<LeaderLease>(resources.leases, { namespace, name }, { signal }))
        .spec;
    } catch (error) {
      if (isKubeError(error) && error.code === 404) return undefined;
      throw error;
    }
  };
  /** Whether the Lease was renewed since the last read. */
  const lookAt = async (name: string, signal: AbortSignal): Promise<boolean> => {
    const {
      holderIdentity,
      renewTime,
      leaseDurationSeconds = defaultDurationSeconds,
    } = (await readLeaseSpec(name, signal)) ?? {};
    const before = observations.get(name);
    if (!holderIdentity || renewTime === undefined) {
      observations.delete(name);
      return false;
    }
    if (before?.renewal !== renewTime) {
      observations.set(name, {
        renewal: renewTime,
        changed: clock.monotonic(),
        durationMilliseconds: leaseDurationSeconds * 1000,
      });
    }
    return before !== undefined && before.renewal !== renewTime;
  };
  return {
    look: async (signal) => {
      let alive: string | undefined;
      for (const name of rivalLeases) if (await lookAt(name, signal)) alive = name;
      await lookAt(machineControllerLease, signal);
      return alive;
    },
    hasSeenAny: () => rivalLeases.some((name) => observations.has(name)),
    isMachineControllerRunning: () => {
      const lease = observations.get(machineControllerLease);
      return lease !== undefined && clock.monotonic() - lease.changed <= lease.durationMilliseconds;
    },
  };
}
