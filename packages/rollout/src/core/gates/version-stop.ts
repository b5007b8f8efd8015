// Reports the stop of a version, which lasts while a workload that has failed on updated nodes
// blocks it. Only a fix may start then (see `fixes.ts`). If no fix is under way for ten minutes,
// the stop needs manual action, and an alert is raised.
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { own } from '../../objects/helpers.js';
import { minute, parseTime, shownTime, timestamp } from '../../objects/time.js';
import { actionsAt, timeoutOfAction } from '../../policy/actions.js';
import type { Observation } from '../observation.js';
import { showsFailure } from '../observe/failed-workloads.js';
import { lapsesAt } from '../observe/lapse.js';
import { hasLaterVersion } from '../observe/later-versions.js';
import { shortestRun } from '../observe/stop-ends.js';
import { isPodOf, workloadTitle } from '../observe/workload-names.js';
import type { BlockerOfPolicy, WindowWarning } from '../outcome.js';
import type { Call } from '../record/calls.js';
import { type FailedWorkload, hasLapsed } from '../record/failed-workload.js';
import { otherHostAllowedAt } from './fixes.js';
import { hasFindings, listRemedies } from './stop-remedies.js';

/** The gate that holds while a workload blocks the version. */
export function versionStop(observation: Observation): BlockerOfPolicy | undefined {
  const { stops } = observation;
  const workload = findStopWithFindings(observation, stops) ?? stops[0];
  return workload === undefined ? undefined : describeStop(observation, workload);
}

/** Of several stops, one whose pods have a problem right now tells the user the most. */
function findStopWithFindings(
  observation: Observation,
  stops: readonly FailedWorkload[],
): FailedWorkload | undefined {
  return stops.find((workload) => hasFindings(observation, workload));
}

/** Says what was seen. It does not say whether the version or the application is at fault. */
function describeStop(observation: Observation, workload: FailedWorkload): BlockerOfPolicy {
  const failures = observation.findings.filter(
    (finding) => isPodOf(workload, finding.pod) && showsFailure(finding),
  );
  const [failure] = failures;
  const cause = failure?.cause ?? describePastFailure(workload);

  const node = failure?.node.name ?? workload.nodes[0];
  const isCanary = observation.progress.canaries.includes(node ?? '');
  const role = isCanary ? 'canary' : 'updated node';
  const place = node === undefined ? 'an updated node' : `${role} ${node}`;

  const acceptAdvice = advice({
    type: 'accept',
    ...(node !== undefined && { node }),
    workload: workload.name,
    intro: listRemedies(observation, workload, failures).join('; '),
  });
  const code = isCanary ? 'CANARY_UNHEALTHY' : 'PODS_NOT_STARTING';
  return asPolicyBlocker(blocked(code, `on ${place}, ${cause}`, acceptAdvice));
}

function describePastFailure(workload: FailedWorkload): string {
  const { seen: description, seenAt, wellSince } = workload;
  const sinceThen =
    wellSince === undefined
      ? 'has not run on an updated node since'
      : 'has only just begun to run on an updated node';
  return `${workloadTitle(workload)} failed at ${shownTime(seenAt)} (${description}), and ${sinceThen}`;
}

/**
 * The gate that holds for a workload which has only just stopped failing, before its failure became
 * a stop. It has to keep running for a while, because a container without a readiness probe is
 * ready between two crashes.
 */
export function stabilizingWorkload(observation: Observation): BlockerOfPolicy | undefined {
  for (const workload of observation.failedWorkloads) {
    const healthySince = parseTime(workload.wellSince);
    if (workload.stands === true || healthySince === undefined) continue;

    const stableAt = healthySince + shortestRun;
    if (observation.context.time >= stableAt) continue;

    const until = timestamp(stableAt);
    const cause = `on updated node ${workload.nodes[0]}, ${workloadTitle(workload)} has only just stopped failing`;
    const help = `the rollout goes on at ${shownTime(until)} if that lasts`;
    return asPolicyBlocker(blocked('PODS_NOT_STARTING', cause, { help, until }));
  }
  return undefined;
}

/** Returns a warning for each stop that has lapsed. */
export function lapsedStops({ failedWorkloads, stops }: Observation): readonly WindowWarning[] {
  // The warning says that later versions go on, which is not true while another stop is active.
  if (stops.length > 0) return [];

  return failedWorkloads.filter(hasLapsed).map(describeLapse);
}

function describeLapse(workload: FailedWorkload): WindowWarning {
  const { seen: description, seenAt, goneSince, nodes } = workload;
  const warning = {
    code: 'WORKLOAD_GONE',
    // Only a stop that has a `goneSince` can lapse.
    detail:
      `${workloadTitle(workload)} failed on an earlier version at ${shownTime(seenAt)} (${description}), ` +
      `and had no pod, or failed on old nodes too, for seven days from ${shownTime(goneSince!)}`,
    help: 'later versions go on, and begin with a canary; if you deploy or repair it, check that it runs',
    nodes,
  };
  // The exported type lacks this code, for the reason given at `asPolicyBlocker`.
  return warning as WindowWarning;
}

/** What follows from the stops that need manual action. */
interface AlertPlan {
  readonly alert: BlockerOfPolicy | undefined;
  /** The notifications that have yet to be sent. */
  readonly calls: readonly Call[];
  /** The failed workloads to store, with the notifications that have been sent for them. */
  readonly failedWorkloads: readonly FailedWorkload[] | undefined;
}

/** Raises one alert for all overdue stops, and sends each notification of the policy once. */
export function planAlert(observation: Observation): AlertPlan {
  const { context, progress } = observation;
  const overdue = overdueStops(observation);
  const [firstStop] = overdue;
  if (firstStop === undefined) {
    return { alert: undefined, calls: [], failedWorkloads: progress.failedWorkloads };
  }

  const alert = describeStop(observation, findStopWithFindings(observation, overdue) ?? firstStop);

  const sentEarlier = new Set(overdue.flatMap(({ notified = [] }) => notified));
  const dueCalls = listNotifications(observation, firstStop, alert).filter(
    ({ name }) => !sentEarlier.has(name),
  );
  const isAnswered = ({ id }: Call): boolean => own(context.answers, id) !== undefined;
  const notified = [...sentEarlier, ...dueCalls.filter(isAnswered).map(({ name }) => name)];

  return {
    alert,
    calls: dueCalls.filter((call) => !isAnswered(call)),
    failedWorkloads: progress.failedWorkloads?.map((workload) =>
      overdue.includes(workload) && notified.length > 0 ? { ...workload, notified } : workload,
    ),
  };
}

/** Lists the stops that need manual action. */
export function overdueStops({ context, stops }: Observation): readonly FailedWorkload[] {
  return stops.filter((workload) => {
    const alertAt = alertDueAt(workload);
    if (alertAt === undefined || context.time < alertAt) return false;

    // A workload that began to run in time only has to keep running, which needs no user.
    const healthySince = parseTime(workload.wellSince);
    return healthySince === undefined || healthySince > alertAt;
  });
}

const alertDelayMilliseconds = 10 * minute;

/** Returns when a stop raises an alert, in milliseconds, or undefined while a fix is under way. */
function alertDueAt(workload: FailedWorkload): number | undefined {
  const unattendedSince = parseTime(workload.unattendedSince);
  return unattendedSince === undefined ? undefined : unattendedSince + alertDelayMilliseconds;
}

/** Returns a call for each `after` hook that is a notification. The stop determines their ids. */
function listNotifications(
  { context, progress }: Observation,
  stop: FailedWorkload,
  alert: Blocker,
): readonly Call[] {
  // Every call has a node, so the name is empty if the alert names none.
  const node = alert.action?.node ?? '';

  return actionsAt(context.policy.hooks, 'after')
    .filter(({ notification }) => notification === true)
    .map((action) => ({
      id: `hook/${action.name}/verdict/${stop.name}/${stop.unattendedSince}`,
      kind: 'hook',
      name: action.name,
      when: 'after',
      outcome: 'failed',
      cause: alert.detail,
      node,
      target: context.nodeNamed(node)?.target,
      othersAway: progress.running.length,
      action,
      timeoutMilliseconds: timeoutOfAction(action),
    }));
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
    ...findings.map(({ until }) => until),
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

/**
 * The exported type does not list `PODS_NOT_STARTING`, because a wider type would break the
 * exhaustive switches of callers.
 */
function asPolicyBlocker(blocker: Blocker): BlockerOfPolicy {
  return blocker as BlockerOfPolicy;
}
