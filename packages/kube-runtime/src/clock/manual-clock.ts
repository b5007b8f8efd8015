import type { Clock } from './clock.js';

/** A clock for tests. Time moves only when `advance` is called. */
export interface ManualClock extends Clock {
  /** Moves time on, firing due timers in order and letting promises settle in between. */
  advance(milliseconds: number): Promise<void>;
  /** Timers that were started and have neither fired nor been cancelled. */
  readonly pendingTimers: number;
  /** When the next timer is due, in monotonic milliseconds; undefined when none was started. */
  readonly nextDue: number | undefined;
}

interface PendingTimer {
  readonly due: number;
  readonly sequence: number;
  readonly callback: () => void;
}

/** Lets everything that waits on settled promises, and on sockets that are ready, go on. */
const settle = async (): Promise<void> => {
  for (let turn = 0; turn < 3; turn++) await new Promise((resolve) => setImmediate(resolve));
};

/**
 * Creates a clock that only moves when `advance` is called. With a real or simulated API server,
 * use `createVirtualTime` of `@gardener-inplace/simulation`.
 *
 * @example
 * const clock = createManualClock({ now: Date.parse('2026-01-01T00:00:00Z') });
 * const client = await createKubeClient({ userAgent: 'test', clock });
 * await clock.advance(1000);
 */
export const createManualClock = (
  options: {
    /** Start time, in milliseconds since 1970. Default: 0. */
    readonly now?: number;
  } = {},
): ManualClock => {
  const start = options?.now ?? 0;
  const timers = new TimerQueue();
  let elapsed = 0;

  return {
    now: () => start + elapsed,
    monotonic: () => elapsed,
    startTimer: (milliseconds, callback) => {
      const timer = timers.add(elapsed + Math.max(milliseconds, 0), callback);
      return { cancel: () => timers.remove(timer) };
    },
    advance: async (milliseconds) => {
      const until = elapsed + milliseconds;
      await settle();
      for (let timer = timers.takeDue(until); timer !== undefined; timer = timers.takeDue(until)) {
        elapsed = timer.due;
        timer.callback();
        await settle();
      }
      elapsed = until;
    },
    get pendingTimers() {
      return timers.size;
    },
    get nextDue() {
      return timers.nextDue;
    },
  };
};

/** Orders timers by their due time, and those of the same time by their start. */
class TimerQueue {
  /** The latest first, so that the next one is taken from the end. */
  private readonly timers: PendingTimer[] = [];
  private nextSequence = 0;

  get size(): number {
    return this.timers.length;
  }

  get nextDue(): number | undefined {
    return this.timers.at(-1)?.due;
  }

  add(due: number, callback: () => void): PendingTimer {
    const timer = { due, sequence: this.nextSequence, callback };
    this.nextSequence += 1;
    this.timers.splice(this.findPosition(timer), 0, timer);
    return timer;
  }

  remove(timer: PendingTimer): void {
    const position = this.findPosition(timer);
    if (this.timers[position] === timer) this.timers.splice(position, 1);
  }

  takeDue(until: number): PendingTimer | undefined {
    return (this.nextDue ?? Infinity) <= until ? this.timers.pop() : undefined;
  }

  /** Where a timer is, or belongs. It is a binary search, because thousands of them may wait. */
  private findPosition(timer: PendingTimer): number {
    let low = 0;
    let high = this.timers.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isLater(this.timers[middle] ?? timer, timer)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

const isLater = (a: PendingTimer, b: PendingTimer): boolean =>
  a.due > b.due || (a.due === b.due && a.sequence > b.sequence);
