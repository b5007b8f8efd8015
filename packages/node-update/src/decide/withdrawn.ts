// An update can take long, so both engines look at the Node again before a step that disrupts pods.
// They see only its present state: an uncordon goes unnoticed if the controller has cordoned the
// node again by then.
import type { Node } from '@gardener-inplace/api';
import { type Order, orderView } from '@gardener-inplace/node-state/agent';
import type { Timeouts } from '../settings.js';

/**
 * Whether pods may have come since the drain. None is scheduled to a Node that does not exist, and
 * a reboot may be what registers it.
 */
export const isWithdrawn = (node: Node | undefined, order: Order): boolean =>
  node !== undefined && orderView(node, order).isWithdrawn;

export const withdrawnCause = 'the node was deselected, uncordoned or registered again';

/**
 * How long to try to read the Node, in milliseconds. Then the update goes on: its next step may be
 * what brings the API server back.
 */
export const nodeReadTimeout = ({ poll, reboot }: Pick<Timeouts, 'poll' | 'reboot'>): number =>
  Math.min(30 * poll, reboot / 2);
