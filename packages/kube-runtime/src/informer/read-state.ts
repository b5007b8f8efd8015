import { readPages } from '../client/list-all.js';
import type { KubeClient, KubeObject, ListOptions, ListResult, Resource } from '../client/port.js';
import { createBackoff } from '../clock/backoff.js';
import type { Clock } from '../clock/clock.js';
import { onAbort } from '../clock/on-abort.js';
import { sleep } from '../clock/sleep.js';
import { keyOf } from './store.js';
import { isForeign, mayPass, retryAfterMilliseconds } from './watch-errors.js';

type Source = Pick<KubeClient, 'list' | 'watch'>;

interface Listener<T> {
  readonly enter: (object: T) => T;
  paged(pages: number): void;
  failed(error: unknown): void;
}

interface Timing {
  readonly clock: Clock;
  readonly random: () => number;
  readonly idleMilliseconds: number;
}

/** What has happened since the first page of a list. */
interface Changes<T> {
  /** The last state of each changed object; undefined if it was deleted. */
  readonly objects: Map<string, T | undefined>;
  /** No change up to this version is missing. */
  version: string;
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
export const readState = async <T extends KubeObject>(
  client: Source,
  resource: Resource,
  request: ListOptions & { readonly signal: AbortSignal },
  listener: Listener<T>,
  timing: Timing,
): Promise<Omit<ListResult<T>, 'continue'>> => {
  const listed: T[] = [];
  const changes: Changes<T> = { objects: new Map(), version: '' };
  const over = new AbortController();
  const stopListening = onAbort(request.signal, () => over.abort());
  const read = (page: ListOptions) => readPage<T>(client, resource, page, listener, timing);
  let following: Promise<void> | undefined;
  let pages = 0;
  try {
    for await (const page of readPages(read, resource, request)) {
      if (pages === 0) changes.version = page.resourceVersion;
      if (page.continue !== undefined) {
        following ??= follow(
          client,
          resource,
          { ...request, signal: over.signal },
          changes,
          listener,
          timing,
        );
      }
      for (const item of page.items) listed.push(listener.enter(item));
      pages += 1;
      listener.paged(pages);
    }
  } finally {
    stopListening();
    over.abort();
    await following;
  }
  const { objects, version: resourceVersion } = changes;
  if (objects.size === 0) return { items: listed, resourceVersion };
  const changed = [...objects.values()].filter((object) => object !== undefined);
  return {
    items: [...listed.filter((object) => !objects.has(keyOf(object))), ...changed],
    resourceVersion,
  };
};

/**
 * Repeats a later page that fails, so that a restart of the server does not cost the pages before
 * it.
 */
const readPage = async <T extends KubeObject>(
  client: Source,
  resource: Resource,
  request: ListOptions,
  listener: Listener<T>,
  timing: Timing,
): Promise<ListResult<T>> => {
  const backoff = createBackoff(timing);
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await client.list<T>(resource, request);
    } catch (error) {
      if (
        request.continue === undefined ||
        attempt === attemptsPerPage ||
        request.signal?.aborted ||
        !mayPass(error)
      ) {
        throw error;
      }
      listener.failed(error);
      await sleep(
        timing.clock,
        Math.max(backoff.next(), retryAfterMilliseconds(error)),
        request.signal,
      );
      if (request.signal?.aborted) throw error;
    }
  }
};

/**
 * Collects changes until the signal aborts or the version expires. Its failures are not reported:
 * the list goes on without it.
 */
const follow = async <T extends KubeObject>(
  client: Source,
  resource: Resource,
  {
    namespace,
    labelSelector,
    fieldSelector,
    signal,
  }: ListOptions & { readonly signal: AbortSignal },
  changes: Changes<T>,
  { enter }: Listener<T>,
  { clock, random, idleMilliseconds }: Timing,
): Promise<void> => {
  const backoff = createBackoff({ clock, random });
  const request = { namespace, labelSelector, fieldSelector, signal, idleMilliseconds };
  await sleep(clock, slowListMilliseconds, signal);
  while (!signal.aborted) {
    let wait = 0;
    try {
      for await (const event of client.watch<T>(resource, {
        ...request,
        resourceVersion: changes.version,
      })) {
        if (event.type === 'BOOKMARK') {
          changes.version = event.resourceVersion ?? changes.version;
        } else if (!isForeign(event.object, resource)) {
          changes.objects.set(
            keyOf(event.object),
            event.type === 'DELETED' ? undefined : enter(event.object),
          );
          changes.version = event.object.metadata?.resourceVersion ?? changes.version;
        }
      }
    } catch (error) {
      if (!mayPass(error)) return;
      wait = retryAfterMilliseconds(error);
    }
    await sleep(clock, Math.max(backoff.next(), wait), signal);
  }
};
