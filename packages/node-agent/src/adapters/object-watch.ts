// Keeps a watch on one object open, and makes the agent poll while that watch does not work.
//
// This is not an informer, because an informer begins with a list and keeps its objects while its
// watch fails, whereas an agent may lack the right to list and must not act on a stale object.
import {
  isKubeError,
  type KubeClient,
  type KubeObject,
  type Resource,
  type WatchEvent,
  type WatchOptions,
} from '@gardener-inplace/kube-runtime';
import {
  createBackoff,
  nextRetryDelay,
  resumeVersionOf,
} from '@gardener-inplace/kube-runtime/internal';
import type { Clock } from '@gardener-inplace/node-update';
import { linkedSignal, monotonic } from '@gardener-inplace/node-update/internal';
import { provenAfterMilliseconds, WatchHealth, type WatchObserver } from './watch-health.js';

/** How to watch and read one object, and the callbacks that `keepWatching` calls. */
export interface ObjectWatch<T> extends WatchObserver {
  readonly open: (options: WatchOptions) => AsyncIterable<WatchEvent<T>>;
  /** Receives the current object, or `undefined` if it is gone or the watch is broken. */
  readonly onObject: (object: T | undefined) => void;
}

const pollMilliseconds = 20_000;

/**
 * Watches one object until the signal aborts. A watch that timed out is resumed; one that failed
 * starts again with the whole object. Until a watch has proven to work, `changed` is also called on
 * a timer, so that the agent polls.
 */
export const keepWatching = <T extends KubeObject>(
  watch: ObjectWatch<T>,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> => new WatchLoop(watch, clock, signal).run();

class WatchLoop<T extends KubeObject> {
  private readonly backoff = createBackoff({ maximumMilliseconds: pollMilliseconds });
  private readonly health: WatchHealth;
  /** The version from which the next watch resumes. Without it, the whole object comes first. */
  private resumeVersion: string | undefined;
  /** The version of the last object that `onObject` has received. */
  private deliveredVersion: string | undefined;

  constructor(
    private readonly watch: ObjectWatch<T>,
    private readonly clock: Clock,
    private readonly signal: AbortSignal,
  ) {
    this.health = new WatchHealth(watch, clock);
  }

  async run(): Promise<void> {
    void this.pollWhileUnreliable();
    while (!this.signal.aborted) {
      let failure: unknown;
      try {
        await this.watchOnce();
      } catch (error) {
        failure = error;
        if (!this.signal.aborted) await this.startOver(error);
      }
      await this.pause(nextRetryDelay(this.backoff, failure));
    }
  }

  /** Follows one watch to its end. Rejects if it fails, hangs or ends at once. */
  private async watchOnce(): Promise<void> {
    const attempt = linkedSignal(this.signal);
    const openedAt = monotonic(this.clock);
    let silenceError: Error | undefined;
    const onProof = (works: boolean): void => {
      if (attempt.signal.aborted) return;
      if (works) return this.health.noteWorking();
      silenceError = new Error('the watch does not answer');
      attempt.end();
    };
    this.health.waitForProof(attempt.signal).then(onProof, () => undefined);

    try {
      for await (const event of this.open(attempt.signal)) this.deliver(event);
    } catch (error) {
      throw silenceError ?? error;
    } finally {
      attempt.end();
    }

    if (silenceError !== undefined) throw silenceError;
    if (monotonic(this.clock) - openedAt < provenAfterMilliseconds) {
      throw new Error('the watch ended at once');
    }
    this.backoff.reset();
  }

  private open(signal: AbortSignal): AsyncIterable<WatchEvent<T>> {
    // An idle agent relies on its watches, so it has to notice a connection that died silently. The
    // server ends a watch after five to nine minutes, and the client gives up 30 seconds later.
    // Another request that times out is an earlier sign.
    const timeoutSeconds = 300 + Math.floor(Math.random() * 240);
    return this.watch.open({
      resourceVersion: this.resumeVersion,
      timeoutSeconds,
      idleMilliseconds: (timeoutSeconds + 30) * 1000,
      sharesTimeouts: true,
      signal,
      retry: false,
    });
  }

  private deliver(event: WatchEvent<T>): void {
    this.health.noteEvent();
    this.resumeVersion = resumeVersionOf(event);
    if (event.type === 'BOOKMARK') return;

    this.watch.onObject(event.type === 'DELETED' ? undefined : event.object);
    // A watch that keeps ending delivers the same object each time, which is not a change.
    const isRepetition = this.health.keepsFailing() && this.resumeVersion === this.deliveredVersion;
    if (!isRepetition) this.watch.changed();
    this.deliveredVersion = this.resumeVersion;
  }

  /** After a failure, forgets the object and its version. */
  private startOver(error: unknown): Promise<void> {
    this.resumeVersion = undefined;
    this.watch.onObject(undefined);
    return this.health.noteFailure(error);
  }

  private async pollWhileUnreliable(): Promise<void> {
    await this.pause(pollMilliseconds);
    while (!this.signal.aborted) {
      if (!this.health.isReliable()) this.watch.changed();
      await this.pause(pollMilliseconds);
    }
  }

  private pause(milliseconds: number): Promise<void> {
    return this.clock.sleep(milliseconds, this.signal).catch(() => undefined);
  }
}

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
