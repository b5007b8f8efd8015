// How an attempt of `runNodeRollout` to update a node ends on the Node: with a result, with a
// failure, or with a new drain. The words, in the sequence in which they occur:
// - An *order* is the permission to update a drained node, with this process's attempt at it.
// - An *attempt* is the annotation that says that the update has begun. Its start time is its ID.
// - A *call* is one run of the user's function `update`.
// - An *outcome* is how the call ended, success or failure, as this process knows it.
// - A *result* is an outcome that is written on the Node. An outcome that cannot be written is
//   *carried*: kept in a note in a Lease (update-notes.ts) for a later attempt to write.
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
 * For how long a carried outcome counts for its machine, such as for the Node that registers after
 * an update has deleted the old one.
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

/** What is known once a call has ended. */
interface AfterCall {
  /** The Node as the server has it now. Undefined if it is gone. */
  readonly node: Node | undefined;
  /** The outcome: the message of a failure, or undefined for a success. */
  readonly failure: string | undefined;
}

/**
 * Decides whether the outcome of a call may be written to the Node.
 *
 * @param now in milliseconds since 1970
 */
export function decideResult(
  order: UpdateOrder,
  { node, failure }: AfterCall,
  now: number,
): ResultStep {
  if (node === undefined || node.metadata?.uid !== order.node.metadata?.uid) {
    return { kind: 'carry' };
  }

  // A result would return the node to service while the replica that took over is updating it.
  const { attempt: lastAttempt } = readiness(node);
  if (isLaterAttempt(lastAttempt, order.attempt)) return { kind: 'drop' };

  const patch = orderView(node, order).endPatch(new Date(now), failure);
  if (patch !== undefined) return { kind: 'write', patch };

  // The Node takes no result. Without any attempt, it has lost its marks. Otherwise no result is
  // expected for our attempt any more.
  return lastAttempt === undefined ? { kind: 'carry' } : { kind: 'drop' };
}

/**
 * Compares whole milliseconds, without the digits of `takeOrder`. That suffices for attempts that
 * follow each other on a Node: `orderOf` starts each at least a millisecond after the one that the
 * Node shows, and the patch that records it conflicts if the Node has changed since.
 */
function isLaterAttempt(attempt: Attempt | undefined, ours: Attempt): boolean {
  return attempt !== undefined && Date.parse(attempt.started) > Date.parse(ours.started);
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
  // `stopped` is not a time. It says which attempt has stopped.
  const attemptId = attempt.started;
  return { stopped: attemptId, carried };
}

/**
 * Whether a carried outcome counts for this Node, which may be the updated one or a new one of the
 * same name. It must be the same machine, and the outcome must not have expired.
 *
 * @param now in milliseconds since 1970
 */
export function isCarriedOutcomeFor(node: Node, carried: CarriedOutcome, now: number): boolean {
  // If neither has a system UUID, the machine is taken to be the same.
  const isSameMachine = systemUuidOf(node) === carried.host;
  if (!isSameMachine) return false;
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
  // The end must be later than the claim and the last attempt, even if this clock is behind.
  const ended = new Date(earliestNextStart(node, now) + 1).toISOString();
  return attemptPatch(node, { ...attempt, ended });
}

/**
 * Returns when a new attempt would start, in milliseconds: not before `now` or the claim, and after
 * the Node's last attempt. `orderOf` has that rule, so an order is built and thrown away.
 */
function earliestNextStart(node: Node, now: number): number {
  const anyDigits = '000000';
  return Date.parse(takeOrder(node, anyDigits, now).attempt.started);
}

/**
 * Takes the order of a node that is ready for its update, with a new attempt. It writes nothing.
 *
 * @param digits six random digits that follow the milliseconds in the attempt's start. If two
 *   replicas choose the same millisecond, the digits tell each whether the stored attempt is its
 *   own (`isRecorded` of `orderView` compares the strings).
 */
export const takeOrder = (node: Node, digits: string, now: number): Order =>
  orderOf(node, { now: new Date(now), bootID: node.status?.nodeInfo?.bootID || 'unknown', digits });

const systemUuidOf = ({ status }: Node): string | undefined =>
  (status?.nodeInfo as { readonly systemUUID?: string } | undefined)?.systemUUID;
