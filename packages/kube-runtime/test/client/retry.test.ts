import type { ServerResponse } from 'node:http';
import { describe, expect, it } from '@jest/globals';
import {
  type Clock,
  createKubeClient,
  createManualClock,
  type KubeClient,
  type RequestFacts,
} from '../../src/index.js';
import { failureOf } from '../support/failure-of.js';
import { nodes } from '../support/resources.js';
import { startStubClient } from '../support/stub-client.js';
import { json, status } from '../support/stub-server.js';
import { until } from '../support/until.js';

const node = { kind: 'Node', apiVersion: 'v1', metadata: { name: 'a' } };
type Fault = (response: ServerResponse) => void;
const answer =
  (code: number, seconds?: number | string): Fault =>
  (response) =>
    json(
      response,
      code,
      status(code, 'Busy', 'busy'),
      seconds === undefined ? {} : { 'Retry-After': String(seconds) },
    );
const reset: Fault = (response) => {
  response.destroy();
};
const damaged: Fault = (response) => {
  response.writeHead(503, { 'Retry-After': '1', 'Content-Encoding': 'gzip' }).end();
};
const cutOff: Fault = (response) => {
  response.writeHead(429, { 'Retry-After': '1' }).write('{', () => response.destroy());
};

const calls = {
  get: (client: KubeClient) => client.get(nodes, { name: 'a' }),
  create: (client: KubeClient) => client.create(nodes, node),
  patch: (client: KubeClient) =>
    client.patch(nodes, { name: 'a' }, { type: 'merge', body: { spec: {} } }),
  delete: (client: KubeClient) => client.delete(nodes, { name: 'a' }),
  evict: (client: KubeClient) => client.evict({ namespace: 'shop', name: 'a' }),
  'watch without retry': async (client: KubeClient) => {
    for await (const _ of client.watch(nodes, { retry: false }));
  },
  watch: async (client: KubeClient) => {
    for await (const _ of client.watch(nodes));
  },
};

/**
 * A server that fails its first requests, and a clock that skips every wait below ten
 * seconds.
 */
const start = async (fault: Fault, times: number) => {
  const manual = createManualClock();
  const waits: number[] = [];
  const requests: RequestFacts[] = [];
  const clock: Clock = {
    ...manual,
    startTimer: (milliseconds, callback) => {
      const timer = manual.startTimer(milliseconds, callback);
      if (milliseconds <= 20_000) waits.push(milliseconds);
      if (milliseconds < 10_000) {
        setImmediate(() => {
          void manual.advance(milliseconds);
        });
      }
      return timer;
    },
  };
  const started = await startStubClient(
    (_, response, count) => (count <= times ? fault(response) : json(response, 200, node)),
    {
      clock,
      onRequest: (facts) => requests.push(facts),
    },
  );
  return { ...started, clock, waits, requests };
};

describe('a request is repeated', () => {
  it.each<[keyof typeof calls, string, Fault, number]>([
    ['get', '429', answer(429, 2), 2000],
    ['get', '503', answer(503, 1), 1000],
    ['get', '429 that asks for no wait', answer(429, 0), 0],
    ['get', 'a lost connection', reset, 1000],
    ['get', '503 with a damaged body', damaged, 1000],
    ['patch', '429 whose body is cut off', cutOff, 1000],
    ['watch', '429', answer(429, 2), 2000],
    ['watch', 'a lost connection', reset, 1000],
    ['create', '429', answer(429, 1), 1000],
    ['patch', '500', answer(500, 1), 1000],
    ['delete', '429', answer(429, 1), 1000],
  ])('%s after %s', async (verb, _, fault, wait) => {
    const { client, server, waits } = await start(fault, 2);
    await calls[verb](client);
    expect(waits).toEqual([wait, wait]);
    expect(server.requests).toEqual([server.requests[0], server.requests[0], server.requests[0]]);
  });

  it('ten times at most, and each attempt is reported', async () => {
    const { client, requests } = await start(answer(429, 1), Infinity);
    expect(await failureOf(calls.get(client))).toMatchObject({ code: 429, retryAfterSeconds: 1 });
    expect(requests.map(({ code }) => code)).toEqual(Array.from({ length: 11 }, () => 429));
  });

  it('while its time limit lasts, and then fails with the server’s answer', async () => {
    const { client, waits } = await start(answer(503, 9), Infinity);
    expect(await failureOf(calls.get(client))).toMatchObject({ code: 503, retryAfterSeconds: 9 });
    expect(waits).toEqual([9000, 9000, 9000]);
  });

  it('through a caller’s fetch too', async () => {
    const { server, clock } = await start(answer(429, 1), 1);
    const client = await createKubeClient({
      fetch: (path, request) => fetch(server.url + path, request),
      userAgent: 'spec/1',
      clock,
    });
    expect(await calls.get(client)).toEqual(node);
  });

  it('unless it is cancelled or its client is closed during the wait', async () => {
    const { client, server, waits } = await start(answer(429, 20), Infinity);
    const cancelling = new AbortController();
    const cancelled = failureOf(client.list(nodes, { signal: cancelling.signal }));
    const cutOff = failureOf(client.list(nodes));
    await until(() => waits.length === 2);
    cancelling.abort();
    expect((await cancelled).reason).toBe('ClientAborted');
    await client.close();
    expect([(await cutOff).reason, server.requests.length]).toEqual(['ClientClosed', 2]);
  });
});

describe('a request is not repeated', () => {
  it.each<[keyof typeof calls, string, Fault]>([
    ['get', '429 without Retry-After', answer(429)],
    ['get', '500 without Retry-After', answer(500)],
    ['get', '403 with Retry-After', answer(403, 1)],
    [
      'get',
      'a wait that only the body asks for',
      (response) => json(response, 429, status(429, 'Busy', 'busy', { retryAfterSeconds: 1 })),
    ],
    ['watch without retry', '429 with Retry-After', answer(429, 1)],
    ['watch without retry', 'a lost connection', reset],
    ['create', 'a lost connection', reset],
    ['patch', 'a lost connection', reset],
    ['evict', '429 with Retry-After', answer(429, 1)],
    ['evict', '500 with Retry-After', answer(500, 1)],
  ])('%s after %s', async (verb, _, fault) => {
    const { client, server } = await start(fault, 1);
    await failureOf(calls[verb](client));
    expect(server.requests).toHaveLength(1);
  });
});

it.each(['-1', '1.5', 'soon 5'])(
  'a Retry-After of %j is no date in the past, and repeats nothing',
  async (header) => {
    const { client, server } = await start(answer(503, header), 1);
    expect([(await failureOf(calls.create(client))).code, server.requests.length]).toEqual([
      503, 1,
    ]);
  },
);
