import type { Node, Pod } from '@gardener-inplace/api';
import { controllerOf, findCondition, isReady, podName } from '../../objects/helpers.js';
import { type ContainerStatus, hasExitedCleanly, isBackedOff, isDown, isRejected, lastCrashOf } from '../../objects/pod-status.js';
import { minute } from '../../objects/time.js';

/** A pod that is merely starting must not restart a soak. */
const startupAllowance = 5 * minute;
/** One rejection may be a race between the scheduler and the kubelet. This many in a row are not. */
const lastingRejections = 3;

/** The UID of the pod's controller. */
export const workloadOf = (pod: Pod): string | undefined => controllerOf(pod)?.uid;

export const isOfDaemonSet = (pod: Pod): boolean => controllerOf(pod)?.kind === 'DaemonSet';

/** A name that a pod's replacement has too, as `namespace/name`: that of its controller, unless the pod's own name comes back. */
export function lastingNameOf(pod: Pod): string {
  const { kind, name } = controllerOf(pod) ?? {};
  return name === undefined || kind === 'StatefulSet' || kind === 'Node' ? podName(pod) : `${pod.metadata?.namespace ?? ''}/${name}`;
}

export const isActive = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined && status?.phase !== 'Succeeded' && status?.phase !== 'Failed';

const containersOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/** A Job's pod may wait in a queue or never become ready, and still be fine. */
export const shouldBeReady = (pod: Pod): boolean => isActive(pod) && controllerOf(pod)?.kind !== 'Job';

/** Not ready, and not merely because containers have finished their work. */
export function isUnready(pod: Pod): boolean {
  if (isReady(pod)) return false;
  const down = (pod.status?.containerStatuses ?? []).filter(isDown);
  return down.length === 0 || !down.every(hasExitedCleanly);
}

export const isCrashLooping = (pod: Pod): boolean =>
  isActive(pod) && containersOf(pod).some((status) => isBackedOff(status) && !hasExitedCleanly(status));

/** Crash-looping, or unready for longer than a start takes. */
export function isBroken(pod: Pod, time: number): boolean {
  const since = Date.parse(findCondition(pod, 'Ready')?.lastTransitionTime ?? pod.metadata?.creationTimestamp ?? '');
  return isCrashLooping(pod) || (shouldBeReady(pod) && isUnready(pod) && time - since > startupAllowance);
}

export const problemOf = (pod: Pod): string => `pod ${podName(pod)} is ${isCrashLooping(pod) ? 'crash-looping' : 'not ready'}`;

/** An updated canary. Times are milliseconds. */
export interface Canary {
  readonly node: Node;
  /** Without those that were broken before the update. */
  readonly pods: readonly Pod[];
  readonly startedAt: number;
}

/** Why a canary is unhealthy, apart from a cordon. */
export function canaryProblem(canary: Canary, time: number): string | undefined {
  if (!isReady(canary.node)) return 'the node is not ready';
  const broken = canary.pods.find(isCrashLooping) ?? canary.pods.find((pod) => isBroken(pod, time));
  return broken === undefined ? rejectionProblem(canary, time) : problemOf(broken);
}

const arrivalOf = ({ metadata, status }: Pod): number =>
  Math.max(Date.parse(metadata?.creationTimestamp ?? '') || 0, Date.parse(status?.startTime ?? '') || 0);

const rejectedPods = ({ pods, startedAt }: Canary): readonly Pod[] =>
  pods.filter((pod) => isRejected(pod) && arrivalOf(pod) >= startedAt).sort((a, b) => arrivalOf(a) - arrivalOf(b));

const rejectionOf = (pod: Pod): string => `the kubelet rejected pod ${podName(pod)} (${pod.status?.reason ?? 'no reason'})`;

/** Rejected pods stay for ever. They count while they are fresh, or while several are the last thing that the kubelet was given. */
function rejectionProblem(canary: Canary, time: number): string | undefined {
  const rejected = rejectedPods(canary);
  const last = rejected.at(-1);
  if (last === undefined) return undefined;
  const isAdmittedSince = (pod: Pod): boolean =>
    isActive(pod) && isReady(pod) && Date.parse(pod.metadata?.creationTimestamp ?? '') > arrivalOf(last);
  if (rejected.length >= lastingRejections && !canary.pods.some(isAdmittedSince))
    return `${rejectionOf(last)} and ${rejected.length - 1} before it, which count until they are deleted or a newer pod runs there`;
  return time - arrivalOf(last) < startupAllowance ? rejectionOf(last) : undefined;
}

export interface Trouble {
  /** Milliseconds by the node's clock; 0 if unknown. */
  readonly time: number;
  readonly cause: string;
}

/** When a canary last became ready, and what else went wrong on it. The objects keep these traces even while no controller is running. */
export function troublesOf(canary: Canary): { readonly outage: Trouble; readonly others: readonly Trouble[] } {
  const crashes = canary.pods
    .filter(isActive)
    .flatMap((pod) =>
      containersOf(pod).map((status) => ({ time: Date.parse(lastCrashOf(status) ?? '') || 0, cause: `pod ${podName(pod)} crashed` })),
    );
  return {
    outage: { time: Date.parse(findCondition(canary.node, 'Ready')?.lastTransitionTime ?? '') || 0, cause: 'the node was not ready' },
    others: [...crashes, ...rejectedPods(canary).map((pod) => ({ time: arrivalOf(pod), cause: rejectionOf(pod) }))].filter(
      ({ time }) => time > 0,
    ),
  };
}
