// The exported form of `transitionNode`. Its overloads say for each event who sends it and when.
import type { Node } from '@gardener-inplace/api';
import { transitionNode as transitionCheckedNode, type NodeTransition } from '../node/next.js';
import type { NodeEvent } from '../node/transitions.js';
import type { ObjectInput } from '../objects/read.js';
import {
  checkArguments,
  resolveOptions,
  type TransitionNodeOptions,
} from './transition-arguments.js';

// An editor shows no comment for a string, so each event has a signature of its own.

/**
 * Your controller sends this when an Idle node needs an update. It becomes a Candidate, which the
 * cluster autoscaler leaves alone.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'template-changed',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this, with a `target`, when it is a Candidate's or a Selected node's turn.
 * It cordons the node; evict its pods next.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'slot-granted',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this once it has seen that the node's pods are gone. It lets the agent
 * start the update.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'drained',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * The node's agent sends this when the node is Ready, before it changes anything. It records the
 * attempt.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'attempt-started',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * The node's agent sends this when it has installed a target: by default that of its open attempt,
 * or else the node's. The node stays cordoned. A success after a failure still counts.
 *
 * Pass the `target` that the agent has installed, because a success counts only for that target. An
 * agent that only sets a label names no target, so the default applies to it too.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'update-succeeded',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * The node's agent sends this, with a `message`, when it stops trying to update the node. The node
 * stays cordoned.
 *
 * A late failure fails the node whatever its target, because it leaves the machine in doubt.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'update-failed',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this when a Succeeded node is healthy again. It removes the marks and the
 * cordon, notes the target in `marks.lastUpdate`, and the node is Idle. It is refused if the
 * success was for another target: send `result-rejected` then.
 *
 * A node that was cordoned before the update stays cordoned. The node keeps the annotations
 * `inplace.gardener.cloud/attempt` and `inplace.gardener.cloud/last-update`, and the condition
 * `InPlaceUpdate` with the reason `UpdateSuccessful`. They trigger no further update.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'move-seen',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this when it has seen a result and the node stays cordoned. It removes the
 * ready mark, so that no agent starts again.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'acknowledged',
  options: TransitionNodeOptions,
): NodeTransition;
/** Your controller sends this when the agent has not reported a result in time. The node fails. */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'deadline-passed',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this, with a `message`, when the node's pods do not leave. The node returns
 * to service as a Candidate.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'drain-given-up',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this when a node no longer needs its update, and is not Ready yet. It
 * returns to service as Idle.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'template-reverted',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this, with the new `target`, when that changes while the node is Draining
 * or has a result. The drain starts again.
 *
 * If your agent names no target in its result, do not send this while it may still be at work.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'retargeted',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this when a Draining or Ready node turns out to run its target already. It
 * is Succeeded without its agent.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'already-updated',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this when a node is Draining again after its attempt has ended, as after
 * `result-removed`. It renews the claim, and so dates the new drain. It is optional, because
 * `drained` renews such a claim too.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'run-over',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this when the agent has reported success for another target. The node is
 * drained and updated again.
 *
 * `marks.rejectedResults` counts these rounds. To give up, send `rejected-too-often` instead.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'result-rejected',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this when the agent keeps reporting success for another target. The node
 * fails.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'rejected-too-often',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * Your controller sends this when it finishes an update that another orchestrator began, or when a
 * Draining node has lost its cordon. It claims and cordons the node.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'taken-over',
  options: TransitionNodeOptions,
): NodeTransition;
/** A user's tool sends this to choose a Candidate of a manual pool for the next update. */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'user-selected',
  options: TransitionNodeOptions,
): NodeTransition;
/** A user's tool sends this to take that choice back. It does not stop a drain that has begun. */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'user-unselected',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * A user's tool sends this when the cause of a failure is fixed. The node is drained and updated
 * again.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'retry-requested',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * A user's tool sends this in place of `retry-requested` when machine-controller-manager is in
 * charge of the node.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'drain-requested',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * A user's tool sends this when it only removes the result of a Failed node. Prefer
 * `retry-requested`.
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: 'result-removed',
  options: TransitionNodeOptions,
): NodeTransition;
/**
 * The next phase of a node after an event, and the patches that take it there. It covers the events
 * of the orchestrator, the agent and the user; `possibleTransitions` lists them. It does not drain
 * the node or keep to a limit: the planners do that for a pool.
 *
 * @throws TypeError if the node has no name, the event does not exist, or an option is missing,
 *   misspelt or invalid.
 * @example
 * transitionNode(node, 'slot-granted', { now: new Date(), target: 'v2' });
 * // { ok: true, phase: 'Draining', … }
 */
export function transitionNode(
  node: ObjectInput<Node>,
  event: NodeEvent,
  options: TransitionNodeOptions,
): NodeTransition;
export function transitionNode(
  node: ObjectInput<Node>,
  event: NodeEvent,
  options: TransitionNodeOptions,
): NodeTransition {
  const checkedNode = checkArguments(node, event, options);
  return transitionCheckedNode(checkedNode, event, resolveOptions(options, checkedNode));
}
