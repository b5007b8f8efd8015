import { type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import {
  checkDrain,
  explain,
  explainNodePool,
  nodePools,
  type NodeReport,
  planConductor,
  type PodQuestion,
  type PoolObjects,
  type PoolPolicy,
  poolSnapshots,
  readNeededPods,
} from '../../src/index.js';
import { candidate, ownedBy, pod, selected } from '../support/builders.js';
import { labelledPool } from '../support/explainers.js';
import { drive } from '../support/pool-driver.js';
import { podServer } from './pod-server.js';

const now = '2026-12-01T12:00:00Z';
const size = 8;
const nodeNames = Array.from({ length: size }, (_, index) => `node-0${index + 1}`);
const ready = { type: 'Ready', status: 'True' };
const inStep = (reason: string, lastTransitionTime: string) => ({
  status: { conditions: [ready, { type: 'InPlaceUpdate', status: 'True', reason, lastTransitionTime }] },
});
const away = (reason: string) => ({ metadata: { labels: selected }, spec: { unschedulable: true }, ...inStep(reason, now) });
const idleStates = [{}, {}, inStep('UpdateSuccessful', '2026-12-01T11:45:00Z'), { spec: { unschedulable: true } }];
const waiting = { metadata: { labels: candidate } };
const rollingStates = [
  ...idleStates,
  ...Array.from({ length: 8 }, () => waiting),
  { metadata: { labels: candidate, annotations: { 'inplace.gardener.cloud/hold': '{}' } } },
  inStep('UpdateSuccessful', '2026-11-01T00:00:00Z'),
  ...['SelectedForUpdate', 'ReadyForUpdate', 'UpdateFailed'].map(away),
];
const unready = { status: { conditions: [{ type: 'Ready', status: 'False' }] } };
const podStates = [
  {},
  {},
  {},
  unready,
  { status: { ...unready.status, phase: 'Pending' } },
  { metadata: { labels: { role: 'primary' } } },
  { metadata: { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } } },
  { metadata: { ownerReferences: [] } },
  { metadata: { deletionTimestamp: now } },
  { spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } },
];
const owners = [
  ['web', 'ReplicaSet', 'a1'],
  ['web', 'ReplicaSet', 'b2'],
  ['db', 'StatefulSet'],
  ['queue', 'Cluster'],
  ['logs', 'DaemonSet'],
] as const;

function budget(name: string, selector: object, [expectedPods, desiredHealthy, currentHealthy]: readonly number[]): PodDisruptionBudget {
  const disruptionsAllowed = Math.max(0, currentHealthy! - desiredHealthy!);
  const status = { observedGeneration: 1, expectedPods, desiredHealthy, currentHealthy, disruptionsAllowed };
  return {
    metadata: { namespace: 'shop', name, generation: 1 },
    spec: { selector, minAvailable: 2 },
    ...(expectedPods && { status }),
  } as PodDisruptionBudget;
}
const budgetStates = fc.constantFrom([3, 3, 3], [3, 2, 2], [3, 2, 3], [3, 2, 3], []);
const selectors = [
  ...['web', 'db', 'queue'].map((app) => ({ matchLabels: { app } })),
  { matchLabels: { role: 'primary' } },
  { matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web', 'queue'] }] },
];
const policies: readonly PoolPolicy[] = [
  {},
  { maxUnavailable: 3 },
  { canary: 1, soak: '1h', waitForPods: true, maxUnavailable: 2 },
  { waitForPods: true, order: 'zone-by-zone' },
];
const tiedVolume = (host: string) => ({
  spec: {
    claimRef: { namespace: 'shop', name: 'data' },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [host] }] }] } },
  },
});
/** Reading all pods is cheaper in a small cluster. */
const bystanders = Array.from({ length: 150 }, (_, index): Node => ({ metadata: { name: `other-${index}` } }));

const worlds = fc
  .record({
    nodes: fc
      .constantFrom(idleStates, rollingStates, rollingStates)
      .chain((states) => fc.array(fc.constantFrom<object>(...states), { minLength: size, maxLength: size })),
    pods: fc.array(fc.tuple(fc.constantFrom(...nodeNames, 'other-1'), fc.constantFrom(...owners), fc.constantFrom<object>(...podStates)), {
      minLength: 6,
      maxLength: 24,
      size: 'max',
    }),
    budgets: fc.array(fc.tuple(fc.constantFrom<object>(...selectors), budgetStates), { maxLength: 3 }),
    host: fc.constantFrom(...nodeNames),
    policy: fc.constantFrom(...policies),
    hasMachines: fc.boolean(),
    hasRun: fc.boolean(),
    showsWorkloads: fc.boolean(),
  })
  .map(({ host, policy, hasMachines, hasRun, showsWorkloads, ...given }) => {
    const start = labelledPool({ nodes: size, zones: 2 });
    const nodes = start.nodes.map((each, index) => mergePatch(each, given.nodes[index]!) as Node);
    const pods = given.pods.map(([nodeName, [app, kind, hash], state], index) => {
      const labels = { app, ...(hash && { 'pod-template-hash': hash }) };
      const metadata = { name: `${app}-${index}`, uid: `${index}`, labels, creationTimestamp: '2026-12-01T11:00:00Z' };
      return mergePatch(pod(nodeName, { metadata: { ...metadata, ...ownedBy(kind, hash ? `${app}-${hash}` : app) } }), state) as Pod;
    });
    const budgets = given.budgets.map(([selector, state], index) => budget(`budget-${index}`, selector, state));
    const rest = { policy, showsWorkloads };
    const volumes = [tiedVolume(host)];
    if (hasMachines) {
      const driver = drive({ ...start, nodes, pods, budgets }, policy);
      for (let round = 0; round < (hasRun ? 3 : 0); round += 1) driver.writeOnly(100);
      const { deployments, machineSets, machines, nodes: after } = driver.world.snapshot();
      return {
        ...rest,
        pods,
        objects: { deployments, machineSets, machines, nodes: [...after, ...bystanders], budgets, volumes, leases: [] },
      };
    }
    const { writes } = planConductor({ pool: 'gpu', lease: undefined, nodes, pods, budgets }, policy, now);
    const done = hasRun ? writes : [];
    const isSelected = ({ metadata }: Node) => done.some(({ purpose, object }) => purpose === 'select' && object.name === metadata?.name);
    const after = nodes.map((each) => (isSelected(each) ? (mergePatch(each, away('SelectedForUpdate')) as Node) : each));
    const leases = done.flatMap((write) => (write.verb === 'create' ? [write.body as Pick<Node, 'metadata'>] : []));
    return {
      ...rest,
      pods,
      objects: { deployments: [], machineSets: [], machines: [], nodes: [...after, ...bystanders], budgets, volumes, leases },
    };
  });

type World = typeof worlds extends fc.Arbitrary<infer T> ? T : never;

function reportOf({ objects, policy }: World, pods: readonly Pod[]) {
  const all: PoolObjects = { ...objects, pods };
  const [pool] = poolSnapshots(all);
  if (pool !== undefined) return { ...explain(pool.snapshot, policy, now), next: [] };
  return explainNodePool(nodePools(all)[0]!, { lease: objects.leases[0], policy, now });
}

const reasonOf = ({ notes: _notes, evacuations: _evacuations, ...rest }: NodeReport) => rest;
const answers = {
  'the reasons of all pools': [
    { about: 'reasons' },
    (world: World, pods: readonly Pod[]) => ({ ...reportOf(world, pods), nodes: reportOf(world, pods).nodes.map(reasonOf) }),
  ],
  'the report on a pool': [{ about: 'reports', subject: 'gpu' }, reportOf],
  'the report on a node': [
    { about: 'reports', subject: 'node-03' },
    (world: World, pods: readonly Pod[]) => reportOf(world, pods).nodes.find((each) => each.node === 'node-03'),
  ],
  'the drain check of a node': [
    { about: 'drains', subject: 'node-03' },
    ({ objects }: World, pods: readonly Pod[]) => checkDrain({ ...objects, pods }, { nodeNames: ['node-03'] }),
  ],
  'the drain check of a pool': [
    { about: 'drains', subject: 'gpu' },
    ({ objects }: World, pods: readonly Pod[]) => checkDrain({ ...objects, pods }, { nodeNames }),
  ],
} as const satisfies Record<string, readonly [Omit<PodQuestion, 'now'>, unknown]>;

describe('the pods that a question needs', () => {
  it.each(Object.entries(answers))(
    'give %s as all pods do',
    async (_, [question, answer]) => {
      const numRuns = Number(process.env['RUNS'] ?? 400);
      let partial = 0;
      const property = fc.asyncProperty(worlds, async (world) => {
        const server = podServer(world.pods, { ...world, ...world.objects });
        const pods = await readNeededPods(world.objects, { ...question, now }, server.source);
        expect(answer(world, pods)).toEqual(answer(world, world.pods));
        partial += Number(!server.hasListedAll());
      });
      await fc.assert(property, { numRuns, endOnFailure: true });
      expect(partial).toBeGreaterThan(numRuns / 2);
    },
    300_000,
  );
});
