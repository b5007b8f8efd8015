// The error of a failed check or hook, whose message is safe to store and to display.

/**
 * Why a call did not pass. The message is stored and displayed, so it never quotes an address, a
 * query, a credential, or the text of a server or a library. Only the names of alerts are taken
 * from a response.
 */
export class CallFailure extends Error {
  override readonly name = 'CallFailure';

  constructor(
    message: string,
    /** Set if the server throttles us: how long it asks us to wait, or 0 if it does not say. */
    readonly retryAfterMilliseconds?: number,
  ) {
    super(message);
  }
}

/** Matches codes such as `ENOENT`, but no free text. */
const systemErrorCode = /^[A-Z][A-Z\d_]{1,50}$/;

/**
 * Formats the code of a system error as a suffix, such as ` (ECONNREFUSED)`. The error's message is
 * left out, because it would name the host or the path.
 */
export function formatErrorCode(error: unknown): string {
  const { code } = (error ?? {}) as { readonly code?: unknown };
  return typeof code === 'string' && systemErrorCode.test(code) ? ` (${code})` : '';
}
