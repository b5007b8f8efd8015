import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { mostConnections } from './memory.js';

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
export function limitConnections(server: Server, maximum = mostConnections()): () => void {
  const open = new Map<string, { readonly socket: Socket; requests: number }>();
  const makeRoom = (): void => {
    let [leaving] = open;
    for (const entry of open) {
      if (entry[1].requests > 0) continue;
      leaving = entry;
      break;
    }
    leaving?.[1].socket.destroy();
    open.delete(leaving?.[0] ?? '');
  };
  server.on('connection', (socket: Socket) => {
    const peer = connectionKey(socket);
    open.get(peer)?.socket.destroy();
    if (open.size >= maximum) makeRoom();
    open.set(peer, { socket, requests: 0 });
    socket.once('close', () => {
      if (open.get(peer)?.socket === socket) open.delete(peer);
    });
  });
  server.prependListener('request', ({ socket }: IncomingMessage, response: ServerResponse) => {
    const peer = connectionKey(socket);
    const connection = open.get(peer);
    if (connection === undefined) return;
    open.delete(peer);
    open.set(peer, connection);
    connection.requests += 1;
    response.once('close', () => {
      connection.requests -= 1;
    });
    if (connection.requests > maximumPipelined) socket.destroy();
  });
  return () => open.forEach(({ socket }) => socket.destroy());
}
