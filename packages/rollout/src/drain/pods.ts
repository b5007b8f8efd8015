import { durationMilliseconds, type Pod, type Taint, type Toleration } from '@gardener-inplace/api';
import { podName } from '../objects/helpers.js';

export const mirrorAnnotation = 'kubernetes.io/config.mirror';
/**
 * Pod annotation, set by the pod's own controller. The pod is being moved, as when KubeVirt
 * migrates a virtual machine.
 */
export const evictionInProgress = 'descheduler.alpha.kubernetes.io/eviction-in-progress';
export const cordonTaint: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

/**
 * Why a pod may stay on its node during the update. `returned`: it tolerates the cordon and was
 * created after it.
 */
export type StayReason = 'mirror' | 'daemon-set' | 'finished' | 'returned';

/**
 * Why a pod may stay on its node during the update. Undefined if it must leave.
 *
 * @param cordonedSince RFC 3339. If given, pods that tolerate the cordon and were created after it
 *   may stay.
 */
export function staysBecause(pod: Pod, cordonedSince?: string): StayReason | undefined {
  if (pod.metadata?.annotations?.[mirrorAnnotation] !== undefined) return 'mirror';
  if (
    pod.metadata?.ownerReferences?.some(
      ({ kind, controller }) => kind === 'DaemonSet' && controller === true,
    )
  ) {
    return 'daemon-set';
  }
  if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return 'finished';
  return cordonedSince !== undefined && hasReturnedDespiteCordon(pod, cordonedSince)
    ? 'returned'
    : undefined;
}

/** Allows for clock skew, and for the API server's timestamps being whole seconds. */
export const clocksDifferByMilliseconds = 5000;

/** Such a pod would come back after every eviction. */
const hasReturnedDespiteCordon = (pod: Pod, cordonedSince: string): boolean =>
  Date.parse(pod.metadata?.creationTimestamp ?? '') >
    Date.parse(cordonedSince) - clocksDifferByMilliseconds && toleratesCordon(pod);

export const toleratesCordon = ({ spec }: Pod): boolean =>
  spec?.tolerations?.some((each) => tolerates(each, cordonTaint)) === true;

export const tolerates = (
  { key = '', operator, value = '', effect = '' }: Toleration,
  taint: Taint,
): boolean =>
  (effect === '' || effect === taint.effect) &&
  (operator === 'Exists'
    ? key === '' || key === taint.key
    : key === taint.key && value === (taint.value ?? ''));

/**
 * The pods that must leave a node before its update, highest priority first, then by namespace and
 * name. Includes terminating pods: the node is not empty until they are gone.
 *
 * @param cordonedSince RFC 3339. If given, pods that tolerate the cordon and were created after it
 *   are left out.
 * @source machine-controller-manager, drain.go
 */
export function podsToDrain(pods: readonly Pod[], cordonedSince?: string): readonly Pod[] {
  return pods.filter((pod) => staysBecause(pod, cordonedSince) === undefined).sort(byPriority);
}

const byPriority = (a: Pod, b: Pod): number => {
  const difference = (b.spec?.priority ?? 0) - (a.spec?.priority ?? 0);
  if (difference !== 0) return difference;
  return podName(a) < podName(b) ? -1 : 1;
};

/**
 * Whether the pod's own controller has started to move it. A refused eviction is expected
 * meanwhile, and another eviction might start a second move.
 */
export const isMoving = ({ metadata }: Pod): boolean =>
  metadata?.annotations?.[evictionInProgress] !== undefined;

/**
 * Pod annotation, set by you. `true` delays the drain of the pod's node, for at most the policy's
 * `podHoldTimeout`.
 */
const doNotDisturbAnnotation = 'inplace.gardener.cloud/do-not-disturb';

/**
 * Pod annotation, set by you. `true`, or a duration from the pod's start, works like
 * `do-not-disturb`. The policy's `podHoldTimeout` says in which pools.
 */
const karpenterMark = 'karpenter.sh/do-not-disrupt';

/**
 * Pod annotation, set by you. `false` works like `do-not-disturb`. The policy's `podHoldTimeout`
 * says in which pools.
 */
const safeToEvictAnnotation = 'cluster-autoscaler.kubernetes.io/safe-to-evict';

const doNotDisturbAnnotations = [
  [doNotDisturbAnnotation, 'true'],
  [safeToEvictAnnotation, 'false'],
  [karpenterMark, 'true'],
] as const;

/** The annotation by which a pod asks not to be evicted. */
export interface DoNotDisturbMark {
  readonly key: string;
  readonly value: string;
  /** Milliseconds since the epoch, or `Infinity`. */
  readonly end: number;
}

/**
 * The pod's mark, unless it has ended at `time`. Karpenter's may be a duration, which begins when
 * the pod starts (karpenter, `IsDoNotDisruptActive`).
 */
export function doNotDisturbMark(
  { metadata, status }: Pod,
  time = -Infinity,
): DoNotDisturbMark | undefined {
  const annotations = metadata?.annotations;
  const permanent = doNotDisturbAnnotations.find(([key, value]) => annotations?.[key] === value);
  if (permanent !== undefined) return { key: permanent[0], value: permanent[1], end: Infinity };
  const value = annotations?.[karpenterMark];
  if (value === undefined) return undefined;
  const duration = durationMilliseconds(value);
  if (!duration.ok || duration.value <= 0) return undefined;
  const end = Date.parse(status?.startTime ?? '') + duration.value || Infinity;
  return time < end ? { key: karpenterMark, value, end } : undefined;
}

export const hasOwnMark = ({ metadata }: Pod): boolean =>
  metadata?.annotations?.[doNotDisturbAnnotation] === 'true';
