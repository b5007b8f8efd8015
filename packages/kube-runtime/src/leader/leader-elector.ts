import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import type { KubeClient } from '../client/port.js';
import { type Clock, systemClock } from '../clock/clock.js';
import { onAbort } from '../clock/on-abort.js';
import { sleep } from '../clock/sleep.js';
import { startTimeLimit } from '../clock/time-limit.js';
import { demandOptions, has, isText, refuseMisspeltOptions } from '../process/demand-options.js';
import { LeaseLock } from './lease-lock.js';

/** The Lease that candidates compete for, and the timing of renewals. */
export interface LeaderElectorOptions {
  /** The client that reads and writes the Lease. */
  readonly client: Pick<KubeClient, 'get' | 'create' | 'replace'>;
  /** Namespace of the Lease. */
  readonly namespace: string;
  /** The Lease's name: one per program. */
  readonly name: string;
  /** Unique per process. Default: host name and a UUID. */
  readonly identity?: string | undefined;
  /** How long other candidates wait after the last renewal. Default: 15,000. */
  readonly leaseMilliseconds?: number | undefined;
  /** How long renewals may fail before the leader steps down. Default: 10,000. */
  readonly renewDeadlineMilliseconds?: number | undefined;
  /** Interval between attempts. Default: 2,000. */
  readonly retryMilliseconds?: number | undefined;
  /** Called when an attempt fails. */
  readonly onFailure?: ((error: unknown) => void) | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
  /** Source of jitter, uniform in [0, 1). Default: `Math.random`. */
  readonly random?: (() => number) | undefined;
}

/** Passed to the leader's work function. */
export interface Leadership {
  /** Aborts on shutdown or when the lease is lost. */
  readonly signal: AbortSignal;
  /** Aborts when the lease is lost. Another process may already lead, so cancel all work. */
  readonly lost: AbortSignal;
  /**
   * Whether the lease is still ours by our own clock. Check it before a write that must not come
   * from a former leader.
   */
  isCurrent(): boolean;
}

/** Runs work only while this process holds a Lease. */
export interface LeaderElector {
  /** The name that this process writes into the Lease as its holder. */
  readonly identity: string;
  /**
   * Acquires the lease, then renews it while `work` runs. Resolves with `stopped` once the work has
   * ended and the lease is released, or with `lost`. After `lost`, exit with an error so that the
   * process is restarted. Rejects if `work` rejects.
   */
  run(
    work: (leadership: Leadership) => Promise<void>,
    signal: AbortSignal,
  ): Promise<'stopped' | 'lost'>;
  /** Whether this process holds the lease now. */
  isLeader(): boolean;
  /** Who holds the lease, as last seen. */
  leader(): string | undefined;
  /** Health check. Fails if this process still acts as leader long after its lease expired. */
  check(): string | undefined;
}

const jitterFactor = 1.2;
/** How long after the lease has expired `check` starts to fail. */
const healthGraceMilliseconds = 20_000;

const optionNames: readonly (keyof LeaderElectorOptions)[] = [
  'client',
  'namespace',
  'name',
  'identity',
  'leaseMilliseconds',
  'renewDeadlineMilliseconds',
  'retryMilliseconds',
  'onFailure',
  'clock',
  'random',
];

/**
 * Creates a leader elector on a coordination.k8s.io/v1 Lease.
 *
 * @throws ConfigError if `client`, `namespace` or `name` is missing; RangeError unless lease >
 *   deadline > retry × 1.2.
 * @example
 * const elector = createLeaderElector({ client, namespace: 'garden', name: 'node-labeller' });
 * const end = await elector.run(
 *   ({ signal, lost }) => runController({ ...options, signal, cancelled: lost }),
 *   stopping,
 * );
 * process.exitCode = end === 'lost' ? 1 : 0;
 */
export const createLeaderElector = (options: LeaderElectorOptions): LeaderElector => {
  demandOptions('createLeaderElector', options, {
    client: has('get', 'create', 'replace'),
    namespace: isText,
    name: isText,
  });
  refuseMisspeltOptions('createLeaderElector', options, optionNames);
  const settings = resolveSettings(options);
  // Half the deadline, so that one call that hangs cannot lose the lease.
  const requestMilliseconds = settings.renewDeadlineMilliseconds / 2;
  const { client, namespace, name } = options;
  const lock = new LeaseLock({ client, namespace, name, ...settings, requestMilliseconds });
  const candidate = new Candidate(lock, settings);

  return {
    identity: settings.identity,
    run: (work, signal) => candidate.run(work, signal),
    isLeader: () => candidate.isLeader(),
    leader: () => lock.lastSeenHolder(),
    check: () => (candidate.isLongExpired() ? 'the lease expired and was not renewed' : undefined),
  };
};

type Settings = ReturnType<typeof resolveSettings>;
type Work = (leadership: Leadership) => Promise<void>;

function resolveSettings({
  leaseMilliseconds = 15_000,
  renewDeadlineMilliseconds = 10_000,
  retryMilliseconds = 2000,
  clock = systemClock,
  random = Math.random,
  identity = `${hostname()}_${randomUUID()}`,
  onFailure,
}: LeaderElectorOptions) {
  const isTimingSafe =
    leaseMilliseconds > renewDeadlineMilliseconds &&
    renewDeadlineMilliseconds > retryMilliseconds * jitterFactor;
  if (!isTimingSafe) {
    throw new RangeError(
      'leaseMilliseconds must exceed renewDeadlineMilliseconds, which must exceed 1.2 times retryMilliseconds',
    );
  }
  const timing = { leaseMilliseconds, renewDeadlineMilliseconds, retryMilliseconds };
  return { ...timing, clock, random, identity, onFailure };
}

/** This process in the election: it acquires the lease, renews it, and releases or loses it. */
class Candidate {
  /** When the last successful write was sent, in monotonic time. Undefined unless it leads. */
  private renewedAt: number | undefined;

  constructor(
    private readonly lock: LeaseLock,
    private readonly settings: Settings,
  ) {}

  async run(work: Work, signal: AbortSignal): Promise<'stopped' | 'lost'> {
    const isAcquired = await this.acquire(signal);
    return isAcquired ? this.lead(work, signal) : 'stopped';
  }

  isLeader(): boolean {
    return this.renewedAt !== undefined;
  }

  isLongExpired(): boolean {
    if (this.renewedAt === undefined) return false;
    const { clock, leaseMilliseconds } = this.settings;
    return clock.monotonic() - this.renewedAt > leaseMilliseconds + healthGraceMilliseconds;
  }

  /** Resolves with false if the signal aborts first. */
  private async acquire(signal: AbortSignal): Promise<boolean> {
    const { clock, retryMilliseconds, random } = this.settings;
    while (!signal.aborted) {
      // If the event loop was blocked when the answer came, the lease may have run out already.
      if ((await this.tryAcquireOrRenew(signal)) && this.isWithinRenewDeadline()) return true;
      await sleep(clock, retryMilliseconds * (1 + random() * jitterFactor), signal);
    }
    return false;
  }

  /** Renews until the work has ended, also during a shutdown, and only then releases the lease. */
  private async lead(work: Work, shutdown: AbortSignal): Promise<'stopped' | 'lost'> {
    const { onFailure } = this.settings;
    const stopWork = new AbortController();
    const lost = new AbortController();
    const workEnded = new AbortController();
    const stopListening = onAbort(shutdown, () => stopWork.abort());
    const renewing = this.renewUntilLost(workEnded.signal).then(() => {
      if (workEnded.signal.aborted) return;
      this.renewedAt = undefined;
      lost.abort();
      stopWork.abort();
    });
    const isCurrent = () => this.isWithinRenewDeadline();
    try {
      await Promise.race([
        work({ signal: stopWork.signal, lost: lost.signal, isCurrent }),
        this.waitForGraceAfterLoss(lost.signal, workEnded.signal),
      ]);
    } finally {
      stopListening();
      workEnded.abort();
      await renewing;
      this.renewedAt = undefined;
      if (!lost.signal.aborted) {
        await this.lock.release().catch((error: unknown) => onFailure?.(error));
      }
    }
    return lost.signal.aborted ? 'lost' : 'stopped';
  }

  /** Resolves when the deadline has passed, another candidate holds the lease, or on the signal. */
  private async renewUntilLost(signal: AbortSignal): Promise<void> {
    while (!signal.aborted && this.isWithinRenewDeadline()) {
      await this.waitAndRenew(signal);
      const holder = this.lock.lastSeenHolder();
      if (holder !== undefined && holder !== this.settings.identity) return;
    }
  }

  /** Ends at the deadline at the latest, so that the work stops before another candidate leads. */
  private async waitAndRenew(signal: AbortSignal): Promise<void> {
    const { clock, retryMilliseconds } = this.settings;
    const deadline = startTimeLimit(clock, this.timeUntilRenewDeadline(), signal);
    try {
      await sleep(clock, retryMilliseconds, deadline.signal);
      if (deadline.signal.aborted || !this.isWithinRenewDeadline()) return;
      await this.tryAcquireOrRenew(deadline.signal);
    } finally {
      deadline.release();
    }
  }

  /** Limits the wait for work that ignores the loss, because another candidate may soon lead. */
  private waitForGraceAfterLoss(lost: AbortSignal, workEnded: AbortSignal): Promise<void> {
    const { clock, leaseMilliseconds, renewDeadlineMilliseconds } = this.settings;
    return new Promise((resolve) => {
      onAbort(lost, () => {
        void sleep(clock, leaseMilliseconds - renewDeadlineMilliseconds, workEnded).then(resolve);
      });
    });
  }

  private async tryAcquireOrRenew(signal: AbortSignal): Promise<boolean> {
    const { onFailure } = this.settings;
    try {
      const sentAt = await this.lock.tryAcquireOrRenew(signal);
      if (sentAt === undefined) return false;
      this.renewedAt = sentAt;
      return true;
    } catch (error) {
      if (!signal.aborted) onFailure?.(error);
      return false;
    }
  }

  private isWithinRenewDeadline(): boolean {
    return this.timeUntilRenewDeadline() > 0;
  }

  private timeUntilRenewDeadline(): number {
    if (this.renewedAt === undefined) return 0;
    const { clock, renewDeadlineMilliseconds } = this.settings;
    return this.renewedAt + renewDeadlineMilliseconds - clock.monotonic();
  }
}
