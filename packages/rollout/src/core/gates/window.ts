// Judges single nodes against the maintenance windows. The pool's gate (`windowClosed`) allows for
// the time that any node takes. The rules here add the long grace periods of a node's own pods.
// A node that then fits no window at all may start when a window opens.
import type { Pod } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/internal';
import { isCritical } from '../../drain/critical-pods.js';
import { longestGraceMilliseconds } from '../../drain/force.js';
import { defaultGraceMilliseconds, graceMillisecondsOf } from '../../drain/grace.js';
import { selectedPods, staysBecause } from '../../drain/pods.js';
import { hasAttachableVolume } from '../../drain/volumes.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { compareStrings, lazy, listed, memoized, nameOf, podName } from '../../objects/helpers.js';
import { minute, parseTime } from '../../objects/time.js';
import { resolvePolicy } from '../../policy/policy.js';
import {
  isAlwaysOpen,
  longestWindow,
  nextOpening,
  windowBlocker,
  windowOpenSince,
  windowTime,
} from '../../policy/windows.js';
import type { RolloutNode } from '../node.js';
import type { GateWarning } from '../outcome.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { estimateNodeDuration } from './policy.js';

/** For this long after a window has opened, a node that fits no window may start. */
const openingMilliseconds = 15 * minute;

/** A window with less time to spare could be missed every time, so it counts as too short. */
const spareMilliseconds = minute;

type WindowContext = Pick<StartContext, 'rules' | 'shootInfo' | 'now' | 'time' | 'podsOn'>;
type WindowSubject = Pick<RolloutNode, 'node' | 'settings'>;

/** How long the pods of a node may take to stop, in milliseconds, and the slowest of them. */
interface Grace {
  readonly time: number;
  readonly pod: Pod;
}

/** When a window is open for long enough. `until` is undefined if the windows are unknown. */
type Fit =
  | { readonly when: 'now' }
  | { readonly when: 'later'; readonly until: string | undefined }
  | { readonly when: 'never' };

/** The windows of one plan. Searching them is slow, so each answer is computed at most once. */
interface WindowSchedule {
  readonly context: WindowContext;
  readonly progress: RolloutProgress;
  /** The milliseconds that a node takes, apart from long grace periods. */
  readonly nodeDuration: () => number;
  /** When the current window opened. Undefined if none is open. */
  readonly openedAt: () => number | undefined;
  /** When the next window opens that is long enough for an ordinary node, RFC 3339. */
  readonly nextOpening: () => string | undefined;
  readonly fit: (graceMilliseconds: number) => Fit;
}

/** Says why the grace periods of its pods keep a waiting node from starting now. */
export function windowWait(schedule: WindowSchedule, member: WindowSubject): Blocker | undefined {
  // The pool may be busy at every opening. So once a node that fits no window has been passed over
  // for a free slot, it takes the first free slot of a later window.
  const wasPassedOverBefore = (openedAt: number): boolean => {
    const lateSince = parseTime(schedule.progress.lateSince);
    return lateSince !== undefined && lateSince < openedAt;
  };
  return judgeNode(schedule, member, wasPassedOverBefore);
}

/**
 * Whether the windows no longer allow a node to begin that has a slot already.
 *
 * @param slotSince when the node got its slot. Omit it for a node that has kept an earlier one.
 */
export function missesWindow(
  context: WindowContext,
  progress: RolloutProgress,
  member: WindowSubject,
  slotSince?: string,
): boolean {
  const isSlotRecent = (): boolean => {
    const grantedAt = parseTime(slotSince);
    return grantedAt !== undefined && context.time < grantedAt + openingMilliseconds;
  };
  return judgeNode(readWindows(context, progress), member, isSlotRecent) !== undefined;
}

/** Prepares the windows for questions about any number of nodes. */
export function readWindows(context: WindowContext, progress: RolloutProgress): WindowSchedule {
  const nodeDuration = lazy(() => estimateNodeDuration(context, progress));
  const longest = lazy(() => longestWindow(context));
  return {
    context,
    progress,
    nodeDuration,
    openedAt: lazy(() => windowOpenSince(context)),
    nextOpening: lazy(() => nextOpening(context, nodeDuration())),
    fit: memoized((grace) => findFit(context, nodeDuration() + grace, longest())),
  };
}

function findFit(context: WindowContext, needed: number, longest: number): Fit {
  if (needed + spareMilliseconds > longest) return { when: 'never' };

  const blocker = windowBlocker(context, needed);
  if (blocker === undefined) return { when: 'now' };
  if (blocker.code === 'WINDOW_TOO_SHORT') return { when: 'never' };
  return { when: 'later', until: blocker.until };
}

/**
 * @param mayStartLate whether a node that fits no window may start although the current window has
 *   been open for a while
 */
function judgeNode(
  schedule: WindowSchedule,
  member: WindowSubject,
  mayStartLate: (openedAt: number) => boolean,
): Blocker | undefined {
  const { context } = schedule;
  const grace = computeGraceTime(context, member);
  if (grace === undefined) return undefined;

  const fit = schedule.fit(grace.time);
  if (fit.when === 'now') return undefined;
  if (fit.when === 'later') {
    const cause = `${describeNeed(schedule, member, grace)}, and no window is open for that long`;
    return waitForWindow(context, cause, 'it can start', fit.until);
  }

  const openedAt = schedule.openedAt();
  if (openedAt !== undefined) {
    const hasJustOpened = context.time < openedAt + openingMilliseconds;
    if (hasJustOpened || mayStartLate(openedAt)) return undefined;
  }
  const cause = `${describeNeed(schedule, member, grace)}, which fits no window`;
  const outlook = 'it starts when the next one opens,';
  return waitForWindow(context, cause, outlook, schedule.nextOpening());
}

function describeNeed(schedule: WindowSchedule, { node }: WindowSubject, grace: Grace): string {
  const total = durationText(schedule.nodeDuration() + grace.time);
  return `${describeGracePeriod(grace.pod)}, so node ${nameOf(node)} may take ${total}`;
}

function describeGracePeriod(pod: Pod): string {
  return `pod ${podName(pod)} has a grace period of ${durationText(graceMillisecondsOf(pod))}`;
}

function waitForWindow(
  context: WindowContext,
  cause: string,
  outlook: string,
  until: string | undefined,
): Blocker {
  if (until === undefined) return blocked('WINDOW_CLOSED', cause);

  const help = `${outlook} at ${windowTime(context, Date.parse(until))}`;
  return blocked('WINDOW_CLOSED', cause, { help, until });
}

/**
 * Computes how long the pods of a node may take to stop. Undefined if the policy has no windows, or
 * if the drain waits for no pod that is slower than usual.
 */
export function computeGraceTime(context: WindowContext, member: WindowSubject): Grace | undefined {
  const { policy } = context.rules;
  if (isAlwaysOpen(policy)) return undefined;

  const slowPods = findSlowPods(context, member);
  const [slowest] = slowPods;
  if (slowest === undefined || member.settings.isDrainForced === true) return undefined;

  const resolved = resolvePolicy(policy);
  const limit = longestGraceMilliseconds(resolved, member.settings);
  if (limit <= 0) return undefined;

  // Critical pods begin to stop once the others are gone, so the two times add up.
  const ordinaryPods = slowPods.filter(({ pod }) => !isCritical(pod));
  const criticalPods = slowPods.filter(({ pod }) => isCritical(pod));
  const ordinaryTime = timeToStopAll(ordinaryPods, resolved.maximumParallelEvictions);
  const criticalTime = timeToStopAll(criticalPods, resolved.maximumParallelEvictions);
  return { time: Math.min(ordinaryTime + criticalTime, limit), pod: slowest.pod };
}

/**
 * Estimates how long the pods take to stop. Those with attachable volumes take turns, and each turn
 * lasts as long as its slowest pod.
 *
 * @param pods the slowest first
 */
function timeToStopAll(pods: readonly Grace[], maximumParallel: number): number {
  const podsPerTurn = Math.max(1, maximumParallel);
  const timeOfTurns = pods
    .filter(({ pod }) => hasAttachableVolume(pod))
    .filter((_, index) => index % podsPerTurn === 0)
    .reduce((sum, { time }) => sum + time, 0);
  return Math.max(pods[0]?.time ?? 0, timeOfTurns);
}

/** Finds the pods to be evicted that may take longer than by default, the slowest first. */
function findSlowPods(
  { rules, podsOn, time }: WindowContext,
  { node }: WindowSubject,
): readonly Grace[] {
  return selectedPods(podsOn(nameOf(node)), rules.policy.drainPodSelector)
    .filter((pod) => timeToStop(pod, time) > defaultGraceMilliseconds)
    .filter((pod) => staysBecause(pod) === undefined)
    .map((pod) => ({ time: timeToStop(pod, time), pod }))
    .sort((a, b) => b.time - a.time);
}

/** A terminating pod has only the rest of its grace period, which ends at `deletionTimestamp`. */
function timeToStop(pod: Pod, now: number): number {
  const gracePeriod = graceMillisecondsOf(pod);
  const deadline = parseTime(pod.metadata?.deletionTimestamp);
  return deadline ? Math.min(gracePeriod, deadline - now) : gracePeriod;
}

/** Whether the grace periods of its pods make the node take longer than any window is open. */
export function fitsNoWindow(schedule: WindowSchedule, member: WindowSubject): boolean {
  const grace = computeGraceTime(schedule.context, member);
  return grace !== undefined && schedule.fit(grace.time).when === 'never';
}

/** Returns one warning for all nodes that fit no window, until their drains are over. */
export function windowWarnings(
  context: StartContext,
  progress: RolloutProgress,
): readonly GateWarning[] {
  const schedule = readWindows(context, progress);
  const tooSlow = context.nodes
    .filter((member) => isBeforeEndOfDrain(member) && fitsNoWindow(schedule, member))
    .sort((a, b) => compareStrings(nameOf(a.node), nameOf(b.node)));

  const [example] = tooSlow;
  const grace = example === undefined ? undefined : computeGraceTime(context, example);
  if (grace === undefined) return [];

  const names = tooSlow.map(({ node }) => nameOf(node));
  const problem = `no window is long enough for ${listed(names, 3)}`;
  const subject = names.length === 1 ? 'it' : 'each';
  const outcome = `${subject} starts when one opens, and may still be unavailable when it closes`;
  const detail = `${problem} (${describeGracePeriod(grace.pod)}), so ${outcome}`;
  const help = 'widen the window, or lower the grace period';
  return [{ code: 'FITS_NO_WINDOW', detail, help, nodes: names }];
}

function isBeforeEndOfDrain({ state, runsOldVersion }: RolloutNode): boolean {
  return state === 'waiting' || runsOldVersion === true;
}
