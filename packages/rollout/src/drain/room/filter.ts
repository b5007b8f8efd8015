// Defines what the filters of the scheduler have in common, and counts the reasons for which they
// reject nodes.
import type { Pod } from '@gardener-inplace/api';
import { counted } from '../../objects/helpers.js';
import type { NodeInfo } from './node-info.js';

/**
 * Says why a node cannot take the pod that the filter was created for, or returns undefined if it
 * can. The reason is a phrase that "on 3 nodes" can follow.
 */
export type Filter = (node: NodeInfo) => string | undefined;

/** Where the pods are at one moment of a simulated drain. */
export interface PodLocations {
  readonly drainedNode: NodeInfo;
  /** Returns undefined for a pod that has no node at the moment, or whose node is unknown. */
  readonly nodeOf: (pod: Pod) => NodeInfo | undefined;
}

/** The number of rejected nodes for each reason. A node counts only for its first reason. */
export type Rejections = ReadonlyMap<string, number>;

export function addRejections(
  rejections: Map<string, number>,
  reason: string,
  nodeCount: number,
): void {
  rejections.set(reason, (rejections.get(reason) ?? 0) + nodeCount);
}

/** Returns a phrase such as "too little cpu on 2 nodes, not Ready on 1 node". */
export const describeRejections = (rejections: Rejections): string =>
  [...rejections].map(([reason, count]) => `${reason} on ${counted(count, 'node')}`).join(', ');
