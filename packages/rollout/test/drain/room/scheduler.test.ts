import type { Node, Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { buildClusterModel } from '../../../src/drain/room/cluster-model.js';
import { createScheduler, removePod, schedulePod } from '../../../src/drain/room/scheduler.js';
import { ownedBy } from '../../support/builders.js';

/** By default, a node has 4 CPUs and is in the zone of its own name. */
const node = (name: string, { metadata, spec, status }: Node = {}): Node => ({
  metadata: { name, labels: { zone: name }, ...metadata },
  spec: { ...spec },
  status: { allocatable: { cpu: '4' }, ...status },
});
const nodeWith = (name: string, allocatable: Record<string, string>): Node =>
  node(name, { status: { allocatable } });

const pod = (app: string, nodeName: string, spec: object = {}, metadata: object = {}): Pod => ({
  metadata: { namespace: 'shop', labels: { app }, ...ownedBy('ReplicaSet', app), ...metadata },
  spec: { nodeName, containers: [], ...spec },
});
const requesting = (requests: object) => ({ containers: [{ resources: { requests } }] });
const binding = (port: object) => ({ containers: [{ ports: [{ hostPort: 80, ...port }] }] });
const selecting = (app: string) => ({ matchLabels: { app } });

interface Row {
  readonly rule: string;
  /** The spec of the pod of `web` that leaves node a. */
  readonly spec?: object;
  /** Default: node b. */
  readonly otherNodes?: readonly Node[];
  readonly otherPods?: readonly Pod[];
  /** The name of the pod's new node, or the number of rejected nodes for each reason. */
  readonly result: string | Record<string, number>;
}

function expectResult({ spec, otherNodes = [node('b')], otherPods = [], result }: Row): void {
  const evictedPod = pod('web', 'a', spec);
  const cluster = buildClusterModel({
    nodes: [nodeWith('a', { cpu: '4', gpu: '1' }), ...otherNodes],
    pods: [evictedPod, ...otherPods],
    volumes: [],
    requiredFeatures: () => [],
  });
  const scheduler = createScheduler(cluster, {
    drainedNode: cluster.nodes[0]!,
    strategy: { kind: 'highest-score', random: () => 0 },
    stepLimit: Infinity,
  });

  removePod(scheduler, evictedPod);
  const outcome = schedulePod(scheduler, evictedPod);
  if (outcome.kind === 'scheduled') expect(scheduler.movedPods.get(evictedPod)?.name).toBe(result);
  else expect(Object.fromEntries(outcome.rejections)).toEqual(result);
}

describe('the filter for resources', () => {
  it.each<Row>([
    { rule: 'lets a pod fill a node', spec: requesting({ cpu: '4' }), result: 'b' },
    {
      rule: 'rejects a larger pod, and does not count the drained node',
      spec: requesting({ cpu: '4001m' }),
      result: { 'too little cpu': 1 },
    },
    {
      rule: 'lets a request of 0 onto an overcommitted node',
      spec: requesting({ cpu: '0' }),
      otherPods: [pod('db', 'b', requesting({ cpu: '5' }))],
      result: 'b',
    },
    {
      rule: 'accepts a node with room for exactly one more pod',
      otherNodes: [nodeWith('b', { pods: '1' })],
      result: 'b',
    },
    {
      rule: 'rejects a node that is at its limit of pods',
      otherNodes: [nodeWith('b', { pods: '1' })],
      otherPods: [pod('db', 'b')],
      result: { 'too many pods': 1 },
    },
    {
      rule: 'accepts a node whose allocatable is malformed',
      spec: requesting({ cpu: '2' }),
      otherNodes: [nodeWith('b', { cpu: '1', memory: 'plenty' })],
      result: 'b',
    },
    {
      rule: 'accepts a node whose allocatable is negative',
      spec: requesting({ cpu: '2' }),
      otherNodes: [nodeWith('b', { cpu: '-1' })],
      result: 'b',
    },
    {
      rule: 'rejects a node that does not list a resource',
      spec: requesting({ gpu: 1 }),
      otherPods: [pod('db', 'b', requesting({ gpu: 0 }))],
      result: { 'too little gpu': 1 },
    },
    {
      rule: 'accepts that node if another pod uses the resource there',
      spec: requesting({ gpu: 1 }),
      otherPods: [pod('db', 'b', requesting({ gpu: 1 }))],
      result: 'b',
    },
    { rule: 'ignores a resource that no node lists', spec: requesting({ fpga: 1 }), result: 'b' },
  ])('$rule', expectResult);
});

describe('the filter for host ports', () => {
  const inUse = { 'host port 80 in use': 1 };
  const first = { hostIP: '10.0.0.1' };

  it.each([
    { rule: 'rejects the same address', wanted: first, used: first, result: inUse },
    { rule: 'accepts another address', wanted: first, used: { hostIP: '10.0.0.2' }, result: 'b' },
    {
      rule: 'rejects a port that is used on all addresses',
      wanted: first,
      used: {},
      result: inUse,
    },
    { rule: 'rejects a pod that wants all addresses', wanted: {}, used: first, result: inUse },
    { rule: 'accepts another port', wanted: {}, used: { hostPort: 81 }, result: 'b' },
    { rule: 'accepts another protocol', wanted: {}, used: { protocol: 'UDP' }, result: 'b' },
  ])('$rule', ({ rule, wanted, used, result }) => {
    expectResult({
      rule,
      spec: binding(wanted),
      otherPods: [pod('db', 'b', binding(used))],
      result,
    });
  });
});

describe.each([
  { title: 'a term of the evicted pod', isOwnTerm: true },
  { title: 'a term of a pod on the other node', isOwnTerm: false },
])('anti-affinity with $title', ({ isOwnTerm }) => {
  const conflict = { 'pod anti-affinity': 1 };
  const app = isOwnTerm ? 'db' : 'web';
  const selectedNamespace = isOwnTerm ? 'lab' : 'shop';
  const withExpression = (operator: string, values: readonly string[]) => ({
    labelSelector: { matchExpressions: [{ key: 'app', operator, values }] },
  });
  const inNamespace = (name: string) => ({
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
  });

  // `namespace` is that of the pod on the other node. The evicted pod is in `shop`.
  it.each([
    { rule: 'applies in its own namespace', namespace: 'shop', term: {}, result: conflict },
    { rule: 'does not apply in another namespace', namespace: 'lab', term: {}, result: 'b' },
    {
      rule: 'applies in a listed namespace',
      namespace: 'lab',
      term: { namespaces: [selectedNamespace] },
      result: conflict,
    },
    {
      rule: 'does not apply in its own namespace if it lists others',
      namespace: 'shop',
      term: { namespaces: ['x', 'y'] },
      result: 'b',
    },
    {
      rule: 'applies in a namespace that it selects by name',
      namespace: 'lab',
      term: inNamespace(selectedNamespace),
      result: conflict,
    },
    {
      rule: 'does not apply if it selects another name',
      namespace: 'lab',
      term: inNamespace('x'),
      result: 'b',
    },
    {
      rule: 'does not apply if it needs the labels of namespaces',
      namespace: 'shop',
      term: {
        namespaceSelector: { matchExpressions: [{ key: 'team', operator: 'DoesNotExist' }] },
      },
      result: 'b',
    },
    {
      rule: 'selects by any value of an In',
      namespace: 'shop',
      term: withExpression('In', ['x', app]),
      result: conflict,
    },
    {
      rule: 'selects by a NotIn',
      namespace: 'shop',
      term: withExpression('NotIn', ['x']),
      result: conflict,
    },
    {
      rule: 'does not select what a NotIn excludes',
      namespace: 'shop',
      term: withExpression('NotIn', [app]),
      result: 'b',
    },
    {
      rule: 'selects no pod without a selector',
      namespace: 'shop',
      term: { labelSelector: undefined },
      result: 'b',
    },
    {
      rule: 'does not apply to a node without the topology key',
      namespace: 'shop',
      term: { topologyKey: 'rack' },
      result: 'b',
    },
  ])('$rule', ({ rule, namespace, term, result }) => {
    const terms = [{ topologyKey: 'zone', labelSelector: selecting(app), ...term }];
    const avoiding = {
      affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } },
    };
    const otherPod = pod('db', 'b', isOwnTerm ? {} : avoiding, { namespace });
    expectResult({ rule, spec: isOwnTerm ? avoiding : {}, otherPods: [otherPod], result });
  });
});

describe('a topology spread', () => {
  const skewed = { 'its required topology spread': 1 };
  const spreading = (constraint: object = {}) => ({
    topologySpreadConstraints: [
      { topologyKey: 'zone', maxSkew: 1, labelSelector: selecting('web'), ...constraint },
    ],
  });
  const honorsTaints = { nodeTaintsPolicy: 'Honor' };
  const replicaOnB = [pod('web', 'b')];
  const taintedC = node('c', { spec: { taints: [{ key: 'x', effect: 'NoSchedule' }] } });
  const onlyZoneB = { nodeSelector: { zone: 'b' } };

  it.each<Row>([
    { rule: 'allows a skew of maxSkew', spec: spreading(), result: 'b' },
    {
      rule: 'rejects a larger skew against the drained node',
      spec: spreading(),
      otherPods: replicaOnB,
      result: skewed,
    },
    {
      rule: 'measures the skew from the emptiest domain',
      spec: spreading(),
      otherPods: [pod('web', 'a'), pod('web', 'b')],
      result: 'b',
    },
    {
      rule: 'does not count a pod that its own constraint does not select',
      spec: spreading({ labelSelector: selecting('db') }),
      otherPods: [pod('db', 'b')],
      result: 'b',
    },
    {
      rule: 'counts no pod with an empty selector',
      spec: spreading({ labelSelector: {} }),
      otherPods: [pod('web', 'b'), pod('web', 'b')],
      result: 'b',
    },
    {
      rule: 'counts pods with the same value of a matchLabelKey',
      spec: spreading({ labelSelector: {}, matchLabelKeys: ['app'] }),
      otherPods: replicaOnB,
      result: skewed,
    },
    {
      rule: 'counts no pod with another value of a matchLabelKey',
      spec: spreading({ labelSelector: {}, matchLabelKeys: ['app'] }),
      otherPods: [pod('db', 'b')],
      result: 'b',
    },
    {
      rule: 'rejects a node without the topology key',
      spec: spreading({ topologyKey: 'rack' }),
      result: skewed,
    },
    {
      rule: 'loses the domain of the drained node if it honors taints',
      spec: spreading(honorsTaints),
      otherPods: replicaOnB,
      result: 'b',
    },
    {
      rule: 'keeps that domain if it has another node',
      spec: spreading(honorsTaints),
      otherNodes: [node('b'), node('c', { metadata: { labels: { zone: 'a' } } })],
      otherPods: replicaOnB,
      result: 'c',
    },
    {
      rule: 'loses a tainted domain if it honors taints',
      spec: spreading(honorsTaints),
      otherNodes: [node('b'), taintedC],
      otherPods: replicaOnB,
      result: 'b',
    },
    {
      rule: 'counts a tainted domain by default',
      spec: spreading(),
      otherNodes: [node('b'), taintedC],
      otherPods: [pod('web', 'a'), pod('web', 'b')],
      result: { ...skewed, 'a cordon or taint': 1 },
    },
    {
      rule: 'counts only the domains that the pod selects by default',
      spec: { ...spreading(), ...onlyZoneB },
      otherPods: replicaOnB,
      result: 'b',
    },
    {
      rule: 'counts the other domains too if it ignores node affinity',
      spec: { ...spreading({ nodeAffinityPolicy: 'Ignore' }), ...onlyZoneB },
      otherPods: replicaOnB,
      result: skewed,
    },
    {
      rule: 'measures from 0 with fewer domains than minDomains',
      spec: spreading({ ...honorsTaints, minDomains: 2 }),
      otherPods: replicaOnB,
      result: skewed,
    },
  ])('$rule', expectResult);
});

describe('of two feasible nodes, the scheduler chooses', () => {
  const otherNodes = [node('b'), node('c')];
  const oneCpu = requesting({ cpu: '1' });

  it.each<Row>([
    {
      rule: 'the one with more free CPU',
      otherNodes,
      otherPods: [pod('db', 'b', oneCpu)],
      result: 'c',
    },
    {
      rule: 'the one of which the pod takes a smaller share',
      spec: oneCpu,
      otherNodes: [node('b'), nodeWith('c', { cpu: '8' })],
      result: 'c',
    },
    {
      rule: 'the one with more free memory',
      otherNodes: [nodeWith('b', { memory: '2Gi' }), nodeWith('c', { memory: '2Gi' })],
      otherPods: [pod('db', 'b', requesting({ memory: '1Gi' }))],
      result: 'c',
    },
    {
      rule: 'the one without a replica, even if it is a little fuller',
      otherNodes,
      otherPods: [pod('web', 'b'), pod('db', 'c', oneCpu)],
      result: 'c',
    },
    {
      rule: 'the emptier one despite a replica, if the pod has a required spread',
      spec: { topologySpreadConstraints: [{ topologyKey: 'zone', maxSkew: 5 }] },
      otherNodes,
      otherPods: [pod('web', 'b'), pod('db', 'c', oneCpu)],
      result: 'b',
    },
  ])('$rule', expectResult);
});
