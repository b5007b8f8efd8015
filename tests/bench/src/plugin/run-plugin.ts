import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { type Ceiling, toMebibytes } from '../row.js';

export interface Usage {
  readonly cpuSeconds: number;
  readonly peakBytes: number;
}

const program = fileURLToPath(
  new URL('dist/bin.js', import.meta.resolve('@gardener-inplace/cli/package.json')),
);

/**
 * Runs the built plugin, against a server if its address is given. A watch is interrupted after its
 * first answer.
 */
export async function runPlugin(command: string, server?: string): Promise<Usage> {
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  const kubeconfig = join(folder, 'kubeconfig');
  const contexts = [{ name: 'bench', context: { cluster: 'bench' } }];
  writeFileSync(
    kubeconfig,
    JSON.stringify({
      'current-context': 'bench',
      contexts,
      clusters: [{ name: 'bench', cluster: { server } }],
    }),
  );
  const words = [
    '--import',
    new URL('report-usage.js', import.meta.url).href,
    program,
    ...command.split(' '),
  ];
  const child = spawn(process.execPath, words, {
    env: { KUBECONFIG: kubeconfig },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const isWatch = words.includes('--watch');
  child.stdout?.resume().once('data', () => {
    if (isWatch) child.kill('SIGINT');
  });
  const [[code], errors, report] = await Promise.all([
    once(child, 'close'),
    text(child.stderr!),
    text(child.stdio[3] as Readable),
  ]);
  rmSync(folder, { recursive: true });
  if (code !== (isWatch ? 130 : 0)) {
    throw new Error(`kubectl inplace ${command} exited with ${code}: ${errors.slice(-2000)}`);
  }
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(report) as NodeJS.ResourceUsage;
  return { cpuSeconds: (userCPUTime + systemCPUTime) / 1e6, peakBytes: maxRSS * 1024 };
}

/** The plugin must fit into 512 MiB with the largest cluster that Kubernetes supports. */
export const peakMemoryRow = (name: string, input: string, { peakBytes }: Usage): Ceiling => ({
  name,
  input,
  unit: 'MiB',
  ours: toMebibytes(peakBytes),
  limit: 512,
});
