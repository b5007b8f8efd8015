// The drain of one node, for every kind of pool: ask every pod, keep asking while that gets somewhere, and delete only on request.
import type { Node, Pod } from '@gardener-inplace/api';
import type { Attempt } from '@gardener-inplace/node-state/agent';
import type { DrainNote } from '@gardener-inplace/node-state/internal';
import { drainLimits, evictionIntervalMilliseconds, forceReason, hasDrainLimit, isUnreachable } from '../../drain/force.js';
import { lastingBlocker } from '../../drain/override.js';
import { type DrainPlan, isLeftForLast, planDrain, whyLeaving } from '../../drain/plan.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { podsToDrain } from '../../drain/pods.js';
import { leftAttached, leftInUse } from '../../drain/volumes.js';
import { isHalfUpdated } from '../../node/history.js';
import { findCondition, isTerminating, podName } from '../../objects/helpers.js';
import { isoTime, minute } from '../../objects/time.js';
import type { Write } from '../../objects/write.js';
import { newSetback, type StuckPod, unplacedClause } from '../gates/setbacks.js';
import type { RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import { clockOf, isTelling, noteWrites, refusalAmong, refusedMilliseconds, stuckPodOf } from './drain-progress.js';
import { type LoadBalancerWait, loadBalancerWait } from './load-balancers.js';

/** The longest wait for volumes after a drain's deadline. A node that is down may never report that they are gone. */
const detachMilliseconds = 2 * minute;
/** After so long without progress, critical pods also pass a pod that is being moved, or whose budget is recovering. */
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
  /** How long no pod has been evicted or has ended. */
  readonly idleMilliseconds: number;
  /** When the node is given back or forced unless something moves, in milliseconds. */
  readonly deadline: number;
  /** The writes of the node's note that go before and after the evictions. */
  readonly before: readonly Write[];
  readonly after: readonly Write[];
  /** Set with the plan's `givenUp`. */
  readonly setback?: ReturnType<typeof newSetback>;
  /** Set while the node leaves its load balancers. Its writes are in `before`. */
  readonly loadBalancers?: LoadBalancerWait;
}

/** What to do next about the pods of a node. Undefined if we do not drain it. */
export function drainOf(rollout: RolloutContext, each: RolloutNode): Drain | undefined {
  const since = drainStartOf(each);
  if (since === undefined) return undefined;
  const loadBalancers = loadBalancerWait(rollout, each, since);
  if (loadBalancers === undefined) return drainOfPods(rollout, each, since);
  const limits = drainLimits(undefined, rollout.policy.drainTimeoutMilliseconds);
  const plan = { isDrained: false, force: undefined, limits, evict: [], end: [], remove: [], waiting: [], volumes: [] };
  return {
    plan,
    stuck: [],
    refusal: undefined,
    isGuarded: true,
    idleMilliseconds: 0,
    deadline: Infinity,
    before: loadBalancers.writes,
    after: [],
    loadBalancers,
  };
}

function drainOfPods(rollout: RolloutContext, each: RolloutNode, since: string): Drain {
  const { cluster, policy, now, isMeltdown, disruptions } = rollout;
  const { name, node, settings } = each;
  const all = rollout.podsOn(name);
  const pods = selectedPods(all, disruptions.facts.podSelector);
  const remaining = podsToDrain(pods, since);
  const clock = clockOf(rollout, each, since, remaining);
  const { time, begun, asking, timeout, isForced } = clock;
  const countsFrom = asking.skipGaps(begun);
  const refusal = refusalAmong(rollout, remaining, clock);
  const resisting = remaining.flatMap((pod) => stuckPodOf(rollout, name, pod, clock) ?? []);
  const hasLimit = hasDrainLimit(policy, each.settings);
  const unprotected = isForced ? remaining : deletablePods(rollout, each, remaining, resisting);
  const deletable = asking.isHeard ? unprotected : [];
  const endsByForce = unprotected.length > 0 || (hasLimit && remaining.length === 0);
  const timedOutAt = policy.onDrainTimeout === 'force' ? clock.forcedAt : clock.deadline;
  const deadline = endsByForce ? countsFrom + timeout : timedOutAt;
  const force = forceReason({
    isRequested: settings.isDrainForced === true,
    node,
    since: isoTime(countsFrom),
    now,
    timeoutMilliseconds: endsByForce && asking.isHeard ? timeout : Infinity,
    isMeltdown,
  });
  const isUnlimited = force !== undefined && force !== 'deadline';
  const detachedBy = (isUnlimited ? begun + timeout : isForced ? timedOutAt : deadline) + detachMilliseconds;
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
      volumes: time > detachedBy ? [] : volumes,
      time: { since, timeoutMilliseconds: timeout },
      isForgetful: cluster.evictions === undefined,
      held: new Map(held.map((pod) => [podName(pod), { isGuarded: !deletable.includes(pod), isAskedFirst: false }])),
    },
    { passed: resisting.filter(isPassed).map(({ pod }) => pod), asksAll, countsFrom: isoTime(countsFrom) },
  );
  const plan = force === 'deadline' && !hasLimit && (isForced || time < clock.forcedAt) ? withGrace(planned) : planned;
  const asked = remaining.filter((pod) => !isLeftForLast(plan, pod));
  const stuck = resisting.filter(({ pod }) => asked.includes(pod)).sort((a, b) => Number(!a.eviction) - Number(!b.eviction));
  const isGuarded = !isUnlimited && remaining.some((pod) => !deletable.includes(pod) && !isTerminating(pod));
  const isOpenEnded = asking.isInGap && (endsByForce || policy.onDrainTimeout === 'force');
  const wouldGiveBack = (policy.onDrainTimeout ?? 'give-back') === 'give-back' && !endsByForce;
  // An attempt without a target ran under another orchestrator, which leaves no note of its success.
  const mustStay = wouldGiveBack && isHalfUpdated(each) && each.marks.attempt?.target !== undefined;
  const unlessWaiting = (end: number): number => (policy.onDrainTimeout === 'wait' || mustStay ? Infinity : end);
  const drain = {
    plan,
    stuck,
    refusal,
    isGuarded,
    idleMilliseconds: idle,
    deadline: unlessWaiting(isOpenEnded ? Infinity : deadline),
    before: [],
    after: [],
  };

  // An update may have broken the kubelet. The agent can repair that, but only after a ready mark.
  if (isUnreachable(node) ? !(plan.isDrained && wasLostDuring(node, each.marks.attempt)) : !plan.isDrained && rollout.silenceOn(name))
    return {
      ...drain,
      // Nothing is asked or forced, so gaps do not put off the moment at which a conductor lets go of the node.
      deadline: unlessWaiting(endsByForce ? begun + timeout : clock.deadline),
      plan: { ...plan, isDrained: false, evict: [], end: [], remove: force === 'asked' ? plan.remove : [], isUnreachable: true },
    };
  if (isUnlimited) return drain;
  const standsStill = stuck.length > 0 && stuck.length === asked.length;
  const givesBack = wouldGiveBack && !mustStay;
  if (givesBack && time > deadline && (standsStill || time > clock.windowEnd)) {
    const blamed = time > clock.windowEnd ? undefined : blamedPod(rollout, stuck);
    const givenUp = blamed === undefined ? 'the drain has outlasted its window' : whyStuck(rollout, blamed, refusal);
    return { ...drain, plan: { ...plan, isDrained: false, evict: [], givenUp }, setback: newSetback(rollout, each, givenUp, blamed) };
  }
  const isSlow =
    remaining.length === 0 ? clock.note.at !== undefined : !hasLimit && time - clock.notedAt >= Math.min(noteMilliseconds, timeout / 4);
  const progress = clock.isAhead && (standsStill || isSlow) ? { steps: clock.steps, at: now } : {};
  const writes = plan.isDrained ? {} : noteWrites(rollout, each, clock.note, { since, ...progress, ...asking.note, refusal });
  return { ...drain, ...writes, plan: givesBack && stuck.length > 0 ? { ...plan, asksUntil: isoTime(deadline) } : plan };
}

/** Pods that nothing could delete ahead of the deadline get their grace period after it. */
const withGrace = ({ end, remove, ...plan }: DrainPlan): DrainPlan => ({
  ...plan,
  end: [...end, ...remove.filter((pod) => !isTerminating(pod))],
  remove: remove.filter(isTerminating),
});

/** Of several refusals, one whose budget waits for a pod without a node says most. */
export const blamedPod = (rollout: RolloutContext, stuck: readonly StuckPod[]): StuckPod | undefined =>
  stuck.find(({ eviction }) => unplacedClause(rollout, eviction)) ?? stuck[0];

/** A budget may be only part of the story: a webhook is asked before it. */
export function whyStuck(rollout: RolloutContext, { cause, eviction }: StuckPod, refusal: DrainNote['refusal']): string {
  const quote = eviction && refusal && isTelling(refusal) ? `; pod ${refusal.pod}: ${refusal.detail}` : '';
  return `${cause}${unplacedClause(rollout, eviction)}${quote}`;
}

/**
 * What may be deleted at the timeout without `onDrainTimeout`. A stated limit overrides any refusal but that of a budget which can never
 * allow the drain, and the override only those. Nothing is deleted beside a pod that may have to stay: the node would be given back.
 */
function deletablePods({ policy, disruptions }: RolloutContext, each: RolloutNode, pods: readonly Pod[], stuck: readonly StuckPod[]) {
  const lasting = disruptions.on(each.name).filter(lastingBlocker);
  if (policy.onDrainTimeout !== undefined || lasting.some(disruptions.binding)) return [];
  const found = hasDrainLimit(policy, each.settings) ? pods : lasting.map(({ pod }) => pod);
  const isLeaving = (pod: Pod): boolean => isTerminating(pod) && !stuck.some((one) => one.pod === pod);
  return pods.every((pod) => found.includes(pod) || isLeaving(pod)) ? found : [];
}

/** A node turns Unknown about a minute after its kubelet stops. The rest allows for clock skew. */
const noticeMilliseconds = 10 * 60_000;

/** Whether the kubelet had stopped responding by the end of the agent's last attempt. */
function wasLostDuring(node: Node, attempt: Attempt | undefined): boolean {
  if (attempt?.ended === undefined) return attempt !== undefined;
  const lostAt = findCondition(node, 'Ready')?.lastTransitionTime ?? '';
  return Date.parse(lostAt) <= Date.parse(attempt.ended) + noticeMilliseconds;
}
