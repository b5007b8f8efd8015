import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { installKernel } from './hosts.js';

const usage = `usage: install-kernel VERSION

Installs a kernel on the hosts of the playground, which then ask for a reboot.
A version that ends with -broken does not boot, and the host falls back to its former kernel.
A version that ends with -crashing boots, but the application web crashes on it.`;

async function main([version = '', ...others]: readonly string[]): Promise<void> {
  if (!/^\d[\w.+-]{0,62}$/.test(version) || others.length > 0) {
    throw new Error('give one version, such as 6.12.2');
  }
  const client = await createKubeClient({ userAgent: 'playground' });
  const count = await installKernel(client, version);
  await client.close();
  if (count === 0) {
    throw new Error('this cluster has no simulated hosts; paste the export line of the playground');
  }
  console.log(`installed ${version} on ${count} hosts`);
}

await main(process.argv.slice(2)).catch((error: Error) => {
  console.error(`${error.message}\n\n${usage}`);
  process.exitCode = 1;
});
