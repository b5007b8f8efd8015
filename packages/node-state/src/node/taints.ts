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
 * Node annotation, set by the controller. The pool that found the node outdated, on a node without
 * a Machine. Allows cleaning up after the node has left the pool.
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

/** The API server allows one taint for a key and an effect, whatever its value. */
const hasItsName = ({ key, effect }: Taint): boolean =>
  key === softTaint.key && effect === softTaint.effect;

const isSoftTaint = (taint: Taint): boolean => hasItsName(taint) && taint.value === softTaint.value;

const taintsOf = ({ spec }: Node): readonly Taint[] => spec?.taints ?? [];

export const hasSoftTaint = (node: Node): boolean => taintsOf(node).some(hasItsName);

export const taintOwnerOf = (node: Node): string | undefined =>
  annotationsOf(node)[taintOwnerAnnotation];

/**
 * Whether the node has a taint that goes with its rollout. machine-controller-manager records no
 * owner for those of its candidates.
 */
export function hasTaintOfRollout(node: Node, { candidate, claim }: NodeMarks): boolean {
  const owner = taintOwnerOf(node);
  return (
    taintsOf(node).some(isSoftTaint) &&
    (owner === undefined ? candidate || claim !== undefined : owner !== '')
  );
}

/** The owner of the taint, if the node has it from us. */
export const taintedBy = (node: Node): string | undefined =>
  (taintsOf(node).some(isSoftTaint) && taintOwnerOf(node)) || undefined;

/**
 * A patch replaces the whole list of taints. Its precondition keeps it from undoing what others
 * have changed meanwhile.
 */
export const withSoftTaint = (node: Node): readonly Taint[] => [...taintsOf(node), softTaint];

export const withoutSoftTaint = (node: Node): readonly Taint[] =>
  taintsOf(node).filter((taint) => !isSoftTaint(taint));

/** Kubernetes' own taints only mirror the node's conditions and its cordon. */
const builtInPrefix = 'node.kubernetes.io/';

/**
 * Whether a taint keeps pods off and is neither one of Kubernetes' own nor the one that closes a
 * node.
 */
export const isHard = ({ key, effect }: Taint): boolean =>
  (effect === 'NoSchedule' || effect === 'NoExecute') &&
  !key.startsWith(builtInPrefix) &&
  key !== marks.closed;

/** The value of the annotation that records which taints a node had when its update began. */
export const taintsBefore = (node: Node): string =>
  (node.spec?.taints ?? [])
    .filter(isHard)
    .map(({ key }) => key)
    .join(',');
