import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { afterEach, describe, expect, it } from '@jest/globals';
import { silentLogger } from '@gardener-inplace/kube-runtime';
import { limitConnections } from '../src/connections.js';
import {
  type AdmissionServer,
  type AdmissionServerOptions,
  startAdmissionServer,
} from '../src/index.js';

let server: AdmissionServer;
let sockets: Socket[] = [];
/** Ends the requests that wait at `/hold`. */
let waiting: (() => void)[] = [];
let onHeld = (): void => undefined;

const ok = { code: 200, body: {} };
const start = async (options: Partial<AdmissionServerOptions> = {}): Promise<void> => {
  const wait = () =>
    new Promise<typeof ok>((resolve) => {
      waiting.push(() => resolve(ok));
      onHeld();
    });
  const routes = { '/answer': () => ok, '/hold': wait };
  server = await startAdmissionServer({
    routes,
    port: 0,
    log: silentLogger,
    deadlineMilliseconds: 600_000,
    ...options,
  });
};
const release = (): void => waiting.splice(0).forEach((end) => end());

afterEach(async () => {
  release();
  sockets.forEach((socket) => socket.destroy());
  sockets = [];
  waiting = [];
  await server.stop();
});

/**
 * Resolves with the status and `Retry-After`, or with `held` once the route has the body. The body
 * is sent in chunks.
 */
const post = (path: string, body: string, headers: object = {}): Promise<string> =>
  new Promise((resolve, reject) => {
    onHeld = () => resolve('held');
    const options = {
      method: 'POST',
      agent: false,
      headers: { 'content-type': 'application/json', ...headers },
    };
    const call = request(`${server.url}${path}`, options, (response) =>
      resolve([response.resume().statusCode, response.headers['retry-after']].join(' ').trim()),
    );
    call.on('error', reject).on('socket', (socket) => sockets.push(socket));
    call.write(body);
    call.end();
  });

/** Small on the wire, so that it has arrived in full when it is refused. */
const objects = (count: number): string => `[${'{},'.repeat(count)}{}]`;
const large = objects(50_000);

async function fill(): Promise<string> {
  for (let count = 0; count < 50; count += 1) {
    const outcome = await post('/hold', large);
    if (outcome !== 'held') return outcome;
  }
  return 'all were held';
}

const open = async (): Promise<Socket> => {
  const socket = connect(server.port, '127.0.0.1').on('error', () => undefined);
  sockets.push(socket.resume());
  await once(socket, 'connect');
  return socket;
};

/** Resolves once the route has the request. */
const hold = (socket: Socket): Promise<void> =>
  new Promise((resolve) => {
    onHeld = resolve;
    socket.write(
      'POST /hold HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}',
    );
  });

describe('the memory of requests', () => {
  it('is refused to large ones while others hold it, but not to small ones', async () => {
    await start();
    expect(await fill()).toBe('503 1');
    expect(await post('/answer', objects(1000))).toBe('200');
  });

  it('is free again after the answers', async () => {
    await start();
    await fill();
    release();
    while ((await post('/answer', large)) !== '200');
    for (let count = 0; count < 30; count += 1) expect(await post('/answer', large)).toBe('200');
  });

  it('stays taken while a route holds the body of a client that has left', async () => {
    await start();
    await fill();
    sockets.forEach((socket) => socket.destroy());
    await post('/answer', '{}');
    expect(await post('/answer', large)).toBe('503 1');
  });

  it('is not reserved by bodies that are only announced', async () => {
    await start();
    const head =
      'POST /answer HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 7000000\r\n\r\n[';
    for (let count = 0; count < 30; count += 1) (await open()).write(head);
    expect(await post('/answer', large)).toBe('200');
  });

  it.each([
    ['2 million objects', objects(2_000_000), '413'],
    ['a string of the same size', JSON.stringify('a'.repeat(6_000_000)), '200'],
  ])('counts what a body takes once parsed: %s', async (_, body, code) => {
    await start();
    expect(await post('/answer', body)).toBe(code);
  });

  it('counts the response too', async () => {
    await start({ routes: { '/answer': () => ({ code: 200, body: ['a'.repeat(60_000_000)] }) } });
    expect(await post('/answer', '{}')).toBe('500');
  });

  it('grows with a larger `maximumBodyBytes`', async () => {
    await start({ maximumBodyBytes: 50_000_000 });
    expect(await post('/answer', JSON.stringify('a'.repeat(40_000_000)))).toBe('200');
  });
});

describe('connections', () => {
  it('are not cut while 700 small requests are in progress', async () => {
    await start();
    const answers: Promise<unknown>[] = [];
    for (let count = 0; count < 700; count += 1) {
      const socket = await open();
      answers.push(
        new Promise((resolve) =>
          socket.once('data', () => resolve('answered')).once('close', () => resolve('cut')),
        ),
      );
      await hold(socket);
    }
    release();
    expect(new Set(await Promise.all(answers))).toEqual(new Set(['answered']));
  });

  it('make room at their limit: idle ones first, and among equals the longest unused', async () => {
    const limited = createServer(({ url }, response) =>
      url === '/hold' ? onHeld() : response.end(),
    );
    const closeAll = limitConnections(limited, 3);
    await once(limited.listen(0, '127.0.0.1'), 'listening');
    const stop = async () => {
      closeAll();
      await once(limited.close(), 'close');
    };
    server = { url: '', port: (limited.address() as AddressInfo).port, stop };
    const busy = await open();
    await hold(busy);
    const used = await open();
    const unused = await open();
    used.write('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
    await once(used, 'data');
    for (const next of [unused, used, busy]) {
      const closed = Promise.race(
        [busy, used, unused].map((socket) => once(socket, 'close').then(() => socket)),
      );
      await hold(await open());
      expect((await closed) === next).toBe(true);
    }
  });

  it('are closed if requests pile up on them', async () => {
    await start();
    const socket = await open();
    socket.write(
      'POST /hold HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}'.repeat(
        100,
      ),
    );
    await new Promise((resolve) => socket.once('close', resolve));
    expect(waiting.length).toBeLessThan(5);
  });
});
