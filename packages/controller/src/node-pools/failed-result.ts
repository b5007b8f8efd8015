// Finds a failure in what `update` has resolved with. `fetch` rejects only if there is no response
// at all, and many libraries for commands do not throw for a failure either.
import { isRecord } from '@gardener-inplace/api/internal';
import { type CommandEnd, describeCommandEnd, readCommandEnd } from './command-results.js';

/**
 * Throws if the result is `false`, an error, a failed response, a command without the exit code 0,
 * a rejected promise or `{ ok: false }`, or a list with one. The messages that are built here name
 * at most a host, because a path, a body or an output may hold a secret. An error that the result
 * carries, such as execa's, is thrown as it is, so pass it through `describeErrorForLog` or
 * `describeErrorForNode` before showing it.
 */
export function throwIfFailed(result: unknown): void {
  if (result === false) throw new Error('the result is false');
  if (typeof result !== 'object' || result === null) return;
  if ('then' in result) throw new Error('the result has a promise; await it');

  // This comes first, because a success of zx is an Error, and one of shelljs may be a list.
  const commandEnd = readCommandEnd(result);
  if (commandEnd !== undefined) return throwIfFailedCommand(result, commandEnd);

  if (result instanceof Error) throw result;
  if (Array.isArray(result)) for (const each of result) throwIfFailed(each);
  if (isRecord(result)) throwIfFailedRecord(result);
}

function throwIfFailedCommand(result: object, end: CommandEnd): void {
  // execa, zx and `spawnSync` may fail a command that exits with 0, such as after a timeout.
  const { failed, ok, error } = result as Readonly<Record<string, unknown>>;
  const isError = result instanceof Error && ok !== true;
  const isMarkedAsFailed = isError || failed === true || ok === false || Boolean(error);
  if (end.exitCode === 0 && !isMarkedAsFailed) return;

  if ('message' in result) throw result;
  throw isRecord(error) ? error : new Error(describeCommandEnd(end));
}

function throwIfFailedRecord(result: Readonly<Record<string, unknown>>): void {
  if (result['status'] === 'rejected' && 'reason' in result) throw result['reason'];
  if (result['status'] === 'fulfilled') throwIfFailed(result['value']);

  const status = statusOf(result);
  if (status !== undefined && (status < 200 || status >= 300)) {
    throw new Error(`${hostOf(result) ?? 'the server'} answered with status ${status}`);
  }
  if (result['ok'] === false) throw new Error('the result has ok: false');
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
