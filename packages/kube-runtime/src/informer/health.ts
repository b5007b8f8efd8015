import type { Clock } from '../clock/clock.js';
import { isRefusal } from './watch-errors.js';

/** The state of an informer, for probes and metrics. */
export interface InformerHealth {
  readonly hasSynced: boolean;
  readonly isRunning: boolean;
  readonly objects: number;
  /** Milliseconds since the last list, event or bookmark. Infinity before the first. */
  readonly quietMilliseconds: number;
  /**
   * Milliseconds since the first list last got a page further. Absent before its first page, and
   * once it has ended.
   */
  readonly stalledMilliseconds?: number;
  /** Failed attempts since the last list, event or bookmark. */
  readonly consecutiveFailures: number;
  /** The error of the last failed request. The informer retries by itself. */
  readonly lastFailure: unknown;
  /**
   * For how long the server has been refusing our credentials (401) or rights (403); 0 when it is
   * not.
   */
  readonly refusedMilliseconds: number;
  /** Since the start. */
  readonly totals: {
    readonly lists: number;
    readonly watches: number;
    readonly failures: number;
    /**
     * Changes that a periodic relist found before the watch did. More than a few means that events
     * are being lost.
     */
    readonly missed: number;
  };
}

type ServerHealth = Omit<InformerHealth, 'hasSynced' | 'isRunning' | 'objects'>;

/** A series of 401 and 403 responses, in monotonic milliseconds. */
interface Refusals {
  readonly since: number;
  readonly lastAt: number;
}

/** Exceeds the longest backoff, so refusals further apart are separate incidents. */
const refusalGapMilliseconds = 60_000;

/** Counts what happens between an informer and its server, and passes failures on. */
export class HealthTracker {
  private readonly totals = { lists: 0, watches: 0, failures: 0, missed: 0 };
  /** When the last list, event or bookmark arrived. */
  private lastResponseAt = -Infinity;
  /** The most pages that any list has read, and when it got there. */
  private listProgress: { readonly pages: number; readonly at: number } | undefined;
  private consecutiveFailures = 0;
  private lastFailure: unknown;
  private refusals: Refusals | undefined;

  constructor(
    private readonly clock: Clock,
    private readonly onFailure: (error: unknown) => void,
  ) {}

  report(): ServerHealth {
    const now = this.clock.monotonic();
    const firstListProgress = this.lastResponseAt === -Infinity ? this.listProgress : undefined;
    return {
      quietMilliseconds: now - this.lastResponseAt,
      ...(firstListProgress && { stalledMilliseconds: now - firstListProgress.at }),
      consecutiveFailures: this.consecutiveFailures,
      lastFailure: this.lastFailure,
      refusedMilliseconds: now - (this.ongoingRefusals(now)?.since ?? now),
      totals: { ...this.totals },
    };
  }

  noteListStarted(): void {
    this.totals.lists += 1;
  }

  noteWatchStarted(): void {
    this.totals.watches += 1;
  }

  notePagesRead(pages: number): void {
    // A list that keeps starting over makes no progress.
    if (pages <= (this.listProgress?.pages ?? 0)) return;
    this.listProgress = { pages, at: this.clock.monotonic() };
  }

  /** A complete list, an event or a bookmark has arrived. */
  noteResponse(): void {
    this.lastResponseAt = this.clock.monotonic();
    this.consecutiveFailures = 0;
    this.refusals = undefined;
  }

  /** An attempt has failed and will be repeated, or an event was dropped. */
  noteFailure(error: unknown): void {
    this.totals.failures += 1;
    this.consecutiveFailures += 1;
    this.lastFailure = error;
    if (isRefusal(error)) {
      const now = this.clock.monotonic();
      this.refusals = { since: this.ongoingRefusals(now)?.since ?? now, lastAt: now };
    }
    this.onFailure(error);
  }

  /** A periodic list has found changes that the watch had not delivered. */
  noteMissed(changes: number): void {
    this.totals.missed += changes;
  }

  private ongoingRefusals(now: number): Refusals | undefined {
    const { refusals } = this;
    return refusals && now - refusals.lastAt < refusalGapMilliseconds ? refusals : undefined;
  }
}
