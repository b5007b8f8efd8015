import { marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import {
  blockerCodes,
  explain,
  explainNodePool,
  nodePools,
  planConductor,
  planNodes,
  planPool,
  type PoolPolicy,
  type PoolSnapshot,
} from '../../src/index.js';
import { budget, candidate, controlPlane, pod, selected } from '../support/builders.js';
import { explainers, labelledPool, objectsOf } from '../support/explainers.js';
import { drive } from '../support/pool-driver.js';

const now = '2026-12-01T12:00:00Z';
const ready = { type: 'Ready', status: 'True' };
const inStep = (reason: string, lastTransitionTime = now) => ({
  metadata: { labels: selected },
  spec: { unschedulable: true },
  status: {
    conditions: [ready, { type: 'InPlaceUpdate', status: 'True', reason, lastTransitionTime }],
  },
});
const tainted = (key: string) => ({ spec: { taints: [{ key, effect: 'NoSchedule' }] } });
const annotated = (annotations: Readonly<Record<string, string>>) => ({
  metadata: { annotations },
});
const patched = (node: Node, ...patches: readonly object[]): Node =>
  patches.reduce<Node>((sum, patch) => mergePatch(sum, patch) as Node, node);
const asCandidate = { metadata: { labels: candidate } };

const nodeStates = [
  {},
  asCandidate,
  asCandidate,
  { metadata: { labels: { ...candidate, ...controlPlane } } },
  { metadata: { labels: controlPlane } },
  { ...asCandidate, spec: { unschedulable: true } },
  { ...asCandidate, ...tainted('karpenter.sh/disrupted') },
  {
    ...asCandidate,
    spec: { providerID: 'p' },
    status: { conditions: [{ type: 'Ready', status: 'Unknown', lastTransitionTime: now }] },
  },
  { spec: { providerID: 'p' } },
  { metadata: { labels: candidate, annotations: { 'inplace.gardener.cloud/hold': '{}' } } },
  ...['SelectedForUpdate', 'ReadyForUpdate', 'UpdateFailed', 'UpdateSuccessful'].map((reason) =>
    inStep(reason),
  ),
];
const podStates = [
  {},
  {},
  { status: { conditions: [{ type: 'Ready', status: 'False' as const }] } },
  { spec: { terminationGracePeriodSeconds: 3600 } },
  { metadata: { finalizers: ['example.com/keep'] } },
  { metadata: { annotations: { 'karpenter.sh/do-not-disrupt': 'true' } } },
  {
    ...annotated({ 'inplace.gardener.cloud/do-not-disturb': 'true' }),
    spec: { restartPolicy: 'Never' },
  },
  { metadata: { ownerReferences: [] } },
];
const policies: readonly PoolPolicy[] = [
  {},
  { maxUnavailable: 3 },
  { canary: 1, soak: '1h', waitForPods: true, maxUnavailable: 2 },
];

/** Six nodes in three zones, in any state, before or after the controller has had its turn. */
const worlds = fc
  .record({
    nodes: fc.array(fc.constantFrom<object>(...nodeStates), { minLength: 6, maxLength: 6 }),
    pods: fc.array(fc.tuple(fc.integer({ min: 1, max: 6 }), fc.constantFrom(...podStates)), {
      maxLength: 8,
    }),
    budgets: fc.subarray([budget(2, 0, 'none'), budget(1, 0, 'used'), budget(2, 1, 'one')], {
      maxLength: 2,
    }),
    policy: fc.constantFrom(...policies),
    isSettled: fc.boolean(),
  })
  .map(({ nodes, pods, budgets, policy, isSettled }) => {
    const start = labelledPool({ nodes: 6, zones: 3 });
    const pool: PoolSnapshot = {
      ...start,
      nodes: start.nodes.map((node, index) => patched(node, nodes[index]!)),
      pods: pods.map(([node, state], index) => {
        const { metadata, ...rest } = pod(`node-0${node}`, state);
        return { ...rest, metadata: { ...metadata, name: `web-${index}`, uid: `web-${index}` } };
      }),
      budgets,
    };
    if (!isSettled) return { pool, policy };
    const driver = drive(pool, policy);
    for (let round = 0; round < 3; round += 1) driver.writeOnly(100);
    return { pool: driver.world.snapshot(), policy };
  });

const resultsOf = (pool: PoolSnapshot, policy: PoolPolicy) => ({
  planPool: planPool(pool, policy, now),
  explain: explain(pool, policy, now),
  planConductor: planConductor({ ...objectsOf(pool), pool: 'gpu', lease: undefined }, policy, now),
  explainNodePool: explainNodePool(nodePools(objectsOf(pool))[0]!, { policy, now }),
  planNodes: planNodes({ ...objectsOf(pool), target: 'v2', record: undefined }, policy, now),
});

describe('under every driver', () => {
  it('the order of the objects changes no result', () => {
    const shuffled = <T>(list: readonly T[] = []) =>
      fc.shuffledSubarray([...list], { minLength: list.length });
    const orders = worlds.chain(({ pool, policy }) =>
      fc
        .record({
          deployments: shuffled(pool.deployments),
          machineSets: shuffled(pool.machineSets),
          machines: shuffled(pool.machines),
          nodes: shuffled(pool.nodes),
          pods: shuffled(pool.pods),
          budgets: shuffled(pool.budgets),
        })
        .map((lists) => ({ pool, policy, other: { ...pool, ...lists } })),
    );
    fc.assert(
      fc.property(orders, ({ pool, other, policy }) => {
        expect(resultsOf(other, policy)).toEqual(resultsOf(pool, policy));
      }),
      { numRuns: 60 },
    );
  });

  it('every code is in the table', () => {
    fc.assert(
      fc.property(worlds, ({ pool, policy }) => {
        const blockers = Object.values(explainers).flatMap((explainer) =>
          Object.values(explainer(pool, policy, now)),
        );
        expect(Object.keys(blockerCodes)).toEqual(
          expect.arrayContaining(blockers.flatMap((blocker) => blocker?.code ?? [])),
        );
      }),
      { numRuns: 60 },
    );
  });
});

describe('text of any length that a node writes stays out of the records', () => {
  const long = 'x'.repeat(50_000);
  const longTime = `2026-12-01T11:00:00.${'0'.repeat(50_000)}Z`;
  const attempt = { target: long, bootID: long, started: longTime, ended: longTime };
  const texts: Readonly<Record<string, object>> = {
    zone: { metadata: { labels: { [marks.zone]: long } } },
    'last update': annotated({ [marks.lastUpdate]: `${long}@${longTime}` }),
    'claimed target': annotated({ [marks.target]: long, [marks.selectedSince]: now }),
    'time of the claim': annotated({ [marks.target]: 'v2', [marks.selectedSince]: longTime }),
    attempt: annotated({ [marks.attempt]: JSON.stringify(attempt) }),
    failure: annotated({ [marks.updateFailedReason]: long }),
    taint: tainted(long),
    device: { status: { allocatable: { [`example.com/${long}`]: '1' } } },
    condition: {
      status: {
        conditions: [
          ready,
          { type: `${long}Problem`, status: 'True', lastTransitionTime: longTime },
        ],
      },
    },
    'time of a condition': inStep('UpdateSuccessful', longTime),
  };
  const policy = { canary: 1, soak: '1h', pauseBetweenWaves: '1m', order: 'zone-by-zone' } as const;
  const done = {
    metadata: { labels: { [marks.candidate]: null, [marks.selected]: null } },
    spec: { unschedulable: false },
  };
  const steps = [
    asCandidate,
    inStep('SelectedForUpdate'),
    inStep('UpdateFailed'),
    inStep('UpdateSuccessful'),
    done,
  ];

  it.each(Object.entries(texts))('%s', (_, text) => {
    const start = labelledPool({ nodes: 2 });
    const driver = drive(start, policy);
    const sizes: number[] = [];
    let node: Node = start.nodes[0]!;
    let lease: unknown;
    let record: string | undefined;
    for (const step of steps) {
      node = patched(node, step, text);
      const objects = {
        nodes: [node, patched(start.nodes[1]!, asCandidate)],
        pods: [],
        budgets: [],
      };
      const { writes } = planConductor(
        { ...objects, pool: 'gpu', lease: lease as never },
        policy,
        now,
      );
      lease = writes.find(({ purpose }) => purpose === 'record')?.body ?? lease;
      ({ record } = planNodes({ ...objects, target: 'v2', record }, policy, now));
      driver.patchNode('node-01', step);
      driver.patchNode('node-01', text);
      for (let round = 0; round < 3; round += 1) driver.writeOnly(100);
      sizes.push(JSON.stringify([lease, record, driver.world.snapshot().deployments]).length);
    }
    expect(Math.max(...sizes)).toBeLessThan(10_000);
  });
});
