// Finds a failed HTTP response in what `update` has resolved with. `fetch` rejects only if there is
// no response at all, so `update: (node) => fetch(…)` resolves even for status 500.
import { isRecord } from '@gardener-inplace/api/internal';

/**
 * Throws if the result is a response whose status is not 2xx, or a list with one, as from
 * `Promise.all`. The message has only the host and the status, because an address or a body may
 * hold a secret.
 */
export function throwIfFailedResponse(result: unknown): void {
  const responses = [result].flat().filter(isRecord);
  for (const response of responses) {
    const status = statusOf(response);
    if (status === undefined || (status >= 200 && status < 300)) continue;
    throw new Error(`${hostOf(response) ?? 'the server'} answered with status ${status}`);
  }
}

/**
 * Recognizes a response by its shape, because each HTTP library has its own class. Those that
 * follow `fetch` have `ok` and `status`. The others have `headers`, and `status` or `statusCode`.
 */
function statusOf(value: Readonly<Record<string, unknown>>): number | undefined {
  const isResponse = typeof value['ok'] === 'boolean' || isRecord(value['headers']);
  if (!isResponse) return undefined;
  return [value['status'], value['statusCode']].find((status) => typeof status === 'number');
}

function hostOf({ url }: Readonly<Record<string, unknown>>): string | undefined {
  if (typeof url !== 'string' || !URL.canParse(url)) return undefined;
  return new URL(url).host || undefined;
}
