import { type Clock, systemClock, type Timer } from '../clock/clock.js';
import { refuseMisspeltOptions } from '../process/demand-options.js';
import { createFifo } from './fifo.js';
import type { QueueObserver } from './queue-observer.js';
import { createFailureDelays, type FailureDelayOptions } from './rate-limit.js';

/**
 * `low` keys are processed only when no `normal` key is waiting. Use it for the backlog after a
 * restart.
 */
export type Priority = 'normal' | 'low';

/** The retry delays of a queue, its clock and its metrics. */
export interface WorkQueueOptions extends FailureDelayOptions {
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
  /** Receives the queue's metrics; see `createMetrics().queue`. */
  readonly observer?: QueueObserver | undefined;
}

/**
 * A queue of keys to process. A key is queued at most once, and is never processed concurrently.
 */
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
   * Takes no more keys, drops those that wait, cancels wake-ups. Resolves when the last running key
   * was given back.
   */
  shutDown(): Promise<void>;
}

interface Waiting {
  readonly priority: Priority;
  readonly since: number;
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
  const delays = createFailureDelays(clock, options);
  const lanes = { normal: createFifo<string>(), low: createFifo<string>() };
  const waiting = new Map<string, Waiting>();
  const running = new Map<string, number>();
  const dirty = new Map<string, Priority>();
  const wakeUps = new Map<string, { readonly due: number; readonly timer: Timer }>();
  const takers = createFifo<(key: string | undefined) => void>();
  let takersWaiting = 0;
  let whenIdle: (() => void) | undefined;
  let isShutDown = false;

  observer?.running?.(() =>
    [...running.values()].map((since) => (clock.monotonic() - since) / 1000),
  );

  /**
   * A key that moved to the other lane leaves its old place behind; it is skipped when it comes up.
   */
  const next = (): string | undefined => {
    for (const priority of ['normal', 'low'] as const) {
      for (let key = lanes[priority].shift(); key !== undefined; key = lanes[priority].shift()) {
        if (waiting.get(key)?.priority === priority) return key;
      }
    }
    return undefined;
  };

  const begin = (key: string): string => {
    const since = waiting.get(key)?.since ?? clock.monotonic();
    waiting.delete(key);
    running.set(key, clock.monotonic());
    observer?.depth?.(waiting.size);
    observer?.taken?.((clock.monotonic() - since) / 1000);
    return key;
  };

  const hand = () => {
    if (takersWaiting === 0 || waiting.size === 0) return;
    const key = next();
    if (key === undefined) return;
    takersWaiting -= 1;
    takers.shift()?.(begin(key));
  };

  const cancelWakeUp = (key: string) => {
    wakeUps.get(key)?.timer.cancel();
    wakeUps.delete(key);
  };

  const add = (key: string, priority: Priority) => {
    if (isShutDown) return;
    cancelWakeUp(key);
    if (running.has(key)) {
      if (!dirty.has(key)) observer?.added?.();
      dirty.set(key, dirty.get(key) === 'normal' ? 'normal' : priority);
      return;
    }
    const known = waiting.get(key);
    if (known !== undefined && (known.priority === 'normal' || known.priority === priority)) return;
    if (known === undefined) observer?.added?.();
    waiting.set(key, { priority, since: known?.since ?? clock.monotonic() });
    lanes[priority].push(key);
    observer?.depth?.(waiting.size);
    hand();
  };

  const addAfter = (key: string, milliseconds: number) => {
    if (isShutDown) return;
    if (!(milliseconds > 0)) return add(key, 'normal');
    if (waiting.has(key) || dirty.has(key)) return;
    const due = clock.monotonic() + milliseconds;
    if ((wakeUps.get(key)?.due ?? Infinity) <= due) return;
    cancelWakeUp(key);
    wakeUps.set(key, { due, timer: clock.startTimer(milliseconds, () => add(key, 'normal')) });
  };

  return {
    add: (key, { priority = 'normal' } = {}) => add(key, priority),
    addAfter,
    addAfterFailure: (key) => {
      observer?.retried?.();
      addAfter(key, delays.next(key));
    },
    forget: delays.forget,
    failures: delays.failures,
    take: () =>
      new Promise((resolve) => {
        if (isShutDown) return resolve(undefined);
        takers.push(resolve);
        takersWaiting += 1;
        hand();
      }),
    done: (key) => {
      const since = running.get(key);
      if (since === undefined) return;
      running.delete(key);
      observer?.finished?.((clock.monotonic() - since) / 1000);
      const again = dirty.get(key);
      dirty.delete(key);
      if (again !== undefined) add(key, again);
      if (running.size === 0) whenIdle?.();
    },
    get depth() {
      return waiting.size;
    },
    get running() {
      return running.size;
    },
    shutDown: () => {
      isShutDown = true;
      waiting.clear();
      dirty.clear();
      [...wakeUps.keys()].forEach(cancelWakeUp);
      for (let taker = takers.shift(); taker !== undefined; taker = takers.shift()) {
        taker(undefined);
      }
      takersWaiting = 0;
      return running.size === 0
        ? Promise.resolve()
        : new Promise((resolve) => {
            whenIdle = resolve;
          });
    },
  };
};
