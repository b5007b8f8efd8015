import type { ServerResponse } from 'node:http';
import { createGzip, gzipSync } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import { createKubeClient, type KubeClientOptions } from '../../src/index.js';
import { failureOf } from '../support/failure-of.js';
import { nodes } from '../support/resources.js';
import { startStubClient } from '../support/stub-client.js';
import { type Answerer, status } from '../support/stub-server.js';
import { until } from '../support/until.js';

const node = { kind: 'Node', apiVersion: 'v1', metadata: { name: 'wörker', resourceVersion: '1' } };
const packed = (body: unknown) => gzipSync(JSON.stringify(body));
const send = (response: ServerResponse, bytes: Buffer, code = 200) =>
  response.writeHead(code, { 'Content-Encoding': 'gzip' }).end(bytes);

const throughFetch = async (answer: Answerer, options: Partial<KubeClientOptions> = {}) => {
  const { server } = await startStubClient(answer);
  const client = await createKubeClient({
    fetch: (path, request) => fetch(server.url + path, request),
    userAgent: 'spec/1',
    ...options,
  });
  return { server, client };
};

describe.each([
  ['its own connections', startStubClient],
  ['fetch', throughFetch],
])('compression through %s', (_, start) => {
  it('is asked for and undone', async () => {
    const { client, server } = await start((_, response) =>
      send(response, packed({ items: [node] })),
    );
    expect((await client.list(nodes)).items).toEqual([node]);
    expect(server.requests[0]?.headers['accept-encoding']).toContain('gzip');
  });

  it('is undone in a refusal', async () => {
    const { client } = await start((_, response) =>
      send(response, packed(status(403, 'Forbidden', 'not you')), 403),
    );
    expect(await failureOf(client.list(nodes))).toMatchObject({
      reason: 'Forbidden',
      message: 'not you',
    });
  });

  it('does not lift the bound on the size of a response', async () => {
    const bytes = packed({ items: [], filler: ' '.repeat(5_000_000) });
    const { client } = await start((_, response) => send(response, bytes), {
      maximumResponseBytes: 100_000,
    });
    expect(await failureOf(client.list(nodes))).toMatchObject({
      reason: 'ClientResponse',
      message: expect.stringContaining('larger'),
    });
  });

  it('delivers each event of a watch as it comes, and ends the request when the reader leaves', async () => {
    let isOpen = true;
    const { client } = await start((_, response) => {
      const gzip = createGzip();
      gzip.pipe(
        response.writeHead(200, { 'Content-Encoding': 'gzip' }).on('close', () => {
          isOpen = false;
        }),
      );
      gzip.write(`${JSON.stringify({ type: 'ADDED', object: node })}\n`);
      gzip.flush();
    });
    const events = [];
    for await (const event of client.watch(nodes)) if (events.push(event) > 0) break;
    expect(events).toEqual([{ type: 'ADDED', object: node }]);
    await until(() => !isOpen);
  });
});

describe('a compressed response', () => {
  const whole = packed({ items: [node] });

  it.each([
    ['ends in the middle', whole.subarray(0, 30)],
    ['lacks its checksum', whole.subarray(0, -8)],
    ['has a wrong checksum', Buffer.concat([whole.subarray(0, -8), Buffer.alloc(8)])],
    ['is not compressed at all', Buffer.from('{"items":[]}')],
    ['is empty', Buffer.alloc(0)],
  ])('is an error if it %s', async (_, bytes) => {
    const { client } = await startStubClient((_, response) => send(response, bytes));
    expect(await failureOf(client.list(nodes))).toMatchObject({ reason: 'ClientResponse' });
  });

  it('is an error if its connection is cut', async () => {
    const { client } = await startStubClient((_, response) =>
      response
        .writeHead(200, { 'Content-Encoding': 'gzip' })
        .write(whole, () => response.destroy()),
    );
    expect(await failureOf(client.list(nodes))).toMatchObject({ reason: 'ClientNetwork' });
  });

  it('leaves its connection for the next request', async () => {
    const { client, server } = await startStubClient((_, response) => send(response, whole));
    for (const _ of [1, 2, 3]) await client.list(nodes);
    expect(server.connections().accepted).toBe(1);
  });
});
