import type { Node, Pod } from '@gardener-inplace/api';
import { staysBecause } from '../../drain/pods.js';
import { controllerOf, findCondition, isReady, podName } from '../../objects/helpers.js';
import {
  type ContainerStatus,
  hasExitedCleanly,
  isBackedOff,
  isDown,
  isRejected,
  lastRepeatedCrashTime,
  wasEndedByReboot,
} from '../../objects/pod-status.js';
import { minute, parseTime } from '../../objects/time.js';
import type { Rules } from '../../policy/rules.js';

/** A pod that is merely starting must not restart a soak. */
export const startupAllowance = 5 * minute;
/** A new pod that shows no error may be pulling a large image, or loading a model. */
export const loadingAllowance = 30 * minute;
/** The kubelet takes a container for recovered after this long without a crash. */
export const longestBackoff = 10 * minute;
/**
 * How long a workload has to be healthy on a version before its failures no longer count against
 * that version.
 */
export const provingTime = ({ soak }: Rules): number => Math.max(120 * minute, soak);
/**
 * One rejection may be a race between the scheduler and the kubelet. This many in a row are not.
 */
const persistentRejectionCount = 3;

/** The UID of the pod's controller. */
export const workloadOf = (pod: Pod): string | undefined => controllerOf(pod)?.uid;

export const isOfDaemonSet = (pod: Pod): boolean => controllerOf(pod)?.kind === 'DaemonSet';

/**
 * A name that a pod's replacement has too, as `namespace/name`: that of its controller, unless the
 * pod's own name comes back.
 */
export function stableNameOf(pod: Pod): string {
  const { kind, name } = controllerOf(pod) ?? {};
  return name === undefined || kind === 'StatefulSet' || kind === 'Node'
    ? podName(pod)
    : `${pod.metadata?.namespace ?? ''}/${name}`;
}

export const isActive = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined &&
  status?.phase !== 'Succeeded' &&
  status?.phase !== 'Failed';

export const isActiveAndReady = (pod: Pod): boolean => isActive(pod) && isReady(pod);

export const containersOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/** A Job's pod may wait in a queue or never become ready, and still be fine. */
export const shouldBeReady = (pod: Pod): boolean =>
  isActive(pod) && controllerOf(pod)?.kind !== 'Job';

/** Not ready, and not merely because containers have finished their work. */
export function isUnreadyAndUnfinished(pod: Pod): boolean {
  if (isReady(pod)) return false;
  const down = (pod.status?.containerStatuses ?? []).filter(isDown);
  return down.length === 0 || !down.every(hasExitedCleanly);
}

export const isCrashLooping = (pod: Pod): boolean =>
  isActive(pod) &&
  containersOf(pod).some((status) => isBackedOff(status) && !hasExitedCleanly(status));

export const crashedWithin = (pod: Pod, milliseconds: number, time: number): boolean =>
  containersOf(pod).some((status) => {
    const crashedAt = wasEndedByReboot(status.lastState?.terminated)
      ? undefined
      : parseTime(lastRepeatedCrashTime(status));
    return crashedAt !== undefined && Math.abs(time - crashedAt) < milliseconds;
  });

/** What is wrong with a pod. */
export interface PodProblem {
  /** `fails`: it crashes or does not start. `unready`: it runs. */
  readonly kind: 'fails' | 'unready';
  readonly stage: 'starting' | 'slow' | 'failed';
  readonly hasError: boolean;
  /** A phrase that follows the pod's name. */
  readonly text: string;
  /** When it counts as failed, in milliseconds. */
  readonly until?: number;
}

const usualWaits = ['ContainerCreating', 'PodInitializing', 'CrashLoopBackOff'];

/** The kubelet's reasons for an image that it cannot get (pkg/kubelet/images/types.go). */
const imageErrors = [
  'ErrImagePull',
  'ImagePullBackOff',
  'ErrImageNeverPull',
  'ImageInspectError',
  'InvalidImageName',
];

export const lacksImage = (pod: Pod): boolean =>
  containersOf(pod).some(({ state }) => imageErrors.includes(state?.waiting?.reason ?? ''));

/** Why a container does not run, unless it is merely starting. */
function describeContainerError({
  state: { waiting, terminated } = {},
}: ContainerStatus): string | undefined {
  if (waiting?.reason !== undefined && !usualWaits.includes(waiting.reason)) {
    return waiting.reason.slice(0, 60);
  }
  return terminated?.exitCode && !wasEndedByReboot(terminated)
    ? `exit code ${terminated.exitCode}`
    : undefined;
}

function describePodProblem(pod: Pod, error: string | undefined): string {
  if (isCrashLooping(pod)) return 'is crash-looping';
  if (error !== undefined) return `does not start (${error})`;
  return pod.status?.phase === 'Pending' ? 'has not started' : 'is not ready';
}

export function diagnosePod(
  pod: Pod,
  time: number,
  node: Node | undefined,
): PodProblem | undefined {
  if (isReady(pod) || !isActive(pod)) return undefined;
  const ready = findCondition(pod, 'Ready');
  const cannotRun = isCrashLooping(pod) || pod.status?.phase === 'Pending';
  if (!cannotRun && (ready === undefined || !shouldBeReady(pod) || !isUnreadyAndUnfinished(pod))) {
    return undefined;
  }
  const error = containersOf(pod).map(describeContainerError).find(Boolean);
  const hasError = error !== undefined || isCrashLooping(pod);
  // The API server dates the creation. The other times are the host's, whose clock may be ahead.
  const created = parseTime(pod.metadata?.creationTimestamp);
  const isLoading =
    !hasError &&
    created !== undefined &&
    time - created < loadingAllowance &&
    staysBecause(pod) === undefined;
  const changes = [ready, findCondition(node, 'Ready')].map(
    (each) => parseTime(each?.lastTransitionTime) ?? 0,
  );
  const latest = Math.max(
    created ?? 0,
    ...changes.filter((each) => each < time + startupAllowance),
  );
  const fallbackTime = changes[0] ? 0 : time;
  const since = isLoading ? created : latest || fallbackTime;
  const until = since + (isLoading ? loadingAllowance : startupAllowance);
  const isSlow = hasError || time - since > startupAllowance;
  const stageBeforeTimeout = isSlow ? 'slow' : 'starting';
  const stage = time >= until ? 'failed' : stageBeforeTimeout;
  return {
    kind: cannotRun || hasError ? 'fails' : 'unready',
    stage,
    hasError,
    text: describePodProblem(pod, error),
    until,
  };
}

/**
 * Whether the pod has a problem of this kind that its startup does not explain. A crash loop shows
 * as ready between two crashes.
 */
export function hasProblem(pod: Pod, kind: PodProblem['kind'], time: number): boolean {
  const problem = diagnosePod(pod, time, undefined);
  // A standby is never ready, and that is no sign of a version that crashes pods.
  const hasProblemNow =
    problem !== undefined &&
    problem.stage !== 'starting' &&
    (kind === 'unready' || problem.kind === 'fails');
  return hasProblemNow || crashedWithin(pod, longestBackoff, time);
}

/**
 * The same for all ReplicaSets and Jobs whose names differ only in their last part. It errs towards
 * counting too few workloads.
 */
function workloadFamilyKey(pod: Pod): string {
  const { kind = '', name = podName(pod) } = controllerOf(pod) ?? {};
  return `${pod.metadata?.namespace}/${['ReplicaSet', 'Job'].includes(kind) ? name.replace(/-[^-]*$/, '') : name}`;
}

/**
 * Whether at least so many workloads have landed on a node with these pods, and none has become
 * ready. A Job that crashes does not count.
 */
export function nothingStarts(pods: readonly Pod[], workloads: number): boolean {
  const landed = pods.filter((pod) => staysBecause(pod) === undefined && isActive(pod));
  const isDown = (pod: Pod): boolean => diagnosePod(pod, 0, undefined) !== undefined;
  const informative = landed.filter((pod) => shouldBeReady(pod) || pod.status?.phase === 'Pending');
  return landed.every(isDown) && new Set(informative.map(workloadFamilyKey)).size >= workloads;
}

export const describeUnreadyPod = (pod: Pod): string =>
  `pod ${podName(pod)} is ${isCrashLooping(pod) ? 'crash-looping' : 'not ready'}`;

const arrivalTime = ({ metadata, status }: Pod): number =>
  Math.max(parseTime(metadata?.creationTimestamp) ?? 0, parseTime(status?.startTime) ?? 0);

const rejectedPods = (pods: readonly Pod[], startedAt: number): readonly Pod[] =>
  pods
    .filter((pod) => isRejected(pod) && arrivalTime(pod) >= startedAt)
    .sort((a, b) => arrivalTime(a) - arrivalTime(b));

const describeRejection = (pod: Pod): string =>
  `the kubelet rejected pod ${podName(pod)} (${pod.status?.reason ?? 'no reason'})`;

/**
 * Rejected pods stay for ever. They count while they are fresh, or while several are the last thing
 * that the kubelet was given.
 */
export function rejectionProblem(
  pods: readonly Pod[],
  startedAt: number,
  time: number,
): string | undefined {
  const rejected = rejectedPods(pods, startedAt);
  const last = rejected.at(-1);
  if (last === undefined) return undefined;
  const isAdmittedSince = (pod: Pod): boolean =>
    isActive(pod) &&
    isReady(pod) &&
    (parseTime(pod.metadata?.creationTimestamp) ?? 0) > arrivalTime(last);
  if (rejected.length >= persistentRejectionCount && !pods.some(isAdmittedSince)) {
    return `${describeRejection(last)} and ${rejected.length - 1} before it, which count until they are deleted or a newer pod runs there`;
  }
  return time - arrivalTime(last) < startupAllowance ? describeRejection(last) : undefined;
}

export interface CanaryProblem {
  /** Milliseconds by the node's clock; 0 if unknown. */
  readonly time: number;
  readonly cause: string;
}

/**
 * When a canary last became ready, and what else went wrong on it. The objects keep these traces
 * even while no controller is running.
 *
 * @param counts whether a crash of the pod is the version's fault
 */
export function findCanaryProblems(
  node: Node,
  pods: readonly Pod[],
  startedAt: number,
  counts: (pod: Pod) => boolean,
) {
  const crashes = pods.filter(isActive).flatMap((pod) => {
    const time = Math.max(
      0,
      ...containersOf(pod).map((status) => parseTime(lastRepeatedCrashTime(status)) ?? 0),
    );
    return time > 0 && counts(pod) ? { time, cause: `pod ${podName(pod)} crashed` } : [];
  });
  const rejections = rejectedPods(pods, startedAt).map((pod) => ({
    time: arrivalTime(pod),
    cause: describeRejection(pod),
  }));
  const outage: CanaryProblem = {
    time: parseTime(findCondition(node, 'Ready')?.lastTransitionTime) ?? 0,
    cause: 'the node was not ready',
  };
  return { outage, others: [...crashes, ...rejections].filter(({ time }) => time > 0) };
}
