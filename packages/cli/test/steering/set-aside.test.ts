import { resources } from '@gardener-inplace/api';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';

const key = 'inplace.gardener.cloud/set-aside';
const annotations = { [key]: '{"gpu-1":{"as":"repair","at":"2026-11-30T11:00:00Z"}}' };

let landscape: Landscape;

beforeEach(async () => {
  const { deployment, ...pool } = poolFixture('gpu', 'Manual', 1);
  landscape = await startLandscape([
    { ...pool, deployment: { ...deployment, metadata: { ...deployment.metadata, annotations } } },
  ]);
  landscape.cluster.store.put(resources.leases, {
    metadata: { ...conductorLease('gpu'), annotations },
  });
});
afterEach(() => landscape.stop());

it.each([
  ['--because gone', 'set aside as gone', '"gone"'],
  ['--undo', 'counts again', '{}'],
  ['--undo --dry-run=server', 'counts again (server dry run)', '"repair"'],
])(
  'set-aside %s reaches both the conductor and the controller of a manual pool',
  async (flags, result, stored) => {
    expect(await landscape.inplace('set-aside', 'gpu-1', ...flags.split(' '))).toEqual({
      code: 0,
      stdout: `node/gpu-1 ${result}\n`,
      stderr: '',
    });
    const holders = [resources.leases, resources.machineDeployments].flatMap((resource) =>
      landscape.cluster.store.list(resource),
    );
    expect(holders.map(({ metadata }) => metadata?.annotations?.[key])).toEqual([
      expect.stringContaining(stored),
      expect.stringContaining(stored),
    ]);
  },
);
