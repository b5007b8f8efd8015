import type { Condition, Pod } from '@gardener-inplace/api';
import type { ObjectInput } from '@gardener-inplace/node-state';
import {
  type ContainerStatus,
  type Exit,
  isDown,
  isRejected,
  landedAt,
  lastRepeatedCrashTime,
  rejectionPrefix,
} from '../objects/pod-status.js';
import { readablePod } from '../objects/read.js';
import { podPriority } from './critical-pods.js';
import { kueueAnnotations } from './kueue.js';
import { requiredAffinity } from './placement.js';
import { doNotDisturbMark, evictionInProgress, mirrorAnnotation, staysBecause } from './pods.js';
import { isAttachable } from './volumes.js';

/**
 * Reduces a pod to the fields that `planPool` reads, for a cache. The plan is the same as with the
 * whole pod. `explain` and `checkDrain` read more, such as local volumes.
 *
 * @example pods.set(key, readObject('Pod', trimPod(pod)));
 */
export function trimPod(pod: ObjectInput<Pod>): Pod {
  const { metadata = {}, spec, status } = readablePod(pod);
  const mark = doNotDisturbMark({ metadata, ...(status && { status }) });
  // Each pod of a DaemonSet has an affinity of its own, and never needs another node.
  const moves = staysBecause({ metadata }) === undefined ? spec : undefined;
  const required = moves && requiredAffinity({ spec: moves });
  const hasWaited =
    status !== undefined && landedAt({ metadata, status }) !== landedAt({ metadata });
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
      annotations: trimAnnotations(metadata.annotations, mark?.key),
      ownerReferences: metadata.ownerReferences,
    },
    spec: {
      nodeName: spec?.nodeName,
      priority: spec && podPriority({ spec }),
      restartPolicy: spec?.restartPolicy === 'Always' ? undefined : spec?.restartPolicy,
      terminationGracePeriodSeconds: spec?.terminationGracePeriodSeconds,
      tolerations: moves?.tolerations,
      nodeSelector: moves?.nodeSelector,
      affinity: required && {
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required },
      },
      volumes: only(spec?.volumes, isAttachable),
    },
    status: {
      phase: status?.phase,
      conditions: only(
        status?.conditions,
        ({ type }) => type === 'Ready' || type === 'DisruptionTarget',
      )?.map(trimCondition),
      initContainerStatuses: trimProblemStatuses(
        status?.initContainerStatuses,
        ({ state }) => state?.waiting !== undefined,
      ),
      containerStatuses: trimProblemStatuses(status?.containerStatuses, isDown),
      ...((hasWaited || (mark !== undefined && mark.end < Infinity)) && {
        startTime: status?.startTime,
      }),
      ...(status &&
        isRejected({ status }) && {
          reason: status.reason,
          message: rejectionPrefix,
          startTime: status.startTime,
        }),
    },
  } as Pod;
}

function only<T>(
  items: readonly T[] | undefined,
  isKept: (item: T) => boolean,
): readonly T[] | undefined {
  const kept = items?.filter(isKept);
  // `filter` leaves room for more entries; the copy has the exact size.
  return kept?.length ? kept.slice() : undefined;
}

const plannedAnnotations = new Set([mirrorAnnotation, evictionInProgress, ...kueueAnnotations]);

function trimAnnotations(
  annotations: Readonly<Record<string, string>> = {},
  mark?: string,
): Readonly<Record<string, string>> | undefined {
  const kept = only(
    Object.entries(annotations),
    ([key]) => plannedAnnotations.has(key) || key === mark,
  );
  return kept && Object.fromEntries(kept);
}

/** The time matters only for how long a pod has been unready. */
function trimCondition({ type, status, reason, lastTransitionTime }: Condition) {
  if (type !== 'Ready') return { type, status, reason };
  return status === 'True' ? { type, status } : { type, status, lastTransitionTime };
}

/** Only the reason tells a reboot from a crash with the same exit code. */
const trimExit = ({ exitCode, reason }: Exit) =>
  exitCode === 255 ? { exitCode, reason } : { exitCode };

const trimProblemStatuses = (
  statuses: readonly ContainerStatus[] | undefined,
  isKept: (status: ContainerStatus) => boolean,
) =>
  only(statuses, (status) => isKept(status) || lastRepeatedCrashTime(status) !== undefined)?.map(
    ({ ready, state, restartCount, lastState }) => ({
      ready,
      state: state && {
        waiting: state.waiting && { reason: state.waiting.reason },
        terminated: state.terminated && trimExit(state.terminated),
      },
      restartCount,
      lastState: lastState?.terminated && {
        terminated: {
          ...trimExit(lastState.terminated),
          finishedAt: lastState.terminated.finishedAt,
        },
      },
    }),
  );
