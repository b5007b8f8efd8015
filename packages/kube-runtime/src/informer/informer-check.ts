import { isKubeError, KubeError } from '../client/error.js';
import { type Clock, systemClock } from '../clock/clock.js';
import { onAbort } from '../clock/on-abort.js';
import { sleep } from '../clock/sleep.js';
import { refuseMisspeltOptions } from '../process/demand-options.js';
import type { InformerHealth } from './health.js';

/** The program becomes unready if its credentials are refused for longer than this. */
const refusalTimeoutMilliseconds = 60_000;

/**
 * Creates a readiness check for informers. It returns the first problem, or undefined if all have
 * synced and are authorized.
 *
 * @example
 * startProbeServer({ readyz: { caches: informerCheck({ nodes, pods }) } });
 */
export const informerCheck =
  (informers: Readonly<Record<string, { health(): InformerHealth }>>): (() => string | undefined) =>
  () =>
    Object.entries(informers)
      .map(([name, informer]) => describeInformerProblem(name, informer.health()))
      .find((reason) => reason !== undefined);

const describeInformerProblem = (
  name: string,
  { isRunning, hasSynced, refusedMilliseconds, lastFailure }: InformerHealth,
): string | undefined => {
  if (!isRunning) return `the informer for ${name} is not running`;
  const failure = isKubeError(lastFailure) ? ` (${lastFailure.reason})` : '';
  if (!hasSynced) return `the informer for ${name} has not synced yet${failure}`;
  return refusedMilliseconds > refusalTimeoutMilliseconds
    ? `access to ${name} has been denied for ${Math.round(refusedMilliseconds / 1000)} s${failure}`
    : undefined;
};

/**
 * Waits for the first lists of informers, for as long as their pages keep arriving. Failures are
 * outlasted until the timeout.
 *
 * @param informers one without `health` gets the timeout for its whole list
 * @returns true once all have synced; false if one stops, or the signal aborts, before that
 * @throws KubeError, the informer's last failure or else `ClientTimeout`, if one makes no progress
 *   within the timeout.
 * @example
 * if (await waitForSync([nodes, pods], { signal })) work();
 */
export const waitForSync = async (
  informers: readonly {
    readonly synced: Promise<boolean>;
    health?(): Pick<InformerHealth, 'stalledMilliseconds' | 'lastFailure'>;
  }[],
  options: {
    /** Ends the wait. */
    readonly signal?: AbortSignal | undefined;
    /** How long a list may make no progress. Default: 120,000. */
    readonly timeoutMilliseconds?: number | undefined;
    /** Source of time and timers. Default: `systemClock`. */
    readonly clock?: Clock | undefined;
  } = {},
): Promise<boolean> => {
  refuseMisspeltOptions('waitForSync', options, ['signal', 'timeoutMilliseconds', 'clock']);
  const { signal, timeoutMilliseconds = 120_000, clock = systemClock } = options;
  const endOfWait = new AbortController();
  const stopListening = onAbort(signal, () => endOfWait.abort());
  const unsynced = new Set(informers);
  const synced = Promise.all(
    informers.map((informer) => informer.synced.finally(() => unsynced.delete(informer))),
  );
  try {
    return await Promise.race([
      synced.then((all) => all.every(Boolean)),
      rejectOnStall(unsynced, timeoutMilliseconds, clock, endOfWait.signal),
    ]);
  } finally {
    stopListening();
    endOfWait.abort();
  }
};

/** Rejects once a list has made no progress for the timeout, unless the signal aborts first. */
async function rejectOnStall(
  unsynced: ReadonlySet<{
    health?(): Pick<InformerHealth, 'stalledMilliseconds' | 'lastFailure'>;
  }>,
  timeoutMilliseconds: number,
  clock: Clock,
  signal: AbortSignal,
): Promise<false> {
  let longestStall = 0;
  for (;;) {
    await sleep(clock, timeoutMilliseconds - longestStall, signal);
    if (signal.aborted) return false;

    longestStall = 0;
    for (const informer of unsynced) {
      const { stalledMilliseconds = Infinity, lastFailure } = informer.health?.() ?? {};
      longestStall = Math.max(longestStall, stalledMilliseconds);
      if (longestStall < timeoutMilliseconds) continue;
      const message = `a list made no progress for ${timeoutMilliseconds / 1000} s`;
      throw lastFailure ?? new KubeError({ code: 0, reason: 'ClientTimeout', message });
    }
  }
}
