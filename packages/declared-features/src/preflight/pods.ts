// Reads what the preflight needs to know about a pod, apart from the features that it requires.
import type { Input, Pod } from '@gardener-inplace/api';
import { nameOf, tryRead } from '../reading.js';
import { stringOrEmpty } from '../text.js';

/** Identifies a pod. */
export interface PodReference {
  readonly namespace: string;
  readonly name: string;
}

/** Returns a pod's namespace and name. A missing one is an empty string. @internal */
export const referenceTo = (pod: Input<Pod>): PodReference => ({
  namespace: stringOrEmpty(tryRead(() => pod.metadata?.namespace)),
  name: nameOf(pod) ?? '',
});

/**
 * Whether a pod has ended. The kubelet does not admit such a pod again when it restarts.
 *
 * @internal
 */
export const isTerminal = (pod: Input<Pod>): boolean => {
  const phase = tryRead(() => pod.status?.phase);
  return phase === 'Succeeded' || phase === 'Failed';
};

/**
 * Whether a pod can run only on its own node, because it belongs to a DaemonSet or is a static pod.
 * The mirror pod of a static pod is owned by its Node, and has the mirror annotation.
 *
 * @internal
 */
export const isTiedToNode = (pod: Input<Pod>): boolean =>
  tryRead(() => isOwnedByDaemonSetOrNode(pod) || hasMirrorAnnotation(pod)) === true;

function isOwnedByDaemonSetOrNode(pod: Input<Pod>): boolean {
  const owners: unknown = pod.metadata?.ownerReferences;
  if (!Array.isArray(owners)) return false;
  return owners.some((owner) => owner?.kind === 'DaemonSet' || owner?.kind === 'Node');
}

const hasMirrorAnnotation = (pod: Input<Pod>): boolean =>
  pod.metadata?.annotations?.['kubernetes.io/config.mirror'] !== undefined;
