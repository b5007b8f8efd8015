import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import {
  explain,
  planConductor,
  planPool,
  poolSnapshots,
  type PoolSnapshot,
} from '../../src/index.js';
import { budget, candidate, pod, selected } from '../support/builders.js';
import { explainers, labelledPool, objectsOf } from '../support/explainers.js';
import { askedUntil, drive } from '../support/pool-driver.js';

const now = '2026-12-01T12:00:00Z';
const before = '2026-12-01T11:55:00Z';
const ready = { type: 'Ready', status: 'True' };
const silent = {
  type: 'Ready',
  status: 'Unknown',
  reason: 'NodeStatusUnknown',
  lastTransitionTime: before,
};
const down = { status: { conditions: [silent] } };
const inStep = (reason: string) => ({
  metadata: { labels: selected },
  spec: { unschedulable: true },
  status: {
    conditions: [
      ready,
      { type: 'InPlaceUpdate', status: 'True', reason, lastTransitionTime: before },
    ],
  },
});

const claimed = (reason: string) =>
  mergePatch(inStep(reason), {
    metadata: {
      annotations: {
        [marks.target]: 'v2',
        [marks.selectedSince]: before,
        [marks.readySince]: before,
      },
    },
  }) as object;

/** Two candidates, of which `node-01` is patched. */
function poolWith(patch: object, more: Partial<PoolSnapshot> = {}): PoolSnapshot {
  const pool = labelledPool({ nodes: 2 });
  const nodes = pool.nodes.map(
    (node) => mergePatch(node, { metadata: { labels: candidate } }) as Node,
  );
  return {
    ...pool,
    ...more,
    nodes: [mergePatch(nodes[0], patch) as Node, nodes[1]!, ...(more.nodes ?? [])],
  };
}

const other = (name: string, more: Node): Node => ({
  metadata: { name },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
  ...more,
});
const withUUID = (systemUUID: string): Node => ({ status: { nodeInfo: { systemUUID } } });
const unready = (more: Pod['status'] = {}): Pod => ({
  status: { conditions: [{ type: 'Ready', status: 'False' }], ...more },
});

describe.each(Object.entries(explainers))('%s', (name, explainer) => {
  const blockerOf = (pool: PoolSnapshot) => explainer(pool, {}, now)['node-01'];

  it.each<[string, object, string]>([
    [
      'since when a node is not ready',
      down,
      `condition Ready of node-01 has been Unknown since ${before} (NodeStatusUnknown)`,
    ],
    [
      'which condition is bad, and why',
      {
        spec: { unschedulable: true },
        status: {
          conditions: [
            ready,
            { type: 'KernelDeadlock', status: 'True', reason: 'Hung', message: 'task\nblocked' },
          ],
        },
      },
      'condition KernelDeadlock of node-01 is True (Hung: task blocked)',
    ],
    [
      'who cordoned a node, by its managed fields',
      {
        metadata: {
          managedFields: [
            null,
            { manager: 'kubelet' },
            { manager: 'kured', fieldsV1: { 'f:spec': { 'f:unschedulable': {} } } },
          ],
        },
        spec: {
          unschedulable: true,
          taints: [
            { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule', timeAdded: before },
          ],
        },
      },
      `node-01 was cordoned by kured at ${before}`,
    ],
    [
      'who cordoned a node, by its annotation',
      { metadata: { annotations: { [marks.cordonOwner]: 'blue' } }, spec: { unschedulable: true } },
      'node-01 was cordoned by blue',
    ],
  ])('says %s, once', (_, patch, fact) => {
    const { cause = '', detail = '' } = blockerOf(poolWith(patch)) ?? {};
    expect([cause.split(fact).length, detail.split(fact).length]).toEqual([2, 2]);
  });

  it('names only Ready of a node whose kubelet is silent', () => {
    const conditions = [{ ...silent, type: 'DiskPressure' }, silent];
    expect(blockerOf(poolWith({ status: { conditions } }))?.cause).not.toContain('DiskPressure');
  });

  it.each<[string, object, readonly Node[], string | undefined]>([
    [
      'a provider ID',
      { spec: { providerID: 'p' } },
      [other('new', { spec: { providerID: 'p' } })],
      'node new has the same provider ID',
    ],
    [
      'a system UUID',
      withUUID('AB'),
      [other('new', withUUID('ab'))],
      'node new has the same system UUID',
    ],
    [
      'the system UUID of many clones',
      withUUID('ab'),
      [other('a', withUUID('ab')), other('b', withUUID('ab'))],
      undefined,
    ],
    [
      'the system UUID of another machine',
      { ...withUUID('ab'), spec: { providerID: 'p' } },
      [other('new', { ...withUUID('ab'), spec: { providerID: 'q' } })],
      undefined,
    ],
  ])('tells a renamed machine from %s', (_, patch, nodes, fact) => {
    const { cause } = blockerOf(poolWith(mergePatch(down, patch) as object, { nodes })) ?? {};
    expect(/node \w+ has the same \w+ \w+/.exec(cause ?? '')?.[0]).toBe(fact);
  });

  const usedUp = {
    ...budget(1, 0),
    status: { ...budget(1, 0).status, expectedPods: 4, desiredHealthy: 3 },
  };

  if (name !== 'planConductor') {
    it('says which pods a budget lacks', () => {
      const crashing = pod(
        'node-02',
        unready({
          containerStatuses: [{ state: { waiting: { reason: 'CrashLoopBackOff' } } }] as never,
        }),
      );
      const pods = [pod('node-01'), crashing, pod('', { status: { phase: 'Pending' } })];
      const pool = poolWith(claimed('SelectedForUpdate'), { pods, budgets: [usedUp] });
      expect(blockerOf(pool)?.cause).toContain(
        'budget shop/web has 1 of 4 pods healthy, and lacks shop/web- (not scheduled), shop/web-node-02 (CrashLoopBackOff on node-02) and 1 pod that was not found',
      );
    });
  }

  if (name !== 'explain under machine-controller-manager') {
    it('says that an unready pod uses up its own budget', () => {
      const pool = poolWith({}, { pods: [pod('node-01', unready())], budgets: [usedUp] });
      expect(blockerOf(pool)?.help).toMatch(
        /^the pod itself is not ready.*unhealthyPodEvictionPolicy/,
      );
    });
  }

  if (name !== 'planConductor') {
    it.each([
      ['an update', 'ReadyForUpdate', '2026-12-01T12:25:00Z'],
      ['a drain', 'SelectedForUpdate', '2026-12-01T12:55:00Z'],
    ])('gives the deadline of %s', (_, reason, until) => {
      const pool = askedUntil(poolWith(claimed(reason), { pods: [pod('node-01')] }), now);
      const policy = { updateTimeout: '30m', drainTimeout: '1h' };
      expect(explainer(pool, policy, now)['node-01']?.until).toBe(until);
      expect(explainer(pool, policy, '2026-12-02T12:00:00Z')['node-01']?.until).toBeUndefined();
    });
  }
});

describe('with Machines', () => {
  const renamed = other('new', { spec: { providerID: 'p' } });

  it('names the condition that keeps an updated node from returning', () => {
    const pool = drive(labelledPool({ nodes: 2 }));
    pool.settle();
    pool.report('node-01', 'successful');
    const conditions = pool.world.snapshot().nodes[0]?.status?.conditions ?? [];
    pool.patchNode('node-01', {
      status: {
        conditions: [
          ...conditions,
          { type: 'DiskPressure', status: 'True', lastTransitionTime: before },
        ],
      },
    });
    expect(explain(pool.world.snapshot(), {}, pool.now()).nodes[0]?.detail).toContain(
      `DiskPressure of node-01 has been True since ${before}`,
    );
  });

  it.each([
    ['an unready pod', unready(), {}, /unhealthyPodEvictionPolicy/],
    [
      'a budget that cannot be computed',
      {},
      { conditions: [{ type: 'DisruptionAllowed', status: 'False', reason: 'SyncFailed' }] },
      /cannot compute it/,
    ],
  ] as const)('does not blame a running update for %s', (_, state, status, sentence) => {
    const budgets = [{ ...budget(0, 0), status: { ...budget(0, 0).status, ...status } }];
    const pool = drive({ ...labelledPool({ nodes: 2 }), pods: [pod('node-01', state)], budgets });
    pool.settle();
    const [waiting, running] = explain(pool.world.snapshot(), {}, pool.now()).nodes;
    expect([waiting?.waitsFor, running?.waitsFor]).toEqual(['BUDGET_IN_USE', 'AGENT']);
    expect(waiting?.detail).toMatch(sentence);
  });

  it('finds a renamed node that lacks the label of the pool, and plans nothing for it', () => {
    const pool = poolWith({ ...down, spec: { providerID: 'p' } });
    const [alone, both] = [[], [renamed]].map(
      (more) => poolSnapshots({ ...pool, nodes: [...pool.nodes, ...more] })[0]!.snapshot,
    );
    expect(explain(both!, {}, now).nodes[0]?.detail).toContain('node new has the same provider ID');
    expect(planPool(both!, {}, now)).toEqual(planPool(alone!, {}, now));
  });

  it('says what the Machine knows about a node that is missing', () => {
    const pool = labelledPool({ nodes: 1 });
    const patch = {
      spec: { providerID: 'p' },
      status: { lastOperation: { state: 'Failed', description: 'quota exceeded' } },
    };
    const machines = pool.machines.map((machine) => mergePatch(machine, patch) as typeof machine);
    const { snapshot } = poolSnapshots({ ...pool, machines, nodes: [renamed] })[0]!;
    expect(explain(snapshot, {}, now).nodes[0]?.detail).toMatch(
      /its Machine reports: quota exceeded; node new has the same provider ID/,
    );
  });
});

it("a conductor's plan shows what the agent of an updating node reports", () => {
  const annotations = {
    [marks.agentProblems]: JSON.stringify([{ code: 'DISK_FULL', detail: 'no space left' }]),
  };
  const pool = poolWith(
    mergePatch(inStep('ReadyForUpdate'), { metadata: { annotations } }) as object,
  );
  const { nodes } = planConductor({ ...objectsOf(pool), pool: 'gpu', lease: undefined }, {}, now);
  expect(nodes[0]).toMatchObject({ state: 'updating', detail: 'its agent reports: no space left' });
});

it('looks at a pod no more often if many budgets of its namespace lack pods', () => {
  const looksAtOnePod = (count: number): number => {
    const pool = labelledPool({ nodes: count });
    const nodes = pool.nodes.map(
      (node) => mergePatch(node, { metadata: { labels: candidate } }) as Node,
    );
    const names = nodes.map(({ metadata }) => metadata!.name!);
    const pods = names.map((name) => pod(name, { metadata: { labels: { app: name } } }));
    const budgets = names.map((app) => ({
      ...budget(1, 0, app),
      spec: { selector: { matchLabels: { app } } },
    }));
    let looks = 0;
    const unrelatedPod = Object.defineProperty(pod('elsewhere'), 'status', {
      get: () => {
        looks += 1;
        return { phase: 'Running' };
      },
    });
    const plan = explain({ ...pool, nodes, pods: [...pods, unrelatedPod], budgets }, {}, now);
    expect(plan.nodes.at(-1)?.blocker.cause).toContain('and lacks');
    return looks;
  };
  expect(looksAtOnePod(20)).toBe(looksAtOnePod(2));
});
