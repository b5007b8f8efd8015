// The blockers that only an InPlacePool has, on top of the core's. They keep a node from starting
// its update, or from being given the commands that the pool's spec has now.
import type { Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import { hasOpenAttempt } from '@gardener-inplace/node-state/internal';
import type { GateFacts } from '../../../core/gate.js';
import type { NodeFacts } from '../../../core/node.js';
import { type Blocker, createBlocker } from '../../../objects/blocker.js';
import { nameOf, own } from '../../../objects/helpers.js';
import { reasons } from '../../../objects/reasons.js';
import { poolsBefore } from './after.js';
import type { PoolContext } from './context.js';
import { whyUnknown } from './host-answers.js';

/**
 * Returns why the node must not start. This is the gate that the pool gives to the core. The first
 * of these is reported:
 * 1. The node must not get the current commands.
 * 2. The pool does not know whether the node needs the update.
 * 3. The pool does not know whether a node that this round has updated is up to date.
 * 4. The pool waits for one that it names in `spec.after`.
 * 5. Another InPlacePool that shares nodes with this one is in the way.
 */
export function findStartBlocker(
  context: PoolContext,
  node: Node,
  { away }: GateFacts,
): Blocker | undefined {
  const name = nameOf(node);
  return (
    findRefusal(context, name) ??
    whyUnknown(context, name) ??
    context.round.silenceBlocker ??
    context.earlierPool?.blocker ??
    context.sharing?.gate(name, (away ?? []).map(nameOf))
  );
}

/**
 * Returns why the node must not get the pool's current commands: the pool is invalid, the
 * caller's `review` says that the node must not be drained, or the node's agent is too old.
 */
export function findRefusal(
  { invalid, snapshot, oldAgents }: PoolContext,
  name: string,
): Blocker | undefined {
  const refusal = own(snapshot.review.refusals, name);
  return invalid ?? (refusal && createBlocker(refusal)) ?? oldAgents.get(name);
}

/**
 * Returns why a node that holds a slot has to wait before it gets new commands. New commands are
 * another update, so a pause and `spec.after` apply to them.
 */
export function findPauseReason(context: PoolContext, member: NodeFacts): Blocker | undefined {
  if (context.pool.spec.paused === true) return reasons.paused;
  return isAwaitedRepair(context, member) ? undefined : context.earlierPool?.blocker;
}

/**
 * Whether the pools that go first may themselves be waiting for the repair of this node, because it
 * is a control plane node or is in their way.
 */
function isAwaitedRepair(
  { pool, otherPools, sharing }: PoolContext,
  { name, node, phase, marks }: NodeFacts,
): boolean {
  // The node holds a slot, and `Draining` is the first phase that does. Any other comes after it.
  const hasUpdateBegun = phase !== 'Draining' || hasOpenAttempt(marks);
  if (!hasUpdateBegun) return false;

  return isControlPlaneNode(node) || sharing?.holdsUp(name, poolsBefore(pool, otherPools)) === true;
}
