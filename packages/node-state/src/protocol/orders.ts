// The rules that every agent follows: whether it may start, how it records its attempt, and whether
// its result still counts.
import type { Node } from '@gardener-inplace/api';
import {
  refuseMisspeltOptions,
  requireKnownKeys,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api/internal';
import { attemptPatch, isUnclaimed, type Outcome, resultPatch } from '../node/agent.js';
import type { Attempt } from '../node/attempt.js';
import { claimId } from '../node/marks.js';
import { type ObjectInput, requireNode } from '../objects/read.js';
import { readiness, readMarks } from '../public/nodes.js';

/** The orchestrator's permission to update a drained node, and the attempt that carries it out. */
export interface Order {
  /** Identifies the claim that the ready mark was for, as `Readiness.claim` does. */
  readonly claim: string;
  /** The vocabulary of the ready mark, in which the result is written too. */
  readonly vocabulary: 'gep' | 'shipped';
  /** The attempt to record on the Node. */
  readonly attempt: Attempt;
}

/**
 * Whether an agent may change its machine now: the node is marked ready, is still cordoned, and
 * shows no result yet. A node that someone has uncordoned since its drain may have pods again.
 *
 * @param options.despiteResult for an agent that remembers for which orders it has reported a
 *   result. Under Gardener's own components, a result can stay on a node that gets a new order.
 *   Default: false.
 * @example if (mayStart(node)) await update();
 */
export function mayStart(
  node: ObjectInput<Node>,
  options: { readonly despiteResult?: boolean } = {},
): boolean {
  requireKnownKeys(options, ['despiteResult'], 'option');
  const { cordoned, results } = readMarks(node);
  const isBlockedByResult = results.length > 0 && options.despiteResult !== true;
  return readiness(node).ready && cordoned && !isBlockedByResult;
}

interface OrderOptions {
  /** The current time. */
  readonly now: string | Date;
  /**
   * The machine's current boot ID, as in `/proc/sys/kernel/random/boot_id`. A different value later
   * shows that it has rebooted.
   */
  readonly bootID: string;
  /** Checksum of the OperatingSystemConfig to apply. Default: none. */
  readonly checksum?: string | undefined;
  /**
   * One to six random digits, if several processes may take the order. They keep two attempts of
   * one millisecond apart. Default: none.
   */
  readonly digits?: string | undefined;
}

/**
 * Takes the order of a node for which `mayStart` is true. The result is plain JSON: store it where
 * it survives a reboot, and pass it to `orderView`.
 *
 * @throws TypeError if an option is missing or invalid.
 * @example const order = orderOf(node, { now: new Date(), bootID });
 */
export function orderOf(node: ObjectInput<Node>, options: OrderOptions): Order {
  requireOptions('orderOf', options, ['now', 'bootID']);
  // An agent may pass all that it knows of its host.
  refuseMisspeltOptions('orderOf', options, ['now', 'bootID', 'checksum', 'digits']);
  const { bootID, checksum, digits = '' } = options;
  if (typeof bootID !== 'string' || bootID === '') {
    throw new TypeError('orderOf: "bootID" must be a non-empty string.');
  }
  if (!/^\d{0,6}$/.test(digits)) {
    throw new TypeError('orderOf: "digits" must be at most six digits.');
  }

  const { claim = '', vocabulary, target, attempt: lastAttempt } = readiness(node);

  // This clock may be behind, and an attempt that predates its claim would not use up the ready
  // mark.
  const claimedAt = Date.parse(readMarks(node).claim?.since ?? '') || 0;
  const now = Date.parse(requireTimestamp(options.now, 'orderOf: now'));
  const started = chooseStartTime(Math.max(now, claimedAt), lastAttempt, digits);

  const attempt = {
    ...(target !== undefined && { target }),
    ...(checksum !== undefined && { checksum }),
    bootID,
    started,
  };
  return { claim, vocabulary, attempt };
}

/**
 * Chooses the start of an attempt, in RFC 3339 with the digits after the milliseconds. The start
 * identifies an attempt, so it must differ from that of the last one. If there are digits, several
 * processes may take the order. The start must then be later too, to show which attempt came last.
 */
function chooseStartTime(
  earliest: number,
  lastAttempt: Attempt | undefined,
  digits: string,
): string {
  const lastStart = Date.parse(lastAttempt?.started ?? '');
  const mustFollowLast = digits === '' ? lastStart === earliest : lastStart >= earliest;
  const start = mustFollowLast ? lastStart + 1 : earliest;
  return new Date(start).toISOString().replace('Z', `${digits}Z`);
}

/**
 * What a Node shows of one order. The patches are merge patches, and conflict if the Node has
 * changed since it was read.
 */
interface OrderView {
  /** Whether the Node shows the order's attempt. Change nothing on the machine before it does. */
  readonly isRecorded: boolean;
  /**
   * Whether the node was given back, claimed anew or uncordoned, so that it may have pods again. A
   * missed deadline withdraws nothing.
   */
  readonly isWithdrawn: boolean;
  /**
   * What is left to report: the result, only the end of the attempt, or nothing. After the node was
   * given back or claimed anew, a result would count for an update that has not run.
   */
  readonly due: 'result' | 'end' | 'nothing';
  /** Records the attempt. Undefined if the order was withdrawn first. */
  readonly recordPatch: () => object | undefined;
  /** Reports what is `due`: a success, or a failure with this message. Undefined if nothing is. */
  readonly endPatch: (now: string | Date, failure?: string) => object | undefined;
}

/**
 * Compares the Node as it is now with an order from `orderOf`, and makes the patches that begin and
 * end its attempt.
 *
 * @example orderView(node, order).endPatch(new Date(), 'the machine fell back to its old OS')
 */
export function orderView(input: ObjectInput<Node>, order: Order): OrderView {
  requireOptions('orderView: order', order, ['vocabulary', 'attempt']);
  const node = requireNode(input);
  const { claim, attempt } = readiness(node);

  const isRecorded = attempt?.started === order.attempt.started;
  const hasEnded = isRecorded && attempt?.ended !== undefined;
  const isInForce = isOrderInForce(node, order);
  const due = decideWhatIsDue({ isRecorded, hasEnded, isInForce });
  const mayRecord = claim === order.claim && mayStart(node, { despiteResult: true });

  return {
    isRecorded,
    isWithdrawn: !isInForce || !readMarks(node).cordoned,
    due,
    recordPatch: () => (mayRecord ? attemptPatch(node, order.attempt) : undefined),
    endPatch(now, failure) {
      const endedAttempt = withEndTime(order.attempt, requireTimestamp(now, 'endPatch: now'));
      if (due === 'nothing') return undefined;
      if (due === 'end') return attemptPatch(node, endedAttempt);
      return resultPatch(node, order.vocabulary, toOutcome(endedAttempt, failure));
    },
  };
}

/** Whether the orchestrator still expects a result for the order. */
function isOrderInForce(node: Node, order: Order): boolean {
  const { claim, ready, results, reason } = readMarks(node);

  // Without a claim, only the ready mark or a result shows that the node is still in its update.
  if (isUnclaimed(order.claim)) {
    const hasResult = results.length > 0 || reason === 'UpdateFailed';
    return ready || hasResult;
  }

  if (claim !== undefined && claimId(claim) === order.claim) return true;

  const current = readiness(node);
  return current.ready && current.claim === order.claim;
}

interface OrderProgress {
  readonly isRecorded: boolean;
  readonly hasEnded: boolean;
  readonly isInForce: boolean;
}

function decideWhatIsDue({ isRecorded, hasEnded, isInForce }: OrderProgress): OrderView['due'] {
  if (hasEnded) return 'nothing';
  if (isInForce) return 'result';
  return isRecorded ? 'end' : 'nothing';
}

/** Ends an attempt after its start, which may be ahead of this clock. */
function withEndTime(attempt: Attempt, now: string): Attempt {
  const end = Math.max(Date.parse(now), Date.parse(attempt.started) + 1);
  return { ...attempt, ended: new Date(end).toISOString() };
}

function toOutcome(attempt: Attempt, failure: string | undefined): Outcome {
  if (failure === undefined) return { result: 'successful', attempt };
  return { result: 'failed', message: failure, attempt };
}
