import type { Pod } from '@gardener-inplace/api';

/** Start and time limit of a drain. */
export interface DrainTime {
  /** RFC 3339. */
  readonly since: string;
  readonly timeoutMilliseconds: number;
}

/** Kubernetes' own default. */
const usualGraceSeconds = 30;
/** A pool is looked at every 15 s; two looks must fit. */
const marginMilliseconds = 30_000;

/** The grace period of a pod: of its deletion where that has begun, else its own. Milliseconds. */
export const graceOf = ({ metadata, spec }: Pod): number =>
  1000 * (metadata?.deletionGracePeriodSeconds ?? spec?.terminationGracePeriodSeconds ?? usualGraceSeconds);

/** Whether a pod was deleted without grace already: another deletion changes nothing, only its finalizers keep it. */
export const isDeletedForGood = ({ metadata }: Pod): boolean =>
  metadata?.deletionTimestamp !== undefined && metadata.deletionGracePeriodSeconds === 0;

/** Whether a pod that terminates has had its grace period, which counts up to the length of the drain. */
export function hasHadItsTime(pod: Pod, now: string, time: DrainTime | undefined): boolean {
  const end = Date.parse(pod.metadata?.deletionTimestamp ?? '');
  if (time === undefined || Number.isNaN(end)) return true;
  const grace = graceOf(pod);
  return Date.parse(now) >= end - grace + Math.min(grace, time.timeoutMilliseconds);
}

/** Whether a pod that would not leave has to be deleted now, so that its grace period is over before the drain is. */
export function isTimeToEnd(pod: Pod, now: string, time: DrainTime | undefined): boolean {
  if (time === undefined) return false;
  const { since, timeoutMilliseconds } = time;
  const ahead = Math.min(graceOf(pod) + marginMilliseconds, timeoutMilliseconds / 2);
  return Date.parse(now) >= Date.parse(since) + timeoutMilliseconds - ahead;
}

/** Whether a pod stands untouched although the drain and another grace period are over: nobody deletes what the plan says to end. */
export function isEndOverdue(pod: Pod, now: string, time: DrainTime | undefined): boolean {
  if (time === undefined) return true;
  const { since, timeoutMilliseconds } = time;
  return Date.parse(now) >= Date.parse(since) + timeoutMilliseconds + Math.min(graceOf(pod), timeoutMilliseconds);
}
