import { onAbort, untilAborted } from '../clock/on-abort.js';
import { clientError, unusableConfig } from './error.js';
import { closedError, type Transport } from './transport.js';

/**
 * Sends one request to an API server, adding its address and the credentials. `path` starts with
 * `/` and includes the query. It must resolve for every HTTP status, as `fetch` does, and must not
 * repeat a request. Watches need the `body` as a stream. Compression is left to it: `fetch` asks
 * for gzip and decompresses by itself.
 *
 * @example
 * const send: KubeFetch = (path, request) => fetch(`http://127.0.0.1:8001${path}`, request);
 */
export type KubeFetch = (
  path: string,
  request: {
    readonly method: string;
    readonly headers: Record<string, string>;
    readonly body?: string;
    readonly signal: AbortSignal;
  },
) => Promise<{
  readonly status: number;
  readonly headers?: { get(name: string): string | null };
  readonly body?: unknown;
  text(): Promise<string>;
}>;

type FetchAnswer = Awaited<ReturnType<KubeFetch>>;

const isStream = (body: unknown): body is AsyncIterable<Uint8Array> =>
  typeof body === 'object' && body !== null && Symbol.asyncIterator in body;

/** Ends when the signal aborts, even if the caller's client ignores it. */
async function* readChunks(answer: FetchAnswer, signal: AbortSignal): AsyncGenerator<Buffer> {
  if (!isStream(answer.body)) return yield Buffer.from(await untilAborted(answer.text(), signal));
  const chunks = answer.body[Symbol.asyncIterator]();
  for (;;) {
    const { done, value } = await untilAborted(chunks.next(), signal);
    if (done === true) return;
    yield Buffer.from(value);
  }
}

/** HTTP through the caller's own client. */
export const transportThrough = (send: KubeFetch | undefined): Transport => {
  if (typeof send !== 'function') {
    throw unusableConfig('fetch must be a function');
  }
  const running = new Set<() => void>();
  let isClosed = false;
  return {
    host: '',
    open: async ({
      method,
      path,
      headers: { 'Content-Length': _, ...headers },
      body,
      signal: limit,
    }) => {
      if (isClosed) throw closedError();
      const request = new AbortController();
      const { signal } = request;
      const stopListening = onAbort(limit, () => request.abort());
      const end = (): void => {
        running.delete(end);
        stopListening();
        request.abort();
      };
      running.add(end);
      const fail = (failure: unknown): never => {
        end();
        throw isClosed ? closedError() : failure;
      };
      const sent = async (): Promise<FetchAnswer> => {
        signal.throwIfAborted();
        const answer = await untilAborted(
          Promise.resolve(
            send(path, { method, headers, signal, ...(body !== undefined && { body }) }),
          ),
          signal,
        );
        if (typeof answer?.status === 'number' && typeof answer.text === 'function') return answer;
        throw clientError('ClientResponse', 'the fetch function must resolve to a Response');
      };
      const answer = await sent().catch(fail);
      return {
        statusCode: answer.status,
        headers: Object.fromEntries(
          ['date', 'retry-after', 'warning'].map((name) => [
            name,
            answer.headers?.get?.(name) ?? undefined,
          ]),
        ),
        async *[Symbol.asyncIterator]() {
          try {
            yield* readChunks(answer, signal);
          } catch (failure) {
            fail(failure);
          } finally {
            end();
          }
        },
      };
    },
    close: () => {
      isClosed = true;
      for (const end of running) end();
    },
  };
};
