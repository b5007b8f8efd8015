import { hostname } from 'node:os';
import type { KubeClient } from '../client/port.js';
import { type Clock, systemClock, type Timer } from '../clock/clock.js';
import { microTime } from '../clock/micro-time.js';
import { onAbort } from '../clock/on-abort.js';
import { demandOptions, has, isText, refuseMisspeltOptions } from '../process/demand-options.js';
import { EventSender } from './event-sender.js';
import { buildEvent, type Event, type Occurrence, type Reporter, seriesKey } from './event.js';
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
  /** Queues an event and returns at once. Never throws. Repeats become a series on one Event. */
  record(occurrence: Occurrence): void;
  /** Resolves when every event recorded so far has been sent or dropped. */
  flush(): Promise<void>;
  /**
   * Writes the final counts of open series, sends the queued events and stops. If the signal
   * aborts, the rest are dropped.
   */
  stop(signal?: AbortSignal): Promise<void>;
}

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
  const sender = new EventSender({ client, clock, random, onDropped });
  const correlator = new EventCorrelator(sender, clock, reporter, () => onDropped?.('spam'));

  return {
    record: (occurrence) => {
      if (!sender.isAborted()) correlator.record(occurrence);
    },
    flush: () => sender.flush(),
    stop: async (signal) => {
      correlator.closeAll();
      const stopListening = onAbort(signal, () => sender.abort());
      await sender.flush();
      stopListening();
      sender.abort();
    },
  };
};

/** The occurrences that share one Event. */
interface Series {
  readonly event: Event;
  count: number;
  /** By the wall clock, because it is written into the Event. */
  lastObservedAt: number;
  /** The count that was last passed to the sender, and the monotonic time of that. */
  sent: { readonly count: number; readonly at: number };
  quietTimer: Timer;
}

const maximumOpenSeries = 1000;
/** While a series continues, its count is written this often. */
const refreshMilliseconds = 30 * 60 * 1000;
/** A series closes after this long without an occurrence. */
const quietMilliseconds = 6 * 60 * 1000;

/** Decides whether an occurrence becomes a new Event, counts toward a series, or is spam. */
class EventCorrelator {
  /** By `seriesKey`, the oldest first. */
  private readonly openSeries = new Map<string, Series>();
  private readonly takeSpamToken: (occurrence: Occurrence) => boolean;

  constructor(
    private readonly sender: EventSender,
    private readonly clock: Clock,
    private readonly reporter: Reporter,
    private readonly onSpam: () => void,
  ) {
    this.takeSpamToken = createSpamFilter(clock);
  }

  record(occurrence: Occurrence): void {
    const key = seriesKey(occurrence);
    const series = this.openSeries.get(key);
    if (series !== undefined) return this.countRepeat(series);
    if (!this.takeSpamToken(occurrence)) return this.onSpam();
    this.open(key, occurrence);
  }

  closeAll(): void {
    [...this.openSeries.keys()].forEach((key) => this.close(key));
  }

  private open(key: string, occurrence: Occurrence): void {
    const event = buildEvent(occurrence, this.reporter, this.clock.now());
    const oldest = this.openSeries.keys().next();
    if (this.openSeries.size >= maximumOpenSeries && !oldest.done) this.close(oldest.value);
    this.openSeries.set(key, {
      event,
      count: 1,
      lastObservedAt: this.clock.now(),
      sent: { count: 1, at: this.clock.monotonic() },
      quietTimer: this.clock.startTimer(quietMilliseconds, () => this.closeIfQuiet(key)),
    });
    this.sender.create(event);
  }

  private countRepeat(series: Series): void {
    series.count += 1;
    series.lastObservedAt = this.clock.now();
    const isFirstRepeat = series.count === 2;
    const isRefreshDue = this.clock.monotonic() - series.sent.at >= refreshMilliseconds;
    if (isFirstRepeat || isRefreshDue) this.sendCount(series);
  }

  /** A repeat does not restart the timer, so the series may have time left when it fires. */
  private closeIfQuiet(key: string): void {
    const series = this.openSeries.get(key);
    if (series === undefined) return;
    const left = series.lastObservedAt + quietMilliseconds - this.clock.now();
    if (left <= 0) this.close(key);
    else series.quietTimer = this.clock.startTimer(left, () => this.closeIfQuiet(key));
  }

  private close(key: string): void {
    const series = this.openSeries.get(key);
    if (series === undefined) return;
    series.quietTimer.cancel();
    this.openSeries.delete(key);
    if (series.count > series.sent.count) this.sendCount(series);
  }

  private sendCount(series: Series): void {
    const { event, count, lastObservedAt } = series;
    series.sent = { count, at: this.clock.monotonic() };
    this.sender.updateSeries(event, { count, lastObservedTime: microTime(lastObservedAt) });
  }
}
