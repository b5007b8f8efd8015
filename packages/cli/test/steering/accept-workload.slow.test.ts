// A stop outlives its workload and its node, so `explain` and `set-aside` have only the record to
// work from.
import { marks, type Node, resources } from '@gardener-inplace/api';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import { describeNodesLease, templateHashOf } from '@gardener-inplace/rollout/internal';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { namespace, poolFixture } from '../landscape/pools.js';
import { plainNode, plainPool, startPlainCluster } from '../plain-pools/plain-cluster.js';
import type { Outcome } from '../run-command.js';

const seenAt = '2026-11-30T11:30:00Z';
const shop = {
  kind: 'Deployment',
  name: 'apps/shop',
  lastingName: 'apps/shop-6d4b9c7f8',
  witness: 'shop',
  trouble: 'fails',
  nodes: ['gpu-9'],
  seen: 'pod apps/shop-6d4b9c7f8-x2v is crash-looping',
  seenAt,
  stands: true,
  unattendedSince: seenAt,
};
const progress = {
  running: [],
  lastWave: [],
  durations: [],
  canaries: [],
  workloads: [],
  failedWorkloads: [shop],
};
const nodesRecord = (target: string): string =>
  JSON.stringify({ version: 1, templateHash: target, selected: {}, progress });

const candidate = (labels: Readonly<Record<string, string>>): Node => ({
  kind: 'Node',
  metadata: { name: 'gpu-1', labels: { ...labels, [marks.candidate]: 'true' } },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
});

function startWithMachines(): Promise<Landscape> {
  const { deployment, ...pool } = poolFixture('gpu', 'Auto', 1);
  const annotations = {
    [marks.poolRecord]: JSON.stringify({
      templateHash: templateHashOf(deployment),
      selected: {},
      progress,
    }),
  };
  return startLandscape([
    { ...pool, deployment: { ...deployment, metadata: { ...deployment.metadata, annotations } } },
  ]);
}

async function startWithConductor(): Promise<Landscape> {
  const started = await startPlainCluster([candidate({ [marks.pool]: 'gpu' })]);
  const record = {
    version: 1,
    startedAt: seenAt,
    maxUnavailable: 1,
    slots: [],
    finished: [],
    finishedCount: 0,
  };
  const annotations = {
    'inplace.gardener.cloud/conductor-record': JSON.stringify({
      ...record,
      progress: JSON.stringify(progress),
    }),
  };
  started.cluster.store.put(resources.leases, {
    metadata: { ...conductorLease('gpu'), annotations },
  });
  return started;
}

function startWithInPlacePool(): Promise<Landscape> {
  const pool = plainPool('gpu');
  const node = plainNode('gpu-1', pool, 'outdated');
  const record = nodesRecord(`${assignmentOf(node, [pool]).revision}:1`);
  return startPlainCluster([{ ...pool, status: { ...pool.status, record } }, node]);
}

async function startWithNodeRollout(): Promise<Landscape> {
  const labels = { pool: 'gpu' };
  const node = candidate(labels);
  const started = await startPlainCluster([node]);
  const pool = {
    labels,
    nodes: [node],
    target: 'v2',
    policy: {},
    options: {},
    steering: {},
    refusals: new Map(),
  };
  const described = describeNodesLease(undefined, pool);
  const annotations = {
    ...described?.annotations,
    'inplace.gardener.cloud/nodes-record': nodesRecord('v2'),
  };
  started.cluster.store.put(resources.leases, {
    metadata: { namespace, name: 'gpu', ...described, annotations },
  });
  return started;
}

const stopMessage = `Deployment apps/shop failed at ${seenAt}`;
const accept = 'set-aside apps/shop --because accepted';
const printed = (line: string): Outcome => ({
  code: 0,
  stdout: `workload apps/shop ${line}\n`,
  stderr: '',
});

let landscape: Landscape;

const run = (line: string): Promise<Outcome> => landscape.inplace(...line.split(' '));

async function explain(): Promise<string> {
  const { code, stdout } = await run('explain gpu');
  expect(code).toBe(0);
  return stdout;
}

afterEach(() => landscape.stop());

describe.each([
  ['a pool with Machines', startWithMachines],
  ["a conductor's pool", startWithConductor],
  ['an InPlacePool', startWithInPlacePool],
  ['a pool under runNodeRollout', startWithNodeRollout],
])('in %s, a stop caused by a workload that no longer exists', (_, start) => {
  beforeEach(async () => {
    landscape = await start();
  });

  it('ends with the command that explain prints, and returns with --undo', async () => {
    const before = await explain();
    expect(before).toContain(stopMessage);
    const [, command = ''] = /run kubectl inplace (set-aside .+)/.exec(before) ?? [];

    expect(await run(command)).toEqual(printed('set aside as accepted'));
    const after = await explain();
    expect(after).toContain('set-aside apps/shop --undo');
    expect(after).not.toMatch(/PODS_NOT_STARTING|needs manual action/);
    expect(await run(command)).toEqual(printed('unchanged'));

    expect(await run('set-aside apps/shop --undo')).toEqual(printed('counts again'));
    expect(await explain()).toBe(before);
    expect(await run('set-aside apps/shop --undo')).toEqual(printed('unchanged'));
  });

  it('stays active after bad input and dry runs', async () => {
    const cases = [
      ['set-aside apps/shpo --because accepted', 1, '(NODE_UNKNOWN)'],
      ['set-aside deployment/shop --because accepted', 1, '(NODE_UNKNOWN)'],
      ['set-aside shop --because accepted', 1, '(NODE_UNKNOWN)'],
      ['set-aside apps/shop --because gone', 1, '(NOT_A_NODE)'],
      ['set-aside apps/shop --because repair', 1, '(NOT_A_NODE)'],
      ['set-aside apps/shop', 1, '--because is required'],
      [`${accept} --undo`, 1, '--undo cannot be combined'],
      [`${accept} --pool cpu`, 1, 'error: '],
      [`${accept} --dry-run=client`, 0, 'set aside as accepted (dry run)'],
      [`${accept} --dry-run=server`, 0, 'set aside as accepted (server dry run)'],
    ] as const;
    const stored = landscape.cluster.save();
    for (const [line, code, text] of cases) {
      const { stdout, stderr, ...outcome } = await run(line);
      expect([line, outcome.code, stdout + stderr]).toEqual([
        line,
        code,
        expect.stringContaining(text),
      ]);
    }
    expect(landscape.cluster.save()).toBe(stored);
    expect(await explain()).toContain(stopMessage);
  });
});
