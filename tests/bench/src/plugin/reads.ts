import type { Row } from '../row.js';
import { podsPerNode } from './cluster.js';
import { memoryLimit, rowOf, runPlugin } from './run-plugin.js';
import { machineNamespace, startServer } from './server.js';

export const readRows = {
  bytes: 'plugin: bytes from the server',
  memory: 'plugin: peak memory with a server',
  time: 'plugin: time of drain-check',
} as const;

const sizeOf = (nodes: number): string => `${nodes} nodes and ${nodes * podsPerNode} pods of 8 kB`;

/**
 * What a command downloads, against the compressed nodes, budgets, pods of the nodes in question
 * and their workloads' other pods. A cluster of about 30 nodes or fewer can miss the goal, because
 * its lists are too short for the API server to compress.
 */
export async function* downloadedBytes(): AsyncGenerator<Row> {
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
        const input = `${command}, ${sizeOf(nodes)}, ${isRolling ? 'a tenth of them in a rollout' : 'no rollout'}, against what is necessary`;
        yield rowOf(
          readRows.bytes,
          input,
          'MB',
          server.bytes() - before,
          server.necessaryBytes(isAsked),
          3,
        );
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

export async function* serverMemory(): AsyncGenerator<Row> {
  const nodes = 5000;
  const server = await startServer(nodes, true);
  try {
    for (const command of longReads) {
      const { peakBytes } = await runPlugin(command, server.url);
      yield rowOf(
        readRows.memory,
        `${command}, ${sizeOf(nodes)}, against 512 MiB`,
        'MB',
        peakBytes,
        memoryLimit,
        1,
      );
    }
  } finally {
    server.stop();
  }
}

/** `features` reads all nodes and pods too, and does next to nothing with them. */
export async function* drainCheckTime(): AsyncGenerator<Row> {
  const nodes = 5000;
  for (const isFull of [false, true]) {
    const server = await startServer(nodes, false, isFull);
    const cluster = `${sizeOf(nodes)}${isFull ? ', with no room and a budget in the way on most nodes' : ''}`;
    try {
      const reading = await runPlugin('features --kubelet-version 1.37.0', server.url);
      for (const command of ['drain-check node-10', 'drain-check']) {
        const { cpuSeconds, peakBytes } = await runPlugin(command, server.url);
        yield rowOf(
          readRows.time,
          `${command}, ${cluster}, against reading them`,
          's',
          cpuSeconds,
          reading.cpuSeconds,
          1.5,
        );
        yield rowOf(
          readRows.memory,
          `${command}, ${cluster}, against 512 MiB`,
          'MB',
          peakBytes,
          memoryLimit,
          1,
        );
      }
    } finally {
      server.stop();
    }
  }
}
