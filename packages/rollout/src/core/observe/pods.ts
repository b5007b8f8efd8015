// Answers simple questions about one pod: what it belongs to, and whether it runs or crashes.
// pod-problems.ts builds its diagnosis on these answers.
import type { Pod } from '@gardener-inplace/api';
import { staysBecause } from '../../drain/pods.js';
import { controllerOf, isReady, podName } from '../../objects/helpers.js';
import {
  type ContainerStatus,
  hasExitedCleanly,
  isBackedOff,
  isDown,
  lastRepeatedCrashTime,
  wasEndedByReboot,
} from '../../objects/pod-status.js';
import { minute, parseTime } from '../../objects/time.js';
/** The kubelet considers a container recovered after this long without a crash. */
export const longestBackoff = 10 * minute;

/** The kubelet's reasons for an image that it cannot get (pkg/kubelet/images/types.go). */
const imageErrors = [
  'ErrImagePull',
  'ImagePullBackOff',
  'ErrImageNeverPull',
  'ImageInspectError',
  'InvalidImageName',
];

/** The UID of the pod's controller. */
export const workloadOf = (pod: Pod): string | undefined => controllerOf(pod)?.uid;

/** The name of the pod's node. For a pod that is not scheduled it is empty, and matches no node. */
export const nodeNameOf = ({ spec }: Pod): string => spec?.nodeName ?? '';

export const isOfDaemonSet = (pod: Pod): boolean => controllerOf(pod)?.kind === 'DaemonSet';

export const isOfJob = (pod: Pod): boolean => controllerOf(pod)?.kind === 'Job';

/** Whether it is a DaemonSet pod or a static pod, which is never replaced on another node. */
export function belongsToNode(pod: Pod): boolean {
  const reason = staysBecause(pod);
  return reason === 'daemon-set' || reason === 'mirror';
}

/**
 * A name that a pod's replacement has too, as `namespace/name`. It is that of the pod's controller,
 * unless the pod's own name comes back.
 */
export function stableNameOf(pod: Pod): string {
  const { kind, name } = controllerOf(pod) ?? {};
  const keepsItsName = name === undefined || kind === 'StatefulSet' || kind === 'Node';
  return keepsItsName ? podName(pod) : `${pod.metadata?.namespace ?? ''}/${name}`;
}

/** Whether the pod has not finished, and is not being deleted. */
export const isActive = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined &&
  status?.phase !== 'Succeeded' &&
  status?.phase !== 'Failed';

export const isActiveAndReady = (pod: Pod): boolean => isActive(pod) && isReady(pod);

/**
 * Whether the pod is Ready, and not just between two crashes. One that runs out of memory can be
 * Ready for minutes each time.
 */
export const isSteadilyReady = (pod: Pod, time: number): boolean =>
  isReady(pod) && !crashedWithin(pod, longestBackoff, time);

/** A Job's pod may wait in a queue or never become Ready, and still be fine. */
export const shouldBeReady = (pod: Pod): boolean => isActive(pod) && !isOfJob(pod);

/** Whether the pod is not Ready, and not merely because containers have finished their work. */
export function isUnreadyAndUnfinished(pod: Pod): boolean {
  if (isReady(pod)) return false;

  const down = (pod.status?.containerStatuses ?? []).filter(isDown);
  const hasFinishedWork = down.length > 0 && down.every(hasExitedCleanly);
  return !hasFinishedWork;
}

export const containersOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

export const isCrashLooping = (pod: Pod): boolean =>
  isActive(pod) &&
  containersOf(pod).some((status) => isBackedOff(status) && !hasExitedCleanly(status));

/** Whether a container that has restarted repeatedly last crashed within this span of `time`. */
export function crashedWithin(pod: Pod, milliseconds: number, time: number): boolean {
  return containersOf(pod).some((status) => {
    if (wasEndedByReboot(status.lastState?.terminated)) return false;

    // The host dates the crash, and its clock may be ahead.
    const crashedAt = parseTime(lastRepeatedCrashTime(status));
    return crashedAt !== undefined && Math.abs(time - crashedAt) < milliseconds;
  });
}

export const lacksImage = (pod: Pod): boolean =>
  containersOf(pod).some(({ state }) => imageErrors.includes(state?.waiting?.reason ?? ''));
