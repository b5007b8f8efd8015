// Whether a drain gets anywhere: its clock, the pods that are stuck, and the note that keeps both on the node.
import { marks, type Pod } from '@gardener-inplace/api';
import { type DrainNote, drainNoteOf, isDenial } from '@gardener-inplace/node-state/internal';
import { causeOf } from '../../drain/budgets.js';
import { evictionIntervalMilliseconds } from '../../drain/force.js';
import { whyLeaving } from '../../drain/plan.js';
import { annotateNode } from '../../objects/write.js';
import { countOf, isTerminating, own, podName } from '../../objects/helpers.js';
import { minute, timeoutOf } from '../../objects/time.js';
import { closedSince } from '../../policy/windows.js';
import type { StuckPod } from '../gates/setbacks.js';
import type { RolloutNode } from '../node.js';
import { evictionStartOf } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import { askingOf } from './drain-gaps.js';
import { patienceWith } from './drain-patience.js';

/** After so long without progress, critical pods pass a refused pod: it may be waiting for them. */
export const refusedMilliseconds = minute;

/** Times are milliseconds. */
export function clockOf(rollout: RolloutContext, each: RolloutNode, since: string, remaining: readonly Pod[]) {
  const { cluster, policy, rules, now } = rollout;
  const time = Date.parse(now);
  const begun = evictionStartOf(each, since, time);
  const note = drainNoteOf(each.node, since);
  const timeout = timeoutOf(each.settings.drainTimeout, policy.drainTimeoutMilliseconds);
  const asking = askingOf(rollout, each, { begun, note, remaining, timeout });
  // Even the shortest timeout leaves time for one eviction.
  const patience = Math.max(timeout, evictionIntervalMilliseconds);
  const closedAt = Math.max(begun, closedSince({ rules: rules(), shootInfo: cluster.shootInfo, now }, Date.parse(since)) ?? Infinity);
  const windowEnd = closedAt + patience;
  const notedAt = Math.min(time, Math.max(begun, Date.parse(note.at ?? since)));
  const forcedAfter = (progress: number): number => asking.skipGaps(Math.min(progress, closedAt)) + patience;
  // What leaves by force is no progress.
  const isForced = policy.onDrainTimeout === 'force' && asking.isHeard && time > forcedAfter(notedAt);
  const steps = 2 * remaining.length - countOf(remaining, isTerminating);
  const isAhead = !isForced && steps < (note.steps ?? Infinity);
  const progressAt = isAhead && note.steps !== undefined ? time : notedAt;
  const deadline = Math.min(progressAt + patienceWith(rollout, each, { remaining, note, progressAt, patience }), windowEnd);
  const forcedAt = forcedAfter(progressAt);
  return { time, begun, note, asking, timeout, windowEnd, notedAt, isForced, steps, isAhead, progressAt, deadline, forcedAt };
}

type Clock = ReturnType<typeof clockOf>;

/** Undefined while the pod has a chance: it is within its grace period, or has not been refused lately. */
export function stuckPodOf({ disruptions, cluster }: RolloutContext, node: string, pod: Pod, clock: Clock): StuckPod | undefined {
  const { time, deadline, note } = clock;
  const stuck = (why: string): StuckPod => ({ pod, cause: `pod ${podName(pod)}: ${why}` });
  const eviction = disruptions.on(node).find((each) => each.pod === pod);
  if (eviction?.blocker !== undefined) return { pod, cause: causeOf(eviction.blocker), eviction };
  const answer = isTerminating(pod) ? undefined : own(cluster.evictions, pod.metadata?.uid ?? '');
  const isFresh = Date.parse(answer?.retryAt ?? '') > Math.min(deadline, time) - minute;
  // A refusal by a budget that is open again is out of date.
  const isLifted = answer?.outcome === 'blocked' && eviction !== undefined && Date.parse(answer.retryAt) <= Math.min(deadline, time);
  // The budget may also have opened or gone since the last eviction before the deadline.
  const getsLastTry = answer !== undefined && !isTelling(answer) && time > deadline && Date.parse(answer.retryAt) <= deadline + minute;
  const isCurrent = isFresh && !isLifted && !getsLastTry;
  if (answer !== undefined && isCurrent && (answer.outcome !== 'accepted' || (answer.attempts ?? 0) > 2)) return stuck(quoteOf(answer));
  if (time > deadline && Date.parse(pod.metadata?.creationTimestamp ?? '') > Date.parse(note.at ?? ''))
    return stuck('it came back despite the cordon');
  const leaving = whyLeaving(pod);
  if (leaving !== undefined) return time <= Date.parse(pod.metadata?.deletionTimestamp ?? '') + minute ? undefined : stuck(leaving);
  if (cluster.evictions !== undefined) return undefined;
  if (note.refusal?.pod === podName(pod)) return stuck(note.refusal.detail);
  return note.at !== undefined && time - clock.progressAt >= refusedMilliseconds ? stuck('it has not left') : undefined;
}

const quoteOf = ({ detail }: { readonly detail: string }): string => (detail.length > 400 ? `${detail.slice(0, 400)}...` : detail);

/** Readers can see a budget for themselves. */
export const isTelling = ({ outcome, detail }: Record<'outcome' | 'detail', string>): boolean => outcome !== 'blocked' || isDenial(detail);

/** The API server names a webhook before the first colon. */
const sourceOf = ({ outcome, detail }: Record<'outcome' | 'detail', string>): string => outcome + (/^[^:]{0,300}:/.exec(detail)?.[0] ?? '');

/** The noted refusal for as long as its source is the same, so that one which is worded anew each time causes no writes. */
export function refusalAmong(
  { cluster }: RolloutContext,
  pods: readonly Pod[],
  { note: { refusal: noted }, begun }: Clock,
): DrainNote['refusal'] {
  const refusals = pods.flatMap((pod) => {
    const answer = own(cluster.evictions, pod.metadata?.uid ?? '');
    if (isTerminating(pod) || answer?.outcome === 'accepted' || Date.parse(answer?.retryAt ?? '') < begun) return [];
    if (noted?.pod === podName(pod) && sourceOf(noted) === sourceOf(answer ?? noted)) return noted;
    return answer === undefined ? [] : { pod: podName(pod), outcome: answer.outcome, detail: quoteOf(answer) };
  });
  const telling = refusals.some(isTelling) ? refusals.filter(isTelling) : refusals;
  return telling.find((each) => each === noted) ?? telling[0];
}

export function noteWrites({ disruptions, cluster }: RolloutContext, { name, node }: RolloutNode, stored: DrainNote, changes: DrainNote) {
  const known = stored.deadlocks ?? [];
  const deadlocks = [...new Set([...known, ...disruptions.on(name).flatMap(({ deadlock }) => deadlock?.budgets ?? [])])];
  const isFirst = deadlocks.length > known.length;
  const isNews =
    changes.refusal !== undefined && changes.refusal !== stored.refusal && (stored.at !== undefined || isTelling(changes.refusal));
  const isDue = isFirst || isNews || changes.at !== undefined || changes.askedAt !== undefined;
  if (!isDue || own(cluster.unwritable, name) !== undefined) return {};
  const writes = [annotateNode(node, { [marks.drain]: JSON.stringify({ ...stored, ...changes, ...(isFirst && { deadlocks }) }) })];
  // A caller that keeps no answers may take a refused eviction for a failure, and would never get to a note behind it.
  const goesFirst = isFirst || (changes.askedAt !== undefined && cluster.evictions === undefined);
  return goesFirst ? { before: writes } : { after: writes };
}
