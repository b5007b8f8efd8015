// Reduces a pod to the fields that plans read, so that a controller can cache all pods of a large
// cluster. If a plan begins to read another field of a pod, that field has to be added here.
import type { Condition, Pod } from '@gardener-inplace/api';
import { kueueAnnotations, requiredAffinity } from '@gardener-inplace/api/internal';
import type { ObjectInput } from '@gardener-inplace/node-state';
import { controllerOf } from '../objects/helpers.js';
import {
  type ContainerStatus,
  type Exit,
  isDown,
  isRejected,
  lastRepeatedCrashTime,
  rebootExitCode,
  rejectionPrefix,
  scheduledAt,
} from '../objects/pod-status.js';
import { readablePod } from '../objects/read.js';
import { doNotDisturbKeys, findDoNotDisturbAnnotation } from './do-not-disturb.js';
import {
  daemonSetPodAnnotation,
  evictionInProgressAnnotation,
  mirrorAnnotation,
  podPriority,
  staysBecause,
} from './pods.js';
import { isAttachable } from './volumes.js';

/**
 * Reduces a pod to the fields that `planPool` reads, for a cache. The plan is the same as with the
 * whole pod. `explain` and `checkDrain` read more, such as local volumes.
 *
 * @example pods.set(key, readObject('Pod', trimPod(pod)));
 */
export function trimPod(pod: ObjectInput<Pod>): Pod {
  const { metadata = {}, spec, status } = readablePod(pod);
  const doNotDisturb = findDoNotDisturbAnnotation({ metadata, ...(status && { status }) });

  // Only a pod that a drain moves needs its rules for finding another node. A DaemonSet's pods
  // never move, and each has an affinity of its own, which a cache could not share among them.
  const movableSpec = staysBecause({ metadata }) === undefined ? spec : undefined;
  const requiredSelector = movableSpec && requiredAffinity({ spec: movableSpec });

  // Plans need the start time of a pod that started long after its creation, and of a pod whose
  // do-not-disturb annotation is a duration, which counts from the start.
  // `scheduledAt` uses the status only for a late start, so its two results differ only then.
  const hasStartedLate =
    status !== undefined && scheduledAt({ metadata, status }) !== scheduledAt({ metadata });
  const hasExpiringAnnotation = doNotDisturb !== undefined && doNotDisturb.end < Infinity;

  // The init containers of such a pod show whether its node still waits for it.
  const isStartingBarePod = status?.phase === 'Pending' && controllerOf({ metadata }) === undefined;

  // Absent fields are undefined rather than omitted, which gives all pods one compact layout in
  // memory.
  return {
    metadata: {
      name: metadata.name,
      namespace: metadata.namespace,
      uid: metadata.uid,
      resourceVersion: metadata.resourceVersion,
      creationTimestamp: metadata.creationTimestamp,
      deletionTimestamp: metadata.deletionTimestamp,
      deletionGracePeriodSeconds: metadata.deletionGracePeriodSeconds,
      finalizers: metadata.finalizers,
      labels: metadata.labels,
      annotations: trimAnnotations(metadata.annotations),
      ownerReferences: metadata.ownerReferences,
    },
    spec: {
      nodeName: spec?.nodeName,
      priority: spec && podPriority({ spec }),
      // `Always` is the default.
      restartPolicy: spec?.restartPolicy === 'Always' ? undefined : spec?.restartPolicy,
      terminationGracePeriodSeconds: spec?.terminationGracePeriodSeconds,
      tolerations: movableSpec?.tolerations,
      nodeSelector: movableSpec?.nodeSelector,
      affinity: requiredSelector && {
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: requiredSelector },
      },
      volumes: filterCompactly(spec?.volumes, isAttachable),
    },
    status: {
      phase: status?.phase,
      conditions: filterCompactly(
        status?.conditions,
        ({ type }) => type === 'Ready' || type === 'DisruptionTarget',
      )?.map(trimCondition),
      initContainerStatuses: trimContainerStatuses(
        status?.initContainerStatuses,
        isStartingBarePod ? () => true : isWaiting,
      ),
      containerStatuses: trimContainerStatuses(status?.containerStatuses, isDown),
      ...((hasStartedLate || hasExpiringAnnotation) && {
        startTime: status?.startTime,
      }),
      // The message of a rejected pod is replaced by the prefix that `isRejected` looks for.
      ...(status &&
        isRejected({ status }) && {
          reason: status.reason,
          message: rejectionPrefix,
          startTime: status.startTime,
        }),
    },
  } as Pod;
}

/**
 * Filters a list, and takes as little memory as possible for the result. It returns undefined
 * instead of an empty list.
 */
function filterCompactly<T>(
  items: readonly T[] | undefined,
  isKept: (item: T) => boolean,
): readonly T[] | undefined {
  const kept = items?.filter(isKept);
  // The array from `filter` reserves memory for more entries. Its copy has the exact size.
  return kept?.length ? kept.slice() : undefined;
}

const annotationsReadByPlans = new Set([
  mirrorAnnotation,
  evictionInProgressAnnotation,
  daemonSetPodAnnotation,
  ...doNotDisturbKeys,
  ...kueueAnnotations,
]);

function trimAnnotations(
  annotations: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> | undefined {
  const kept = filterCompactly(Object.entries(annotations), ([key]) =>
    annotationsReadByPlans.has(key),
  );
  return kept && Object.fromEntries(kept);
}

/**
 * Keeps the fields of a condition that plans read. The reason of `DisruptionTarget` shows whether a
 * drain has set that condition. The time of `Ready` shows for how long a pod has been unready.
 */
function trimCondition({ type, status, reason, lastTransitionTime }: Condition) {
  if (type !== 'Ready') return { type, status, reason };
  return status === 'True' ? { type, status } : { type, status, lastTransitionTime };
}

/** Keeps the statuses of the containers that have a problem now, or have crashed repeatedly. */
function trimContainerStatuses(
  statuses: readonly ContainerStatus[] | undefined,
  hasProblem: (status: ContainerStatus) => boolean,
) {
  const kept = filterCompactly(
    statuses,
    (status) => hasProblem(status) || lastRepeatedCrashTime(status) !== undefined,
  );
  return kept?.map(trimContainerStatus);
}

/** An init container has a problem only while it waits, because it is meant to terminate. */
const isWaiting = ({ state }: ContainerStatus): boolean => state?.waiting !== undefined;

function trimContainerStatus({ ready, state, restartCount, lastState }: ContainerStatus) {
  return {
    ready,
    state: state && {
      waiting: state.waiting && { reason: state.waiting.reason },
      terminated: state.terminated && trimExit(state.terminated),
      ...(state.running && { running: {} }),
    },
    restartCount,
    lastState: lastState?.terminated && { terminated: trimExit(lastState.terminated) },
  };
}

/** Keeps the exit code and time, and the reason only where `wasEndedByReboot` needs it. */
function trimExit({ exitCode, reason, finishedAt }: Exit) {
  return exitCode === rebootExitCode ? { exitCode, reason, finishedAt } : { exitCode, finishedAt };
}
