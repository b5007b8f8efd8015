// Plans the next step of one node's drain. `pod-step.ts` decides for each pod. This file gathers
// what those decisions share, and `eviction-limit.ts` says how many pods are evicted at once.
import type { Pod } from '@gardener-inplace/api';
import { goesBeforeCritical, isCritical, mayUseMounts } from './critical-pods.js';
import { limitEvictions } from './eviction-limit.js';
import type { DrainExceptions, DrainStepInput, DrainPlan, WaitingPod } from './plan-types.js';
import { decidePodStep, type ObservedDrain } from './pod-step.js';
import { podsToDrain, servesItsNode } from './pods.js';

/**
 * Plans the next step of a drain. Evicts the pods that are due, waits for those that are
 * terminating or were just refused, and deletes those that must be forced. Pods of the
 * system-critical priority classes leave once the others and their volumes are gone.
 *
 * @source machine-controller-manager, drain.go
 */
export function planDrain(
  input: DrainStepInput,
  exceptions: DrainExceptions = { podsNotWaitedFor: [], isStalled: false },
): DrainPlan {
  const { force, limits, volumes = [], skippedPods = new Map<Pod, string>() } = input;
  const leaving = podsToDrain(input.pods, input.time?.since);
  const remaining = [...new Set([...leaving, ...skippedPods.keys()])];
  if (remaining.length === 0) {
    const isDrained = volumes.length === 0;
    return { isDrained, force, limits, evict: [], end: [], remove: [], waiting: [], volumes };
  }

  const drain = observeDrain(input, exceptions, remaining);
  const pods = groupPodsByStep(drain);
  const { evict, finishedPodsWaitedFor } = limitEvictions(pods.evict, input.pods, drain);
  return {
    isDrained: false,
    force,
    limits,
    evict,
    end: pods.deleteWithGrace,
    remove: pods.deleteWithoutGrace,
    waiting: [...putRetriesFirst(pods.waiting), ...finishedPodsWaitedFor],
    volumes,
  };
}

function observeDrain(
  input: DrainStepInput,
  exceptions: DrainExceptions,
  remaining: readonly Pod[],
): ObservedDrain {
  const { pods, skippedPods = [], now, time } = input;
  const { timeoutSince } = exceptions;
  return {
    ...input,
    remaining,
    timeout: time && timeoutSince ? { ...time, since: timeoutSince } : time,
    mustCriticalPodsWait: mustCriticalPodsWait(input, exceptions),
    mayMountsBeInUse:
      pods.some((pod) => mayUseMounts(pod, now, time?.since)) ||
      [...skippedPods].some(([pod]) => !servesItsNode(pod)),
    isStalled: exceptions.isStalled,
  };
}

/** Whether other pods, or the volumes that they have left, may still need the critical pods. */
function mustCriticalPodsWait(
  { pods, skippedPods = new Map(), volumes = [], now, time }: DrainStepInput,
  { podsNotWaitedFor, isStalled }: DrainExceptions,
): boolean {
  if (volumes.length > 0 && !isStalled) return true;
  if ([...skippedPods.keys()].some((pod) => !isCritical(pod))) return true;
  // This looks at all pods of the node, because a finished one may still be unmounting its volumes.
  return pods.some(
    (pod) => !podsNotWaitedFor.includes(pod) && goesBeforeCritical(pod, now, time?.since),
  );
}

interface PodsByStep {
  readonly evict: Pod[];
  readonly deleteWithGrace: Pod[];
  readonly deleteWithoutGrace: Pod[];
  readonly waiting: WaitingPod[];
}

/** Decides the step of each pod. Critical pods come last in each list, even in a forced drain. */
function groupPodsByStep(drain: ObservedDrain): PodsByStep {
  const ordinaryPods = drain.remaining.filter((pod) => !isCritical(pod));
  const criticalPods = drain.remaining.filter(isCritical);

  const pods: PodsByStep = { evict: [], deleteWithGrace: [], deleteWithoutGrace: [], waiting: [] };
  for (const pod of [...ordinaryPods, ...criticalPods]) {
    const step = decidePodStep(pod, drain);
    if (typeof step === 'string') pods[step].push(pod);
    else pods.waiting.push(step);
  }
  return pods;
}

/** Puts the pods that wait to retry an eviction before those that wait for something else. */
function putRetriesFirst(waiting: readonly WaitingPod[]): readonly WaitingPod[] {
  const retries = waiting.filter(({ answer }) => answer !== undefined);
  const others = waiting.filter(({ answer }) => answer === undefined);
  return [...retries, ...others];
}
