// Why a node that is back keeps its slot, and from when it counts as failed.
import { successTime } from '../../node/history.js';
import { minute, parseTime, timestamp } from '../../objects/time.js';
import { actionsAt } from '../../policy/actions.js';
import { failureText, firstUnpassed, type Probe, buildProbes } from '../calls/checks.js';
import { awaitedHook } from '../calls/hooks.js';
import type { RolloutNode } from '../node.js';
import type { Track } from '../record/progress.js';
import type { UnreleasedSlot } from '../outcome.js';
import type { StartContext } from '../types.js';
import { startupAllowance } from './pods.js';

/** What a plan decides about a tracked node. Without a `track`, the node is no longer tracked. */
export interface TrackOutcome {
  readonly track?: Track;
  readonly unreleasedSlot?: UnreleasedSlot;
}

/**
 * Whether the node reported its success so recently that its kubelet, devices and own pods may
 * still be starting.
 */
export function isJustBack({ marks }: Pick<RolloutNode, 'marks'>, time: number): boolean {
  const reportedAt = marks.results.includes('successful')
    ? parseTime(marks.attempt?.ended)
    : undefined;
  return [reportedAt, successTime(marks)].some(
    (each) => each !== undefined && Math.abs(time - each) <= startupAllowance,
  );
}

/**
 * Checks that have begun go on while the hooks learn that the node has failed by them, or has
 * recovered.
 */
const hookBeforeChecks = (
  context: StartContext,
  { name, state, hasFailedCheck }: Track,
): string | undefined =>
  state === 'back' || state === 'unhealthy' || (state === 'worse' && hasFailedCheck === true)
    ? undefined
    : awaitedHook(context, name);

/** The checks after a node. They begin once its hooks have run. */
export const probesAfter = (context: StartContext, track: Track): readonly Probe[] =>
  hookBeforeChecks(context, track) === undefined
    ? buildProbes(context, 'after', track.name, track.startedAt)
    : [];

/** Undefined once a node that is back has passed its checks. */
export function checkedBack(
  context: StartContext,
  track: Track,
  present: Track,
): TrackOutcome | undefined {
  const probes = probesAfter(context, track);
  const probe = firstUnpassed(probes);
  const hook =
    actionsAt(context.policy.checks, 'after').length > 0
      ? hookBeforeChecks(context, track)
      : undefined;
  const cause =
    hook === undefined
      ? probe && `has not passed ${failureText(probe)}`
      : `is back, and its checks wait for ${hook}`;
  if (cause === undefined) return undefined;
  // The node fails only by a check's result, and not because no program was running to make the
  // check.
  const isRefused = probes.some(({ state, isFresh }) => state === 'failed' && isFresh);
  // Any other failure is over. The hooks have to learn that, because a check may wait for what they
  // undo.
  const from = track.hasFailed === true && track.hasFailedCheck !== true ? present : track;
  const earliest = isRefused ? 0 : (Math.floor(context.time / minute) + 2) * minute;
  const { track: held, unreleasedSlot } = heldBack(context, from, present, cause, earliest);
  return {
    track: { ...held, hasFailedCheck: unreleasedSlot.isFailed },
    unreleasedSlot: { ...unreleasedSlot, isCheck: true },
  };
}

/** @param earliest the node does not begin to count as failed before this time */
export function heldBack(
  context: StartContext,
  { state, hasFailed, since: stored }: Track,
  present: Track,
  cause: string,
  earliest = 0,
): Required<TrackOutcome> {
  const since = (state === 'worse' ? stored : undefined) ?? context.now;
  // A failure is never taken back while the node is degraded, so that readers and conductors with
  // other timeouts agree.
  const end =
    present.hasFailed === true || (state === 'worse' && hasFailed === true)
      ? -Infinity
      : Math.max(earliest, Date.parse(since) + context.rules.recovery);
  const unreleasedSlot = keepSlotUntil(context, 'NODE_WORSE', cause, end);
  const member = context.nodeNamed(present.name);
  const isStarting =
    !unreleasedSlot.isFailed && member !== undefined && isJustBack(member, context.time);
  return {
    track: { ...present, state: 'worse', since, hasFailed: unreleasedSlot.isFailed },
    unreleasedSlot: isStarting ? { ...unreleasedSlot, isStarting } : unreleasedSlot,
  };
}

export const keepSlotUntil = (
  { time }: StartContext,
  code: UnreleasedSlot['code'],
  cause: string,
  end: number,
): UnreleasedSlot =>
  time >= end
    ? { code, cause, isFailed: true }
    : { code, cause, isFailed: false, until: timestamp(end) };
