import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { interruption } from '@gardener-inplace-tests/cluster';
import { startPlayground } from './playground.js';

const usage = `usage: npm run playground -- [--in-place-pool] [--nodes-only] [--no-controller]

Runs a simulated cluster with a pending update until you press Ctrl-C.
Its pods have no logs or Events.
  --in-place-pool  run four hosts in an InPlacePool, instead of a Gardener Shoot
  --nodes-only     hide Gardener's objects from kubectl, as in a Shoot's own cluster
  --no-controller  leave the pending update to a controller of your own`;

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      'in-place-pool': { type: 'boolean' },
      'nodes-only': { type: 'boolean' },
      'no-controller': { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) return console.log(usage);
  const inPlacePool = values['in-place-pool'] ?? false;
  console.log(
    inPlacePool
      ? 'Starting 4 simulated hosts...'
      : 'Starting 15 simulated nodes and updating the automatic pool...',
  );
  const playground = await startPlayground({
    inPlacePool,
    nodesOnly: values['nodes-only'] ?? false,
    noController: values['no-controller'] ?? false,
  });
  const interrupted = interruption();
  const folder = await mkdtemp(join(tmpdir(), 'playground-'));
  try {
    await writeFile(join(folder, 'kubeconfig'), playground.kubeconfig, { mode: 0o600 });
    await symlink(
      join(import.meta.dirname, '../../../packages/cli/dist/bin.js'),
      join(folder, 'kubectl-inplace'),
    );
    const script = `#!/bin/sh\nexec node "${join(import.meta.dirname, 'install-kernel.js')}" "$@"\n`;
    if (inPlacePool) await writeFile(join(folder, 'install-kernel'), script, { mode: 0o755 });
    console.log(`
The playground is ready. In another terminal, run:

  export KUBECONFIG="${folder}/kubeconfig" PATH="${folder}:$PATH"
  ${inPlacePool ? 'install-kernel 6.12.2\n  ' : ''}kubectl inplace status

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
