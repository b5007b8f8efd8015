import { setImmediate as nextTurn, setTimeout as realSleep } from 'node:timers/promises';
import { refuseMisspeltOptions } from '@gardener-inplace/api/internal';
import { type Clock, createManualClock, type KubeClient } from '@gardener-inplace/kube-runtime';
import { type Activity, createActivity } from './activity.js';

/** Where a virtual clock starts, and how it waits for real requests. */
export interface VirtualTimeOptions {
  /** Start time, in milliseconds since 1970. Default: now. */
  readonly now?: number;
  /**
   * Real time without requests or events after which the clock advances. Raise it for a remote
   * server. Default: 2.
   */
  readonly quietMilliseconds?: number;
  /** Real time after which a slow request stops holding the clock. Default: 1,000. */
  readonly stallMilliseconds?: number;
  /**
   * Smallest step of the clock, so that timers that are close together fire together. Default: 100.
   */
  readonly stepMilliseconds?: number;
}

/** A virtual clock and the means to advance it. */
export interface VirtualTime {
  /** Pass this to every component that should use virtual time. */
  readonly clock: Clock;
  /** Wraps a client so that the clock waits for its requests and events. */
  observe(client: KubeClient): KubeClient;
  /**
   * Lets time pass, as fast as the work in it allows, until the condition holds.
   * @throws Error when it does not within `limitMilliseconds` of virtual time (default: a day), or
   *   when nothing is left to happen.
   */
  runUntil(
    condition: () => boolean,
    options?: { readonly limitMilliseconds?: number },
  ): Promise<void>;
}

/** After so many stalls without a timer that is due, nothing will happen any more. */
const maximumIdleStalls = 30;

/**
 * Creates a clock that waits while requests are in flight and otherwise skips to the next timer, so
 * hours pass in seconds. Connections use real time, so it works with any API server.
 * @example
 * const time = createVirtualTime();
 * const client = time.observe(connection);
 * const kubelets = startKubelets({ client, log, clock: time.clock }, signal);
 * await time.runUntil(() => isRolledOut());
 */
export function createVirtualTime(options: VirtualTimeOptions = {}): VirtualTime {
  refuseMisspeltOptions('createVirtualTime', options, [
    'now',
    'quietMilliseconds',
    'stallMilliseconds',
    'stepMilliseconds',
  ]);
  const {
    now = Date.now(),
    quietMilliseconds = 2,
    stallMilliseconds = 1000,
    stepMilliseconds = 100,
  } = options;
  const clock = createManualClock({ now });
  const activity: Activity = createActivity();

  const isQuiet = (): boolean =>
    activity.silenceMilliseconds() >= (activity.isBusy() ? stallMilliseconds : quietMilliseconds);
  const quiet = async (): Promise<void> => {
    do {
      while (!isQuiet()) await realSleep(1);
      // The process may have been paused while an event arrived. Two turns of the event loop read
      // the sockets at least once.
      await nextTurn();
      await nextTurn();
    } while (!isQuiet());
  };

  return {
    clock,
    observe: activity.observe,
    runUntil: async (condition, { limitMilliseconds = 86_400_000 } = {}) => {
      const end = clock.monotonic() + limitMilliseconds;
      let idle = 0;
      while (!condition()) {
        await quiet();
        if (condition()) return;
        const due = clock.nextDue;
        if (due === undefined) {
          idle += 1;
          if (idle > maximumIdleStalls) {
            throw new Error('the condition is still false, and no timers or requests are pending');
          }
          await realSleep(stallMilliseconds / 10);
          continue;
        }
        idle = 0;
        if (due > end) {
          throw new Error(`the condition did not become true within ${limitMilliseconds / 1000} s`);
        }
        await clock.advance(Math.max(due - clock.monotonic(), stepMilliseconds));
      }
    },
  };
}
