import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { buildAgentBinary } from '@gardener-inplace-tools/agent-binary';
import { marks, type Node, resources } from '@gardener-inplace/api';
import type { RequestFacts, TestCluster } from '@gardener-inplace/test-cluster';
import type { Ceiling } from '../row.js';
import { nodeName, poolSecret, secretName, startMachine } from './machine.js';

export const idleAgentRows = {
  memory: 'idle node agent: resident memory',
  requests: 'idle node agent: requests other than watches and Leases',
} as const;

const limitMegabytes = 90;
const settleSeconds = 35;
const idleSeconds = 60;

/**
 * Measures the single executable after its first config, and the same process after an update.
 * Reads /proc, so it needs Linux.
 */
export async function* idleAgent(): AsyncGenerator<Ceiling> {
  const { path } = await buildAgentBinary();
  const { cluster, root, config, stop } = await startMachine();
  // As on a node. The builder's own file may be cached in huge pages, of which the kernel maps far
  // more than the agent uses.
  execFileSync(path, ['install', '--root', root, '--config', config]);
  cluster.store.put(resources.nodes, {
    metadata: { name: nodeName, labels: { [marks.nodeAgentSecretName]: secretName } },
  });
  cluster.store.put(resources.secrets, poolSecret('1.0.0', '1.34.0'));
  const agent = spawn(join(root, 'opt/bin/gardener-inplace-node-agent'), ['--config', config], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const exited = once(agent, 'exit');
  const node = (): Node => cluster.store.get(resources.nodes, { name: nodeName }) as Node;
  async function* after(step: string, isDone: () => boolean): AsyncGenerator<Ceiling> {
    const deadline = Date.now() + 180_000;
    while (!isDone()) {
      if ((agent.exitCode ?? agent.signalCode) !== null || Date.now() > deadline) {
        throw new Error(`the agent did not finish ${step}`);
      }
      await sleep(200);
    }
    await sleep(settleSeconds * 1000);
    yield* whileIdle(cluster, agent.pid!, `${idleSeconds} s, after ${step}`);
  }
  try {
    yield* after(
      'the first config',
      () => node().metadata?.annotations?.[marks.appliedChecksum] !== undefined,
    );
    cluster.store.put(resources.secrets, poolSecret('1.1.0', '1.35.0'));
    cluster.store.put(resources.nodes, readyForUpdate(node()));
    yield* after(
      'an update of OS and kubelet',
      () => node().metadata?.labels?.[marks.updateResult] === 'successful',
    );
  } finally {
    agent.kill('SIGKILL');
    await exited;
    await stop();
  }
}

const readyForUpdate = ({ metadata, status }: Node): Node => ({
  metadata: {
    ...metadata,
    labels: { ...metadata?.labels, [marks.candidate]: 'true', [marks.selected]: 'true' },
  },
  spec: { unschedulable: true },
  status: {
    conditions: [
      ...(status?.conditions ?? []),
      { type: 'InPlaceUpdate', status: 'True', reason: 'ReadyForUpdate' },
    ],
  },
});

async function* whileIdle(
  cluster: TestCluster,
  pid: number,
  input: string,
): AsyncGenerator<Ceiling> {
  const requests: RequestFacts[] = [];
  const stopCounting = cluster.onRequest((request) => requests.push(request));
  // An API server ends each watch after some minutes. Resuming it must not cost a list or a get.
  cluster.watches.drop('close');
  let megabytes = 0;
  for (let second = 0; second < idleSeconds; second += 1) {
    await sleep(1000);
    megabytes = Math.max(
      megabytes,
      (Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * 1024) /
        1e6,
    );
  }
  stopCounting();
  yield {
    name: idleAgentRows.memory,
    input: `highest in ${input}`,
    unit: 'MB',
    ours: megabytes,
    limit: limitMegabytes,
  };
  // An agent that hangs sends no other requests either. Expected are 6 renewals and 2 watches.
  const renewals = requests.filter(({ resource }) => resource === 'leases').length;
  const watches = requests.filter(({ verb }) => verb === 'watch').length;
  if (renewals < 1 || renewals > 12 || watches < 2 || watches > 6) {
    throw new Error(
      `the agent was not idle and healthy: ${renewals} Lease requests and ${watches} watches in ${idleSeconds} s`,
    );
  }
  // No certificate or token is due for renewal in so short a time.
  const ours = requests.filter(
    ({ verb, resource }) => verb !== 'watch' && resource !== 'leases',
  ).length;
  const kinds = requests.map(({ verb, resource }) => `${verb} ${resource}`);
  const details = [...new Set(kinds.toSorted())].map(
    (kind) => `${kinds.filter((other) => other === kind).length} times: ${kind}`,
  );
  yield { name: idleAgentRows.requests, input, unit: 'requests', ours, limit: 0, details };
}
