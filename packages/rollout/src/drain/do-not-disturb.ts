// Reads the annotations by which a pod asks not to be evicted: ours, Karpenter's and the cluster
// autoscaler's.
import { durationMilliseconds, type Pod } from '@gardener-inplace/api';

/**
 * Pod annotation, set by you. `true` makes the pod's node wait before its drain: until a job has
 * ended, or an hour for a service. The policy's `podHoldTimeout` sets another limit.
 */
const doNotDisturbAnnotation = 'inplace.gardener.cloud/do-not-disturb';

/**
 * Pod annotation, set by you. `true`, or a duration from the pod's start, works like
 * `do-not-disturb`. In a Shoot's automatic pool, it counts only with a `podHoldTimeout`.
 */
const karpenterAnnotation = 'karpenter.sh/do-not-disrupt';

/**
 * Pod annotation, set by you. With `true`, no node waits for the pod. `false` works like
 * `karpenter.sh/do-not-disrupt`.
 */
export const safeToEvictAnnotation = 'cluster-autoscaler.kubernetes.io/safe-to-evict';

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

/** Whether the pod's owner accepts its eviction, whatever else the pod says. */
export function isSafeToEvict({ metadata }: Pod): boolean {
  return metadata?.annotations?.[safeToEvictAnnotation] === 'true';
}

/** Whether the pod has our `do-not-disturb` annotation. Those of the autoscalers do not count. */
export function hasOurDoNotDisturbAnnotation({ metadata }: Pod): boolean {
  return metadata?.annotations?.[doNotDisturbAnnotation] === 'true';
}
