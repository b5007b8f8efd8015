import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { describe, expect, it } from '@jest/globals';
import { nodes } from './cordon-labeller.js';

describe('typical use', () => {
  it('the program works, and ends in order on SIGTERM', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'kube-runtime-'));
    const cluster = await startTestCluster();
    await writeFile(join(folder, 'config'), cluster.kubeconfig());
    process.env['KUBECONFIG'] = join(folder, 'config');
    const exited = new Promise<unknown>((resolve) => {
      process.exit = resolve as typeof process.exit;
    });

    cluster.store.put(nodes, {
      metadata: { name: 'worker-1' },
      spec: { unschedulable: true },
    } as object);
    const written = new Promise<object | undefined>((resolve) =>
      cluster.onWrite(({ after }) => resolve(after)),
    );
    await import('./main.js');
    expect(await written).toMatchObject({
      metadata: { labels: { 'example.org/cordoned': 'true' } },
    });

    process.emit('SIGTERM');
    expect(await exited).toBe(0);
    await cluster.stop();
    await rm(folder, { recursive: true });
  });
});
