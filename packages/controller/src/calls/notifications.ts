// Hooks that nothing waits for. They live only in this process, so a crash loses those that were not sent yet.
import { type Clock, sleep, systemClock } from '@gardener-inplace/kube-runtime';
import type { CallResult } from './make-call.js';

/** The pause before each further try. */
const pauses = [5000, 15_000, 45_000];
/** How long a message waits for the one before it, so that a chat shows them in order. */
const turnMilliseconds = 2000;
/** How long a program that ends waits for its last messages. */
const graceMilliseconds = 10_000;

export function createNotifier(clock: Clock) {
  const [stopping, aborting] = [new AbortController(), new AbortController()];
  const running = new Set<Promise<void>>();
  let last: Promise<unknown> = Promise.resolve();

  /** Servers take real time, whatever the loop's clock is. */
  const atMost = (milliseconds: number, work: Promise<unknown>): Promise<void> =>
    new Promise((resolve) => {
      const timer = systemClock.startTimer(milliseconds, resolve);
      void work.then(() => (timer.cancel(), resolve()));
    });

  return {
    /** @param make never rejects */
    send(make: (signal: AbortSignal) => Promise<CallResult>, onEnd: (result: CallResult) => void): void {
      const first = atMost(turnMilliseconds, last).then(() => make(aborting.signal));
      last = first;
      const ended = first.then(async (answer) => {
        let result = answer;
        for (const pause of pauses) {
          if (result.isOk || stopping.signal.aborted) break;
          await sleep(clock, pause, stopping.signal).catch(() => undefined);
          result = await make(aborting.signal);
        }
        running.delete(ended);
        onEnd(result);
      });
      running.add(ended);
    },

    /** Gives each message one more try, without a pause. */
    async stop(): Promise<void> {
      stopping.abort();
      await atMost(graceMilliseconds, Promise.all(running));
      aborting.abort();
      await Promise.all(running);
    },
  };
}
