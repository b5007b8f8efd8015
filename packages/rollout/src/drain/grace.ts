// How the grace period of a pod fits into the timeout of a drain.
import type { Pod } from '@gardener-inplace/api';
import { parseTime } from '../objects/time.js';

/** The start and the timeout of a drain. */
export interface DrainTime {
  /** When the drain began, RFC 3339. */
  readonly since: string;
  readonly timeoutMilliseconds: number;
}

/** The default of `terminationGracePeriodSeconds` in Kubernetes. */
const defaultGraceSeconds = 30;
export const defaultGraceMilliseconds = 1000 * defaultGraceSeconds;

/**
 * How much earlier a pod is deleted than its grace period requires. A draining pool is reconciled
 * every 15 seconds, so this leaves time for two reconciles.
 */
const deletionMarginMilliseconds = 30_000;

/**
 * Reads a pod's grace period, in milliseconds. The request that deletes a pod can override the
 * period in its spec, so for a terminating pod the period of the deletion counts.
 */
export function graceMillisecondsOf({ metadata, spec }: Pod): number {
  const seconds = metadata?.deletionGracePeriodSeconds ?? spec?.terminationGracePeriodSeconds;
  return 1000 * (seconds ?? defaultGraceSeconds);
}

/**
 * Whether a pod was already deleted with a grace period of 0. Only its finalizers keep it, so
 * deleting it again has no effect.
 */
export function isDeletedWithoutGrace({ metadata }: Pod): boolean {
  return metadata?.deletionTimestamp !== undefined && metadata.deletionGracePeriodSeconds === 0;
}

/** Whether a terminating pod has had its grace period, or as much of it as a drain allows. */
export function isGracePeriodOver(pod: Pod, now: string, time: DrainTime): boolean {
  // Kubernetes sets `deletionTimestamp` to the end of the grace period, not to its start.
  const graceEnd = parseTime(pod.metadata?.deletionTimestamp);
  if (graceEnd === undefined) return true;

  const deletedAt = graceEnd - graceMillisecondsOf(pod);
  return Date.parse(now) >= deletedAt + allowedGraceMilliseconds(pod, time);
}

/**
 * Whether a running pod must be deleted now, so that its grace period ends before the drain times
 * out. However long that period is, the first half of the timeout is left for evictions.
 */
export function isGracefulDeletionDue(pod: Pod, now: string, time: DrainTime): boolean {
  const neededMilliseconds = graceMillisecondsOf(pod) + deletionMarginMilliseconds;
  const leadMilliseconds = Math.min(neededMilliseconds, time.timeoutMilliseconds / 2);
  return Date.parse(now) >= deadlineOf(time) - leadMilliseconds;
}

/**
 * Whether the drain timeout and one more grace period have passed. If the pod is still running
 * then, the caller is ignoring the plan's list `end`, which has the pods to delete gracefully.
 */
export function isGracefulDeletionOverdue(pod: Pod, now: string, time: DrainTime): boolean {
  return Date.parse(now) >= deadlineOf(time) + allowedGraceMilliseconds(pod, time);
}

/** When the drain times out, in milliseconds since 1970. */
function deadlineOf({ since, timeoutMilliseconds }: DrainTime): number {
  return Date.parse(since) + timeoutMilliseconds;
}

/** The pod's grace period, capped at the drain timeout. */
function allowedGraceMilliseconds(pod: Pod, { timeoutMilliseconds }: DrainTime): number {
  return Math.min(graceMillisecondsOf(pod), timeoutMilliseconds);
}
