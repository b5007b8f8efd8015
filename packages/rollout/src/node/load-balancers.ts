import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf, isMoment } from '@gardener-inplace/api/helpers';
import { exclusionOf, hasExclusionMarks } from '@gardener-inplace/node-state/internal';
import { isReady } from '../objects/helpers.js';
import { whyBeingRemoved } from './taints.js';

/**
 * When the node's wait for its load balancers ends or ended, in milliseconds. Undefined if it has
 * had none.
 */
export function endOfDelay(node: Node): number | undefined {
  const stored = annotationsOf(node)[marks.drainNotBefore];
  return stored !== undefined && isMoment(stored) ? Date.parse(stored) : undefined;
}

/** Whether load balancers can go on sending traffic to the node. */
export const takesTraffic = (node: Node): boolean =>
  isReady(node) &&
  node.spec?.unschedulable !== true &&
  exclusionOf(node) === undefined &&
  whyBeingRemoved(node) === undefined;

/**
 * What to add to the measured update of a node that is back. One that has somebody else's label did
 * not wait, but the next may.
 */
export const skippedDelay = (node: Node, delay: number): number =>
  exclusionOf(node) === undefined ? 0 : delay;

/**
 * Whether another program or a user has returned the node to service, and left our exclusion on it.
 */
export const isExclusionLeftOver = (node: Node): boolean =>
  node.spec?.unschedulable !== true && hasExclusionMarks(node);
