import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { interruption } from '@gardener-inplace-tools/cluster';
import { startPlayground } from './playground.js';

const usage = `usage: npm run playground -- [--nodes-only] [--no-controller]

Runs a simulated cluster with a pending update until you press Ctrl-C.
  --nodes-only     hide Gardener's objects from kubectl, as in a Shoot's own cluster
  --no-controller  leave the pending update to a controller of your own`;

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: { 'nodes-only': { type: 'boolean' }, 'no-controller': { type: 'boolean' }, help: { type: 'boolean', short: 'h' } },
  });
  if (values.help) return console.log(usage);
  console.log('Starting 15 simulated nodes and updating the automatic pool...');
  const playground = await startPlayground({ nodesOnly: values['nodes-only'] ?? false, noController: values['no-controller'] ?? false });
  const interrupted = interruption();
  const folder = await mkdtemp(join(tmpdir(), 'playground-'));
  try {
    await writeFile(join(folder, 'kubeconfig'), playground.kubeconfig, { mode: 0o600 });
    await symlink(join(import.meta.dirname, '../../../packages/cli/dist/bin.js'), join(folder, 'kubectl-inplace'));
    console.log(`
The playground is ready. In another terminal, run:

  export KUBECONFIG="${folder}/kubeconfig" PATH="${folder}:$PATH"
  kubectl inplace status

Without kubectl, type kubectl-inplace. Press Ctrl-C to stop.`);
    await interrupted;
  } finally {
    await rm(folder, { recursive: true });
    await playground.stop();
  }
}

await main().catch((error: Error) => {
  console.error(`${error.message}\n\n${usage}`);
  process.exitCode = 1;
});
