// The label that takes a node out of its load balancers. Calico obeys only the value `true`, so an
// annotation says that the label is ours.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { labelsOf } from './marks.js';

/** What we set, in one write. */
export const exclusionMarks = {
  labels: { [marks.excludeFromLoadBalancers]: 'true' },
  annotations: { [marks.excludedByUs]: 'true' },
};

/** The release 0d44562 wrote this value, and no annotation. */
const earlierValue = 'gardener-inplace';

export const exclusionOf = (node: Node): string | undefined =>
  labelsOf(node)[marks.excludeFromLoadBalancers];

const claimsExclusion = (node: Node): boolean =>
  annotationsOf(node)[marks.excludedByUs] !== undefined;

/** Any other label is somebody else's, such as kubeadm's on a control plane node. */
export const hasOwnExclusion = (node: Node): boolean =>
  exclusionOf(node) === earlierValue || (exclusionOf(node) === 'true' && claimsExclusion(node));

/**
 * Whether somebody has removed or changed our label. The annotation must then go, or a later `true`
 * of theirs would pass for ours.
 */
export const hasLostExclusion = (node: Node): boolean =>
  claimsExclusion(node) && !hasOwnExclusion(node);

/** Whether the node has our label or an annotation that goes with it. */
export const hasExclusionMarks = (node: Node): boolean =>
  hasOwnExclusion(node) ||
  claimsExclusion(node) ||
  annotationsOf(node)[marks.drainNotBefore] !== undefined;

/** The changes that remove those marks. Somebody else's label stays. */
export function exclusionRemoval(
  node: Node,
): Readonly<Partial<Record<'labels' | 'annotations', Readonly<Record<string, null>>>>> {
  if (!hasExclusionMarks(node)) return {};
  const annotations = { [marks.drainNotBefore]: null, [marks.excludedByUs]: null };
  return hasOwnExclusion(node)
    ? { labels: { [marks.excludeFromLoadBalancers]: null }, annotations }
    : { annotations };
}
