// Decides which nodes may start while an unhealthy node or a failed workload stops the pool. The
// update of such a node is called a fix, because it may bring a version that ends the stop.
//
// In a recurring pool, each update may bring a later version. A node is affected if it has the
// version on which a workload failed, or a later one.
//
// A deleted affected node that is reported as `NODE_LOST` has to be set aside as `gone` before a
// host without the failed version may take its role.
import { parseTime } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { createAffectedNodeTest } from '../observe/affected-nodes.js';
import { lapsesAt, week } from '../observe/lapse.js';
import { doHostsChooseVersion, mayHaveFailedKernel } from '../observe/later-versions.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { takesNoSlot } from '../record/set-aside.js';

/** Whether the node's update would be a fix. */
export function takesFix(observation: Observation, member: RolloutNode): boolean {
  // An update that was only requested for this one node brings no new version.
  if (member.isOnRequest === true) return false;

  if (mayBringLaterVersion(observation, member)) return true;

  // An unhealthy node has nothing to lose, so any update of it is a fix. Healthy nodes wait.
  const { unhealthyNodes, stops } = observation;
  if (unhealthyNodes.length > 0) return unhealthyNodes.includes(member.name);

  // If a stop has outlasted the unhealthy nodes, one canary may try another version.
  if (stops.length === 0) return false;
  return mayTryAnotherVersion(observation, member) && !hasOtherCanary(observation, member);
}

/**
 * Whether this host may get the later version that would let all stops lapse. The unhealthy node
 * may be held, or may never ask for an update again. So any host that has the failed version
 * already may go, one at a time.
 */
function mayBringLaterVersion(observation: Observation, member: RolloutNode): boolean {
  if (!awaitsOnlyLaterVersion(observation)) return false;

  const { context, progress, stops } = observation;
  const hasFailedVersion =
    stops.every((stop) => mayHaveFailedKernel(stop, member)) &&
    createAffectedNodeTest(progress)(member.name);
  if (!hasFailedVersion) return false;

  return !context.nodes.some(({ name, state }) => name !== member.name && state === 'updating');
}

/** Whether everything that stops a recurring pool would lapse if the pool had a later version. */
function awaitsOnlyLaterVersion({ context, stops, findings }: Observation): boolean {
  if (!context.kind.isRecurring || stops.length === 0) return false;

  const canAllStopsLapse = stops.every((stop) => context.time >= lapsesAt(stop));
  return canAllStopsLapse && findings.every(({ stage }) => stage === 'starting');
}

function mayTryAnotherVersion(observation: Observation, member: RolloutNode): boolean {
  const { context, progress, stops } = observation;

  // In a recurring pool, the next update of a host with the failed version may bring a later one.
  if (context.kind.isRecurring && createAffectedNodeTest(progress)(member.name)) return true;

  if (stops.every(({ hasNewTarget }) => hasNewTarget)) return true;

  const allowedAt = otherHostAllowedAt(observation);
  return allowedAt !== undefined && context.time >= allowedAt;
}

/** Whether another node is getting this rollout's version, or has got it or failed to. */
function hasOtherCanary({ context }: Observation, member: RolloutNode): boolean {
  return context.nodes.some(({ name, state, isOfThisRollout }) => {
    if (name === member.name) return false;
    if (state === 'updating' || state === 'failed') return true;
    return isOfThisRollout === true && !takesNoSlot(context.setAside, name);
  });
}

/**
 * Returns from when a host without the failed version may be updated despite a stop, in
 * milliseconds. Returns undefined if no such host may.
 *
 * An InPlacePool that names no version learns of a later one only from a host that has the failed
 * one. If no such host is left, another may take that role after a week. No other kind of pool gets
 * this exception: its version changes only when a user changes it, and a Shoot cannot go back to
 * its old image.
 */
export function otherHostAllowedAt({ context, progress, stops }: Observation): number | undefined {
  const { nodes, setAside } = context;
  if (!doHostsChooseVersion(context) || stops.length === 0) return undefined;

  const isAffected = createAffectedNodeTest(progress);
  const hasAffectedHost = nodes.some(
    ({ name }) => isAffected(name) && !takesNoSlot(setAside, name),
  );
  if (hasAffectedHost) return undefined;

  // That other host may disappear too, so each update starts the week again. The pool may know only
  // when the last update ended, or only by when it began (`accused.until`). An unknown time is 0.
  const lastUpdateEnd = parseTime(progress.lastEndedAt) ?? 0;
  const lastUpdateStarts = stops.map(({ accused }) => accused?.until ?? 0);
  const failureTimes = stops.map(({ seenAt }) => Date.parse(seenAt));
  return Math.max(lastUpdateEnd, ...lastUpdateStarts, ...failureTimes) + week;
}

/** Returns how many nodes may take a fix at the same time, or infinity for no limit. */
export function maximumParallelFixes(observation: Observation): number {
  // Only unhealthy nodes may take a fix together, because they have nothing to lose.
  const hasUnhealthyNode = observation.unhealthyNodes.length > 0;
  const isFixForHealthyNode = observation.stops.length > 0 && !hasUnhealthyNode;
  return isFixForHealthyNode || awaitsOnlyLaterVersion(observation) ? 1 : Infinity;
}

/**
 * Whether a user has to tell the conductor that the version is fixed. A conductor does not know the
 * pool's target. It learns of a new one only when a node that it has updated, or an unhealthy node,
 * becomes a candidate again.
 */
export function cannotNoticeFix(observation: Observation, workload: FailedWorkload): boolean {
  const { kind, realPool } = observation.context;
  if (kind.isTargetKnown || workload.hasNewTarget === true) return false;

  const hasUnhealthyNode = observation.unhealthyNodes.length > 0;
  const members = realPool?.members ?? [];
  return !hasUnhealthyNode && !members.some(({ isOfThisRollout }) => isOfThisRollout === true);
}
