// The label that takes a node out of its load balancers. Kubernetes and MetalLB look only at its presence, so the value can name its owner.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { labelsOf } from './marks.js';

/** With any other value, the label is somebody else's, such as kubeadm's on a control plane node. */
export const ownExclusion = 'gardener-inplace';

export const exclusionOf = (node: Node): string | undefined => labelsOf(node)[marks.excludeFromLoadBalancers];

/** Whether the node has our label or the annotation that goes with it. */
export const hasExclusionMarks = (node: Node): boolean =>
  exclusionOf(node) === ownExclusion || annotationsOf(node)[marks.drainNotBefore] !== undefined;

/** The changes that remove those two. Somebody else's label stays. */
export function exclusionRemoval(node: Node): Readonly<Partial<Record<'labels' | 'annotations', Readonly<Record<string, null>>>>> {
  if (!hasExclusionMarks(node)) return {};
  const annotations = { [marks.drainNotBefore]: null };
  return exclusionOf(node) === ownExclusion ? { labels: { [marks.excludeFromLoadBalancers]: null }, annotations } : { annotations };
}
