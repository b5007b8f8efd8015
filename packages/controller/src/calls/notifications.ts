// Hooks that nothing waits for. They live only in this process, so a crash loses those that were
// not sent yet.
import { type Clock, sleep, systemClock } from '@gardener-inplace/kube-runtime';
import type { CallResult } from './make-call.js';

/** Slack and Google Chat take one message a second. */
const spacingMilliseconds = 1000;
/** The pause before each further try of a message that has failed. */
const pausesAfterFailure = [5000, 15_000, 45_000];
/**
 * The same for a chat that wants fewer requests. They grow even if it names a time, because others
 * may write to it too.
 */
const pausesAfterThrottling = [1000, 2000, 4000, 8000, 16_000, 32_000, 60_000, 60_000, 60_000];
const longestRetryAfterMilliseconds = 5 * 60_000;
/** Per chat: both messages of each node in the largest cluster that Kubernetes supports. */
const mostWaiting = 10_000;

/** How long a program that ends waits for its last messages. */
const graceMilliseconds = 10_000;
/**
 * A program that is not interrupted goes on waiting while messages arrive, and for a while if a
 * chat has asked it to.
 */
const longestEndMinutes = 5;
const throttledEndMilliseconds = 70_000;

/** A program that ends with its rollout, and so has time for its last messages. */
export interface Ending {
  /** Aborts if the program has to end soon after all. */
  readonly interrupted: AbortSignal;
  readonly onWarning: (text: string) => void;
}

interface Message {
  /** Never rejects. */
  readonly make: (signal: AbortSignal) => Promise<CallResult>;
  readonly onEnd: (result: CallResult) => void;
}

interface Chat {
  readonly waiting: Message[];
  /** Resolves when no message is left. Undefined while the chat is idle. */
  sending?: Promise<void> | undefined;
  /** When the chat takes the next request, by the monotonic clock. */
  readyAt: number;
  isThrottling: boolean;
  /** It has asked for fewer requests at some time. */
  hasLimit: boolean;
}

const unsent: CallResult = { isOk: false, detail: 'was not sent before the program ended' };
const crowdedOut: CallResult = {
  isOk: false,
  detail: `was not sent, because ${mostWaiting} newer messages wait for the same chat`,
};

const counted = (count: number): string =>
  count === 1 ? '1 notification' : `${count} notifications`;

/**
 * Sends the messages of each chat one after the other, in their order. A chat that is slow or down
 * delays no other.
 *
 * @param realClock counts once the program ends, because the loop's clock may stand still then
 */
export function createNotifier(clock: Clock, ending?: Ending, realClock: Clock = systemClock) {
  const chats = new Map<string, Chat>();
  const stopping = new AbortController();
  const aborting = new AbortController();
  let stopped: Promise<void> | undefined;
  let deliveredAt = -Infinity;
  let pending = 0;
  let lostAtEnd = 0;

  /**
   * A program that ends skips the pause after a failure. One that has only seconds left keeps to
   * the rate only if the chat insists.
   */
  async function awaitTurn({ readyAt, hasLimit }: Chat, pause: number): Promise<void> {
    const wait = Math.max(pause, readyAt - clock.monotonic());
    if (wait <= 0) return;
    await sleep(clock, wait, stopping.signal);
    const hasTime = ending !== undefined && !ending.interrupted.aborted;
    if (stopping.signal.aborted && (hasTime || hasLimit)) {
      await sleep(realClock, Math.max(0, readyAt - clock.monotonic()), aborting.signal);
    }
  }

  async function deliver(chat: Chat, { make }: Message): Promise<CallResult> {
    const afterFailure = [...pausesAfterFailure];
    const afterThrottling = [...pausesAfterThrottling];
    let result = unsent;
    for (let pause: number | undefined = 0; pause !== undefined;) {
      await awaitTurn(chat, pause);
      if (aborting.signal.aborted) break;
      result = await make(aborting.signal);
      const asked = result.retryAfterMilliseconds;
      chat.isThrottling = asked !== undefined;
      chat.hasLimit ||= chat.isThrottling;
      chat.readyAt =
        clock.monotonic() +
        Math.max(spacingMilliseconds, Math.min(asked ?? 0, longestRetryAfterMilliseconds));
      if (result.isOk) break;
      if (chat.isThrottling) pause = afterThrottling.shift();
      else pause = stopping.signal.aborted ? undefined : afterFailure.shift();
    }
    return result;
  }

  function finish({ onEnd }: Message, result: CallResult): void {
    pending -= 1;
    if (result.isOk) deliveredAt = realClock.monotonic();
    else if (stopping.signal.aborted) lostAtEnd += 1;
    onEnd(result);
  }

  async function sendAll(chat: Chat): Promise<void> {
    for (
      let message = chat.waiting.shift();
      message !== undefined;
      message = chat.waiting.shift()
    ) {
      finish(message, await deliver(chat, message));
    }
    chat.sending = undefined;
  }

  function isWorthWaiting(stoppedAt: number): boolean {
    const now = realClock.monotonic();
    if (
      ending === undefined ||
      ending.interrupted.aborted ||
      now - stoppedAt >= longestEndMinutes * 60_000
    ) {
      return false;
    }
    const isThrottled = [...chats.values()].some(
      ({ sending, isThrottling }) => sending !== undefined && isThrottling,
    );
    return (
      now - Math.max(stoppedAt, deliveredAt) <
      (isThrottled ? throttledEndMilliseconds : graceMilliseconds)
    );
  }

  async function stop(): Promise<void> {
    stopping.abort();
    const stoppedAt = realClock.monotonic();
    const allEnded = Promise.all([...chats.values()].flatMap(({ sending }) => sending ?? [])).then(
      () => aborting.abort(),
    );
    await sleep(realClock, graceMilliseconds, aborting.signal);
    if (pending > 0 && isWorthWaiting(stoppedAt)) {
      ending?.onWarning(
        `waiting for up to ${longestEndMinutes} minutes to send ${counted(pending)}`,
      );
    }
    while (pending > 0 && isWorthWaiting(stoppedAt)) {
      await sleep(realClock, spacingMilliseconds, aborting.signal);
    }
    aborting.abort();
    await allEnded;
    if (lostAtEnd > 0) {
      ending?.onWarning(`gave up ${counted(lostAtEnd)} that could not be delivered`);
    }
  }

  return {
    /**
     * Returns at once. `onEnd` is called exactly once, also for a message that could not be
     * delivered.
     */
    send(destination: string, make: Message['make'], onEnd: Message['onEnd']): void {
      const chat = chats.get(destination) ?? {
        waiting: [],
        readyAt: -Infinity,
        isThrottling: false,
        hasLimit: false,
      };
      chats.set(destination, chat);
      pending += 1;
      chat.waiting.push({ make, onEnd });
      if (chat.waiting.length > mostWaiting) finish(chat.waiting.shift()!, crowdedOut);
      chat.sending ??= sendAll(chat);
    },

    /**
     * Resolves when every message is delivered or has failed for the last time. A message that
     * fails from now on is not tried again.
     */
    stop: (): Promise<void> => {
      stopped ??= stop();
      return stopped;
    },
  };
}
