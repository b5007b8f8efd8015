// Plans the next step of one node's drain. `pod-step.ts` decides for each pod. This file gathers
// what those decisions share, and limits how many pods are evicted at once.
import type { Pod } from '@gardener-inplace/api';
import { countWhere, isTerminating } from '../objects/helpers.js';
import { parseTime } from '../objects/time.js';
import { goesBeforeCritical, isCritical } from './critical-pods.js';
import type { DrainExceptions, DrainInput, DrainPlan, WaitingPod } from './plan-types.js';
import { decidePodStep, lastEvictionOf, type ObservedDrain } from './pod-step.js';
import { isMoving, podsToDrain } from './pods.js';

/**
 * Plans the next step of a drain. Evicts the pods that are due, waits for those that are
 * terminating or were just refused, and deletes those that must be forced. Pods of the
 * system-critical priority classes leave once the others and their volumes are gone.
 *
 * @source machine-controller-manager, drain.go
 */
export function planDrain(
  input: DrainInput,
  exceptions: DrainExceptions = { podsNotWaitedFor: [], isStalled: false },
): DrainPlan {
  const { force, limits, volumes = [] } = input;
  const remaining = podsToDrain(input.pods, input.time?.since);
  if (remaining.length === 0) {
    const isDrained = volumes.length === 0;
    return { isDrained, force, limits, evict: [], end: [], remove: [], waiting: [], volumes };
  }

  const drain = observeDrain(input, exceptions, remaining);
  const pods = groupPodsByStep(drain);
  return {
    isDrained: false,
    force,
    limits,
    evict: limitEvictions(pods.evict, drain),
    end: pods.deleteWithGrace,
    remove: pods.deleteWithoutGrace,
    waiting: putRetriesFirst(pods.waiting),
    volumes,
  };
}

function observeDrain(
  input: DrainInput,
  exceptions: DrainExceptions,
  remaining: readonly Pod[],
): ObservedDrain {
  const { time } = input;
  const { timeoutSince } = exceptions;
  return {
    ...input,
    remaining,
    timeout: time && timeoutSince ? { ...time, since: timeoutSince } : time,
    mustCriticalPodsWait: mustCriticalPodsWait(input, exceptions),
    isStalled: exceptions.isStalled,
  };
}

/** Whether other pods, or the volumes that they have left, may still need the critical pods. */
function mustCriticalPodsWait(
  { pods, volumes = [], now, time }: DrainInput,
  { podsNotWaitedFor, isStalled }: DrainExceptions,
): boolean {
  if (volumes.length > 0 && !isStalled) return true;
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

/** Chooses as many of the pods that are due for an eviction as `maximumParallel` allows. */
function limitEvictions(duePods: readonly Pod[], drain: ObservedDrain): readonly Pod[] {
  // Pods without a response go first, then those that have been due for the longest time. Otherwise
  // a few pods that are always refused could keep the others from being evicted.
  const dueAt = (pod: Pod): number => parseTime(lastEvictionOf(pod, drain)?.retryAt) ?? 0;
  const queue = duePods.toSorted((a, b) => dueAt(a) - dueAt(b));
  // After a long time without progress, `maximumParallel` no longer applies.
  if (drain.isStalled) return queue;

  // A pod that is being moved, such as a migrating virtual machine, counts as an eviction that is
  // under way. A terminating pod does not.
  const underWay = countWhere(drain.remaining, (pod) => isMoving(pod) && !isTerminating(pod));
  return queue.slice(0, Math.max(0, drain.maximumParallel - underWay));
}

/** Puts the pods that wait to retry an eviction before those that wait for something else. */
function putRetriesFirst(waiting: readonly WaitingPod[]): readonly WaitingPod[] {
  const retries = waiting.filter(({ answer }) => answer !== undefined);
  const others = waiting.filter(({ answer }) => answer === undefined);
  return [...retries, ...others];
}
