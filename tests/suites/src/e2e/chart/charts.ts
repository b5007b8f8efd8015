import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../real-node/parts/run.js';

export const inRepository = (path: string): string =>
  fileURLToPath(new URL(`../../../../../${path}`, import.meta.url));
export const chart = inRepository('charts/gardener-inplace');

/** Unpacks the first chart that users could install, and returns its path. */
export async function firstChart(folder: string): Promise<string> {
  const archive = join(folder, 'first-chart.tar');
  const path = join(folder, 'first-chart');
  await mkdir(path, { recursive: true });
  await run('git', [
    '-C',
    inRepository('.'),
    'archive',
    `--output=${archive}`,
    '19d03a02:charts/gardener-inplace',
  ]);
  await run('tar', ['--extract', `--file=${archive}`, `--directory=${path}`]);
  return path;
}
