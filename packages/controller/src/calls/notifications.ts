// Delivers notifications, which are hooks that no update waits for. The queues are in memory, so a
// crash loses the messages that were not sent yet.
import { type Clock, systemClock } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import type { CallResult } from './make-call.js';

/** Slack and Google Chat take one message a second. */
const spacingMilliseconds = 1000;
/** The pause before each retry of a message that has failed. */
const pausesAfterFailure = [5000, 15_000, 45_000];
/**
 * The pause before each retry of a message that was throttled. The pauses grow even if the chat
 * sends `Retry-After`, because other programs may write to the chat too.
 */
const pausesAfterThrottling = [1000, 2000, 4000, 8000, 16_000, 32_000, 60_000, 60_000, 60_000];
const maxRetryAfterMilliseconds = 5 * 60_000;
/** A chat's queue fits both messages of each node in the largest supported Kubernetes cluster. */
const maxQueueLength = 10_000;

/** At shutdown, every program waits up to this long for its last messages. */
const graceMilliseconds = 10_000;
/** A program with an `Ending` waits this long for the next delivery if a chat is throttling. */
const throttledGraceMilliseconds = 70_000;
/** A program with an `Ending` keeps waiting while messages are delivered, up to this limit. */
const maxShutdownMinutes = 5;

/** Describes a program that ends with its rollout, and so has time for its last messages. */
export interface Ending {
  /** Aborts if the program has to end soon after all. */
  readonly interrupted: AbortSignal;
  readonly onWarning: (text: string) => void;
}

interface Notifier {
  /**
   * Queues a message and returns at once. `onEnd` is called exactly once, even if the message could
   * not be delivered.
   */
  send(destination: string, make: Message['make'], onEnd: Message['onEnd']): void;
  /**
   * Resolves when every message is delivered or has failed for the last time. From now on, a
   * message is retried only if it was throttled.
   */
  stop(): Promise<void>;
}

interface Message {
  /** Makes one attempt to send the message. It never rejects. */
  readonly make: (signal: AbortSignal) => Promise<CallResult>;
  readonly onEnd: (result: CallResult) => void;
}

interface Chat {
  readonly queue: Message[];
  /** Resolves when no message is left. Undefined while the chat is idle. */
  sending?: Promise<void> | undefined;
  /** When the chat takes the next request, by the monotonic clock. */
  readyAt: number;
  /** Whether the chat has throttled the latest request. */
  isThrottling: boolean;
  hasEverThrottled: boolean;
}

const unsentAtShutdown: CallResult = {
  isOk: false,
  detail: 'was not sent before the program ended',
};
const droppedFromQueue: CallResult = {
  isOk: false,
  detail: `was not sent, because ${maxQueueLength} newer messages wait for the same chat`,
};

/**
 * Creates a notifier, which sends the messages of each chat one after the other, in their order. A
 * chat that is slow or down delays no other chat.
 *
 * @param realClock measures the shutdown, because the loop's clock may have stopped by then.
 */
export function createNotifier(
  clock: Clock,
  ending?: Ending,
  realClock: Clock = systemClock,
): Notifier {
  const chats = new Map<string, Chat>();
  /** Aborts when the shutdown begins. */
  const stopping = new AbortController();
  /** Aborts when the shutdown waits no longer. It cancels the running requests. */
  const givingUp = new AbortController();
  let shutdown: Promise<void> | undefined;
  let lastDeliveredAt = -Infinity;
  let pendingCount = 0;
  let lostAtShutdownCount = 0;

  const hasTimeToFinish = (): boolean => ending !== undefined && !ending.interrupted.aborted;

  function send(destination: string, make: Message['make'], onEnd: Message['onEnd']): void {
    const chat = chats.get(destination) ?? createChat();
    chats.set(destination, chat);

    pendingCount += 1;
    chat.queue.push({ make, onEnd });
    const dropped = chat.queue.length > maxQueueLength ? chat.queue.shift() : undefined;
    if (dropped !== undefined) finish(dropped, droppedFromQueue);

    chat.sending ??= sendQueue(chat);
  }

  async function sendQueue(chat: Chat): Promise<void> {
    let message = chat.queue.shift();
    while (message !== undefined) {
      finish(message, await deliver(chat, message));
      message = chat.queue.shift();
    }
    chat.sending = undefined;
  }

  /** Sends one message, with retries. Resolves with the result of the last attempt. */
  async function deliver(chat: Chat, { make }: Message): Promise<CallResult> {
    const failurePauses = [...pausesAfterFailure];
    const throttlingPauses = [...pausesAfterThrottling];
    function takeNextPause(): number | undefined {
      if (chat.isThrottling) return throttlingPauses.shift();
      return stopping.signal.aborted ? undefined : failurePauses.shift();
    }

    let result = unsentAtShutdown;
    let pause: number | undefined = 0;
    while (pause !== undefined) {
      await waitForTurn(chat, pause);
      if (givingUp.signal.aborted) break;

      result = await make(givingUp.signal);
      updateRateLimit(chat, result, clock.monotonic());
      pause = result.isOk ? undefined : takeNextPause();
    }
    return result;
  }

  /** Waits until the pause before a retry is over and the chat takes the next request. */
  async function waitForTurn(chat: Chat, pause: number): Promise<void> {
    const wait = Math.max(pause, chat.readyAt - clock.monotonic());
    if (wait <= 0) return;
    await sleep(clock, wait, stopping.signal);
    if (!stopping.signal.aborted) return;

    // A shutdown skips the pause. A program with only seconds left also ignores the rate limit,
    // unless the chat has shown that it enforces one.
    if (hasTimeToFinish() || chat.hasEverThrottled) {
      await sleep(realClock, Math.max(0, chat.readyAt - clock.monotonic()), givingUp.signal);
    }
  }

  function finish({ onEnd }: Message, result: CallResult): void {
    pendingCount -= 1;
    if (result.isOk) lastDeliveredAt = realClock.monotonic();
    else if (stopping.signal.aborted) lostAtShutdownCount += 1;
    onEnd(result);
  }

  async function shutDown(): Promise<void> {
    stopping.abort();
    const stoppedAt = realClock.monotonic();
    const busyChats = [...chats.values()]
      .map(({ sending }) => sending)
      .filter((sending) => sending !== undefined);
    // Once the queues are empty, the abort ends the waits below early.
    const allEnded = Promise.all(busyChats).then(() => givingUp.abort());

    await sleep(realClock, graceMilliseconds, givingUp.signal);
    if (isWorthWaiting(stoppedAt)) {
      ending?.onWarning(
        `waiting for up to ${maxShutdownMinutes} minutes to send ${formatCount(pendingCount)}`,
      );
    }
    while (isWorthWaiting(stoppedAt)) {
      await sleep(realClock, spacingMilliseconds, givingUp.signal);
    }

    givingUp.abort();
    await allEnded;
    if (lostAtShutdownCount > 0) {
      ending?.onWarning(`gave up ${formatCount(lostAtShutdownCount)} that could not be delivered`);
    }
  }

  /** Whether the shutdown has time left, and the remaining messages are likely to get through. */
  function isWorthWaiting(stoppedAt: number): boolean {
    if (pendingCount === 0 || !hasTimeToFinish()) return false;

    const now = realClock.monotonic();
    if (now - stoppedAt >= maxShutdownMinutes * 60_000) return false;

    const isThrottled = [...chats.values()].some(
      ({ sending, isThrottling }) => sending !== undefined && isThrottling,
    );
    const idleTimeout = isThrottled ? throttledGraceMilliseconds : graceMilliseconds;
    return now - Math.max(stoppedAt, lastDeliveredAt) < idleTimeout;
  }

  return {
    send,
    stop() {
      shutdown ??= shutDown();
      return shutdown;
    },
  };
}

function createChat(): Chat {
  return { queue: [], readyAt: -Infinity, isThrottling: false, hasEverThrottled: false };
}

/** Records what a response says about when the chat takes the next request. */
function updateRateLimit(chat: Chat, { retryAfterMilliseconds }: CallResult, now: number): void {
  chat.isThrottling = retryAfterMilliseconds !== undefined;
  if (chat.isThrottling) chat.hasEverThrottled = true;

  const requestedWait = Math.min(retryAfterMilliseconds ?? 0, maxRetryAfterMilliseconds);
  chat.readyAt = now + Math.max(spacingMilliseconds, requestedWait);
}

function formatCount(count: number): string {
  return count === 1 ? '1 notification' : `${count} notifications`;
}
