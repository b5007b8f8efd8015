import http from 'node:http';
import https from 'node:https';
import { createHttpAgent, systemClock } from '@gardener-inplace/kube-runtime';
import type { Credentials } from './credentials.js';
import { CallFailure, formatErrorCode } from './failure.js';

export interface Request extends Omit<Credentials, 'url'> {
  readonly url: URL;
  /** With names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Sent with POST. Default: the request is a GET. */
  readonly json?: object;
}

/** A complete response with a status of 2xx. */
export interface Response {
  readonly status: number;
  readonly body: Buffer;
}

const largestBodyBytes = 1024 * 1024;

/** Narrower than the proxy rule's exceptions, so such a request never goes through a proxy. */
const isLoopback = ({ hostname }: URL): boolean =>
  /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

export function parseAddress(text: string | undefined): URL {
  if (text === undefined) {
    throw new CallFailure('has no url, neither in the policy nor with its credentials');
  }
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:') {
    throw new CallFailure('has a url that is not an http or https address');
  }
  if (url.username + url.password !== '') {
    throw new CallFailure('has a url with a user or password; use the keys username and password');
  }
  return url;
}

/**
 * Sends one request on a connection of its own. It follows no redirect and unpacks nothing. Only
 * the signal limits its time.
 */
export async function send(request: Request, signal: AbortSignal): Promise<Response> {
  if (
    request.authorization !== undefined &&
    request.url.protocol === 'http:' &&
    !isLoopback(request.url)
  ) {
    throw new CallFailure('would send credentials over plain http; use https');
  }
  const agent = agentFor(request.url);
  try {
    const response = await open(request, agent, signal).catch((error: unknown) => {
      throw new CallFailure(`could not connect${formatErrorCode(error)}`);
    });
    const { statusCode: status = 0, headers } = response;
    if (status < 200 || status > 299) {
      throw new CallFailure(`answered ${status}`, parseRetryAfter(status, headers));
    }
    // A cache may ignore `no-cache`, but then it has to state the age of its copy.
    if (request.json === undefined && Number.parseInt(headers.age ?? '0', 10) > 0) {
      throw new CallFailure('answered from a cache');
    }
    return { status, body: await readResponseBody(response) };
  } finally {
    agent.destroy();
  }
}

/**
 * `Retry-After` has seconds or a date. A date is compared with the server's own, because its clock
 * may differ from ours.
 */
function parseRetryAfter(
  status: number,
  { 'retry-after': text = '', date }: http.IncomingHttpHeaders,
): number | undefined {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text) * 1000;
  const until = parseHttpDate(text);
  if (until !== undefined) return Math.max(0, until - (parseHttpDate(date) ?? systemClock.now()));
  return status === 429 ? 0 : undefined;
}

/** `Date.parse` alone would read `-1` as a day in 2001. */
function parseHttpDate(text = ''): number | undefined {
  const time = text.endsWith(' GMT') ? Date.parse(text) : NaN;
  return Number.isNaN(time) ? undefined : time;
}

function agentFor(url: URL): http.Agent {
  try {
    return createHttpAgent(url.href);
  } catch {
    throw new CallFailure(
      `could not connect (${url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY'} is not a valid address)`,
    );
  }
}

function open(
  { url, json, authorization, tls, headers: more }: Request,
  agent: http.Agent,
  signal: AbortSignal,
): Promise<http.IncomingMessage> {
  const headers = {
    'user-agent': 'gardener-inplace',
    'accept-encoding': 'identity',
    'cache-control': 'no-cache, no-store',
    ...(authorization !== undefined && { authorization }),
    ...(json !== undefined && { 'content-type': 'application/json' }),
    ...more,
  };
  // Without `rejectUnauthorized`, an environment variable could turn the check of certificates off.
  const options = {
    method: json === undefined ? 'GET' : 'POST',
    headers,
    agent,
    signal,
    ...tls,
    rejectUnauthorized: true,
  };
  return new Promise((resolve, reject) => {
    (url.protocol === 'https:' ? https : http)
      .request(url, options, resolve)
      .on('error', reject)
      .on('close', () => reject(new Error('closed without an answer')))
      .end(json && JSON.stringify(json));
  });
}

async function readResponseBody(response: AsyncIterable<Buffer>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of response) {
      bytes += chunk.length;
      if (bytes > largestBodyBytes) break;
      chunks.push(chunk);
    }
  } catch (error) {
    throw new CallFailure(`broke off its answer${formatErrorCode(error)}`);
  }
  if (bytes > largestBodyBytes) throw new CallFailure('answered with more than 1 MiB');
  return Buffer.concat(chunks);
}
