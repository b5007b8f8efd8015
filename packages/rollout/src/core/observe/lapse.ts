// A workload that is gone, or fails everywhere, can never show that a version works. So after a
// week its stop lapses: for later versions it is only a warning.
//
// A stop does not end just because the workload begins to fail on old nodes too. So an application
// that broke by itself can keep a pool stopped until a user acts, or until the stop has lapsed and
// a later version comes.
import type { Pod } from '@gardener-inplace/api';
import { day, parseTime } from '../../objects/time.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { faultsAwaitingCanary, type PastFault } from '../record/past-fault.js';
import type { StartContext } from '../types.js';
import { followFailedVersions, hasLaterVersion } from './later-versions.js';
import { hasProblem, holdsForHalf } from './pod-problems.js';
import { templateKey } from './workload-names.js';

/**
 * Long enough for a workload that was scaled to zero over a weekend, or runs once a week, to come
 * back.
 */
export const week = 7 * day;

/**
 * Returns from when the stop no longer blocks later versions, in milliseconds. That is `Infinity`
 * while the workload can still show that a version works.
 */
export function lapsesAt(workload: FailedWorkload): number {
  const goneSince = parseTime(workload.goneSince);
  return goneSince === undefined ? Infinity : goneSince + week;
}

/**
 * Whether the workload cannot show that a version works, because it has no pod or fails on old
 * nodes too.
 *
 * @param pods all its active pods
 */
export function cannotClearVersion(
  workload: FailedWorkload,
  pods: readonly Pod[],
  isOnOldNode: (pod: Pod) => boolean,
  time: number,
): boolean {
  if (pods.length === 0) return true;

  const oldPods = pods.filter(isOnOldNode);
  if (oldPods.length === 0) return false;

  // The release that has failed decides, as long as it has pods on old nodes.
  const podsOfRelease = oldPods.filter((pod) => templateKey(pod) === workload.witness);
  const compared = podsOfRelease.length > 0 ? podsOfRelease : oldPods;

  // Whatever problem caused the stop, the workload is down if none of these pods is Ready: some may
  // be standbys, but not all. Otherwise at least half of them must have that same problem.
  if (compared.every((pod) => hasProblem(pod, 'unready', time))) return true;
  return holdsForHalf(compared, (pod) => hasProblem(pod, workload.trouble, time));
}

/** Turns a stop into a warning. */
export function lapseStop(workload: FailedWorkload, now: string): FailedWorkload {
  return {
    ...workload,
    stands: undefined,
    unattendedSince: undefined,
    trials: undefined,
    notified: undefined,
    lapsedAt: workload.lapsedAt ?? now,
  };
}

/**
 * Brings a warning up to date. It becomes a stop again if a version on which the workload failed
 * comes back. If the workload itself returns, it is judged like any other.
 */
export function followWarning(
  context: StartContext,
  before: FailedWorkload,
  wasAffected: (node: string) => boolean,
): FailedWorkload {
  const warning = { ...before, accused: followFailedVersions(context, before, [], wasAffected) };
  if (hasLaterVersion(context, warning)) return warning;

  return { ...warning, stands: true, lapsedAt: undefined };
}

/** The warning lasts for a week, and until the later version has had its canary and its rollout. */
export function isWarningOver(
  { time, progress, nodes }: StartContext,
  workload: FailedWorkload,
  faults: readonly PastFault[],
): boolean {
  const lapsedAt = parseTime(workload.lapsedAt);
  if (lapsedAt === undefined || time < lapsedAt + week) return false;

  const isRolling = progress !== undefined || nodes.some(({ state }) => state !== 'done');
  if (isRolling) return false;

  return !faultsAwaitingCanary(faults).some(({ subject }) => subject === workload.name);
}
