import type { RequestFacts } from '../client/call.js';
import { type Clock, systemClock } from './clock.js';

/** A clock that an API server corrects. */
export interface ServerClock extends Clock {
  /** Pass it to `createKubeClient` as `onRequest`. */
  readonly observe: (facts: RequestFacts) => void;
}

/** The header has whole seconds, and servers cache it for another. */
const resolutionMilliseconds = 2000;
const toleranceMilliseconds = 1000;

/**
 * A clock for times that other computers read, such as the start of a soak. It is the local clock
 * while that agrees with the `Date` header of the API server's last answer to within a few seconds,
 * and follows the server otherwise.
 *
 * @example
 * const clock = createServerClock();
 * const client = await createKubeClient({
 *   userAgent: 'my-controller/1.0.0',
 *   onRequest: clock.observe,
 * });
 */
export function createServerClock(local: Clock = systemClock): ServerClock {
  /** The server's time minus the monotonic time lies between these two. */
  let offset: { readonly least: number; readonly most: number } | undefined;
  return {
    monotonic: () => local.monotonic(),
    startTimer: (milliseconds, callback) => local.startTimer(milliseconds, callback),
    observe: ({ serverTime, seconds }) => {
      if (serverTime === undefined) return;
      const least = serverTime - local.monotonic();
      const most = least + resolutionMilliseconds + seconds * 1000;
      // Answers that agree narrow the range, so that the clock does not step back with a slow one.
      if (offset !== undefined && least <= offset.most && most >= offset.least) {
        offset = { least: Math.max(least, offset.least), most: Math.min(most, offset.most) };
      } else {
        offset = { least, most };
      }
    },
    now: () => {
      const now = local.now();
      const monotonic = local.monotonic();
      if (offset === undefined) return now;
      const isRight =
        now - monotonic >= offset.least - toleranceMilliseconds &&
        now - monotonic <= offset.most + toleranceMilliseconds;
      return isRight ? now : Math.round(monotonic + offset.least);
    },
  };
}
