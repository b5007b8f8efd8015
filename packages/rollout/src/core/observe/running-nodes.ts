// Keeps the record's list of running updates. A node joins that list when it starts. When its
// update has ended, it moves to the last wave, and its duration is measured for windows and
// forecasts.
import { skippedDelay } from '../../node/load-balancers.js';
import { byName, nameOf } from '../../objects/helpers.js';
import { parseTime, timestamp } from '../../objects/time.js';
import { noProgress, type RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';

/** The maximum length of `lastWave`, and therefore the largest wave with `waitForPods`. */
export const maximumWave = 100;

/** The record keeps the durations of this many nodes. */
const measuredNodes = 5;

/** A node that the record lists as running, and that is done now. Times are milliseconds. */
interface FinishedNode {
  readonly name: string;
  readonly endedAt: number;
  /** Undefined if this update says nothing about the duration of others. */
  readonly duration: number | undefined;
  /** The time that its window allowed for long grace periods. */
  readonly grace: number;
}

/**
 * Returns the running updates, with those that start now.
 *
 * @param graceTimeOf the milliseconds that a node's window allows for long grace periods
 */
export function addRunningNodes(
  { now }: StartContext,
  { running }: RolloutProgress,
  started: readonly string[],
  graceTimeOf: (name: string) => number | undefined,
): RolloutProgress['running'] {
  const added = started.map((name) => ({ name, since: now, grace: graceTimeOf(name) }));

  // The list is sorted, so that the order in which the server lists nodes causes no write.
  return [...running, ...added].sort(byName);
}

/** Returns what is left of the last wave once further nodes start. */
export function resetLastWave(
  { rules }: StartContext,
  { lastWave }: RolloutProgress,
  started: readonly string[],
): readonly string[] {
  if (rules.hasWaves) return [];

  // One finished node is kept. If it needs an update again, a new rollout has begun.
  return lastWave.filter((name) => !started.includes(name)).slice(-1);
}

/** Returns the progress with the updates that are running now, and those that have just ended. */
export function followRunningNodes(
  context: StartContext,
  progress: RolloutProgress,
): RolloutProgress {
  const running = listRunningNodes(context, progress);
  const finished = findFinishedNodes(context, progress);
  if (finished.length === 0) return { ...progress, running };

  const wave = new Set([...progress.lastWave, ...finished.map(({ name }) => name)]);
  const ends = finished.map(({ endedAt }) => endedAt);
  return {
    ...progress,
    running,
    lastWave: [...wave].slice(-maximumWave),
    lastEndedAt: timestamp(Math.max(parseTime(progress.lastEndedAt) ?? 0, ...ends)),
    ...addDurations(context, progress, finished),
  };
}

function listRunningNodes(
  { nodes }: StartContext,
  progress: RolloutProgress,
): RolloutProgress['running'] {
  const stored = new Map(progress.running.map((entry) => [entry.name, entry]));
  return nodes
    .filter(({ state }) => state === 'updating' || state === 'failed')
    .map(({ node, state }) => {
      const name = nameOf(node);
      // A failed node loses its start time, because its duration says nothing about other nodes.
      if (state === 'failed') return { name };
      return stored.get(name) ?? { name };
    });
}

function findFinishedNodes(
  { nodeNamed, time, rules }: StartContext,
  progress: RolloutProgress,
): readonly FinishedNode[] {
  const finished: FinishedNode[] = [];
  for (const { name, since, grace = 0 } of progress.running) {
    const member = nodeNamed(name);
    if (member?.state !== 'done') continue;

    const endedAt = Math.min(time, parseTime(member.endedAt) ?? time);
    // A requested update is not typical: it has nothing to install, or was withdrawn.
    const isMeasured = since !== undefined && member.isOnRequest !== true;
    const duration = isMeasured
      ? endedAt - Date.parse(since) + skippedDelay(member.node, rules.loadBalancerDelay)
      : undefined;
    finished.push({ name, endedAt, duration, grace });
  }
  return finished;
}

function addDurations(
  { rules }: StartContext,
  progress: RolloutProgress,
  finished: readonly FinishedNode[],
): Pick<RolloutProgress, 'durations' | 'netDurations'> {
  // The longest come last, so they are kept if more nodes finish at once than the record holds.
  const measured = finished.filter(hasDuration).sort((a, b) => a.duration - b.duration);
  const added = measured.map(({ duration }) => duration);

  // The pods may have used only a part of their grace period. So subtracting it must not make an
  // update look faster than expected.
  const addedNet = measured.map(({ duration, grace }) =>
    Math.max(duration - grace, Math.min(duration, rules.expectedNodeDuration)),
  );

  // `netDurations` is stored only while it differs from `durations`.
  const storedNet = progress.netDurations ?? progress.durations;
  const durations = [...progress.durations, ...added].slice(-measuredNodes);
  const netDurations = [...storedNet, ...addedNet].slice(-measuredNodes);
  const areEqual = netDurations.join() === durations.join();
  return { durations, netDurations: areEqual ? undefined : netDurations };
}

function hasDuration(node: FinishedNode): node is FinishedNode & { readonly duration: number } {
  return node.duration !== undefined && node.duration > 0;
}

/** The measured durations are discarded when a user changes the expected duration of a node. */
export function carryDurations(
  { rules }: StartContext,
  stored: RolloutProgress,
): Pick<RolloutProgress, 'durations' | 'netDurations' | 'expected'> {
  const { durations, netDurations } =
    stored.expected === rules.expectedNodeDuration ? stored : noProgress;
  return { durations, netDurations, expected: rules.expectedNodeDuration };
}
