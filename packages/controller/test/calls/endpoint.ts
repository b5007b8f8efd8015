import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

interface Received {
  readonly method: string | undefined;
  readonly path: string;
  readonly headers: http.IncomingHttpHeaders;
  readonly body: string;
}

export type Respond = (response: http.ServerResponse, request: Received) => unknown;
export type Endpoint = Awaited<ReturnType<typeof startEndpoint>>;

/** A server on the loopback interface that keeps what it receives. */
export async function startEndpoint(
  respond: Respond = (response) => response.end(),
  tls?: https.ServerOptions,
) {
  const received: Received[] = [];
  const server = tls === undefined ? http.createServer() : https.createServer(tls);
  async function receive(
    request: http.IncomingMessage,
    response: http.ServerResponse,
  ): Promise<void> {
    const receivedRequest = {
      method: request.method,
      path: request.url ?? '',
      headers: request.headers,
      body: await text(request),
    };
    received.push(receivedRequest);
    endpoint.respond(response, receivedRequest);
  }
  server.on('request', (request: http.IncomingMessage, response: http.ServerResponse) => {
    void receive(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const endpoint = {
    url: `${tls === undefined ? 'http' : 'https'}://127.0.0.1:${(server.address() as AddressInfo).port}`,
    received,
    respond,
    async stop(): Promise<void> {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  return endpoint;
}
