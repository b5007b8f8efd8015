// What a pod means for the drain of its node: whether it has to leave, whether its own controller
// is already moving it, and whether it asks not to be evicted.
import { durationMilliseconds, type Pod, type Taint, type Toleration } from '@gardener-inplace/api';
import { podName } from '../objects/helpers.js';

/** The kubelet sets this annotation on the mirror pod that represents a static pod. */
export const mirrorAnnotation = 'kubernetes.io/config.mirror';

/** Kubernetes gives this taint to a cordoned node. */
export const cordonTaint: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

/**
 * The tolerance for comparing our timestamps with those of the API server. It allows for clock
 * skew, and for the API server's timestamps being whole seconds.
 */
export const clockSkewMilliseconds = 5000;

/**
 * Lists the pods that must leave a node before its update, highest priority first, then by
 * namespace and name. Terminating pods are included: the node is not empty until they are gone.
 *
 * @param cordonedSince RFC 3339. If given, pods that tolerate the cordon and were created after it
 *   are left out.
 * @source machine-controller-manager, drain.go
 */
export function podsToDrain(pods: readonly Pod[], cordonedSince?: string): readonly Pod[] {
  return pods
    .filter((pod) => staysBecause(pod, cordonedSince) === undefined)
    .sort(byPriorityThenName);
}

function byPriorityThenName(a: Pod, b: Pod): number {
  const difference = (b.spec?.priority ?? 0) - (a.spec?.priority ?? 0);
  if (difference !== 0) return difference;
  return podName(a) < podName(b) ? -1 : 1;
}

/**
 * Why a pod may stay on its node during the update. `returned` means that the pod tolerates the
 * cordon and was created after it.
 */
export type StayReason = 'mirror' | 'daemon-set' | 'finished' | 'returned';

/**
 * Says why a pod may stay on its node during the update. Undefined if it must leave.
 *
 * @param cordonedSince RFC 3339. If given, pods that tolerate the cordon and were created after it
 *   may stay.
 */
export function staysBecause(pod: Pod, cordonedSince?: string): StayReason | undefined {
  if (isMirrorPod(pod)) return 'mirror';
  if (isDaemonSetPod(pod)) return 'daemon-set';
  if (hasFinished(pod)) return 'finished';
  if (cordonedSince === undefined) return undefined;
  return hasReturnedDespiteCordon(pod, cordonedSince) ? 'returned' : undefined;
}

function isMirrorPod({ metadata }: Pod): boolean {
  return metadata?.annotations?.[mirrorAnnotation] !== undefined;
}

function isDaemonSetPod({ metadata }: Pod): boolean {
  const owners = metadata?.ownerReferences ?? [];
  return owners.some(({ kind, controller }) => kind === 'DaemonSet' && controller === true);
}

/** Whether all containers of the pod have stopped and will not be restarted. */
export function hasFinished({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

/**
 * Whether the pod was created after the cordon and tolerates it. Such a pod would come back after
 * every eviction, so the drain could never end.
 */
function hasReturnedDespiteCordon(pod: Pod, cordonedSince: string): boolean {
  const createdAt = Date.parse(pod.metadata?.creationTimestamp ?? '');
  const isNewerThanCordon = createdAt > Date.parse(cordonedSince) - clockSkewMilliseconds;
  return isNewerThanCordon && toleratesCordon(pod);
}

/** Whether the scheduler may place the pod on a cordoned node. */
export function toleratesCordon({ spec }: Pod): boolean {
  const tolerations = spec?.tolerations ?? [];
  return tolerations.some((toleration) => tolerates(toleration, cordonTaint));
}

/**
 * Whether a toleration matches a taint. As in Kubernetes, an empty effect matches every effect, and
 * `Exists` with an empty key matches every key. Any other operator is read as `Equal`.
 */
export function tolerates(toleration: Toleration, taint: Taint): boolean {
  const { key = '', operator, value = '', effect = '' } = toleration;
  if (effect !== '' && effect !== taint.effect) return false;
  if (operator === 'Exists') return key === '' || key === taint.key;
  return key === taint.key && value === (taint.value ?? '');
}

// Pods that their own controller moves

/**
 * Pod annotation, set by the pod's own controller. The pod is being moved, as when KubeVirt
 * migrates a virtual machine.
 */
export const evictionInProgressAnnotation = 'descheduler.alpha.kubernetes.io/eviction-in-progress';

/**
 * Whether the pod's own controller has started to move it. A refused eviction is expected
 * meanwhile, and another eviction might start a second move.
 */
export function isMoving({ metadata }: Pod): boolean {
  return metadata?.annotations?.[evictionInProgressAnnotation] !== undefined;
}

// Pods that ask not to be evicted

/**
 * Pod annotation, set by you. `true` delays the drain of the pod's node, for at most the policy's
 * `podHoldTimeout`.
 */
const doNotDisturbAnnotation = 'inplace.gardener.cloud/do-not-disturb';

/**
 * Pod annotation, set by you. `true`, or a duration from the pod's start, works like
 * `do-not-disturb`. The policy's `podHoldTimeout` says in which pools.
 */
const karpenterAnnotation = 'karpenter.sh/do-not-disrupt';

/**
 * Pod annotation, set by you. `false` works like `do-not-disturb`. The policy's `podHoldTimeout`
 * says in which pools.
 */
const safeToEvictAnnotation = 'cluster-autoscaler.kubernetes.io/safe-to-evict';

/** The annotations that never expire. If a pod has several, the first in this list is reported. */
const permanentAnnotations = [
  { key: doNotDisturbAnnotation, value: 'true' },
  { key: safeToEvictAnnotation, value: 'false' },
  { key: karpenterAnnotation, value: 'true' },
];

/** An annotation by which a pod asks not to be evicted. */
interface DoNotDisturbAnnotation {
  readonly key: string;
  readonly value: string;
  /** When the annotation expires, in milliseconds since 1970. `Infinity` if it has no known end. */
  readonly end: number;
}

/**
 * Finds the annotation by which a pod asks not to be evicted.
 *
 * @param now in milliseconds since 1970. If given, an annotation that has expired is ignored.
 */
export function findDoNotDisturbAnnotation(
  pod: Pod,
  now?: number,
): DoNotDisturbAnnotation | undefined {
  const annotations = pod.metadata?.annotations;
  const permanent = permanentAnnotations.find(({ key, value }) => annotations?.[key] === value);
  if (permanent !== undefined) return { ...permanent, end: Infinity };

  const temporary = readKarpenterDuration(pod);
  if (temporary === undefined) return undefined;
  const isActive = now === undefined || now < temporary.end;
  return isActive ? temporary : undefined;
}

/**
 * Reads Karpenter's annotation if its value is a positive duration. The duration begins when the
 * pod starts (karpenter, `IsDoNotDisruptActive`).
 */
function readKarpenterDuration({ metadata, status }: Pod): DoNotDisturbAnnotation | undefined {
  const value = metadata?.annotations?.[karpenterAnnotation];
  if (value === undefined) return undefined;
  const duration = durationMilliseconds(value);
  if (!duration.ok || duration.value <= 0) return undefined;

  // The sum is NaN for a pod that has not started. Its duration has not begun, so it cannot expire.
  const end = Date.parse(status?.startTime ?? '') + duration.value;
  return { key: karpenterAnnotation, value, end: end || Infinity };
}

/** Whether the pod has our `do-not-disturb` annotation. Those of the autoscalers do not count. */
export function hasOurDoNotDisturbAnnotation({ metadata }: Pod): boolean {
  return metadata?.annotations?.[doNotDisturbAnnotation] === 'true';
}
