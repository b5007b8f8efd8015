import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Surface } from './compare-surfaces.js';
import { loadPackage } from './load-package.js';

interface KubeRuntime {
  createKubeClient(options: object): Promise<{ close(): Promise<void> }>;
  createMetrics(options: object): object;
  startProbeServer(options: object): Promise<{ readonly url: string; stop(): Promise<void> }>;
  readonly silentLogger: object;
}
interface Admission {
  startWebhook(
    options: object,
    signal: AbortSignal,
  ): { readonly routes: object; readonly stopped: Promise<unknown> };
}

/**
 * Starts webhook and probes of a built checkout for a moment, on loopback; the API server that they
 * follow has nothing to say.
 */
export async function readPaths(checkout: string): Promise<Surface> {
  const runtime = await loadPackage<KubeRuntime>(checkout, 'kube-runtime');
  const { startWebhook } = await loadPackage<Admission>(checkout, 'admission');
  const apiServer = createServer((_, response) => {
    response.writeHead(503).end();
  });
  await new Promise<void>((resolve) => apiServer.listen(0, '127.0.0.1', resolve));
  const { port } = apiServer.address() as AddressInfo;
  const client = await runtime.createKubeClient({
    server: { url: `http://127.0.0.1:${port}` },
    userAgent: 'public-api',
  });
  const stopping = new AbortController();
  const webhook = startWebhook(
    { client, log: runtime.silentLogger, server: { version: '1.36.2' } },
    stopping.signal,
  );
  const metrics = runtime.createMetrics({ program: 'public-api', version: '0' });
  const probes = await runtime.startProbeServer({ port: 0, host: '127.0.0.1', metrics });
  const isAnswered = async (path: string): Promise<boolean> =>
    (await fetch(`${probes.url}${path}`)).status !== 404;
  const asked = ['/healthz', '/metrics', '/readyz'];
  const answers = await Promise.all(asked.map(isAnswered));
  stopping.abort();
  await Promise.all([webhook.stopped, probes.stop(), client.close()]);
  apiServer.closeAllConnections();
  apiServer.close();
  return {
    'paths of the webhook': Object.keys(webhook.routes).sort(),
    'paths of the probes': asked.filter((_, index) => answers[index]),
  };
}
