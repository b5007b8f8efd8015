// Each node costs a process, and these tests are not about their number. FULL_MATRIX=1 takes all
// 15; see docs/maintainers/testing.md.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sampleManifests } from '../../src/files.js';
import { type QuickstartProcess, startQuickstart } from './quickstart-process.js';

const isFullMatrix = process.env['FULL_MATRIX'] === '1';

export const nodeCount = isFullMatrix ? 15 : 5;

/** Four workers in one rack, and one node with GPUs. */
const smaller = (shoot: string): string =>
  shoot
    .replaceAll(/(minimum|maximum): 12/g, '$1: 4')
    .replaceAll(/(minimum|maximum): 3/g, '$1: 1')
    .replaceAll(/ +- rack-[bc]\n/g, '');

/** Starts the quickstart with `nodeCount` nodes. */
export function startSmallQuickstart(): QuickstartProcess {
  if (isFullMatrix) return startQuickstart();
  const folder = mkdtempSync(join(tmpdir(), 'manifests-test-'));
  for (const file of ['cloudprofile.yaml', 'nodes.yaml', 'workloads.yaml']) {
    cpSync(join(sampleManifests, file), join(folder, file));
  }
  writeFileSync(
    join(folder, 'shoot.yaml'),
    smaller(readFileSync(join(sampleManifests, 'shoot.yaml'), 'utf8')),
  );
  const quickstart = startQuickstart('--manifests', folder);
  return {
    ...quickstart,
    dispose: () => quickstart.dispose().finally(() => rmSync(folder, { recursive: true })),
  };
}
