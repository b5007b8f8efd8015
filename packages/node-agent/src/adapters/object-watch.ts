import {
  createBackoff,
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Resource,
  type WatchEvent,
  type WatchOptions,
} from '@gardener-inplace/kube-runtime';
import type { Clock } from '@gardener-inplace/node-update';
import { isApiUnavailable, linkedSignal, monotonic } from '@gardener-inplace/node-update/internal';

export interface ObjectWatch<T> {
  readonly open: (options: WatchOptions) => AsyncIterable<WatchEvent<T>>;
  /** Reads the object, to tell a broken watch from an unavailable API server. */
  readonly read: () => Promise<T | undefined>;
  /** The object as it is now; `undefined` if it is gone or the watch is broken. */
  readonly seen: (object: T | undefined) => void;
  readonly changed: () => void;
  /** The watch is refused, or keeps failing while reads work. */
  readonly failing: (error: unknown) => void;
  readonly working: () => void;
}

const pollEvery = 20_000;
/** A watch that ends sooner has failed, whatever it delivered. */
const provenAfter = 5000;
/**
 * How long reads must work before a watch is reported. An API server that has just started refuses
 * watches for some seconds.
 */
const reportAfter = 10_000;
/** Longer than the client waits for the head of an answer. */
const answerLimit = 35_000;

const isRefusal = (error: unknown): boolean =>
  isKubeError(error) && error.code >= 400 && error.code !== 410 && !isApiUnavailable(error);

/**
 * A watch that begins with the existing objects, unless it is resumed. On an etcd without progress
 * notifications, such as 3.4.16, the API server fails such a watch with 500. Only then are the
 * objects listed first: a list costs a request, and a role may not allow it.
 *
 * @source Kubernetes, apiserver/pkg/storage/cacher/cacher.go (`RequestWatchProgress`)
 */
export async function* watchOrList<T extends KubeObject>(
  client: Pick<KubeClient, 'list' | 'watch'>,
  resource: Resource,
  options: WatchOptions,
): AsyncIterable<WatchEvent<T>> {
  let hasStarted = options.resourceVersion !== undefined;
  try {
    for await (const event of client.watch<T>(resource, options)) {
      hasStarted = true;
      yield event;
    }
  } catch (error) {
    if (hasStarted || !isKubeError(error) || error.code !== 500) throw error;
    const { namespace, labelSelector, fieldSelector, signal } = options;
    const listing = client.list<T>(resource, { namespace, labelSelector, fieldSelector, signal });
    const { items, resourceVersion } = await listing.catch(() => Promise.reject(error));
    for (const object of items) yield { type: 'ADDED', object };
    // The version of an object that rarely changes is too old to resume from.
    yield { type: 'BOOKMARK', resourceVersion };
    yield* client.watch<T>(resource, { ...options, resourceVersion });
  }
}

/**
 * Watches one object until the signal aborts. A watch that timed out is resumed; one that failed
 * starts again with the whole object. Until a watch has proven to work, `changed` is also called on
 * a timer, so that the agent polls.
 */
export async function keepWatching<T extends KubeObject>(
  watch: ObjectWatch<T>,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const backoff = createBackoff({ maximumMilliseconds: pollEvery });
  let resourceVersion: string | undefined;
  let lastDelivered: string | undefined;
  let hasAnswered = false;
  let failures = 0;
  let readableSince: number | undefined;
  let isReported = false;

  const exists = async (): Promise<boolean> => {
    try {
      const object = await watch.read();
      readableSince ??= monotonic(clock);
      return object !== undefined;
    } catch {
      readableSince = undefined;
      return false;
    }
  };

  const noteSuccess = (): void => {
    failures = 0;
    readableSince = undefined;
    isReported = false;
    watch.working();
  };

  const noteFailure = async (error: unknown): Promise<void> => {
    resourceVersion = undefined;
    hasAnswered = false;
    failures += 1;
    watch.seen(undefined);
    // One failure is normal. A read is also how the agent learns that its certificate is no longer
    // accepted.
    if (failures === (isRefusal(error) || (isKubeError(error) && error.code === 401) ? 1 : 2)) {
      watch.changed();
    }
    if (failures > 1 && !isReported && !isRefusal(error)) await exists();
    isReported ||=
      isRefusal(error) || monotonic(clock) - (readableSince ?? Infinity) >= reportAfter;
    if (isReported) watch.failing(error);
  };

  /**
   * A new watch begins with the object, so silence means that the object is absent or the watch
   * hangs. Resolves to whether it works.
   */
  const probation = async (attempt: AbortSignal): Promise<boolean> => {
    for (let waited = provenAfter; ; waited += provenAfter) {
      await clock.sleep(provenAfter, attempt);
      // A slow API server gets the full time once the problem is known.
      const isOverdue = waited === answerLimit || (waited === reportAfter && !isReported);
      if (isOverdue && !hasAnswered && (await exists())) return hasAnswered;
      if (hasAnswered || waited === answerLimit) return true;
    }
  };

  const watchOnce = async (): Promise<void> => {
    const attempt = linkedSignal(signal);
    const opened = monotonic(clock);
    let silence: Error | undefined;
    const judge = (works: boolean): void => {
      if (attempt.signal.aborted) return;
      if (works) return noteSuccess();
      silence = new Error('the watch does not answer');
      attempt.end();
    };
    probation(attempt.signal).then(judge, () => undefined);
    // An idle agent relies on its watches, so a connection that died silently has to be noticed.
    const timeoutSeconds = 300 + Math.floor(Math.random() * 240);
    const options = {
      resourceVersion,
      timeoutSeconds,
      idleMilliseconds: (timeoutSeconds + 30) * 1000,
      signal: attempt.signal,
    };
    try {
      for await (const event of watch.open({ ...options, retry: false })) {
        hasAnswered = true;
        resourceVersion =
          event.type === 'BOOKMARK'
            ? event.resourceVersion
            : event.object.metadata?.resourceVersion;
        if (event.type === 'BOOKMARK') continue;
        watch.seen(event.type === 'DELETED' ? undefined : event.object);
        // A watch that keeps ending delivers the same object each time.
        if (failures < 2 || resourceVersion !== lastDelivered) watch.changed();
        lastDelivered = resourceVersion;
      }
    } catch (error) {
      throw silence ?? error;
    } finally {
      attempt.end();
    }
    if (silence !== undefined || monotonic(clock) - opened < provenAfter) {
      throw silence ?? new Error('the watch ended at once');
    }
    backoff.reset();
  };

  const pause = (milliseconds: number): Promise<void> =>
    clock.sleep(milliseconds, signal).catch(() => undefined);
  const poll = async (): Promise<void> => {
    for (await pause(pollEvery); !signal.aborted; await pause(pollEvery)) {
      if (failures > 0 || !hasAnswered) watch.changed();
    }
  };
  void poll();
  while (!signal.aborted) {
    let retryAfterSeconds = 0;
    try {
      await watchOnce();
    } catch (error) {
      if (isKubeError(error)) retryAfterSeconds = error.retryAfterSeconds ?? 0;
      if (!signal.aborted) await noteFailure(error);
    }
    await pause(Math.max(backoff.next(), retryAfterSeconds * 1000));
  }
}
