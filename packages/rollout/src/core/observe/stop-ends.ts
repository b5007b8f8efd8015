// What ends an active stop. docs/control/health.md has the same list.
import type { Pod } from '@gardener-inplace/api';
import { isReady } from '../../objects/helpers.js';
import { minute, parseTime } from '../../objects/time.js';
import { type FailedWorkload, workloadNamespace } from '../record/failed-workload.js';
import type { StartContext } from '../types.js';
import { lapsesAt } from './lapse.js';
import { hasLaterVersion } from './later-versions.js';
import { crashedWithin, longestBackoff } from './pods.js';

/**
 * A container without a readiness probe is ready between two crashes, so a workload has to run for
 * this long.
 */
export const shortestRun = minute;

/**
 * The whole list. Nothing else that happens to the workload, its pods or its nodes shows that the
 * version works.
 *
 * @param pods those that can show that the workload runs on the version
 */
export function whyStopEnds(
  context: StartContext,
  workload: FailedWorkload,
  pods: readonly Pod[],
): 'runs' | 'allowed' | 'lapses' | undefined {
  if (runsOnVersion(context, workload, pods)) return 'runs';
  if (isAllowed(context, workload) || areNodesAccepted(context, workload)) return 'allowed';
  if (context.time >= lapsesAt(workload) && hasLaterVersion(context, workload)) return 'lapses';
  return undefined;
}

function runsOnVersion(
  { time }: StartContext,
  { wellSince }: FailedWorkload,
  pods: readonly Pod[],
): boolean {
  // One that runs out of memory is ready for minutes between two crashes.
  const hasRecovered = pods.some(
    (pod) => isReady(pod) && !crashedWithin(pod, longestBackoff, time),
  );
  return hasRecovered && time >= (parseTime(wellSince) ?? Infinity) + shortestRun;
}

export const isAccepted = ({ setAside }: Pick<StartContext, 'setAside'>, name: string): boolean =>
  setAside?.get(name)?.as === 'accepted';

/** Whether a user has accepted the workload's failure, or the policy lets it fail. */
export function isAllowed(context: StartContext, workload: FailedWorkload): boolean {
  const { rules } = context;
  const mayChange = rules.mayChange(workload.name) || rules.mayChange(workload.lastingName);
  return (
    isAccepted(context, workload.name) ||
    mayChange ||
    !rules.countsWorkloadsIn(workloadNamespace(workload))
  );
}

const areNodesAccepted = (context: StartContext, { nodes }: FailedWorkload): boolean =>
  nodes.length > 0 && nodes.every((name) => isAccepted(context, name));
