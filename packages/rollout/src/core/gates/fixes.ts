// Which nodes may start while a pool is stopped, because their update may end the stop.
import { own } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { createAffectedNodeTest } from '../observe/affected-nodes.js';
import { lapsesAt, week } from '../observe/lapse.js';
import { mayHaveFailedKernel } from '../observe/later-versions.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { isLeftOut } from '../record/set-aside.js';

/**
 * Whether the node's update would be a fix. An unhealthy node has nothing to lose, so any update of
 * it counts. If none is left, one canary tries the pool's new target, or the next reboot of a host
 * that has the version, or else of another host.
 */
export function takesFix(observation: Observation, member: RolloutNode): boolean {
  const { context, progress, ill, stops } = observation;
  if (member.isOnRequest === true) return false;
  if (mayBringLaterVersion(observation, member)) return true;
  if (ill !== undefined || stops.length === 0) return own(ill, member.name) !== undefined;
  const isNextReboot =
    context.isRecurring === true && createAffectedNodeTest(progress)(member.name);
  const isDue =
    isNextReboot ||
    stops.every(({ hasNewTarget }) => hasNewTarget) ||
    context.time >= otherHostAt(observation);
  const isCanary = ({ name, state, isOfThisRollout }: RolloutNode): boolean =>
    name !== member.name &&
    (state === 'updating' ||
      state === 'failed' ||
      (isOfThisRollout === true && !isLeftOut(context.setAside, name)));
  return isDue && !context.nodes.some(isCanary);
}

/**
 * An InPlacePool that names no version learns of a later one only from a host that has the failed
 * one. If none is left, another host may become that one a week after the failure. Returns that
 * time in milliseconds, or infinity.
 *
 * No other pool gets such a host. Its version changes only when a user changes it, and a Shoot
 * cannot go back to its old image.
 */
export function otherHostAt({ context, progress, stops }: Observation): number {
  const { isRecurring, configuredVersion, nodes, setAside } = context;
  const hostsChooseVersion = isRecurring === true && configuredVersion === undefined;
  if (!hostsChooseVersion || stops.length === 0) return Infinity;
  const isAffected = createAffectedNodeTest(progress);
  if (nodes.some(({ name }) => isAffected(name) && !isLeftOut(setAside, name))) return Infinity;
  // That host may go too, and the next one waits for a week again. The pool may know only one of
  // the two times.
  const lastUpdate = Math.max(
    parseTime(progress.lastEndedAt) ?? 0,
    ...stops.map(({ accused }) => accused?.until ?? 0),
  );
  return Math.max(lastUpdate, ...stops.map(({ seenAt }) => Date.parse(seenAt))) + week;
}

/**
 * A conductor learns of a new version only when a node that it has updated becomes a candidate
 * again, or an unhealthy one does. Without such a node, a user has to tell it.
 */
export function cannotNoticeFix(
  { context, ill }: Observation,
  { hasNewTarget }: FailedWorkload,
): boolean {
  const { isTargetKnown, members = [] } = context;
  if (isTargetKnown !== false || hasNewTarget === true || ill !== undefined) return false;
  return !members.some(({ isOfThisRollout }) => isOfThisRollout === true);
}

/** Whether everything that stops a recurring pool would lapse if the pool had a later version. */
function awaitsLaterVersion({ context, stops, findings }: Observation): boolean {
  const areGone = stops.length > 0 && stops.every((each) => context.time >= lapsesAt(each));
  return (
    context.isRecurring === true && areGone && findings.every(({ stage }) => stage === 'starting')
  );
}

/**
 * The unhealthy node may be held, or never ask for an update again. So any host that has the
 * version already may then go, one at a time.
 */
function mayBringLaterVersion(observation: Observation, member: RolloutNode): boolean {
  const { context, progress, stops } = observation;
  if (
    !awaitsLaterVersion(observation) ||
    !stops.every((stop) => mayHaveFailedKernel(stop, member))
  ) {
    return false;
  }
  return (
    createAffectedNodeTest(progress)(member.name) &&
    !context.nodes.some(({ name, state }) => name !== member.name && state === 'updating')
  );
}

/** Only unhealthy nodes may take a fix at the same time. */
export function roomForFix(observation: Observation): number {
  return (observation.stops.length > 0 && observation.ill === undefined) ||
    awaitsLaterVersion(observation)
    ? 1
    : Infinity;
}
