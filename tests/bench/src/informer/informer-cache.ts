import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { messageFrom } from '../message-from.js';
import type { Comparison } from '../row.js';
import type { Finding } from './probe.js';

export const informerRows = {
  heap: 'heap of the informer cache',
  sync: 'sync of the informer cache',
} as const;

const nodes = 5_000;
const pods = 100_000;
const input = `${nodes} nodes, ${pods} pods`;
const rounds = 3;

const start = (file: string, args: readonly string[]): ChildProcess =>
  fork(join(import.meta.dirname, file), args, { stdio: 'inherit' });

/**
 * What an informer costs beside the objects it holds, and beside parsing them. Each way runs in a
 * process of its own.
 */
export async function* informerCache(): AsyncGenerator<Comparison> {
  const server = start('page-server.js', [String(nodes), String(pods)]);
  try {
    const url = `http://127.0.0.1:${await messageFrom<number>(server)}`;
    const probe = async (way: string): Promise<Finding> => {
      const child = start('probe.js', [way, url]);
      const ended = once(child, 'exit');
      try {
        const finding = await messageFrom<Finding>(child, server);
        await ended;
        return finding;
      } finally {
        child.kill();
      }
    };
    // The best of some rounds: whatever else the machine does only ever makes one slower.
    const best = async (way: string): Promise<Finding> => {
      let fastest = await probe(way);
      for (let round = 1; round < rounds; round += 1) {
        const again = await probe(way);
        if (again.processorMilliseconds < fastest.processorMilliseconds) fastest = again;
      }
      return fastest;
    };
    const parse = await best('parse');
    const array = await best('array');
    const informer = await best('informer');
    yield {
      name: informerRows.heap,
      input,
      unit: 'MB',
      ours: informer.heapBytes / 1e6,
      baseline: { name: 'the same objects in an array', value: array.heapBytes / 1e6 },
      limit: 1.2,
    };
    yield {
      name: informerRows.sync,
      input,
      unit: 'ms',
      ours: informer.processorMilliseconds,
      baseline: { name: 'reading and parsing the pages', value: parse.processorMilliseconds },
      limit: 2,
    };
  } finally {
    server.kill();
  }
}
