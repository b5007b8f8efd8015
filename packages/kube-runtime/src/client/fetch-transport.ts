import { onAbort, untilAborted } from '../clock/on-abort.js';
import type { WireAnswer } from './answer.js';
import { clientError, unusableConfig } from './error.js';
import { closedError, type Transport, type WireRequest } from './transport.js';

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

interface RunningRequest {
  /** Its signal is the one that the `KubeFetch` gets. */
  readonly controller: AbortController;
  /** Removes the listener from the signal of the time limit. */
  readonly stopListening: () => void;
}

/** HTTP through the caller's own client. */
export class FetchTransport implements Transport {
  readonly host = '';
  private readonly send: KubeFetch;
  /** The requests whose body has not been read to its end. */
  private readonly running = new Set<RunningRequest>();
  private isClosed = false;

  constructor(send: KubeFetch | undefined) {
    if (typeof send !== 'function') throw unusableConfig('fetch must be a function');
    this.send = send;
  }

  async open(wire: WireRequest): Promise<WireAnswer> {
    if (this.isClosed) throw closedError();
    const controller = new AbortController();
    const request = { controller, stopListening: onAbort(wire.signal, () => controller.abort()) };
    this.running.add(request);
    const answer = await fetchAnswer(this.send, wire, controller.signal).catch((failure: unknown) =>
      this.fail(request, failure),
    );
    return {
      statusCode: answer.status,
      headers: Object.fromEntries(
        usedHeaders.map((name) => [name, answer.headers?.get?.(name) ?? undefined]),
      ),
      [Symbol.asyncIterator]: () => this.readBody(request, answer),
    };
  }

  close(): void {
    this.isClosed = true;
    for (const request of this.running) this.end(request);
  }

  private async *readBody(request: RunningRequest, answer: FetchAnswer): AsyncGenerator<Buffer> {
    try {
      yield* readChunks(answer, request.controller.signal);
    } catch (failure) {
      this.fail(request, failure);
    } finally {
      this.end(request);
    }
  }

  private fail(request: RunningRequest, failure: unknown): never {
    this.end(request);
    throw this.isClosed ? closedError() : failure;
  }

  private end(request: RunningRequest): void {
    this.running.delete(request);
    request.stopListening();
    request.controller.abort();
  }
}

const usedHeaders = ['date', 'retry-after', 'warning'];

async function fetchAnswer(
  send: KubeFetch,
  wire: WireRequest,
  signal: AbortSignal,
): Promise<FetchAnswer> {
  signal.throwIfAborted();
  const { method, path, body } = wire;
  const { 'Content-Length': _, ...headers } = wire.headers;
  const sent = send(path, { method, headers, signal, ...(body !== undefined && { body }) });
  const answer = await untilAborted(Promise.resolve(sent), signal);
  if (typeof answer?.status === 'number' && typeof answer.text === 'function') return answer;
  throw clientError('ClientResponse', 'the fetch function must resolve to a Response');
}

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
