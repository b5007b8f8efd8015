// Reports the stop of a version, which lasts while a workload that has failed on updated nodes
// blocks it. Only a fix may start then (see `fixes.ts`). If no fix is under way for ten minutes,
// the stop needs manual action, and `stop-alerts.ts` raises an alert.
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { formatTime, minute, parseTime, timestamp } from '../../objects/time.js';
import type { Observation } from '../observation.js';
import { lapsesAt } from '../observe/lapse.js';
import { hasLaterVersion } from '../observe/later-versions.js';
import { showsFailure } from '../observe/pod-problems.js';
import { isCrashLooping } from '../observe/pods.js';
import { shortestRun } from '../observe/stop-ends.js';
import type { Finding } from '../observe/workload-health.js';
import { isPodOf, workloadTitle } from '../observe/workload-names.js';
import type { GateWarning } from '../outcome.js';
import { type FailedWorkload, hasLapsed } from '../record/failed-workload.js';
import { otherHostAllowedAt } from './fixes.js';
import { hasFindings, listRemedies } from './stop-remedies.js';

/** Returns the blocker of a stop, for as long as a workload blocks the version. */
export function versionStop(observation: Observation): Blocker | undefined {
  const { stops } = observation;
  const workload = findStopWithFindings(observation, stops) ?? stops[0];
  return workload === undefined ? undefined : describeStop(observation, workload);
}

/** Of several stops, one whose pods have a problem right now tells the user the most. */
export function findStopWithFindings(
  observation: Observation,
  stops: readonly FailedWorkload[],
): FailedWorkload | undefined {
  return stops.find((workload) => hasFindings(observation, workload));
}

/** Says what was seen. It does not say whether the version or the application is at fault. */
export function describeStop(observation: Observation, workload: FailedWorkload): Blocker {
  const failures = observation.findings.filter(
    (finding) => isPodOf(workload, finding.pod) && showsFailure(finding),
  );
  const [failure] = failures;
  const cause = failure?.cause ?? describePastFailure(workload);

  const node = failure?.node.name ?? workload.nodes[0];
  const isCanary = observation.progress.canaries.includes(node ?? '');
  const role = isCanary ? 'canary' : 'updated node';
  const place = node === undefined ? 'an updated node' : `${role} ${node}`;

  const remedies = listRemedies(observation, workload, failures);
  const acceptAdvice = advice({
    type: 'accept',
    ...(node !== undefined && { node }),
    workload: workload.name,
    intro: remedies.phrases.join('; '),
  });
  const code = isCanary ? 'CANARY_UNHEALTHY' : 'PODS_NOT_STARTING';
  const facts = {
    kind: workload.kind,
    state: classifyFailure(failure),
    isBeingRetried: remedies.beginsWithWait,
  };
  return blocked(code, `on ${place}, ${cause}`, { ...acceptAdvice, about: { workload: facts } });
}

function classifyFailure(failure: Finding | undefined): 'crashing' | 'failing' | 'failedEarlier' {
  if (failure?.pod === undefined) return 'failedEarlier';
  return isCrashLooping(failure.pod) ? 'crashing' : 'failing';
}

function describePastFailure(workload: FailedWorkload): string {
  const { seen: description, seenAt, wellSince } = workload;
  const sinceThen =
    wellSince === undefined
      ? 'has not run on an updated node since'
      : 'has only just begun to run on an updated node';
  return `${workloadTitle(workload)} failed at ${formatTime(seenAt)} (${description}), and ${sinceThen}`;
}

/**
 * Waits for a workload that has only just recovered, and whose failure did not last until it became
 * a stop. It has to keep running for a while, because a container without a readiness probe is
 * ready between two crashes.
 */
export function stabilizingWorkload(observation: Observation): Blocker | undefined {
  for (const workload of observation.failedWorkloads) {
    const healthySince = parseTime(workload.wellSince);
    const isStop = workload.stands === true;
    if (isStop || healthySince === undefined) continue;

    const stableAt = healthySince + shortestRun;
    if (observation.context.time >= stableAt) continue;

    const until = timestamp(stableAt);
    const cause = `on updated node ${workload.nodes[0]}, ${workloadTitle(workload)} has only just stopped failing`;
    const help = `the rollout goes on at ${formatTime(until)} if that lasts`;
    const about = { nodes: workload.nodes.slice(0, 1) };
    return blocked('PODS_NOT_STARTING', cause, { help, until, about });
  }
  return undefined;
}

/** Returns a warning for each stop that has lapsed. */
export function lapseWarnings({ failedWorkloads, stops }: Observation): readonly GateWarning[] {
  // The warning says that later versions go on, which is not true while another stop is active.
  if (stops.length > 0) return [];

  return failedWorkloads.filter(hasLapsed).map(describeLapse);
}

function describeLapse(workload: FailedWorkload): GateWarning {
  const { seen: description, seenAt, goneSince, nodes } = workload;
  return {
    code: 'WORKLOAD_GONE',
    // Only a stop that has a `goneSince` can lapse.
    detail:
      `${workloadTitle(workload)} failed on an earlier version at ${formatTime(seenAt)} (${description}), ` +
      `and had no pod, or failed on old nodes too, for seven days from ${formatTime(goneSince!)}`,
    help: 'later versions go on, and begin with a canary; if you deploy or repair it, check that it runs',
    nodes,
  };
}

const alertDelayMilliseconds = 10 * minute;

/** Returns when a stop raises an alert, in milliseconds, or undefined while a fix is under way. */
export function alertDueAt(workload: FailedWorkload): number | undefined {
  const unattendedSince = parseTime(workload.unattendedSince);
  return unattendedSince === undefined ? undefined : unattendedSince + alertDelayMilliseconds;
}

/**
 * How often to plan while a workload is failing or has just recovered. The time for which it has
 * failed is added up at each plan.
 */
const pollMilliseconds = 15_000;

/**
 * Lists the future times at which a stop may begin, end or raise an alert even if no object
 * changes, in milliseconds.
 */
export function stopChangeTimes(observation: Observation): readonly number[] {
  const { findings, failedWorkloads, stops, context } = observation;
  const timedWorkloads = failedWorkloads.filter(
    ({ failingSince, wellSince }) => failingSince !== undefined || wellSince !== undefined,
  );
  const times = [
    ...findings.map(({ failsAt }) => failsAt),
    ...stops.map(alertDueAt),
    ...stops.filter((stop) => hasLaterVersion(context, stop)).map(lapsesAt),
    otherHostAllowedAt(observation),
    ...timedWorkloads.map(() => context.time + pollMilliseconds),
  ];
  // `lapsesAt` returns infinity for a stop that is not going to lapse.
  return times
    .filter((time) => time !== undefined)
    .filter((time) => time > context.time && time < Infinity);
}
