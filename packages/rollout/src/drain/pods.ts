// Finds the pods of a node, and says what each means for the node's drain: whether it has to leave,
// whether it only serves the other pods, and whether its own controller is already moving it.
import type { Pod } from '@gardener-inplace/api';
import { cordonTaint, matches, tolerates } from '@gardener-inplace/api/internal';
import {
  controllerOf,
  groupByNonEmptyKey,
  isTerminating,
  lazy,
  memoized,
  podName,
} from '../objects/helpers.js';
import { sortByNamespaceAndName } from '../objects/read.js';
import { requirePodSelector } from '../policy/pod-selector.js';

/** The kubelet sets this annotation on the mirror pod that represents a static pod. */
export const mirrorAnnotation = 'kubernetes.io/config.mirror';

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
 *   are left out, and so are the mount pods if one of them has a volume claim.
 * @source machine-controller-manager, drain.go
 */
export function podsToDrain(pods: readonly Pod[], cordonedSince?: string): readonly Pod[] {
  const mayMountsStayInUse = pods.some(
    (pod) => hasVolumeClaim(pod) && staysBecause(pod, cordonedSince) === 'returned',
  );
  return pods
    .filter((pod) => staysBecause(pod, cordonedSince) === undefined)
    .filter((pod) => !(mayMountsStayInUse && isRunningMount(pod)))
    .sort(byPriorityThenName);
}

/** Returns a node's pods that its drain moves under a `drainPodSelector`, or all without one. */
export function selectedPods(pods: readonly Pod[], text: string | undefined): readonly Pod[] {
  if (text === undefined) return pods;
  if (text === 'none') return [];

  const selector = requirePodSelector(text);
  const isSelected = ({ metadata }: Pod): boolean => matches(selector, metadata?.labels ?? {});
  const selected = pods.filter(isSelected);

  // A pod that the selector leaves on the node may need its mounts.
  const leavesOrdinaryPod = pods.some(
    (pod) => !isSelected(pod) && staysBecause(pod) === undefined && !servesItsNode(pod),
  );
  return leavesOrdinaryPod ? selected.filter((pod) => !isRunningMount(pod)) : selected;
}

function hasVolumeClaim({ spec }: Pod): boolean {
  const volumes = spec?.volumes ?? [];
  return volumes.some((volume) => (volume.persistentVolumeClaim ?? volume.ephemeral) !== undefined);
}

/** A terminating mount pod serves no pod that stays, and may still be writing data. */
const isRunningMount = (pod: Pod): boolean => servesItsNode(pod) && !isTerminating(pod);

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
 * Whether the pod runs until it is evicted, and then needs a replacement. A pod whose
 * `restartPolicy` is not `Always` may end by itself, and then needs none.
 */
export const needsReplacement = ({ spec }: Pod): boolean =>
  (spec?.restartPolicy ?? 'Always') === 'Always';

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

// Pods that only serve their node

/**
 * Pod annotation, set by the pod's creator. With `true`, a pod without a controller only serves the
 * other pods of its node, as a storage driver's mount pod does. It holds no node, and leaves last.
 */
export const daemonSetPodAnnotation = 'cluster-autoscaler.kubernetes.io/daemonset-pod';

/** Only the two system classes reach this priority (kubelet, `IsCriticalPodBasedOnPriority`). */
export const criticalPriority = 2_000_000_000;
const nodeCriticalPriority = criticalPriority + 1000;

/** The values of the two PriorityClasses that are built into Kubernetes. */
const systemPriorities: ReadonlyMap<string, number> = new Map([
  ['system-node-critical', nodeCriticalPriority],
  ['system-cluster-critical', criticalPriority],
]);

/**
 * Reads a pod's priority. The API server fills in `spec.priority`, so a pod from a manifest has
 * only the name of its class. The result is then undefined unless that is a system class.
 */
export function podPriority({ spec }: Pod): number | undefined {
  return spec?.priority ?? systemPriorities.get(spec?.priorityClassName ?? '');
}

/**
 * Whether the pod has no controller, and declares that it is there for its node. The mount pods of
 * Mountpoint for S3 and JuiceFS end only after the pods that use them have left
 * (awslabs/mountpoint-s3-csi-driver#787).
 */
export function servesItsNode(pod: Pod): boolean {
  const isLikeDaemon = pod.metadata?.annotations?.[daemonSetPodAnnotation] === 'true';
  const isNodeCritical = (podPriority(pod) ?? 0) >= nodeCriticalPriority;
  return (isLikeDaemon || isNodeCritical) && controllerOf(pod) === undefined;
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

// The pods of a node

const noPods: readonly Pod[] = [];

/**
 * Returns a function that lists the pods of a node. They are sorted by namespace and name, so that
 * the order of `pods` changes no plan.
 */
export function indexPods(pods: readonly Pod[]): (node: string) => readonly Pod[] {
  const podsByNode = lazy(() => groupByNonEmptyKey(pods, ({ spec }) => spec?.nodeName));
  const sortedPodsOn = memoized((node: string) =>
    sortByNamespaceAndName(podsByNode().get(node) ?? []),
  );
  return (node) => (podsByNode().has(node) ? sortedPodsOn(node) : noPods);
}
