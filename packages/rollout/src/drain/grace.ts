import type { Pod } from '@gardener-inplace/api';

/** Start and time limit of a drain. */
export interface DrainTime {
  /** RFC 3339. */
  readonly since: string;
  readonly timeoutMilliseconds: number;
}

/** Kubernetes' own default. */
const usualGraceSeconds = 30;
export const usualGraceMilliseconds = 1000 * usualGraceSeconds;
/** A draining pool is reconciled every 15 s. This leaves time for two reconciles. */
const marginMilliseconds = 30_000;

/** A pod's grace period in milliseconds. For a terminating pod it is that of the deletion. */
export const graceOf = ({ metadata, spec }: Pod): number =>
  1000 *
  (metadata?.deletionGracePeriodSeconds ??
    spec?.terminationGracePeriodSeconds ??
    usualGraceSeconds);

/**
 * Whether a pod was already deleted with a grace period of 0. Only its finalizers keep it, so
 * deleting it again has no effect.
 */
export const isDeletedForGood = ({ metadata }: Pod): boolean =>
  metadata?.deletionTimestamp !== undefined && metadata.deletionGracePeriodSeconds === 0;

/** Whether a terminating pod's grace period is over. The period is capped at the drain timeout. */
export function hasHadItsTime(pod: Pod, now: string, time: DrainTime | undefined): boolean {
  const end = Date.parse(pod.metadata?.deletionTimestamp ?? '');
  if (time === undefined || Number.isNaN(end)) return true;
  const grace = graceOf(pod);
  return Date.parse(now) >= end - grace + Math.min(grace, time.timeoutMilliseconds);
}

/**
 * Whether a pod that was not evicted must be deleted now, so that its grace period ends before the
 * drain times out.
 */
export function isTimeToEnd(pod: Pod, now: string, time: DrainTime | undefined): boolean {
  if (time === undefined) return false;
  const { since, timeoutMilliseconds } = time;
  const ahead = Math.min(graceOf(pod) + marginMilliseconds, timeoutMilliseconds / 2);
  return Date.parse(now) >= Date.parse(since) + timeoutMilliseconds - ahead;
}

/**
 * Whether the drain timeout and one more grace period have passed. If the pod is still running
 * then, the caller is ignoring the plan's `end` list.
 */
export function isEndOverdue(pod: Pod, now: string, time: DrainTime | undefined): boolean {
  if (time === undefined) return true;
  const { since, timeoutMilliseconds } = time;
  return (
    Date.parse(now) >=
    Date.parse(since) + timeoutMilliseconds + Math.min(graceOf(pod), timeoutMilliseconds)
  );
}
