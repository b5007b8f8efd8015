// Reads the health of pods from their status: what is wrong with a pod, and for how long. Whether
// that is the version's fault is decided in workload-health.ts.
import type { Node, Pod } from '@gardener-inplace/api';
import {
  controllerOf,
  countWhere,
  findCondition,
  isReady,
  podName,
} from '../../objects/helpers.js';
import { type ContainerStatus, wasEndedByReboot } from '../../objects/pod-status.js';
import { minute, parseTime } from '../../objects/time.js';
import type { Rules } from '../../policy/rules.js';
import {
  belongsToNode,
  containersOf,
  crashedWithin,
  isActive,
  isCrashLooping,
  isUnreadyAndUnfinished,
  longestBackoff,
  shouldBeReady,
} from './pods.js';

/**
 * A pod has failed once it has been down for this long. One that is merely starting must not
 * restart a soak.
 */
export const startupAllowance = 5 * minute;

/** The same for a new pod without an error. It may be pulling a large image or loading a model. */
export const loadingAllowance = 30 * minute;

/**
 * How long a workload has to be healthy on a version before its failures no longer count against
 * that version.
 */
export const provingTime = ({ soak }: Rules): number => Math.max(120 * minute, soak);

/** Stands in for a time that is absent or malformed. It is earlier than every real time. */
export const unknownTime = 0;

/** Waiting reasons that are not reported as errors. `isCrashLooping` handles the last one. */
const usualWaits = ['ContainerCreating', 'PodInitializing', 'CrashLoopBackOff'];

const maximumReasonLength = 60;

/** What is wrong with a pod. */
export interface PodProblem {
  /** `fails`: it crashes or does not start. `unready`: it runs. */
  readonly kind: 'fails' | 'unready';
  /**
   * How serious it is.
   *
   * - `starting`: it shows no error, and has been down for at most `startupAllowance`.
   * - `slow`: it shows an error or has been down for longer, but `failsAt` has not come yet.
   * - `failed`: `failsAt` has come.
   */
  readonly stage: 'starting' | 'slow' | 'failed';
  readonly hasError: boolean;
  /** A phrase that follows the pod's name. */
  readonly text: string;
  /** When it counts as failed, in milliseconds. */
  readonly failsAt?: number;
}

/**
 * Returns what is wrong with a pod, or undefined if nothing is.
 *
 * @param node the pod's node. If given, a change of its readiness restarts the startup allowance.
 */
export function diagnosePod(
  pod: Pod,
  time: number,
  node: Node | undefined,
): PodProblem | undefined {
  if (isReady(pod) || !isActive(pod)) return undefined;

  const cannotRun = isCrashLooping(pod) || pod.status?.phase === 'Pending';
  if (!cannotRun && !failsReadiness(pod)) return undefined;

  const error = containersOf(pod).map(describeContainerError).find(Boolean);
  const hasError = error !== undefined || isCrashLooping(pod);

  const loadingSince = hasError ? undefined : findLoadingStart(pod, time);
  const since = loadingSince ?? findProblemStart(pod, node, time);
  const failsAt = since + (loadingSince === undefined ? startupAllowance : loadingAllowance);
  const isSlow = hasError || time - since > startupAllowance;
  const stageBeforeFailure = isSlow ? 'slow' : 'starting';

  return {
    kind: cannotRun || hasError ? 'fails' : 'unready',
    stage: time >= failsAt ? 'failed' : stageBeforeFailure,
    hasError,
    text: describePodProblem(pod, error),
    failsAt,
  };
}

/** Whether the kubelet reports a pod as not Ready although it should be. */
function failsReadiness(pod: Pod): boolean {
  const isReported = findCondition(pod, 'Ready') !== undefined;
  return isReported && shouldBeReady(pod) && isUnreadyAndUnfinished(pod);
}

/** Says why a container does not run, unless it is merely starting or has exited with 0. */
function describeContainerError({ state = {} }: ContainerStatus): string | undefined {
  const { waiting, terminated } = state;
  if (waiting?.reason !== undefined && !usualWaits.includes(waiting.reason)) {
    return waiting.reason.slice(0, maximumReasonLength);
  }

  if (!terminated?.exitCode || wasEndedByReboot(terminated)) return undefined;
  return `exit code ${terminated.exitCode}`;
}

/**
 * Returns a pod's creation time while the loading allowance applies to it. DaemonSet pods and
 * static pods do not get that allowance.
 */
function findLoadingStart(pod: Pod, time: number): number | undefined {
  const createdAt = parseTime(pod.metadata?.creationTimestamp);
  if (createdAt === undefined || belongsToNode(pod)) return undefined;
  return time - createdAt < loadingAllowance ? createdAt : undefined;
}

/** Returns when the pod was created, or when it or its node last changed readiness. */
function findProblemStart(pod: Pod, node: Node | undefined, time: number): number {
  const podChangedAt = readinessChangeTime(pod);

  // The API server dates the creation. The other times are the host's, whose clock may be ahead, so
  // one that is far in the future is ignored.
  const changes = [podChangedAt, readinessChangeTime(node)].filter(
    (changedAt) => changedAt < time + startupAllowance,
  );
  const latest = Math.max(creationTime(pod), ...changes);
  if (latest !== unknownTime) return latest;

  // A pod without any time has only just begun. One whose only time is far ahead fails at once.
  return podChangedAt === unknownTime ? time : unknownTime;
}

export const readinessChangeTime = (object: Pod | Node | undefined): number =>
  parseTime(findCondition(object, 'Ready')?.lastTransitionTime) ?? unknownTime;

export const creationTime = ({ metadata }: Pod): number =>
  parseTime(metadata?.creationTimestamp) ?? unknownTime;

function describePodProblem(pod: Pod, error: string | undefined): string {
  if (isCrashLooping(pod)) return 'is crash-looping';
  if (error !== undefined) return `does not start (${error})`;
  return pod.status?.phase === 'Pending' ? 'has not started' : 'is not ready';
}

/** Whether a problem is more than slowness: the pod shows an error, or its allowance is over. */
export const showsFailure = (
  problem: Pick<PodProblem, 'stage'> & Partial<Pick<PodProblem, 'hasError'>>,
): boolean => problem.hasError === true || problem.stage === 'failed';

/**
 * Whether the pod has a problem of this kind that its startup does not explain. A recent crash
 * counts too, because a crash-looping pod is Ready between two crashes.
 */
export function hasProblem(pod: Pod, kind: PodProblem['kind'], time: number): boolean {
  const problem = diagnosePod(pod, time, undefined);
  return isProblemOfKind(problem, kind) || crashedWithin(pod, longestBackoff, time);
}

/**
 * Whether a problem is past the stage `starting`, and counts as this kind. A pod that fails is also
 * unready. The reverse does not hold: a standby replica is never Ready, although it does not crash.
 */
export function isProblemOfKind(
  problem: PodProblem | undefined,
  kind: PodProblem['kind'],
): boolean {
  if (problem === undefined || problem.stage === 'starting') return false;
  return kind === 'unready' || problem.kind === 'fails';
}

/** Whether there are pods, and at least half of them pass the test. */
export const holdsForHalf = (pods: readonly Pod[], test: (pod: Pod) => boolean): boolean =>
  pods.length > 0 && 2 * countWhere(pods, test) >= pods.length;

/**
 * Whether at least so many workloads have landed on a node with these pods, and none has become
 * Ready. A Job that crashes does not count.
 */
export function nothingStarts(pods: readonly Pod[], minimumWorkloads: number): boolean {
  const landed = pods.filter((pod) => isActive(pod) && !belongsToNode(pod));

  // The time decides only the stage of a problem, not whether there is one.
  const areAllDown = landed.every((pod) => diagnosePod(pod, unknownTime, undefined) !== undefined);
  if (!areAllDown) return false;

  const informative = landed.filter((pod) => shouldBeReady(pod) || pod.status?.phase === 'Pending');
  return new Set(informative.map(workloadFamilyKey)).size >= minimumWorkloads;
}

/**
 * A key that is the same for all ReplicaSets and Jobs whose names differ only in their last part.
 * It errs towards counting too few workloads.
 */
function workloadFamilyKey(pod: Pod): string {
  const { kind, name = podName(pod) } = controllerOf(pod) ?? {};
  const hasGeneratedName = kind === 'ReplicaSet' || kind === 'Job';
  const family = hasGeneratedName ? name.replace(/-[^-]*$/, '') : name;
  return `${pod.metadata?.namespace}/${family}`;
}
