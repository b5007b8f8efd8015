// One attempt of `runNodeRollout` to update a node with its option `update`, and the ways in which
// an attempt ends on the Node: with a result, with a failure, or with a new drain.
import type { Node } from '@gardener-inplace/api';
import { transitionNode } from '@gardener-inplace/node-state';
import {
  type Attempt,
  attemptPatch,
  type Order,
  orderOf,
  orderView,
  readiness,
} from '@gardener-inplace/node-state/agent';
import type { CarriedOutcome, UpdateNote } from './update-notes.js';

/**
 * For how long the outcome of an update that deleted its Node is kept for the Node that registers
 * next.
 */
const carriedMilliseconds = 30 * 60_000;
const maxCarriedFailureLength = 200;

/** An order that this process has taken, with what it needs to carry the order out. */
export interface UpdateOrder extends Order {
  /** The Node as it was last read before the call. */
  readonly node: Node;
  readonly target: string;
  /** The outcome of an earlier call that is not on the Node yet. It replaces a new call. */
  readonly knownOutcome: CarriedOutcome | undefined;
  /** How many processes have died in this update. */
  readonly deaths: number;
}

/** What to do with the outcome of a call. */
export type ResultStep =
  /** Send this merge patch to the Node. */
  | { readonly kind: 'write'; readonly patch: object }
  /** Write nothing: the attempt has ended already, or another attempt has replaced it. */
  | { readonly kind: 'drop' }
  /** The Node that was updated is gone or has lost its marks. Call `carryOutcome`. */
  | { readonly kind: 'carry' };

interface CallResult {
  /** The Node as the server has it now. Undefined if it is gone. */
  readonly node: Node | undefined;
  /** Undefined for a success. */
  readonly failure: string | undefined;
}

/**
 * Decides whether the outcome of a call may be written to the Node.
 *
 * @param now in milliseconds since 1970
 */
export function decideResult(
  order: UpdateOrder,
  { node, failure }: CallResult,
  now: number,
): ResultStep {
  if (node === undefined || node.metadata?.uid !== order.node.metadata?.uid) {
    return { kind: 'carry' };
  }

  // A result would return the node to service while the replica that took over is updating it.
  const { attempt: lastAttempt } = readiness(node);
  const isTakenOver = Date.parse(lastAttempt?.started ?? '') > Date.parse(order.attempt.started);
  if (isTakenOver) return { kind: 'drop' };

  const patch = orderView(node, order).endPatch(new Date(now), failure);
  if (patch !== undefined) return { kind: 'write', patch };

  // The Node takes no result. Without any attempt, it has lost its marks. Otherwise no result is
  // expected for our attempt any more.
  return lastAttempt === undefined ? { kind: 'carry' } : { kind: 'drop' };
}

/**
 * Builds the note that keeps an outcome which is not on the Node. Without it, the machine would be
 * updated a second time.
 *
 * @param now in milliseconds since 1970
 */
export function carryOutcome(
  { attempt, target, node }: UpdateOrder,
  failure: string | undefined,
  now: number,
): UpdateNote {
  const carried = {
    target,
    failure: failure?.slice(0, maxCarriedFailureLength),
    host: systemUuidOf(node),
    uid: node.metadata?.uid,
    until: now + carriedMilliseconds,
  };
  return { stopped: attempt.started, carried };
}

/** Whether a Node has registered in place of the one that a carried outcome is about. */
export function isReregistered(node: Node, carried: CarriedOutcome, now: number): boolean {
  if (systemUuidOf(node) !== carried.host) return false;
  if (now < carried.until) return true;

  // This clock may be ahead, so the server's time of the registration counts too.
  const isNewNode = carried.uid !== undefined && carried.uid !== node.metadata?.uid;
  return isNewNode && Date.parse(node.metadata?.creationTimestamp ?? '') < carried.until;
}

/**
 * Builds the merge patches that fail a node. They do not end its attempt, so a late success still
 * counts. There are none if the node's phase cannot fail.
 *
 * @param message undefined for the usual message of a timeout
 * @param now in milliseconds since 1970
 */
export function buildFailurePatches(
  node: Node,
  message: string | undefined,
  now: number,
): readonly object[] {
  const transition = transitionNode(node, 'deadline-passed', {
    now: new Date(now),
    vocabulary: readiness(node).vocabulary,
    message,
  });
  return transition.ok ? transition.patches.map(({ body }) => body) : [];
}

/**
 * Builds the merge patch that ends an attempt without a result. That uses up the ready mark, so the
 * planner drains the node again.
 *
 * @param now in milliseconds since 1970
 */
export function buildDrainAgainPatch(node: Node, attempt: Attempt, now: number): object {
  // The end must be later than the claim and the last attempt, even if this clock is behind. A new
  // attempt never starts earlier than those, so one is built here only to read its start.
  const anyDigits = '000000';
  const earliestStart = takeOrder(node, anyDigits, now).attempt.started;
  const ended = new Date(Date.parse(earliestStart) + 1).toISOString();
  return attemptPatch(node, { ...attempt, ended });
}

/**
 * Takes the order of a node that is ready for its update, with a new attempt.
 *
 * @param digits six digits that follow the milliseconds in the attempt's start, to keep two
 *   attempts apart. `Date.parse` ignores them.
 */
export const takeOrder = (node: Node, digits: string, now: number): Order =>
  orderOf(node, { now: new Date(now), bootID: node.status?.nodeInfo?.bootID || 'unknown', digits });

const systemUuidOf = ({ status }: Node): string | undefined =>
  (status?.nodeInfo as { readonly systemUUID?: string } | undefined)?.systemUUID;
