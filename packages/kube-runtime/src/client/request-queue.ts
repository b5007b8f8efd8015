import type { ClientRequest } from 'node:http';
import { onAbort } from '../clock/on-abort.js';
import { closedError, type WireRequest } from './transport.js';

interface Entry {
  readonly send: () => ClientRequest;
  readonly reject: (failure: Error) => void;
  /** Removes the listener from the request's signal. */
  readonly stopListening: () => void;
  /** Set once the request has been sent. */
  request?: ClientRequest;
}

/**
 * Starts requests in order, a limited number at a time, and cancels them on abort or close. An
 * agent's `maxSockets` would not count connections that a proxy is still opening, and would forget
 * the waiting requests if those fail.
 */
export class RequestQueue {
  /** Every request that has not ended. Watches are in neither of the other two sets. */
  private readonly unfinished = new Set<Entry>();
  private readonly waiting = new Set<Entry>();
  private readonly inFlight = new Set<Entry>();
  private isClosed = false;

  constructor(private readonly maximumInFlight: number) {}

  /**
   * Calls `send` when it is the request's turn, and `reject` if that throws or it is cancelled.
   *
   * @throws if the queue is closed or the signal has aborted already.
   */
  add(
    { signal, isWatch }: Pick<WireRequest, 'signal' | 'isWatch'>,
    send: Entry['send'],
    reject: Entry['reject'],
  ): void {
    if (this.isClosed) throw closedError();
    signal.throwIfAborted();
    const stopListening = onAbort(signal, () => this.cancel(entry, new Error('aborted')));
    const entry: Entry = { send, reject, stopListening };
    this.unfinished.add(entry);
    if (isWatch) return this.start(entry);
    this.waiting.add(entry);
    this.startWaiting();
  }

  close(): void {
    this.isClosed = true;
    for (const entry of this.unfinished) this.cancel(entry, closedError());
  }

  private startWaiting(): void {
    for (const entry of this.waiting) {
      if (this.inFlight.size >= this.maximumInFlight) return;
      this.waiting.delete(entry);
      this.inFlight.add(entry);
      this.start(entry);
    }
  }

  private start(entry: Entry): void {
    try {
      if (this.isClosed) throw closedError();
      entry.request = entry.send().once('close', () => this.remove(entry));
    } catch (failure) {
      this.cancel(entry, failure as Error);
    }
  }

  private cancel(entry: Entry, failure: Error): void {
    entry.request?.destroy(failure);
    // A request without a socket reports nothing when it is destroyed.
    entry.reject(failure);
    this.remove(entry);
  }

  private remove(entry: Entry): void {
    this.unfinished.delete(entry);
    entry.stopListening();
    this.waiting.delete(entry);
    // A request closes just before its connection returns to the pool, where the next one finds it.
    if (this.inFlight.delete(entry)) queueMicrotask(() => this.startWaiting());
  }
}
