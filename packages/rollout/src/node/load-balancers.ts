// Reads whether a node is in its load balancers, and how long its drain waits for it to leave them.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { isMoment } from '@gardener-inplace/api/internal';
import { exclusionOf, hasExclusionMarks } from '@gardener-inplace/node-state/internal';
import { isReady } from '../objects/helpers.js';
import { whyBeingRemoved } from './taints.js';

/**
 * Returns when the node's wait for its load balancers ends or ended, in milliseconds. Returns
 * undefined if the node has had no such wait.
 */
export function loadBalancerDelayEnd(node: Node): number | undefined {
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
 * Returns the time to add to the measured duration of a node's finished update. A node that someone
 * else has excluded from the load balancers did not wait for them, but the next node may have to.
 */
export const skippedDelay = (node: Node, delay: number): number =>
  exclusionOf(node) === undefined ? 0 : delay;

/**
 * Whether another program or a user has returned the node to service, and left our exclusion on it.
 */
export const isExclusionLeftOver = (node: Node): boolean =>
  node.spec?.unschedulable !== true && hasExclusionMarks(node);
