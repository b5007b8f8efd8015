import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Landscape } from './landscape.js';
import { agentUnit } from './pool/operating-system.js';

/** The last lines of each program's log. If E2E_LOGS names a folder, the whole logs and the cluster's objects are saved there. */
export async function collectLogs({ orders, machines, kubectl }: Landscape): Promise<readonly string[]> {
  const logs = new Map<string, string>();
  for (const unit of [agentUnit, 'kubelet', 'containerd']) {
    for (const [name, machine] of machines) {
      logs.set(`${name}-${unit}`, await machine.run('journalctl', '--merge', '--output=cat', `--unit=${unit}`).catch(String));
    }
  }
  logs.set('controller', await readFile(join(orders.folder, 'controller/log'), 'utf8'));
  const folder = process.env['E2E_LOGS'];
  if (folder) {
    await mkdir(folder, { recursive: true });
    const objects = await kubectl('get', 'nodes,pods,machines,csr', '--all-namespaces', '--output=yaml').catch(String);
    for (const [name, log] of new Map(logs).set('objects', objects)) await writeFile(join(folder, `${orders.name}-${name}.log`), log);
  }
  return [...logs].flatMap(([name, log]) =>
    log
      .trim()
      .split('\n')
      .slice(-3)
      .map((line) => `${name}: ${line.slice(0, 300)}`),
  );
}
