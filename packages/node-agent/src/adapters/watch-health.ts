// Judges whether the watch of one object works, and reports one that is refused, hangs or keeps
// ending. An unavailable API server is not reported: it fails reads as well.
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { Clock } from '@gardener-inplace/node-update';
import { isApiUnavailable, monotonic } from '@gardener-inplace/node-update/internal';

/** How to read the watched object, and where to send the verdict on its watch. */
export interface WatchObserver {
  /** Reads the object, to tell a broken watch from an unavailable API server. */
  readonly read: () => Promise<unknown>;
  /** Called when the object may have changed. */
  readonly changed: () => void;
  /** Called when the watch is refused, or keeps failing while reads work. */
  readonly onFailing: (error: unknown) => void;
  readonly onWorking: () => void;
}

/** A watch that ends sooner has failed, whatever it delivered. */
export const provenAfterMilliseconds = 5000;
/**
 * How long reads must work before a watch is reported. An API server that has just started refuses
 * watches for some seconds.
 */
const reportAfterMilliseconds = 10_000;
/** How long a new watch may stay silent. The client's own wait for response headers is shorter. */
const answerLimitMilliseconds = 35_000;

export class WatchHealth {
  /** Whether an event has arrived since the last failure. */
  private hasAnswered = false;
  /** The number of failures since a watch last proved to work. */
  private failures = 0;
  /** Since when reads have worked although the watch fails. */
  private readableSince: number | undefined;
  private isReported = false;

  constructor(
    private readonly observer: WatchObserver,
    private readonly clock: Clock,
  ) {}

  /** Whether the agent can rely on the watch, and need not poll. */
  isReliable(): boolean {
    return this.failures === 0 && this.hasAnswered;
  }

  /** A single failure is normal, and does not count. */
  keepsFailing(): boolean {
    return this.failures >= 2;
  }

  noteEvent(): void {
    this.hasAnswered = true;
  }

  noteWorking(): void {
    this.failures = 0;
    this.readableSince = undefined;
    this.isReported = false;
    this.observer.onWorking();
  }

  async noteFailure(error: unknown): Promise<void> {
    this.hasAnswered = false;
    this.failures += 1;

    // Usually the second failure makes the agent read the object. After a refusal or a 401 it reads
    // at once, because a read is how the agent learns that its certificate is no longer accepted.
    const isRefused = isRefusal(error);
    const isUnauthorized = isKubeError(error) && error.code === 401;
    const failuresBeforeRead = isRefused || isUnauthorized ? 1 : 2;
    if (this.failures === failuresBeforeRead) this.observer.changed();

    if (this.keepsFailing() && !this.isReported && !isRefused) await this.probeWithRead();
    this.isReported ||= isRefused || this.haveReadsWorkedLongEnough();
    if (this.isReported) this.observer.onFailing(error);
  }

  /**
   * Resolves to whether a new watch works. Such a watch begins with the object, so silence means
   * that either the object is absent or the watch hangs. A read tells the two apart. Rejects if
   * the signal aborts.
   */
  async waitForProof(signal: AbortSignal): Promise<boolean> {
    for (let waited = provenAfterMilliseconds; ; waited += provenAfterMilliseconds) {
      await this.clock.sleep(provenAfterMilliseconds, signal);
      // Silence is first checked early, to report it soon. Once the problem is reported, the watch
      // gets the full time, in case the API server is only slow.
      const isEarlyCheck = waited === reportAfterMilliseconds && !this.isReported;
      const isLastCheck = waited === answerLimitMilliseconds;
      const isOverdue = !this.hasAnswered && (isEarlyCheck || isLastCheck);
      // The first event may still arrive during the read.
      if (isOverdue && (await this.probeWithRead()) === 'exists') return this.hasAnswered;
      if (this.hasAnswered || isLastCheck) return true;
    }
  }

  /** Reads the object, and keeps track of how long reads have worked. */
  private async probeWithRead(): Promise<'exists' | 'absent' | 'failed'> {
    try {
      const object = await this.observer.read();
      this.readableSince ??= monotonic(this.clock);
      return object === undefined ? 'absent' : 'exists';
    } catch {
      this.readableSince = undefined;
      return 'failed';
    }
  }

  private haveReadsWorkedLongEnough(): boolean {
    if (this.readableSince === undefined) return false;
    return monotonic(this.clock) - this.readableSince >= reportAfterMilliseconds;
  }
}

/** Whether the API server is available and rejects the watch. 410 only means an expired version. */
const isRefusal = (error: unknown): boolean =>
  isKubeError(error) && error.code >= 400 && error.code !== 410 && !isApiUnavailable(error);
