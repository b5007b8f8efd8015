import { createBackoff, isKubeError, type KubeObject, type WatchEvent, type WatchOptions } from '@gardener-inplace/kube-runtime';
import type { Clock } from '../ports.js';
import { isApiUnavailable } from '../problems/problem.js';

export interface ObjectWatch<T> {
  readonly open: (options: WatchOptions) => AsyncIterable<WatchEvent<T>>;
  /** The object as it is now; `undefined` if it is gone or the watch is broken. */
  readonly seen: (object: T | undefined) => void;
  readonly changed: () => void;
  readonly refused: (error: unknown) => void;
  readonly accepted: () => void;
}

/** Watches one object until the signal aborts. A watch that timed out is resumed; one that broke starts again with the whole object. */
export async function keepWatching<T extends KubeObject>(watch: ObjectWatch<T>, clock: Clock, signal: AbortSignal): Promise<void> {
  const backoff = createBackoff();
  let resourceVersion: string | undefined;
  while (!signal.aborted) {
    // An idle agent relies on its watches, so a connection that died silently has to be noticed.
    const timeoutSeconds = 300 + Math.floor(Math.random() * 240);
    try {
      for await (const event of watch.open({ resourceVersion, timeoutSeconds, idleMilliseconds: (timeoutSeconds + 30) * 1000, signal })) {
        watch.accepted();
        resourceVersion = event.type === 'BOOKMARK' ? event.resourceVersion : event.object.metadata?.resourceVersion;
        if (event.type === 'BOOKMARK') continue;
        watch.seen(event.type === 'DELETED' ? undefined : event.object);
        watch.changed();
      }
      watch.accepted();
    } catch (error) {
      if (signal.aborted) return;
      resourceVersion = undefined;
      watch.seen(undefined);
      const isRefused = isKubeError(error) && error.code >= 400 && error.code !== 410 && !isApiUnavailable(error);
      if (isRefused) watch.refused(error);
      // Without a watch the agent polls. That is also how it learns that its certificate is no longer accepted.
      if (isRefused || (isKubeError(error) && error.code === 401)) watch.changed();
    }
    await clock.sleep(backoff.next(), signal).catch(() => undefined);
  }
}
