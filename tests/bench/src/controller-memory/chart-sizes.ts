// The memory table in docs/reference/performance.md. The chart's limit lets the heap grow further
// than a tight one does.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { programOf } from '@gardener-inplace-tests/cluster';
import { freePorts } from '@gardener-inplace-tests/cluster/control-plane';
import { resources } from '@gardener-inplace/api';
import type { Ceiling } from '../row.js';
import { nodeOptions } from './controller-memory.js';
import { startLargeCluster } from './large-cluster.js';
import { startLimitedProgram } from './limited-program.js';
import { plainNodeRows, plainNodes, pool } from './plain-nodes.js';

export const chartRows = {
  webhook: 'chart: peak memory of the webhook',
  controller: 'chart: peak memory of the controller',
} as const;

const mebibytes = 512;
const podsPerNode = 30;
const reviews = 10;
const { group, version, plural, kind } = resources.inPlacePools;
const registration = {
  metadata: { name: 'gardener-inplace-pools-self-signed' },
  webhooks: [{ clientConfig: { service: { name: 'webhook', namespace: 'ops' } } }],
};

async function review(port: number, ca: string): Promise<void> {
  const object = { ...pool, apiVersion: `${group}/${version}`, kind };
  const asked = {
    uid: '1',
    kind: { group, version, kind },
    resource: { group, version, resource: plural },
    operation: 'CREATE',
    object,
  };
  const headers = { 'content-type': 'application/json' };
  const call = request(`https://127.0.0.1:${port}/validate/${plural}`, {
    method: 'POST',
    headers,
    ca,
    servername: 'webhook.ops.svc',
  });
  call.end(
    JSON.stringify({ apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', request: asked }),
  );
  const [response] = (await once(call, 'response')) as [IncomingMessage];
  const answer = await text(response);
  if (!answer.includes('"allowed":true')) throw new Error(`the webhook answered ${answer}`);
}

async function webhookSize(nodes: number): Promise<Ceiling> {
  const cluster = await startLargeCluster(nodes, 0, 0, false);
  cluster.store.put(resources.validatingWebhookConfigurations, registration);
  const folder = mkdtempSync(join(tmpdir(), 'chart-sizes-'));
  const kubeconfig = join(folder, 'kubeconfig');
  const config = join(folder, 'config.json');
  const [port = 0] = await freePorts(1);
  const settings = {
    kubernetesVersion: '1.36.2',
    inPlacePools: true,
    selfSigned: true,
    probePort: 0,
    logLevel: 'error',
  };
  writeFileSync(kubeconfig, cluster.kubeconfig);
  writeFileSync(config, JSON.stringify({ ...settings, kubeconfig, port }));
  const webhook = startLimitedProgram(
    [programOf('admission'), '--config', config],
    nodeOptions(mebibytes),
    mebibytes,
  );
  const stored = (): string =>
    JSON.stringify(
      cluster.store.get(resources.validatingWebhookConfigurations, registration.metadata),
    );
  const authority = (): string => atob(/"caBundle":"([^"]*)"/.exec(stored())?.[1] ?? '');
  try {
    await webhook.until('its registration', () => authority() !== '');
    await sleep(1000);
    for (let count = 0; count < reviews; count += 1) await review(port, authority());
    return webhook.peak(chartRows.webhook, `${nodes} nodes, after ${reviews} writes of a pool`);
  } finally {
    await webhook.stop();
    await cluster.stop();
    rmSync(folder, { recursive: true });
  }
}

export async function* chartSizes(): AsyncGenerator<Ceiling> {
  for (const nodes of [100, 1000, 5000]) {
    yield await webhookSize(nodes);
    for await (const row of plainNodes(nodes, podsPerNode * nodes, mebibytes)) {
      if (row.name === plainNodeRows.memory && row.input.includes('two rollouts')) {
        yield { ...row, name: chartRows.controller };
      }
    }
  }
}
