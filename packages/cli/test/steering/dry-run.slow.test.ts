import { resources } from '@gardener-inplace/api';
import { afterEach, describe, expect, it } from '@jest/globals';
import { commands } from '../../src/commands.js';
import { candidate, gpuNode } from '../conductor/shoot-cluster.js';
import type { Landscape } from '../landscape/landscape.js';
import {
  failedNode,
  plainNode,
  plainPool,
  refuse,
  startPlainCluster,
} from '../plain-pools/plain-cluster.js';
import { runCommand } from '../run-command.js';

const lines = [
  'roll gpu',
  'select gpu-1',
  'pause workers',
  'resume paused',
  'hold w1',
  'release w3',
  'retry w2',
  'request w4',
  'set-aside w2 --because repair',
];

it('has a case for every command with a dry run', () => {
  const names = commands.filter(({ flags }) => flags.includes('dry-run')).map(({ name }) => name);
  expect(lines.map((line) => line.split(' ')[0]).sort()).toEqual(names.sort());
});

describe.each([
  ['does not serve', 404, 'client'],
  ['does not serve', 404, 'server'],
  ['forbids', 403, 'client'],
] as const)(
  'in a cluster that %s ResourceSlices and volumes (%i), a dry run on the %s',
  (_, code, mode) => {
    let landscape: Landscape;
    afterEach(() => landscape.stop());

    it.each(lines)('shows what %s would do, and changes nothing', async (line) => {
      const workers = plainPool('workers');
      landscape = await startPlainCluster([
        workers,
        plainPool('paused', { paused: true }),
        plainNode('w1', workers, 'outdated'),
        failedNode('w2', workers),
        plainNode('w3', workers, 'outdated'),
        plainNode('w4', workers),
      ]);
      const run = (words: string) =>
        runCommand([...words.split(' '), '--kubeconfig', landscape.kubeconfig]);
      landscape.cluster.store.put(resources.nodes, gpuNode('gpu-1', candidate));
      await run('hold w3');
      for (const resource of ['resourceslices', 'persistentvolumes']) {
        refuse(landscape, resource, code);
      }
      const before = landscape.cluster.save();
      expect(await run(`${line} --dry-run=${mode}`)).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('dry run)'),
      });
      expect(landscape.cluster.save()).toBe(before);
    });
  },
);
