import type { Pod, Toleration } from '@gardener-inplace/api';
import { podName } from '../objects/helpers.js';

export const mirrorAnnotation = 'kubernetes.io/config.mirror';
/** Agreed between the descheduler and those who move a workload in their own time, for example KubeVirt a virtual machine. */
export const evictionInProgress = 'descheduler.alpha.kubernetes.io/eviction-in-progress';
const cordonTaint = 'node.kubernetes.io/unschedulable';

/** Why a pod does not have to leave its node before the update. `returned`: it tolerates the cordon and was made after it. */
export type StayReason = 'mirror' | 'daemon-set' | 'finished' | 'returned';

/**
 * Why a pod does not have to leave before the node is updated; undefined if it must.
 *
 * @param cordonedSince RFC 3339; with it pods that came back although the node is cordoned stay.
 */
export function staysBecause(pod: Pod, cordonedSince?: string): StayReason | undefined {
  if (pod.metadata?.annotations?.[mirrorAnnotation] !== undefined) return 'mirror';
  if (pod.metadata?.ownerReferences?.some(({ kind, controller }) => kind === 'DaemonSet' && controller === true)) return 'daemon-set';
  if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return 'finished';
  return cordonedSince !== undefined && hasReturned(pod, cordonedSince) ? 'returned' : undefined;
}

/** The server states whole seconds, by its own clock. */
export const clocksDifferByMilliseconds = 5000;

/** Evicted again it would only come back again, as often as it is asked. */
const hasReturned = ({ metadata, spec }: Pod, cordonedSince: string): boolean =>
  Date.parse(metadata?.creationTimestamp ?? '') > Date.parse(cordonedSince) - clocksDifferByMilliseconds &&
  spec?.tolerations?.some(toleratesCordon) === true;

export const toleratesCordon = ({ key = '', operator = 'Equal', value = '', effect = '' }: Toleration): boolean =>
  (effect === '' || effect === 'NoSchedule') &&
  (operator === 'Exists' ? key === '' || key === cordonTaint : key === cordonTaint && value === '');

/**
 * The pods that must leave a node before it may be updated, highest priority first, then by namespace and name. Pods that are already
 * terminating are among them: the node is not empty until they are gone.
 *
 * @param cordonedSince RFC 3339; with it pods that came back although the node is cordoned are left out.
 * @source machine-controller-manager, drain.go
 */
export function podsToDrain(pods: readonly Pod[], cordonedSince?: string): readonly Pod[] {
  return pods

    .filter((pod) => staysBecause(pod, cordonedSince) === undefined)
    .sort(byPriority);
}

/**
 * Whether the pod's own controller has begun to move it away. An eviction that is refused meanwhile is no failure, and another one may
 * begin a second move.
 */
export const isMoving = ({ metadata }: Pod): boolean => metadata?.annotations?.[evictionInProgress] !== undefined;

const byPriority = (a: Pod, b: Pod): number => {
  const difference = (b.spec?.priority ?? 0) - (a.spec?.priority ?? 0);
  if (difference !== 0) return difference;
  return podName(a) < podName(b) ? -1 : 1;
};

const ownAnnotation = 'inplace.gardener.cloud/do-not-disturb';

const annotations = [
  [ownAnnotation, 'true'],
  ['cluster-autoscaler.kubernetes.io/safe-to-evict', 'false'],
  ['karpenter.sh/do-not-disrupt', 'true'],
] as const;

/** The annotation by which a pod asks not to be evicted, as `key=value`. */
export const doNotDisturbMark = ({ metadata }: Pod): string | undefined =>
  annotations.find(([key, value]) => metadata?.annotations?.[key] === value)?.join('=');

export const hasOwnMark = ({ metadata }: Pod): boolean => metadata?.annotations?.[ownAnnotation] === 'true';
