// The gates of the rollout policy. table.ts says where each one holds.
import { because, blocked, type Blocker, hasTrait, retryAdvice } from '../../objects/blocker.js';
import { listed, nameOf } from '../../objects/helpers.js';
import { minute, shownTime, timestamp } from '../../objects/time.js';
import { timeText } from '../../policy/time-zones.js';
import { windowBlocker } from '../../policy/windows.js';
import { automatic } from '../node.js';
import { type Observation, rememberedNodes } from '../observation.js';
import { missingCanaries, needsNextCanary } from '../proof/canaries.js';
import { unreleasedSlotBlocker } from '../observe/tracks.js';
import { type RolloutProgress } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { failureLimit } from './limit.js';

/** How long missing pods are waited for if their workload cannot be read. */
const unseenWait = 60 * minute;

/**
 * Whether a blocker is about what updated nodes still have to prove. That counts even if no other
 * node is going to start.
 */
export const isAboutHealth = (blocker: Blocker | undefined): boolean => hasTrait(blocker, 'proof');

/** The first node that keeps its slot, failed ones first. */
export function firstUnreleasedSlot({ unreleasedSlots }: Observation): BlockerOfPolicy | undefined {
  const first =
    [...unreleasedSlots].find(([, { isFailed }]) => isFailed) ?? [...unreleasedSlots][0];
  return first && unreleasedSlotBlocker(...first);
}

type CalendarContext = Pick<StartContext, 'rules' | 'shootInfo' | 'now'>;

/**
 * How long a node is expected to take, apart from long grace periods. One update that fits no
 * window, among others that do, is an outlier. No newer measurement could ever replace it.
 */
export function estimateNodeDuration(
  context: CalendarContext,
  { durations, netDurations = durations }: RolloutProgress,
): number {
  const [longest = context.rules.expected, next = longest] = netDurations.toSorted((a, b) => b - a);
  return next < longest && windowBlocker(context, longest)?.code === 'WINDOW_TOO_SHORT'
    ? next
    : longest;
}

export const outsideWindow = (
  context: CalendarContext,
  progress: RolloutProgress,
): BlockerOfPolicy | undefined => windowBlocker(context, estimateNodeDuration(context, progress));

export const windowClosed = ({ context, progress }: Observation): BlockerOfPolicy | undefined =>
  outsideWindow(context, progress);

export function tooManyFailures({
  context: { nodes: all, policy },
  unreleasedSlots,
}: Observation): BlockerOfPolicy | undefined {
  const nodes = automatic(all);
  const failed = nodes.filter(({ state }) => state === 'failed').map(({ node }) => nameOf(node));
  const limit = failureLimit(policy, nodes.length);
  if (failed.length < limit) return undefined;
  const cause = `${listed(failed, 3)} failed, and the policy stops after ${limit === 1 ? 'the first failure' : `${limit} failures`}`;
  const judged = failed.find((name) => unreleasedSlots.has(name));
  if (judged === undefined) return blocked('TOO_MANY_FAILURES', cause, retryAdvice());
  const unreleasedSlot = unreleasedSlotBlocker(judged, unreleasedSlots.get(judged)!);
  return because('TOO_MANY_FAILURES', `${cause}: ${unreleasedSlot.cause}`, unreleasedSlot);
}

/** A canary whose update has failed, or that has been degraded or lost for too long. */
export function canaryFailed({
  context,
  progress: { canaries },
  unreleasedSlots,
}: Observation): BlockerOfPolicy | undefined {
  const name = canaries.find((each) => context.nodeNamed(each)?.state === 'failed');
  if (context.rules.canary === 0 || name === undefined) return undefined;
  const unreleasedSlot = unreleasedSlots.get(name);
  const blocker =
    unreleasedSlot === undefined
      ? blocked('FAILED', `${name} failed`, retryAdvice(name))
      : unreleasedSlotBlocker(name, unreleasedSlot);
  return because('CANARY_FAILED', `canary ${blocker.cause}`, blocker);
}

/** A canary that keeps its slot because it is degraded or lost. */
export function canaryUnavailable({
  context,
  progress: { canaries },
  unreleasedSlots,
}: Observation): BlockerOfPolicy | undefined {
  const name = canaries.find((each) => unreleasedSlots.has(each));
  if (context.rules.canary === 0 || name === undefined) return undefined;
  const blocker = unreleasedSlotBlocker(name, unreleasedSlots.get(name)!);
  return because('CANARY_UNHEALTHY', `canary ${blocker.cause}`, blocker);
}

export function waveUpdating({
  context: { rules, nodeNamed },
  progress,
  unreleasedSlots,
}: Observation): BlockerOfPolicy | undefined {
  const updating = rules.hasWaves
    ? progress.running
        .map(({ name }) => name)
        .filter((name) => nodeNamed(name)?.state === 'updating')
    : [];
  if (updating.length === 0) return undefined;
  const judged = updating.find((name) => unreleasedSlots.has(name));
  if (judged !== undefined) return unreleasedSlotBlocker(judged, unreleasedSlots.get(judged)!);
  return blocked('WAVE_UPDATING', `waiting for the current wave: ${listed(updating, 3)}`);
}

export function podsNotReady({
  context,
  progress: { unseenSince },
  recovery,
}: Observation): BlockerOfPolicy | undefined {
  if (recovery === undefined) return undefined;
  const code = 'PODS_NOT_READY';
  if (recovery.missing !== 'unseen' || unseenSince === undefined) {
    return blocked(code, recovery.cause, {
      help: 'the rollout goes on once the workload has recovered',
    });
  }
  const until = timestamp(Date.parse(unseenSince) + unseenWait);
  const cause = `${recovery.cause}, and cannot be read to see if it was scaled down`;
  return context.time < Date.parse(until)
    ? blocked(code, cause, { help: `the rollout waits until ${shownTime(until)} at most`, until })
    : undefined;
}

/** Waves cost time even without a pause, because each wave waits for its slowest node. */
export function pauseBetweenWaves({
  context: { rules, time },
  progress: { lastEndedAt },
}: Observation): BlockerOfPolicy | undefined {
  if (
    !rules.hasWaves ||
    lastEndedAt === undefined ||
    time >= Date.parse(lastEndedAt) + rules.pause
  ) {
    return undefined;
  }
  const until = timestamp(Date.parse(lastEndedAt) + rules.pause);
  return blocked(
    'PAUSE_BETWEEN_WAVES',
    `pausing between waves until ${timeText(until, rules.policy.timeZone)}`,
    { until },
  );
}

/** How many nodes the policy lets start at once. */
export function countAllowedStarts(observation: Observation): number {
  const { context, progress } = observation;
  return Math.min(
    missingCanaries(context, progress) ?? Infinity,
    needsNextCanary(observation) ? 1 : Infinity,
    context.policy.waitForPods === true
      ? Math.max(1, rememberedNodes - progress.running.length)
      : Infinity,
  );
}
