import { KubeError } from '../client/error.js';
import type { KubeClient, KubeObject, Resource } from '../client/port.js';
import { createBackoff } from '../clock/backoff.js';
import type { Clock } from '../clock/clock.js';
import { sleep } from '../clock/sleep.js';
import { startTimeLimit, type TimeLimit } from '../clock/time-limit.js';
import { readState } from './read-state.js';
import { isForeign, remedyFor, retryAfterMilliseconds } from './watch-errors.js';

/** Receives what a reflector sees. */
export interface ReflectorSink<T> {
  /** Cuts an object down before anything else sees it. */
  readonly enter: (object: T) => T;
  /** A complete list. `safetyNet` marks a periodic relist, which should find no changes. */
  replace(objects: readonly T[], why: 'needed' | 'safetyNet'): void;
  upsert(object: T): void;
  remove(object: T): void;
  /** A list or a watch begins. */
  started(what: 'list' | 'watch'): void;
  /** A list has read this many pages. */
  paged(pages: number): void;
  /** Something arrived: a list, an event, a bookmark. */
  heard(): void;
  /** An attempt failed and will be repeated, or an event was left out. */
  failed(error: unknown): void;
}

export interface ReflectorOptions {
  readonly namespace?: string | undefined;
  readonly labelSelector?: string | undefined;
  readonly fieldSelector?: string | undefined;
  readonly pageSize: number;
  readonly relistMilliseconds: number;
  readonly idleMilliseconds: number;
  readonly relistAfterFailure: boolean;
  readonly clock: Clock;
  readonly random: () => number;
}

/**
 * A watch that lives shorter than this is a failure even if it ended without an error; otherwise a
 * server that keeps hanging up makes a hot loop.
 */
const shortWatchMilliseconds = 1000;
/**
 * A watch that lived this long had been working, so earlier failures say nothing about the server
 * any more.
 */
const longWatchMilliseconds = 60_000;
const watchSeconds = { least: 300, spread: 300 };

const foreign = ({ kind }: KubeObject, { plural }: Resource): KubeError =>
  new KubeError({
    code: 0,
    reason: 'ClientResponse',
    message: `the watch of ${plural} sent an event of kind ${kind}; it was ignored`,
  });

/**
 * Lists, then watches from the list's version, forever, until the signal aborts. There is never
 * more than one watch at a time. A broken stream is resumed from the last version; only an expired
 * version needs a new list.
 */
export const reflect = async <T extends KubeObject>(
  client: Pick<KubeClient, 'list' | 'watch'>,
  resource: Resource,
  sink: ReflectorSink<T>,
  options: ReflectorOptions,
  signal: AbortSignal,
): Promise<void> => {
  const { namespace, labelSelector, fieldSelector, clock, random } = options;
  const selection = { namespace, labelSelector, fieldSelector, signal };
  const backoff = createBackoff({ clock, random });
  /** The version to resume the watch from. Undefined if a list is needed. */
  let version: string | undefined;
  /** The list must not be older than this. */
  let listFrom: string | undefined;
  let relistDue = Infinity;
  /** When the server will have been silent for too long, over however many watches. */
  let silenceDue = Infinity;

  const noteResponse = (): void => {
    if (options.relistAfterFailure) silenceDue = clock.monotonic() + options.idleMilliseconds;
    sink.heard();
  };

  const list = async (why: 'needed' | 'safetyNet'): Promise<void> => {
    sink.started('list');
    const request = {
      ...selection,
      limit: options.pageSize,
      // With a limit, the match defaults to Exact, which would ask for the version that has just
      // expired.
      ...(listFrom !== undefined && {
        resourceVersion: listFrom,
        resourceVersionMatch: 'NotOlderThan' as const,
      }),
    };
    const { items, resourceVersion } = await readState<T>(client, resource, request, sink, options);
    version = resourceVersion;
    listFrom = undefined;
    relistDue = clock.monotonic() + options.relistMilliseconds * (1 + random() * 0.1);
    noteResponse();
    sink.replace(items, why);
  };

  const watch = async (limit?: TimeLimit): Promise<void> => {
    sink.started('watch');
    const timeoutSeconds = watchSeconds.least + Math.floor(random() * watchSeconds.spread);
    const { idleMilliseconds } = options;
    const request = {
      ...selection,
      signal: limit?.signal ?? signal,
      resourceVersion: version,
      timeoutSeconds,
      idleMilliseconds,
    };
    // While the client repeated a failed start, the cache would look healthy.
    for await (const event of client.watch<T>(resource, { ...request, retry: false })) {
      if (signal.aborted) return;
      noteResponse();
      limit?.restart(idleMilliseconds);
      if (event.type === 'BOOKMARK') {
        version = event.resourceVersion ?? version;
        continue;
      }
      if (isForeign(event.object, resource)) {
        sink.failed(foreign(event.object, resource));
        continue;
      }
      if (event.type === 'DELETED') sink.remove(sink.enter(event.object));
      else sink.upsert(sink.enter(event.object));
      version = event.object.metadata?.resourceVersion ?? version;
    }
  };

  /** Watches once. Silence that lasts too long is no failure, but calls for a list. */
  const follow = async (started: number): Promise<void> => {
    const limit =
      silenceDue === Infinity ? undefined : startTimeLimit(clock, silenceDue - started, signal);
    try {
      await watch(limit);
      if (!signal.aborted && clock.monotonic() - started < shortWatchMilliseconds) {
        await sleep(clock, backoff.next(), limit?.signal ?? signal);
      }
    } catch (error) {
      if (limit?.cause() !== 'timeout') throw error;
    } finally {
      limit?.release();
    }
    if (limit?.cause() === 'timeout') version = undefined;
  };

  const recover = async (error: unknown, lasted: number): Promise<void> => {
    const remedy = remedyFor(error);
    const wasListing = version === undefined;
    if (options.relistAfterFailure && !wasListing && lasted >= longWatchMilliseconds) {
      backoff.reset();
    }
    if (remedy !== 'resume' || options.relistAfterFailure) {
      // After an expired watch, list a state that is at least as new. If the list expires too, drop
      // the version.
      listFrom = remedy === 'relist' && !wasListing ? version : undefined;
      version = undefined;
    }
    sink.failed(error);
    await sleep(clock, Math.max(backoff.next(), retryAfterMilliseconds(error)), signal);
  };

  while (!signal.aborted) {
    const started = clock.monotonic();
    try {
      if (version === undefined) await list('needed');
      else if (started >= relistDue) await list('safetyNet');
      else await follow(started);
    } catch (error) {
      if (signal.aborted) return;
      await recover(error, clock.monotonic() - started);
    }
  }
};
