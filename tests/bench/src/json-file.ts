import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readManifests } from '@gardener-inplace/cli';
import { shootOf } from './libraries/shoot-update.js';
import { medianRound, type Round } from './measure.js';
import type { Comparison } from './row.js';

export const jsonFileRow = 'reading a JSON file';

async function processorTime(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/**
 * Reading a dump of `kubectl get -o json`, against reading the file and `JSON.parse`. Cutting a
 * List into items takes a second pass over its text, which is the price of reading any size.
 */
export async function jsonFile(): Promise<Comparison> {
  const text = JSON.stringify(
    { kind: 'List', items: Array.from({ length: 8_000 }, () => shootOf(3, '1.34.1', '1877.1.0')) },
    null,
    4,
  );
  const folder = await mkdtemp(join(tmpdir(), 'bench-'));
  const file = join(folder, 'dump.json');
  const rounds: Round[] = [];
  try {
    await writeFile(file, text);
    while (rounds.length < 9) {
      rounds.push({
        ours: await processorTime(() => readManifests(file)),
        baseline: await processorTime(async () => JSON.parse(await readFile(file, 'utf8'))),
      });
    }
  } finally {
    await rm(folder, { recursive: true });
  }
  const { ours, baseline } = medianRound(rounds);
  return {
    name: jsonFileRow,
    input: `a List of ${Math.round(text.length / 1e6)} MB`,
    unit: 'ms',
    ours,
    baseline: { name: 'readFile and JSON.parse', value: baseline },
    limit: 6,
  };
}
