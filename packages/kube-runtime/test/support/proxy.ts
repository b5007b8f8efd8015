import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import net, { type AddressInfo, type Socket } from 'node:net';
import { toStop } from './access.js';
import { certificates } from './certificates.js';

export type ProxyScheme = 'http' | 'https' | 'socks5';

interface ProxyOptions {
  /** `user:password` that it demands. */
  readonly login?: string;
  /** Accepts connections and says nothing. */
  readonly isSilent?: boolean;
}

/**
 * A proxy that is stopped after the test. Whichever host it is asked for, it connects to that port
 * on loopback.
 */
export const startProxy = async (
  scheme: ProxyScheme,
  { login, isSilent = false }: ProxyOptions = {},
) => {
  /** The `host:port` of each tunnel, and the URL of each forwarded request. */
  const asked: string[] = [];
  const sockets = new Set<Socket>();
  const track = (socket: Socket): Socket => {
    sockets.add(socket);
    return socket.on('error', () => socket.destroy()).on('close', () => sockets.delete(socket));
  };
  const tunnel = (socket: Socket, target: string, greeting: string | Buffer): void => {
    asked.push(target);
    const onward = track(net.connect(Number(target.split(':').at(-1)), '127.0.0.1')).once(
      'connect',
      () => {
        socket.write(greeting);
        onward.pipe(socket).pipe(onward);
      },
    );
    socket.on('close', () => onward.destroy());
    onward.on('close', () => socket.destroy());
  };
  const isKnown = ({ headers }: http.IncomingMessage): boolean =>
    login === undefined ||
    headers['proxy-authorization'] === `Basic ${Buffer.from(login).toString('base64')}`;

  const socks = async (socket: Socket): Promise<unknown> => {
    const next = async () => ((await once(socket, 'data')) as [Buffer])[0];
    await next();
    socket.write(Buffer.of(5, login === undefined ? 0 : 2));
    if (login !== undefined) {
      const given = await next();
      const end = 2 + given.readUInt8(1);
      if (`${given.toString('utf8', 2, end)}:${given.toString('utf8', end + 1)}` !== login) {
        return socket.end(Buffer.of(1, 1));
      }
      socket.write(Buffer.of(1, 0));
    }
    const request = await next();
    const host =
      request[3] === 3
        ? request.toString('utf8', 5, request.length - 2)
        : request.subarray(4, 8).join('.');
    return tunnel(
      socket,
      `${host}:${request.readUInt16BE(request.length - 2)}`,
      Buffer.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0),
    );
  };

  const web = () =>
    (scheme === 'https'
      ? https.createServer({ key: certificates.serverKey, cert: certificates.server })
      : http.createServer()
    )
      .on('connect', (request: http.IncomingMessage, socket: Socket) => {
        socket.on('error', () => socket.destroy());
        if (isKnown(request)) tunnel(socket, request.url ?? '', 'HTTP/1.1 200 OK\r\n\r\n');
        else socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
      })
      .on('request', (request: http.IncomingMessage, response: http.ServerResponse) => {
        if (!isKnown(request)) {
          response.writeHead(407).end();
          return;
        }
        const { port, pathname, search, href } = new URL(request.url ?? '');
        asked.push(href);
        const { method, headers } = request;
        const onward = http.request(
          { host: '127.0.0.1', port, path: pathname + search, method, headers, agent: false },
          (answer) => answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
        );
        request.pipe(onward);
      });

  const createServer = (): net.Server => {
    if (isSilent) return net.createServer((socket) => socket.resume());
    if (scheme !== 'socks5') return web();
    return net.createServer((socket) => {
      void socks(socket).catch(() => undefined);
    });
  };

  const server = createServer();
  await once(server.on('connection', track).listen(0, '127.0.0.1'), 'listening');
  const stop = async (): Promise<void> => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  toStop.push(stop);
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { host, url: `${scheme}://${host}`, asked, openSockets: () => sockets.size, stop };
};
