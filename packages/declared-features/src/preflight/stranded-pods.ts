// Finds the nodes that cannot be drained, because no other node has the features that one of their
// pods needs.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';
import { requiredForScheduling } from '../inference.js';
import { createNodeFeatureIndex, type NodeFeatureIndex } from '../nodes/node-feature-index.js';
import { nameOf, filterByKind, tryRead } from '../reading.js';
import { referenceTo } from './pods.js';

/**
 * The nodes that `strandedPods` considers draining, and the cluster that would have to take their
 * pods.
 */
export interface StrandedPodsInput<N = Node, P = Pod> {
  /** Nodes that might be drained. */
  readonly nodes: readonly N[];
  /** Every node of the cluster. */
  readonly allNodes: readonly N[];
  /** Pods that a drain would move. */
  readonly podsOf: (node: string) => readonly P[];
  /** Version of the scheduler: decides which features count. */
  readonly kubernetesVersion: string;
}

/**
 * Finds the nodes that run a pod whose required features no other node declares. Call it before
 * cordoning. To try a change of the nodes' features, use `preflight`.
 *
 * @returns the reason for each such node, by node name.
 */
export function strandedPods(
  input: StrandedPodsInput<Input<Node>, Input<Pod>>,
): Readonly<Record<string, string>> {
  requireOptions('strandedPods', input, ['nodes', 'allNodes', 'podsOf'], ['kubernetesVersion']);
  const { nodes, allNodes, podsOf, kubernetesVersion } = input;
  const index = createNodeFeatureIndex(filterByKind('Node', allNodes).filter(canTakePods));

  const reasons = new Map<string, string>();
  for (const node of filterByKind('Node', nodes)) {
    const nodeName = nameOf(node) ?? '';
    for (const pod of podsOf(nodeName)) {
      const reason = whyStranded(pod, nodeName, index, kubernetesVersion);
      if (reason === undefined) continue;
      reasons.set(nodeName, reason);
      break;
    }
  }
  return Object.fromEntries(reasons);
}

/** Says why a pod cannot move away from its node. Returns undefined if it can. */
function whyStranded(
  pod: Input<Pod>,
  nodeName: string,
  availableNodes: NodeFeatureIndex<Input<Node>>,
  kubernetesVersion: string,
): string | undefined {
  const required = requiredForScheduling(pod, kubernetesVersion);
  if (!required.ok) {
    return `cannot infer the features that pod ${formatPodName(pod)} needs: ${required.error.detail}`;
  }
  if (required.value.length === 0) return undefined;

  for (const node of availableNodes.feasible(required.value)) {
    if (nameOf(node) !== nodeName) return undefined;
  }
  return `pod ${formatPodName(pod)} needs ${required.value.join(', ')}, which no other node declares`;
}

function formatPodName(pod: Input<Pod>): string {
  const { namespace, name } = referenceTo(pod);
  return `${namespace}/${name}`;
}

/** Whether a node is ready and not cordoned. A node that cannot be read takes no pods. */
const canTakePods = (node: Input<Node>): boolean =>
  tryRead(() => node.spec?.unschedulable !== true && isReady(node)) === true;

const isReady = (node: Input<Node>): boolean =>
  node.status?.conditions?.some(
    (condition) => condition?.type === 'Ready' && condition.status === 'True',
  ) === true;
