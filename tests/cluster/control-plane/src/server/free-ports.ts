import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';

// This range lies below the ports that the kernel gives to outgoing connections, which could take
// one before a program listens or while it restarts.
const first = 20_000;
const last = 30_000;
const mostAttempts = 3;

async function listenAnywhere(): Promise<Server> {
  for (;;) {
    const server = createServer().listen(randomInt(first, last), '127.0.0.1');
    try {
      await once(server, 'listening');
      return server;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
    }
  }
}

/** Different ports of loopback that are free now. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = await Promise.all(Array.from({ length: count }, listenAnywhere));
  const ports = servers.map((server) => (server.address() as { readonly port: number }).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/**
 * Another process may take a port between choosing and using it. That start, and no other failure,
 * is tried again.
 * @param start chooses its ports anew, and rejects with the last lines of the program that ended
 */
export async function retryTakenPorts<T>(start: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await start();
    } catch (error) {
      if (
        attempt === mostAttempts ||
        !(error instanceof Error && error.message.includes('address already in use'))
      ) {
        throw error;
      }
    }
  }
}
