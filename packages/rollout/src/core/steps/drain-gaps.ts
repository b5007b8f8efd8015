// Measures the gaps of a drain: the periods in which no evictions were attempted. Gaps do not count
// toward a timeout that deletes pods, because the pods had no chance to leave in them.
//
// A program that is down cannot record its downtime. So a running program regularly writes the time
// to `askedAt` in the drain's note, an annotation on the node. A period without such writes is a
// gap, once it is longer than a tolerance of one to two minutes.
import type { Pod } from '@gardener-inplace/api';
import { type DrainNote, isAdmissionDenial } from '@gardener-inplace/node-state/internal';
import { evictionIntervalMilliseconds, hasDrainLimit } from '../../drain/force.js';
import { overriddenBudgets } from '../../drain/override.js';
import type { EvictionAnswer } from '../../drain/plan-types.js';
import { whyLeaving } from '../../drain/pod-step.js';
import { type Interval, isoTime, minute } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';
import { lastResponseOf } from './drain-pod-facts.js';

/** The note holds at most this many gaps, so that it stays small. */
const maximumGaps = 8;
const shortestToleranceMilliseconds = minute;
const longestToleranceMilliseconds = 2 * minute;

/** A period without eviction attempts. Its times are in milliseconds since the epoch. */
interface Gap {
  readonly from: number;
  readonly to: number;
}

/** When a drain has attempted evictions, as far as its timeout depends on that. */
export interface EvictionAttempts {
  /** False while evictions fail before a budget or admission control has decided about the pod. */
  readonly areEvictionsDecided: boolean;
  /** The last gap has not ended, so it is not known when pods will be deleted. */
  readonly isInGap: boolean;
  /**
   * Moves a time forward by the length of the gaps after it, in milliseconds. A timeout that counts
   * from the result leaves those gaps out.
   */
  readonly skipGaps: (moment: number) => number;
  /** What to store in the note along with the next evictions. Undefined if no write is due. */
  readonly noteChanges?: Pick<DrainNote, 'askedAt' | 'gaps'> | undefined;
}

/** The facts that gaps are measured from. All times and durations are in milliseconds. */
interface GapInput {
  /** The current time. */
  readonly time: number;
  /** When the first pod could be evicted. */
  readonly startedAt: number;
  readonly timeout: number;
  readonly note: DrainNote;
  /** The pods that still have to leave. */
  readonly remaining: readonly Pod[];
}

/** Finds the gaps of a drain, and what has to be stored so that later plans can find them too. */
export function observeEvictionAttempts(
  rollout: RolloutContext,
  member: RolloutNode,
  drain: GapInput,
): EvictionAttempts {
  if (!mayTimeoutDeletePods(rollout, member)) {
    return { areEvictionsDecided: true, isInGap: false, skipGaps: (moment) => moment };
  }

  const responses = listResponses(rollout, drain);
  const areEvictionsDecided = responses.every(isEvictionDecided);

  const openGap = findOpenGap(drain, responses);
  const isInGap = openGap !== undefined;
  const storedGaps = readGaps(drain.note);
  const gaps = isInGap ? limitGaps([...storedGaps, openGap]) : storedGaps;

  const attempts: EvictionAttempts = {
    areEvictionsDecided,
    isInGap,
    skipGaps: (moment) => skipGaps(gaps, moment),
  };
  if (!areEvictionsDecided || !isNoteDue(drain)) return attempts;

  // The new `askedAt` ends an open gap, so that gap has to be stored with it.
  const askedAt = rollout.now;
  const noteChanges = isInGap ? { askedAt, gaps: gaps.map(formatGap) } : { askedAt };
  return { ...attempts, noteChanges };
}

/** Whether the settings let the timeout delete pods. Other drains need not measure their gaps. */
function mayTimeoutDeletePods({ policy }: RolloutContext, member: RolloutNode): boolean {
  // `onDrainTimeout: force` counts as an override of all budgets.
  return hasDrainLimit(policy, member.settings) || Boolean(overriddenBudgets(policy));
}

/** Lists the responses that this drain has got for the pods that have not begun to leave. */
function listResponses(
  rollout: RolloutContext,
  { remaining, startedAt }: GapInput,
): readonly EvictionAnswer[] {
  return remaining
    .filter((pod) => whyLeaving(pod) === undefined)
    .map((pod) => lastResponseOf(rollout, pod))
    .filter((response) => response !== undefined)
    .filter(({ retryAt }) => Date.parse(retryAt) >= startedAt);
}

/**
 * Whether a budget or admission control has decided about the pod. A missing permission, throttling
 * and an error of a proxy or the server are not decisions. A webhook that is down does decide: it
 * refuses by its `failurePolicy`, and may itself be waiting for the node.
 */
function isEvictionDecided({ outcome, detail }: EvictionAnswer): boolean {
  if (['accepted', 'blocked', 'several-budgets'].includes(outcome)) return true;
  return isAdmissionDenial(detail) || detail.includes('failed calling webhook');
}

/**
 * Finds the gap that lasts until now, if there is one. A gap is open while the note is overdue, or
 * while evictions fail without a decision.
 */
function findOpenGap(drain: GapInput, responses: readonly EvictionAnswer[]): Gap | undefined {
  const { time, remaining } = drain;
  if (remaining.length === 0) return undefined;

  const notedAt = lastNotedAttemptTime(drain);
  const isNoteOverdue = time - notedAt > chooseTolerance(drain);
  if (!isNoteOverdue && responses.every(isEvictionDecided)) return undefined;

  const from = notedAt + countKnownAttempts(drain, responses) * evictionIntervalMilliseconds;
  return time > from ? { from, to: time } : undefined;
}

/** Counts the attempts since `lastNotedAttemptTime`. Their time is not part of the open gap. */
function countKnownAttempts(drain: GapInput, responses: readonly EvictionAnswer[]): number {
  // The evictions that were sent with the last note count as one attempt. So even a program that
  // keeps restarting reaches the timeout.
  if (drain.note.askedAt !== undefined) return 1;

  // Nothing is noted yet if the settings have only just begun to allow deletions. But if this
  // process is still evicting, its responses say how often it has retried.
  const recentSince = drain.time - chooseTolerance(drain);
  const retries = responses
    .filter(({ retryAt }) => Date.parse(retryAt) > recentSince)
    .map(({ attempts = 0 }) => attempts - 1);
  return Math.max(0, ...retries);
}

/**
 * Whether it is time to note that evictions are being attempted. That is after half of the
 * tolerance, so that a change of leader or a slow plan leaves no gap.
 */
function isNoteDue(drain: GapInput): boolean {
  if (drain.remaining.length === 0) return false;
  return drain.time - lastNotedAttemptTime(drain) >= chooseTolerance(drain) / 2;
}

/** Returns when an attempt was last noted, or else when the first pod could be evicted. */
function lastNotedAttemptTime({ note, startedAt }: GapInput): number {
  return note.askedAt === undefined ? startedAt : Math.max(startedAt, Date.parse(note.askedAt));
}

/** Chooses how old `askedAt` may get before a gap opens: half of the timeout, within bounds. */
function chooseTolerance({ timeout }: GapInput): number {
  const tolerance = Math.max(timeout / 2, shortestToleranceMilliseconds);
  return Math.min(tolerance, longestToleranceMilliseconds);
}

/** Adds to a time the part of each gap that lies after it. */
function skipGaps(gaps: readonly Gap[], moment: number): number {
  let result = moment;
  for (const { from, to } of gaps) result += Math.max(0, to - Math.max(from, moment));
  return result;
}

/**
 * Joins the two oldest gaps if there are too many. The first one keeps its length and moves up to
 * the second, which can only delay a deletion.
 */
function limitGaps(gaps: readonly Gap[]): readonly Gap[] {
  if (gaps.length <= maximumGaps) return gaps;

  const [first, second, ...laterGaps] = gaps;
  if (first === undefined || second === undefined) return gaps;
  const firstLength = Math.max(0, first.to - first.from);
  return [{ from: second.from - firstLength, to: second.to }, ...laterGaps];
}

function readGaps({ gaps }: DrainNote): readonly Gap[] {
  return (gaps ?? []).map(({ from, to }) => ({ from: Date.parse(from), to: Date.parse(to) }));
}

function formatGap({ from, to }: Gap): Interval {
  return { from: isoTime(from), to: isoTime(to) };
}
