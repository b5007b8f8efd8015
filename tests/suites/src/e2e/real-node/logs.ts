import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { logFolder } from '@gardener-inplace-tests/cluster/control-plane';
import type { Landscape } from './landscape.js';
import { agentUnit } from './pool/operating-system.js';

/**
 * Saves the machines' journals and the cluster's objects, which can only be read while the cluster
 * runs.
 */
export async function keepLogs({ orders, machines, kubectl }: Landscape): Promise<void> {
  const folder = logFolder();
  if (folder === undefined) return;
  await mkdir(folder, { recursive: true });
  const save = (name: string, text: string): Promise<void> =>
    writeFile(join(folder, `${orders.name}-${name}`), text);
  for (const unit of [agentUnit, 'kubelet', 'containerd']) {
    for (const [name, machine] of machines) {
      await save(
        `${name}-${unit}.log`,
        await machine.run('journalctl', '--merge', '--output=cat', `--unit=${unit}`).catch(String),
      );
    }
  }
  await save(
    'objects.yaml',
    await kubectl('get', 'nodes,pods,machines,csr', '--all-namespaces', '--output=yaml').catch(
      String,
    ),
  );
}
