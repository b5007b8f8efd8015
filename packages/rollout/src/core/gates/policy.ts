// The gates of the rollout policy: failures, canaries, waves and windows. table.ts says where each
// one applies. The end of the file has what other parts of the planner ask about the same rules.
import {
  blocked,
  type Blocker,
  derivedBlocker,
  hasTrait,
  retryAdvice,
} from '../../objects/blocker.js';
import { countWhere, listed, nameOf } from '../../objects/helpers.js';
import { formatTime, minute, timestamp } from '../../objects/time.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { timeText } from '../../policy/time-zones.js';
import { windowBlocker } from '../../policy/windows.js';
import { automaticNodes } from '../node.js';
import type { Observation } from '../observation.js';
import { maximumWave } from '../observe/running-nodes.js';
import { unreleasedSlotBlocker } from '../observe/unreleased-slots.js';
import { countMissingCanaries, needsNextCanary } from '../proof/canaries.js';
import type { RolloutProgress } from '../record/progress.js';
import type { RolloutContext, StartContext } from '../types.js';
import { isExemptFromLimits, resolveLimit } from './limit.js';

/** Blocks once the number of failed nodes has reached the policy's limit. */
export function tooManyFailures(observation: Observation): Blocker | undefined {
  const { context } = observation;
  const nodes = automaticNodes(context.nodes);
  const failed = nodes.filter(({ state }) => state === 'failed').map(({ node }) => nameOf(node));
  const limit = resolveFailureLimit(context.policy, nodes.length);
  if (failed.length < limit) return undefined;

  const limitText = limit === 1 ? 'the first failure' : `${limit} failures`;
  const cause = `${listed(failed, 3)} failed, and the policy stops after ${limitText}`;

  // A node that has failed by being degraded or lost has a cause and advice of its own.
  const slotBlocker = findUnreleasedSlotAmong(observation, failed);
  if (slotBlocker === undefined) return blocked('TOO_MANY_FAILURES', cause, retryAdvice());
  return derivedBlocker('TOO_MANY_FAILURES', `${cause}: ${slotBlocker.cause}`, slotBlocker);
}

/**
 * The deprecated `failureBudget` has a code of its own, and also counts the failures in a pool's
 * manual deployments. It is one of the `poolGates`, and has no row in the table.
 */
export function failureBudgetSpent(
  rollout: RolloutContext,
): Blocker<'FAILURE_BUDGET_SPENT'> | undefined {
  const { failureBudget } = rollout.policy;
  if (failureBudget === undefined) return undefined;

  const failures = countWhere(
    rollout.nodes,
    (member) => member.phase === 'Failed' && !isExemptFromLimits(rollout, member),
  );
  if (failures < resolveFailureLimit({ failureBudget }, rollout.size)) return undefined;
  return blocked('FAILURE_BUDGET_SPENT', 'too many nodes failed', retryAdvice());
}

/** Returns how many failed nodes stop a pool of this size, or `Infinity` if there is no limit. */
function resolveFailureLimit(
  { stopAfterFailures = Infinity, failureBudget }: PoolPolicy,
  size: number,
): number {
  if (failureBudget === undefined) return stopAfterFailures;

  // `failureBudget` is the number of failures that are tolerated, so the next one stops the pool.
  return Math.min(stopAfterFailures, resolveLimit(failureBudget, size) + 1);
}

/** Blocks once the update of a canary has failed, or it has been degraded or lost for too long. */
export function canaryFailed(observation: Observation): Blocker | undefined {
  const { context, progress } = observation;
  if (context.rules.canary === 0) return undefined;

  const canary = progress.canaries.find((name) => context.nodeNamed(name)?.state === 'failed');
  if (canary === undefined) return undefined;

  const blocker =
    findUnreleasedSlotAmong(observation, [canary]) ??
    blocked('FAILED', `${canary} failed`, retryAdvice(canary));
  return derivedBlocker('CANARY_FAILED', `canary ${blocker.cause}`, blocker);
}

/** Blocks while a canary keeps its slot because it is degraded or lost. */
export function canaryUnavailable(observation: Observation): Blocker | undefined {
  if (observation.context.rules.canary === 0) return undefined;

  const blocker = findUnreleasedSlotAmong(observation, observation.progress.canaries);
  if (blocker === undefined) return undefined;
  return derivedBlocker('CANARY_UNHEALTHY', `canary ${blocker.cause}`, blocker);
}

/** A message names at most this many nodes. */
const maximumNames = 3;

/** Blocks the next wave until no node of the current one is being updated. */
export function waveUpdating(observation: Observation): Blocker | undefined {
  const { context, progress } = observation;
  if (!context.rules.hasWaves) return undefined;

  const updating = progress.running
    .map(({ name }) => name)
    .filter((name) => context.nodeNamed(name)?.state === 'updating');
  if (updating.length === 0) return undefined;

  const cause = `waiting for the current wave: ${listed(updating, maximumNames)}`;
  const about = { nodes: updating.slice(0, maximumNames) };
  return (
    findUnreleasedSlotAmong(observation, updating) ?? blocked('WAVE_UPDATING', cause, { about })
  );
}

/** How long missing pods are waited for if their workload cannot be read. */
const unreadableWorkloadWait = 60 * minute;

/** With `waitForPods`, blocks until the workloads that the last wave evicted have recovered. */
export function podsNotReady({
  context,
  progress: { unseenSince },
  waveProblem,
}: Observation): Blocker | undefined {
  if (waveProblem === undefined) return undefined;

  const isWorkloadUnreadable = waveProblem.missing === 'unseen' && unseenSince !== undefined;
  if (!isWorkloadUnreadable) {
    return blocked('PODS_NOT_READY', waveProblem.cause, {
      help: 'the rollout goes on once the workload has recovered',
    });
  }

  // The workload may have been scaled down. Its pods would then never come back.
  const until = timestamp(Date.parse(unseenSince) + unreadableWorkloadWait);
  if (context.time >= Date.parse(until)) return undefined;

  const cause = `${waveProblem.cause}, and cannot be read to see if it was scaled down`;
  return blocked('PODS_NOT_READY', cause, {
    help: `the rollout waits until ${formatTime(until)} at most`,
    until,
  });
}

/**
 * Blocks for the policy's pause after a wave has ended. Waves cost time even without a pause,
 * because each one waits for its slowest node.
 */
export function pauseBetweenWaves({
  context: { rules, time },
  progress: { lastEndedAt },
}: Observation): Blocker | undefined {
  if (!rules.hasWaves || lastEndedAt === undefined) return undefined;

  const end = Date.parse(lastEndedAt) + rules.pauseBetweenWaves;
  if (time >= end) return undefined;

  const until = timestamp(end);
  const cause = `pausing between waves until ${timeText(until, rules.policy.timeZone)}`;
  return blocked('PAUSE_BETWEEN_WAVES', cause, { until });
}

/** Blocks unless a window is open, and stays open for as long as a node is expected to take. */
export function windowClosed({ context, progress }: Observation): Blocker | undefined {
  return outsideWindow(context, progress);
}

type CalendarContext = Pick<StartContext, 'rules' | 'shootInfo' | 'now'>;

/** The rule of `windowClosed`, for a caller that has no observation. */
export function outsideWindow(
  context: CalendarContext,
  progress: RolloutProgress,
): Blocker | undefined {
  return windowBlocker(context, estimateNodeDuration(context, progress));
}

/**
 * Returns how many milliseconds a node is expected to take, apart from long grace periods. That is
 * the longest of the last updates, or the policy's estimate if none has been measured.
 */
export function estimateNodeDuration(context: CalendarContext, progress: RolloutProgress): number {
  const durations = progress.netDurations ?? progress.durations;
  const [longest, secondLongest] = durations.toSorted((a, b) => b - a);
  if (longest === undefined) return context.rules.expectedNodeDuration;
  if (secondLongest === undefined || secondLongest === longest) return longest;

  // A single update that fits no window is an outlier. If it counted, no node would start, and so
  // no newer measurement could ever replace it.
  const isOutlier = windowBlocker(context, longest)?.code === 'WINDOW_TOO_SHORT';
  return isOutlier ? secondLongest : longest;
}

/** Returns how many nodes the policy lets start at once, or `Infinity` if it sets no limit. */
export function countAllowedStarts(observation: Observation): number {
  const { context, progress } = observation;

  const forCanaries = countMissingCanaries(context, progress) ?? Infinity;
  const afterFault = needsNextCanary(observation) ? 1 : Infinity;

  // `waitForPods` needs the whole wave in the record, which has room for only so many nodes.
  const roomInRecord = Math.max(1, maximumWave - progress.running.length);
  const forWave = context.policy.waitForPods === true ? roomInRecord : Infinity;

  return Math.min(forCanaries, afterFault, forWave);
}

/**
 * Whether a blocker is about what updated nodes still have to prove. Such a blocker counts even if
 * no other node is going to start.
 */
export const isAboutHealth = (blocker: Blocker | undefined): boolean => hasTrait(blocker, 'proof');

/** Says why a node keeps its slot. Of several such nodes, one that has failed comes first. */
export function firstUnreleasedSlotBlocker({
  unreleasedSlots,
}: Pick<Observation, 'unreleasedSlots'>): Blocker | undefined {
  const entries = [...unreleasedSlots];
  const first = entries.find(([, slot]) => slot.isFailed) ?? entries[0];
  if (first === undefined) return undefined;

  const [name, slot] = first;
  return unreleasedSlotBlocker(name, slot);
}

/** Returns the blocker of the first of these nodes that keeps its slot, if any does. */
function findUnreleasedSlotAmong(
  { unreleasedSlots }: Observation,
  names: readonly string[],
): Blocker | undefined {
  for (const name of names) {
    const slot = unreleasedSlots.get(name);
    if (slot !== undefined) return unreleasedSlotBlocker(name, slot);
  }
  return undefined;
}
