// Sends the notifications for one chat in their order, within its rate limit and with retries.
import type { Clock } from '@gardener-inplace/kube-runtime';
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

const unsentAtShutdown: CallResult = {
  isOk: false,
  detail: 'was not sent before the program ended',
};
const droppedFromQueue: CallResult = {
  isOk: false,
  detail: `was not sent, because ${maxQueueLength} newer messages wait for the same chat`,
};

export interface Message {
  /** Makes one attempt to send the message. It never rejects. */
  readonly make: (signal: AbortSignal) => Promise<CallResult>;
  /** Called exactly once, even if the message could not be delivered. */
  readonly onEnd: (result: CallResult) => void;
}

/** How far the program's shutdown has come. */
interface Shutdown {
  /** Aborts when the shutdown begins. */
  readonly begun: AbortSignal;
  /** Aborts when the shutdown stops waiting. It cancels the running request. */
  readonly expired: AbortSignal;
  /** False if the program has only seconds left. */
  readonly hasTimeToFinish: () => boolean;
  /** Measures the shutdown, because the loop's clock may have stopped by then. */
  readonly clock: Clock;
}

export class ChatQueue {
  private readonly messages: Message[] = [];
  /** Resolves when no message is left. Undefined while the chat is idle. */
  private sending: Promise<void> | undefined;
  /** When the chat takes the next request, by the monotonic clock. */
  private readyAt = -Infinity;
  /** Whether the chat has throttled the latest request, only an earlier one, or none. */
  private throttled: 'latest' | 'earlier' | 'none' = 'none';

  constructor(
    private readonly clock: Clock,
    private readonly shutdown: Shutdown,
  ) {}

  /** Queues a message and returns at once. A full queue drops its oldest message. */
  add(message: Message): void {
    this.messages.push(message);
    if (this.messages.length > maxQueueLength) this.messages.shift()?.onEnd(droppedFromQueue);
    this.sending ??= this.sendAll();
  }

  /** Resolves when no message is left. Undefined if none is left already. */
  whenEmpty(): Promise<void> | undefined {
    return this.sending;
  }

  /** Whether messages are waiting because the chat throttles us. */
  isBlockedByThrottling(): boolean {
    return this.sending !== undefined && this.throttled === 'latest';
  }

  private async sendAll(): Promise<void> {
    let message = this.messages.shift();
    while (message !== undefined) {
      message.onEnd(await this.deliver(message));
      message = this.messages.shift();
    }
    this.sending = undefined;
  }

  /** Sends one message, with retries. Resolves with the result of the last attempt. */
  private async deliver({ make }: Message): Promise<CallResult> {
    const { begun, expired } = this.shutdown;
    const failurePauses = [...pausesAfterFailure];
    const throttlingPauses = [...pausesAfterThrottling];

    let result = unsentAtShutdown;
    let pause: number | undefined = 0;
    while (pause !== undefined) {
      await this.waitBeforeAttempt(pause);
      if (expired.aborted) break;

      result = await make(expired);
      this.updateRateLimit(result);
      if (result.isOk) break;

      if (this.throttled === 'latest') pause = throttlingPauses.shift();
      else pause = begun.aborted ? undefined : failurePauses.shift();
    }
    return result;
  }

  /** Waits until the pause before a retry is over and the chat takes the next request. */
  private async waitBeforeAttempt(pause: number): Promise<void> {
    const { clock, shutdown } = this;
    const wait = Math.max(pause, this.readyAt - clock.monotonic());
    if (wait <= 0) return;
    await sleep(clock, wait, shutdown.begun);
    if (!shutdown.begun.aborted) return;

    // A shutdown skips the pause. A program with only seconds left also ignores the rate limit,
    // unless the chat has shown that it enforces one.
    if (shutdown.hasTimeToFinish() || this.throttled !== 'none') {
      await sleep(shutdown.clock, Math.max(0, this.readyAt - clock.monotonic()), shutdown.expired);
    }
  }

  /** Records what a response says about when the chat takes the next request. */
  private updateRateLimit({ retryAfterMilliseconds }: CallResult): void {
    if (retryAfterMilliseconds !== undefined) this.throttled = 'latest';
    else if (this.throttled === 'latest') this.throttled = 'earlier';

    const requestedWait = Math.min(retryAfterMilliseconds ?? 0, maxRetryAfterMilliseconds);
    this.readyAt = this.clock.monotonic() + Math.max(spacingMilliseconds, requestedWait);
  }
}
