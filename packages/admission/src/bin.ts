#!/usr/bin/env node
import { once } from 'node:events';
import { createRequire } from 'node:module';
import {
  createKubeClient,
  type KubeClient,
  type ProgramContext,
  runProgram,
  StartError,
  waitForSync,
  type WebhookObserver,
} from '@gardener-inplace/kube-runtime';
import { readCertificate } from './certificate.js';
import { type AdmissionConfig, defaultPorts, readAdmissionConfig } from './config.js';
import { poolRoutes } from './in-place-pools.js';
import { registerSelfSigned } from './self-signed.js';
import { openServer } from './server.js';
import { openWebhook, type Webhook } from './webhook.js';

const { version } = createRequire(import.meta.url)('../package.json') as {
  readonly version: string;
};

/**
 * A wrong kubeconfig or missing rights must not hang silently. A list that keeps progressing may
 * take longer.
 */
const syncSeconds = 60;

type Context = ProgramContext<AdmissionConfig>;

async function run(context: Context): Promise<void> {
  const { config, clientOptions, defer } = context;
  const client = await createKubeClient({
    kubeconfig: config.kubeconfig,
    ...(config.server && { server: { url: config.server } }),
    ...clientOptions,
  });
  defer('client', () => client.close());

  if (config.inPlacePools === true) await runForInPlacePools(context, client);
  else await runWithCaches(context, client);
}

async function runForInPlacePools(context: Context, client: KubeClient): Promise<void> {
  const { config, log, serveProbes } = context;
  const listener = new Listener(context, client);
  const url = await serveProbes({ readyz: { webhook: () => listener.check() } });
  log.info({ url }, 'Probes started');
  await listener.serve(poolRoutes(client, log, config.controllerNamespace), () => true);
}

async function runWithCaches(context: Context, client: KubeClient): Promise<void> {
  const { log, signal, serveProbes } = context;
  const listener = new Listener(context, client);
  const webhook = startCaches(context, client);
  const url = await serveProbes({
    readyz: {
      caches: () => (webhook.hasSynced() ? undefined : 'the caches are not filled yet'),
      webhook: () => listener.check(),
    },
  });
  log.info({ url }, 'Probes started');

  const health = () => ({
    stalledMilliseconds: webhook.stalledMilliseconds(),
    lastFailure: undefined,
  });
  await waitForSync([{ synced: webhook.synced, health }], {
    signal,
    timeoutMilliseconds: syncSeconds * 1000,
  }).catch(() => false);
  if (signal.aborted) return;
  if (!webhook.hasSynced()) throw syncFailure(webhook);
  await listener.serve(webhook.routes, webhook.hasSynced);
}

function startCaches({ config, log, metrics, defer }: Context, client: KubeClient) {
  const { kubernetesVersion: version, featureGates = {}, vocabulary, strict, questions } = config;
  const validation = {
    featureGates,
    ...(vocabulary && { vocabulary }),
    ...(strict !== undefined && { strict }),
  };
  // The caches outlive the program's signal, because reviews in progress still read them.
  const watching = new AbortController();
  const webhook = openWebhook(
    { client, log, validation, server: { version, featureGates }, questions, metrics },
    watching.signal,
  );
  defer('caches', () => {
    watching.abort();
    return webhook.stopped;
  });
  return webhook;
}

/** The webhook's port, and its readiness check. */
class Listener {
  private isListening = false;
  private readonly observer: WebhookObserver;

  constructor(
    private readonly context: Context,
    private readonly client: KubeClient,
  ) {
    // Reading this registers the metrics, which must exist from the first scrape on.
    this.observer = context.metrics.webhook;
  }

  /** Gets the certificate, and serves the routes until the program's signal aborts. */
  async serve(routes: Webhook['routes'], isReady: () => boolean): Promise<void> {
    const { config, log, signal, defer } = this.context;
    const { certificateFile, keyFile, port } = config;
    const hasFiles = certificateFile !== undefined && keyFile !== undefined;
    const tls = hasFiles ? { certificateFile, keyFile } : undefined;
    const pair = await (config.selfSigned === true
      ? registerSelfSigned(this.client, log, signal)
      : tls && readCertificate(tls));
    if (signal.aborted) return;

    const { observer } = this;
    const server = await openServer({ routes, tls, port, log, isReady, observer }, pair);
    defer('server', () => server.stop());
    this.isListening = true;
    log.info({ url: server.url }, 'Webhook started');
    if (!signal.aborted) await once(signal, 'abort');
  }

  check(): string | undefined {
    return this.isListening ? undefined : 'not listening yet';
  }
}

function syncFailure({ questions }: Webhook): StartError {
  const reasons = questions().flatMap(({ question, reason }) =>
    reason === undefined ? [] : [`${question}, because ${reason}`],
  );
  return new StartError('START_FAILED', {
    where: 'API server',
    detail: `after ${syncSeconds} s the webhook still cannot check ${reasons.join('; ')}`,
    help: "check the kubeconfig and the account's RBAC permissions, or list fewer questions",
  });
}

await runProgram({
  name: 'gardener-inplace-admission',
  version,
  summary:
    'Validating webhook and scheduler extender for in-place updates and node declared features.',
  readConfig: readAdmissionConfig,
  defaultProbePort: defaultPorts.probePort,
  run,
});
