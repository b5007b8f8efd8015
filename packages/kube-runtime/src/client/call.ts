import { type Clock } from '../clock/clock.js';
import { startTimeLimit, type TimeLimit } from '../clock/time-limit.js';
import { isRecord } from '../record.js';
import { type Answer, readAnswer, type WireAnswer } from './answer.js';
import { blameProxy, clientError, type KubeError } from './error.js';
import type { CallOptions } from './port.js';
import { ProxyError } from './proxy/agent.js';
import { type Attempt, waitAfterAnswer, waitAfterFailure, withRetries } from './retry.js';
import { buildFailureError, buildStatusError, parseRetryAfter } from './status.js';
import type { Transport, WireRequest } from './transport.js';
import { formatUserAgent } from './user-agent.js';
import { parseWarnings } from './warning.js';

/** A finished request, for metrics. Each retry is a request of its own. */
export interface RequestFacts {
  readonly method: string;
  readonly host: string;
  /** HTTP status, or 0 when no answer came. */
  readonly code: number;
  readonly seconds: number;
  /** The answer's `Date` header, in milliseconds since 1970. */
  readonly serverTime?: number;
}

export interface CallerOptions {
  readonly userAgent: string;
  /** An answer larger than this is refused. Default 256 MiB. */
  readonly maximumResponseBytes?: number | undefined;
  /** Called once for each distinct warning of the server, such as a deprecation. */
  readonly onWarning?: ((text: string) => void) | undefined;
  readonly onRequest?: ((facts: RequestFacts) => void) | undefined;
  readonly clock: Clock;
}

interface Call extends CallOptions {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly path: string;
  readonly contentType?: string;
  /** Default: plain JSON. */
  readonly accept?: string | undefined;
  readonly body?: unknown;
  /** False if the caller decides whether and when to try again. */
  readonly retry?: boolean;
}

/** A request before it has a time limit. */
type Request = Omit<WireRequest, 'signal' | 'hold'>;

export const defaultTimeoutMilliseconds = 30_000;
const defaultMaximumBytes = 256 * 1024 * 1024;

/** Sends calls to one API server. It adds the time limit and headers, and handles retries. */
export class Caller {
  readonly maximumResponseBytes: number;
  /** The limits of the watches with `sharesTimeouts`. They run out when a call times out. */
  readonly sharedLimits = new Set<TimeLimit>();
  private readonly clock: Clock;
  private readonly onRequest: CallerOptions['onRequest'];
  private readonly warn: (warning: string) => void;
  private readonly commonHeaders: WireRequest['headers'];
  /** Aborts on `close`, to end the waits between retries. */
  private readonly closing = new AbortController();

  constructor(
    private readonly transport: Transport,
    options: CallerOptions,
  ) {
    const { maximumResponseBytes = defaultMaximumBytes } = options;
    this.maximumResponseBytes = maximumResponseBytes;
    this.clock = options.clock;
    this.onRequest = options.onRequest;
    this.warn = withoutRepeats(options.onWarning);
    this.commonHeaders = {
      'User-Agent': formatUserAgent(options.userAgent),
      Accept: 'application/json',
    };
  }

  /** Sends a call and parses the JSON answer; anything but 2xx rejects with a `KubeError`. */
  async json(call: Call): Promise<object> {
    const { timeoutMilliseconds = defaultTimeoutMilliseconds } = call;
    const what = describeRequest(call);
    const limit = startTimeLimit(this.clock, timeoutMilliseconds, call.signal);
    try {
      const response = await this.send(this.encode(call), limit, call.retry);
      return parseObject(await readAnswer(response, this.maximumResponseBytes), what);
    } catch (failure) {
      if (limit.cause() === 'timeout') for (const shared of this.sharedLimits) shared.restart(0);
      throw this.toKubeError(failure, what, limit);
    } finally {
      limit.release();
    }
  }

  /** Opens a watch. Release the limit once the stream has been read. */
  stream(path: string, limit: TimeLimit, retry?: boolean): Promise<WireAnswer> {
    const request = { method: 'GET', path, headers: this.commonHeaders, isWatch: true };
    return this.send(request, limit, retry);
  }

  /** A proxy that was set for other traffic is easily overlooked, so the error names it. */
  toKubeError(failure: unknown, what: string, limit: TimeLimit): KubeError {
    const { proxy } = this.transport;
    if (proxy === undefined) return buildFailureError(failure, what, limit);

    const subject = failure instanceof ProxyError ? what : `${what} through the proxy ${proxy}`;
    const error = buildFailureError(failure, subject, limit);
    // A refusal of the server, or a fault of the credentials, is passed on as it is.
    return error === failure ? error : blameProxy(error);
  }

  close(): void {
    this.closing.abort();
    this.transport.close();
  }

  private encode(call: Call): Request {
    const { method, path, accept, contentType } = call;
    const body = serializeBody(call);
    const headers = {
      ...this.commonHeaders,
      ...(accept !== undefined && { Accept: accept }),
      ...(body !== undefined && {
        'Content-Type': contentType ?? 'application/json',
        'Content-Length': String(Buffer.byteLength(body)),
      }),
    };
    return { method, path, headers, body };
  }

  /** Resolves with a successful answer, whose body is still to be read. */
  private send(request: Request, limit: TimeLimit, mayRetry = true): Promise<WireAnswer> {
    const bounds = { clock: this.clock, limit, closing: this.closing.signal };
    return withRetries(() => this.attempt(request, limit, mayRetry), bounds);
  }

  private async attempt(
    request: Request,
    limit: TimeLimit,
    mayRetry: boolean,
  ): Promise<Attempt<WireAnswer>> {
    let response: WireAnswer;
    try {
      response = await this.openAndReport({ ...request, signal: limit.signal, hold: limit.hold });
    } catch (failure) {
      const waitSeconds = mayRetry ? waitAfterFailure(request.method, failure) : undefined;
      return { failure, waitSeconds };
    }
    const { statusCode: code = 0, headers } = response;
    const isSuccess = request.isWatch ? code === 200 : code >= 200 && code <= 299;
    if (isSuccess) return { value: response };

    const obeysRetryAfter = mayRetry && parseRetryAfter(headers, this.clock.now()) !== undefined;
    const answer = await readAnswer(response, this.maximumResponseBytes).catch((error: unknown) => {
      // An overloaded gateway may not finish its page, and the head says all that a retry needs.
      if (obeysRetryAfter && !this.closing.signal.aborted) return { code, headers, text: '' };
      throw error;
    });
    const failure = buildResponseError(answer, describeRequest(request), this.clock.now());
    return {
      failure,
      waitSeconds: obeysRetryAfter ? waitAfterAnswer(code, failure.retryAfterSeconds) : undefined,
    };
  }

  private async openAndReport(request: WireRequest): Promise<WireAnswer> {
    const startedAt = this.clock.monotonic();
    try {
      const response = await this.transport.open(request);
      this.report(request.method, startedAt, response);
      parseWarnings(response.headers).forEach(this.warn);
      return response;
    } catch (failure) {
      this.report(request.method, startedAt);
      throw failure;
    }
  }

  private report(method: string, startedAt: number, response?: WireAnswer): void {
    const { clock, onRequest, transport } = this;
    const seconds = (clock.monotonic() - startedAt) / 1000;
    const serverTime = Date.parse(response?.headers.date ?? '');
    onRequest?.({
      method,
      host: transport.host,
      code: response?.statusCode ?? 0,
      seconds,
      ...(!Number.isNaN(serverTime) && { serverTime }),
    });
  }
}

const describeRequest = ({ method, path }: Pick<Request, 'method' | 'path'>): string =>
  `${method} ${path.split('?', 1)[0]}`;

function serializeBody(call: Call): string | undefined {
  try {
    return JSON.stringify(call.body);
  } catch {
    const message = `${describeRequest(call)} cannot be sent: its body cannot be serialized as JSON`;
    throw clientError('ClientRequest', message);
  }
}

/** The parser's error is dropped, because it quotes the answer. */
function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function parseObject(answer: Answer, what: string): object {
  const value = tryParseJson(answer.text);
  if (isRecord(value)) return value;
  const message = `${what} returned status ${answer.code} with a body that is not a JSON object`;
  throw clientError('ClientResponse', message);
}

function buildResponseError(answer: Answer, what: string, now: number): KubeError {
  const status = answer.text.startsWith('{') ? tryParseJson(answer.text) : undefined;
  return buildStatusError(status, {
    code: answer.code,
    message: `${what} failed with status ${answer.code}`,
    retryAfterSeconds: parseRetryAfter(answer.headers, now),
  });
}

/** It remembers at most a thousand warnings, so one may be repeated after that many others. */
function withoutRepeats(onWarning: CallerOptions['onWarning']): (warning: string) => void {
  const reported = new Set<string>();
  return (warning) => {
    if (onWarning === undefined || reported.has(warning)) return;
    if (reported.size >= 1000) reported.clear();
    reported.add(warning);
    onWarning(warning);
  };
}
