import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import type { KubeClient } from '../client/port.js';
import { type Clock, systemClock } from '../clock/clock.js';
import { onAbort } from '../clock/on-abort.js';
import { sleep } from '../clock/sleep.js';
import { demandOptions, has, isText, refuseMisspeltOptions } from '../process/demand-options.js';
import { createLeaseLock } from './lease-lock.js';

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
  /** The lease is lost: another may already lead. Abort whatever runs. */
  readonly lost: AbortSignal;
  /**
   * Is the lease still ours by our own clock? Ask before a write that must not come from a former
   * leader.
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
 *   ({ signal, lost }) => runController({ …, signal, cancelled: lost }),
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
  const {
    leaseMilliseconds = 15_000,
    renewDeadlineMilliseconds = 10_000,
    retryMilliseconds = 2000,
  } = options;
  const {
    clock = systemClock,
    random = Math.random,
    identity = `${hostname()}_${randomUUID()}`,
    onFailure,
  } = options;
  if (
    !(
      leaseMilliseconds > renewDeadlineMilliseconds &&
      renewDeadlineMilliseconds > retryMilliseconds * jitterFactor
    )
  ) {
    throw new RangeError(
      'leaseMilliseconds must exceed renewDeadlineMilliseconds, which must exceed 1.2 times retryMilliseconds',
    );
  }
  // Half the deadline, so that one call that hangs cannot lose the lease.
  const lock = createLeaseLock({
    ...options,
    identity,
    leaseMilliseconds,
    requestMilliseconds: renewDeadlineMilliseconds / 2,
    clock,
  });
  let renewed: number | undefined;

  const attempt = async (signal: AbortSignal): Promise<boolean> => {
    try {
      const from = await lock.attempt(signal);
      if (from !== undefined) renewed = from;
      return from !== undefined;
    } catch (error) {
      if (!signal.aborted) onFailure?.(error);
      return false;
    }
  };
  const isCurrent = () =>
    renewed !== undefined && clock.monotonic() - renewed < renewDeadlineMilliseconds;

  const acquire = async (signal: AbortSignal): Promise<boolean> => {
    while (!signal.aborted) {
      // A loop that was blocked while the answer lay there may hold a lease that has run out by
      // now.
      if ((await attempt(signal)) && isCurrent()) return true;
      await sleep(clock, retryMilliseconds * (1 + random() * jitterFactor), signal);
    }
    return false;
  };

  /** Resolves when the deadline passed without a renewal, or when told to stop. */
  const renew = async (signal: AbortSignal): Promise<void> => {
    while (!signal.aborted && isCurrent()) {
      await sleep(clock, retryMilliseconds, signal);
      if (signal.aborted || !isCurrent()) return;
      await attempt(signal);
      if (lock.holder() !== undefined && lock.holder() !== identity) return;
    }
  };

  const afterLoss = (lost: AbortSignal, finished: AbortSignal): Promise<void> =>
    new Promise((resolve) => {
      const grace = leaseMilliseconds - renewDeadlineMilliseconds;
      onAbort(lost, () => {
        void sleep(clock, grace, finished).then(resolve);
      });
    });

  const lead = async (
    work: (leadership: Leadership) => Promise<void>,
    stopping: AbortSignal,
  ): Promise<'stopped' | 'lost'> => {
    const stop = new AbortController();
    const lost = new AbortController();
    const finished = new AbortController();
    const stopListening = onAbort(stopping, () => stop.abort());
    const renewing = renew(finished.signal).then(() => {
      if (finished.signal.aborted) return;
      renewed = undefined;
      lost.abort();
      stop.abort();
    });
    try {
      // Work that ignores the loss is not waited for beyond the moment at which another may lead.
      await Promise.race([
        work({ signal: stop.signal, lost: lost.signal, isCurrent }),
        afterLoss(lost.signal, finished.signal),
      ]);
    } finally {
      stopListening();
      finished.abort();
      await renewing;
      renewed = undefined;
      if (!lost.signal.aborted) await lock.release().catch((error: unknown) => onFailure?.(error));
    }
    return lost.signal.aborted ? 'lost' : 'stopped';
  };

  return {
    identity,
    run: async (work, signal) => ((await acquire(signal)) ? lead(work, signal) : 'stopped'),
    isLeader: () => renewed !== undefined,
    leader: lock.holder,
    check: () =>
      renewed !== undefined &&
      clock.monotonic() - renewed > leaseMilliseconds + healthGraceMilliseconds
        ? 'the lease expired and was not renewed'
        : undefined,
  };
};
