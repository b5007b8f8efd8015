// The rules that every agent follows: whether it may start, how it records its attempt, and whether
// its result still counts.
import { type Node, requireOptions, requireTimestamp } from '@gardener-inplace/api';
import { attemptPatch, isUnclaimed, resultPatch } from '../node/agent.js';
import type { Attempt } from '../node/attempt.js';
import { claimId } from '../node/marks.js';
import { type ObjectInput, readableNode } from '../objects/read.js';
import { readiness, readMarks } from '../public/nodes.js';

/** The orchestrator's permission to update a drained node, and the attempt that carries it out. */
export interface Order {
  readonly claim: string;
  readonly vocabulary: 'gep' | 'shipped';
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
  const { cordoned, results } = readMarks(node);
  const isUnanswered = results.length === 0 || options.despiteResult === true;
  return readiness(node).ready && cordoned && isUnanswered;
}

interface OrderOptions {
  /** The current time. */
  readonly now: string | Date;
  /**
   * The machine's present boot, as in `/proc/sys/kernel/random/boot_id`. Another value later on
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
 * Takes the order of a node on which `mayStart` holds. The result is plain JSON: store it where it
 * survives a reboot, and pass it to `orderView`.
 *
 * @throws TypeError if an option is missing or invalid.
 * @example const order = orderOf(node, { now: new Date(), bootID });
 */
export function orderOf(node: ObjectInput<Node>, options: OrderOptions): Order {
  requireOptions('orderOf', options, ['now', 'bootID']);
  const { bootID, checksum, digits = '' } = options;
  if (typeof bootID !== 'string' || bootID === '') {
    throw new TypeError('orderOf: "bootID" must be a non-empty string.');
  }
  if (!/^\d{0,6}$/.test(digits)) {
    throw new TypeError('orderOf: "digits" must be at most six digits.');
  }
  const { claim = '', vocabulary, target, attempt: last } = readiness(node);
  // This clock may be behind, and an attempt that predates its claim would not use up the ready
  // mark.
  const claimedAt = Date.parse(readMarks(node).claim?.since ?? '') || 0;
  const earliest = Math.max(Date.parse(requireTimestamp(options.now, 'orderOf: now')), claimedAt);
  // Attempts are told apart by their start. Several processes also need it to see which attempt
  // came last.
  const lastStart = Date.parse(last?.started ?? '');
  const mustFollow = digits === '' ? lastStart === earliest : lastStart >= earliest;
  const time = mustFollow ? lastStart + 1 : earliest;
  const started = new Date(time).toISOString().replace('Z', `${digits}Z`);
  const attempt = {
    ...(target !== undefined && { target }),
    ...(checksum !== undefined && { checksum }),
    bootID,
    started,
  };
  return { claim, vocabulary, attempt };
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
   * What is left to report. After the node was given back or claimed anew, a result would count for
   * an update that has not run.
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
export function orderView(given: ObjectInput<Node>, order: Order): OrderView {
  requireOptions('orderView: order', order, ['vocabulary', 'attempt']);
  const node = readableNode(given);
  const shown = readiness(node);
  const isRecorded = shown.attempt?.started === order.attempt.started;
  const isOpen = isStillAsked(node, order);

  function whatIsDue(): OrderView['due'] {
    if (isRecorded && shown.attempt?.ended !== undefined) return 'nothing';
    if (isOpen) return 'result';
    return isRecorded ? 'end' : 'nothing';
  }

  const due = whatIsDue();
  const mayRecord = shown.claim === order.claim && mayStart(node, { despiteResult: true });
  return {
    isRecorded,
    isWithdrawn: !isOpen || !readMarks(node).cordoned,
    due,
    recordPatch: () => (mayRecord ? attemptPatch(node, order.attempt) : undefined),
    endPatch(now, failure) {
      const end = Math.max(
        Date.parse(requireTimestamp(now, 'endPatch: now')),
        Date.parse(order.attempt.started) + 1,
      );
      const attempt = { ...order.attempt, ended: new Date(end).toISOString() };
      if (due !== 'result') return due === 'end' ? attemptPatch(node, attempt) : undefined;
      const result =
        failure === undefined
          ? ({ result: 'successful' } as const)
          : ({ result: 'failed', message: failure } as const);
      return resultPatch(node, order.vocabulary, { ...result, attempt });
    },
  };
}

function isStillAsked(node: Node, order: Order): boolean {
  const { claim, ready, results, reason } = readMarks(node);
  if (isUnclaimed(order.claim)) return ready || results.length > 0 || reason === 'UpdateFailed';
  if (claim !== undefined && claimId(claim) === order.claim) return true;
  const shown = readiness(node);
  return shown.ready && shown.claim === order.claim;
}
