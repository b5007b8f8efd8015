// Decides whether a stop ends: the workload runs on an updated node again, a user allows its
// failure, or the stop lapses.
import type { Pod } from '@gardener-inplace/api';
import { minute, parseTime } from '../../objects/time.js';
import { type FailedWorkload, workloadNamespace } from '../record/failed-workload.js';
import { isAccepted } from '../record/set-aside.js';
import type { StartContext } from '../types.js';
import { lapsesAt } from './lapse.js';
import { hasLaterVersion } from './later-versions.js';
import { isSteadilyReady } from './pods.js';

/**
 * How long a workload has to run before its stop ends. A container without a readiness probe is
 * Ready between two crashes.
 */
export const shortestRun = minute;

/**
 * Returns why a stop ends, or undefined if it stays. Nothing else that happens to the workload, its
 * pods or its nodes shows that the version works.
 *
 * @param podsOnVersion the pods that can show that the workload runs on the version
 */
export function whyStopEnds(
  context: StartContext,
  workload: FailedWorkload,
  podsOnVersion: readonly Pod[],
): 'runs' | 'allowed' | 'lapses' | undefined {
  if (runsOnVersion(context, workload, podsOnVersion)) return 'runs';
  if (isFailureAllowed(context, workload) || areAllNodesAccepted(context, workload)) {
    return 'allowed';
  }
  if (context.time >= lapsesAt(workload) && hasLaterVersion(context, workload)) return 'lapses';
  return undefined;
}

function runsOnVersion(
  { time }: StartContext,
  workload: FailedWorkload,
  podsOnVersion: readonly Pod[],
): boolean {
  const healthySince = parseTime(workload.wellSince);
  if (healthySince === undefined || time < healthySince + shortestRun) return false;

  return podsOnVersion.some((pod) => isSteadilyReady(pod, time));
}

/** Whether a user has accepted the workload's failure, or the policy lets it fail. */
export function isFailureAllowed(context: StartContext, workload: FailedWorkload): boolean {
  const { rules } = context;
  if (isAccepted(context, workload.name)) return true;
  if (rules.mayChange(workload.name) || rules.mayChange(workload.lastingName)) return true;
  return !rules.countsWorkloadsIn(workloadNamespace(workload));
}

function areAllNodesAccepted(context: StartContext, { nodes }: FailedWorkload): boolean {
  return nodes.length > 0 && nodes.every((name) => isAccepted(context, name));
}
