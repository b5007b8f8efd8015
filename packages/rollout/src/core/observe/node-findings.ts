// Finds what is wrong on one recently updated node: it is down or degraded, its kubelet rejects
// pods, or its pods fail. unhealthy-nodes.ts decides which nodes are judged, and what follows.
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import { parseTime } from '../../objects/time.js';
import { awaitsVersion, type RolloutNode } from '../node.js';
import type { UnreleasedSlot } from '../outcome.js';
import type { RolloutProgress } from '../record/progress.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { StartContext } from '../types.js';
import { notReady } from './baseline-comparison.js';
import { isNodeDown } from './known-versions.js';
import { startupAllowance } from './pod-problems.js';
import { belongsToNode } from './pods.js';
import { countsNodeProblems, findRegressions, findRejection } from './regressions.js';
import type { Tracking } from './tracks.js';
import type { Finding } from './workload-health.js';

/** What a plan knows about the pool once it has followed the tracks. */
export interface JudgedPool extends Tracking {
  readonly context: StartContext;
  readonly progress: RolloutProgress;
}

type Problem = Omit<Finding, 'node'>;

const unfinishedFix: Problem = {
  stage: 'slow',
  cause: 'the update that may make it healthy again has not finished',
};

export function findProblemsOn(pool: JudgedPool, member: RolloutNode): readonly Finding[] {
  return listProblems(pool, member).map((problem) => ({ ...problem, node: member }));
}

function listProblems(pool: JudgedPool, member: RolloutNode): readonly Problem[] {
  const { context, progress, unreleasedSlots } = pool;

  // A node is not judged during its update. One that was unhealthy stays so until the update ends:
  // the stage `slow` keeps a node unhealthy, while only `failed` makes it so.
  if (isBeingUpdated(pool, member)) {
    return wasUnhealthy(progress, member.name) ? [unfinishedFix] : [];
  }

  // The unreleased slot of a lost node has a blocker of its own.
  if (unreleasedSlots.get(member.name)?.code === 'NODE_LOST') return [];

  if (isNodeDown(context, member)) return judgeOutage(pool, member);
  if (isWaitingWithoutHistory(pool, member)) return [];

  return [
    ...judgeDegradation(pool, member),
    ...judgeRejectedPods(pool, member),
    ...judgePods(pool, member),
  ];
}

/** A node with an unreleased slot has a slot too, but no update is at work on it any more. */
function isBeingUpdated({ unreleasedSlots }: JudgedPool, member: RolloutNode): boolean {
  const { name, state, phase } = member;
  const hasSlot = state === 'updating' || state === 'failed' || holdsSlot(phase);
  return hasSlot && !unreleasedSlots.has(name);
}

function judgeOutage(pool: JudgedPool, { name }: RolloutNode): readonly Problem[] {
  if (!countsNodeProblems(pool.context, pool.progress, name)) return [];

  const slot = pool.unreleasedSlots.get(name);
  if (slot !== undefined && !mustBeHealthyByNow(pool, name, slot)) return [];
  return [failure(notReady.text)];
}

/**
 * A node is often degraded for a moment after its update, until its own pods have started. So a
 * node with an unreleased slot must be healthy:
 *
 * - at once, if it was unhealthy already or counts as failed
 * - only when it counts as failed, if it just has to pass its checks
 * - otherwise, after five minutes
 */
function mustBeHealthyByNow(pool: JudgedPool, name: string, slot: UnreleasedSlot): boolean {
  if (wasUnhealthy(pool.progress, name) || slot.isFailed) return true;
  if (slot.isCheck === true) return false;

  const degradedSince = parseTime(pool.tracks.get(name)?.since);
  return degradedSince !== undefined && pool.context.time - degradedSince > startupAllowance;
}

/**
 * Whether the node waits for its update, and the record has kept nothing of the last rollout. The
 * faults of that rollout then cannot be distinguished from older problems.
 */
function isWaitingWithoutHistory(pool: JudgedPool, { name, state }: RolloutNode): boolean {
  if (state !== 'waiting') return false;

  const { context, progress, tracks } = pool;
  const remembersNode = tracks.has(name) || wasUnhealthy(progress, name);

  // A recurring pool keeps its health between rollouts. `exposed` lists the nodes with a version on
  // which a workload has failed.
  const remembersPool = context.kind.isRecurring || progress.exposed !== undefined;
  return !remembersNode && !remembersPool;
}

function judgeDegradation(pool: JudgedPool, member: RolloutNode): readonly Problem[] {
  const { context, progress, workloadHealth } = pool;
  const { name } = member;

  const slot = pool.unreleasedSlots.get(name);
  if (slot !== undefined && mustBeHealthyByNow(pool, name, slot)) {
    return [failure(`it ${slot.cause}`, slot.subjects)];
  }

  // A new target releases the slot of an unhealthy node. The node stays unhealthy while it is
  // degraded.
  const track = pool.tracks.get(name);
  if (track?.state !== 'waiting' || !wasUnhealthy(progress, name)) return [];
  const [regression] = findRegressions(context, workloadHealth, track, member);
  return regression === undefined ? [] : [failure(regression.text)];
}

/** The kubelet of a canary must admit the pods that it is given. */
function judgeRejectedPods(pool: JudgedPool, { name }: RolloutNode): readonly Problem[] {
  const track = pool.tracks.get(name);
  if (track === undefined || !pool.progress.canaries.includes(name)) return [];

  const rejection = findRejection(pool.context, pool.workloadHealth, track);
  return rejection === undefined ? [] : [failure(rejection)];
}

function judgePods(pool: JudgedPool, member: RolloutNode): readonly Problem[] {
  const { context, progress, tracks, workloadHealth } = pool;
  const { name } = member;
  const countsDaemons = countsNodeProblems(context, progress, name);
  // On a healthy node that waits for its next update, a pod counts only once it has failed.
  const countsOnlyFailures = awaitsVersion(member) && !wasUnhealthy(progress, name);

  return workloadHealth
    .regressionsOn(name, tracks.get(name))
    .filter(({ pod }) => countsDaemons || !belongsToNode(pod))
    .filter(({ stage }) => stage === 'failed' || !countsOnlyFailures);
}

function failure(cause: string, subjects?: readonly string[]): Problem {
  return { stage: 'failed', cause, subjects };
}
