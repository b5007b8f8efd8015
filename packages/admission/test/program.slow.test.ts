import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';

const root = join(import.meta.dirname, '..');
const program = join(root, '.tsbuild/program.mjs');

beforeAll(() => {
  const bundle = join(root, '../../scripts/bundle-program.mjs');
  const { status, stderr } = spawnSync(
    process.execPath,
    [bundle, join(root, 'src/bin.ts'), program],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(stderr);
});

let directory: string;
let child: ChildProcess;
let log: string;
let ended: Promise<number | null>;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'admission-program-'));
});
afterEach(async () => {
  child.kill('SIGKILL');
  await ended;
  await rm(directory, { recursive: true });
});

const start = async (server: string): Promise<void> => {
  const config = join(directory, 'admission.yaml');
  await writeFile(config, `kubernetesVersion: 1.36.2\nserver: ${server}\nport: 0\nprobePort: 0\n`);
  log = '';
  child = spawn(process.execPath, [program, '--config', config], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  child.stderr?.on('data', (chunk: Buffer) => {
    log += chunk.toString();
  });
  // Unlike 'exit', 'close' comes after the end of the log.
  ended = new Promise((resolve) => child.once('close', resolve));
};

/** Waits for a whole line of the log, as long as the program runs. */
const logged = async (message: string): Promise<Readonly<Record<string, unknown>>> => {
  for (;;) {
    const lines = log.split('\n').slice(0, -1);
    const line = lines.find((each) => each.includes(`"msg":"${message}"`));
    if (line !== undefined) return JSON.parse(line) as Readonly<Record<string, unknown>>;
    if (child.stderr?.readable !== true) throw new Error(`not logged: ${message}\n${log}`);
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
};

/** The address logged with a message. */
const urlOf = async (message: string): Promise<string> => String((await logged(message))['url']);

const get = async (url: string): Promise<readonly [number, string]> => {
  const response = await fetch(url);
  return [response.status, await response.text()];
};

describe('the program beside a cluster', () => {
  let cluster: TestCluster;
  beforeEach(async () => {
    cluster = await startTestCluster();
  });
  afterEach(() => cluster.stop());

  it('serves metrics of what it was asked', async () => {
    await start(cluster.url);
    const probes = await urlOf('Probes started');
    const webhook = await urlOf('Webhook started');
    await fetch(`${webhook}/validate/shoots`, {
      method: 'POST',
      body: '{}',
      headers: { 'content-type': 'application/json' },
    });
    const [, metrics] = await get(`${probes}/metrics`);
    expect(metrics).toContain(
      'controller_runtime_webhook_requests_total{webhook="/validate/shoots",code="400"} 1',
    );
    expect(metrics).toContain('rest_client_requests_total{code="200",method="GET"');
    expect(await get(`${probes}/readyz`)).toEqual([200, 'ok']);
  });
});

describe('the program beside a cluster with nothing of Gardener', () => {
  it('starts, and says which questions it answers and why it does not answer others', async () => {
    const cluster = await startTestCluster();
    for (const resource of ['cloudprofiles', 'namespacedcloudprofiles', 'machinedeployments']) {
      cluster.faults.add({ match: { resource }, effect: { type: 'error', code: 404 } });
    }
    try {
      await start(cluster.url);
      const webhook = await urlOf('Webhook started');
      const lines = log.split('\n').filter((line) => line.includes('"question"'));
      expect(lines.map((line) => JSON.parse(line) as object)).toMatchObject([
        {
          question: 'shoots',
          msg: 'Question is not answered',
          reason: 'the cluster has no cloudprofiles.core.gardener.cloud',
        },
        { question: 'cloudprofiles', msg: 'Question is not answered' },
        { question: 'namespacedcloudprofiles', msg: 'Question is not answered' },
        {
          question: 'machinedeployments',
          reason: 'the cluster has no machinedeployments.machine.sapcloud.io',
        },
        { question: 'declared-features', msg: 'Question is answered' },
      ]);
      expect(log).not.toContain('"level":"warn"');
      const body = JSON.stringify({ Pod: { spec: { containers: [] } }, NodeNames: [] });
      const answer = await fetch(`${webhook}/extender/filter`, {
        method: 'POST',
        body,
        headers: { 'content-type': 'application/json' },
      });
      expect([answer.status, await answer.json()]).toMatchObject([200, { Error: '' }]);
    } finally {
      child.kill('SIGKILL');
      await cluster.stop();
    }
  });
});

describe('the program while the API server is unavailable', () => {
  it('says why its caches do not fill', async () => {
    await start('http://127.0.0.1:1');
    await urlOf('Probes started');
    expect(await logged('Watch interrupted')).toMatchObject({
      level: 'warn',
      err: { reason: 'ClientNetwork' },
    });
  });
});

describe('the program before an API server that never answers', () => {
  let silent: Server;
  beforeEach(async () => {
    // An unread socket never sees its peer close, and would keep the worker alive.
    silent = createServer((socket) => socket.resume().on('error', () => undefined));
    await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  });
  afterEach(() => {
    silent.close();
  });

  it('is healthy but not ready, and shuts down cleanly on request', async () => {
    await start(`http://127.0.0.1:${(silent.address() as AddressInfo).port}`);
    const probes = await urlOf('Probes started');
    expect((await get(`${probes}/healthz`))[0]).toBe(200);
    expect(await get(`${probes}/readyz`)).toEqual([
      503,
      '[-]caches failed: the caches are not filled yet\n[-]webhook failed: not listening yet\n[+]shutdown ok\nreadyz check failed\n',
    ]);
    child.kill('SIGTERM');
    expect(await ended).toBe(0);
    expect(log).toContain('"msg":"Shutdown finished"');
  });

  it("serves the webhook's metrics before the webhook listens", async () => {
    await start(`http://127.0.0.1:${(silent.address() as AddressInfo).port}`);
    const [, metrics] = await get(`${await urlOf('Probes started')}/metrics`);
    expect(metrics).toContain('certwatcher_read_certificate_errors_total 0');
  });
});
