// The taints that an update sets, and those that it finds on the node.
import { marks, type Node, type Taint } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import type { NodeMarks } from './marks.js';

/**
 * Node annotation, set by the controller. Who set the taint `prefer-no-schedule`. Empty if the
 * controller did not set the taint.
 */
export const taintOwnerAnnotation = 'inplace.gardener.cloud/tainted-by';

/**
 * The value of `tainted-by` while no soft taint on the node is ours. A missing annotation means
 * something else: a candidate's taint then comes from machine-controller-manager.
 */
export const noTaintOwner = '';

/**
 * Node annotation, set by the controller. The pool that found the node outdated, on a node without
 * a Machine. Other rollouts leave the node's marks alone, and the pool removes them if the node
 * leaves it.
 */
export const poolAnnotation = 'inplace.gardener.cloud/candidate-of';

/**
 * The taint of waiting nodes. It sends evicted pods to updated nodes, where they are not evicted
 * again.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
const softTaint = {
  key: marks.preferNoSchedule,
  value: 'True',
  effect: 'PreferNoSchedule',
} as const;

/**
 * Whether the node has a taint with the key and effect of the soft taint. The value does not
 * matter, because the API server allows only one taint for a key and an effect.
 */
export const hasSoftTaint = (node: Node): boolean => taintsOf(node).some(hasSoftKeyAndEffect);

/** Returns the annotation `tainted-by` as it is, even if it is empty or the taint is gone. */
export const taintOwnerOf = (node: Node): string | undefined =>
  annotationsOf(node)[taintOwnerAnnotation];

/** Returns the owner of the soft taint, if the node has that taint and we set it. */
export function taintedBy(node: Node): string | undefined {
  if (!taintsOf(node).some(isSoftTaint)) return undefined;
  return taintOwnerOf(node) || undefined;
}

/** Whether the node has a soft taint that belongs to its rollout, and is removed with it. */
export function hasTaintOfRollout(node: Node, { candidate, claim }: NodeMarks): boolean {
  if (!taintsOf(node).some(isSoftTaint)) return false;

  const owner = taintOwnerOf(node);
  if (owner !== undefined) return owner !== noTaintOwner;

  // machine-controller-manager taints its candidates without recording an owner.
  return candidate || claim !== undefined;
}

/**
 * Returns all taints of the node, because a patch replaces the whole list. The patch's precondition
 * keeps it from undoing what others have changed meanwhile.
 */
export const withSoftTaint = (node: Node): readonly Taint[] => [...taintsOf(node), softTaint];

export const withoutSoftTaint = (node: Node): readonly Taint[] =>
  taintsOf(node).filter((taint) => !isSoftTaint(taint));

/**
 * Whether a taint keeps pods off the node. Kubernetes' own taints do not count, because they only
 * mirror the node's conditions and its cordon. Neither does our taint `closed`.
 */
export function isHardTaint({ key, effect }: Taint): boolean {
  if (effect !== 'NoSchedule' && effect !== 'NoExecute') return false;
  return !key.startsWith('node.kubernetes.io/') && key !== marks.closed;
}

/** Formats the annotation that records which hard taints a node had when its update began. */
export const taintsBefore = (node: Node): string =>
  taintsOf(node)
    .filter(isHardTaint)
    .map(({ key }) => key)
    .join(',');

const taintsOf = ({ spec }: Node): readonly Taint[] => spec?.taints ?? [];

const hasSoftKeyAndEffect = ({ key, effect }: Taint): boolean =>
  key === softTaint.key && effect === softTaint.effect;

const isSoftTaint = (taint: Taint): boolean =>
  hasSoftKeyAndEffect(taint) && taint.value === softTaint.value;
