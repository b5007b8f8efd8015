import { type Node, requireTimestamp } from '@gardener-inplace/api';
import { drainLimits, forceReason, isUnreachable } from '../drain/force.js';
import { type DrainPlan, type Hold, planDrain } from '../drain/plan.js';
import { isMoving, podName } from '../drain/pods.js';
import { leftAttached, leftInUse } from '../drain/volumes.js';
import { isTimeoutStated, timeoutOf } from '../machine/health.js';
import type { Attempt } from '../node/attempt.js';
import type { SnapshotInput } from '../readable/snapshot.js';
import { nameOf } from './decision.js';
import type { BlockedPod } from './disruptions.js';
import type { PoolPolicy } from './policy.js';
import type { StepContext } from './steps/context.js';
import { contextOf } from './steps/create-context.js';
import type { Member } from './view.js';
import { isoTime } from './iso-time.js';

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
  const blocked = force === 'asked' ? [] : disruptions.blockedOn(nameOf(node));
  // Whoever states how often a pod is asked wants it to go after that.
  const isLimitStated = isStated || machine.spec.maxEvictRetries !== undefined;
  const holds = blocked.map(
    (each) => [each, holdOf(each, since, { isStated: isLimitStated, isDespite: policy.drainDespiteImpossibleBudgets })] as const,
  );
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
    held: new Map(holds.map(([{ pod }, hold]) => [podName(pod), hold])),
  });
  // An update may have broken the kubelet. The agent can repair that, but only after a ready mark.
  const isRepairable = plan.isDrained && wasLostDuring(node, state?.marks.attempt);
  if (isUnreachable(node) && !isRepairable)
    return { ...plan, isDrained: false, evict: [], end: [], remove: force === 'asked' ? plan.remove : [], isUnreachable: true };
  const waitMilliseconds = isStated ? timeoutMilliseconds : Math.min(askMilliseconds, timeoutMilliseconds);
  const [first] = holds
    .filter(([{ pod }, { isGuarded }]) => isGuarded && !isMoving(pod))
    .map(([each]) => ({ blocker: each.blocker, until: askedSince(each, since) + waitMilliseconds }))
    .sort((a, b) => a.until - b.until);
  if (first === undefined) return plan;
  if (Date.parse(now) <= first.until) return { ...plan, asksUntil: isoTime(first.until) };
  const { pod, detail, budgets } = first.blocker;
  return { ...plan, evict: [], end: [], remove: [], givenUp: `pod ${pod}: ${detail} (${budgets.join(', ')})` };
}

/** A node turns Unknown about a minute after its kubelet stops. The rest allows for clock skew. */
const noticeMilliseconds = 10 * 60_000;

/** Whether the kubelet had stopped responding by the end of the agent's last attempt. */
function wasLostDuring({ status }: Node, attempt: Attempt | undefined): boolean {
  if (attempt?.ended === undefined) return attempt !== undefined;
  const lostAt = status?.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime ?? '';
  return Date.parse(lostAt) <= Date.parse(attempt.ended) + noticeMilliseconds;
}

/** A budget that used to allow evictions gives way to a deadline that somebody stated; one that never can only where the policy says so. */
function holdOf(
  { blocker, since }: BlockedPod,
  drainSince: string,
  { isStated, isDespite }: { isStated: boolean; isDespite: boolean },
): Hold {
  if (blocker.code !== 'BUDGET_USED_UP') return { isGuarded: !isDespite, isAskedFirst: !isDespite };
  return { isGuarded: !isStated, isAskedFirst: Date.parse(since ?? '') < Date.parse(drainSince) };
}

/** Since when a pod has been asked in vain, in milliseconds: a budget that allowed something in between starts anew. */
const askedSince = ({ since }: BlockedPod, drainSince: string): number =>
  Math.max(Date.parse(drainSince), Date.parse(since ?? drainSince) || 0);

/**
 * The next step in the drain of one node, as `planPool` decides it.
 *
 * @example planNodeDrain(snapshot, {}, now, 'node-1')?.waiting
 */
export function planNodeDrain(snapshot: SnapshotInput, policy: PoolPolicy, time: string | Date, node: string): DrainPlan | undefined {
  const now = requireTimestamp(time, 'planNodeDrain: now');
  const context = contextOf(snapshot, policy, now);
  const member = context.view.members.find((each) => each.node?.metadata?.name === node);
  return member && drainOf(context, member);
}
