import { hostname } from 'node:os';
import { isKubeError } from '../client/error.js';
import type { KubeClient } from '../client/port.js';
import { createBackoff } from '../clock/backoff.js';
import { type Clock, systemClock, type Timer } from '../clock/clock.js';
import { microTime } from '../clock/micro-time.js';
import { onAbort } from '../clock/on-abort.js';
import { sleep } from '../clock/sleep.js';
import {
  type Event,
  buildEvent,
  eventReference,
  events,
  type Occurrence,
  seriesKey,
} from './event.js';
import { demandOptions, has, isText, refuseMisspeltOptions } from '../process/demand-options.js';
import { createSpamFilter } from './spam-filter.js';

/** The client that sends Events, and the names that they are reported under. */
export interface EventRecorderOptions {
  /** The client that creates and patches Events. */
  readonly client: Pick<KubeClient, 'create' | 'patch'>;
  /** Domain-qualified, such as `example.org/node-labeller`. */
  readonly reportingController: string;
  /** Unique per process. Default: host name and process id. */
  readonly reportingInstance?: string | undefined;
  /**
   * Called when an event is dropped: 1,000 are already queued (`full`), its object has too many
   * (`spam`), or sending failed (`refused`).
   */
  readonly onDropped?: ((reason: 'full' | 'spam' | 'refused', error?: unknown) => void) | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
  /** Source of jitter, uniform in [0, 1). Default: `Math.random`. */
  readonly random?: (() => number) | undefined;
}

/** Sends Events in the background. */
export interface EventRecorder {
  /**
   * Queues an event and returns immediately. Never throws. Repeats become a series on one Event.
   */
  record(occurrence: Occurrence): void;
  /** Resolves when every event recorded so far has been sent or dropped. */
  flush(): Promise<void>;
  /**
   * Writes the final counts of open series, sends the queued events and stops. If the signal
   * aborts, the rest are dropped.
   */
  stop(signal?: AbortSignal): Promise<void>;
}

interface Series {
  readonly event: Event;
  count: number;
  lastSeen: number;
  written: number;
  /** Count that the server knows. */
  writtenCount: number;
  readonly close: Timer;
}

const longestQueue = 1000;
const mostSeries = 1000;
const mostTries = 12;
const refreshMilliseconds = 30 * 60 * 1000;
const quietMilliseconds = 6 * 60 * 1000;

/**
 * Creates a recorder of events.k8s.io/v1 Events. Events expire and can be lost, so programs must
 * not depend on them.
 *
 * @throws ConfigError if `client` or `reportingController` is missing.
 * @example
 * const recorder = createEventRecorder({
 *   client,
 *   reportingController: 'example.org/node-labeller',
 * });
 * recorder.record({
 *   regarding: node,
 *   type: 'Warning',
 *   reason: 'BudgetBlocked',
 *   action: 'Evicting',
 *   note: 'budget cart allows no eviction',
 * });
 */
export const createEventRecorder = (options: EventRecorderOptions): EventRecorder => {
  demandOptions('createEventRecorder', options, {
    client: has('create', 'patch'),
    reportingController: isText,
  });
  refuseMisspeltOptions('createEventRecorder', options, [
    'reportingInstance',
    'onDropped',
    'clock',
    'random',
  ]);
  const { client, clock = systemClock, random = Math.random, onDropped } = options;
  const reporter = {
    controller: options.reportingController,
    instance: options.reportingInstance ?? `${hostname()}-${process.pid}`,
  };
  const isWelcome = createSpamFilter(clock);
  const series = new Map<string, Series>();
  const queue: (() => Promise<unknown>)[] = [];
  const ended = new AbortController();
  let draining: Promise<void> | undefined;

  const trySend = async (send: () => Promise<unknown>): Promise<void> => {
    const backoff = createBackoff({ clock, random, maximumMilliseconds: 10_000 });
    for (let tries = 1; !ended.signal.aborted; tries++) {
      try {
        await send();
        return;
      } catch (error) {
        if (tries >= mostTries || !isPassing(error)) return onDropped?.('refused', error);
        await sleep(
          clock,
          Math.max(backoff.next(), isKubeError(error) ? (error.retryAfterSeconds ?? 0) * 1000 : 0),
          ended.signal,
        );
      }
    }
  };

  const drain = async (): Promise<void> => {
    for (let send = queue.shift(); send !== undefined; send = queue.shift()) await trySend(send);
    draining = undefined;
  };

  const enqueue = (send: () => Promise<unknown>) => {
    if (ended.signal.aborted || queue.length >= longestQueue) return onDropped?.('full');
    queue.push(send);
    draining ??= drain();
  };

  const writeSeries = (entry: Series) => {
    entry.written = clock.monotonic();
    entry.writtenCount = entry.count;
    const { namespace, name = '' } = entry.event.metadata ?? {};
    const state = { count: entry.count, lastObservedTime: microTime(entry.lastSeen) };
    enqueue(async () => {
      try {
        await client.patch(
          events,
          { namespace, name },
          { type: 'merge', body: { series: state } },
          { signal: ended.signal },
        );
      } catch (error) {
        // The Event expired meanwhile: the series goes on under a new object of the same name.
        if (!isKubeError(error) || error.code !== 404) throw error;
        await client.create<Event>(
          events,
          { ...entry.event, series: state },
          { signal: ended.signal },
        );
      }
    });
  };

  const closeSeries = (key: string) => {
    const entry = series.get(key);
    if (entry === undefined) return;
    entry.close.cancel();
    series.delete(key);
    if (entry.count > entry.writtenCount) writeSeries(entry);
  };

  /** One timer per series that follows its last occurrence. */
  const closeWhenQuiet = (key: string): Timer => {
    let timer: Timer;
    const check = () => {
      const entry = series.get(key);
      const left = entry === undefined ? 0 : entry.lastSeen + quietMilliseconds - clock.now();
      if (left <= 0) closeSeries(key);
      else timer = clock.startTimer(left, check);
    };
    timer = clock.startTimer(quietMilliseconds, check);
    return { cancel: () => timer.cancel() };
  };

  const repeat = (entry: Series) => {
    entry.count += 1;
    entry.lastSeen = clock.now();
    if (entry.count === 2 || clock.monotonic() - entry.written >= refreshMilliseconds) {
      writeSeries(entry);
    }
  };

  const begin = (key: string, occurrence: Occurrence) => {
    const { uid, namespace, name, kind } = eventReference(occurrence.regarding);
    if (!isWelcome(uid ?? `${kind}/${namespace ?? ''}/${name}`)) return onDropped?.('spam');
    const event = buildEvent(occurrence, reporter, clock.now());
    const oldest = series.keys().next();
    if (series.size >= mostSeries && !oldest.done) closeSeries(oldest.value);
    series.set(key, {
      event,
      count: 1,
      lastSeen: clock.now(),
      written: clock.monotonic(),
      writtenCount: 1,
      close: closeWhenQuiet(key),
    });
    enqueue(() => client.create<Event>(events, event, { signal: ended.signal }));
  };

  const flush = async (): Promise<void> => {
    while (draining !== undefined) await draining;
  };

  return {
    record: (occurrence) => {
      if (ended.signal.aborted) return;
      const key = seriesKey(occurrence);
      const entry = series.get(key);
      if (entry === undefined) begin(key, occurrence);
      else repeat(entry);
    },
    flush,
    stop: async (signal) => {
      [...series.keys()].forEach(closeSeries);
      const stopListening = onAbort(signal, () => ended.abort());
      await flush();
      stopListening();
      ended.abort();
    },
  };
};

const isPassing = (error: unknown): boolean =>
  isKubeError(error) &&
  (error.code === 0 || error.code === 401 || error.code === 429 || error.code >= 500);
