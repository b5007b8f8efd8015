import { type Clock, systemClock } from '../../src/index.js';

interface Pending {
  readonly due: number;
  readonly callback: () => void;
}

/**
 * A process that gets no CPU cannot read an answer, so a longer turn of the event loop must not use
 * up a time limit.
 */
const longestTurnMilliseconds = 4;

/**
 * The real clock, run faster: hours of waits in minutes. It stands still while the process does, or
 * no timer is open. Counts those.
 */
export const createFastClock = (factor: number): Clock & { readonly pendingTimers: number } => {
  const wallStart = systemClock.now();
  const pending = new Set<Pending>();
  let elapsed = 0;
  let lastTurn = 0;
  let ticking: NodeJS.Timeout | undefined;

  function end(timer: Pending): boolean {
    const wasPending = pending.delete(timer);
    if (pending.size === 0) clearInterval(ticking);
    return wasPending;
  }

  function tick(): void {
    const before = lastTurn;
    lastTurn = systemClock.monotonic();
    elapsed += Math.min(lastTurn - before, longestTurnMilliseconds) * factor;
    const timers = [...pending]
      .filter(({ due }) => due <= elapsed)
      .toSorted((a, b) => a.due - b.due);
    for (const timer of timers) if (end(timer)) timer.callback();
  }

  return {
    now: () => wallStart + elapsed,
    monotonic: () => elapsed,
    startTimer: (milliseconds, callback) => {
      const timer = { due: elapsed + milliseconds, callback };
      if (pending.size === 0) {
        lastTurn = systemClock.monotonic();
        ticking = setInterval(tick, 1);
      }
      pending.add(timer);
      return {
        cancel: () => {
          end(timer);
        },
      };
    },
    get pendingTimers() {
      return pending.size;
    },
  };
};
