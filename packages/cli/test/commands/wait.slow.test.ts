import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { planInPlacePool } from '@gardener-inplace/rollout/nodes';
import { afterEach, expect, it } from '@jest/globals';
import { candidate, gpuNode } from '../conductor/shoot-cluster.js';
import type { Landscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import {
  failedNode,
  plainNode,
  plainPool,
  refuse,
  startPlainCluster,
} from '../plain-pools/plain-cluster.js';

let landscape: Landscape;
afterEach(() => landscape.stop());

const workers = plainPool('workers');
const unseen = { ...workers, status: { observedGeneration: 0 } };
const gpu = (...facts: Parameters<typeof gpuNode>): Node => ({
  ...gpuNode(...facts),
  kind: 'Node',
});
const failed = { ...candidate, [marks.selected]: 'true', [marks.updateResult]: 'failed' };

it.each<[string, readonly (InPlacePool | Node)[], string | undefined]>([
  ['an InPlacePool that is complete', [workers, plainNode('w1', workers, 'up-to-date')], undefined],
  ['an InPlacePool with work', [workers, plainNode('w1', workers, 'outdated')], 'TIMED_OUT'],
  ['an InPlacePool whose agent has not answered', [workers, plainNode('w1', workers)], 'TIMED_OUT'],
  ['an InPlacePool with a failed node', [workers, failedNode('w1', workers)], 'FAILED'],
  [
    'an invalid InPlacePool',
    [plainPool('workers', { reboot: 'Never' }), plainNode('w1', workers)],
    'POOL_INVALID',
  ],
  [
    'a change that no controller has seen',
    [unseen, plainNode('w1', workers, 'up-to-date')],
    'TIMED_OUT',
  ],
  ['such a change after a failure', [unseen, failedNode('w1', workers)], 'TIMED_OUT'],
  ["a Shoot's pool that is complete", [gpu('a', {}, 'UpdateSuccessful')], undefined],
  ["a Shoot's pool with a candidate", [gpu('a', candidate)], 'TIMED_OUT'],
  ["a Shoot's pool with a failed node", [gpu('a', failed, 'UpdateFailed')], 'FAILED'],
  [
    'one failed pool beside one with work',
    [gpu('a', candidate), workers, failedNode('w1', workers)],
    'FAILED',
  ],
  ['no pool', [], 'STATE_UNKNOWN'],
])('status --wait for %s ends with %p', async (_, objects, problem) => {
  landscape = await startPlainCluster(objects);
  const { code, stderr } = await landscape.inplace('status', '--wait', '--timeout', '1ms');
  expect([code, /^error: .*\((\w+)\)$/m.exec(stderr)?.[1]]).toEqual([
    problem === undefined ? 0 : 1,
    problem,
  ]);
  expect((await landscape.inplace('status')).code).toBe(0);
});

it.each<[string, string, readonly (InPlacePool | Node)[], number]>([
  ['outdated', 'workers', [workers, plainNode('a', workers, 'outdated')], 3],
  ['failed', 'workers', [workers, failedNode('a', workers)], 3],
  ['up to date', 'workers', [workers, plainNode('a', workers, 'up-to-date')], 0],
  ['a candidate', 'gpu', [gpu('a', candidate)], 3],
])('a node that is set aside and %s in pool %s', async (_, pool, objects, exitCode) => {
  landscape = await startPlainCluster(objects);
  expect((await landscape.inplace('set-aside', 'a', '--because', 'repair')).code).toBe(0);

  const { code, stderr } = await landscape.inplace('status', pool, '--wait', '--timeout', '1ms');
  const isNamed = stderr.includes('Only nodes that are set aside are left: a.');
  expect([code, isNamed]).toEqual([exitCode, exitCode === 3]);
});

it('waits for a pool with machines', async () => {
  landscape = await startPlainCluster([], [poolFixture('gpu', 'Auto', 1)]);
  const outcome = await landscape.inplace('status', '--wait', 'gpu', '--timeout=1ms', '-o', 'json');
  expect([outcome.code, outcome.stderr]).toEqual([
    1,
    expect.stringContaining('timed out waiting for pool gpu'),
  ]);
  expect(JSON.parse(outcome.stdout)).toMatchObject({
    pools: [{ pool: 'gpu', report: { isComplete: false } }],
  });
});

it.each(['pods', 'leases'])(
  'does not call a pool complete if its %s may not be read',
  async (resource) => {
    landscape = await startPlainCluster([gpu('a', {}, 'UpdateSuccessful')]);
    refuse(landscape, resource, 403);
    expect(await landscape.inplace('status', '--wait')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('(STATE_UNKNOWN)'),
    });
  },
);

it.each([
  ['Manual', 1],
  ['Auto', 0],
] as const)(
  'status --wait for an updated %s pool with machines ends with %i if Leases may not be read',
  async (orchestration, code) => {
    const pool = poolFixture('gpu', orchestration, 1);
    const deployment = {
      ...pool.deployment,
      spec: { ...pool.deployment.spec, template: pool.oldSet.spec.template! },
    };
    const nodes = pool.nodes.map((node) => ({
      ...node,
      metadata: { ...node.metadata, labels: {} },
    }));
    landscape = await startPlainCluster([], [{ ...pool, deployment, nodes }]);
    expect((await landscape.inplace('status', '--wait', '--timeout=1ms')).code).toBe(0);
    refuse(landscape, 'leases', 403);
    const { stderr, ...outcome } = await landscape.inplace('status', '--wait', '--timeout=1ms');
    expect([outcome.code, stderr.includes('the Lease of roll')]).toEqual([code, code === 1]);
  },
);

it('outlasts an outage, and ends when the last node is updated', async () => {
  landscape = await startPlainCluster([workers, plainNode('w1', workers, 'outdated')]);
  const lines: string[] = [];
  const write = (line: string): void => {
    if (lines.push(line) > 1) {
      return landscape.changeNode('w1', () => plainNode('w1', workers, 'up-to-date'));
    }
    landscape.cluster.faults.add({
      match: { resource: 'nodes' },
      times: 1,
      effect: { type: 'error', code: 500 },
    });
  };
  const { code, stdout } = await landscape.inplaceWith({ stderr: { write } }, 'status', '--wait');
  expect([code, stdout, lines]).toEqual([
    0,
    expect.stringContaining('Complete'),
    [
      expect.stringContaining('waiting for pool workers'),
      expect.stringContaining('waiting for the API server'),
    ],
  ]);
});

it.each([
  ['10:00', 'Blocked', 'FOREIGN_CORDON'],
  ['11:30', 'Waiting', 'TIMED_OUT'],
])(
  'a pool that has waited for a cordoned node since %s is %s at noon',
  async (since, state, problem) => {
    const node = { ...plainNode('w1', workers, 'outdated'), spec: { unschedulable: true } };
    const snapshot = {
      pool: workers,
      pools: [workers],
      nodes: [node],
      pods: [],
      budgets: [],
      review: { errors: [], refusals: {} },
    };
    const { status } = planInPlacePool(snapshot, `2026-11-30T${since}:00Z`);
    landscape = await startPlainCluster([{ ...workers, status }, node]);
    const { stdout, stderr } = await landscape.inplace('status', '--wait', '--timeout', '1ms');
    expect([stdout, stderr]).toEqual([
      expect.stringContaining(` ${state}\n`),
      expect.stringContaining(`(${problem})`),
    ]);
    expect(stdout.includes('pool workers needs manual action (FOREIGN_CORDON)')).toBe(
      state === 'Blocked',
    );
    const explained = (await landscape.inplace('explain', 'workers')).stdout;
    expect(explained.includes('needs manual action')).toBe(state === 'Blocked');
  },
);

it.each(['--wait -f x.yaml', '--wait --watch', '--timeout 1m', '--wait --timeout soon'])(
  'refuses status %s',
  async (words) => {
    landscape = await startPlainCluster([]);
    expect(await landscape.inplace('status', ...words.split(' '))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('(USAGE)'),
    });
  },
);
