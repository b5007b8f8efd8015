// Reads the complete state of a resource, even if that takes longer than the server's history.
import { readPages } from '../client/list-all.js';
import type {
  KubeClient,
  KubeObject,
  ListOptions,
  ListResult,
  Resource,
  WatchEvent,
} from '../client/port.js';
import { createBackoff } from '../clock/backoff.js';
import type { Clock } from '../clock/clock.js';
import { onAbort } from '../clock/on-abort.js';
import { sleep } from '../clock/sleep.js';
import type { Cache } from './cache.js';
import type { HealthTracker } from './health.js';
import { keyOf } from './store.js';
import { isForeign, isTransient, nextRetryDelay, resumeVersionOf } from './watch-errors.js';

/** What all lists and watches of one informer have in common. */
export interface ListWatchContext<T extends KubeObject> {
  readonly client: Pick<KubeClient, 'list' | 'watch'>;
  readonly resource: Resource;
  readonly selection: Pick<ListOptions, 'namespace' | 'labelSelector' | 'fieldSelector'>;
  readonly cache: Cache<T>;
  readonly health: HealthTracker;
  readonly clock: Clock;
  readonly random: () => number;
  /** How long a watch may be silent. */
  readonly idleMilliseconds: number;
  /** Stops the informer. */
  readonly signal: AbortSignal;
}

/**
 * An API server keeps 75 seconds of events (`DefaultEventFreshDuration`), so a watch that starts
 * this late still finds its version.
 */
const slowListMilliseconds = 10_000;
/** With backoff, about three minutes. After that the token itself may be what fails. */
const attemptsPerPage = 16;

/**
 * Reads all objects, trimmed page by page, and the version to watch from.
 *
 * A slow list outlasts the server's history: its later pages come from a newer state, and its first
 * version is too old to watch from. So a watch runs beside it from the first page's version, and
 * its changes are laid over the pages. If that watch is lost, the version stays behind and the next
 * watch expires, which leads to a new list. Either way no change is missed.
 */
export async function readState<T extends KubeObject>(
  context: ListWatchContext<T>,
  options: Pick<ListOptions, 'limit' | 'resourceVersion' | 'resourceVersionMatch'>,
): Promise<Omit<ListResult<T>, 'continue'>> {
  const { resource, selection, cache, health, signal } = context;
  const read = (request: ListOptions) => readPage(context, request);
  const listed: T[] = [];
  const changes = new ChangesDuringList(context);
  const endOfList = new AbortController();
  const stopListening = onAbort(signal, () => endOfList.abort());
  let collecting: Promise<void> | undefined;
  let pages = 0;
  try {
    for await (const page of readPages(read, resource, { ...selection, signal, ...options })) {
      if (pages === 0) changes.version = page.resourceVersion;
      if (page.continue !== undefined) collecting ??= changes.collect(endOfList.signal);
      for (const item of page.items) listed.push(cache.prepare(item));
      pages += 1;
      health.notePagesRead(pages);
    }
  } finally {
    stopListening();
    endOfList.abort();
    await collecting;
  }
  return { items: changes.layOver(listed), resourceVersion: changes.version };
}

/**
 * Repeats a later page that fails, so that a restart of the server does not cost the pages before
 * it.
 */
async function readPage<T extends KubeObject>(
  { client, resource, health, clock, random, signal }: ListWatchContext<T>,
  request: ListOptions,
): Promise<ListResult<T>> {
  const backoff = createBackoff({ clock, random });
  const attempts = request.continue === undefined ? 1 : attemptsPerPage;
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await client.list<T>(resource, request);
    } catch (error) {
      if (attempt === attempts || signal.aborted || !isTransient(error)) throw error;
      health.noteFailure(error);
      await sleep(clock, nextRetryDelay(backoff, error), signal);
      if (signal.aborted) throw error;
    }
  }
}

/** What has happened since the first page of a list. */
class ChangesDuringList<T extends KubeObject> {
  /** No change up to this version is missing. */
  version = '';
  /** The last state of each changed object; undefined if it was deleted. */
  private readonly objects = new Map<string, T | undefined>();

  constructor(private readonly context: ListWatchContext<T>) {}

  /**
   * Once the list has turned out to be slow, watches until the signal aborts or the version
   * expires. Failures are not reported: the list goes on without this watch.
   */
  async collect(signal: AbortSignal): Promise<void> {
    const { client, resource, selection, clock, random, idleMilliseconds } = this.context;
    const backoff = createBackoff({ clock, random });
    await sleep(clock, slowListMilliseconds, signal);
    while (!signal.aborted) {
      let failure: unknown;
      try {
        const request = { ...selection, signal, idleMilliseconds, resourceVersion: this.version };
        for await (const event of client.watch<T>(resource, request)) this.record(event);
      } catch (error) {
        if (!isTransient(error)) return;
        failure = error;
      }
      await sleep(clock, nextRetryDelay(backoff, failure), signal);
    }
  }

  /** Returns the listed objects as they are after the changes. */
  layOver(listed: readonly T[]): readonly T[] {
    if (this.objects.size === 0) return listed;
    const unchanged = listed.filter((object) => !this.objects.has(keyOf(object)));
    const changed = [...this.objects.values()].filter((object) => object !== undefined);
    return [...unchanged, ...changed];
  }

  private record(event: WatchEvent<T>): void {
    const { resource, cache } = this.context;
    if (event.type !== 'BOOKMARK') {
      if (isForeign(event.object, resource)) return;
      const key = keyOf(event.object);
      this.objects.set(key, event.type === 'DELETED' ? undefined : cache.prepare(event.object));
    }
    this.version = resumeVersionOf(event) ?? this.version;
  }
}
