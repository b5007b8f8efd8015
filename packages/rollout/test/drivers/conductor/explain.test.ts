import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { explainNodePool, nodePools, type PoolPolicy } from '../../../src/index.js';
import { budget, candidate, node, pod, selected } from '../../support/builders.js';
import { at, ManualPool } from '../../support/manual-pool.js';

interface Pool {
  readonly nodes: readonly Node[];
  readonly pods?: readonly Pod[];
  readonly budgets?: readonly PodDisruptionBudget[];
  readonly policy?: PoolPolicy;
}

interface Row extends Pool {
  readonly title: string;
  readonly expected: object;
}

/** Ten minutes after the builders' `since`. */
const now = '2026-12-01T12:10:00Z';

function explainPool({ nodes, pods = [], budgets = [], policy }: Pool) {
  return explainNodePool(nodePools({ nodes, pods, budgets })[0]!, { now, policy });
}

describe('the reason of a node', () => {
  const draining = node('a', { labels: selected, reason: 'SelectedForUpdate' });
  const awaitingAgent = node('a', { labels: selected, reason: 'ReadyForUpdate' });
  const blockedPod = { pods: [pod('a')], budgets: [budget(2, 0)] };

  it.each<Row>([
    {
      title: 'names the first of the pods that have yet to leave',
      nodes: [draining],
      pods: [pod('a'), pod('a', { metadata: { name: 'web-z' } })],
      expected: {
        waitsFor: 'PODS_LEAVING',
        detail: 'waiting for pod shop/web-a and 1 more to leave; no action needed',
      },
    },
    {
      title: 'is the next step once the drain has ended',
      nodes: [node('a', { labels: selected, reason: 'DrainSuccessful' })],
      expected: { waitsFor: 'READY' },
    },
    {
      title: "is the agent's timeout once the policy's has passed",
      nodes: [awaitingAgent],
      policy: { updateTimeout: '9m' },
      expected: { waitsFor: 'AGENT', detail: expect.stringContaining('in time'), isTimedOut: true },
    },
    {
      title: 'is no timeout at the very end of that time',
      nodes: [awaitingAgent],
      policy: { updateTimeout: '10m' },
      expected: { waitsFor: 'AGENT', detail: expect.not.stringContaining('in time') },
    },
    {
      title: 'warns of the next drain outside a rollout',
      nodes: [node('a')],
      ...blockedPod,
      expected: { detail: expect.stringContaining('the next update may stall') },
    },
    {
      title: 'does not warn of the next drain during a rollout',
      nodes: [node('a'), node('b', { labels: candidate })],
      ...blockedPod,
      expected: { waitsFor: 'IDLE', isUpdated: true },
    },
    {
      title: 'is that it is outdated if it has the taint of an old MachineSet',
      nodes: [node('a', { reason: 'UpdateSuccessful', taint: marks.preferNoSchedule })],
      expected: { waitsFor: 'START', isUpdated: false },
    },
    {
      title: 'does not call it updated if the pool never had an in-place update',
      nodes: [node('a')],
      expected: { waitsFor: 'IDLE', isUpdated: false },
    },
  ])('$title', (row) => {
    expect(explainPool(row).nodes[0]).toMatchObject(row.expected);
  });
});

describe('the counts of a report', () => {
  it.each<Row>([
    {
      title: 'include a cordoned node as unavailable only',
      nodes: [node('a', { cordoned: true })],
      expected: { failed: 0, away: 1 },
    },
    {
      title: 'include a node whose agent has reported a failure as failed',
      nodes: [node('a', { labels: selected, reason: 'UpdateFailed' })],
      expected: { failed: 1, away: 1 },
    },
  ])('$title', (row) => {
    expect(explainPool(row)).toMatchObject(row.expected);
  });

  it('include an overdue node as failed', () => {
    const pool = new ManualPool({ a: { candidate: true } });
    pool.run();
    const { nodes, lease } = pool.set('a', { candidate: true, selected: true }).snapshot();

    const report = explainNodePool(nodePools({ nodes })[0]!, { lease, now: at(24 * 60) });

    expect(report).toMatchObject({ failed: 1, nodes: [{ waitsFor: 'OVERDUE' }] });
  });
});

/** A node with this kubelet, whose update condition got its reason at this hour of the day. */
function nodeWith(name: string, kubeletVersion: string, reason?: string, hour = 10): Node {
  const labels = reason === 'CandidateForUpdate' ? candidate : {};
  const lastTransitionTime = new Date(Date.UTC(2026, 11, 1, hour)).toISOString();
  const update = { type: 'InPlaceUpdate', status: 'True', lastTransitionTime } as const;
  const conditions = reason === undefined ? [] : [{ ...update, reason }];
  return { ...node(name, { labels }), status: { nodeInfo: { kubeletVersion }, conditions } };
}

describe("a pool's target version", () => {
  const waiting = nodeWith('a', '1.31.0', 'CandidateForUpdate');

  it.each([
    {
      title: 'is that of a node that was updated in this rollout',
      others: [nodeWith('b', '1.30.0', 'UpdateSuccessful', 11)],
      expected: '1.30.0',
    },
    {
      title: 'is that of a node without marks that is ahead of the waiting ones',
      others: [nodeWith('b', '1.32.0')],
      expected: '1.32.0',
    },
    {
      title: 'is not that of a node without marks that is behind them',
      others: [nodeWith('b', '1.30.0')],
      expected: undefined,
    },
    {
      title: 'is not that of an earlier rollout from which a candidate is left',
      others: [
        nodeWith('b', '1.30.0', 'UpdateSuccessful', 9),
        nodeWith('c', '1.29.0', 'CandidateForUpdate', 8),
      ],
      expected: undefined,
    },
  ])('$title', ({ others, expected }) => {
    expect(explainPool({ nodes: [waiting, ...others] }).versions?.kubelet.to).toBe(expected);
  });
});
