import type { Node } from '@gardener-inplace/api';
import { causeOf } from '../../drain/budgets.js';
import { type BlockedPod, blockedPodOf } from '../../drain/disruptions.js';
import type { Eviction } from '../../drain/evictions.js';
import { drainLimits, evictionIntervalMilliseconds, forceReason, isUnreachable } from '../../drain/force.js';
import { lastingBlocker } from '../../drain/override.js';
import { type DrainPlan, type EvictionAnswer, type Hold, isLeftForLast, planDrain } from '../../drain/plan.js';
import { isMoving } from '../../drain/pods.js';
import { leftAttached, leftInUse } from '../../drain/volumes.js';
import type { Attempt } from '../../node/attempt.js';
import { findCondition, own, podName } from '../../objects/helpers.js';
import { isoTime, isTimeoutStated, timeoutOf } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

/** The longest wait for volumes after a drain's deadline. A node that is down may never report that they are gone. */
const detachMilliseconds = 2 * 60_000;
/** How long a node stays cordoned for a budget that allows nothing, unless a drain timeout is stated. */
const askMilliseconds = 15 * 60_000;

/** What to do next about the pods of a node. Undefined if it has no claim. */
export function drainOf(
  { cluster, podsOn, policy, now, isMeltdown, disruptions }: RolloutContext,
  each: RolloutNode,
): DrainPlan | undefined {
  const {
    name,
    node,
    settings,
    marks: { claim, attempt },
  } = each;
  if (claim === undefined) return undefined;
  const { evictions = {}, attachedNames = {} } = cluster;
  const { since } = claim;
  const pods = podsOn(name);
  const timeoutMilliseconds = timeoutOf(settings.drainTimeout, policy.drainTimeoutMilliseconds);
  const isStated = policy.isDrainTimeoutStated === true || isTimeoutStated(settings.drainTimeout);
  const waitsForVolumes = !(Date.parse(now) - Date.parse(since) > timeoutMilliseconds + detachMilliseconds);
  const force = forceReason({ isRequested: settings.isDrainForced === true, node, since, now, timeoutMilliseconds, isMeltdown });
  // A stated number of evictions means that the pod is to go after them.
  const isLimitStated = isStated || settings.maxEvictRetries !== undefined;
  const holds = (force === 'asked' ? [] : disruptions.on(name)).map((eviction) => {
    const facts = { since, isLimitStated, isStanding: disruptions.standing(eviction) !== undefined };
    return { eviction, hold: holdOf(eviction, facts) };
  });
  const plan = planDrain({
    pods,
    evictions,
    force,
    limits: drainLimits(force, timeoutMilliseconds, settings.maxEvictRetries),
    now,
    maximumParallel: policy.maximumParallelEvictions,
    volumes: waitsForVolumes ? [...new Set([...leftAttached(node, pods, attachedNames), ...leftInUse(node, pods)])] : [],
    time: { since, timeoutMilliseconds },
    isForgetful: cluster.evictions === undefined,
    held: new Map(holds.map(({ eviction, hold }) => [podName(eviction.pod), hold])),
  });
  // An update may have broken the kubelet. The agent can repair that, but only after a ready mark.
  const isRepairable = plan.isDrained && wasLostDuring(node, attempt);
  if (isUnreachable(node) && !isRepairable)
    return { ...plan, isDrained: false, evict: [], end: [], remove: force === 'asked' ? plan.remove : [], isUnreachable: true };
  // Even the shortest timeout leaves time for one eviction.
  const wait = Math.max(evictionIntervalMilliseconds, isStated ? timeoutMilliseconds : Math.min(askMilliseconds, timeoutMilliseconds));
  const deadline = Date.parse(since) + timeoutMilliseconds;
  const [first] = holds
    .filter(({ eviction, hold }) => hold.isGuarded && !isLeftForLast(plan, eviction.pod))
    .flatMap(({ eviction }) => stallOf(eviction, { since, wait, deadline, evictions }) ?? [])
    .sort((a, b) => a.until - b.until);
  if (first === undefined) return plan;
  if (Date.parse(now) <= first.until) return { ...plan, asksUntil: isoTime(first.until) };
  return { ...plan, evict: [], end: [], remove: [], givenUp: first.why };
}

interface Waiting {
  /** Start of the drain, RFC 3339. */
  readonly since: string;
  /** How long evictions are retried against a budget that allows nothing, in milliseconds. */
  readonly wait: number;
  readonly deadline: number;
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
}

/** Why a pod that must not be deleted does not leave, and when its node is given back for that. Undefined while it can leave. */
function stallOf(eviction: Eviction, { since, wait, deadline, evictions }: Waiting): { why: string; until: number } | undefined {
  const { pod } = eviction;
  const blocked = blockedPodOf(eviction);
  if (isMoving(pod)) return { why: `pod ${podName(pod)}: its own controller has not moved it in time`, until: deadline };
  if (blocked !== undefined) return { why: causeOf(blocked.blocker), until: askedSince(blocked, since) + wait };
  const answer = own(evictions, pod.metadata?.uid ?? '');
  // A refusal by a budget that is open again is out of date.
  if (answer === undefined || answer.outcome === 'blocked') return undefined;
  return { why: `pod ${podName(pod)}: ${answer.detail}`, until: deadline + wait };
}

/** A node turns Unknown about a minute after its kubelet stops. The rest allows for clock skew. */
const noticeMilliseconds = 10 * 60_000;

/** Whether the kubelet had stopped responding by the end of the agent's last attempt. */
function wasLostDuring(node: Node, attempt: Attempt | undefined): boolean {
  if (attempt?.ended === undefined) return attempt !== undefined;
  const lostAt = findCondition(node, 'Ready')?.lastTransitionTime ?? '';
  return Date.parse(lostAt) <= Date.parse(attempt.ended) + noticeMilliseconds;
}

/**
 * A stated timeout overrides a budget that is merely used up. Only the policy overrides one that can never allow the drain. A budget that
 * is open at the deadline guards its pods too: deleting them could take more than it allows.
 */
function holdOf(
  eviction: Eviction,
  facts: { readonly since: string; readonly isLimitStated: boolean; readonly isStanding: boolean },
): Hold {
  const { since, isLimitStated, isStanding } = facts;
  if (lastingBlocker(eviction) !== undefined) return { isGuarded: isStanding, isAskedFirst: isStanding };
  return { isGuarded: !isLimitStated, isAskedFirst: Date.parse(blockedPodOf(eviction)?.since ?? '') < Date.parse(since) };
}

/** Since when evictions of a pod have been refused, in milliseconds. A budget that opened in between restarts that. */
const askedSince = ({ since }: BlockedPod, drainSince: string): number =>
  Math.max(Date.parse(drainSince), Date.parse(since ?? drainSince) || 0);
