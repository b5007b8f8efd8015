// Reads the traces that past problems leave on a node and its pods: rejections by the kubelet,
// crashes and outages. They show what has happened while no plan was looking.
import type { Node, Pod } from '@gardener-inplace/api';
import { podName } from '../../objects/helpers.js';
import { isRejected, lastRepeatedCrashTime } from '../../objects/pod-status.js';
import { parseTime } from '../../objects/time.js';
import {
  creationTime,
  readinessChangeTime,
  startupAllowance,
  unknownTime,
} from './pod-problems.js';
import { containersOf, isActive, isActiveAndReady } from './pods.js';

/** One rejection may be a race between the scheduler and the kubelet. This many are not. */
const persistentRejectionCount = 3;

/**
 * Describes the pods that a kubelet has rejected since `startedAt`, if they still count. Rejected
 * pods are not cleaned up. So they count only while they are fresh, or while there are several and
 * no newer pod is Ready.
 */
export function describeRejections(
  pods: readonly Pod[],
  startedAt: number,
  time: number,
): string | undefined {
  const rejected = findRejectedPods(pods, startedAt);
  const last = rejected.at(-1);
  if (last === undefined) return undefined;

  const rejectedAt = arrivalTime(last);
  const isPersistent =
    rejected.length >= persistentRejectionCount &&
    !pods.some((pod) => isActiveAndReady(pod) && creationTime(pod) > rejectedAt);
  if (isPersistent) {
    return (
      `${describeRejection(last)} and ${rejected.length - 1} before it, ` +
      'which count until they are deleted or a newer pod runs there'
    );
  }

  return time - rejectedAt < startupAllowance ? describeRejection(last) : undefined;
}

/** Returns the rejected pods that have arrived since `startedAt`, the oldest first. */
function findRejectedPods(pods: readonly Pod[], startedAt: number): readonly Pod[] {
  return pods
    .filter((pod) => isRejected(pod) && arrivalTime(pod) >= startedAt)
    .sort((a, b) => arrivalTime(a) - arrivalTime(b));
}

/** When the pod reached its kubelet. */
const arrivalTime = (pod: Pod): number =>
  Math.max(creationTime(pod), parseTime(pod.status?.startTime) ?? unknownTime);

const describeRejection = (pod: Pod): string =>
  `the kubelet rejected pod ${podName(pod)} (${pod.status?.reason ?? 'no reason'})`;

export interface CanaryProblem {
  /** Milliseconds by the node's clock; 0 if unknown. */
  readonly time: number;
  readonly cause: string;
}

/**
 * Returns when a canary last became Ready, and what else went wrong on it. The objects keep these
 * traces even while no controller is running.
 *
 * @param isVersionsFault whether a crash of the pod counts against the version
 */
export function findCanaryProblems(
  node: Node,
  pods: readonly Pod[],
  startedAt: number,
  isVersionsFault: (pod: Pod) => boolean,
): { outage: CanaryProblem; others: CanaryProblem[] } {
  const crashes = pods
    .filter((pod) => isActive(pod) && lastCrashTime(pod) > unknownTime && isVersionsFault(pod))
    .map((pod) => ({ time: lastCrashTime(pod), cause: `pod ${podName(pod)} crashed` }));
  const rejections = findRejectedPods(pods, startedAt)
    .map((pod) => ({ time: arrivalTime(pod), cause: describeRejection(pod) }))
    .filter(({ time }) => time > unknownTime);

  return {
    outage: { time: readinessChangeTime(node), cause: 'the node was not ready' },
    others: [...crashes, ...rejections],
  };
}

function lastCrashTime(pod: Pod): number {
  const times = containersOf(pod).map(
    (status) => parseTime(lastRepeatedCrashTime(status)) ?? unknownTime,
  );
  return Math.max(unknownTime, ...times);
}
