import { resources } from '@gardener-inplace/api';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';

let landscape: Landscape;

beforeAll(async () => {
  landscape = await startLandscape([
    poolFixture('auto', 'Auto', 3),
    poolFixture('hand', 'Manual', 1),
  ]);
});

afterAll(() => landscape.stop());

describe('explain', () => {
  it('tells why a node waits and what could happen to it', async () => {
    const { code, stdout, stderr } = await landscape.inplace('explain', 'hand-1', '-o', 'wide');
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const all = stdout.split('\n');
    expect(all.slice(0, 4)).toEqual([
      'node/hand-1 of pool hand: Candidate',
      '  MANUAL: waiting to be selected; run kubectl inplace select hand-1 -n shoot--dev--demo',
      '  machine: machine-hand-1, outdated',
      '  possible transitions:',
    ]);
    expect(all).toContain(
      '    user-selected by user: Selected; in a manual pool a user chooses the node',
    );
  });

  it('shows the state of a pool and what is decided now', async () => {
    const { stdout } = await landscape.inplace('explain', 'auto');
    expect(stdout.split('\n').slice(0, 5)).toEqual([
      'pool auto (Auto): 0 of 3 nodes updated, 0 failed',
      '  limit: 1 (maxUnavailable 1, surge 0); unavailable: 0',
      '  NOTHING_TO_SELECT: auto-1, auto-2, auto-3: no node can be selected now; if this lasts, check that the controller is running',
      '  next steps:',
      '    start MachineDeployment/auto-z1: the template changed',
    ]);
  });

  it('warns of a budget that comes to nothing', async () => {
    const policy = JSON.stringify({ policy: { maxUnavailable: '10%' } });
    const { stdout } = await landscape.inplaceWith(
      { stdin: policy },
      'explain',
      'auto',
      '--policy',
      '-',
    );
    expect(stdout).toContain(
      '  warning: maxUnavailable and maxSurge both resolve to 0, so one node is updated at a time (BUDGET_RAISED); ',
    );
  });

  it('lists the pods that others still move away from a node', async () => {
    const { cluster } = landscape;
    const annotations = { 'descheduler.alpha.kubernetes.io/eviction-in-progress': 'kubevirt' };
    const metadata = { name: 'vm', namespace: 'default', annotations };
    cluster.store.put(resources.pods, { metadata, spec: { nodeName: 'hand-1', containers: [] } });
    const { stdout } = await landscape.inplace('explain', 'hand-1');
    cluster.store.remove(resources.pods, metadata);
    expect(stdout).toContain('  still being moved by their own controllers: default/vm\n');
  });

  it('knows nothing of other nodes', async () => {
    expect((await landscape.inplace('explain', 'elsewhere')).stderr).toContain(
      'no in-place pool or node has this name (NODE_UNKNOWN)',
    );
    expect((await landscape.inplace('explain')).stderr).toContain(
      'specify exactly one node or pool (USAGE)',
    );
  });
});

describe('plan', () => {
  it('shows what the controller would decide now', async () => {
    const [titles, first] = (await landscape.inplace('plan', 'auto')).stdout.split('\n');
    expect([titles, first]).toEqual([
      'POOL   DECISION   OBJECT                      WRITES   WHY',
      'auto   start      MachineDeployment/auto-z1   2        the template changed',
    ]);
    expect((await landscape.inplace('plan', 'auto', '-o', 'wide')).stdout).toContain(
      'patch machinesets/auto-z1-old, create machinesets/auto-z1-',
    );
  });

  it('writes nothing', async () => {
    const before = landscape.cluster.store.resourceVersion;
    await landscape.inplace('plan', '-o', 'wide');
    await landscape.inplace('simulate');
    expect(landscape.cluster.store.resourceVersion).toBe(before);
  });
});
