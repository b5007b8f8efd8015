// Keeps a watch on one object open. It notices a watch that is refused, hangs or keeps ending, and
// makes the agent poll until the watch works again.
import {
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Resource,
  type WatchEvent,
  type WatchOptions,
} from '@gardener-inplace/kube-runtime';
import { createBackoff } from '@gardener-inplace/kube-runtime/internal';
import type { Clock } from '@gardener-inplace/node-update';
import { isApiUnavailable, linkedSignal, monotonic } from '@gardener-inplace/node-update/internal';

/** How to watch and read one object, and the callbacks that `keepWatching` calls. */
export interface ObjectWatch<T> {
  readonly open: (options: WatchOptions) => AsyncIterable<WatchEvent<T>>;
  /** Reads the object, to tell a broken watch from an unavailable API server. */
  readonly read: () => Promise<T | undefined>;
  /** Receives the current object, or `undefined` if it is gone or the watch is broken. */
  readonly onObject: (object: T | undefined) => void;
  /** Called when the object may have changed. */
  readonly changed: () => void;
  /** Called when the watch is refused, or keeps failing while reads work. */
  readonly onFailing: (error: unknown) => void;
  readonly onWorking: () => void;
}

const pollMilliseconds = 20_000;
/** A watch that ends sooner has failed, whatever it delivered. */
const provenAfterMilliseconds = 5000;
/**
 * How long reads must work before a watch is reported. An API server that has just started refuses
 * watches for some seconds.
 */
const reportAfterMilliseconds = 10_000;
/** How long a new watch may stay silent. The client's own wait for response headers is shorter. */
const answerLimitMilliseconds = 35_000;

/** Whether the API server is available and rejects the watch. 410 only means an expired version. */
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
  const backoff = createBackoff({ maximumMilliseconds: pollMilliseconds });

  // The version from which the next watch resumes. Undefined makes it begin with the whole object.
  let resourceVersion: string | undefined;
  let lastDeliveredVersion: string | undefined;
  // Whether an event has arrived since the last failure.
  let hasAnswered = false;
  // The number of failures since a watch last proved to work.
  let failures = 0;
  // Since when reads have worked although the watch fails.
  let readableSince: number | undefined;
  let isReported = false;

  const readAndCheckExistence = async (): Promise<boolean> => {
    try {
      const object = await watch.read();
      readableSince ??= monotonic(clock);
      return object !== undefined;
    } catch {
      readableSince = undefined;
      return false;
    }
  };

  const haveReadsWorkedLongEnough = (): boolean =>
    readableSince !== undefined && monotonic(clock) - readableSince >= reportAfterMilliseconds;

  const noteSuccess = (): void => {
    failures = 0;
    readableSince = undefined;
    isReported = false;
    watch.onWorking();
  };

  const noteFailure = async (error: unknown): Promise<void> => {
    resourceVersion = undefined;
    hasAnswered = false;
    failures += 1;
    watch.onObject(undefined);

    // A single failure is normal, so only the second one makes the agent read the object.
    // After a refusal or a 401 it reads at once, because a read is how the agent learns that its
    // certificate is no longer accepted.
    const isRefused = isRefusal(error);
    const isUnauthorized = isKubeError(error) && error.code === 401;
    const failuresBeforeRead = isRefused || isUnauthorized ? 1 : 2;
    if (failures === failuresBeforeRead) watch.changed();

    // The read updates `readableSince`, which tells a broken watch from an unavailable API server.
    if (failures > 1 && !isReported && !isRefused) await readAndCheckExistence();
    isReported ||= isRefused || haveReadsWorkedLongEnough();
    if (isReported) watch.onFailing(error);
  };

  /**
   * Resolves to whether a new watch works. Such a watch begins with the object, so silence means
   * that either the object is absent or the watch hangs. A read tells the two apart.
   */
  const waitForProof = async (attempt: AbortSignal): Promise<boolean> => {
    for (let waited = provenAfterMilliseconds; ; waited += provenAfterMilliseconds) {
      await clock.sleep(provenAfterMilliseconds, attempt);
      // Silence is first checked early, to report it soon. Once the problem is reported, the watch
      // gets the full time, in case the API server is only slow.
      const isOverdue =
        waited === answerLimitMilliseconds || (waited === reportAfterMilliseconds && !isReported);
      if (isOverdue && !hasAnswered && (await readAndCheckExistence())) return hasAnswered;
      if (hasAnswered || waited === answerLimitMilliseconds) return true;
    }
  };

  const watchOnce = async (): Promise<void> => {
    const attempt = linkedSignal(signal);
    const openedAt = monotonic(clock);
    let silenceError: Error | undefined;
    const onProof = (works: boolean): void => {
      if (attempt.signal.aborted) return;
      if (works) return noteSuccess();
      silenceError = new Error('the watch does not answer');
      attempt.end();
    };
    waitForProof(attempt.signal).then(onProof, () => undefined);

    // An idle agent relies on its watches, so it has to notice a connection that died silently. The
    // server ends a watch after five to nine minutes, and the client gives up 30 seconds later.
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
        watch.onObject(event.type === 'DELETED' ? undefined : event.object);
        // A watch that keeps ending delivers the same object each time, which is not a change.
        if (failures < 2 || resourceVersion !== lastDeliveredVersion) watch.changed();
        lastDeliveredVersion = resourceVersion;
      }
    } catch (error) {
      throw silenceError ?? error;
    } finally {
      attempt.end();
    }

    if (silenceError !== undefined) throw silenceError;
    if (monotonic(clock) - openedAt < provenAfterMilliseconds) {
      throw new Error('the watch ended at once');
    }
    backoff.reset();
  };

  const pause = (milliseconds: number): Promise<void> =>
    clock.sleep(milliseconds, signal).catch(() => undefined);
  const poll = async (): Promise<void> => {
    await pause(pollMilliseconds);
    while (!signal.aborted) {
      if (failures > 0 || !hasAnswered) watch.changed();
      await pause(pollMilliseconds);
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
