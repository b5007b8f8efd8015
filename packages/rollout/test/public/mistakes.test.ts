// What the public functions do about a caller's mistakes in lists, options and names.
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { podsToDrain } from '../../src/drain.js';
import {
  checkDrain,
  checkPolicy,
  explain,
  explainNodePool,
  forecastPool,
  holdPatch,
  nodePools,
  planConductor,
  planNodes,
  planPool,
  poolSnapshots,
} from '../../src/index.js';
import { planInPlacePool } from '../../src/nodes.js';
import { policyWarnings, resolvePolicy, windowIntervals } from '../../src/policy.js';
import { createPodReader } from '../../src/reading.js';

const now = '2026-11-30T12:00:00Z';
const node = {
  metadata: { name: 'a', labels: { [marks.pool]: 'gpu' } },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
};
const cluster = { nodes: [node], pods: [], budgets: [] };
const deployment = {
  metadata: { name: 'gpu' },
  spec: { strategy: { type: 'InPlaceUpdate' }, template: { spec: { class: {} } } },
} as const;
const machines = { ...cluster, deployments: [deployment], machineSets: [], machines: [] };
const conducted = { ...cluster, pool: 'gpu', lease: undefined };
const plain = { ...cluster, target: 'v2', record: undefined };
const nodeNames = ['a'];
const pool = nodePools(cluster)[0]!;

it.each<[string, (value: never) => unknown, right: unknown, wrong: unknown]>([
  ['no snapshot', (given) => planPool(given, {}, now), machines, undefined],
  ['a pool for its snapshot', (given) => explain(given, {}, now), machines, { snapshot: machines }],
  ['an absent list', (nodes) => planPool({ ...machines, nodes }, {}, now), [], undefined],
  ['a Kubernetes list', (pods) => planPool({ ...machines, pods }, {}, now), [], { items: [] }],
  ['a promised list', (nodes) => poolSnapshots({ ...machines, nodes }), [], Promise.resolve([])],
  [
    'a misspelt list',
    (key) => planPool({ ...machines, [key]: [] }, {}, now),
    'otherPods',
    'otherPod',
  ],
  [
    'a misspelt fact',
    (key) => planConductor({ ...conducted, [key]: {} }, {}, now),
    'heartbeats',
    'heartbeat',
  ],
  ['an unknown policy key', (key) => planPool(machines, { [key]: '1h' }, now), 'soak', 'bakeTime'],
  ['a promised policy', (policy) => planNodes(plain, policy, now), {}, Promise.resolve({})],
  ['a promise to resolve', (policy) => resolvePolicy(policy), {}, Promise.resolve({})],
  ['an unknown orchestration', (type) => policyWarnings({}, 'nodes', type), 'Manual', 'manual'],
  [
    'a misspelt key of a window',
    (key) => windowIntervals({ [key]: 'UTC' }, { from: now, to: now }),
    'timeZone',
    'timezone',
  ],
  ['promised options', (options) => planNodes(plain, {}, now, options), {}, Promise.resolve({})],
  [
    'a promised Lease',
    (lease) => planConductor({ ...conducted, lease }, {}, now),
    {},
    Promise.resolve({}),
  ],
  [
    'a pool that no node is in',
    (name) => planConductor({ ...conducted, pool: name }, {}, now),
    'gpu',
    'gpus',
  ],
  [
    'a misspelt option of a report',
    (key) => explainNodePool(pool, { now, [key]: {} }),
    'policy',
    'polcy',
  ],
  [
    'a misspelt option of a forecast',
    (key) => forecastPool(pool, { now, [key]: {} }),
    'changes',
    'change',
  ],
  [
    'an unknown option of a check',
    (key) => checkDrain(cluster, { nodeNames, [key]: 1 }),
    'drainTimeoutMilliseconds',
    'timeout',
  ],
  [
    'an unknown kind of hold',
    (podHolds) => checkDrain(cluster, { nodeNames, podHolds }),
    'all',
    true,
  ],
  ['an unknown key of a hold', (key) => holdPatch({ [key]: now }), 'until', 'expires'],
  ['a reason for a hold', (hold) => holdPatch(hold), { reason: 'exam' }, 'exam'],
  [
    'an unknown option of a reader',
    (key) => createPodReader({ [key]: true }),
    'keepsPlacement',
    'placement',
  ],
  [
    'labels for a selector',
    (selector) => podsToDrain([], now, selector),
    'app=web',
    { app: 'web' },
  ],
  [
    'only watch events',
    (entry) => nodePools({ nodes: [entry] }),
    node,
    { type: 'ADDED', object: node },
  ],
])('%s is a TypeError', (_, call, right, wrong) => {
  expect(() => call(right as never)).not.toThrow();
  expect(() => call(wrong as never)).toThrow(TypeError);
});

it('a pool that has a Lease may be without nodes', () => {
  expect(planConductor({ ...conducted, pool: 'cpu', lease: {} }, {}, now).state).toBe('done');
});

it('a promise is no valid policy', () => {
  expect([checkPolicy({}).ok, checkPolicy(Promise.resolve({})).ok]).toEqual([true, false]);
});

describe('an entry of another kind', () => {
  const inPlacePool = { metadata: { name: 'os' }, spec: { nodeSelector: {}, upToDate: ['true'] } };
  const others = { pool: inPlacePool, pools: [inPlacePool], review: { errors: [], refusals: {} } };

  it.each<[string, (nodes: never) => readonly { readonly detail: string }[] | undefined]>([
    ['explain', (nodes) => explain({ ...machines, nodes }, {}, now).unreadable],
    [
      'poolSnapshots',
      (nodes) => explain(poolSnapshots({ ...machines, nodes })[0]!.snapshot, {}, now).unreadable,
    ],
    ['nodePools', (nodes) => explainNodePool(nodePools({ nodes })[0]!, { now }).warnings],
    ['planConductor', (nodes) => planConductor({ ...conducted, nodes }, {}, now).warnings],
    ['planNodes', (nodes) => planNodes({ ...plain, nodes }, {}, now).warnings],
    ['planInPlacePool', (nodes) => planInPlacePool({ ...cluster, ...others, nodes }, now).warnings],
  ])('is skipped by %s, with its reason', (_, reasonsFor) => {
    const reason = { detail: expect.stringContaining('a Node, not the kind "Pod"') };
    const pod = { kind: 'Pod', metadata: { name: 'web', labels: node.metadata.labels } };
    expect(reasonsFor([node, pod] as never)).toContainEqual(expect.objectContaining(reason));
    expect(reasonsFor([node] as never) ?? []).not.toContainEqual(expect.objectContaining(reason));
  });
});

describe('checkDrain with objects of client-node', () => {
  /** An object of a class that can hold only these members. */
  const typed = <T extends object>(members: T): T => {
    const Generated = Object.assign(function () {}, {
      getAttributeTypeMap: () => Object.keys(members).map((name) => ({ name })),
    });
    return Object.assign(Object.create(Generated.prototype as object) as T, members);
  };
  const pod = typed({
    metadata: { name: 'web', creationTimestamp: new Date(now) },
    spec: { nodeName: 'a' },
  });
  const objects = { nodes: [{ ...node, status: typed(node.status) }], pods: [pod], budgets: [] };

  it('refuses nodes that have lost their features only if a pod needs some', () => {
    const check = (features: readonly string[]) => () =>
      checkDrain(objects, { nodeNames, requiredFeatures: () => features });
    expect(check([])).not.toThrow();
    expect(check(['A'])).toThrow(/status\.declaredFeatures/);
  });

  it('asks about the pod itself, whose class shows what was dropped', () => {
    const asked = new Set<unknown>();
    function requiredFeatures(given: unknown): readonly string[] {
      asked.add(given);
      return [];
    }
    checkDrain(objects, { nodeNames, requiredFeatures });
    expect([...asked].map((given) => given === pod)).toEqual([true]);
  });
});
