import type { Pod } from '@gardener-inplace/api';
import { minute } from '../objects/time.js';
import { isDeletedForGood } from './grace.js';
import { staysBecause } from './pods.js';

// Critical pods leave a node last, as in the kubelet's graceful shutdown: the others may need their
// storage or network to stop cleanly.

/** Only the two system classes reach this priority (kubelet, `IsCriticalPodBasedOnPriority`). */
const criticalPriority = 2_000_000_000;

const systemPriorities: ReadonlyMap<string | undefined, number> = new Map([
  ['system-node-critical', criticalPriority + 1000],
  ['system-cluster-critical', criticalPriority],
]);

/** The API server fills in the priority, so a pod from a manifest has only its class. */
export const podPriority = ({ spec }: Pod): number | undefined =>
  spec?.priority ?? systemPriorities.get(spec?.priorityClassName);

export const isCritical = (pod: Pod): boolean => (podPriority(pod) ?? 0) >= criticalPriority;

/** How long after its grace period a pod that has stopped may take to unmount its volumes. */
const unmountMilliseconds = 2 * minute;

/**
 * Whether critical pods have to wait for this pod. An evicted pod gets a final phase when its
 * containers stop, and the kubelet removes it once its volumes are unmounted. After that only
 * finalizers keep it, and it needs nothing from the node.
 */
export function goesBeforeCritical(
  pod: Pod,
  now: string,
  cordonedSince: string | undefined,
): boolean {
  if (isCritical(pod) || isDeletedForGood(pod)) return false;
  const stays = staysBecause(pod, cordonedSince);
  const isUnmounting =
    stays === 'finished' &&
    Date.parse(now) < Date.parse(pod.metadata?.deletionTimestamp ?? '') + unmountMilliseconds;
  return stays === undefined || isUnmounting;
}
