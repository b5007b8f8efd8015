// Sends the HTTP request of a check or hook, and turns whatever goes wrong into a `CallFailure`.
import http from 'node:http';
import https from 'node:https';
import { systemClock } from '@gardener-inplace/kube-runtime';
import { createHttpAgent } from '@gardener-inplace/kube-runtime/internal';
import type { Credentials } from './credentials.js';
import { CallFailure, formatErrorCode } from './failure.js';

export interface Request extends Omit<Credentials, 'url'> {
  readonly url: URL;
  /** Additional headers. Their names are in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  /** The body of a POST. Without it, the request is a GET. */
  readonly json?: object;
}

/** A complete response with a status of 2xx. */
export interface Response {
  readonly status: number;
  readonly body: Buffer;
}

const maxBodyBytes = 1024 * 1024;

/** These hosts are a subset of those that bypass a proxy, so their requests stay on this host. */
const loopbackHost = /^(localhost|127(\.\d+){3}|\[::1\])$/;

/**
 * Sends one request on a connection of its own. It follows no redirect and decompresses nothing.
 * Only the signal limits its time.
 *
 * @throws CallFailure unless a complete response with a status of 2xx arrives.
 */
export async function send(request: Request, signal: AbortSignal): Promise<Response> {
  if (request.authorization !== undefined && isUnencryptedOnNetwork(request.url)) {
    throw new CallFailure('would send credentials over plain http; use https');
  }

  const agent = createAgent(request.url);
  try {
    const response = await startRequest(request, agent, signal).catch((error: unknown) => {
      throw new CallFailure(`could not connect${formatErrorCode(error)}`);
    });

    const { statusCode: status = 0, headers } = response;
    if (status < 200 || status > 299) {
      throw new CallFailure(`answered ${status}`, parseRetryAfter(status, headers));
    }

    // A cache may ignore `no-cache`, but then it has to state the age of its copy.
    const isGet = request.json === undefined;
    const ageSeconds = Number.parseInt(headers.age ?? '0', 10);
    if (isGet && ageSeconds > 0) throw new CallFailure('answered from a cache');

    return { status, body: await readResponseBody(response) };
  } finally {
    agent.destroy();
  }
}

/**
 * Parses the address of a check or hook.
 *
 * @throws CallFailure if it is missing, is not an HTTP address, or contains credentials.
 */
export function parseAddress(text: string | undefined): URL {
  if (text === undefined) {
    throw new CallFailure('has no url, neither in the policy nor with its credentials');
  }
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:') {
    throw new CallFailure('has a url that is not an http or https address');
  }
  if (url.username !== '' || url.password !== '') {
    throw new CallFailure('has a url with a user or password; use the keys username and password');
  }
  return url;
}

function isUnencryptedOnNetwork({ protocol, hostname }: URL): boolean {
  return protocol === 'http:' && !loopbackHost.test(hostname);
}

function createAgent(url: URL): http.Agent {
  try {
    return createHttpAgent(url.href);
  } catch {
    const variable = url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
    throw new CallFailure(`could not connect (${variable} is not a valid address)`);
  }
}

/** Sends the request, and resolves as soon as the headers of the response have arrived. */
function startRequest(
  request: Request,
  agent: http.Agent,
  signal: AbortSignal,
): Promise<http.IncomingMessage> {
  const { url, json, authorization, tls } = request;
  const headers = {
    'user-agent': 'gardener-inplace',
    'accept-encoding': 'identity',
    'cache-control': 'no-cache, no-store',
    ...(authorization !== undefined && { authorization }),
    ...(json !== undefined && { 'content-type': 'application/json' }),
    ...request.headers,
  };
  const options = {
    method: json === undefined ? 'GET' : 'POST',
    headers,
    agent,
    signal,
    ...tls,
  };
  const transport = url.protocol === 'https:' ? https : http;

  return new Promise((resolve, reject) => {
    transport
      .request(url, options, resolve)
      .on('error', reject)
      .on('close', () => reject(new Error('closed without an answer')))
      .end(json === undefined ? undefined : JSON.stringify(json));
  });
}

/**
 * Returns the milliseconds that a server asks us to wait. That is 0 for a 429 that names no time,
 * and undefined if the server is not throttling. `Retry-After` has seconds or a date.
 */
function parseRetryAfter(status: number, headers: http.IncomingHttpHeaders): number | undefined {
  const retryAfter = headers['retry-after'] ?? '';
  const isSeconds = /^\d+(\.\d+)?$/.test(retryAfter);
  if (isSeconds) return Number(retryAfter) * 1000;

  const retryAt = parseHttpDate(retryAfter);
  if (retryAt !== undefined) {
    // The server's clock may differ from ours.
    const serverNow = parseHttpDate(headers.date) ?? systemClock.now();
    return Math.max(0, retryAt - serverNow);
  }
  return status === 429 ? 0 : undefined;
}

function parseHttpDate(text = ''): number | undefined {
  // `Date.parse` alone would read `-1` as a day in 2001.
  if (!text.endsWith(' GMT')) return undefined;
  const time = Date.parse(text);
  return Number.isNaN(time) ? undefined : time;
}

async function readResponseBody(response: AsyncIterable<Buffer>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of response) {
      bytes += chunk.length;
      if (bytes > maxBodyBytes) break;
      chunks.push(chunk);
    }
  } catch (error) {
    throw new CallFailure(`broke off its answer${formatErrorCode(error)}`);
  }
  if (bytes > maxBodyBytes) throw new CallFailure('answered with more than 1 MiB');
  return Buffer.concat(chunks);
}
