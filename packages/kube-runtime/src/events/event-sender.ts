import { isKubeError } from '../client/error.js';
import type { KubeClient } from '../client/port.js';
import { createBackoff } from '../clock/backoff.js';
import type { Clock } from '../clock/clock.js';
import { sleep } from '../clock/sleep.js';
import { nextRetryDelay } from '../informer/watch-errors.js';
import { type Event, events } from './event.js';

interface EventSenderOptions {
  readonly client: Pick<KubeClient, 'create' | 'patch'>;
  readonly clock: Clock;
  readonly random: () => number;
  readonly onDropped: ((reason: 'full' | 'refused', error?: unknown) => void) | undefined;
}

type Write = (signal: AbortSignal) => Promise<unknown>;

// Both limits are those of client-go's event broadcaster.
const maximumQueued = 1000;
const maximumTries = 12;

/** Writes Events in the background, one at a time and in order, and retries what fails. */
export class EventSender {
  private readonly queue: Write[] = [];
  /** The loop that empties the queue, while it runs. */
  private draining: Promise<void> | undefined;
  private readonly aborter = new AbortController();

  constructor(private readonly options: EventSenderOptions) {}

  create(event: Event): void {
    this.enqueue((signal) => this.options.client.create<Event>(events, event, { signal }));
  }

  updateSeries(event: Event, series: NonNullable<Event['series']>): void {
    const { client } = this.options;
    const { namespace, name = '' } = event.metadata ?? {};
    this.enqueue(async (signal) => {
      try {
        const patch = { type: 'merge', body: { series } } as const;
        await client.patch(events, { namespace, name }, patch, { signal });
      } catch (error) {
        if (!isKubeError(error) || error.code !== 404) throw error;
        // The Event has expired, so the series continues in a new object of the same name.
        await client.create<Event>(events, { ...event, series }, { signal });
      }
    });
  }

  async flush(): Promise<void> {
    while (this.draining !== undefined) await this.draining;
  }

  /** Cancels the write in progress, and drops all others. */
  abort(): void {
    this.aborter.abort();
  }

  isAborted(): boolean {
    return this.aborter.signal.aborted;
  }

  private enqueue(write: Write): void {
    const { onDropped } = this.options;
    // An aborted sender has room for nothing, and `onDropped` has no separate reason for that.
    if (this.isAborted() || this.queue.length >= maximumQueued) return onDropped?.('full');
    this.queue.push(write);
    this.draining ??= this.drain();
  }

  private async drain(): Promise<void> {
    for (let write = this.queue.shift(); write !== undefined; write = this.queue.shift()) {
      await this.sendWithRetries(write);
    }
    this.draining = undefined;
  }

  private async sendWithRetries(write: Write): Promise<void> {
    const { clock, random, onDropped } = this.options;
    const { signal } = this.aborter;
    const backoff = createBackoff({ clock, random, maximumMilliseconds: 10_000 });
    for (let tries = 1; !signal.aborted; tries++) {
      try {
        await write(signal);
        return;
      } catch (error) {
        if (tries >= maximumTries || !isRetriable(error)) return onDropped?.('refused', error);
        await sleep(clock, nextRetryDelay(backoff, error), signal);
      }
    }
  }
}

/** The code 0 means that the server did not answer. */
const isRetriable = (error: unknown): boolean =>
  isKubeError(error) && ([0, 401, 429].includes(error.code) || error.code >= 500);
