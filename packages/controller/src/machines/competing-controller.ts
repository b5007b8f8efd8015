// Finds out from their leader Leases whether machine-controller-manager and the provider's machine
// controller are running, and keeps this controller from running beside the former.
import { resources } from '@gardener-inplace/api';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Logger,
  retryFor,
} from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';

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

interface LeaseObservation {
  readonly renewTime: string;
  /** When this `renewTime` was first read, by the monotonic clock. */
  readonly observedAt: number;
  readonly durationMilliseconds: number;
}

interface GuardOptions {
  readonly log: Logger;
  readonly clock: Clock;
  readonly pollMilliseconds: number;
}

const defaultDurationSeconds = 15;
/** With the default interval, these attempts outlast a restart of the API server. */
const leaseReadAttemptsAtStart = 15;

/** Treats a Lease as live if it changes between two reads, so clock skew does not matter. */
export class LeaderLeases {
  /** The Leases that had a holder at the last read, by name. */
  private readonly observations = new Map<string, LeaseObservation>();

  constructor(
    private readonly control: KubeClient,
    private readonly namespace: string,
    private readonly clock: Clock,
  ) {}

  /** Reads all Leases. Resolves with a competing one that was renewed since the last poll. */
  async poll(signal: AbortSignal): Promise<string | undefined> {
    let renewedLease: string | undefined;
    for (const name of rivalLeases) {
      const { isRenewed } = await this.observe(name, signal);
      if (isRenewed) renewedLease = name;
    }
    await this.observe(machineControllerLease, signal);
    return renewedLease;
  }

  /** Whether a competing Lease had a holder at the last poll. If not, one poll is enough. */
  hasCompetingHolder(): boolean {
    return rivalLeases.some((name) => this.observations.has(name));
  }

  /** A Lease with a holder counts as running until it has not been renewed for its duration. */
  isMachineControllerRunning(): boolean {
    const lease = this.observations.get(machineControllerLease);
    if (lease === undefined) return false;
    return this.clock.monotonic() - lease.observedAt <= lease.durationMilliseconds;
  }

  private async observe(
    name: string,
    signal: AbortSignal,
  ): Promise<{ readonly isRenewed: boolean }> {
    const lease = await this.read(name, signal);
    const {
      holderIdentity,
      renewTime,
      leaseDurationSeconds = defaultDurationSeconds,
    } = lease?.spec ?? {};
    if (!holderIdentity || renewTime === undefined) {
      this.observations.delete(name);
      return { isRenewed: false };
    }

    const previous = this.observations.get(name);
    if (previous?.renewTime === renewTime) return { isRenewed: false };

    this.observations.set(name, {
      renewTime,
      observedAt: this.clock.monotonic(),
      durationMilliseconds: leaseDurationSeconds * 1000,
    });
    // A first read proves nothing, because the holder may have died long ago.
    return { isRenewed: previous !== undefined };
  }

  private async read(name: string, signal: AbortSignal): Promise<LeaderLease | undefined> {
    const { control, namespace } = this;
    try {
      return await control.get<LeaderLease>(resources.leases, { namespace, name }, { signal });
    } catch (error) {
      if (isKubeError(error) && error.code === 404) return undefined;
      throw error;
    }
  }
}

/** Polls the Leases for a competing controller, first before any write and then all the time. */
export class CompetingControllerGuard {
  constructor(
    private readonly leases: LeaderLeases,
    private readonly options: GuardOptions,
  ) {}

  /**
   * Resolves with the Lease of a competing controller that is running already, if there is one.
   * Rejects if the Leases stay unreadable.
   */
  async checkAtStart(signal: AbortSignal): Promise<string | undefined> {
    try {
      await this.pollWithRetries(signal);
      if (!this.leases.hasCompetingHolder()) return undefined;

      await this.waitForNextPoll(signal);
      if (signal.aborted) return undefined;

      const lease = await this.pollWithRetries(signal);
      return signal.aborted ? undefined : lease;
    } catch (error) {
      // A shutdown during startup is not a failure.
      if (signal.aborted) return undefined;
      throw error;
    }
  }

  /**
   * Stops this controller if a competing one starts later, and resolves with the name of that one's
   * Lease. Resolves with undefined at shutdown.
   */
  async watch(gracefulStop: AbortController): Promise<string | undefined> {
    const { signal } = gracefulStop;
    while (!signal.aborted) {
      await this.waitForNextPoll(signal);
      if (signal.aborted) break;

      try {
        const lease = await this.leases.poll(signal);
        if (lease !== undefined) {
          gracefulStop.abort();
          return lease;
        }
      } catch (error) {
        if (!signal.aborted) this.warnOfUnreadableLeases(error);
      }
    }
    return undefined;
  }

  private async pollWithRetries(signal: AbortSignal): Promise<string | undefined> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.leases.poll(signal);
      } catch (error) {
        const isRetryable = isKubeError(error) && retryFor(error).kind !== 'never';
        const hasAttemptsLeft = attempt < leaseReadAttemptsAtStart && !signal.aborted;
        if (!isRetryable || !hasAttemptsLeft) throw error;

        this.warnOfUnreadableLeases(error);
        await this.waitForNextPoll(signal);
      }
    }
  }

  private waitForNextPoll(signal: AbortSignal): Promise<void> {
    return sleep(this.options.clock, this.options.pollMilliseconds, signal);
  }

  private warnOfUnreadableLeases(err: unknown): void {
    this.options.log.warn({ err }, 'Leases of machine-controller-manager could not be read');
  }
}
