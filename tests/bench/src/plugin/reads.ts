import type { Ceiling } from '../row.js';
import { podsPerNode } from './cluster.js';
import { peakMemoryRow, runPlugin } from './run-plugin.js';
import { machineNamespace, startServer } from './server.js';

export const readRows = {
  bytes: 'plugin: bytes from the server',
  memory: 'plugin: peak memory with a server',
  time: 'plugin: time of drain-check',
} as const;

const sizeOf = (nodes: number): string => `${nodes} nodes and ${nodes * podsPerNode} pods of 8 kB`;

/**
 * What a command downloads, against the compressed nodes, budgets, pods of the nodes in question
 * and their workloads' other pods. A cluster of about 30 nodes or fewer can exceed the limit,
 * because its lists are too short for the API server to compress.
 */
export async function* downloadedBytes(): AsyncGenerator<Ceiling> {
  const nodes = 500;
  for (const isRolling of [false, true]) {
    const server = await startServer(nodes, isRolling);
    const isOne = (node: number): boolean => node === 10;
    const questions = [
      ['status', (node: number) => isRolling && node % 10 === 0],
      ['explain node-10', isOne],
      ['drain-check node-10', () => true],
    ] as const;
    try {
      for (const [command, isAsked] of questions) {
        const before = server.bytes();
        await runPlugin(command, server.url);
        const rollout = isRolling ? 'a tenth of them in a rollout' : 'no rollout';
        yield {
          name: readRows.bytes,
          input: `${command}, ${sizeOf(nodes)}, ${rollout}`,
          unit: 'MB',
          ours: (server.bytes() - before) / 1e6,
          baseline: {
            name: 'the objects in question',
            value: server.necessaryBytes(isAsked) / 1e6,
          },
          limit: 3,
        };
      }
    } finally {
      server.stop();
    }
  }
}

/** Every command that may read all pods. */
const longReads = [
  'status -o json',
  'status --watch',
  'drain-check',
  'simulate',
  'features --kubelet-version 1.37.0',
  'roll pool-0 --dry-run=client',
  ...['status -o yaml', 'plan', 'simulate'].map((command) => `${command} -n ${machineNamespace}`),
];

export async function* serverMemory(): AsyncGenerator<Ceiling> {
  const nodes = 5000;
  const server = await startServer(nodes, true);
  try {
    for (const command of longReads) {
      const usage = await runPlugin(command, server.url);
      yield peakMemoryRow(readRows.memory, `${command}, ${sizeOf(nodes)}`, usage);
    }
  } finally {
    server.stop();
  }
}

/** `features` reads all nodes and pods too, and does next to nothing with them. */
export async function* drainCheckCost(): AsyncGenerator<Ceiling> {
  const nodes = 5000;
  for (const isFull of [false, true]) {
    const server = await startServer(nodes, false, isFull);
    const cluster = `${sizeOf(nodes)}${isFull ? ', with no room and a budget in the way on most nodes' : ''}`;
    try {
      const reading = await runPlugin('features --kubelet-version 1.37.0', server.url);
      for (const command of ['drain-check node-10', 'drain-check']) {
        const usage = await runPlugin(command, server.url);
        const input = `${command}, ${cluster}`;
        yield {
          name: readRows.time,
          input,
          unit: 's',
          ours: usage.cpuSeconds,
          baseline: { name: 'a command that only reads them', value: reading.cpuSeconds },
          limit: 2.5,
        };
        yield peakMemoryRow(readRows.memory, input, usage);
      }
    } finally {
      server.stop();
    }
  }
}
