// Observes what counts as progress in a pool, and which nodes refuse writes. `record/stall.ts`
// turns that into the stall clock: how long the pool has waited without progress.
import type { NodeMarks } from '@gardener-inplace/node-state';
import { podsToDrain } from '../../drain/pods.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { own } from '../../objects/helpers.js';
import { minute, parseTime } from '../../objects/time.js';
import { maxSlots } from '../gates/limit.js';
import type { RolloutNode } from '../node.js';
import type { Activity } from '../record/stall.js';
import type { RolloutContext } from '../types.js';
import { isLine } from './lines.js';
import type { PoolWait, StatusInput } from './wait.js';

/** An agent's clock may be this far ahead of ours. */
const agentClockSkewMilliseconds = 5 * minute;

// These limits keep the record small.
const maxStoredDrains = 2 * maxSlots;
const maxStoredUnwritableNodes = 20;
const maxStoredCauseLength = 300;

/** The time of progress if there has been none. Every real time is later. */
const noProgressTime = 0;

type NodeEntry<T> = readonly [name: string, value: T];

export function observeActivity(
  rollout: RolloutContext,
  { starting = [], isEdited = false }: StatusInput,
  wait: PoolWait,
): Activity {
  const { progressAt, podCounts } = observeProgress(rollout, starting);
  return {
    wait: wait.is,
    progressAt,
    pods: toStoredMap(podCounts, maxStoredDrains),
    unwritable: toStoredMap(listUnwritableNodes(rollout), maxStoredUnwritableNodes),
    isNewRollout: rollout.targets().isNewRollout === true,
    isEdited,
    isBeginning: awaitsNextCandidate(wait),
  };
}

/** Finds the time of the latest progress, and the fewest pods that each drain has left so far. */
function observeProgress(
  rollout: RolloutContext,
  starting: readonly string[],
): { progressAt: number; podCounts: readonly NodeEntry<number>[] } {
  const time = Date.parse(rollout.now);
  const podCounts: NodeEntry<number>[] = [];
  let progressAt = findLatestDecisionTime(rollout, time);

  for (const member of rollout.nodes) {
    const { name, state, marks } = member;
    // `runsOldVersion` is set only for a node that has a slot, and not for one that waits.
    const isDraining = member.runsOldVersion === true || starting.includes(name);
    if (isDraining) {
      podCounts.push([name, countFewestPods(rollout, member)]);
    } else if (state === 'waiting') {
      // A node that was given back keeps its count for its next drain.
      const storedCount = storedPodCount(rollout, name);
      if (storedCount !== undefined) podCounts.push([name, storedCount]);
    } else {
      progressAt = Math.max(progressAt, findLatestMilestoneTime(marks, time));
    }
  }
  return { progressAt, podCounts };
}

/**
 * Returns when a user last set something aside, or `noProgressTime`. That counts as
 * progress, because the pool would otherwise raise another alert as soon as it continues.
 */
function findLatestDecisionTime({ setAside }: RolloutContext, time: number): number {
  let latest = noProgressTime;
  for (const { at } of setAside.values()) {
    const decidedAt = parseTime(at);
    if (decidedAt !== undefined && decidedAt <= time) latest = Math.max(latest, decidedAt);
  }
  return latest;
}

/** The count never rises, so a repeated drain is progress only if it gets further than before. */
function countFewestPods(rollout: RolloutContext, { name, marks }: RolloutNode): number {
  const count = podsToDrain(rollout.podsOn(name), marks.claim?.since).length;
  return Math.min(count, storedPodCount(rollout, name) ?? count);
}

function storedPodCount({ record }: RolloutContext, name: string): number | undefined {
  return own(record?.stall?.pods, name);
}

/** Returns when the node's drain or update last ended, or `noProgressTime`. */
function findLatestMilestoneTime(marks: NodeMarks, time: number): number {
  const succeededAt = marks.reason === 'UpdateSuccessful' ? marks.reasonSince : undefined;

  let latest = noProgressTime;
  for (const milestone of [readyMarkSince(marks), marks.attempt?.ended, succeededAt]) {
    const reachedAt = parseTime(milestone);
    const isPlausible = reachedAt !== undefined && reachedAt <= time + agentClockSkewMilliseconds;
    if (isPlausible) latest = Math.max(latest, Math.min(reachedAt, time));
  }
  return latest;
}

/** Lists the pool's nodes that refuse writes, each with the cause. */
function listUnwritableNodes({ cluster, nodes }: RolloutContext): readonly NodeEntry<string>[] {
  return Object.entries(cluster.unwritable ?? {})
    .filter(([name]) => nodes.some((member) => member.name === name))
    .map(([name, cause]) => [name, cause.slice(0, maxStoredCauseLength)]);
}

/** Keeps the first entries by name, so that the same facts always give the same record. */
function toStoredMap<T>(
  entries: readonly NodeEntry<T>[],
  limit: number,
): Record<string, T> | undefined {
  if (entries.length === 0) return undefined;
  const sorted = entries.toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(sorted.slice(0, limit));
}

/** Whether the pool only waits for a node to be labeled as a candidate. */
function awaitsNextCandidate(wait: PoolWait): boolean {
  if (wait.is !== 'unplanned' || !isLine(wait.cause)) return false;
  return wait.cause.phase === 'Idle' && wait.cause.reason().code === 'START';
}

/**
 * Returns why writes fail, by node name. A program that writes knows that itself, and one that only
 * reads takes it from the record.
 */
export function unwritableNodes({
  cluster,
  record,
}: RolloutContext): Readonly<Record<string, string>> | undefined {
  return cluster.unwritable ?? record?.stall?.unwritable;
}
