import type { IncomingHttpHeaders } from 'node:http';
import type { TimeLimit } from '../clock/time-limit.js';
import { clientError, isKubeError, KubeError, type KubeErrorFacts } from './error.js';

/**
 * The reason for each HTTP status, used if the response is not a Status (a proxy's page, an empty
 * body).
 */
const reasons: Readonly<Record<number, string>> = {
  400: 'BadRequest',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'NotFound',
  405: 'MethodNotAllowed',
  406: 'NotAcceptable',
  409: 'Conflict',
  410: 'Gone',
  413: 'RequestEntityTooLarge',
  415: 'UnsupportedMediaType',
  422: 'Invalid',
  429: 'TooManyRequests',
  500: 'InternalError',
  503: 'ServiceUnavailable',
  504: 'Timeout',
};

const longestMessage = 2000;
/** A longer Retry-After is either a mistake or malicious. */
const longestRetryAfterSeconds = 300;

type Fields = Readonly<Record<string, unknown>>;
const asFields = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {};
const readBoundedString = (value: unknown): string | undefined =>
  typeof value === 'string' && value !== '' ? value.slice(0, longestMessage) : undefined;

const readCause = (value: unknown): KubeErrorFacts['causes'][number] => {
  const { reason, message, field } = asFields(value);
  return {
    ...(typeof reason === 'string' && { reason }),
    ...(typeof message === 'string' && { message }),
    ...(typeof field === 'string' && { field }),
  };
};

/** Seconds from a Retry-After header, which may also be a date. */
export const parseRetryAfter = (headers: IncomingHttpHeaders, now: number): number | undefined => {
  const header = headers['retry-after'];
  if (header === undefined) return undefined;
  if (/^\d+$/.test(header)) return Number(header);
  // `Date.parse` would read `1.5` as a day in 2001.
  const date = /\d\d:\d\d:\d\d/.test(header) ? Date.parse(header) : NaN;
  return Number.isNaN(date) ? undefined : Math.max(0, Math.ceil((date - now) / 1000));
};

/** Turns a `Status` object, as an answer's body or inside a watch, into the error it describes. */
export const buildStatusError = (
  status: unknown,
  fallback: {
    readonly code: number;
    readonly message: string;
    readonly retryAfterSeconds?: number | undefined;
  },
): KubeError => {
  const fields = asFields(status)['kind'] === 'Status' ? asFields(status) : {};
  const details = asFields(fields['details']);
  const code = typeof fields['code'] === 'number' ? fields['code'] : fallback.code;
  const seconds = details['retryAfterSeconds'];
  const retryAfterSeconds =
    fallback.retryAfterSeconds ??
    (typeof seconds === 'number' && seconds > 0 ? seconds : undefined);
  const token = asFields(fields['metadata'])['continue'];
  return new KubeError({
    code,
    reason: readBoundedString(fields['reason']) ?? reasons[code] ?? 'Unknown',
    message: readBoundedString(fields['message']) ?? fallback.message,
    causes: Array.isArray(details['causes']) ? details['causes'].map(readCause) : [],
    retryAfterSeconds: retryAfterSeconds && Math.min(retryAfterSeconds, longestRetryAfterSeconds),
    continue: typeof token === 'string' && token !== '' ? token : undefined,
  });
};

/** Turns whatever went wrong before an answer was complete into a `KubeError`. */
export const buildFailureError = (failure: unknown, what: string, limit: TimeLimit): KubeError => {
  if (limit.cause() === 'caller') {
    return clientError('ClientAborted', `${what} was cancelled`);
  }
  if (limit.cause() === 'timeout') {
    return clientError('ClientTimeout', `${what} timed out`);
  }
  if (isKubeError(failure)) return failure;
  const { code, message } = asFields(failure);
  const detail = readBoundedString(code) ?? readBoundedString(message) ?? 'unknown failure';
  return clientError('ClientNetwork', `${what} failed: ${detail}`);
};
