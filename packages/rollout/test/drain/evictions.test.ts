import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  type DisruptionFacts,
  type Disruptions,
  indexDisruptions,
} from '../../src/drain/disruptions.js';
import { maximumDisruptions } from '../../src/drain/evictions.js';
import { indexPods } from '../../src/drain/pods.js';

const drainStart = '2026-12-01T12:00:00Z';
const node = (name: string): Node => ({ metadata: { name } });

/** Node `a`, with the annotation of a drain that has recorded its progress. */
function drainedNode(note: object = {}): Node {
  const annotation = JSON.stringify({ since: drainStart, at: drainStart, ...note });
  return { metadata: { name: 'a', annotations: { [marks.drain]: annotation } } };
}

const replica = (name: string, spec: Pod['spec'] = {}, metadata: Pod['metadata'] = {}): Pod => ({
  metadata: { name, namespace: 'apps', ...metadata },
  spec: { nodeName: 'a', ...spec },
});
const unready = (pod: Pod): Pod => ({
  ...pod,
  status: { conditions: [{ type: 'Ready', status: 'False' }] },
});
const twoReplicas = (spec: Pod['spec'] = {}): Pod[] => [
  replica('web-1', spec),
  replica('web-2', spec),
];
const localDisk = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
const volumeOnA = {
  spec: {
    claimRef: { namespace: 'apps', name: 'data' },
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [
          { matchFields: [{ key: 'metadata.name', operator: 'In' as const, values: ['a'] }] },
        ],
      },
    },
  },
};

/** A budget for all pods of the namespace. By default, it has four healthy pods and spares one. */
function budget({
  name = 'web',
  maxUnavailable = 1,
  expectedPods = 4,
  missing = 0,
  generation = 1,
} = {}): PodDisruptionBudget {
  return {
    metadata: { name, namespace: 'apps', generation },
    spec: { selector: {}, maxUnavailable },
    status: {
      observedGeneration: 1,
      expectedPods,
      desiredHealthy: expectedPods - maxUnavailable,
      currentHealthy: expectedPods - missing,
      disruptionsAllowed: Math.max(0, maxUnavailable - missing),
    },
  };
}

type Facts = Partial<DisruptionFacts> & { readonly pods?: readonly Pod[] };
interface Row<Expected> {
  readonly rule: string;
  readonly facts: Facts;
  readonly expected: Expected;
}

/** By default, `a` is the only node, and has two replicas. */
function cluster({ pods = twoReplicas(), ...facts }: Facts): Disruptions {
  return indexDisruptions({
    nodes: [node('a')],
    otherNodes: () => [],
    podsOn: indexPods(pods),
    budgets: [budget()],
    volumes: [volumeOnA],
    draining: [],
    override: { budgets: undefined },
    canGiveBack: true,
    ...facts,
  });
}

const twoNodes = [node('a'), node('b')];
const running = { drainSince: () => drainStart };

describe('the evictions that need the consent of a budget', () => {
  const pod = replica('web-1');
  const returned = replica(
    'web-1',
    { tolerations: [{ operator: 'Exists' }] },
    { creationTimestamp: '2026-12-01T12:05:00Z' },
  );

  it.each<Row<{ evictions: number; covered: number }>>([
    { rule: 'include a ready pod', facts: { pods: [pod] }, expected: { evictions: 1, covered: 1 } },
    {
      rule: 'exclude a pod without a budget',
      facts: { pods: [replica('db-1', {}, { namespace: 'db' })] },
      expected: { evictions: 0, covered: 0 },
    },
    {
      rule: 'exclude a terminating pod',
      facts: { pods: [replica('web-1', {}, { deletionTimestamp: drainStart })] },
      expected: { evictions: 0, covered: 0 },
    },
    {
      rule: 'exclude a pod that came back despite the cordon',
      facts: { ...running, pods: [returned] },
      expected: { evictions: 0, covered: 0 },
    },
    {
      rule: 'exclude a pod that the drain does not select',
      facts: { pods: [pod], podSelector: 'none' },
      expected: { evictions: 0, covered: 0 },
    },
    {
      rule: 'exclude a pending pod, which is still covered',
      facts: { pods: [{ ...pod, status: { phase: 'Pending' } }] },
      expected: { evictions: 0, covered: 1 },
    },
    {
      rule: 'exclude an unready pod that may leave, which is still covered',
      facts: { pods: [unready(pod)] },
      expected: { evictions: 0, covered: 1 },
    },
    {
      rule: 'include that pod if it has two budgets',
      facts: { pods: [unready(pod)], budgets: [budget(), budget({ name: 'all' })] },
      expected: { evictions: 1, covered: 2 },
    },
  ])('$rule', ({ facts, expected }) => {
    const { on, coveredOn } = cluster(facts);
    expect({
      evictions: on('a').length,
      covered: [...coveredOn('a').values()].flat().length,
    }).toEqual(expected);
  });
});

describe('the most evictions that a budget can allow', () => {
  it.each([
    {
      rule: 'do not depend on missing pods',
      options: { maxUnavailable: 2, missing: 1 },
      expected: 2,
    },
    { rule: 'are 0 if it needs all its pods', options: { maxUnavailable: 0 }, expected: 0 },
    { rule: 'are unknown if its status is stale', options: { generation: 2 }, expected: undefined },
    {
      rule: 'are unknown if it expects no pods',
      options: { expectedPods: 0 },
      expected: undefined,
    },
    {
      rule: 'are unknown if Rook will replace it',
      options: { name: 'rook-ceph-osd' },
      expected: undefined,
    },
  ])('$rule', ({ options, expected }) => {
    expect(maximumDisruptions(budget(options))).toBe(expected);
  });
});

describe('a deadlock', () => {
  const hasDeadlock = (facts: Facts): boolean => cluster(facts).on('a')[0]!.deadlock !== undefined;
  const recorded = {
    ...running,
    nodes: [drainedNode({ deadlocks: ['apps/web'] })],
    pods: [replica('web-2')],
  };

  it.each<Row<boolean>>([
    { rule: 'exists if more pods are stranded than the budget spares', facts: {}, expected: true },
    {
      rule: 'does not exist if the budget spares them all',
      facts: { budgets: [budget({ maxUnavailable: 2 })] },
      expected: false,
    },
    {
      rule: 'does not exist for a single pod',
      facts: { pods: [replica('web-1')] },
      expected: false,
    },
    {
      rule: 'does not exist if the pool has another node',
      facts: { nodes: twoNodes },
      expected: false,
    },
    {
      rule: 'does not exist if the cluster has another node',
      facts: { otherNodes: () => [node('b')] },
      expected: false,
    },
    {
      rule: 'does not exist if healthy pods show that nodes are not listed',
      facts: { otherNodes: undefined },
      expected: false,
    },
    {
      rule: 'exists if all healthy pods are on the listed nodes',
      facts: { otherNodes: undefined, budgets: [budget({ expectedPods: 2 })] },
      expected: true,
    },
    {
      rule: 'does not exist for pods that tolerate the cordon',
      facts: { pods: twoReplicas({ tolerations: [{ operator: 'Exists' }] }) },
      expected: false,
    },
    {
      rule: 'does not exist for a job beside stranded pods',
      facts: { pods: [replica('job', { restartPolicy: 'Never' }), ...twoReplicas()] },
      expected: false,
    },
    {
      rule: 'does not count a job as stranded',
      facts: { pods: [replica('web-1'), replica('web-job', { restartPolicy: 'Never' })] },
      expected: false,
    },
    {
      rule: 'does not exist for a pod that can move, beside stranded pods',
      facts: { nodes: twoNodes, pods: [replica('web-0'), ...twoReplicas(localDisk)] },
      expected: false,
    },
    {
      rule: 'is not looked for under two budgets',
      facts: { budgets: [budget(), budget({ name: 'all' })] },
      expected: false,
    },
    {
      rule: 'is not looked for under a stale budget',
      facts: { budgets: [budget({ generation: 2 })] },
      expected: false,
    },
    {
      rule: 'exists for local disks despite another node',
      facts: { nodes: twoNodes, pods: twoReplicas(localDisk) },
      expected: true,
    },
    {
      rule: 'does not exist for lack of nodes if the drain has a limit',
      facts: { hasDeletionLimit: () => true },
      expected: false,
    },
    {
      rule: 'does not arise once the drain is under way',
      facts: { ...running, nodes: [drainedNode()] },
      expected: false,
    },
    {
      rule: 'arises then for local disks, if the drain has a limit',
      facts: {
        ...running,
        nodes: [drainedNode()],
        pods: twoReplicas(localDisk),
        hasDeletionLimit: () => true,
      },
      expected: true,
    },
    {
      rule: 'arises despite the note of an earlier drain',
      facts: { nodes: [drainedNode()] },
      expected: true,
    },
    { rule: 'that the drain has recorded holds for the last pod', facts: recorded, expected: true },
    {
      rule: 'that the drain has recorded ends when a node joins',
      facts: { ...recorded, otherNodes: () => [node('b')] },
      expected: false,
    },
    {
      rule: 'that the drain has recorded does not hold for another budget',
      facts: { ...recorded, budgets: [budget({ name: 'all' })] },
      expected: false,
    },
  ])('$rule', ({ facts, expected }) => {
    expect(hasDeadlock(facts)).toBe(expected);
  });

  const impossible = { budgets: [budget({ maxUnavailable: 0, expectedPods: 1 })] };
  const ownedBy = (kind: string): Pod =>
    replica(
      'web-1',
      {},
      {
        ownerReferences: [
          { apiVersion: 'apps/v1', kind, name: 'web', uid: 'web', controller: true },
        ],
      },
    );

  it.each<Row<boolean>>([
    { rule: 'exists without another node', facts: {}, expected: true },
    {
      rule: 'does not exist with another node, even if the pod does not select it',
      facts: { nodes: twoNodes, pods: twoReplicas({ nodeSelector: { disk: 'ssd' } }) },
      expected: false,
    },
    {
      rule: 'does not exist if the pod tolerates the cordon',
      facts: { pods: twoReplicas({ tolerations: [{ operator: 'Exists' }] }) },
      expected: false,
    },
    {
      rule: 'exists for a ReplicaSet even if nodes may be left out',
      facts: { otherNodes: undefined, pods: [ownedBy('ReplicaSet')] },
      expected: true,
    },
    {
      rule: 'does not exist for a StatefulSet if nodes may be left out',
      facts: { otherNodes: undefined, pods: [ownedBy('StatefulSet')] },
      expected: false,
    },
  ])('under a budget that needs all its pods $rule', ({ facts, expected }) => {
    expect(hasDeadlock({ ...impossible, ...facts })).toBe(expected);
  });

  const addNode = "add or uncordon a node that fits the pod's selectors, tolerations and volumes";
  it.each<Row<string>>([
    {
      rule: 'add a node, or spare all stranded pods',
      facts: { pods: [...twoReplicas(), replica('web-3')] },
      expected: `${addNode}, or let the PodDisruptionBudget allow 3 unavailable pods`,
    },
    {
      rule: 'raise the limit even if one pod is left',
      facts: recorded,
      expected: `${addNode}, or let the PodDisruptionBudget allow 2 unavailable pods`,
    },
    {
      rule: 'add no node for local disks',
      facts: { pods: twoReplicas(localDisk) },
      expected: 'let the PodDisruptionBudget allow 2 unavailable pods',
    },
    {
      rule: 'add a node, and then relax a budget that needs all its pods',
      facts: impossible,
      expected: `${addNode}, then raise the PodDisruptionBudget's maxUnavailable to 1 and accept an outage`,
    },
  ])('comes with the advice to $rule', ({ facts, expected }) => {
    expect(cluster(facts).on('a')[0]?.deadlock?.help).toBe(
      `${expected}; in an InPlacePool, drainPodSelector can let the pod stay`,
    );
  });
});

describe('the evictions that a budget must allow at once', () => {
  const sparesThree = { budgets: [budget({ maxUnavailable: 3 })] };

  it.each<Row<number>>([
    {
      rule: 'are 1 if the replacements can start',
      facts: { nodes: [node('a'), node('c')] },
      expected: 1,
    },
    {
      rule: 'include all pods whose only other node is unavailable',
      facts: { nodes: twoNodes },
      expected: 2,
    },
    {
      rule: 'exclude a stranded pod that leaves as unhealthy',
      facts: { pods: [...twoReplicas(), unready(replica('web-3'))] },
      expected: 2,
    },
    {
      rule: 'exclude a stranded pod that is pending',
      facts: { pods: [...twoReplicas(), { ...replica('web-3'), status: { phase: 'Pending' } }] },
      expected: 2,
    },
    {
      rule: 'exclude a pod that can move',
      facts: { nodes: [node('a'), node('c')], pods: [...twoReplicas(localDisk), replica('web-3')] },
      expected: 2,
    },
    {
      rule: "are capped at the budget's maximum in a deadlock",
      facts: { budgets: [budget()] },
      expected: 1,
    },
  ])('$rule', ({ facts, expected }) => {
    const [eviction] = cluster({ ...sparesThree, ...facts }).on('a');
    expect(eviction?.neededDisruptions(new Set(['b']))).toBe(expected);
  });
});

describe('the drain of a node', () => {
  const spread = {
    nodes: [node('a'), node('b'), node('c')],
    pods: [replica('web-1'), replica('web-2', { nodeName: 'b' })],
    draining: ['b'],
  };
  const stale = [budget({ generation: 2 })];
  const impossible = [budget({ maxUnavailable: 0 })];

  it.each<Row<boolean>>([
    {
      rule: 'can start if no other drain needs its budget',
      facts: { draining: [] },
      expected: false,
    },
    {
      rule: 'waits if its budget is used up',
      facts: { draining: [], budgets: [budget({ missing: 1 })] },
      expected: true,
    },
    { rule: 'waits if another drain has reserved the only eviction', facts: {}, expected: true },
    {
      rule: 'can start if the budget is enough for both drains',
      facts: { budgets: [budget({ maxUnavailable: 2 })] },
      expected: false,
    },
    {
      rule: 'waits if its pods need the node that is being drained',
      facts: { nodes: twoNodes, pods: twoReplicas(), budgets: [budget()] },
      expected: true,
    },
    { rule: 'reserves nothing in a stale budget', facts: { budgets: stale }, expected: false },
    {
      rule: 'reserves nothing in an impossible budget',
      facts: { budgets: impossible },
      expected: false,
    },
    {
      rule: 'that cannot be canceled waits for another under a stale budget',
      facts: { budgets: stale, canGiveBack: false },
      expected: true,
    },
    {
      rule: 'that cannot be canceled can start alone under an impossible budget',
      facts: { budgets: impossible, canGiveBack: false, draining: [] },
      expected: false,
    },
  ])('$rule', ({ facts, expected: mustWait }) => {
    const shortage = mustWait ? { pod: 'apps/web-1', budget: 'apps/web' } : undefined;
    expect(cluster({ ...spread, ...facts }).findShortage('a')).toEqual(shortage);
  });

  it('is admitted only if the nodes before it leave enough of its budget', () => {
    const reservations = cluster({ ...spread, draining: [] }).reservations();
    expect([...reservations.admit(spread.nodes)]).toEqual([node('a'), node('c')]);
  });
});
