import { KubeError } from '../client/error.js';
import type { KubeObject, Resource, WatchEvent } from '../client/port.js';
import { type Backoff, createBackoff } from '../clock/backoff.js';
import { sleep } from '../clock/sleep.js';
import { startTimeLimit, type TimeLimit } from '../clock/time-limit.js';
import { type ListWatchContext, readState } from './read-state.js';
import { isForeign, nextRetryDelay, remedyFor, resumeVersionOf } from './watch-errors.js';

/** How and when to list. `InformerOptions` describes the fields. */
interface ListPolicy {
  readonly pageSize: number;
  readonly relistMilliseconds: number;
  readonly relistAfterFailure: boolean;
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

/**
 * Keeps a cache up to date: lists, then watches from the list's version. There is never more than
 * one watch at a time. A broken stream is resumed from the last version; only an expired version
 * needs a new list.
 */
export class Reflector<T extends KubeObject> {
  private readonly backoff: Backoff;
  /** The version to resume the watch from. Undefined if a list is needed. */
  private resumeVersion: string | undefined;
  /** The next list must not be older than this. */
  private minimumListVersion: string | undefined;
  /** When the next periodic list is due. */
  private relistAt = Infinity;
  /**
   * When the server will have been silent for too long, over however many watches. There is no such
   * limit without `relistAfterFailure`.
   */
  private silenceDeadline = Infinity;

  constructor(
    private readonly context: ListWatchContext<T>,
    private readonly policy: ListPolicy,
  ) {
    this.backoff = createBackoff({ clock: context.clock, random: context.random });
  }

  /** Runs until the signal aborts. */
  async run(): Promise<void> {
    const { clock, signal } = this.context;
    while (!signal.aborted) {
      const startedAt = clock.monotonic();
      try {
        if (this.resumeVersion === undefined) await this.list('needed');
        else if (startedAt >= this.relistAt) await this.list('periodic');
        else await this.watchOnce(startedAt);
      } catch (error) {
        if (signal.aborted) return;
        await this.recover(error, clock.monotonic() - startedAt);
      }
    }
  }

  private async list(reason: 'needed' | 'periodic'): Promise<void> {
    const { cache, health, clock, random } = this.context;
    health.noteListStarted();
    const { items, resourceVersion } = await readState(this.context, {
      limit: this.policy.pageSize,
      // With a limit, the match defaults to Exact, which would ask for the version that has just
      // expired.
      ...(this.minimumListVersion !== undefined && {
        resourceVersion: this.minimumListVersion,
        resourceVersionMatch: 'NotOlderThan',
      }),
    });
    this.resumeVersion = resourceVersion;
    this.minimumListVersion = undefined;
    this.relistAt = clock.monotonic() + this.policy.relistMilliseconds * (1 + random() * 0.1);
    this.noteResponse();

    const changes = cache.replace(items);
    if (reason === 'periodic') health.noteMissed(changes);
  }

  /** Silence beyond the deadline ends the watch. That is not a failure, but calls for a list. */
  private async watchOnce(startedAt: number): Promise<void> {
    const { clock, signal } = this.context;
    const silenceLimit =
      this.silenceDeadline === Infinity
        ? undefined
        : startTimeLimit(clock, this.silenceDeadline - startedAt, signal);
    try {
      await this.receiveEvents(silenceLimit);
      if (!signal.aborted && clock.monotonic() - startedAt < shortWatchMilliseconds) {
        await sleep(clock, this.backoff.next(), silenceLimit?.signal ?? signal);
      }
    } catch (error) {
      if (silenceLimit?.cause() !== 'timeout') throw error;
    } finally {
      silenceLimit?.release();
    }
    if (silenceLimit?.cause() === 'timeout') this.resumeVersion = undefined;
  }

  private async receiveEvents(silenceLimit: TimeLimit | undefined): Promise<void> {
    const { client, resource, selection, health, random, idleMilliseconds, signal } = this.context;
    health.noteWatchStarted();
    const events = client.watch<T>(resource, {
      ...selection,
      signal: silenceLimit?.signal ?? signal,
      resourceVersion: this.resumeVersion,
      timeoutSeconds: watchSeconds.least + Math.floor(random() * watchSeconds.spread),
      idleMilliseconds,
      // While the client repeated a failed start, the cache would look healthy.
      retry: false,
    });
    for await (const event of events) {
      if (signal.aborted) return;
      this.noteResponse();
      silenceLimit?.restart(idleMilliseconds);
      this.applyEvent(event);
    }
  }

  private applyEvent(event: WatchEvent<T>): void {
    const { resource, cache, health } = this.context;
    if (event.type !== 'BOOKMARK') {
      if (isForeign(event.object, resource)) {
        health.noteFailure(foreignEventError(event.object, resource));
        return;
      }
      const object = cache.prepare(event.object);
      if (event.type === 'DELETED') cache.remove(object);
      else cache.upsert(object, { isInitial: false });
    }
    this.resumeVersion = resumeVersionOf(event) ?? this.resumeVersion;
  }

  private noteResponse(): void {
    const { health, clock, idleMilliseconds } = this.context;
    if (this.policy.relistAfterFailure) this.silenceDeadline = clock.monotonic() + idleMilliseconds;
    health.noteResponse();
  }

  /** Decides whether a list must follow a failed attempt, reports the failure, and pauses. */
  private async recover(error: unknown, attemptMilliseconds: number): Promise<void> {
    const { health, clock, signal } = this.context;
    const { relistAfterFailure } = this.policy;
    const hadBeenWorking =
      this.resumeVersion !== undefined && attemptMilliseconds >= longWatchMilliseconds;
    if (relistAfterFailure && hadBeenWorking) this.backoff.reset();

    const remedy = remedyFor(error);
    if (remedy !== 'resume' || relistAfterFailure) {
      // After an expired watch, list a state that is at least as new. If that list expires too,
      // `resumeVersion` is undefined, so the next one asks for no version.
      this.minimumListVersion = remedy === 'relist' ? this.resumeVersion : undefined;
      this.resumeVersion = undefined;
    }
    health.noteFailure(error);
    await sleep(clock, nextRetryDelay(this.backoff, error), signal);
  }
}

const foreignEventError = ({ kind }: KubeObject, { plural }: Resource): KubeError =>
  new KubeError({
    code: 0,
    reason: 'ClientResponse',
    message: `the watch of ${plural} sent an event of kind ${kind}; it was ignored`,
  });
