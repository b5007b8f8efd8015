// The label that takes a node out of its load balancers. Calico obeys only the value `true`, so the
// value cannot name an owner. An annotation says that the label is ours.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { labelsOf } from './marks.js';

/** The label and the annotation that exclude a node. They are set in one write. */
export const exclusionMarks = {
  labels: { [marks.excludeFromLoadBalancers]: 'true' },
  annotations: { [marks.excludedByUs]: 'true' },
};

/** A node may carry our exclusion as this value of the label, without the annotation. */
const legacyValue = 'gardener-inplace';

/** Returns the value of the label, no matter who set it. */
export const exclusionOf = (node: Node): string | undefined =>
  labelsOf(node)[marks.excludeFromLoadBalancers];

/** Whether we set the label. Others set it too, as kubeadm does on a control plane node. */
export function hasOwnExclusion(node: Node): boolean {
  const value = exclusionOf(node);
  return value === legacyValue || (value === 'true' && hasOwnerAnnotation(node));
}

/**
 * Whether our label was removed or changed. The annotation must then be removed too, or a label
 * that another component sets later would be mistaken for ours.
 */
export const hasLostExclusion = (node: Node): boolean =>
  hasOwnerAnnotation(node) && !hasOwnExclusion(node);

/** Whether the node has our label or an annotation that goes with it. */
export const hasExclusionMarks = (node: Node): boolean =>
  hasOwnExclusion(node) ||
  hasOwnerAnnotation(node) ||
  annotationsOf(node)[marks.drainNotBefore] !== undefined;

/** Part of a merge patch of `metadata`, in which null removes a key. */
interface MetadataRemoval {
  readonly labels?: Readonly<Record<string, null>>;
  readonly annotations?: Readonly<Record<string, null>>;
}

/** Returns the changes that remove our label and annotations. A label that is not ours stays. */
export function exclusionRemoval(node: Node): MetadataRemoval {
  if (!hasExclusionMarks(node)) return {};

  const annotations = { [marks.drainNotBefore]: null, [marks.excludedByUs]: null };
  return hasOwnExclusion(node)
    ? { labels: { [marks.excludeFromLoadBalancers]: null }, annotations }
    : { annotations };
}

const hasOwnerAnnotation = (node: Node): boolean =>
  annotationsOf(node)[marks.excludedByUs] !== undefined;
