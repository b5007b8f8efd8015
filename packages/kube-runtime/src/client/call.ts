import { type Clock } from '../clock/clock.js';
import { startTimeLimit, type TimeLimit } from '../clock/time-limit.js';
import { isRecord } from '../record.js';
import { type Answer, readAnswer, type WireAnswer } from './answer.js';
import { clientError, type KubeError } from './error.js';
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
  /**
   * A warning that the server attached to an answer: a deprecation, an unknown field. Each text
   * once.
   */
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

export interface Caller {
  /** Sends a call and parses the JSON answer; anything but 2xx rejects with a `KubeError`. */
  json(call: Call): Promise<object>;
  /** Opens a stream. The caller of this function releases the limit when it is done reading. */
  stream(path: string, limit: TimeLimit, retry?: boolean): Promise<WireAnswer>;
  fail(failure: unknown, what: string, limit: TimeLimit): KubeError;
  readonly maximumResponseBytes: number;
  close(): void;
}

export const defaultTimeoutMilliseconds = 30_000;
const defaultMaximumBytes = 256 * 1024 * 1024;

const describeRequest = (method: string, path: string): string =>
  `${method} ${path.split('?', 1)[0]}`;

const parse = (answer: Answer, what: string): object => {
  try {
    const value: unknown = JSON.parse(answer.text);
    if (isRecord(value)) return value;
  } catch {
    // Said below: the parser's words quote the answer.
  }
  throw clientError(
    'ClientResponse',
    `${what} returned status ${answer.code} with a body that is not a JSON object`,
  );
};

const serialize = (body: unknown, what: string): string | undefined => {
  try {
    return JSON.stringify(body);
  } catch {
    throw clientError(
      'ClientRequest',
      `${what} cannot be sent: its body cannot be serialized as JSON`,
    );
  }
};

const buildResponseError = (answer: Answer, what: string, now: number): KubeError => {
  const status = answer.text.startsWith('{') ? parseStatus(answer.text) : undefined;
  return buildStatusError(status, {
    code: answer.code,
    message: `${what} failed with status ${answer.code}`,
    retryAfterSeconds: parseRetryAfter(answer.headers, now),
  });
};

const parseStatus = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};

/** Calls back once for each text; after a thousand strings it may begin to repeat itself. */
const once = (callback: ((text: string) => void) | undefined): ((text: string) => void) => {
  const told = new Set<string>();
  return (text) => {
    if (callback === undefined || told.has(text)) return;
    if (told.size >= 1000) told.clear();
    told.add(text);
    callback(text);
  };
};

/**
 * Sends calls to one API server, one way for all verbs: limit, credentials, User-Agent, warnings,
 * retries, errors.
 */
export const createCaller = (transport: Transport, options: CallerOptions): Caller => {
  const { clock, onRequest, maximumResponseBytes = defaultMaximumBytes } = options;
  const warn = once(options.onWarning);
  const common = { 'User-Agent': formatUserAgent(options.userAgent), Accept: 'application/json' };

  const observed = async (method: string, send: () => Promise<WireAnswer>): Promise<WireAnswer> => {
    const started = clock.monotonic();
    const report = (code: number, date = ''): void => {
      const seconds = (clock.monotonic() - started) / 1000;
      const serverTime = Date.parse(date);
      onRequest?.({
        method,
        host: transport.host,
        code,
        seconds,
        ...(!Number.isNaN(serverTime) && { serverTime }),
      });
    };
    try {
      const response = await send();
      report(response.statusCode ?? 0, response.headers.date);
      parseWarnings(response.headers).forEach(warn);
      return response;
    } catch (failure) {
      report(0);
      throw failure;
    }
  };

  const closing = new AbortController();

  /**
   * A proxy that was set for other traffic is easily overlooked, so timeouts and TLS errors name
   * it.
   */
  const fail: Caller['fail'] = (failure, what, limit) => {
    const way =
      transport.proxy === undefined || failure instanceof ProxyError
        ? ''
        : ` through the proxy ${transport.proxy}`;
    return buildFailureError(failure, `${what}${way}`, limit);
  };

  /** Resolves with a successful answer, whose body is still to be read. */
  const send = (
    request: Omit<WireRequest, 'signal' | 'hold'>,
    limit: TimeLimit,
    retry = true,
  ): Promise<WireAnswer> => {
    const { method, path, isWatch } = request;
    const attempt = async (): Promise<Attempt<WireAnswer>> => {
      let response: WireAnswer;
      try {
        response = await observed(method, () =>
          transport.open({ ...request, signal: limit.signal, hold: limit.hold }),
        );
      } catch (failure) {
        return { failure, waitSeconds: retry ? waitAfterFailure(method, failure) : undefined };
      }
      const { statusCode: code = 0, headers } = response;
      if (isWatch ? code === 200 : code >= 200 && code <= 299) return { value: response };
      const isAsked = retry && parseRetryAfter(headers, clock.now()) !== undefined;
      const answer = await readAnswer(response, maximumResponseBytes).catch((failure: unknown) => {
        // An overloaded gateway may not finish its page, and the head says all that a retry needs.
        if (isAsked && !closing.signal.aborted) return { code, headers, text: '' };
        throw failure;
      });
      const failure = buildResponseError(answer, describeRequest(method, path), clock.now());
      return {
        failure,
        waitSeconds: isAsked ? waitAfterAnswer(code, failure.retryAfterSeconds) : undefined,
      };
    };
    return withRetries(attempt, { clock, limit, closing: closing.signal });
  };

  return {
    json: async ({
      method,
      path,
      contentType,
      accept,
      body,
      retry,
      signal,
      timeoutMilliseconds = defaultTimeoutMilliseconds,
    }) => {
      const what = describeRequest(method, path);
      const limit = startTimeLimit(clock, timeoutMilliseconds, signal);
      try {
        const text = serialize(body, what);
        const headers = {
          ...common,
          ...(accept !== undefined && { Accept: accept }),
          ...(text !== undefined && {
            'Content-Type': contentType ?? 'application/json',
            'Content-Length': String(Buffer.byteLength(text)),
          }),
        };
        const response = await send({ method, path, headers, body: text }, limit, retry);
        return parse(await readAnswer(response, maximumResponseBytes), what);
      } catch (failure) {
        throw fail(failure, what, limit);
      } finally {
        limit.release();
      }
    },
    stream: (path, limit, retry) =>
      send({ method: 'GET', path, headers: common, isWatch: true }, limit, retry),
    fail,
    maximumResponseBytes,
    close: () => {
      closing.abort();
      transport.close();
    },
  };
};
