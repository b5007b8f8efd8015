// Decides whether a pod may run on a node, apart from declared features: by its node selector, its
// required node affinity and its tolerations.
import type { Input, Node, Pod, Taint } from '@gardener-inplace/api';
import {
  lastingTaints,
  nodeSelectionKey,
  podSelectsNode,
  showsRunningUpdate,
  toleratesAll,
} from '@gardener-inplace/api/internal';
import { tryRead } from '../reading.js';

/** A node as a place for pods. @internal */
export interface Host {
  readonly node: Node;
  /** The taints that keep pods off. Undefined if they cannot be read. */
  readonly taints: readonly Taint[] | undefined;
  /** Whether the node is in the middle of an update, after which it takes pods again. */
  readonly isBeingUpdated: boolean;
}

/** @internal */
export function readHost(input: Input<Node>): Host {
  // The matching reads no timestamp, so a client's Dates do not matter.
  const node = input as Node;
  const isBeingUpdated = tryRead(() => showsRunningUpdate(node)) === true;
  return { node, taints: tryRead(() => lastingTaints(node, () => isBeingUpdated)), isBeingUpdated };
}

/** Whether the scheduler may place the pod on the node. False if either is malformed. @internal */
export function mayRunOn(input: Input<Pod>, { node, taints }: Host): boolean {
  const pod = input as Pod;
  if (taints === undefined) return false;
  return tryRead(() => podSelectsNode(pod, node) && toleratesAll(pod, taints)) === true;
}

/** Returns equal keys for pods that may run on the same nodes, as replicas do. @internal */
export function constraintsKey(input: Input<Pod>): string | undefined {
  const pod = input as Pod;
  return tryRead(() => JSON.stringify([nodeSelectionKey(pod), pod.spec?.tolerations]));
}
