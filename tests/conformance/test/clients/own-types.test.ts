// These programs compile only if a caller's own types come back without a cast, and if the types of
// older programs still do.
import type { Node, Pod } from '@gardener-inplace/api';
import { runNodeRollout } from '@gardener-inplace/controller';
import {
  createRegistry,
  type Feature,
  feasibleNodes,
  forVersion,
} from '@gardener-inplace/declared-features';
import { transitionNode } from '@gardener-inplace/node-state';
import {
  checkPolicy,
  type Gate,
  type NodesSnapshot,
  planNodes,
  type PoolPolicy,
  type TimeWindow,
} from '@gardener-inplace/rollout';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import { expect, it } from '@jest/globals';
import type { V1Node, V1Pod } from '@kubernetes/client-node';

const now = '2026-12-01T08:00:00Z';
const rest = { pods: [], budgets: [], target: 'v2', record: undefined };
const node: V1Node = {
  metadata: { name: 'a', creationTimestamp: new Date(now) },
  status: {
    conditions: [{ type: 'Ready', status: 'True' }],
    addresses: [{ type: 'InternalIP', address: '10.0.0.1' }],
  },
};

const addressOf = ({ status }: V1Node): string | undefined => status?.addresses?.[0]?.address;
const createdAt = ({ metadata }: Node): string | undefined => metadata?.creationTimestamp;
const typedGate = (givenNode: V1Node) =>
  addressOf(givenNode) === undefined ? { code: 'ADDRESS', cause: 'it has no address' } : undefined;
const olderGate: Gate = () => undefined;

it('planNodes gives a V1Node back to gates and isUpdated, and it is still our Node', () => {
  const readValues = new Set<string | undefined>();
  const note = (givenNode: Node & V1Node): undefined => {
    readValues.add(addressOf(givenNode)).add(createdAt(givenNode));
  };
  planNodes({ ...rest, nodes: [node] }, {}, now, {
    gates: [typedGate, olderGate, (givenNode) => note(givenNode)],
    isUpdated: (givenNode) => Boolean(note(givenNode)),
  });
  expect([...readValues]).toEqual(['10.0.0.1', expect.stringMatching(/^2026-12-01T08:00:00/)]);
});

it('planNodes gives our Node to a caller that has no type of its own', () => {
  const snapshot: NodesSnapshot = { ...rest, nodes: [node] };
  const untyped = JSON.parse('[]') as ReturnType<JSON['parse']>;
  const plans = [
    planNodes(snapshot, {}, now, {
      isUpdated: (givenNode) => givenNode.metadata?.creationTimestamp?.startsWith('2026') === true,
    }),
    planNodes({ ...rest, nodes: [] }, {}, now, {
      isUpdated: (givenNode) => givenNode.metadata?.name === 'a',
    }),
    planNodes({ ...rest, nodes: untyped }, {}, now, {
      isUpdated: (givenNode) => givenNode.spec?.taints?.some(({ key }) => key === 'a') === true,
    }),
  ];
  expect(plans.map(({ isComplete }) => isComplete)).toEqual([true, false, false]);
});

it('runNodeRollout takes the type of a Node from update, from a gate or as an argument', async () => {
  const pool = {
    client: undefined as never,
    labels: {},
    lease: { namespace: 'ops', name: 'metal' },
    target: 'v2',
  };
  const outcomes = await Promise.allSettled([
    runNodeRollout({
      ...pool,
      update: (givenNode: V1Node) => addressOf(givenNode),
      gates: [olderGate],
    }),
    runNodeRollout({
      ...pool,
      update: (givenNode) => addressOf(givenNode),
      gates: [typedGate, olderGate],
    }),
    runNodeRollout<V1Node>({
      ...pool,
      update: (givenNode) => addressOf(givenNode)?.concat(givenNode.metadata.name),
      isUpdated: (givenNode) => !addressOf(givenNode),
    }),
    runNodeRollout({ ...pool, update: (givenNode) => createdAt(givenNode) }),
  ]);
  expect(outcomes.filter(({ status }) => status !== 'rejected')).toEqual([]);
});

it('a custom feature reads any field of a V1Pod', () => {
  const base = { requirements: { featureGates: [] }, isDeclaredBy: () => true };
  const sandbox: Feature<V1Pod> = {
    ...base,
    name: 'Sandbox',
    isNeededToRun: (pod) => pod.spec?.runtimeClassName === 'kata',
  };
  const registry = createRegistry([...forVersion('1.36').features, sandbox]);
  const annotated = createRegistry<V1Pod>([
    ...registry.features,
    { ...base, name: 'B', isNeededToRun: (pod: V1Pod) => !pod.spec?.containers },
  ]);
  const older = createRegistry([
    { ...base, name: 'C', isNeededToRun: (pod) => (pod satisfies Pod).metadata?.name === 'c' },
  ]);
  const pod: V1Pod = { spec: { containers: [], runtimeClassName: 'kata' } };
  const fitting = [registry, annotated, older].map(
    (each) => feasibleNodes(pod, [node], { version: '1.36.1', registry: each }).length,
  );
  expect(fitting).toEqual([0, 0, 1]);
});

it("the manual's windows compile, and come back as objects", () => {
  const policy: PoolPolicy = {
    window: ['Mon-Thu 22:00-04:00', { days: ['Sat'], start: '08:00', end: '18:00' }],
  };
  const checked = checkPolicy({ window: 'Sat 08:00-18:00' });
  const windows: readonly ('shoot' | TimeWindow | readonly TimeWindow[] | undefined)[] = [
    checked.ok ? checked.value.window : undefined,
    resolvePolicy(policy).window,
  ];
  const saturday = { days: ['Sat'], start: '08:00', end: '18:00' };
  expect(windows).toEqual([
    saturday,
    [{ days: ['Mon', 'Tue', 'Wed', 'Thu'], start: '22:00', end: '04:00' }, saturday],
  ]);
});

it('transitionNode can be wrapped, although each event has a signature of its own', () => {
  const wrapped: typeof transitionNode = (givenNode, event, options) =>
    transitionNode(givenNode, event, options);
  expect(wrapped(node, 'template-changed', { now })).toMatchObject({ phase: 'Candidate' });
});
