// Names the pod or volume that a running drain waits for. What is stuck is named before what is
// still moving.
import type { Pod } from '@gardener-inplace/api';
import { isAdmissionDenial } from '@gardener-inplace/node-state/internal';
import { makeRoomHelp } from '../../drain/budget-help.js';
import type { DrainPlan, EvictionAnswer } from '../../drain/plan-types.js';
import { isLeftForLast } from '../../drain/pod-step.js';
import { clockSkewMilliseconds, podsToDrain, selectedPods } from '../../drain/pods.js';
import { blocked, type Blocker, type BlockerCode } from '../../objects/blocker.js';
import { listed, own, podName } from '../../objects/helpers.js';
import { formatTime, parseTime } from '../../objects/time.js';
import { unplacedClause } from '../gates/canceled-drains.js';
import { describeHoldingPod } from '../gates/holding-pods.js';
import type { RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import type { Refusal } from '../steps/drain-progress.js';
import { choosePodToBlame, describeStuckPod, type Drain } from '../steps/drain.js';
import type { RolloutContext } from '../types.js';
import { allAwaitTheirTurn, inTurnAdvice } from './budget-turns.js';

const maxCriticalPodsShown = 3;

/** Throttling and missing permissions must not be blamed on a disruption budget. */
const refusalCodes: Readonly<Record<Exclude<EvictionAnswer['outcome'], 'accepted'>, BlockerCode>> =
  {
    blocked: 'EVICTION_BLOCKED',
    throttled: 'EVICTION_THROTTLED',
    'several-budgets': 'SEVERAL_BUDGETS',
    forbidden: 'EVICTION_FORBIDDEN',
    error: 'EVICTION_ERROR',
  };

/** What to expect of a drain whose pods do not leave. */
interface Outlook {
  /** Says what happens at the timeout. It is appended to the cause, and may be empty. */
  readonly timeoutClause: string;
  /** Set while the refused pods only await their turn. It replaces any other advice. */
  readonly advice: typeof inTurnAdvice | undefined;
}

export function whyNodeIsNotEmpty(
  rollout: RolloutContext,
  member: RolloutNode,
  drain: Drain,
): Blocker {
  const outlook = describeOutlook(rollout, member, drain);
  return (
    refusedEvictionReason(rollout, drain, outlook) ??
    skippedPodReason(drain, outlook) ??
    returnedPodReason(rollout, member, outlook) ??
    nextStepReason(drain.plan) ??
    leavingPodOrVolumeReason(rollout, member, drain.plan)
  );
}

function describeOutlook(rollout: RolloutContext, member: RolloutNode, drain: Drain): Outlook {
  const forceClause =
    rollout.policy.onDrainTimeout === 'force'
      ? '; without progress, the pod is deleted after the timeout'
      : '';
  if (allAwaitTheirTurn(rollout, member, drain)) {
    return { timeoutClause: forceClause, advice: inTurnAdvice };
  }

  const { asksUntil } = drain.plan;
  if (asksUntil === undefined) return { timeoutClause: forceClause, advice: undefined };

  const cancelClause = `; without progress, the drain is canceled at ${formatTime(asksUntil)}`;
  return { timeoutClause: cancelClause, advice: undefined };
}

/** Names a pod that a disruption budget blocks, or else one whose eviction has been refused. */
function refusedEvictionReason(
  rollout: RolloutContext,
  { plan, stuck, refusal }: Drain,
  { timeoutClause, advice }: Outlook,
): Blocker | undefined {
  // A forced drain does not wait for refused evictions.
  if (plan.force !== undefined) return undefined;

  const blamed = choosePodToBlame(rollout, stuck);
  if (blamed?.eviction?.blocker !== undefined) {
    const { code, help } = blamed.eviction.blocker;
    // The clause is empty unless the budget has a pod that the scheduler cannot place.
    const lacksRoom = unplacedClause(rollout, blamed.eviction) !== '';
    const cause = `${describeStuckPod(rollout, blamed, refusal)}${timeoutClause}`;
    return blocked(code, cause, advice ?? { help: lacksRoom ? makeRoomHelp : help });
  }

  if (refusal === undefined) return undefined;
  const cause = `pod ${refusal.pod}: ${refusal.detail}${timeoutClause}`;
  return blocked(classifyRefusal(refusal), cause, advice);
}

function classifyRefusal({ outcome, detail }: Refusal): BlockerCode {
  // A denial by a webhook or an admission policy may come with any status code.
  if (isAdmissionDenial(detail)) return refusalCodes.blocked;
  return own(refusalCodes, outcome) ?? refusalCodes.error;
}

function skippedPodReason({ holds }: Drain, { timeoutClause }: Outlook): Blocker | undefined {
  const [hold] = holds;
  if (hold === undefined) return undefined;
  return blocked(
    'HELD_BY_POD',
    `${describeHoldingPod(hold)}, so the drain skips it${timeoutClause}`,
  );
}

function returnedPodReason(
  rollout: RolloutContext,
  member: RolloutNode,
  { timeoutClause }: Outlook,
): Blocker | undefined {
  const pod = findPodCreatedAfterCordon(rollout, member);
  if (pod === undefined) return undefined;

  const cause = `pod ${podName(pod)}: it came back despite the cordon${timeoutClause}`;
  return blocked('PODS_LEAVING', cause, {
    help: 'remove spec.nodeName from its workload, or let its pods tolerate the cordon',
  });
}

/**
 * Finds a pod that has to leave although it was created after the cordon. The scheduler does not
 * place such a pod, so its workload did. The status names it at once, but the drain counts the pod
 * as stuck only after its timeout: see `hasComeBack` in `steps/drain-stuck-pods.ts`.
 */
function findPodCreatedAfterCordon(
  { podsOn, disruptions }: RolloutContext,
  member: RolloutNode,
): Pod | undefined {
  const since = drainStartOf(member);
  const cordonedAt = parseTime(since);
  if (cordonedAt === undefined) return undefined;

  const pods = selectedPods(podsOn(member.name), disruptions.facts.podSelector);
  return podsToDrain(pods, since).find(({ metadata }) => {
    const createdAt = parseTime(metadata?.creationTimestamp);
    return createdAt !== undefined && createdAt > cordonedAt + clockSkewMilliseconds;
  });
}

/** Counts the pods that this plan evicts, or else those that it deletes. */
function nextStepReason({ evict, end, remove }: DrainPlan): Blocker | undefined {
  if (evict.length > 0) return blocked('DRAIN', `${podsAre(evict.length)} evicted next`);

  const deletions = end.length + remove.length;
  if (deletions > 0) return blocked('DRAIN', `${podsAre(deletions)} deleted next`);
  return undefined;
}

function podsAre(count: number): string {
  return count === 1 ? '1 pod is' : `${count} pods are`;
}

/** Names a pod that is on its way out, or else a volume. Critical pods are named last. */
function leavingPodOrVolumeReason(
  { podsOn }: RolloutContext,
  { name, node }: RolloutNode,
  plan: DrainPlan,
): Blocker {
  const criticalPods = podsOn(name).filter((pod) => isLeftForLast(plan, pod));
  const criticalClause = describeCriticalPods(criticalPods);

  const [firstWaiting] = plan.waiting;
  if (firstWaiting !== undefined) {
    const cause = `pod ${firstWaiting.pod}: ${firstWaiting.why}`;
    const areAllCritical = criticalPods.length === plan.waiting.length;
    if (!areAllCritical) return blocked('PODS_LEAVING', `${cause}${criticalClause}`);
    if (plan.volumes.length === 0) return blocked('PODS_LEAVING', cause);
  }

  // No pod is left, or only critical ones, which are named after the volume.
  const [volume = ''] = plan.volumes;
  const state = node.status?.volumesInUse?.includes(volume) ? 'in use' : 'attached';
  return blocked('VOLUMES', `volume ${volume} is still ${state}${criticalClause}`);
}

function describeCriticalPods(pods: readonly Pod[]): string {
  if (pods.length === 0) return '';
  return `; critical pods leave last: ${listed(pods.map(podName), maxCriticalPodsShown)}`;
}
