// Decides which replica of `runNodeRollout` plans while the replicas disagree about the target, as
// they do while their Deployment rolls.
//
// The target that was set last wins. Each replica writes its own target to the Lease once, and
// stands by if another replica replaces it. From time to time a standby writes a question to the
// Lease, which the active replica removes. If the question stays for too long, the active replica
// counts as gone. Waiting never brings a replaced target back. Only a process that is started anew
// does, and only if no other replica answers it.
import { questionAnnotation } from '../drivers/nodes/lease-annotations.js';
import { type AnnotationChanges, type Lease, type LeaseState, readSharedLease } from './lease.js';
import type { Replica, Standby } from './replica.js';
import { measureSilence } from './silence.js';

/** How long an answer may take. The active replica reads the Lease every 10 seconds. */
const answerMilliseconds = 60_000;
/**
 * How long an answer may take after the active replica has shut down. Only another replica with the
 * same target could still answer, so the standby waits for just one more read of the Lease.
 */
const answerAfterStopMilliseconds = 9000;
/** The pause between two questions of a standby begins at this length, and then doubles. */
const shortestPauseMilliseconds = 15_000;
const longestPauseMilliseconds = 240_000;

/** What a replica does after it has read the Lease. */
export type Turn =
  /** Plan for the replica's own target. */
  | { readonly kind: 'plan' }
  /** Plan for the replica's own target, in place of an active replica that is gone. */
  | { readonly kind: 'take-over' }
  /** Plan for `Replica.abandonedTarget`, but only to report that its rollout is stuck. */
  | { readonly kind: 'report-abandoned' }
  /** Write the question to the Lease, and then call `noteLeaseWrite`. */
  | { readonly kind: 'ask'; readonly annotations: AnnotationChanges }
  | { readonly kind: 'wait' };

interface TurnInput {
  readonly lease: Lease | undefined;
  readonly ownTarget: string;
  /** For how long an active replica may be silent if it has not said that it shut down. */
  readonly timeoutMilliseconds: number;
}

interface TurnDecision {
  readonly replica: Replica;
  readonly turn: Turn;
  readonly warnings: readonly string[];
}

/** What a replica that may not plan knows about the active one. */
interface StandbyView {
  readonly replica: Replica;
  readonly standby: Standby;
  readonly stored: LeaseState;
  readonly ownTarget: string;
  readonly isAnswerAwaited: boolean;
  readonly silenceMilliseconds: number;
  readonly isActiveGone: boolean;
}

/**
 * Decides whether a replica plans, asks or waits. Call it after each read of the Lease.
 *
 * @param now in monotonic milliseconds
 */
export function decideTurn(previous: Replica, input: TurnInput, now: number): TurnDecision {
  const { ownTarget } = input;
  const stored = readSharedLease(input.lease);
  const isAnnounced =
    stored.target === ownTarget || isQuestionAnswered(previous, stored, ownTarget);
  const replica: Replica = {
    ...previous,
    announcedTarget: isAnnounced ? ownTarget : previous.announcedTarget,
    abandonedTarget: undefined,
  };

  if (mayPlanWithoutAsking(replica, stored, ownTarget)) {
    const active = { ...replica, isActive: true, standby: undefined };
    return { replica: active, turn: { kind: 'plan' }, warnings: [] };
  }

  const view = observeActiveReplica(replica, stored, input, now);
  // A replica whose target has already lost to another never takes over, however long it waits.
  const hasLostToOtherTarget = replica.announcedTarget === ownTarget;
  if (view.isActiveGone && !hasLostToOtherTarget) return takeOver(view);
  return standBy(view, now);
}

/** A write to the Lease that the server has accepted, with the replica's target at that time. */
interface LeaseWrite {
  readonly kind: 'record' | 'question';
  readonly ownTarget: string;
}

/**
 * Notes that a replica has stored a record for its target, or a question.
 *
 * @param now in monotonic milliseconds
 */
export function noteLeaseWrite(
  replica: Replica,
  { kind, ownTarget }: LeaseWrite,
  now: number,
): Replica {
  if (kind === 'record') return { ...replica, announcedTarget: ownTarget };
  if (replica.standby === undefined) return replica;

  const { pauseMilliseconds } = replica.standby;
  const standby = {
    ...replica.standby,
    askedWith: ownTarget,
    askAt: now + pauseMilliseconds,
    pauseMilliseconds: Math.min(2 * pauseMilliseconds, longestPauseMilliseconds),
  };
  return { ...replica, standby };
}

function isQuestionAnswered({ standby }: Replica, stored: LeaseState, ownTarget: string): boolean {
  // A question that has disappeared together with the whole Lease was not answered.
  const isQuestionRemoved = stored.askingTarget === undefined && stored.target !== undefined;
  return standby?.askedWith === ownTarget && isQuestionRemoved;
}

function mayPlanWithoutAsking(replica: Replica, stored: LeaseState, ownTarget: string): boolean {
  if (stored.target === ownTarget) return true;

  // Only the active replica creates a deleted Lease again. Otherwise deleting the Lease would bring
  // a replaced target back.
  if (replica.announcedTarget === ownTarget) return stored.target === undefined && replica.isActive;

  // This replica has not announced its target yet. A target that the Lease does not know is the one
  // that was set last, so it wins. A replica may also replace the target that it had before.
  const isNewTarget =
    !stored.replacedTargets.includes(ownTarget) && stored.answeredTarget !== ownTarget;
  const replacesOwnEarlierTarget = stored.target === replica.announcedTarget;
  return isNewTarget || replacesOwnEarlierTarget;
}

function observeActiveReplica(
  replica: Replica,
  stored: LeaseState,
  input: TurnInput,
  now: number,
): StandbyView {
  const { ownTarget } = input;
  const previous = replica.standby ?? beginStandby(ownTarget, now);

  // An active replica would create a missing Lease again, so a missing Lease is a question too.
  const isAnswerAwaited = stored.askingTarget !== undefined || stored.target === undefined;
  const signOfLife = { sign: stored.resourceVersion, limitMilliseconds: answerMilliseconds };
  const silence = isAnswerAwaited ? measureSilence(previous.silence, signOfLife, now) : undefined;
  const silenceMilliseconds = silence?.milliseconds ?? 0;

  return {
    replica,
    standby: {
      ...previous,
      activeTarget: stored.target ?? previous.activeTarget,
      silence: silence ?? previous.silence,
    },
    stored,
    ownTarget,
    isAnswerAwaited,
    silenceMilliseconds,
    isActiveGone: silenceMilliseconds >= chooseSilenceLimit(replica, stored, input),
  };
}

const beginStandby = (activeTarget: string, now: number): Standby => ({
  activeTarget,
  askAt: now,
  pauseMilliseconds: shortestPauseMilliseconds,
  hasWarned: false,
  hasWarnedOfNoActive: false,
});

/** Chooses for how long the active replica may be silent before it counts as gone. */
function chooseSilenceLimit(
  replica: Replica,
  stored: LeaseState,
  { ownTarget, timeoutMilliseconds }: TurnInput,
): number {
  const hasActiveStopped = stored.target === stored.stoppedTarget;
  if (hasActiveStopped && replica.announcedTarget !== ownTarget) return answerAfterStopMilliseconds;
  if (stored.answeredTarget === undefined) return answerMilliseconds;

  // A replica that has answered before, and has not said that it shut down, may only be cut off.
  // Taking over too early could update its nodes twice.
  return Math.max(answerMilliseconds, timeoutMilliseconds);
}

function takeOver({ replica, standby, stored, ownTarget }: StandbyView): TurnDecision {
  const warning = `the replica with the target ${stored.target} no longer answers; this one goes on with ${ownTarget}`;
  const wasReportedAsStandby = !replica.isActive && standby.hasWarned;
  return {
    replica: { ...replica, isActive: true, standby },
    turn: { kind: 'take-over' },
    warnings: wasReportedAsStandby ? [warning] : [],
  };
}

function standBy(view: StandbyView, now: number): TurnDecision {
  const { stored, ownTarget, isActiveGone } = view;
  const warnings: string[] = [];

  // A process that has just started may take over in a moment, so it does not warn at once.
  const isWorthWarning =
    view.replica.announcedTarget === ownTarget ||
    view.silenceMilliseconds >= answerAfterStopMilliseconds;
  if (isWorthWarning && !view.standby.hasWarned) warnings.push(describeStandby(view));
  const standby = { ...view.standby, hasWarned: view.standby.hasWarned || isWorthWarning };
  const replica = { ...view.replica, isActive: false, standby };

  // If the Lease is missing, nothing shows whether the other replica had finished its rollout.
  const mayBeUnfinished = stored.isRunning || stored.target === undefined;
  if (isActiveGone && mayBeUnfinished) {
    return {
      replica: { ...replica, abandonedTarget: standby.activeTarget },
      turn: { kind: 'report-abandoned' },
      warnings,
    };
  }

  if (isActiveGone && !standby.hasWarnedOfNoActive) {
    warnings.push(
      `the replica with the target ${stored.target} is gone, so none is active; start it again, or restart this one for ${ownTarget}`,
    );
  }
  const isQuestionDue = !view.isAnswerAwaited && now >= standby.askAt;
  return {
    replica: { ...replica, standby: { ...standby, hasWarnedOfNoActive: isActiveGone } },
    turn: isQuestionDue
      ? { kind: 'ask', annotations: { [questionAnnotation]: ownTarget } }
      : { kind: 'wait' },
    warnings,
  };
}

function describeStandby({ replica, standby, ownTarget }: StandbyView): string {
  const situation = `another replica has changed the target from ${ownTarget} to ${standby.activeTarget}; this one stands by`;
  return replica.announcedTarget === ownTarget
    ? `${situation}. To return to ${ownTarget}, stop the other replica and restart this one`
    : `${situation}, and waits for its answer`;
}
