import { brandError } from '../brand.js';
import { isKubeError } from '../client/error.js';

/** A reconcile returns nothing if it is done, or a request to requeue. Failures are thrown. */
export type ReconcileResult = void | { readonly againAfterMilliseconds: number };

/**
 * Returns after how many milliseconds a reconcile asks to run again. Any other result, such as the
 * object from its last request, means that it is done.
 *
 * @throws TypeError if the delay is not a number.
 */
export function requestedDelay(result: unknown): number | undefined {
  const delay: unknown = Object(result).againAfterMilliseconds;
  if (delay === undefined) return undefined;
  if (typeof delay === 'number' && !Number.isNaN(delay)) return delay;
  throw new TypeError('reconcile: againAfterMilliseconds is not a number');
}

/**
 * An error that a retry cannot fix. It is reported and counted, and the key is not retried until it
 * changes.
 */
export class TerminalError extends Error {
  static {
    brandError(this, 'TerminalError');
  }

  override readonly name = 'TerminalError';
}

/** Whether and when to retry after a failure. */
export type Retry =
  | { readonly kind: 'backoff' }
  | { readonly kind: 'after'; readonly milliseconds: number }
  | { readonly kind: 'never' };

/**
 * Client errors that a later attempt can overcome: credentials get refreshed, rights granted,
 * conflicts re-read, versions re-listed.
 */
const retriableCodes = new Set([401, 403, 408, 409, 410, 429]);

/**
 * Decides how to retry an error. Retry-After is honored; conflicts, server errors and network
 * errors back off; other rejections are final.
 *
 * Every `Client…` reason backs off too, as does any error that is not a `KubeError` or a
 * `TerminalError`, because a controller must not lose work.
 */
export const retryFor = (error: unknown): Retry => {
  if (error instanceof TerminalError) return { kind: 'never' };
  if (!isKubeError(error)) return { kind: 'backoff' };
  if (error.retryAfterSeconds !== undefined) {
    return { kind: 'after', milliseconds: error.retryAfterSeconds * 1000 };
  }
  const isClientError = error.code >= 400 && error.code < 500;
  return isClientError && !retriableCodes.has(error.code) ? { kind: 'never' } : { kind: 'backoff' };
};
