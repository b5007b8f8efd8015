// Raises an alert for the stops that need manual action, and sends the policy's notifications about
// them. version-stop.ts describes a stop, and says when its alert is due.
import type { Blocker } from '../../objects/blocker.js';
import { own } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import { actionsAt, actionTimeout } from '../../policy/actions.js';
import type { Observation } from '../observation.js';
import type { Call } from '../record/calls.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { alertDueAt, describeStop, findStopWithFindings } from './version-stop.js';

/** What follows from the stops that need manual action. */
interface AlertPlan {
  readonly alert: Blocker | undefined;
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
  const isAnswered = ({ id }: Call): boolean => own(context.realPool?.answers, id) !== undefined;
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
      timeoutMilliseconds: actionTimeout(action),
    }));
}
