import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../real-node/parts/run.js';

export const inRepository = (path: string): string =>
  fileURLToPath(new URL(`../../../../../${path}`, import.meta.url));
export const chart = inRepository('charts/gardener-inplace');

/** Unpacks the chart of the latest release, and returns its path. */
export async function releasedChart(folder: string): Promise<string> {
  const archive = join(folder, 'released-chart.tar');
  const path = join(folder, 'released-chart');
  const release = await readFile(inRepository('scripts/release/latest-release.json'), 'utf8');
  const { commit } = JSON.parse(release) as { readonly commit: string };
  await mkdir(path, { recursive: true });
  await run('git', [
    '-C',
    inRepository('.'),
    'archive',
    `--output=${archive}`,
    `${commit}:charts/gardener-inplace`,
  ]);
  await run('tar', ['--extract', `--file=${archive}`, `--directory=${path}`]);
  return path;
}
