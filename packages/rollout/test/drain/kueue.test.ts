import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { trimPod } from '../../src/drain/trim-pod.js';
import { checkDrain, planConductor } from '../../src/index.js';
import { createPodReader } from '../../src/reading.js';
import { begun, budget, member } from '../core/budgets/workloads.js';
import { candidate, ManualPool, selections } from '../support/manual-pool.js';

type Marks = Readonly<Record<string, string>>;

interface Given {
  readonly labels?: Marks;
  readonly annotations?: Marks;
  readonly nodeSelector?: Marks;
}

const host = { 'kubernetes.io/hostname': 'node-01' };
const managed = { 'kueue.x-k8s.io/managed': 'true' };
const placed = { 'kueue.x-k8s.io/podset-unconstrained-topology': 'true' };
const group = { 'kueue.x-k8s.io/pod-group-name': 'store' };

/** Two pods on node-01, of which one may be unavailable. Only node-01 has a fast disk. */
function clusterOf(
  { labels = managed, annotations = placed, nodeSelector = host }: Given,
  read: (pod: Pod) => Pod,
) {
  const snapshot = new ManualPool({
    'node-01': candidate,
    'node-02': { ...candidate, held: true },
  }).snapshot();
  const nodes = snapshot.nodes.map((node) => {
    const name = node.metadata!.name!;
    const more = {
      'kubernetes.io/hostname': name,
      rack: `rack-${name}`,
      gpu: 'yes',
      disk: name === 'node-01' ? 'fast' : 'slow',
    };
    return {
      ...node,
      metadata: { ...node.metadata, labels: { ...node.metadata?.labels, ...more } },
    };
  });
  const pods = ['node-01', 'node-01', 'node-02', 'node-02', 'node-02', 'node-02'].map(
    (nodeName, index) => ({
      ...member(index, nodeName, { labels: { app: 'store', ...labels }, annotations }),
      spec: {
        nodeName,
        containers: [{ name: 'main' }],
        ...(nodeName === 'node-01' && { nodeSelector }),
      },
    }),
  );
  return { ...snapshot, nodes, pods: pods.map(read), budgets: [budget({ most: 1 })] };
}

describe.each<[string, (pod: Pod) => Pod]>([
  ['whole', (pod) => pod],
  ['trimmed', trimPod],
  [
    'read with their whole spec',
    (pod) => createPodReader({ needsFeatures: () => true })(pod).value!,
  ],
])('pods that are %s, and whose selector names one node', (_, read) => {
  it.each<[string, boolean, Given]>([
    ['Kueue has chosen the host', true, {}],
    [
      'it has chosen within a required topology',
      true,
      { annotations: { 'kueue.x-k8s.io/podset-required-topology': 'rack' } },
    ],
    [
      'it has chosen within a preferred topology',
      true,
      { annotations: { 'kueue.x-k8s.io/podset-preferred-topology': 'rack' } },
    ],
    [
      'an older Kueue has chosen',
      true,
      { labels: { ...managed, 'kueue.x-k8s.io/tas': 'true' }, annotations: {} },
    ],
    ['it has chosen a rack', true, { nodeSelector: { rack: 'rack-node-01' } }],
    ['the rest of the selector fits another node', true, { nodeSelector: { ...host, gpu: 'yes' } }],
    [
      'the rest of the selector fits no other node',
      false,
      { nodeSelector: { ...host, disk: 'fast' } },
    ],
    ['Kueue only admits them', false, { annotations: {} }],
    ['Kueue does not manage them', false, { labels: {} }],
    ['their group keeps its place', false, { labels: { ...managed, ...group } }],
    ['an annotation names their group', false, { annotations: { ...placed, ...group } }],
  ])('if %s, they can leave: %s', (__, canLeave, given) => {
    const cluster = clusterOf(given, read);
    const risks = checkDrain(cluster, { nodeNames: ['node-01'] });
    expect({
      starts: selections(planConductor(cluster, {}, begun)).includes('node-01'),
      passesCheck: !risks.some(({ kind }) => kind === 'IMPOSSIBLE_BUDGET' || kind === 'NO_ROOM'),
    }).toEqual({ starts: canLeave, passesCheck: canLeave });
  });
});
