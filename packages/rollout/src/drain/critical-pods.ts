// Which pods are critical, and which other pods they wait for. Critical pods leave a node last, as
// in the kubelet's graceful shutdown: other pods may need their storage or network to stop cleanly.
import type { Pod } from '@gardener-inplace/api';
import { minute, parseTime } from '../objects/time.js';
import { isDeletedWithoutGrace } from './grace.js';
import { staysBecause } from './pods.js';

/** Only the two system classes reach this priority (kubelet, `IsCriticalPodBasedOnPriority`). */
const criticalPriority = 2_000_000_000;

/** The values of the two PriorityClasses that are built into Kubernetes. */
const systemPriorities: ReadonlyMap<string, number> = new Map([
  ['system-node-critical', criticalPriority + 1000],
  ['system-cluster-critical', criticalPriority],
]);

/** How long after its grace period a pod that has stopped may take to unmount its volumes. */
const unmountMilliseconds = 2 * minute;

/** Whether the pod has the priority of `system-cluster-critical` or `system-node-critical`. */
export function isCritical(pod: Pod): boolean {
  return (podPriority(pod) ?? 0) >= criticalPriority;
}

/**
 * Reads a pod's priority. The API server fills in `spec.priority`, so a pod from a manifest has
 * only the name of its class. The result is then undefined unless that is a system class.
 */
export function podPriority({ spec }: Pod): number | undefined {
  return spec?.priority ?? systemPriorities.get(spec?.priorityClassName ?? '');
}

/** Whether critical pods have to wait for this pod. */
export function goesBeforeCritical(
  pod: Pod,
  now: string,
  cordonedSince: string | undefined,
): boolean {
  if (isCritical(pod) || isDeletedWithoutGrace(pod)) return false;

  const stayReason = staysBecause(pod, cordonedSince);
  if (stayReason === 'finished') return mayBeUnmounting(pod, now);
  return stayReason === undefined;
}

/**
 * Whether a finished pod may still be unmounting its volumes. An evicted pod gets a final phase as
 * soon as its containers stop, but the kubelet removes it only once its volumes are unmounted. A
 * pod that remains after that is kept only by finalizers, and needs nothing from the node.
 */
export function mayBeUnmounting({ metadata }: Pod, now: string): boolean {
  const graceEnd = parseTime(metadata?.deletionTimestamp);
  return graceEnd !== undefined && Date.parse(now) < graceEnd + unmountMilliseconds;
}
