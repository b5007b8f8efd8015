import type { Clock } from '../clock/clock.js';
import { onAbort } from '../clock/on-abort.js';
import { sleep } from '../clock/sleep.js';
import type { TimeLimit } from '../clock/time-limit.js';
import { closedError, isConnectionLost } from './transport.js';

const maximumRetries = 10;

/** The result of an attempt. A failure with `waitSeconds` may be tried again after that time. */
export type Attempt<T> =
  | { readonly value: T }
  | { readonly failure: unknown; readonly waitSeconds: number | undefined };

/**
 * An overloaded or starting server says when to come back. Without `Retry-After`, the caller
 * decides what to do.
 */
export const waitAfterAnswer = (
  code: number,
  retryAfterSeconds: number | undefined,
): number | undefined => (code === 429 || code >= 500 ? retryAfterSeconds : undefined);

/** Only a read is repeated after a lost connection: a write may have been stored. */
export const waitAfterFailure = (method: string, failure: unknown): number | undefined =>
  method === 'GET' && isConnectionLost(failure) ? 1 : undefined;

/**
 * Repeats a request as client-go does (rest/with_retry.go). A wait that would outlast the call's
 * limit is not begun, so the caller gets the server's answer and not a timeout.
 */
export const withRetries = async <T>(
  attempt: () => Promise<Attempt<T>>,
  {
    clock,
    limit,
    closing,
  }: { readonly clock: Clock; readonly limit: TimeLimit; readonly closing: AbortSignal },
): Promise<T> => {
  for (let retries = 0; ; retries += 1) {
    const result = await attempt();
    if ('value' in result) return result.value;
    const wait = (result.waitSeconds ?? Infinity) * 1000;
    if (retries === maximumRetries || wait >= limit.left()) throw result.failure;
    const waiting = new AbortController();
    const listeners = [limit.signal, closing].map((signal) =>
      onAbort(signal, () => waiting.abort()),
    );
    await sleep(clock, wait, waiting.signal);
    for (const stopListening of listeners) stopListening();
    if (closing.aborted) throw closedError();
    limit.signal.throwIfAborted();
  }
};
