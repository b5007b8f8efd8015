import { type Node, requireTimestamp } from '@gardener-inplace/api';
import { causeOf } from '../drain/budgets.js';
import type { Eviction } from '../drain/evictions.js';
import { drainLimits, evictionIntervalMilliseconds, forceReason, isUnreachable } from '../drain/force.js';
import { lastingBlocker } from '../drain/override.js';
import { type DrainPlan, type EvictionAnswer, type Hold, planDrain } from '../drain/plan.js';
import { isMoving } from '../drain/pods.js';
import { leftAttached, leftInUse } from '../drain/volumes.js';
import type { StepContext } from '../drivers/machines/context.js';
import { contextOf } from '../drivers/machines/create-context.js';
import type { SnapshotInput } from '../drivers/machines/snapshot.js';
import type { Member } from '../drivers/machines/view.js';
import type { Attempt } from '../node/attempt.js';
import { findCondition, nameOf, own, podName } from '../objects/helpers.js';
import { isoTime, isTimeoutStated, timeoutOf } from '../objects/time.js';
import type { PoolPolicy } from '../policy/policy.js';
import { type BlockedPod, blockedPodOf } from './disruptions.js';

/** Longest wait for volumes after a drain's deadline: a node that is down may never say that they are gone. */
const detachMilliseconds = 2 * 60_000;
/** So long a node is kept cordoned for a budget that allows nothing, where nobody stated a drain timeout. */
const askMilliseconds = 15 * 60_000;

/** What is to be done about the pods of a member that holds a slot; undefined where it has no node or was not selected. */
export function drainOf(context: StepContext, { node, state, machine }: Member): DrainPlan | undefined {
  const { view, policy, now, isMeltdown, disruptions } = context;
  const claim = state?.marks.claim;
  if (node === undefined || claim === undefined) return undefined;
  const { evictions = {}, attachedNames = {} } = view.snapshot;
  const { since } = claim;
  const pods = view.podsOf(nameOf(node));
  const timeoutMilliseconds = timeoutOf(machine.spec.drainTimeout, policy.drainTimeoutMilliseconds);
  const isStated = policy.isDrainTimeoutStated === true || isTimeoutStated(machine.spec.drainTimeout);
  const waitsForVolumes = !(Date.parse(now) - Date.parse(since) > timeoutMilliseconds + detachMilliseconds);
  const force = forceReason({ machine, node, since, now, timeoutMilliseconds, isMeltdown });
  // Whoever states how often a pod is asked wants it to go after that.
  const isLimitStated = isStated || machine.spec.maxEvictRetries !== undefined;
  const holds = (force === 'asked' ? [] : disruptions.on(nameOf(node))).map((eviction) => {
    const facts = { since, isLimitStated, isStanding: disruptions.standing(eviction) !== undefined };
    return { eviction, hold: holdOf(eviction, facts) };
  });
  const plan = planDrain({
    pods,
    evictions,
    force,
    limits: drainLimits(force, timeoutMilliseconds, machine.spec.maxEvictRetries),
    now,
    maximumParallel: policy.maximumParallelEvictions,
    volumes: waitsForVolumes ? [...new Set([...leftAttached(node, pods, attachedNames), ...leftInUse(node, pods)])] : [],
    time: { since, timeoutMilliseconds },
    isForgetful: view.snapshot.evictions === undefined,
    held: new Map(holds.map(({ eviction, hold }) => [podName(eviction.pod), hold])),
  });
  // An update may have broken the kubelet. The agent can repair that, but only after a ready mark.
  const isRepairable = plan.isDrained && wasLostDuring(node, state?.marks.attempt);
  if (isUnreachable(node) && !isRepairable)
    return { ...plan, isDrained: false, evict: [], end: [], remove: force === 'asked' ? plan.remove : [], isUnreachable: true };
  // Even the shortest timeout leaves time to ask once.
  const wait = Math.max(evictionIntervalMilliseconds, isStated ? timeoutMilliseconds : Math.min(askMilliseconds, timeoutMilliseconds));
  const deadline = Date.parse(since) + timeoutMilliseconds;
  const [first] = holds
    .flatMap(({ eviction, hold }) => (hold.isGuarded ? (stallOf(eviction, { since, wait, deadline, evictions }) ?? []) : []))
    .sort((a, b) => a.until - b.until);
  if (first === undefined) return plan;
  if (Date.parse(now) <= first.until) return { ...plan, asksUntil: isoTime(first.until) };
  return { ...plan, evict: [], end: [], remove: [], givenUp: first.why };
}

interface Waiting {
  /** Start of the drain, RFC 3339. */
  readonly since: string;
  /** How long a budget that allows nothing is asked, in milliseconds. */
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
 * A budget that can allow the drain gives way to a limit that a person stated; one that never can, only where the policy says so. A budget
 * that is open at the deadline guards its pods too: deleting them could take more than it allows.
 */
function holdOf(
  eviction: Eviction,
  facts: { readonly since: string; readonly isLimitStated: boolean; readonly isStanding: boolean },
): Hold {
  const { since, isLimitStated, isStanding } = facts;
  if (lastingBlocker(eviction) !== undefined) return { isGuarded: isStanding, isAskedFirst: isStanding };
  return { isGuarded: !isLimitStated, isAskedFirst: Date.parse(blockedPodOf(eviction)?.since ?? '') < Date.parse(since) };
}

/** Since when a pod has been asked in vain, in milliseconds: a budget that allowed something in between starts anew. */
const askedSince = ({ since }: BlockedPod, drainSince: string): number =>
  Math.max(Date.parse(drainSince), Date.parse(since ?? drainSince) || 0);

/**
 * The next step in the drain of one node, as `planPool` decides it. To see what a drain would do before it starts, use `checkDrain`.
 *
 * @example planNodeDrain(snapshot, {}, now, 'node-1')?.waiting
 */
export function planNodeDrain(snapshot: SnapshotInput, policy: PoolPolicy, time: string | Date, node: string): DrainPlan | undefined {
  const now = requireTimestamp(time, 'planNodeDrain: now');
  const context = contextOf(snapshot, policy, now);
  const member = context.view.members.find((each) => each.node?.metadata?.name === node);
  return member && drainOf(context, member);
}
