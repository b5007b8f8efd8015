// Delivers notifications, which are hooks that no update waits for. The queues are in memory, so a
// crash loses the messages that were not sent yet.
import { type Clock, systemClock } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { ChatQueue, type Message } from './chat-queue.js';
import type { CallResult } from './make-call.js';

/** At shutdown, every program waits up to this long for its last messages. */
const graceMilliseconds = 10_000;
/** A program with an `Ending` waits this long for the next delivery if a chat is throttling. */
const throttledGraceMilliseconds = 70_000;
/** A program with an `Ending` keeps waiting while messages are delivered, up to this limit. */
const maxShutdownMinutes = 5;
/** How often such a program checks whether to keep waiting. */
const shutdownPollMilliseconds = 1000;

/** Describes a program that ends with its rollout, and so has time for its last messages. */
export interface Ending {
  /** Aborts if the program has to end soon after all. */
  readonly interrupted: AbortSignal;
  readonly onWarning: (text: string) => void;
}

/** Has a queue for each chat, so that a chat that is slow or down delays no other chat. */
export class Notifier {
  private readonly chats = new Map<string, ChatQueue>();
  private readonly shutdownBegun = new AbortController();
  private readonly shutdownExpired = new AbortController();
  private stopped: Promise<void> | undefined;
  /** The messages of all chats that have neither been delivered nor failed for the last time. */
  private pendingCount = 0;
  private lostAtShutdownCount = 0;
  private lastDeliveredAt = -Infinity;

  /** @param realClock measures the shutdown, because the loop's clock may have stopped by then. */
  constructor(
    private readonly clock: Clock,
    private readonly ending?: Ending,
    private readonly realClock: Clock = systemClock,
  ) {}

  /** Queues a message for a chat, and returns at once. */
  send(destination: string, make: Message['make'], onEnd: Message['onEnd']): void {
    const chat = this.chats.get(destination) ?? this.addChat(destination);
    this.pendingCount += 1;
    chat.add({
      make,
      onEnd: (result) => {
        this.countResult(result);
        onEnd(result);
      },
    });
  }

  /**
   * Resolves when every message is delivered or has failed for the last time. After this call, a
   * message is retried only if it was throttled.
   */
  stop(): Promise<void> {
    this.stopped ??= this.shutDown();
    return this.stopped;
  }

  private addChat(destination: string): ChatQueue {
    const chat = new ChatQueue(this.clock, {
      begun: this.shutdownBegun.signal,
      expired: this.shutdownExpired.signal,
      hasTimeToFinish: () => this.hasTimeToFinish(),
      clock: this.realClock,
    });
    this.chats.set(destination, chat);
    return chat;
  }

  private countResult({ isOk }: CallResult): void {
    this.pendingCount -= 1;
    if (isOk) this.lastDeliveredAt = this.realClock.monotonic();
    else if (this.shutdownBegun.signal.aborted) this.lostAtShutdownCount += 1;
  }

  private async shutDown(): Promise<void> {
    const { realClock, ending, shutdownExpired } = this;
    this.shutdownBegun.abort();
    const begunAt = realClock.monotonic();
    const busyChats = [...this.chats.values()].flatMap((chat) => chat.whenEmpty() ?? []);
    // Once the queues are empty, the abort ends the waits below early.
    const allEmpty = Promise.all(busyChats).then(() => shutdownExpired.abort());

    await sleep(realClock, graceMilliseconds, shutdownExpired.signal);
    if (this.isWorthWaiting(begunAt)) {
      const pending = formatCount(this.pendingCount);
      ending?.onWarning(`waiting for up to ${maxShutdownMinutes} minutes to send ${pending}`);
    }
    while (this.isWorthWaiting(begunAt)) {
      await sleep(realClock, shutdownPollMilliseconds, shutdownExpired.signal);
    }

    shutdownExpired.abort();
    await allEmpty;
    if (this.lostAtShutdownCount > 0) {
      const lost = formatCount(this.lostAtShutdownCount);
      ending?.onWarning(`gave up ${lost} that could not be delivered`);
    }
  }

  /** Whether the shutdown has time left, and the remaining messages are likely to get through. */
  private isWorthWaiting(begunAt: number): boolean {
    if (this.pendingCount === 0 || !this.hasTimeToFinish()) return false;

    const now = this.realClock.monotonic();
    if (now - begunAt >= maxShutdownMinutes * 60_000) return false;

    const isThrottled = [...this.chats.values()].some((chat) => chat.isBlockedByThrottling());
    const idleTimeout = isThrottled ? throttledGraceMilliseconds : graceMilliseconds;
    return now - Math.max(begunAt, this.lastDeliveredAt) < idleTimeout;
  }

  private hasTimeToFinish(): boolean {
    return this.ending !== undefined && !this.ending.interrupted.aborted;
  }
}

function formatCount(count: number): string {
  return count === 1 ? '1 notification' : `${count} notifications`;
}
