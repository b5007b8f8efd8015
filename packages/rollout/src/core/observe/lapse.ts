// A workload that is gone, or fails everywhere, can never show that a version works. So after a
// week its stop lapses: for later versions it is only a warning.
import type { Pod } from '@gardener-inplace/api';
import { countWhere } from '../../objects/helpers.js';
import { day, parseTime } from '../../objects/time.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { type PastFault, faultsAwaitingCanary } from '../record/past-fault.js';
import type { StartContext } from '../types.js';
import { hasProblem } from './pods.js';
import { templateKey } from './workload-health.js';

/**
 * Long enough for a workload that was scaled to zero over a weekend, or runs once a week, to come
 * back.
 */
export const week = 7 * day;

/** From when the stop no longer blocks later versions, in milliseconds. */
export const lapsesAt = ({ goneSince }: FailedWorkload): number =>
  (parseTime(goneSince) ?? Infinity) + week;

/**
 * Whether the workload has no pod, or half of its pods on old nodes fail. The release that has
 * failed counts, as long as it is there.
 */
export function cannotClearVersion(
  { witness, trouble }: FailedWorkload,
  pods: readonly Pod[],
  isOld: (pod: Pod) => boolean,
  time: number,
): boolean {
  const old = pods.filter(isOld);
  const ofRelease = old.filter((pod) => templateKey(pod) === witness);
  const compared = ofRelease.length > 0 ? ofRelease : old;
  if (compared.length === 0) return pods.length === 0;
  // Some pods that are not ready may be standbys, but not all.
  const isNoneReady = compared.every((pod) => hasProblem(pod, 'unready', time));
  return (
    isNoneReady ||
    2 * countWhere(compared, (pod) => hasProblem(pod, trouble, time)) >= compared.length
  );
}

/** Turns a stop into a warning. */
export const lapsed = (workload: FailedWorkload, now: string): FailedWorkload => ({
  ...workload,
  stands: undefined,
  unattendedSince: undefined,
  trials: undefined,
  notified: undefined,
  lapsedAt: workload.lapsedAt ?? now,
});

/** The warning lasts for a week, and until the later version has had its canary and its rollout. */
export function isWarningOver(
  { time, progress, nodes }: StartContext,
  workload: FailedWorkload,
  faults: readonly PastFault[],
): boolean {
  if (time < (parseTime(workload.lapsedAt) ?? Infinity) + week || progress !== undefined) {
    return false;
  }
  return (
    nodes.every(({ state }) => state === 'done') &&
    !faultsAwaitingCanary(faults).some(({ subject }) => subject === workload.name)
  );
}
