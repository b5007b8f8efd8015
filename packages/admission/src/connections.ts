import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { heapBytes, kibibyte } from './memory.js';

/**
 * An API server opens one connection for each review in progress. With TLS and full headers, one
 * takes about a quarter of the 256 KiB that are allowed for it here.
 */
const maximumConnections = (): number => Math.max(512, Math.floor(heapBytes() / (256 * kibibyte)));

/**
 * An API server does not pipeline, but its next request may arrive just before the last response
 * counts as sent.
 */
const maximumPipelined = 4;

/** With TLS, a request has another socket object than its connection. */
const connectionKey = ({ remoteAddress, remotePort, localAddress }: Socket): string =>
  `${remoteAddress} ${remotePort} ${localAddress}`;

/**
 * Limits the connections of a server and the requests that queue on each. The idle connection that
 * was used longest ago makes room, or a busy one if none is idle, so that other clients cannot lock
 * out the API server. Returns a function that closes all.
 */
export function limitConnections(server: Server, maximum = maximumConnections()): () => void {
  const connections = new OpenConnections(maximum);
  server.on('connection', (socket: Socket) => connections.add(socket));
  server.prependListener('request', ({ socket }: IncomingMessage, response: ServerResponse) =>
    connections.countRequest(socket, response),
  );
  return () => connections.closeAll();
}

class OpenConnections {
  /** The least recently used first. */
  private readonly byKey = new Map<string, { readonly socket: Socket; requests: number }>();

  constructor(private readonly maximum: number) {}

  add(socket: Socket): void {
    const key = connectionKey(socket);
    this.byKey.get(key)?.socket.destroy();
    if (this.byKey.size >= this.maximum) this.closeOne();
    this.byKey.set(key, { socket, requests: 0 });
    socket.once('close', () => {
      if (this.byKey.get(key)?.socket === socket) this.byKey.delete(key);
    });
  }

  countRequest(socket: Socket, response: ServerResponse): void {
    const key = connectionKey(socket);
    const connection = this.byKey.get(key);
    if (connection === undefined) return;
    this.byKey.delete(key);
    this.byKey.set(key, connection);
    connection.requests += 1;
    response.once('close', () => {
      connection.requests -= 1;
    });
    if (connection.requests > maximumPipelined) socket.destroy();
  }

  closeAll(): void {
    this.byKey.forEach(({ socket }) => socket.destroy());
  }

  private closeOne(): void {
    const [oldest] = this.byKey.keys();
    const key = this.findOldestIdle() ?? oldest;
    if (key === undefined) return;
    this.byKey.get(key)?.socket.destroy();
    this.byKey.delete(key);
  }

  private findOldestIdle(): string | undefined {
    for (const [key, { requests }] of this.byKey) {
      if (requests === 0) return key;
    }
    return undefined;
  }
}
