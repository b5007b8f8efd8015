import { describe, expect, it } from '@jest/globals';
import { marks, type Node, type NodeSpec, type Pod, type PodSpec } from '@gardener-inplace/api';
import { preflight, strandedPods } from '../../src/index.js';
import { restartAllPod } from '../pods.js';

const restartAll = 'RestartAllContainersOnContainerExits';
const off = { featureGates: { [restartAll]: false } };

const node = (name: string, labels: Record<string, string> = {}, spec: NodeSpec = {}): Node => ({
  metadata: { name, labels },
  spec,
  status: {
    declaredFeatures: [restartAll],
    nodeInfo: { kubeletVersion: '1.36.2' },
    conditions: [{ type: 'Ready', status: 'True' }],
  },
});
const tainted = (key: string, effect = 'NoSchedule') => ({ taints: [{ key, effect }] }) as NodeSpec;
const affinity = (key: string, operator: string, value: string): object => ({
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchExpressions: [{ key, operator, values: [value] }] }],
      },
    },
  },
});
const onHome = (spec: PodSpec = {}, name = 'p'): Pod =>
  restartAllPod({ nodeName: 'home', ...spec }, name);
const home = node('home', { pool: 'gpu' });
const gpuPool = { nodeSelector: { pool: 'gpu' } };

describe.each<[string, PodSpec, Node, boolean]>([
  ['has the selected label', gpuPool, node('other', { pool: 'gpu' }), true],
  ['lacks the selected label', gpuPool, node('other', { pool: 'web' }), false],
  ['meets the affinity', affinity('gpus', 'Gt', '4'), node('other', { gpus: '8' }), true],
  ['misses the affinity', affinity('gpus', 'Gt', '4'), node('other', { gpus: '2' }), false],
  ['has a taint', {}, node('other', {}, tainted('db')), false],
  ['has a taint that evicts', {}, node('other', {}, tainted('db', 'NoExecute')), false],
  [
    'has a tolerated taint',
    { tolerations: [{ key: 'db', operator: 'Exists' }] },
    node('other', {}, tainted('db')),
    true,
  ],
  ['has a soft taint', {}, node('other', {}, tainted('db', 'PreferNoSchedule')), true],
  ['is closed before its drain', {}, node('other', {}, tainted(marks.closed)), true],
  ['is starting', {}, node('other', {}, tainted(marks.criticalComponentsTaint)), true],
  ['is cordoned', {}, node('other', {}, { unschedulable: true }), false],
  ['has unreadable taints', {}, node('other', {}, { taints: 7 as never }), false],
])('if the only other node %s', (_, spec, other, canMove) => {
  const nodes = [home, other];
  const pods = [onHome(spec)];

  it(`preflight ${canMove ? 'changes' : 'keeps'} the pod's node`, () => {
    const { stranded, order } = preflight({ nodes, pods, change: { ...off, nodes: ['home'] } });
    expect([stranded.length, order]).toEqual(canMove ? [0, ['home']] : [1, []]);
  });

  it(`strandedPods ${canMove ? 'lets it drain' : 'holds it'}`, () => {
    const cluster = { nodes: [home], allNodes: nodes, podsOf: () => pods };
    const reasons = strandedPods({ ...cluster, kubernetesVersion: '1.36.2' });
    expect(Object.keys(reasons)).toEqual(canMove ? [] : ['home']);
  });
});

describe('a change of all nodes', () => {
  const updating = node('other', { [marks.selected]: 'true' }, { unschedulable: true });
  const keptNodes = (nodes: readonly Node[], pods: readonly Pod[]) =>
    preflight({ nodes, pods, change: off }).blocked.map((blocked) => blocked.node);

  it.each<[string, readonly Node[], readonly Pod[], readonly string[]]>([
    [
      'a node of the selected pool',
      [home, node('gpu', { pool: 'gpu' }), node('web')],
      [onHome(gpuPool)],
      ['gpu'],
    ],
    [
      'one node for each selected pool',
      [home, node('web', { pool: 'web' }), node('rest')],
      [onHome(gpuPool), onHome({ nodeName: 'web', nodeSelector: { pool: 'web' } }, 'q')],
      ['home', 'web'],
    ],
    [
      'the node of a pod that tolerates no taint',
      [node('home', {}, tainted('db')), node('other', {}, tainted('db'))],
      [onHome()],
      ['home'],
    ],
    ['no node whose update has begun', [home, updating], [onHome()], ['home']],
  ])('keeps %s', (_, nodes, pods, kept) => {
    expect(keptNodes(nodes, pods)).toEqual(kept);
  });
});

describe('what is no reason to stop', () => {
  it.each<[Record<string, string>, readonly string[]]>([
    [{ [marks.selected]: 'true' }, ['home']],
    [{ [marks.selected]: 'true', [marks.updateResult]: 'failed' }, []],
  ])('the cordon of an update ends unless it fails: %j', (labels, order) => {
    const nodes = [home, node('other', labels, { unschedulable: true })];
    const change = { ...off, nodes: ['home'] };
    expect(preflight({ nodes, pods: [onHome()], change }).order).toEqual(order);
  });

  it('a pod stays on a node that keeps its feature, whatever the taints', () => {
    const nodes = [node('home', {}, tainted('db'))];
    const result = preflight({ nodes, pods: [onHome()], change: { kubeletVersion: '1.36.3' } });
    expect([result.stranded, result.order]).toEqual([[], ['home']]);
  });

  it.each<[string, Partial<Pod>]>([
    ['a DaemonSet pod', { metadata: { ownerReferences: [{ kind: 'DaemonSet' } as never] } }],
    ['a static pod', { metadata: { annotations: { 'kubernetes.io/config.mirror': 'x' } } }],
    ['a pod that has ended', { status: { phase: 'Succeeded' } }],
  ])('a drain does not move %s', (_, fields) => {
    const podsOf = () => [{ ...onHome(gpuPool), ...fields }];
    const cluster = { nodes: [home], allNodes: [home, node('other')], podsOf };
    expect(strandedPods({ ...cluster, kubernetesVersion: '1.36.2' })).toEqual({});
  });
});
