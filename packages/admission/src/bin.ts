#!/usr/bin/env node
import { once } from 'node:events';
import { createRequire } from 'node:module';
import {
  createKubeClient,
  type ProgramContext,
  runProgram,
  StartError,
  waitForSync,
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

async function run({
  config,
  log,
  metrics,
  signal,
  clientOptions,
  serveProbes,
  defer,
}: ProgramContext<AdmissionConfig>): Promise<void> {
  const {
    kubernetesVersion,
    featureGates = {},
    kubeconfig,
    certificateFile,
    keyFile,
    vocabulary,
    strict,
    questions,
    port,
  } = config;
  const { webhook: observer } = metrics;
  const client = await createKubeClient({
    kubeconfig,
    ...(config.server && { server: { url: config.server } }),
    ...clientOptions,
  });
  defer('client', () => client.close());

  let isListening = false;
  const listening = (): string | undefined => (isListening ? undefined : 'not listening yet');
  async function serve(routes: Webhook['routes'], isReady: () => boolean): Promise<void> {
    const tls =
      certificateFile === undefined || keyFile === undefined
        ? undefined
        : { certificateFile, keyFile };
    const pair = await (config.selfSigned === true
      ? registerSelfSigned(client, log, signal)
      : tls && readCertificate(tls));
    if (signal.aborted) return;
    const server = await openServer({ routes, tls, port, log, isReady, observer }, pair);
    defer('server', () => server.stop());
    isListening = true;
    log.info({ url: server.url }, 'Webhook started');
    if (!signal.aborted) await once(signal, 'abort');
  }
  if (config.inPlacePools === true) {
    log.info({ url: await serveProbes({ readyz: { webhook: listening } }) }, 'Probes started');
    return serve(poolRoutes(client, log, config.controllerNamespace), () => true);
  }

  // The caches outlive the signal, because reviews in progress still read them.
  const watching = new AbortController();
  const validation = {
    featureGates,
    ...(vocabulary && { vocabulary }),
    ...(strict !== undefined && { strict }),
  };
  const webhook = openWebhook(
    {
      client,
      log,
      validation,
      server: { version: kubernetesVersion, featureGates },
      questions,
      metrics,
    },
    watching.signal,
  );
  defer('caches', () => {
    watching.abort();
    return webhook.stopped;
  });

  const url = await serveProbes({
    readyz: {
      caches: () => (webhook.hasSynced() ? undefined : 'the caches are not filled yet'),
      webhook: listening,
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
  if (!webhook.hasSynced()) throw notReady(webhook);
  await serve(webhook.routes, webhook.hasSynced);
}

function notReady({ questions }: Webhook): StartError {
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
