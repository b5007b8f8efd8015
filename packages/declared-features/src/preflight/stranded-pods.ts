import { requireOptions, type Input, type Node, type Pod } from '@gardener-inplace/api';
import { requiredForScheduling } from '../inference.js';
import { createNodeFeatureIndex } from '../nodes/node-feature-index.js';
import { nameOf, filterByKind, readable } from '../reading.js';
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

const canTakePods = (node: Input<Node>): boolean =>
  readable(
    () =>
      node.spec?.unschedulable !== true &&
      node.status?.conditions?.some(
        (condition) => condition?.type === 'Ready' && condition.status === 'True',
      ) === true,
  ) === true;

const isElsewhere = (name: string, nodes: Iterable<Input<Node>>): boolean => {
  for (const node of nodes) if (nameOf(node) !== name) return true;
  return false;
};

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
  const reasonFor = (name: string): string | undefined => {
    for (const pod of podsOf(name)) {
      const required = requiredForScheduling(pod, kubernetesVersion);
      if (
        required.ok &&
        (required.value.length === 0 || isElsewhere(name, index.feasible(required.value)))
      ) {
        continue;
      }
      const subject = referenceTo(pod);
      const which = `${subject.namespace}/${subject.name}`;
      return required.ok
        ? `pod ${which} needs ${required.value.join(', ')}, which no other node declares`
        : `cannot infer the features that pod ${which} needs: ${required.error.detail}`;
    }
    return undefined;
  };
  return Object.fromEntries(
    filterByKind('Node', nodes).flatMap((node) => {
      const name = nameOf(node) ?? '';
      const reason = reasonFor(name);
      return reason === undefined ? [] : [[name, reason] as const];
    }),
  );
}
