// Decides whether a process may call `update` for a node. A second call can ruin a machine and
// waiting cannot, so a call is repeated only after its process has stopped or fallen silent.
//
// A process tells the other replicas about its calls in notes, which it stores in a Lease (see
// update-notes.ts). An order is a node's due update, together with this process's attempt at it.
//
// A start has four steps, and the Node is read again before the third and the fourth:
// 1. The process proves that it can write notes.
// 2. It waits for the previous call, and records its attempt on the Node. Of several replicas, the
//    one whose patch is stored goes on.
// 3. It announces the call in a note.
// 4. It checks that the Node is still drained, and for the right target.
import type { Node } from '@gardener-inplace/api';
import { formatDuration } from '@gardener-inplace/api/internal';
import { attemptPatch, mayStart, orderView } from '@gardener-inplace/node-state/agent';
import { decodeNode, readableNode } from '@gardener-inplace/node-state/internal';
import { nameOf } from '../objects/helpers.js';
import {
  buildDrainAgainPatch,
  isCarriedOutcomeFor,
  takeOrder,
  type UpdateOrder,
} from './attempts.js';
import { measureSilence, type Silence } from './silence.js';
import {
  type CarriedOutcome,
  maxDeaths,
  noteStoppedAttempt,
  type PreviousCall,
  type UpdateNote,
} from './update-notes.js';

/**
 * How far one process has come with starting the update of one node. It begins as `{}`, and then
 * gains `sentOrder`, `wasRecorded` and `isAnnounced`, in that order. The other fields are
 * independent of these.
 */
export interface UpdateStart {
  /** The last order whose attempt was sent. The patch may be stored even if no answer came. */
  readonly sentOrder?: UpdateOrder | undefined;
  /** Whether the Node has shown an attempt of this process. */
  readonly wasRecorded?: boolean;
  /** Whether the note of the call is written. The caller sets it after the step `announce`. */
  readonly isAnnounced?: boolean;
  /** Whether the user has been warned that the process of the previous call is silent. */
  readonly hasWarnedOfSilence?: boolean;
  /** For how long steps have been failing while the node stayed in one phase. */
  readonly failures?: Silence;
}

/** The last step of a start, after the call is announced. */
export interface LastStartStep {
  /**
   * - `use-outcome`: the order has a known outcome, so no call is needed.
   * - `check-pods`: make the call if the node is still drained, and otherwise drain it again.
   * - `drain-again`: the node is ready for a target that has been replaced.
   */
  readonly kind: 'use-outcome' | 'check-pods' | 'drain-again';
  readonly order: UpdateOrder;
}

export type StartStep =
  /** Make no call. `noteUnusedAttempt` says what to tell the other replicas. */
  | { readonly kind: 'leave' }
  /** Prove that notes can be written, and go on with `decideAttempt`. */
  | { readonly kind: 'prove'; readonly target: string }
  /** Write the note of the call, and read the Node again. */
  | { readonly kind: 'announce'; readonly order: UpdateOrder }
  | LastStartStep;

interface NodeObservation {
  /** The Node as the server has it now. Its shape has not been checked yet. */
  readonly node: Node;
  /** Whether a replica with another target is active. */
  readonly isStandingBy: boolean;
  /** The target of the last plan. */
  readonly wantedTarget: string | undefined;
}

interface StartDecision<Step> {
  readonly start: UpdateStart;
  readonly step: Step;
}

/** Whether a rollout has claimed the node, and the node is ready for its update. */
export const isDueForUpdate = (node: Node): boolean => dueTargetOf(node) !== undefined;

function dueTargetOf(node: Node): string | undefined {
  const { claim } = decodeNode(readableNode(node)).marks;
  return claim !== undefined && mayStart(node) ? claim.target : undefined;
}

/** Decides the next step of a start. Call it after each read of the Node. */
export function decideStartStep(
  previous: UpdateStart,
  observation: NodeObservation,
): StartDecision<StartStep> {
  const recordedOrder = findRecordedOrder(previous, observation.node);
  const start = recordedOrder === undefined ? previous : { ...previous, wasRecorded: true };
  return { start, step: chooseStep(start, recordedOrder, observation) };
}

function chooseStep(
  { isAnnounced }: UpdateStart,
  recordedOrder: UpdateOrder | undefined,
  { node, isStandingBy, wantedTarget }: NodeObservation,
): StartStep {
  const target = dueTargetOf(node);
  if (target === undefined) return { kind: 'leave' };

  if (recordedOrder === undefined) {
    // The call is announced, but the Node no longer shows our attempt. Other replicas count their
    // wait from the note, so they may have taken the node over before the note was written.
    if (isAnnounced) return { kind: 'leave' };
    return isStandingBy ? { kind: 'leave' } : { kind: 'prove', target };
  }
  if (!isAnnounced) return { kind: 'announce', order: recordedOrder };

  const order = { ...recordedOrder, node };
  if (order.knownOutcome !== undefined) return { kind: 'use-outcome', order };
  return { kind: order.target === wantedTarget ? 'check-pods' : 'drain-again', order };
}

/** Returns the order of this process if the Node shows its attempt. */
function findRecordedOrder({ sentOrder }: UpdateStart, node: Node): UpdateOrder | undefined {
  if (sentOrder === undefined) return undefined;
  return orderView(node, sentOrder).isRecorded ? sentOrder : undefined;
}

interface StepFailure {
  readonly node: Node;
  readonly timeoutMilliseconds: number;
}

/**
 * Decides what follows a `StartStep` whose request has failed. The node fails once steps have been
 * failing for the update timeout, unless another process may be updating it.
 *
 * @param now in monotonic milliseconds
 */
export function decideAfterFailedStep(
  previous: UpdateStart,
  { node, timeoutMilliseconds }: StepFailure,
  now: number,
): StartDecision<'retry' | 'fail'> {
  const { phase } = decodeNode(readableNode(node));
  // The time for which the phase has not changed is measured like the silence of a process.
  const sign = { sign: phase, limitMilliseconds: timeoutMilliseconds };
  const failures = measureSilence(previous.failures, sign, now);
  const start = { ...previous, failures };
  if (failures.milliseconds < timeoutMilliseconds) return { start, step: 'retry' };

  // No attempt has begun in the phase `Ready`, and an attempt of our own has made no call yet.
  const hasNoOtherUpdater = phase === 'Ready' || findRecordedOrder(previous, node) !== undefined;
  return { start, step: hasNoOtherUpdater ? 'fail' : 'retry' };
}

/**
 * Forgets the sent order if the Node has changed without showing it. A patch that is still on its
 * way then conflicts, so it can no longer be stored. Call it after the step `prove`.
 */
export function forgetConflictingOrder(start: UpdateStart, node: Node): UpdateStart {
  const sentVersion = start.sentOrder?.node.metadata?.resourceVersion;
  return node.metadata?.resourceVersion === sentVersion
    ? start
    : { ...start, sentOrder: undefined };
}

type AttemptStep =
  /** Another call may still be at work on the node. */
  | { readonly kind: 'wait' }
  /** Fail the node with the message, and then write the note. */
  | { readonly kind: 'fail'; readonly message: string; readonly note: UpdateNote }
  /** Send the patch that ends the previous attempt, and then write the note if there is one. */
  | { readonly kind: 'drain-again'; readonly patch: object; readonly note: UpdateNote | undefined }
  /** Send the patch that records the attempt of this process. */
  | { readonly kind: 'record'; readonly patch: object; readonly order: UpdateOrder };

interface AttemptObservation {
  readonly node: Node;
  /** The target of the node's claim. */
  readonly target: string;
  readonly previousCall: PreviousCall;
  /** Six random digits, which keep two attempts of the same millisecond apart. */
  readonly digits: string;
}

interface AttemptDecision extends StartDecision<AttemptStep> {
  readonly warning: string | undefined;
}

/**
 * Decides whether this process records an attempt on the Node.
 *
 * @param now in milliseconds since 1970
 */
export function decideAttempt(
  previous: UpdateStart,
  observation: AttemptObservation,
  now: number,
): AttemptDecision {
  const { silenceLimit } = observation.previousCall;
  const isSilent = silenceLimit !== undefined;
  const mustWarn = isSilent && !previous.hasWarnedOfSilence;
  const warning = mustWarn ? describeSilence(observation.node, silenceLimit) : undefined;

  const step = chooseAttemptStep(previous, observation, now);
  const sentOrder = step.kind === 'record' ? step.order : previous.sentOrder;
  return { start: { ...previous, sentOrder, hasWarnedOfSilence: isSilent }, step, warning };
}

function chooseAttemptStep(
  { sentOrder }: UpdateStart,
  observation: AttemptObservation,
  now: number,
): AttemptStep {
  const { node, target, previousCall, digits } = observation;
  if (!previousCall.isFree) return { kind: 'wait' };

  const { phase, marks } = decodeNode(readableNode(node));
  const { deaths } = previousCall;
  if (marks.attempt !== undefined && deaths >= maxDeaths) {
    const message = `its process died ${deaths} times during the update`;
    return { kind: 'fail', message, note: { stopped: marks.attempt.started } };
  }

  // A call is repeated only after a new drain. The note keeps the count of deaths until then.
  const knownOutcome = findKnownOutcome(observation, now);
  const runningAttempt = phase === 'Updating' ? marks.attempt : undefined;
  if (runningAttempt !== undefined && knownOutcome === undefined) {
    const note = deaths > 0 ? noteStoppedAttempt(runningAttempt.started, deaths) : undefined;
    return { kind: 'drain-again', patch: buildDrainAgainPatch(node, runningAttempt, now), note };
  }

  // An earlier patch may still be on its way, so the same attempt is sent again.
  const order = sentOrder ?? {
    ...takeOrder(node, digits, now),
    node,
    target,
    knownOutcome,
    deaths,
  };
  return { kind: 'record', patch: attemptPatch(node, order.attempt), order };
}

/** Returns the carried outcome if it is about this machine and this target. */
function findKnownOutcome(
  { node, target, previousCall }: AttemptObservation,
  now: number,
): CarriedOutcome | undefined {
  const { carried, isSameAttempt } = previousCall;
  if (carried?.target !== target) return undefined;
  return isSameAttempt || isCarriedOutcomeFor(node, carried, now) ? carried : undefined;
}

function describeSilence(node: Node, limitMilliseconds: number): string {
  const nanoseconds = BigInt(Math.round(limitMilliseconds)) * 1_000_000n;
  return `node/${nameOf(node)}: the process that updates it is silent; the update is repeated after ${formatDuration(nanoseconds)} of silence`;
}

/**
 * Builds the note for a start that ends without a call, if its attempt may be on the Node. Without
 * the note, other replicas would wait for a call that was never made.
 */
export function noteUnusedAttempt(
  { sentOrder, wasRecorded }: UpdateStart,
  { isStopping }: { readonly isStopping: boolean },
): UpdateNote | undefined {
  // A process that is stopping does not read the Node again to see whether its patch was stored.
  const mayBeRecorded = wasRecorded || isStopping;
  if (sentOrder === undefined || !mayBeRecorded) return undefined;

  const { attempt, knownOutcome, deaths } = sentOrder;
  if (knownOutcome === undefined) return noteStoppedAttempt(attempt.started, deaths);
  return { stopped: attempt.started, carried: knownOutcome };
}
