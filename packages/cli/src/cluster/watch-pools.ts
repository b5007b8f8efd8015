// The loop of `status --watch`: it shows the pools again whenever their objects change.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Call } from '../command-line/command.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import { withCluster } from './cluster.js';
import { createInformerCache } from './informer-cache.js';
import { listVisiblePools } from './read-pools.js';

/** Changes come in bursts. After this pause, one redraw shows them all. */
const minPauseMilliseconds = 250;
/** Holds, windows and Leases change without an event, so the pools are also redrawn this often. */
const refreshMilliseconds = 5000;
/** A pause lasts this many times as long as the last redraw, so that no whole CPU is occupied. */
const pauseToRedrawRatio = 3;

export interface PoolWatcher {
  show(pools: LoadedPools): void;
  warn(line: string): void;
}

/**
 * Shows the pools now and after every change, until the call is interrupted. Broken watches are
 * resumed.
 *
 * @throws KubeError if the first lists fail. An interrupt aborts the pause between two redraws, so
 *   the promise then rejects with an AbortError. It never resolves.
 */
export function watchPools(call: Call, watcher: PoolWatcher): Promise<void> {
  return withCluster(call, async (cluster) => {
    const { signal } = call;
    let hasChanges = false;
    let lastReadAt = performance.now();
    let redrawMilliseconds = 0;

    const onFailure = createFailureReporter(watcher, signal);
    const onChange = (): void => {
      hasChanges = true;
    };
    const cache = createInformerCache({ signal, onChange, onFailure });

    /** Resolves to undefined after a failure, so that the last view stays until the next redraw. */
    async function listPoolsOrWarn(): Promise<LoadedPools | undefined> {
      try {
        return await listVisiblePools(cluster, cache.list, 'all');
      } catch (error) {
        onFailure(error);
        return undefined;
      }
    }

    try {
      watcher.show(await listVisiblePools(cluster, cache.list, 'all'));
      while (true) {
        await sleep(pauseAfter(redrawMilliseconds), undefined, { signal });
        const needsRedraw = hasChanges || performance.now() - lastReadAt >= refreshMilliseconds;
        if (!needsRedraw) continue;

        hasChanges = false;
        lastReadAt = performance.now();
        const pools = await listPoolsOrWarn();
        if (pools !== undefined) watcher.show(pools);
        redrawMilliseconds = performance.now() - lastReadAt;
      }
    } finally {
      await cache.stop();
    }
  });
}

function pauseAfter(redrawMilliseconds: number): number {
  const pause = Math.max(minPauseMilliseconds, pauseToRedrawRatio * redrawMilliseconds);
  return Math.min(pause, refreshMilliseconds);
}

/** Returns a function that warns of a failure, unless it repeats the last one or follows Ctrl-C. */
function createFailureReporter(
  watcher: PoolWatcher,
  signal: AbortSignal | undefined,
): (error: unknown) => void {
  let lastWarning = '';
  return (error) => {
    const cause = error instanceof Error ? error.message : '';
    const warning = `note: the watch was interrupted, reconnecting: ${cause}`;
    if (warning !== lastWarning && !signal?.aborted) watcher.warn(warning);
    lastWarning = warning;
  };
}
