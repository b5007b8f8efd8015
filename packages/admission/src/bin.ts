#!/usr/bin/env node
import { once } from 'node:events';
import { createRequire } from 'node:module';
import {
  createKubeClient,
  isKubeError,
  type KubeClient,
  type Metrics,
  type ProgramContext,
  runProgram,
  StartError,
  waitForSync,
  type WebhookObserver,
} from '@gardener-inplace/kube-runtime';
import { type CertificateFiles, type CertificatePair, readCertificate } from './certificate.js';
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
type CachingWebhook = ReturnType<typeof openWebhook>;

async function run(context: Context): Promise<void> {
  const { config, clientOptions, defer } = context;
  const client = await createKubeClient({
    kubeconfig: config.kubeconfig,
    ...(config.server && { server: { url: config.server } }),
    ...clientOptions,
  });
  defer('client', () => client.close());

  // The metrics must exist from the first scrape on, long before the port opens.
  const listener = new Listener(context, client, registerWebhookMetrics(context.metrics));
  if (config.inPlacePools === true) await runForInPlacePools(context, client, listener);
  else await runWithCaches(context, client, listener);
}

const registerWebhookMetrics = (metrics: Metrics): WebhookObserver => metrics.webhook;

async function runForInPlacePools(
  { config, log, serveProbes }: Context,
  client: KubeClient,
  listener: Listener,
): Promise<void> {
  const url = await serveProbes({ readyz: { webhook: () => listener.whyNotReady() } });
  log.info({ url }, 'Probes started');
  await listener.serve(poolRoutes(client, log, config.controllerNamespace), () => true);
}

async function runWithCaches(
  context: Context,
  client: KubeClient,
  listener: Listener,
): Promise<void> {
  const { log, signal, serveProbes } = context;
  const webhook = startCaches(context, client);
  const url = await serveProbes({
    readyz: {
      caches: () => (webhook.hasSynced() ? undefined : 'the caches are not filled yet'),
      webhook: () => listener.whyNotReady(),
    },
  });
  log.info({ url }, 'Probes started');

  const hasSynced = await waitForCaches(webhook, signal);
  if (hasSynced && !signal.aborted) await listener.serve(webhook.routes, webhook.hasSynced);
}

function startCaches({ config, log, metrics, defer }: Context, client: KubeClient): CachingWebhook {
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

/**
 * Resolves to true once the caches are filled, or to false if the signal aborts first.
 *
 * @throws StartError if their lists make no progress for `syncSeconds`.
 */
async function waitForCaches(webhook: CachingWebhook, signal: AbortSignal): Promise<boolean> {
  // The caches count as one, because the webhook may start without some of them. They have no
  // common failure, so a stall is reported as `ClientTimeout`.
  const allCaches = {
    synced: webhook.synced,
    health: () => ({ stalledMilliseconds: webhook.stalledMilliseconds(), lastFailure: undefined }),
  };
  try {
    return await waitForSync([allCaches], { signal, timeoutMilliseconds: syncSeconds * 1000 });
  } catch (error) {
    throw isKubeError(error, 'ClientTimeout') ? buildSyncError(webhook) : error;
  }
}

/** Names the checks that are unavailable. The config lists checks under the key `questions`. */
function buildSyncError(webhook: Webhook): StartError {
  const unavailableChecks = webhook
    .questions()
    .filter(({ isAnswered }) => !isAnswered)
    .map(({ question, reason }) => `${question}, because ${reason}`);
  return new StartError('START_FAILED', {
    where: 'API server',
    detail: `after ${syncSeconds} s the webhook still cannot check ${unavailableChecks.join('; ')}`,
    help: "check the kubeconfig and the account's RBAC permissions, or list fewer questions",
  });
}

/** The webhook's port, and its readiness check. */
class Listener {
  private isListening = false;

  constructor(
    private readonly context: Context,
    private readonly client: KubeClient,
    private readonly observer: WebhookObserver,
  ) {}

  /** Serves the routes until the program's signal aborts. */
  async serve(routes: Webhook['routes'], isReady: () => boolean): Promise<void> {
    const { config, log, signal, defer } = this.context;
    const pair = await obtainCertificate(this.context, this.client);
    if (signal.aborted) return;

    const tls = certificateFilesOf(config);
    const options = { routes, tls, port: config.port, log, isReady, observer: this.observer };
    const server = await openServer(options, pair);
    defer('server', () => server.stop());
    this.isListening = true;
    log.info({ url: server.url }, 'Webhook started');
    if (!signal.aborted) await once(signal, 'abort');
  }

  whyNotReady(): string | undefined {
    return this.isListening ? undefined : 'not listening yet';
  }
}

/**
 * Makes and registers a self-signed certificate, or reads the configured one. Resolves to undefined
 * if the config asks for neither, or if the signal aborts before the registration.
 */
async function obtainCertificate(
  { config, log, signal }: Context,
  client: KubeClient,
): Promise<CertificatePair | undefined> {
  if (config.selfSigned === true) return registerSelfSigned(client, log, signal);
  const files = certificateFilesOf(config);
  return files && readCertificate(files);
}

function certificateFilesOf(config: AdmissionConfig): CertificateFiles | undefined {
  const { certificateFile, keyFile } = config;
  if (certificateFile === undefined || keyFile === undefined) return undefined;
  return { certificateFile, keyFile };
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
