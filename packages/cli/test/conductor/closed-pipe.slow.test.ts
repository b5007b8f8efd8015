import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { type ShootCluster, startShootCluster } from './shoot-cluster.js';

const program = fileURLToPath(new URL('../../dist/bin.js', import.meta.url));

let shoot: ShootCluster;
beforeEach(async () => {
  shoot = await startShootCluster(['a', 'b', 'c']);
});
afterEach(() => shoot.stop());

/** Runs the built program as `2>&1 | head -0` would. */
async function withoutReader(line: string): Promise<unknown> {
  const child = spawn(process.execPath, [
    program,
    ...line.split(' '),
    '--kubeconfig',
    shoot.kubeconfig,
  ]);
  child.stdout.destroy();
  child.stderr.destroy();
  const exit: readonly unknown[] = await once(child, 'exit');
  return exit[0];
}

it.each([
  ['roll gpu --yes', 130, []],
  ['select a b c --yes', 0, ['a', 'b', 'c']],
  ['drain-check gpu --fail-on disrupts', 1, []],
  ['status --watch', 0, []],
])(
  'when its reader is gone, %s exits with %i and has selected %j',
  async (line, code, selections) => {
    shoot.cluster.store.put(resources.pods, {
      metadata: { namespace: 'lab', name: 'notebook' },
      spec: { nodeName: 'c' },
    });
    shoot.onSelected = () => undefined;
    expect([await withoutReader(line), shoot.selections]).toEqual([code, selections]);
  },
);
