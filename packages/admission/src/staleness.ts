import type { Clock, InformerHealth, Logger, Metrics } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';

/**
 * API servers send a bookmark about once a minute. A cache that has received nothing for longer is
 * listed again.
 */
export const idleMilliseconds = 75_000;

/** A watch that falls silent does not fail, so the time since its last event counts too. */
export const isCurrent = ({ consecutiveFailures, quietMilliseconds }: InformerHealth): boolean =>
  consecutiveFailures === 0 && quietMilliseconds <= idleMilliseconds;

const checkMilliseconds = 1000;
/**
 * Watches break routinely, and the next list takes a moment. A state is reported once this many
 * checks in a row have seen it.
 */
const checksInARow = 3;

interface Reporting {
  readonly log: Logger;
  readonly metrics: Pick<Metrics, 'gauge' | 'informer'> | undefined;
  readonly clock: Clock;
}

/**
 * Logs when a filled cache becomes stale and when it recovers, and keeps its metrics, until the
 * signal aborts.
 */
export async function reportStaleness(
  caches: ReadonlyMap<string, { health(): InformerHealth }>,
  { log, metrics, clock }: Reporting,
  signal: AbortSignal,
): Promise<void> {
  const gauge = metrics?.gauge(
    'gardener_inplace_cache_stale',
    '1 while a cache of the webhook is out of date.',
    ['name'],
  );
  const trackers = [...caches].map(([name, cache]) => new StalenessTracker(name, cache, log));
  for (const [name, cache] of caches) metrics?.informer(name, cache);
  while (!signal.aborted) {
    for (const tracker of trackers) {
      tracker.update();
      gauge?.set(tracker.isStale() ? 1 : 0, { name: tracker.name });
    }
    await sleep(clock, checkMilliseconds, signal);
  }
}

class StalenessTracker {
  private isReportedStale = false;
  /** How many checks in a row have seen the opposite of what is reported. */
  private differingChecks = 0;

  constructor(
    readonly name: string,
    private readonly cache: { health(): InformerHealth },
    private readonly log: Logger,
  ) {}

  /** Checks the cache, and logs a change that has lasted for `checksInARow` checks. */
  update(): void {
    const health = this.cache.health();
    const isStale = health.hasSynced && !isCurrent(health);
    this.differingChecks = isStale === this.isReportedStale ? 0 : this.differingChecks + 1;
    if (this.differingChecks === checksInARow) {
      this.isReportedStale = isStale;
      this.differingChecks = 0;
      if (isStale) this.logStale(health);
      else this.log.info({ cache: this.name }, 'Cache is current again');
    }
  }

  isStale(): boolean {
    return this.isReportedStale;
  }

  private logStale({ consecutiveFailures, lastFailure, quietMilliseconds }: InformerHealth): void {
    const cause =
      consecutiveFailures > 0 ? { err: lastFailure } : { quietSeconds: quietMilliseconds / 1000 };
    this.log.warn(
      { cache: this.name, ...cause },
      'Cache is stale; requests that need it read from the API server or are refused',
    );
  }
}
