import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/** An API server opens one connection for each review in progress. */
const maximumConnections = 512;
/** It does not pipeline, but its next request may arrive just before the last response counts as sent. */
const maximumPipelined = 4;

/** With TLS, a request has another socket object than its connection. */
const peerOf = ({ remoteAddress, remotePort, localAddress }: Socket): string => `${remoteAddress} ${remotePort} ${localAddress}`;

/**
 * Limits the connections of a server and the requests that queue on each. The connection that was used longest ago makes room, so that
 * idle ones cannot lock out the API server. Returns a function that closes all.
 */
export function limitConnections(server: Server): () => void {
  const open = new Map<string, { readonly socket: Socket; requests: number }>();
  server.on('connection', (socket: Socket) => {
    const peer = peerOf(socket);
    open.get(peer)?.socket.destroy();
    open.set(peer, { socket, requests: 0 });
    socket.once('close', () => open.get(peer)?.socket === socket && open.delete(peer));
    for (const [oldest, connection] of open) {
      if (open.size <= maximumConnections) break;
      connection.socket.destroy();
      open.delete(oldest);
    }
  });
  server.prependListener('request', ({ socket }: IncomingMessage, response: ServerResponse) => {
    const peer = peerOf(socket);
    const connection = open.get(peer);
    if (connection === undefined) return;
    open.delete(peer);
    open.set(peer, connection);
    connection.requests += 1;
    response.once('close', () => (connection.requests -= 1));
    if (connection.requests > maximumPipelined) socket.destroy();
  });
  return () => open.forEach(({ socket }) => socket.destroy());
}
