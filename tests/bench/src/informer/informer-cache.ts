import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { medianRound, type Round } from '../measure.js';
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
const roundCount = 3;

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
    const rounds: Round[] = [];
    let heapBytes = 0;
    while (rounds.length < roundCount) {
      const informer = await probe('informer');
      const parse = await probe('parse');
      rounds.push({ ours: informer.processorMilliseconds, baseline: parse.processorMilliseconds });
      heapBytes = Math.max(heapBytes, informer.heapBytes);
    }
    const sync = medianRound(rounds);
    const array = await probe('array');
    yield {
      name: informerRows.heap,
      input,
      unit: 'MB',
      ours: heapBytes / 1e6,
      baseline: { name: 'the same objects in an array', value: array.heapBytes / 1e6 },
      limit: 1.2,
    };
    yield {
      name: informerRows.sync,
      input,
      unit: 'ms',
      ours: sync.ours,
      baseline: { name: 'reading and parsing the pages', value: sync.baseline },
      limit: 3,
    };
  } finally {
    server.kill();
  }
}
