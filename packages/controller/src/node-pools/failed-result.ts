// Finds a failure in what `update` has resolved with. `fetch` rejects only if there is no response
// at all, and `spawnSync` and `Promise.allSettled` do not throw for a failure either.
import { isRecord } from '@gardener-inplace/api/internal';

/**
 * Throws if the result is an error, a failed response, a failed process, a rejected promise or
 * `{ ok: false }`, or a list with one. The messages that are built here name at most a host,
 * because a path, a body or an output may hold a secret. An error that the result carries, such as
 * execa's, is thrown as it is, so pass it through `describeErrorForLog` or `describeErrorForNode`
 * before showing it.
 */
export function throwIfFailed(result: unknown): void {
  if (Array.isArray(result)) {
    for (const each of result) throwIfFailed(each);
    return;
  }
  if (result instanceof Error) throw result;
  if (!isRecord(result)) return;

  if (result['status'] === 'rejected' && 'reason' in result) throw result['reason'];
  if (result['status'] === 'fulfilled') throwIfFailed(result['value']);
  throwIfFailedProcess(result);

  const status = statusOf(result);
  if (status !== undefined && (status < 200 || status >= 300)) {
    throw new Error(`${hostOf(result) ?? 'the server'} answered with status ${status}`);
  }
  if (result['ok'] === false) throw new Error('the result has ok: false');
}

/** Recognizes the results of `spawnSync`, and those of execa with `reject: false`. */
function throwIfFailedProcess(result: Readonly<Record<string, unknown>>): void {
  const { pid, status, signal, error, failed, command } = result;
  if (failed === true && typeof command === 'string') throw result;

  const hasEnded = typeof pid === 'number' && status !== undefined && signal !== undefined;
  if (!hasEnded || status === 0) return;
  const ending = typeof signal === 'string' ? signal : `exit code ${Number(status)}`;
  throw error ?? new Error(`a command failed with ${ending}`);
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
