/**
 * Why a call did not pass. The message is stored and shown, so it is always a phrase of ours: it
 * never quotes an address, a query, a credential, or what a server or a library said. Only the
 * names of alerts are taken from a response.
 */
export class CallFailure extends Error {
  override readonly name = 'CallFailure';

  constructor(
    message: string,
    /**
     * Set if the server wants fewer requests: how long it asks to wait, or 0 if it does not say.
     */
    readonly retryAfterMilliseconds?: number,
  ) {
    super(message);
  }
}

/**
 * The code of a system error in parentheses, such as ` (ECONNREFUSED)`. Its message would name the
 * host or the path.
 */
export function formatErrorCode(error: unknown): string {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return typeof code === 'string' && /^[A-Z][A-Z\d_]{1,50}$/.test(code) ? ` (${code})` : '';
}
