// What is known about the version on a node. We know which nodes we have updated, but not what any
// of them runs now.
import type { Node } from '@gardener-inplace/api';
import { isDead } from '../../node/heartbeats.js';
import { successTime } from '../../node/history.js';
import { findCondition, isReady, lazy, own } from '../../objects/helpers.js';
import { day, parseTime } from '../../objects/time.js';
import { awaitsVersion, kernelOf, type RolloutNode } from '../node.js';
import type { PoolMemory, RolloutProgress, Track } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { createAffectedNodeTest } from './affected-nodes.js';
import { activeStops } from './failed-workloads.js';
import type { KnownVersions } from './workload-health.js';

/** Whether the node was updated in the running rollout or in the last 24 hours. */
export function isRecent(context: StartContext, member: RolloutNode): boolean {
  const { progress, memory, isNewRollout } = context;
  const isRolling = progress !== undefined && isNewRollout !== true;
  return (
    (isRolling && member.isOfThisRollout === true) ||
    isOfLastDay(context, progress ?? memory, successTime(member.marks))
  );
}

/**
 * Whether an update lies in the last 24 hours. During an active stop, updates do not age: the clock
 * stays at the time when the workload first failed.
 */
export function isOfLastDay(
  context: StartContext,
  memory: PoolMemory | undefined,
  updatedAt: number | undefined,
): boolean {
  if (updatedAt === undefined) return false;
  const [oldest] = activeStops(context, memory?.failedWorkloads);
  return (oldest === undefined ? context.time : Date.parse(oldest.seenAt)) - updatedAt < day;
}

export const isNodeDown = ({ heartbeats }: StartContext, { name, node }: RolloutNode): boolean =>
  !isReady(node) || isDead(heartbeats, name);

/**
 * Whether the node went down more than 24 hours after its update. The controller may see that much
 * later.
 */
export function wentDownLate(
  context: StartContext,
  memory: PoolMemory,
  member: RolloutNode,
): boolean {
  const updatedAt = isNodeDown(context, member) ? successTime(member.marks) : undefined;
  if (updatedAt === undefined || isOfLastDay(context, memory, updatedAt)) return false;
  return wasUpForADay(member.node, updatedAt) ?? true;
}

/**
 * Whether a node that is not ready had lasted for 24 hours after its update. Undefined if the Node
 * does not show when it went down.
 */
export function wasUpForADay(node: Node, updatedAt: number | undefined): boolean | undefined {
  const downAt = isReady(node)
    ? undefined
    : parseTime(findCondition(node, 'Ready')?.lastTransitionTime);
  return downAt === undefined || updatedAt === undefined ? undefined : downAt - updatedAt >= day;
}

const nodeCreationTime = ({ node }: RolloutNode): number =>
  parseTime(node.metadata?.creationTimestamp) ?? 0;

export function knownVersions(
  context: StartContext,
  progress: RolloutProgress,
  tracks: readonly Track[],
): KnownVersions {
  const { members = context.nodes, isRecurring = false, configuredVersion } = context;
  const isAffected = createAffectedNodeTest(progress);
  const touched = new Set(
    tracks.filter(({ state }) => state !== 'updating').map(({ name }) => name),
  );
  const byName = lazy(() => new Map(members.map((each) => [each.name, each])));
  const newKernels = lazy(
    () => new Set(members.filter((each) => each.isOfThisRollout === true).map(kernelOf)),
  );
  const oldKernels = lazy(() => new Set(members.filter(awaitsVersion).map(kernelOf)));
  const needsNone = ({ state }: RolloutNode): boolean => state === 'done' || state === 'leaving';
  /**
   * The creation of the oldest node that has needed the update. A node that is no younger cannot
   * have joined with it.
   */
  const beforeVersion = lazy(() =>
    members
      .filter((each) => !needsNone(each) || isRecent(context, each))
      .reduce((first, each) => Math.min(first, nodeCreationTime(each)), Infinity),
  );

  /**
   * Where no version is configured, a host that says it is up to date may just not have asked for
   * the update yet.
   */
  function hasYetToAsk(member: RolloutNode): boolean {
    if (!isRecurring || configuredVersion !== undefined || isRecent(context, member)) return false;
    const mayHaveJoinedWithIt =
      successTime(member.marks) === undefined && nodeCreationTime(member) > beforeVersion();
    const kernel = kernelOf(member);
    const showsNewKernel =
      kernel !== undefined && newKernels().has(kernel) && !oldKernels().has(kernel);
    return !mayHaveJoinedWithIt && !showsNewKernel;
  }

  const isUnsuspected = ({ name, node }: RolloutNode): boolean =>
    isReady(node) &&
    !touched.has(name) &&
    own(progress.ill, name) === undefined &&
    !isAffected(name);

  function isOld(name: string): boolean {
    const member = byName().get(name);
    if (member === undefined || !isUnsuspected(member)) return false;
    if (needsNone(member)) return hasYetToAsk(member);
    return (
      member.isOnRequest !== true && (member.state === 'waiting' || member.isUntouched === true)
    );
  }

  const isUnknown = (member: RolloutNode): boolean =>
    member.state === 'done' &&
    isUnsuspected(member) &&
    !isRecent(context, member) &&
    !hasYetToAsk(member);

  const hasNewVersion = lazy(() =>
    members.some(
      (each) => each.state === 'done' && each.isOnRequest !== true && isRecent(context, each),
    ),
  );
  const mayLackVersion = (member: RolloutNode): boolean =>
    isUnknown(member) ||
    (member.isOnRequest === true && member.isOfThisRollout !== true && hasNewVersion());

  return {
    isOld,
    isNew: (member) =>
      member.state === 'done' && !isOld(member.name) && !(isRecurring && mayLackVersion(member)),
    mayBeNew: (member) => isUnknown(member) && newKernels().has(kernelOf(member)),
  };
}
