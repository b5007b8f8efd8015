import { type Clock, systemClock, type Timer } from '../clock/clock.js';
import { refuseMisspeltOptions } from '../process/demand-options.js';
import { Fifo } from './fifo.js';
import type { QueueObserver } from './queue-observer.js';
import { type FailureDelayOptions, RateLimiter } from './rate-limit.js';
import { type Priority, ReadyKeys } from './ready-keys.js';

export type { Priority };

/** The retry delays of a queue, its clock and its metrics. */
export interface WorkQueueOptions extends FailureDelayOptions {
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
  /** Receives the queue's metrics; see `createMetrics().queue`. */
  readonly observer?: QueueObserver | undefined;
}

/** A queue of keys. A key is queued at most once, and is never processed concurrently. */
export interface WorkQueue {
  /** Queues a key now, and cancels any delayed add for it. */
  add(key: string, options?: { readonly priority?: Priority }): void;
  /** Queues a key after a delay in milliseconds. The earliest of several delays wins. */
  addAfter(key: string, milliseconds: number): void;
  /** Queues a key after a backoff that grows with every call, until `forget`. */
  addAfterFailure(key: string): void;
  /** Resets the backoff of a key. */
  forget(key: string): void;
  /** How often `addAfterFailure` was called for the key since `forget`. */
  failures(key: string): number;
  /**
   * The next key, once there is one; undefined when the queue was shut down. Every key that is
   * taken must be given back with `done`.
   */
  take(): Promise<string | undefined>;
  /** Gives back a key from `take`. If it was added meanwhile, it is queued again. */
  done(key: string): void;
  /** Keys that could be taken now. */
  readonly depth: number;
  /** Keys that are being worked on. */
  readonly running: number;
  /**
   * Takes no more keys, and drops those that are queued or delayed. Resolves when the last running
   * key was given back.
   */
  shutDown(): Promise<void>;
}

const optionNames: readonly (keyof WorkQueueOptions)[] = [
  'clock',
  'observer',
  'baseMilliseconds',
  'maximumMilliseconds',
  'perSecond',
  'burst',
];

/**
 * Creates a queue of keys that holds each key once, and never hands one out twice at the same time.
 * Pass it to `runController`.
 *
 * @example
 * const queue = createWorkQueue();
 * queue.add('default/shop');
 * const key = await queue.take();
 */
export const createWorkQueue = (given: WorkQueueOptions = {}): WorkQueue => {
  const options = given ?? {};
  refuseMisspeltOptions('createWorkQueue', options, optionNames);
  const { clock = systemClock, observer } = options;
  const limiter = new RateLimiter(clock, options);
  const queue = new KeyQueue(clock, observer);
  observer?.running?.(() => queue.secondsInProcessing());

  return {
    add: (key, { priority = 'normal' } = {}) => queue.add(key, priority),
    addAfter: (key, milliseconds) => queue.addAfter(key, milliseconds),
    addAfterFailure: (key) => {
      observer?.retried?.();
      queue.addAfter(key, limiter.recordFailure(key));
    },
    forget: (key) => limiter.forget(key),
    failures: (key) => limiter.failures(key),
    take: () => queue.take(),
    done: (key) => queue.done(key),
    get depth() {
      return queue.depth;
    },
    get running() {
      return queue.running;
    },
    shutDown: () => queue.shutDown(),
  };
};

/** Moves each key from delayed to ready to processing. Its times are monotonic. */
class KeyQueue {
  private readonly delayed = new Map<string, { readonly dueAt: number; readonly timer: Timer }>();
  private readonly ready = new ReadyKeys();
  /** The keys that workers have taken, and when. */
  private readonly processing = new Map<string, number>();
  /** The keys that were added while in `processing`. `done` queues them again. */
  private readonly dirty = new Map<string, Priority>();
  /** Resolvers of the calls of `take` that wait for a key. */
  private readonly idleWorkers = new Fifo<(key: string | undefined) => void>();
  private isShutDown = false;
  /** Resolvers of the calls of `shutDown` that wait for the last running key. */
  private readonly shutDownCallers: (() => void)[] = [];

  constructor(
    private readonly clock: Clock,
    private readonly observer: QueueObserver | undefined,
  ) {}

  add(key: string, priority: Priority): void {
    if (this.isShutDown) return;
    this.cancelDelay(key);
    if (this.processing.has(key)) this.markDirty(key, priority);
    else this.markReady(key, priority);
  }

  addAfter(key: string, milliseconds: number): void {
    if (this.isShutDown) return;
    if (!(milliseconds > 0)) return this.add(key, 'normal');
    const isQueued = this.ready.priorityOf(key) !== undefined || this.dirty.has(key);
    if (isQueued) return;
    const dueAt = this.clock.monotonic() + milliseconds;
    if ((this.delayed.get(key)?.dueAt ?? Infinity) <= dueAt) return;
    this.cancelDelay(key);
    const timer = this.clock.startTimer(milliseconds, () => this.add(key, 'normal'));
    this.delayed.set(key, { dueAt, timer });
  }

  take(): Promise<string | undefined> {
    return new Promise((resolve) => {
      if (this.isShutDown) return resolve(undefined);
      this.idleWorkers.push(resolve);
      this.dispatch();
    });
  }

  done(key: string): void {
    const takenAt = this.processing.get(key);
    if (takenAt === undefined) return;
    this.processing.delete(key);
    this.observer?.finished?.(this.secondsSince(takenAt));
    const dirtyPriority = this.dirty.get(key);
    this.dirty.delete(key);
    if (dirtyPriority !== undefined) this.add(key, dirtyPriority);
    if (this.processing.size > 0) return;
    for (const resolve of this.shutDownCallers.splice(0)) resolve();
  }

  shutDown(): Promise<void> {
    this.isShutDown = true;
    this.ready.clear();
    this.dirty.clear();
    for (const key of this.delayed.keys()) this.cancelDelay(key);
    while (this.idleWorkers.size > 0) this.idleWorkers.shift()?.(undefined);
    if (this.processing.size === 0) return Promise.resolve();
    return new Promise((resolve) => {
      this.shutDownCallers.push(resolve);
    });
  }

  get depth(): number {
    return this.ready.size;
  }

  get running(): number {
    return this.processing.size;
  }

  secondsInProcessing(): readonly number[] {
    return [...this.processing.values()].map((takenAt) => this.secondsSince(takenAt));
  }

  private markDirty(key: string, priority: Priority): void {
    if (!this.dirty.has(key)) this.observer?.added?.();
    if (this.dirty.get(key) !== 'normal') this.dirty.set(key, priority);
  }

  /** A key that is ready already can only rise in priority. */
  private markReady(key: string, priority: Priority): void {
    const current = this.ready.priorityOf(key);
    if (current === 'normal' || current === priority) return;
    if (current === undefined) this.observer?.added?.();
    this.ready.push(key, priority, this.clock.monotonic());
    this.observer?.depth?.(this.ready.size);
    this.dispatch();
  }

  /** Gives the next ready key to the next idle worker, if there are both. */
  private dispatch(): void {
    if (this.idleWorkers.size === 0) return;
    const next = this.ready.shift();
    if (next === undefined) return;
    const resolveTake = this.idleWorkers.shift();
    this.processing.set(next.key, this.clock.monotonic());
    this.observer?.depth?.(this.ready.size);
    this.observer?.taken?.(this.secondsSince(next.since));
    resolveTake?.(next.key);
  }

  private cancelDelay(key: string): void {
    this.delayed.get(key)?.timer.cancel();
    this.delayed.delete(key);
  }

  private secondsSince(time: number): number {
    return (this.clock.monotonic() - time) / 1000;
  }
}
