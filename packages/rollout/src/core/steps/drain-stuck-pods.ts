// Finds the pods of a draining node that are stuck, and says why. Once a drain has timed out and
// only stuck pods are left to wait for, its node can be given back.
//
// The best evidence is the API server's response to a pod's last eviction. Callers that keep no
// responses, such as those that only read, go by the drain's note, an annotation on the node.
import type { Pod } from '@gardener-inplace/api';
import { describeDrainBlocker } from '../../drain/budgets.js';
import type { Eviction } from '../../drain/evictions.js';
import type { EvictionAnswer } from '../../drain/plan-types.js';
import { whyLeaving } from '../../drain/pod-step.js';
import { isTerminating, podName } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';
import type { StuckPod } from '../gates/canceled-drains.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';
import type { DrainClock } from './drain-clock.js';
import {
  findBudgetedEviction,
  keepsResponses,
  lastResponseOf,
  storedRefusalOf,
} from './drain-pod-facts.js';
import { isInformative, shortenDetail } from './drain-progress.js';

/**
 * After this long without progress, critical pods stop waiting for a refused pod, and a caller
 * without responses assumes that the running pods are refused.
 */
export const shortIdleMilliseconds = minute;
/** A response is out of date once the next eviction has been due for this long. */
const responseLifetimeMilliseconds = minute;
/** How long after its deadline a drain may wait to retry an eviction that a budget has refused. */
const lastTryMilliseconds = minute;
/** How long a terminating pod may outlast its grace period. */
const terminationMarginMilliseconds = minute;
/**
 * A pod that still runs after an accepted eviction is stuck if it has had more attempts than this.
 * The count includes earlier attempts that were blocked.
 */
const toleratedAttempts = 2;

/** Returns those of the pods that are stuck, each with the cause. */
export function findStuckPods(
  rollout: RolloutContext,
  member: RolloutNode,
  pods: readonly Pod[],
  clock: DrainClock,
): readonly StuckPod[] {
  return pods
    .map((pod) => checkIfStuck(rollout, member, pod, clock))
    .filter((stuck) => stuck !== undefined);
}

function checkIfStuck(
  rollout: RolloutContext,
  member: RolloutNode,
  pod: Pod,
  clock: DrainClock,
): StuckPod | undefined {
  const eviction = findBudgetedEviction(rollout, member, pod);
  if (eviction?.blocker !== undefined) {
    return { pod, cause: describeDrainBlocker(eviction.blocker), eviction };
  }

  const reason = whyPodStays(rollout, pod, eviction, clock);
  return reason === undefined ? undefined : { pod, cause: `pod ${podName(pod)}: ${reason}` };
}

/**
 * Says why a pod does not leave although no disruption budget blocks it now. The result is
 * undefined while the pod still has a chance to leave.
 */
function whyPodStays(
  rollout: RolloutContext,
  pod: Pod,
  eviction: Eviction | undefined,
  clock: DrainClock,
): string | undefined {
  const response = isTerminating(pod) ? undefined : lastResponseOf(rollout, pod);
  const hasFailed = response !== undefined && hasEvictionFailed(response);
  if (hasFailed && isStillCurrent(response, eviction, clock)) return shortenDetail(response.detail);

  if (hasComeBack(pod, clock)) return 'it came back despite the cordon';

  const leavingReason = whyLeaving(pod);
  if (leavingReason !== undefined) {
    return isTerminatingInTime(pod, clock) ? undefined : leavingReason;
  }

  // No current response shows a refusal. If responses are kept, the next eviction will tell.
  return keepsResponses(rollout) ? undefined : inferReasonFromNote(pod, clock);
}

/** Whether the eviction was not accepted, or the pod still runs after several attempts. */
function hasEvictionFailed({ outcome, attempts = 0 }: EvictionAnswer): boolean {
  return outcome !== 'accepted' || attempts > toleratedAttempts;
}

/**
 * Whether another eviction would probably get the same response. Otherwise the pod is not stuck
 * before it has been evicted again, so that a node is not given back over a stale refusal.
 */
function isStillCurrent(
  response: EvictionAnswer,
  eviction: Eviction | undefined,
  clock: DrainClock,
): boolean {
  const retryAt = Date.parse(response.retryAt);
  // Responses stop aging at the deadline, so a plan that comes late still counts them.
  const judgedAt = Math.min(clock.progressDeadline, clock.time);

  const isRecent = retryAt > judgedAt - responseLifetimeMilliseconds;
  if (!isRecent) return false;

  // The pod's budget does not block it now, so the retry that is due may succeed.
  const hasBudgetReopened = response.outcome === 'blocked' && eviction !== undefined;
  if (hasBudgetReopened && retryAt <= judgedAt) return false;

  return !getsLastTry(response, clock);
}

/**
 * Whether a pod that a budget has refused is evicted once more after the deadline. The budget may
 * have opened, or may have been deleted, since the last eviction before the deadline.
 */
function getsLastTry(response: EvictionAnswer, { time, progressDeadline }: DrainClock): boolean {
  const wasRefusedByBudget = !isInformative(response);
  const isRetrySoon = Date.parse(response.retryAt) <= progressDeadline + lastTryMilliseconds;
  return wasRefusedByBudget && time > progressDeadline && isRetrySoon;
}

/**
 * Whether the drain has timed out, and the pod was created after the last recorded progress. A
 * workload that sets `spec.nodeName` replaces each evicted pod on the same node. No eviction is
 * refused then, so without this rule the drain would never end.
 */
function hasComeBack({ metadata }: Pod, { time, progressDeadline, note }: DrainClock): boolean {
  if (note.at === undefined) return false;
  const isNew = Date.parse(metadata?.creationTimestamp ?? '') > Date.parse(note.at);
  return isNew && time > progressDeadline;
}

/**
 * Whether the pod is terminating and has not overrun its grace period. This is false for a pod that
 * its own controller is moving, because nothing says when that move ends.
 */
function isTerminatingInTime({ metadata }: Pod, { time }: DrainClock): boolean {
  if (metadata?.deletionTimestamp === undefined) return false;
  // Kubernetes sets `deletionTimestamp` to the end of the grace period.
  return time <= Date.parse(metadata.deletionTimestamp) + terminationMarginMilliseconds;
}

/** Says why a pod is stuck according to the drain's note, for a caller that has no responses. */
function inferReasonFromNote(pod: Pod, { note, time, progressAt }: DrainClock): string | undefined {
  const refusal = storedRefusalOf(note, pod);
  if (refusal !== undefined) return refusal.detail;

  // `note.at` is the time of the last progress that the drain has stored.
  const hasStalled = note.at !== undefined && time - progressAt >= shortIdleMilliseconds;
  return hasStalled ? 'it has not left' : undefined;
}
