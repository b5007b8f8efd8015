// Which pods leave a node last, and which other pods they wait for. Critical pods follow the
// ordinary ones, as in the kubelet's graceful shutdown: other pods may need their storage or
// network to stop cleanly. The pods that only serve the node follow all others.
import type { Pod } from '@gardener-inplace/api';
import { minute, parseTime } from '../objects/time.js';
import { isDeletedWithoutGrace } from './grace.js';
import { criticalPriority, podPriority, servesItsNode, staysBecause } from './pods.js';

/** How long after its grace period a pod that has stopped may take to unmount its volumes. */
const unmountMilliseconds = 2 * minute;

/** Whether the pod has a system priority, or only serves its node. */
export function isCritical(pod: Pod): boolean {
  return (podPriority(pod) ?? 0) >= criticalPriority || servesItsNode(pod);
}

/** Whether critical pods have to wait for this pod. */
export function goesBeforeCritical(
  pod: Pod,
  now: string,
  cordonedSince: string | undefined,
): boolean {
  return !isCritical(pod) && mayUseMounts(pod, now, cordonedSince);
}

/** Whether the pods that only serve the node have to wait for this pod. */
export function mayUseMounts(pod: Pod, now: string, cordonedSince: string | undefined): boolean {
  if (servesItsNode(pod) || isDeletedWithoutGrace(pod)) return false;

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
