import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { runInPlacePools } from '@gardener-inplace/controller';
import { createKubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import type { Ceiling } from '../row.js';

export const poolTrafficRow = 'idle agent of an InPlacePool: bytes a minute';

/** The agent looks at the pools twice a minute. Here it runs 20 times as fast. */
const listsPerMinute = 2;
const poll = '50ms';
const measuredLists = 6;

const nodeName = 'node-0';
const pool: InPlacePool = {
  metadata: { name: 'all' },
  spec: {
    nodeSelector: {},
    upToDate: ['true'],
    reboot: 'Always',
    policy: { maxUnavailable: '10%', canary: 0 },
  },
};

/**
 * What the agent of an updated node receives, headers included, while the other nodes of its pool
 * are in a rollout.
 */
export async function poolTraffic(): Promise<Ceiling> {
  const small = await measure(30);
  const large = await measure(3000);
  return {
    name: poolTrafficRow,
    input: `3000 nodes with a status of ${large.statusBytes} bytes`,
    unit: 'bytes',
    ours: large.bytes,
    baseline: { name: `30 nodes with a status of ${small.statusBytes} bytes`, value: small.bytes },
    limit: 1.1,
  };
}

async function measure(
  nodes: number,
): Promise<{ readonly bytes: number; readonly statusBytes: number }> {
  const cluster = await startTestCluster();
  try {
    await beginRollout(cluster, nodes);
    const { status } = cluster.store.get(resources.inPlacePools, {
      name: 'all',
    }) as unknown as InPlacePool;
    return { bytes: await idleBytes(cluster), statusBytes: JSON.stringify(status).length };
  } finally {
    await cluster.stop();
  }
}

async function until(what: string, isDone: () => boolean): Promise<void> {
  const deadline = Date.now() + 120_000;
  while (!isDone()) {
    if (Date.now() > deadline) throw new Error(`waited in vain for ${what}`);
    await sleep(100);
  }
}

/** Runs the controller until it has stored the first wave. */
async function beginRollout({ store, url }: TestCluster, nodes: number): Promise<void> {
  const { revision } = assignmentOf({}, [pool]);
  for (let index = 0; index < nodes; index += 1) {
    const report = JSON.stringify({
      revision,
      state: index === 0 ? 'up-to-date' : 'outdated',
      at: new Date().toISOString(),
    });
    const metadata = { name: `node-${index}`, annotations: { [marks.hostReport]: report } };
    store.put(resources.nodes, {
      metadata,
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    });
  }
  const client = await createKubeClient({ server: { url }, userAgent: 'bench' });
  await client.create(resources.inPlacePools, pool);
  const stopping = new AbortController();
  const running = runInPlacePools({ client, namespace: 'ops', log: silentLogger }, stopping.signal);
  try {
    await until('the first wave', () =>
      (store.list(resources.nodes) as readonly Node[]).some(({ spec }) => spec?.unschedulable),
    );
  } finally {
    stopping.abort();
    await running;
    await client.close();
  }
}

async function idleBytes(cluster: TestCluster): Promise<number> {
  let received = 0;
  const meter = createServer((socket) => {
    const server = connect(Number(new URL(cluster.url).port), '127.0.0.1').on(
      'data',
      ({ length }) => {
        received += length;
      },
    );
    pipeline(socket, server, socket, () => undefined);
  });
  await once(meter.listen(0, '127.0.0.1'), 'listening');
  const root = mkdtempSync(join(tmpdir(), 'pool-traffic-'));
  const agent = startAgent(root, `http://127.0.0.1:${(meter.address() as AddressInfo).port}`);
  const exited = once(agent, 'exit');
  const receivedAtList: number[] = [];
  cluster.onRequest(({ verb, resource }) => {
    if (verb === 'list' && resource === 'inplacepools') receivedAtList.push(received);
  });
  try {
    // The first lists belong to the start.
    await until('the lists of the agent', () => receivedAtList.length > measuredLists + 3);
    const node = cluster.store.get(resources.nodes, { name: nodeName }) as Node;
    if (hostReportOf(node)?.state !== 'up-to-date') {
      throw new Error('the agent was not idle and healthy');
    }
    return Math.round(
      ((receivedAtList.at(-1)! - receivedAtList.at(-1 - measuredLists)!) / measuredLists) *
        listsPerMinute,
    );
  } finally {
    agent.kill('SIGKILL');
    await exited;
    meter.close();
    rmSync(root, { recursive: true });
  }
}

function startAgent(root: string, url: string) {
  mkdirSync(join(root, 'run'));
  writeFileSync(join(root, 'run/boot-id'), 'first\n');
  const settings = {
    inPlacePools: true,
    nodeName,
    root,
    server: url,
    systemctl: ['false'],
    logLevel: 'error',
    timeouts: { poll },
  };
  const config = join(root, 'agent.json');
  writeFileSync(config, JSON.stringify(settings));
  const program = fileURLToPath(
    new URL('../../../../packages/node-agent/dist/bin.js', import.meta.url),
  );
  return spawn(process.execPath, [program, '--config', config], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
}
