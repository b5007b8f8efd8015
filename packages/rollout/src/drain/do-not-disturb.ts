// Reads the annotations by which a pod asks not to be evicted: ours, Karpenter's and the cluster
// autoscaler's.
import { durationMilliseconds, type Pod } from '@gardener-inplace/api';

/**
 * Pod annotation, set by you. `true` makes the pod's node wait until the pod has ended, or for an
 * hour if it belongs to a ReplicaSet, StatefulSet or ReplicationController. The policy's
 * `podHoldTimeout` sets another limit.
 */
const doNotDisturbAnnotation = 'inplace.gardener.cloud/do-not-disturb';

/**
 * Pod annotation, set by you. `true`, or a duration from the pod's start, works like
 * `do-not-disturb`, but the hour applies to any pod with a controller and `restartPolicy: Always`.
 * In a Shoot's automatic pool, it counts only with a `podHoldTimeout`.
 */
const karpenterAnnotation = 'karpenter.sh/do-not-disrupt';

/**
 * Pod annotation, set by you. With `true`, no node waits for the pod. `false` works like
 * `karpenter.sh/do-not-disrupt`, and so does `on-completion`, but without the limit of an hour.
 */
export const safeToEvictAnnotation = 'cluster-autoscaler.kubernetes.io/safe-to-evict';

/** The keys of all these annotations. */
export const doNotDisturbKeys = [
  doNotDisturbAnnotation,
  karpenterAnnotation,
  safeToEvictAnnotation,
];

/** An annotation by which a pod asks not to be evicted. */
export interface DoNotDisturbAnnotation {
  readonly key: string;
  readonly value: string;
  /** When the annotation expires, in milliseconds since 1970. `Infinity` if it has no known end. */
  readonly end: number;
}

export const ourAnnotation = { key: doNotDisturbAnnotation, value: 'true', end: Infinity };
export const onCompletion = { key: safeToEvictAnnotation, value: 'on-completion', end: Infinity };

/** The annotations that never expire. Those that ask for more come first, and win. */
const permanentAnnotations: readonly DoNotDisturbAnnotation[] = [
  onCompletion,
  ourAnnotation,
  { key: safeToEvictAnnotation, value: 'false', end: Infinity },
  { key: karpenterAnnotation, value: 'true', end: Infinity },
];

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
  if (permanent !== undefined) return permanent;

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

/** Whether the pod's owner accepts its eviction, whatever else the pod says. */
export function isSafeToEvict({ metadata }: Pod): boolean {
  return metadata?.annotations?.[safeToEvictAnnotation] === 'true';
}

/** Whether the pod has our `do-not-disturb` annotation. Those of the autoscalers do not count. */
export function hasOurDoNotDisturbAnnotation({ metadata }: Pod): boolean {
  return metadata?.annotations?.[doNotDisturbAnnotation] === 'true';
}

/** Returns a copy of the pod that has our annotation. */
export function withOurAnnotation(pod: Pod): Pod {
  const annotations = { ...pod.metadata?.annotations, [ourAnnotation.key]: ourAnnotation.value };
  return { ...pod, metadata: { ...pod.metadata, annotations } };
}
