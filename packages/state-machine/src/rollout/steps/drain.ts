// The drain of one node, for every kind of pool: ask every pod, keep asking while that gets somewhere, and delete only on request.
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { causeOf } from '../../drain/budgets.js';
import { drainLimits, evictionIntervalMilliseconds, forceReason, hasDrainLimit, isUnreachable } from '../../drain/force.js';
import { lastingBlocker } from '../../drain/override.js';
import { type DrainPlan, isLeftForLast, planDrain, whyLeaving } from '../../drain/plan.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { podsToDrain } from '../../drain/pods.js';
import { leftAttached, leftInUse } from '../../drain/volumes.js';
import type { Attempt } from '../../node/attempt.js';
import { type DrainNote, drainNoteOf } from '../../node/drain-note.js';
import { annotateNode } from '../../node/patch.js';
import { countOf, findCondition, isTerminating, own, podName } from '../../objects/helpers.js';
import { isoTime, minute, timeoutOf } from '../../objects/time.js';
import type { Write } from '../../objects/write.js';
import { closedSince } from '../../policy/windows.js';
import { newSetback, type StuckPod, unplacedPod } from '../gates/setbacks.js';
import type { RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';

/** The longest wait for volumes after a drain's deadline. A node that is down may never report that they are gone. */
const detachMilliseconds = 2 * minute;
/** After so long without progress, critical pods pass a refused pod: it may be waiting for them. */
const refusedMilliseconds = minute;
/** The same for a pod that is being moved, or whose budget is recovering. */
const recoveringMilliseconds = 30 * minute;
/** A drain that is moving notes its progress this rarely. */
const noteMilliseconds = 5 * minute;

export interface Drain {
  readonly plan: DrainPlan;
  /** The pods whose turn has come and that do not leave, the most telling first. */
  readonly stuck: readonly StuckPod[];
  /** The refusal to quote. */
  readonly refusal: DrainNote['refusal'];
  /** Whether a running pod must not be deleted. */
  readonly isGuarded: boolean;
  /** When the node is given back or forced unless something moves, in milliseconds. */
  readonly deadline: number;
  /** The writes of the node's note that go before and after the evictions. */
  readonly before: readonly Write[];
  readonly after: readonly Write[];
  /** Set with the plan's `givenUp`. */
  readonly setback?: ReturnType<typeof newSetback>;
}

/** Times are milliseconds. */
function clockOf({ cluster, policy, rules, now }: RolloutContext, each: RolloutNode, since: string, remaining: readonly Pod[]) {
  const [time, begun, note] = [Date.parse(now), Date.parse(since), drainNoteOf(each.node, since)];
  const timeout = timeoutOf(each.settings.drainTimeout, policy.drainTimeoutMilliseconds);
  // Even the shortest timeout leaves time for one eviction.
  const patience = Math.max(timeout, evictionIntervalMilliseconds);
  const windowEnd = (closedSince({ rules: rules(), shootInfo: cluster.shootInfo, now }, begun) ?? Infinity) + patience;
  const notedAt = Math.min(time, Date.parse(note.at ?? since));
  // What leaves by force is no progress.
  const isForced = policy.onDrainTimeout === 'force' && time > Math.min(notedAt + patience, windowEnd);
  const steps = 2 * remaining.length - countOf(remaining, isTerminating);
  const isAhead = !isForced && steps < (note.steps ?? Infinity);
  const progressAt = isAhead && note.steps !== undefined ? time : notedAt;
  const deadline = Math.min(progressAt + patience, windowEnd);
  return { time, begun, note, timeout, windowEnd, notedAt, isForced, steps, isAhead, progressAt, deadline };
}

type Clock = ReturnType<typeof clockOf>;

/** What to do next about the pods of a node. Undefined if we do not drain it. */
export function drainOf(rollout: RolloutContext, each: RolloutNode): Drain | undefined {
  const since = drainStartOf(each);
  if (since === undefined) return undefined;
  const { cluster, policy, now, isMeltdown, disruptions } = rollout;
  const { name, node, settings } = each;
  const all = rollout.podsOn(name);
  const pods = selectedPods(all, disruptions.facts.podSelector);
  const remaining = podsToDrain(pods, since);
  const clock = clockOf(rollout, each, since, remaining);
  const { time, begun, timeout, isForced } = clock;
  const refusal = refusalAmong(rollout, remaining, clock.note);
  const resisting = remaining.flatMap((pod) => stuckPodOf(rollout, name, pod, clock) ?? []);
  const hasLimit = hasDrainLimit(policy, each.settings);
  const deletable = isForced ? remaining : deletablePods(rollout, each, remaining, resisting);
  const endsByForce = deletable.length > 0 || (hasLimit && remaining.length === 0);
  const deadline = endsByForce ? begun + timeout : clock.deadline;
  const force = forceReason({
    isRequested: settings.isDrainForced === true,
    node,
    since,
    now,
    timeoutMilliseconds: endsByForce ? timeout : Infinity,
    isMeltdown,
  });
  const held = remaining.filter((pod) => !deletable.includes(pod) || disruptions.on(name).some((eviction) => eviction.pod === pod));
  const idle = time - clock.progressAt;
  const asksAll = idle >= Math.min(recoveringMilliseconds, Math.max(timeout / 2, evictionIntervalMilliseconds));
  const isPassed = ({ pod, eviction }: StuckPod): boolean =>
    !isTerminating(pod) && (asksAll || (idle >= refusedMilliseconds && !whyLeaving(pod) && eviction?.blocker?.code !== 'BUDGET_USED_UP'));
  const volumes = [...new Set([...leftAttached(node, all, cluster.attachedNames ?? {}), ...leftInUse(node, all)])];
  const planned = planDrain(
    {
      pods,
      evictions: cluster.evictions ?? {},
      force,
      limits: drainLimits(force, timeout, settings.maxEvictRetries),
      now,
      maximumParallel: policy.maximumParallelEvictions,
      volumes: time > (isForced ? clock.deadline : deadline) + detachMilliseconds ? [] : volumes,
      time: { since, timeoutMilliseconds: timeout },
      isForgetful: cluster.evictions === undefined,
      held: new Map(held.map((pod) => [podName(pod), { isGuarded: !deletable.includes(pod), isAskedFirst: false }])),
    },
    { passed: resisting.filter(isPassed).map(({ pod }) => pod), asksAll },
  );
  const plan = force === 'deadline' && !hasLimit && (isForced || time < clock.deadline) ? withGrace(planned) : planned;
  const asked = remaining.filter((pod) => !isLeftForLast(plan, pod));
  const stuck = resisting.filter(({ pod }) => asked.includes(pod)).sort((a, b) => Number(!a.eviction) - Number(!b.eviction));
  const isUnlimited = force !== undefined && force !== 'deadline';
  const isGuarded = !isUnlimited && remaining.some((pod) => !deletable.includes(pod) && !isTerminating(pod));
  const drain = {
    plan,
    stuck,
    refusal,
    isGuarded,
    deadline: policy.onDrainTimeout === 'wait' ? Infinity : deadline,
    before: [],
    after: [],
  };

  // An update may have broken the kubelet. The agent can repair that, but only after a ready mark.
  if (isUnreachable(node) && !(plan.isDrained && wasLostDuring(node, each.marks.attempt)))
    return {
      ...drain,
      plan: { ...plan, isDrained: false, evict: [], end: [], remove: force === 'asked' ? plan.remove : [], isUnreachable: true },
    };
  if (isUnlimited) return drain;
  const standsStill = stuck.length > 0 && stuck.length === asked.length;
  const givesBack = (policy.onDrainTimeout ?? 'give-back') === 'give-back' && !endsByForce;
  if (givesBack && time > deadline && (standsStill || time > clock.windowEnd)) {
    const blamed = time > clock.windowEnd ? undefined : (stuck.find((one) => unplacedPod(rollout, one)) ?? stuck[0]);
    const givenUp = blamed === undefined ? 'the drain has outlasted its window' : causeWithRoom(rollout, blamed);
    return { ...drain, plan: { ...plan, isDrained: false, evict: [], givenUp }, setback: newSetback(rollout, each, givenUp, blamed) };
  }
  const isSlow = !hasLimit && time - clock.notedAt >= Math.min(noteMilliseconds, timeout / 4);
  const progress = clock.isAhead && (standsStill || isSlow) ? { steps: clock.steps, at: now } : {};
  const writes = plan.isDrained ? {} : noteWrites(rollout, each, clock.note, { since, ...progress, refusal });
  return { ...drain, ...writes, plan: givesBack && stuck.length > 0 ? { ...plan, asksUntil: isoTime(deadline) } : plan };
}

/** Pods that nothing could delete ahead of the deadline get their grace period after it. */
const withGrace = ({ end, remove, ...plan }: DrainPlan): DrainPlan => ({
  ...plan,
  end: [...end, ...remove.filter((pod) => !isTerminating(pod))],
  remove: remove.filter(isTerminating),
});

export function causeWithRoom(rollout: RolloutContext, stuck: StuckPod): string {
  const unplaced = unplacedPod(rollout, stuck);
  return unplaced === undefined ? stuck.cause : `${stuck.cause}, and no node has room for pod ${unplaced}`;
}

/** Undefined while the pod has a chance: it is within its grace period, or has not been refused lately. */
function stuckPodOf({ disruptions, cluster }: RolloutContext, node: string, pod: Pod, clock: Clock): StuckPod | undefined {
  const { time, deadline, note } = clock;
  const stuck = (why: string): StuckPod => ({ pod, cause: `pod ${podName(pod)}: ${why}` });
  const eviction = disruptions.on(node).find((each) => each.pod === pod);
  if (eviction?.blocker !== undefined) return { pod, cause: causeOf(eviction.blocker), eviction };
  const answer = isTerminating(pod) ? undefined : own(cluster.evictions, pod.metadata?.uid ?? '');
  const isFresh = Date.parse(answer?.retryAt ?? '') > Math.min(deadline, time) - minute;
  // A refusal by a budget that is open again is out of date.
  const isLifted = answer?.outcome === 'blocked' && eviction !== undefined && Date.parse(answer.retryAt) <= Math.min(deadline, time);
  if (answer !== undefined && isFresh && !isLifted && (answer.outcome !== 'accepted' || (answer.attempts ?? 0) > 2))
    return stuck(quoteOf(answer));
  if (time > deadline && Date.parse(pod.metadata?.creationTimestamp ?? '') > Date.parse(note.at ?? ''))
    return stuck('it came back despite the cordon');
  const leaving = whyLeaving(pod);
  if (leaving !== undefined) return time <= Date.parse(pod.metadata?.deletionTimestamp ?? '') + minute ? undefined : stuck(leaving);
  if (cluster.evictions !== undefined) return undefined;
  if (note.refusal?.pod === podName(pod)) return stuck(note.refusal.detail);
  return note.at !== undefined && time - clock.progressAt >= refusedMilliseconds ? stuck('it has not left') : undefined;
}

const quoteOf = ({ detail }: { readonly detail: string }): string => (detail.length > 400 ? `${detail.slice(0, 400)}...` : detail);

/** The noted refusal for as long as it holds, so that one which is worded anew each time causes no writes. */
function refusalAmong({ cluster }: RolloutContext, pods: readonly Pod[], { refusal: noted }: DrainNote): DrainNote['refusal'] {
  const refusals = pods.flatMap((pod) => {
    const answer = own(cluster.evictions, pod.metadata?.uid ?? '');
    if (isTerminating(pod) || answer?.outcome === 'accepted') return [];
    if (noted?.pod === podName(pod) && noted.outcome === (answer ?? noted).outcome) return noted;
    return answer === undefined ? [] : { pod: podName(pod), outcome: answer.outcome, detail: quoteOf(answer) };
  });
  // Readers can see a budget for themselves.
  const telling = refusals.some(({ outcome }) => outcome !== 'blocked')
    ? refusals.filter(({ outcome }) => outcome !== 'blocked')
    : refusals;
  return telling.find((each) => each === noted) ?? telling[0];
}

/**
 * What may be deleted at the timeout without `onDrainTimeout`. A stated limit overrides any refusal but that of a budget which can never
 * allow the drain, and the override only those. Nothing is deleted beside a stuck pod that has to stay: the node will be given back.
 */
function deletablePods({ policy, disruptions }: RolloutContext, each: RolloutNode, pods: readonly Pod[], stuck: readonly StuckPod[]) {
  const lasting = disruptions.on(each.name).filter(lastingBlocker);
  if (policy.onDrainTimeout !== undefined || lasting.some(disruptions.standing)) return [];
  const found = hasDrainLimit(policy, each.settings) ? pods : lasting.map(({ pod }) => pod);
  return stuck.every(({ pod }) => found.includes(pod)) ? found : [];
}

function noteWrites({ disruptions, cluster }: RolloutContext, { name, node }: RolloutNode, stored: DrainNote, changes: DrainNote) {
  const known = stored.deadlocks ?? [];
  const deadlocks = [...new Set([...known, ...disruptions.on(name).flatMap(({ deadlock }) => deadlock?.budgets ?? [])])];
  const isFirst = deadlocks.length > known.length;
  const isNews =
    changes.refusal !== undefined &&
    changes.refusal !== stored.refusal &&
    (stored.at !== undefined || changes.refusal.outcome !== 'blocked');
  if (!(isFirst || isNews || changes.at !== undefined) || own(cluster.unwritable, name) !== undefined) return {};
  const writes = [annotateNode(node, { [marks.drain]: JSON.stringify({ ...stored, ...changes, ...(isFirst && { deadlocks }) }) })];
  return isFirst ? { before: writes } : { after: writes };
}

/** A node turns Unknown about a minute after its kubelet stops. The rest allows for clock skew. */
const noticeMilliseconds = 10 * 60_000;

/** Whether the kubelet had stopped responding by the end of the agent's last attempt. */
function wasLostDuring(node: Node, attempt: Attempt | undefined): boolean {
  if (attempt?.ended === undefined) return attempt !== undefined;
  const lostAt = findCondition(node, 'Ready')?.lastTransitionTime ?? '';
  return Date.parse(lostAt) <= Date.parse(attempt.ended) + noticeMilliseconds;
}
