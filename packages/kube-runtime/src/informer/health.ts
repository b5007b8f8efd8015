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

export interface HealthTracker {
  started(what: 'list' | 'watch'): void;
  paged(pages: number): void;
  /** A list, an event or a bookmark has arrived from the server. */
  heard(): void;
  failed(error: unknown): void;
  missed(objects: number): void;
  facts(): ServerHealth;
}

/** Exceeds the longest backoff, so refusals further apart are separate incidents. */
const refusalGapMilliseconds = 60_000;

/** Counts what happens between an informer and its server. */
export const createHealthTracker = (clock: Clock): HealthTracker => {
  const totals = { lists: 0, watches: 0, failures: 0, missed: 0 };
  let lastResponseAt = -Infinity;
  let furthest: { readonly pages: number; readonly at: number } | undefined;
  let consecutiveFailures = 0;
  let lastFailure: unknown;
  let refusals: { readonly since: number; readonly last: number } | undefined;
  return {
    started: (what) => {
      totals[what === 'list' ? 'lists' : 'watches'] += 1;
    },
    paged: (pages) => {
      // A list that keeps starting over makes no progress.
      if (pages > (furthest?.pages ?? 0)) furthest = { pages, at: clock.monotonic() };
    },
    heard: () => {
      lastResponseAt = clock.monotonic();
      consecutiveFailures = 0;
      refusals = undefined;
    },
    failed: (error) => {
      totals.failures += 1;
      consecutiveFailures += 1;
      lastFailure = error;
      if (!isRefusal(error)) return;
      const now = clock.monotonic();
      const isOngoing = refusals !== undefined && now - refusals.last < refusalGapMilliseconds;
      refusals = { since: isOngoing && refusals !== undefined ? refusals.since : now, last: now };
    },
    missed: (objects) => {
      totals.missed += objects;
    },
    facts: () => {
      const now = clock.monotonic();
      const isRefused = refusals !== undefined && now - refusals.last < refusalGapMilliseconds;
      return {
        quietMilliseconds: now - lastResponseAt,
        ...(lastResponseAt === -Infinity &&
          furthest !== undefined && { stalledMilliseconds: now - furthest.at }),
        consecutiveFailures,
        lastFailure,
        refusedMilliseconds: isRefused && refusals !== undefined ? now - refusals.since : 0,
        totals: { ...totals },
      };
    },
  };
};
