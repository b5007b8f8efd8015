import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { resources } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, beforeAll, beforeEach, expect, it } from '@jest/globals';

type Line = Readonly<Record<string, unknown>>;

const root = join(import.meta.dirname, '..');
const program = join(root, '.tsbuild/program.mjs');
const lease = { namespace: 'inplace', name: 'gardener-inplace-controller' };

let directory: string;
let cluster: TestCluster;
let child: ChildProcess;
let closed: Promise<unknown>;
let log: string;

const lines = (): readonly Line[] =>
  log
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Line);
const aboutLead = (): readonly Line[] => lines().filter((line) => 'lease' in line);

beforeAll(() => {
  const bundle = join(root, '../../scripts/bundle-program.mjs');
  const { status, stderr } = spawnSync(
    process.execPath,
    [bundle, join(root, 'src/bin.ts'), program],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(stderr);
});

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'controller-program-'));
  cluster = await startTestCluster();
  const kubeconfig = join(directory, 'kubeconfig');
  const config = join(directory, 'controller.json');
  await writeFile(kubeconfig, cluster.kubeconfig());
  await writeFile(
    config,
    JSON.stringify({ namespace: lease.namespace, inPlacePools: true, kubeconfig, probePort: 0 }),
  );
  log = '';
  child = spawn(process.execPath, [program, '--config', config], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  child.stderr?.on('data', (chunk: Buffer) => {
    log += chunk.toString();
  });
  closed = once(child, 'close');
  while (!log.includes('Became the leader')) {
    if (child.exitCode !== null) throw new Error(log);
    await setTimeout(20);
  }
});

afterEach(async () => {
  child.kill('SIGKILL');
  await closed;
  await cluster.stop();
  await rm(directory, { recursive: true });
});

it('logs when it takes the lead, and when it gives it up', async () => {
  child.kill('SIGTERM');
  await closed;
  const about = {
    level: 'info',
    lease: 'inplace/gardener-inplace-controller',
    identity: expect.any(String),
  };
  expect(aboutLead()).toMatchObject([
    { ...about, msg: 'Waiting to become the leader' },
    { ...about, msg: 'Became the leader' },
    { ...about, msg: 'Giving up the lead, because the process stops' },
  ]);
});

it('logs to whom it has lost the lead', async () => {
  const taken = mergePatch(cluster.store.get(resources.leases, lease), {
    spec: { holderIdentity: 'another' },
  });
  cluster.store.put(resources.leases, taken as KubeObject);
  await closed;
  expect(aboutLead().slice(2)).toMatchObject([
    { level: 'error', msg: 'The lease was lost', leader: 'another' },
  ]);
});
