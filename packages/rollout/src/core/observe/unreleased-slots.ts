// A node that has finished its update keeps its slot while it is degraded, or has not passed its
// checks. This file says why it keeps the slot, from when it counts as failed, and what users are
// told about an unreleased slot. The node's entry in the record, its track, then has the state
// `worse` in either case.
import { successTime } from '../../node/history.js';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { formatTime, minute, parseTime, timestamp } from '../../objects/time.js';
import { actionsAt } from '../../policy/actions.js';
import { buildProbes, failureText, firstUnpassed, type Probe } from '../calls/checks.js';
import { type AwaitedHook, awaitedHook } from '../calls/hooks.js';
import type { RolloutNode } from '../node.js';
import type { UnreleasedSlot } from '../outcome.js';
import type { Track } from '../record/track.js';
import type { StartContext } from '../types.js';
import { startupAllowance } from './pod-problems.js';
import { hasBeenBack } from './regressions.js';

/** What a plan decides about a tracked node. Without a `track`, the node is no longer tracked. */
export interface TrackOutcome {
  readonly track?: Track;
  readonly unreleasedSlot?: UnreleasedSlot;
}

/** From when a node that keeps its slot counts as failed, in milliseconds. */
type FailureTime = number | 'already failed';

/**
 * Keeps the slot of a node that is back, and marks its track as `worse`. The node fails once the
 * policy's `recoveryTimeout` has passed.
 *
 * @param stored the track as the record has it
 * @param current the track with the node's current facts
 * @param notBefore the node does not begin to count as failed before this time
 */
export function keepSlotAfterUpdate(
  context: StartContext,
  stored: Track,
  current: Track,
  cause: string,
  notBefore?: number,
): Required<TrackOutcome> {
  const hadKeptSlot = stored.state === 'worse';
  const since = hadKeptSlot ? (stored.since ?? context.now) : context.now;
  const timeout = Date.parse(since) + context.rules.recoveryTimeout;
  const deadline = Math.max(timeout, notBefore ?? timeout);

  // A failure is never taken back while the node is degraded, so that readers and conductors with
  // other timeouts agree.
  const hasFailed = current.hasFailed === true || (hadKeptSlot && stored.hasFailed === true);
  const slot = keepSlotUntil(context, 'NODE_WORSE', cause, hasFailed ? 'already failed' : deadline);

  const member = context.nodeNamed(current.name);
  const isStarting = !slot.isFailed && member !== undefined && isJustBack(member, context.time);
  return {
    track: { ...current, state: 'worse', since, hasFailed: slot.isFailed },
    unreleasedSlot: isStarting ? { ...slot, isStarting } : slot,
  };
}

export function keepSlotUntil(
  { time }: StartContext,
  code: UnreleasedSlot['code'],
  cause: string,
  failsAt: FailureTime,
): UnreleasedSlot {
  if (failsAt === 'already failed' || time >= failsAt) return { code, cause, isFailed: true };
  return { code, cause, isFailed: false, until: timestamp(failsAt) };
}

/**
 * Whether the node reported its success so recently that its kubelet, devices and own pods may
 * still be starting.
 */
export function isJustBack({ marks }: Pick<RolloutNode, 'marks'>, time: number): boolean {
  // The host's clock may be ahead of ours.
  const isAboutNow = (moment: number | undefined): boolean =>
    moment !== undefined && Math.abs(time - moment) <= startupAllowance;

  const hasSuccessResult = marks.results.includes('successful');
  if (hasSuccessResult && isAboutNow(parseTime(marks.attempt?.ended))) return true;
  return isAboutNow(successTime(marks));
}

/** Keeps the slot of a node that is back until it has passed its checks. Undefined after that. */
export function keepSlotForChecks(
  context: StartContext,
  stored: Track,
  current: Track,
): TrackOutcome | undefined {
  const probes = probesAfter(context, stored);
  const wait = whyChecksHaveNotPassed(context, stored, probes);
  if (wait === undefined) return undefined;
  const { cause, awaitsFirstResult } = wait;

  // The node fails only by a check's result, and not because no program was running to make the
  // check. Without a fresh failure, the deadline stays at least a minute ahead.
  const hasFreshFailure = probes.some(({ state, isFresh }) => state === 'failed' && isFresh);
  const minuteAfterNext = (Math.floor(context.time / minute) + 2) * minute;
  const notBefore = hasFreshFailure ? undefined : minuteAfterNext;

  // If the node had failed for another reason than a check, that failure is over. The stored track
  // is then ignored, so that the timeout starts again. The hooks have to learn that the node has
  // recovered, because a check may wait for what they undo.
  const hadOtherFailure = stored.hasFailed === true && stored.hasFailedCheck !== true;
  const earlier = hadOtherFailure ? current : stored;

  const { track, unreleasedSlot } = keepSlotAfterUpdate(
    context,
    earlier,
    current,
    cause,
    notBefore,
  );
  return {
    track: { ...track, hasFailedCheck: unreleasedSlot.isFailed },
    unreleasedSlot: { ...unreleasedSlot, isCheck: true, awaitsFirstResult },
  };
}

/** Returns the checks that follow a node's update. They begin once its hooks have run. */
export function probesAfter(context: StartContext, track: Track): readonly Probe[] {
  if (findHookBeforeChecks(context, track) !== undefined) return [];
  return buildProbes(context, 'after', track.name, track.startedAt);
}

function whyChecksHaveNotPassed(
  context: StartContext,
  track: Track,
  probes: readonly Probe[],
): Required<Pick<UnreleasedSlot, 'cause' | 'awaitsFirstResult'>> | undefined {
  if (actionsAt(context.policy.checks, 'after').length === 0) return undefined;

  const hook = findHookBeforeChecks(context, track);
  if (hook !== undefined) {
    const { name, failure } = hook;
    const cause = `is back, and its checks wait for hook ${name}`;
    if (failure === undefined) return { cause, awaitsFirstResult: true };
    return { cause: `${cause} (${failure})`, awaitsFirstResult: false };
  }

  const probe = firstUnpassed(probes);
  if (probe === undefined) return undefined;
  return {
    cause: `has not passed ${failureText(probe)}`,
    awaitsFirstResult: probe.detail === undefined,
  };
}

/**
 * Finds the hook that the node's checks wait for, if any. Checks that have begun go on while
 * the hooks learn that the node has failed those checks, or has recovered.
 */
function findHookBeforeChecks(context: StartContext, track: Track): AwaitedHook | undefined {
  const hasFailedCheck = track.state === 'worse' && track.hasFailedCheck === true;
  const haveChecksBegun = hasBeenBack(track) || hasFailedCheck;
  return haveChecksBegun ? undefined : awaitedHook(context, track.name);
}

/** Reports why a node keeps its slot, and what a user can do once it has failed. */
export function unreleasedSlotBlocker(
  name: string,
  slot: UnreleasedSlot,
): Blocker<UnreleasedSlot['code']> {
  const { code, until } = slot;
  const cause = `${name} ${slot.cause}`;
  const about = summarizeSlot(name, slot);

  // Only a node that has failed has no deadline. A node that is starting has not failed.
  if (until === undefined) {
    return blocked(code, cause, { ...adviseOnFailedNode(name, slot), about });
  }

  if (slot.isStarting === true) {
    const help = `it has until ${formatTime(until)} for that`;
    return blocked(code, cause, { shownAs: 'STARTING', help, until, about });
  }
  const help = `it counts as unavailable, and as failed from ${formatTime(until)}`;
  return blocked(code, cause, { help, until, about });
}

export function summarizeSlot(name: string, slot: UnreleasedSlot): Blocker['about'] {
  return { nodes: [name], ...(slot.awaitsFirstResult && { awaitsFirstResult: true }) };
}

function adviseOnFailedNode(name: string, { code, isAbsent, isCheck }: UnreleasedSlot) {
  const changePolicy = isCheck
    ? 'if the check is wrong, change it in the policy'
    : 'if the change is intended, name it under mayChange in the policy';
  const remedies =
    code === 'NODE_WORSE' ? ['repair it, or give the pool another version', changePolicy] : [];

  const intro = [...remedies, 'to continue anyway,'].join('; ');
  return advice({ type: isAbsent === true ? 'give-up' : 'accept', node: name, intro });
}
