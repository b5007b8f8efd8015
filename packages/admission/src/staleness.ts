import type { Clock, InformerHealth, Logger, Metrics } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';

/**
 * API servers send a bookmark about once a minute. A cache that has received nothing for longer is
 * listed again.
 */
export const idleMilliseconds = 75_000;

/** Silence is no failure, so it counts by itself until the list has arrived. */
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
  const states = [...caches].map(([name, cache]) => ({ name, cache, isStale: false, contrary: 0 }));
  for (const [name, cache] of caches) metrics?.informer(name, cache);
  while (!signal.aborted) {
    for (const state of states) {
      const { name, cache } = state;
      const health = cache.health();
      state.contrary =
        (health.hasSynced && !isCurrent(health)) === state.isStale ? 0 : state.contrary + 1;
      if (state.contrary === checksInARow) {
        state.isStale = !state.isStale;
        state.contrary = 0;
        const cause =
          health.consecutiveFailures > 0
            ? { err: health.lastFailure }
            : { quietSeconds: health.quietMilliseconds / 1000 };
        if (state.isStale) {
          log.warn(
            { cache: name, ...cause },
            'Cache is stale; requests that need it read from the API server or are refused',
          );
        } else {
          log.info({ cache: name }, 'Cache is current again');
        }
      }
      gauge?.set(state.isStale ? 1 : 0, { name });
    }
    await sleep(clock, checkMilliseconds, signal);
  }
}
